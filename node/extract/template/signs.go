package template

import (
	"regexp"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

// This file handles the signs and words around a value that change its meaning.

// textAround returns the text of a cell before and after raw, which begins at s.
func textAround(s *span, raw string) (before, after string) {
	row, from := s.row, s.at.From
	cell := row.CellOf(from)
	before, after, isFound := strings.Cut(row.TextOf(layout.Span{From: from, To: cell.To}), raw)
	if !isFound { // the value continues outside its cell
		before = ""
	}
	return row.TextOf(layout.Span{From: cell.From, To: from}) + " " + before, after
}

// signBefore returns the sign, such as "<=", that precedes s in its cell and belongs to it, or "".
func signBefore(s *span) string {
	before, _ := textAround(s, s.text)
	return value.SignBefore(before, s.text)
}

// neighbours describes what stands next to a number, a date or a code in its cell. That may change the meaning of the
// value, as in "< 5", "5 million", "1 - 5 June" and "A7 (void)". Digits count only by their presence.
type neighbours struct {
	Before hash `json:"before,omitempty"` // a sign or a number; a word is the value's label
	After  hash `json:"after,omitempty"`  // a sign, a number or a word
}

// neighboursAt returns the neighbours of the value of type ft that the slot reads at c.
func (s *slot) neighboursAt(p *Page, ft doc.FieldType, c *span) (n neighbours) {
	if s.Parts != nil || kindOf(ft) == textSpan && !isCode(ft) {
		return n
	}
	found := hit{span: c}
	s.readAt(p, ft, value.Hints{}, &found)
	isSeparator := func(r rune) bool {
		return unicode.IsSpace(r) || unicode.Is(unicode.Sc, r) || strings.ContainsRune(".,:;=#|*_()[]", r)
	}
	before, after := textAround(c, found.raw)
	if words := strings.FieldsFunc(before, isSeparator); len(words) > 0 && !strings.ContainsFunc(words[len(words)-1], unicode.IsLetter) {
		n.Before = shapeOf(textSpan, words[len(words)-1])
	}
	if strings.HasSuffix(strings.TrimSpace(before), "(") { // brackets around a number and its unit may make it negative
		n.Before = hashOf("(")
	}
	if words := strings.FieldsFunc(after, isSeparator); len(words) > 0 {
		next := words[0]
		if ft == doc.Number && len(words) > 1 { // the first word may be only the unit, as in "930 l (void)"
			next += " " + words[1]
		}
		n.After = hashOf(digitRun.ReplaceAllString(next, "9"))
	}
	return n
}

var digitRun = regexp.MustCompile(`\d+`)
