// Package terms reads what the sentences of an invoice state about its payment: a direct debit, a reverse charge, and
// notices about the payee. It also describes a reviewer's choices about these, for the supplier's later invoices.
package terms

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/pattern"
)

// Text is the text of an invoice, divided into sentences.
type Text struct {
	pages     []doc.Page // as they were read
	layout    *layout.Text
	transform layout.Transform
	sentences []sentence
}

// sentence is a sentence or a label, with the cells in which it begins and ends.
type sentence struct {
	text        string
	first, last layout.Piece
}

// Read divides pages into sentences.
func Read(pages []doc.Page) *Text {
	straight, transform := layout.Deskew(doc.Reading{Pages: pages})
	t := &Text{pages: pages, layout: layout.Arrange(straight), transform: transform}
	var open []int // the sentences that may continue in the current row
	for _, row := range t.layout.Rows {
		var begun []int
		for _, cell := range row.Cells {
			piece := layout.Piece{Row: row, At: cell, Text: row.TextOf(cell)}
			parts, last := splitSentences(piece.Text), 0
			if k := slices.IndexFunc(open, func(i int) bool { return t.sentences[i].continuesIn(piece) }); k >= 0 {
				last = open[k]
				s := &t.sentences[last]
				s.text, s.last, parts = s.text+" "+parts[0], piece, parts[1:]
				open = slices.Delete(open, k, k+1)
			}
			for _, part := range parts {
				last, t.sentences = len(t.sentences), append(t.sentences, sentence{part, piece, piece})
			}
			begun = append(begun, last)
		}
		// Another column may put a row between two lines.
		open = append(slices.DeleteFunc(open, func(i int) bool { return t.sentences[i].last.Row.Index < row.Index-1 }), begun...)
	}
	return t
}

// Pages returns the pages of t as they were read.
func (t *Text) Pages() []doc.Page { return t.pages }

// sentenceEnd does not match after an abbreviation of two letters or the day of a date.
var sentenceEnd = pattern.New(`(?:(?:\pL{3}|\d{4}| a[bf]|[.,]\d\d|\))\.|[!?]) (\p{Lu})`)

func splitSentences(text string) (parts []string) {
	from := 0
	for _, m := range sentenceEnd.FindAllStringSubmatchIndex(text, -1) {
		parts, from = append(parts, text[from:m[2]-1]), m[2]
	}
	return append(parts, text[from:])
}

// Limits for a sentence that wraps.
const (
	minWrappedWords  = 7 // in a line after which the sentence continues with a capital or a digit
	maxSentenceBytes = 500
)

func (s sentence) continuesIn(next layout.Piece) bool {
	above, below := s.last.Row.BoxOf(s.last.At), next.Row.BoxOf(next.At)
	if s.last.Row.Page != next.Row.Page || !layout.InColumn(above, below) || below[1]-above[3] > above.H() ||
		len(s.text) > maxSentenceBytes {
		return false
	}
	start, _ := utf8.DecodeRuneInString(next.Text)
	end, _ := utf8.DecodeLastRuneInString(s.text)
	return unicode.IsLower(start) || end == ':' && !strings.HasSuffix(next.Text, ":") || // labels stand below each other
		!strings.ContainsRune(".!?", end) && strings.Count(s.last.Text, " ")+1 >= minWrappedWords
}

// beside returns the text of the cell that is offset cells to the right of p, or "".
func beside(p layout.Piece, offset int) string {
	if i := p.Row.Tokens[p.At.From].Cell + offset; i >= 0 && i < len(p.Row.Cells) {
		return p.Row.TextOf(p.Row.Cells[i])
	}
	return ""
}

// neighbour returns the text of the cell directly above p if step is -1, or below p if step is 1. It skips a row that
// belongs to another column.
func (t *Text) neighbour(p layout.Piece, step int) string {
	const maxLines = 3
	box := p.Row.BoxOf(p.At)
	for _, i := range []int{p.Row.Index + step, p.Row.Index + 2*step} {
		if i < 0 || i >= len(t.layout.Rows) || t.layout.Rows[i].Page != p.Row.Page {
			break
		}
		row := t.layout.Rows[i]
		for _, cell := range row.Cells {
			if b := row.BoxOf(cell); layout.InColumn(b, box) && max(b[1]-box[1], box[1]-b[1]) <= maxLines*box.H() {
				return row.TextOf(cell)
			}
		}
	}
	return ""
}

// labelsOf returns the cells to the left of p and above p, as two lines.
func (t *Text) labelsOf(p layout.Piece) string {
	return beside(p, -1) + "\n" + t.layout.TextAbove(p.Row, p.At)
}

// fieldAt returns a field without a name or a value that has the text and the place of s.
func (t *Text) fieldAt(s sentence) doc.Field {
	p, box := t.layout.Pages[s.first.Row.Page], s.first.Row.BoxOf(s.first.At).Union(s.last.Row.BoxOf(s.last.At))
	f := doc.Field{Type: doc.Text, Raw: s.text, Page: p.Number, Box: &box, Source: layout.SourceAt(p, box), Method: "label"}
	return t.transform.MapToOriginal([]doc.Field{f})[0]
}
