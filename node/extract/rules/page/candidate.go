package page

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Candidate is text on a page that may be a field's value.
type Candidate struct {
	Type     doc.FieldType
	Raw      string // as printed
	Value    string // canonical
	Currency string // for money
	Unit     string // for a number
	Page     int    // index of the page in the reading
	Row      int    // index of the row, counted across all pages
	Box      doc.Box
	Conf     float64 // lowest OCR confidence of its words
	Decimals int     // for an amount, the number of decimals, or 2 for all those of its currency; for a date, the number of digits in the year, or 1 if doubtful
	Range    int     // 1 for the first and 2 for the second date of a printed range

	// At is the range of tokens within the row.
	At layout.Span
}

// findCandidates returns every date, amount, percentage, IBAN, VAT number, phone number and e-mail address in the
// text, parsed with the conventions in h. The same text can be a candidate of several types.
func findCandidates(l *layout.Text, h value.Hints) []Candidate {
	type key struct{ hints value.Hints }
	byRow, count := make([][]Candidate, len(l.Rows)), 0
	for i, r := range l.Rows {
		byRow[i] = layout.Cached(r, key{h}, func() []Candidate { return findCandidatesInRow(l, r, h) })
		count += len(byRow[i])
	}
	out := slices.Grow([]Candidate(nil), count)
	for i, r := range l.Rows {
		for _, c := range byRow[i] {
			c.Page, c.Row = r.Page, r.Index
			out = append(out, c)
		}
	}
	markWrappedRanges(l, out)
	for _, wrapped := range findWrappedIBANs(l) {
		out = slices.DeleteFunc(out, func(c Candidate) bool { return c.Type == doc.IBAN && c.Row == wrapped.Row && c.At.Overlaps(wrapped.At) })
		out = append(out, wrapped)
	}
	return withoutFragments(out)
}

// findCandidatesInRow implements findCandidates for the row r of l.
func findCandidatesInRow(l *layout.Text, r *layout.Row, h value.Hints) (out []Candidate) {
	codes := func(ft doc.FieldType) []Candidate {
		return candidatesFromMatches(r, ft, value.FindCodes(ft, r.Text, h))
	}
	if strings.ContainsRune(r.Text, '@') {
		out = codes(doc.Email)
	}
	d, _ := value.Counts(r.Text)
	if d == 0 {
		return out
	}
	dates, rates := findDatesInRow(r, h), candidatesFromMatches(r, doc.Percent, value.Find(doc.Percent, r.Text, h))
	out = slices.Concat(out, dates, rates, fixBracketedTaxBase(findAmounts(r, h, dates), rates))
	if d >= minCodeDigits {
		out = append(out, slices.Concat(codes(doc.IBAN), polishIBANs(r), codes(doc.VATID), nationalVATs(l, r), codes(doc.Phone))...)
	}
	return out
}

// minCodeDigits is the number of digits in the shortest account, VAT or phone number.
const minCodeDigits = 6

// Minor returns the value of c in minor units, or 0 if it is not an amount.
func (c Candidate) Minor() int64 {
	n, _ := value.Minor(c.Value)
	return n
}

// printedAmount is an amount printed with two decimals: its value in hundredths, its row and its first token.
type printedAmount struct {
	n       int64
	row, at int
}

func (c Candidate) hasCents() bool { return c.Type == doc.Money && c.Decimals == 2 }

// amountsWithCents returns the amounts in cs that are printed with two decimals.
func amountsWithCents(cs []Candidate) (out []printedAmount) {
	for _, c := range cs {
		if c.hasCents() {
			out = append(out, printedAmount{c.Minor(), c.Row, c.At.From})
		}
	}
	return out
}

// textAt returns a candidate for the tokens of s, without a type or value.
func textAt(r *layout.Row, s layout.Span) Candidate {
	return Candidate{Raw: r.TextOf(s), Page: r.Page, Row: r.Index, Box: r.BoxOf(s), Conf: r.ConfOf(s), At: s}
}

// joinedWith returns c extended by its continuation line, with sep between their texts.
func (c Candidate) joinedWith(sep string, line Candidate) Candidate {
	c.Raw, c.Box, c.Conf = c.Raw+sep+line.Raw, c.Box.Union(line.Box), min(c.Conf, line.Conf)
	return c
}

// CandidateAt returns a candidate for the bytes [start, end) of a row's text.
func CandidateAt(r *layout.Row, ft doc.FieldType, start, end int, value string) Candidate {
	c := textAt(r, r.SpanAt(start, end))
	c.Type, c.Raw, c.Value = ft, strings.TrimSpace(strings.ReplaceAll(r.Text[start:end], "\t", " ")), value
	return c
}

// candidatesFromMatches converts matches in the text of row r to candidates of type ft.
func candidatesFromMatches(r *layout.Row, ft doc.FieldType, found []value.Found) (out []Candidate) {
	for _, f := range found {
		out = append(out, CandidateAt(r, ft, f.Start, f.End, f.Value))
	}
	return out
}

// findDatesInRow returns the date candidates in row r, marking the two ends of each range.
func findDatesInRow(r *layout.Row, h value.Hints) []Candidate {
	var out []Candidate
	flat := strings.ReplaceAll(r.Text, "\t", " ")
	found := value.CompleteRanges(flat, h, value.FindDates(flat, h))
	found = slices.DeleteFunc(found, func(d value.DateSpan) bool { // an amount's cents plus the next cell are not a date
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
		datePart, _, _ := strings.Cut(t.Text, "/") // 20180428/191204: the time follows
		if v, ok := value.ParseCompactDate(strings.Trim(datePart, ".,:;")); ok {
			out = append(out, CandidateAt(r, doc.Date, r.Starts[i], r.Starts[i]+len(datePart), v))
		}
	}
	return out
}

// longYear matches a date that spells out its year in another calendar: with three or four digits, or after an era's name.
var longYear = pattern.New(`^(?:\d{3,4}\D|\pL+\s?\d\d?(?:[./-]\d\d?[./-]|\s?\p{Han}))|\D2[1-9]\d\d$`)

// YearDigits returns the number of digits, 4 or 2, with which the printed text raw shows the year of isoDate
// (YYYY-MM-DD).
func YearDigits(raw, isoDate string) int {
	if strings.Contains(strings.Map(value.AsDigit, raw), isoDate[:4]) || longYear.MatchString(raw) {
		return 4
	}
	return 2
}

// OverlapsAny reports whether s shares a token with any of cs.
func OverlapsAny(s layout.Span, cs []Candidate) bool {
	return slices.ContainsFunc(cs, func(c Candidate) bool { return s.Overlaps(c.At) })
}

// markWrappedRanges sets Range on the dates of ranges that start at the end of a cell and finish at the start of
// the cell below.
func markWrappedRanges(l *layout.Text, all []Candidate) {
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

// nationalVATs returns the VAT numbers in row r that are printed without a country prefix. The country is
// identified by the label before or above the number, or by the check digits.
func nationalVATs(l *layout.Text, r *layout.Row) []Candidate {
	out := candidatesFromMatches(r, doc.VATID, value.FindLabelledVATs(r.Text))
	for _, c := range r.Cells {
		if d, _ := value.Counts(r.TextOf(c)); d >= minCodeDigits {
			for _, v := range value.FindVATsBelowLabel(l.TextAbove(r, c), r.TextOf(c)) {
				out = append(out, CandidateAt(r, doc.VATID, r.Starts[c.From], r.Starts[c.From]+v.End, v.Value))
			}
		}
	}
	return out
}
