package pages

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/node/doc"
)

// Limits on the extent of one value.
const (
	maxValueWords = 6  // of a date or an amount: 1 January 2026, CHF 1 234 567.50
	maxValueLines = 8  // of a table row
	maxTextLines  = 60 // of a text, such as a clause
	maxLineGap    = 3  // to the next line of a text; lines of other columns may lie between
)

// findText returns all locations, top to bottom, of the text that a model gave for a value of type t. Callers must
// not modify the result.
func (f *Finder) findText(t doc.FieldType, text string) []Location {
	if HasMultipleFormats(t) {
		return f.findByValue(t, text)
	}
	want := value.Squash(text)
	out, isKnown := f.texts[typedText{t, text}]
	if want == "" && t == doc.Text {
		return f.words().signs[plainDashes.Replace(strings.TrimSpace(text))]
	}
	if want == "" || isKnown {
		return out
	}
	for _, at := range f.words().candidates(want) {
		if p, ok := f.matchWords(t, f.text.Rows[at.row], at.token, want); ok {
			// Letters and digits alone do not locate a text with other signs, such as "AA-" beside "AA+".
			if p.Value, ok = value.Canonical(t, p.Raw, f.hints); ok && (t != doc.Text || !value.LacksSigns(p.Raw, text)) {
				out = append(out, p)
			}
		}
	}
	f.texts[typedText{t, text}] = out
	return out
}

// findByValue returns the locations whose canonical value of type t equals that of text, whatever their format: a
// model may write 1234.5 for 1.234,50.
func (f *Finder) findByValue(t doc.FieldType, text string) []Location {
	var out []Location
	if v, ok := value.Canonical(t, text, f.hints); ok {
		out = f.valueIndex(t)[v]
	}
	if len(out) == 0 && f.hints.Decimal == ',' {
		plain := f.hints
		plain.Decimal = '.'
		if v, ok := value.Canonical(t, text, plain); ok {
			out = f.valueIndex(t)[v]
		}
	}
	return out
}

// HasMultipleFormats reports whether values of type t can be written in several formats, so that a model's text
// may differ from the printed text.
func HasMultipleFormats(t doc.FieldType) bool {
	return slices.Contains([]doc.FieldType{doc.Money, doc.Number, doc.Percent, doc.Date, doc.Duration, doc.Currency}, t)
}

// valueIndex returns the locations of all values of type t in the document, by canonical value. The result is
// cached.
func (f *Finder) valueIndex(t doc.FieldType) map[string][]Location {
	if known, ok := f.typed[t]; ok {
		return known
	}
	out := map[string][]Location{}
	for _, rw := range f.text.Rows {
		for from := range rw.Tokens {
			for to := from + 1; to <= min(len(rw.Tokens), from+maxValueWords) && rw.Tokens[to-1].Cell == rw.Tokens[from].Cell; to++ {
				span := layout.Span{From: from, To: to}
				p := Location{Raw: rw.TextOf(span), Page: rw.Page, Row: rw.Index, Box: rw.BoxOf(span)}
				var ok bool
				if p.Value, ok = value.Canonical(t, p.Raw, f.hints); ok {
					out[p.Value] = addTightest(out[p.Value], p)
				}
			}
		}
	}
	f.typed[t] = out
	return out
}

// addTightest adds p, a location of a value on the page, to the list places and returns the list. If p and an
// existing location on the same row lie one inside the other, only the smaller is kept.
func addTightest(places []Location, p Location) []Location {
	for i := firstFrom(places, p.Row); i < len(places); i++ {
		switch {
		case inside(places[i].Box, p.Box):
			return places
		case inside(p.Box, places[i].Box):
			places[i] = p
			return places
		}
	}
	return append(places, p)
}

// inside reports whether box small lies entirely within box large.
func inside(small, large doc.Box) bool {
	return small[0] >= large[0] && small[1] >= large[1] && small[2] <= large[2] && small[3] <= large[3]
}

// matchWords reports whether the text want is printed in row rw, starting at the word with index from, and returns
// its location. want must be normalised with value.Squash. Only whole words match. The text may wrap onto the
// lines below. A value of type Text includes the signs beside it, as in "< 5 %".
func (f *Finder) matchWords(t doc.FieldType, rw *layout.Row, from int, want string) (Location, bool) {
	words, box, ok := f.matchWrapped(rw, from, want, rw.BoxOf(rw.CellOf(from)), maxTextLines)
	if ok && t == doc.Text {
		to, rest := layout.MatchTokens(rw, from, want)
		signed := rw.WithSigns(layout.Span{From: from, To: to})
		if signed.From < from {
			words, box = slices.Insert(words, 0, rw.Tokens[signed.From].Text), box.Union(rw.Tokens[signed.From].Box)
		}
		if signed.To > to && rest == "" {
			words, box = append(words, rw.Tokens[to].Text), box.Union(rw.Tokens[to].Box)
		}
	}
	return Location{Raw: strings.Join(words, " "), Page: rw.Page, Row: rw.Index, Box: box}, ok
}

// matchWrapped reports whether the normalised text want is printed in row rw, starting at the word with index
// from. The text may wrap over at most maxLines lines. Each continuation line must overlap the box column
// horizontally. It returns the matched words and their bounding box.
func (f *Finder) matchWrapped(rw *layout.Row, from int, want string, column doc.Box, maxLines int) ([]string, doc.Box, bool) {
	to, rest := layout.MatchTokens(rw, from, want)
	if to == from {
		return nil, doc.Box{}, false
	}
	span := layout.Span{From: from, To: to}
	box := rw.BoxOf(span)
	if rest == "" {
		return strings.Fields(rw.TextOf(span)), box, true
	}
	if maxLines == 1 || to < len(rw.Tokens) && rw.Tokens[to].Cell == rw.Tokens[to-1].Cell {
		return nil, doc.Box{}, false
	}
	column = column.Union(box)
	for _, next := range f.text.Rows[rw.Index+1 : min(len(f.text.Rows), rw.Index+1+maxLineGap)] {
		for k, t := range next.Tokens {
			if next.Page != rw.Page {
				break
			}
			if t.Squash == "" || !strings.HasPrefix(rest, t.Squash) || t.Box[0] > column[2] || t.Box[2] < column[0] {
				continue
			}
			if more, below, ok := f.matchWrapped(next, k, rest, column, maxLines-1); ok {
				return append(strings.Fields(rw.TextOf(span)), more...), box.Union(below), true
			}
		}
	}
	return nil, doc.Box{}, false
}

// Limits on the other words in a value's cell, beyond which the cell counts as a sentence rather than a form
// entry.
const (
	maxLabelWords = 4 // before the value
	unitLetters   = 3 // of a word after the value: "EUR", "kg"
	unitWords     = 1
)

// InProse reports whether the words at p are part of a sentence.
func (f *Finder) InProse(p Location) bool {
	rw := f.text.Rows[p.Row]
	var at layout.Span
	for i, t := range rw.Tokens {
		if t.Box[0] >= p.Box[0] && t.Box[2] <= p.Box[2] {
			if at.To == 0 {
				at.From = i
			}
			at.To = i + 1
		}
	}
	return at.To > 0 && inSentence(rw, at)
}

// inSentence reports whether the words in span at are part of a sentence: other words follow them in their cell,
// or many precede them. Forms and tables put a value at the end of a cell, whereas a prompt injection puts it in a
// sentence.
func inSentence(rw *layout.Row, at layout.Span) bool {
	before, after := 0, 0
	for i, t := range rw.Tokens {
		switch {
		case t.Cell != rw.Tokens[at.From].Cell && t.Cell != rw.Tokens[at.To-1].Cell:
		case i < at.From && t.Squash != "":
			before++
		case i >= at.To && value.HasLetters(t.Text, unitLetters+1):
			return true
		case i >= at.To && value.HasLetters(t.Text, 1):
			after++
		}
	}
	return after > unitWords || before > maxLabelWords
}
