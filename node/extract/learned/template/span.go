package template

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
)

// spanKind selects the places on a page at which a value can begin.
type spanKind int

const (
	numberSpan spanKind = iota
	dateSpan
	textSpan // any token
	spanKinds
)

func kindOf(ft doc.FieldType) spanKind {
	switch ft {
	case doc.Money, doc.Number, doc.Percent:
		return numberSpan
	case doc.Date:
		return dateSpan
	}
	return textSpan
}

// span is a number, a date or a token.
type span struct {
	rect
	row   *layout.Row
	at    layout.Span
	text  string
	label hash
	rank  int // numbers and dates: how many follow in the row; tokens: 0 at the start of a cell, otherwise 1
}

// spanList holds the spans of one kind, ordered by page and height.
type spanList struct {
	all     []*span
	byLabel map[hash][]*span
	byValue map[doc.FieldType]map[string][]*span // built on first use
}

// spansOf returns the document's spans of one kind.
func (p *Page) spansOf(kind spanKind) *spanList {
	if p.spans[kind] != nil {
		return p.spans[kind]
	}
	list := &spanList{byLabel: map[hash][]*span{}, byValue: map[doc.FieldType]map[string][]*span{}}
	for _, row := range p.rows {
		if len(row.Tokens) > maxRowTokens {
			continue
		}
		found := findRanges(row, kind)
		for i, r := range found {
			at := row.SpanAt(r[0], r[1])
			s := &span{rect: p.rectOf(row.Page, row.BoxOf(at)), row: row, at: at, text: row.Text[r[0]:r[1]], rank: len(found) - 1 - i}
			s.label = p.labelBefore(row, at.From)
			if kind == textSpan {
				s.rank = min(1, at.From-row.CellOf(at.From).From)
			}
			list.all, list.byLabel[s.label] = append(list.all, s), append(list.byLabel[s.label], s)
		}
	}
	slices.SortStableFunc(list.all, func(a, b *span) int { return cmp.Or(a.page-b.page, a.y-b.y) })
	p.spans[kind] = list
	return list
}

// withValue returns the spans that print the canonical number or date want in any notation.
func (l *spanList) withValue(ft doc.FieldType, want string) []*span {
	if l.byValue[ft] == nil {
		l.byValue[ft] = locate.Readings(ft, l.all, func(s *span) string { return s.text })
	}
	return l.byValue[ft][want]
}

// between returns the spans of a page whose vertical centre lies in [top, bottom].
func (l *spanList) between(page, top, bottom int) []*span {
	search := func(y int) int {
		i, _ := slices.BinarySearchFunc(l.all, y, func(s *span, y int) int { return cmp.Or(s.page-page, s.y-y) })
		return i
	}
	return l.all[search(top):search(bottom+1)]
}

// findRanges returns the byte ranges of a row's spans, from left to right.
func findRanges(row *layout.Row, kind spanKind) (out [][2]int) {
	switch kind {
	case numberSpan:
		return findNumbers(row.Text)
	case dateSpan:
		return findDates(row.Text)
	}
	for i, t := range row.Tokens {
		if t.Squash != "" {
			out = append(out, [2]int{row.Starts[i], row.Starts[i] + len(t.Text)})
		}
	}
	return out
}

// findDates returns the ranges of text that are a date with either the day or the month first.
func findDates(text string) (out [][2]int) {
	const minDigits = 3
	if digits, _ := value.Counts(text); digits < minDigits {
		return nil
	}
	for _, d := range value.FindDates(strings.ReplaceAll(text, "\t", " "), value.Hints{}) {
		out = append(out, [2]int{d.Start, d.End})
	}
	slices.SortFunc(out, func(a, b [2]int) int { return a[0] - b[0] })
	return out
}

// findNumbers returns the ranges of the numbers in text, each with the marks that give its sign.
func findNumbers(text string) [][2]int { return value.NumberSpans(text) }

// decimalsOf returns the number of digits after the last point or comma of a printed number.
func decimalsOf(text string) int { return value.DecimalsIn(text) }

// format is the way in which a number or date is printed.
type format struct {
	// Decimal is the decimal separator, or 0 if the confirmed number did not show it.
	Decimal byte `json:"decimal,omitempty"`
	// Order is 1 if the day comes first, -1 if the month does, and 0 if the confirmed date fits both.
	Order int `json:"order,omitempty"`
	// Negated means that the confirmed amount has the opposite sign of the printed one.
	Negated bool `json:"negated,omitempty"`
}

// formatOf returns the format in which text reads as the canonical value want.
func formatOf(ft doc.FieldType, text, want string) (format, bool) {
	if ft == doc.Date {
		f := format{Order: dateOrder(text, want)}
		return f, f.parse(ft, text, value.Hints{}) == want
	}
	f := format{Decimal: value.DecimalSeparatorOf(text, want)}
	return f, f.parse(ft, text, value.Hints{}) == want
}

// dateOrder returns 1 if the printed date text begins with the day of the ISO date want, -1 if it begins with the
// month, and 0 if it begins with neither or they are equal.
func dateOrder(text, want string) int {
	date, err := time.Parse(time.DateOnly, want)
	first := value.Int(text[:min(value.LeadingDigits(text), len("2006"))])
	switch {
	case err != nil || date.Day() == int(date.Month()):
		return 0
	case first == date.Day():
		return 1
	case first == int(date.Month()):
		return -1
	}
	return 0
}

// parse returns the canonical value of a printed number or date, or "". h supplies what the format leaves open.
func (f format) parse(ft doc.FieldType, text string, h value.Hints) string {
	h.Decimal = cmp.Or(f.Decimal, h.Decimal)
	if f.Order != 0 {
		h.MonthFirst, h.Order = f.Order < 0, value.Confirmed
	}
	v, ok := locate.Parse(ft, text, h)
	if !ok {
		return ""
	}
	if f.Negated {
		return value.Negate(v)
	}
	return v
}

func (f format) parseAmount(text string) string { return f.parse(doc.Money, text, value.Hints{}) }

// isAmbiguous reports whether text has two readings that neither the format nor the document's hints decide.
func (f format) isAmbiguous(ft doc.FieldType, text string, h value.Hints) bool {
	if f.Order != 0 || f.Decimal != 0 {
		return false
	}
	parsed, _ := value.Parse(ft, text, h)
	return parsed.Doubts&(value.TwoReadings|value.ExtraDecimals) != 0
}

// shapeOf returns the digest of a value's outline. For a number that is the count of its decimals. For other
// values it is the sequence of letter runs, digit runs and punctuation.
func shapeOf(kind spanKind, text string) hash {
	if kind == numberSpan {
		return hash(1 + decimalsOf(text))
	}
	var shape []rune
	for _, r := range text {
		switch {
		case unicode.IsLetter(r):
			r = 'A'
		case unicode.IsDigit(r):
			r = '9'
		}
		if len(shape) == 0 || shape[len(shape)-1] != r {
			shape = append(shape, r)
		}
	}
	return hashOf(string(shape))
}
