package heading

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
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
	for _, l := range p.Cells() {
		row, isNearTop := l.Row, l.Row.Index-p.rows[0].Index <= maxRowsAbove
		isLabel := strings.Contains(l.Text, ":") || strings.HasSuffix(l.Text, ",") || value.HasDigit(l.Text) && !isNearTop
		standsAlone := len(row.Cells) == 1 || value.AllUpper(l.Text) && !value.HasDigit(l.Text) && !isFollowedByValue(row, l.At) && isNearTop
		if l.IsLarge() && !p.ruler.isTableHead(row) || !isLabel && standsAlone {
			out = append(out, l)
		}
	}
	return out
}

// Cells returns all short cells in the upper part of the page, however they are printed.
func (p *Page) Cells() (out []*Line) {
	for _, row := range p.rows {
		if p.height > 0 && float64(row.Box[1]) > headerShare*float64(p.height) {
			continue
		}
		for _, cell := range row.Cells {
			if l := newLine(row, cell, p.ruler); l != nil && countWords(l.Text) <= maxTitleWords {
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
// body type must consist of the phrase and of its companions, such as translations.
func (l *Line) Find(phrase string, companions ...string) (Named, bool) {
	if found := FindAll([]*Line{l}, phrase, companions); found != nil {
		return found[0], true
	}
	return Named{}, false
}

// FindAll returns the results of Find for the lines that include phrase.
func FindAll(lines []*Line, phrase string, companions []string) (out []Named) {
	want, isNonLatin := "", locale.HasNonLatin(phrase)
	for _, l := range lines {
		if isNonLatin && !locale.HasNonLatin(l.Text) { // normalising other scripts is slow
			continue
		}
		if want == "" {
			want = value.Squash(phrase)
		}
		if named, ok := l.find(phrase, want, companions); ok {
			out = append(out, named)
		}
	}
	return out
}

// find implements Find. want is the normalised phrase.
func (l *Line) find(phrase, want string, companions []string) (Named, bool) {
	if l.words == nil {
		l.words = wordsOf(l.Row, l.At)
	}
	words := l.words
	for from := range words {
		if !strings.HasPrefix(want, words[from].text) {
			continue
		}
		joined := ""
		for to := from; to < len(words) && len(joined) < len(want); to++ {
			if joined += words[to].text; !isSingularOf(joined, want) {
				continue
			}
			before, after := readRest(words[:from], companions), readRest(words[to+1:], companions)
			n := Named{l, phrase, before.isNeutral && after.isNeutral && !before.hasLink, before.namesInvoice || after.namesInvoice}
			return n, n.Exact || l.IsLarge() && !before.hasLink
		}
	}
	return Named{}, false
}

// IsOneOf reports whether l is a phrase of the word list, with at most a number, a date and words such as "copy".
func (l *Line) IsOneOf(list locale.Kind) bool {
	return locale.Has(list, l.Text) && l.FindExact(locale.Words(list), nil)
}

// isSingularOf reports whether the squashed text is want, or want without a plural ending.
func isSingularOf(text, want string) bool {
	ending, ok := strings.CutPrefix(want, text)
	return ok && (ending == "" || len(text) > minLetters && slices.Contains([]string{"s", "e", "n", "en", "es"}, ending))
}

// rest describes the words of a heading on one side of a phrase.
type rest struct{ isNeutral, hasLink, namesInvoice bool }

// FindExact reports whether l is one of the titles, with at most its companions, a number and a date.
func (l *Line) FindExact(titles, companions []string) bool {
	return slices.ContainsFunc(titles, func(title string) bool {
		named, ok := l.Find(title, companions...)
		return ok && named.Exact
	})
}

// countSpelling returns the largest number of leading words that spell one of the phrases, or 0.
func countSpelling(words []word, phrases []string) (count int) {
	joined := ""
	for i, w := range words {
		joined += w.text
		if slices.ContainsFunc(phrases, func(p string) bool { return value.Squash(p) == joined }) {
			count = i + 1
		}
	}
	return count
}

func readRest(words []word, companions []string) rest {
	r := rest{isNeutral: true}
	for i := 0; i < len(words); {
		w := words[i]
		m, length := longestPhrase(words[i:])
		if n := countSpelling(words[i:], companions); n >= length {
			m, length = meaning{role: neutralWord}, n
		}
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
