package page

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

// Candidate is a piece of a page that might be some field's value.
type Candidate struct {
	Type     doc.FieldType
	Raw      string // as printed
	Value    string // canonical
	Currency string // for money
	Unit     string // of a number
	Page     int    // index of the page in the reading
	Row      int    // index of the row, top to bottom over all pages
	Box      doc.Box
	Conf     float64 // least confidence of its words, the reader's own
	Decimals int     // digits behind the mark for money, digits of the year for a date, 1 for a doubtful one
	Range    int     // 1 for the first and 2 for the second date of a printed range

	At layout.Span
}

// candidatesOf finds the typed candidates of all rows; one text may be candidate
// of several types.
func candidatesOf(l *layout.Text, h value.Hints) []Candidate {
	var out []Candidate
	for _, r := range l.Rows {
		codes := func(ft doc.FieldType) []Candidate { return foundOn(r, ft, value.FindCodes(ft, r.Text, h)) }
		if strings.ContainsRune(r.Text, '@') {
			out = append(out, codes(doc.Email)...)
		}
		d, _ := value.Counts(r.Text)
		if d == 0 {
			continue
		}
		dates, rates := datesOn(r, h), foundOn(r, doc.Percent, value.Find(doc.Percent, r.Text, h))
		out = append(out, slices.Concat(dates, rates, taxedInBrackets(moneyOn(r, h, dates), rates))...)
		if d >= leastCode {
			out = append(out, slices.Concat(codes(doc.IBAN), polishIBANs(r), codes(doc.VATID), nationalVATs(l, r), codes(doc.Phone))...)
		}
	}
	rangesOverLines(l, out)
	for _, whole := range brokenIBANs(l) {
		out = slices.DeleteFunc(out, func(c Candidate) bool { return c.Type == doc.IBAN && c.Row == whole.Row && c.At.Overlaps(whole.At) })
		out = append(out, whole)
	}
	return out
}

// leastCode is how many digits the shortest account, VAT or telephone number has.
const leastCode = 6

// Minor gives an amount in hundredths; 0 for what is none.
func (c Candidate) Minor() int64 {
	n, _ := value.Minor(c.Value)
	return n
}

// amount is one that is printed with cents, in hundredths, and the row and the token at which it begins.
type amount struct {
	n       int64
	row, at int
}

func (c Candidate) hasCents() bool { return c.Type == doc.Money && c.Decimals == 2 }

// withCents gives the amounts among candidates that are printed with cents.
func withCents(cs []Candidate) (out []amount) {
	for _, c := range cs {
		if c.hasCents() {
			out = append(out, amount{c.Minor(), c.Row, c.At.From})
		}
	}
	return out
}

// textAt makes a candidate of the tokens of s, which has neither type nor value yet.
func textAt(r *layout.Row, s layout.Span) Candidate {
	return Candidate{Raw: r.TextOf(s), Page: r.Page, Row: r.Index, Box: r.BoxOf(s), Conf: r.ConfOf(s), At: s}
}

// and is c with the line that it goes on in.
func (c Candidate) and(between string, line Candidate) Candidate {
	c.Raw, c.Box, c.Conf = c.Raw+between+line.Raw, c.Box.Union(line.Box), min(c.Conf, line.Conf)
	return c
}

// CandidateAt makes a candidate of bytes [start, end) of a row's text.
func CandidateAt(r *layout.Row, ft doc.FieldType, start, end int, value string) Candidate {
	c := textAt(r, r.SpanAt(start, end))
	c.Type, c.Raw, c.Value = ft, strings.TrimSpace(strings.ReplaceAll(r.Text[start:end], "\t", " ")), value
	return c
}

// foundOn makes candidates of what was found in a row's text.
func foundOn(r *layout.Row, ft doc.FieldType, found []value.Found) (out []Candidate) {
	for _, f := range found {
		out = append(out, CandidateAt(r, ft, f.Start, f.End, f.Value))
	}
	return out
}

func datesOn(r *layout.Row, h value.Hints) []Candidate {
	var out []Candidate
	flat := strings.ReplaceAll(r.Text, "\t", " ")
	found := value.CompleteRanges(flat, h, value.FindDates(flat, h))
	found = slices.DeleteFunc(found, func(d value.DateSpan) bool { // the cents of an amount and the cell next to it are no date
		return d.Start > 1 && strings.Contains(".,", r.Text[d.Start-1:d.Start]) && value.IsDigit(rune(r.Text[d.Start-2])) && strings.Contains(r.Text[d.Start:d.End], "\t")
	})
	slices.SortFunc(found, func(a, b value.DateSpan) int { return a.Start - b.Start })
	for i, d := range found {
		c := CandidateAt(r, doc.Date, d.Start, d.End, d.Value)
		if c.Decimals = YearDigits(c.Raw, d.Value); d.Loose && c.Decimals == 2 {
			c.Decimals = 1
		}
		switch {
		case i > 0 && value.IsRange(r.Text, found[i-1], d):
			c.Range = 2
		case i+1 < len(found) && value.IsRange(r.Text, d, found[i+1]):
			c.Range = 1
		}
		out = append(out, c)
	}
	for i, t := range r.Tokens {
		day, _, _ := strings.Cut(t.Text, "/") // 20180428/191204: the time follows
		if v, ok := value.FlatDate(strings.Trim(day, ".,:;")); ok {
			out = append(out, CandidateAt(r, doc.Date, r.Starts[i], r.Starts[i]+len(day), v))
		}
	}
	return out
}

// YearDigits says how the year is printed: 4 or 2 digits.
func YearDigits(raw, day string) int {
	if strings.Contains(strings.Map(value.AsDigit, raw), day[:4]) {
		return 4
	}
	return 2
}

// OverlapsAny says whether a span has tokens in common with one of the candidates.
func OverlapsAny(s layout.Span, cs []Candidate) bool {
	return slices.ContainsFunc(cs, func(c Candidate) bool { return s.Overlaps(c.At) })
}

// rangesOverLines marks the dates of ranges that begin at the end of a cell and end at the
// beginning of one under it.
func rangesOverLines(l *layout.Text, all []Candidate) {
	for i := range all {
		a := &all[i]
		if a.Type != doc.Date || a.Range != 0 {
			continue
		}
		rw := l.Rows[a.Row]
		cell := rw.CellOf(a.At.From)
		rest := rw.TextOf(layout.Span{From: a.At.To - 1, To: cell.To})
		if !value.RangeMark.MatchString(rest[strings.LastIndexAny(rest, "0123456789")+1:]) { // "10/06/14-" may be one word
			continue
		}
		k := slices.IndexFunc(all[i:], func(b Candidate) bool {
			return b.Type == doc.Date && b.Row == a.Row+1 && b.Page == a.Page && b.Value >= a.Value &&
				l.Rows[b.Row].CellOf(b.At.From).From == b.At.From && layout.InColumn(b.Box, rw.BoxOf(cell))
		})
		if k > 0 {
			a.Range, all[i+k].Range = 1, 2
		}
	}
}

// nationalVATs gives the numbers that are printed without the prefix of their country, where their
// name, before them or over their cell, or the check digits say which it is.
func nationalVATs(l *layout.Text, r *layout.Row) []Candidate {
	out := foundOn(r, doc.VATID, value.VATsNamed(r.Text))
	for _, c := range r.Cells {
		if d, _ := value.Counts(r.TextOf(c)); d >= leastCode {
			for _, v := range value.VATsUnder(l.TextOver(r, c), r.TextOf(c)) {
				out = append(out, CandidateAt(r, doc.VATID, r.Starts[c.From], r.Starts[c.From]+v.End, v.Value))
			}
		}
	}
	return out
}
