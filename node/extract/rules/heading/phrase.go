package heading

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

// This file finds the headings that name a document type of which this package has no vocabulary.

// Named is a heading that contains a phrase, such as the title of a document type.
type Named struct {
	*Line
	Phrase string
	// Exact means that the line has nothing else but numbers, dates and words such as "copy".
	Exact bool
	// NamesInvoice means that the rest of the line names an invoice or a credit note.
	NamesInvoice bool
}

// maxRowsAbove is the number of rows above a heading in body type that has a number.
const maxRowsAbove = 12

// Candidates returns the lines of the page that are printed like a heading: in large type, or alone in their row.
func (p *Page) Candidates() (out []*Line) {
	ruler := p.ruler
	for i, row := range p.rows {
		if p.height > 0 && float64(row.Box[1]) > headerShare*float64(p.height) {
			continue
		}
		for _, cell := range row.Cells {
			l := newLine(row, cell, ruler)
			if l == nil || countWords(l.Text) > maxTitleWords {
				continue
			}
			isLabel := strings.Contains(l.Text, ":") || strings.HasSuffix(l.Text, ",") || value.HasDigit(l.Text) && i > maxRowsAbove
			standsAlone := len(row.Cells) == 1 || value.AllUpper(l.Text) && !value.HasDigit(l.Text) && !isFollowedByValue(row, cell) && i <= maxRowsAbove
			if l.IsLarge() && !ruler.isTableHead(row) || !isLabel && standsAlone {
				out = append(out, l)
			}
		}
	}
	return out
}

// isFollowedByValue reports whether a row has more than two cells, or a number directly after the given cell.
func isFollowedByValue(row *layout.Row, cell layout.Span) bool {
	return len(row.Cells) > 2 || cell.To < len(row.Tokens) && value.HasDigit(row.Tokens[cell.To].Text)
}

// Find reports whether the words of l include phrase. A phrase in the plural also matches its singular. A line in
// body type must consist of the phrase.
func (l *Line) Find(phrase string) (Named, bool) {
	if l.words == nil {
		l.words = wordsOf(l.Row, l.At)
	}
	want, words := value.Squash(phrase), l.words
	for from := range words {
		if !strings.HasPrefix(want, words[from].text) {
			continue
		}
		joined := ""
		for to := from; to < len(words) && len(joined) < len(want); to++ {
			if joined += words[to].text; !isSingularOf(joined, want) {
				continue
			}
			before, after := readRest(words[:from]), readRest(words[to+1:])
			n := Named{l, phrase, before.isNeutral && after.isNeutral && !before.hasLink, before.namesInvoice || after.namesInvoice}
			return n, n.Exact || l.IsLarge() && !before.hasLink
		}
	}
	return Named{}, false
}

// IsOneOf reports whether l is a phrase of the word list, with at most a number, a date and words such as "copy".
func (l *Line) IsOneOf(list locale.Kind) bool {
	return locale.Has(list, l.Text) && slices.ContainsFunc(locale.Words(list), func(phrase string) bool {
		named, ok := l.Find(phrase)
		return ok && named.Exact
	})
}

// isSingularOf reports whether the squashed text is want, or want without a plural ending.
func isSingularOf(text, want string) bool {
	ending, ok := strings.CutPrefix(want, text)
	return ok && (ending == "" || len(text) > minLetters && slices.Contains([]string{"s", "e", "n", "en", "es"}, ending))
}

// rest describes the words of a heading on one side of a phrase.
type rest struct{ isNeutral, hasLink, namesInvoice bool }

func readRest(words []word) rest {
	r := rest{isNeutral: true}
	for i := 0; i < len(words); {
		w := words[i]
		m, length := longestPhrase(words[i:])
		i += length
		switch {
		case w.isNumber, m.role == numberMark, m.role == neutralWord:
		case m.role == linkWord:
			r.hasLink = true
		case m.kind > Bill && !r.hasLink: // "Delivery note for invoice 4711" only cites the invoice
			r.namesInvoice, r.isNeutral = true, false
		case !r.hasLink && value.HasLetters(w.text, minWordLetters) && !value.IsMonth(w.text):
			r.isNeutral = false
		}
	}
	return r
}
