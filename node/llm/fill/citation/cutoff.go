package citation

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/locale"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/locate"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/fill/pages"
)

// maxPlaces limits the occurrences of a text that are examined. A more frequent text is a name of its own.
const maxPlaces = 200

// Continuations returns the words with which the page continues the name or code v, a value of field s, at each of its
// places. It returns nil if v is whole at any of them, or s asks for a part. If within is not nil, only the places that
// overlap it count.
func (j *Judge) Continuations(s doc.FieldSpec, v string, within *locate.Location) (words []string) {
	asked := fieldWords(s)
	if locate.HasMultipleFormats(s.Type) || s.Type == doc.Country || s.Structured || HasOptions(s) || len(j.DatesIn(v)) > 0 ||
		hasWord(asked, "parts") || hasWord(asked, "summaries") || pages.AsksForDerivedValue(s) {
		return nil
	}
	places := j.index.FindText(v)
	if within != nil {
		places = slices.DeleteFunc(places, func(m locate.Match) bool { return m.Page != within.Page || !m.Box.Overlaps(within.Box) })
	}
	for i, m := range places {
		next := j.findContinuation(m)
		if next == "" || i == maxPlaces {
			return nil
		}
		words = append(words, next)
	}
	return words
}

// findContinuation returns the rest of the code, or the next word of the name, that begins at m, or "".
func (j *Judge) findContinuation(m locate.Match) string {
	end := m.Lines[len(m.Lines)-1]
	line, last := end.Row, end.Row.Tokens[end.At.To-1].Text
	if value.HasAlnum(m.Suffix) {
		if strings.ContainsAny(m.Suffix[:1], "-/") && len(j.DatesIn(last)) == 0 {
			return m.Suffix
		}
		return ""
	}
	cell := line.CellOf(end.At.To - 1)
	rest := line.Tokens[end.At.To:cell.To]
	if len(rest) > 1 && rest[0].Text == "&" {
		rest = rest[1:]
	}
	isLabel := func(t layout.Token) bool { return strings.HasSuffix(t.Text, ":") }
	if len(rest) == 0 || slices.ContainsFunc(rest[:min(len(rest), maxEntryWords-1)], isLabel) || isLegalForm(last) && !isLegalForm(rest[0].Text) {
		return ""
	}
	next, first := rest[0].Text, m.Lines[0]
	beginsEntry := first.At.From == first.Row.CellOf(first.At.From).From || isLabel(first.Row.Tokens[first.At.From-1])
	if continuesName(last, next, beginsEntry && len(rest) < maxEntryWords) {
		return next
	}
	return ""
}

func isLegalForm(word string) bool { return locale.Is("legal forms", strings.Trim(word, ",;")) }

// continuesName reports whether the word next belongs to the same name or code as last. isEntry reports that they are part of
// a short entry, and not of a sentence.
func continuesName(last, next string, isEntry bool) bool {
	switch {
	case isLegalForm(next) && isCapitalised(next):
		return true
	case strings.ContainsAny(last[len(last)-1:], ",;:)") || !value.HasAlnum(next[:1]) && next[0] < 0x80:
		return false
	case value.HasDigit(last) && value.HasDigit(next):
		return isEntry && !strings.ContainsAny(next, ":/.,") // not a time, a date or an amount
	case value.HasDigit(last) || value.HasDigit(next) || !value.HasAlnum(next):
		return false
	}
	return isEntry || isCapitalised(last) && isCapitalised(next) && !strings.HasSuffix(last, ".")
}
