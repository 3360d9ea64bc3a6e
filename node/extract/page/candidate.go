package page

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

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
		if strings.ContainsRune(r.Text, '@') {
			out = append(out, formsOn(r, doc.Email, value.EmailForm, h)...)
		}
		d, _ := value.Counts(r.Text)
		if d == 0 {
			continue
		}
		dates := datesOn(r, h)
		out = append(out, dates...)
		rates := percentsOn(r, h)
		out = append(out, rates...)
		out = append(out, taxedInBrackets(moneyOn(r, h, dates), rates)...)
		if d >= 6 { // the shortest of these has as many
			out = append(out, formsOn(r, doc.IBAN, value.IBANLike, h)...)
			out = append(out, polishIBANs(r)...)
			out = append(out, formsOn(r, doc.VATID, value.VATLike, h)...)
			out = append(out, nationalVATs(l, r)...)
			out = append(out, formsOn(r, doc.Phone, value.PhoneForm, h)...)
		}
	}
	rangesOverLines(l, out)
	for _, whole := range brokenIBANs(l) {
		out = slices.DeleteFunc(out, func(c Candidate) bool {
			return c.Type == doc.IBAN && c.Row == whole.Row && OverlapsAny(c.At, []Candidate{whole})
		})
		out = append(out, whole)
	}
	return out
}

// Minor gives an amount in hundredths; 0 for what is none.
func (c Candidate) Minor() int64 {
	n, _ := value.Minor(c.Value)
	return n
}

// withCents gives an amount that is printed with cents, in hundredths.
func (c Candidate) withCents() (int64, bool) {
	if c.Type != doc.Money || c.Decimals != 2 {
		return 0, false
	}
	return value.Minor(c.Value)
}

// CandidateAt makes a candidate of bytes [start, end) of a row's text.
func CandidateAt(r *layout.Row, ft doc.FieldType, start, end int, value string) Candidate {
	s := r.SpanAt(start, end)
	return Candidate{Type: ft, Raw: strings.TrimSpace(strings.ReplaceAll(r.Text[start:end], "\t", " ")), Value: value,
		Page: r.Page, Row: r.Index, Box: r.BoxOf(s), Conf: r.ConfOf(s), At: s}
}

func datesOn(r *layout.Row, h value.Hints) []Candidate {
	var out []Candidate
	flat := strings.ReplaceAll(r.Text, "\t", " ")
	found := value.CompleteRanges(flat, h, value.FindDates(flat, h))
	found = slices.DeleteFunc(found, func(d value.DateSpan) bool { // the cents of an amount and the cell next to it are no date
		return d.Start > 1 && strings.Contains(".,", r.Text[d.Start-1:d.Start]) && value.IsDigit(rune(r.Text[d.Start-2])) && strings.Contains(r.Text[d.Start:d.End], "\t")
	})
	found = slices.DeleteFunc(found, func(d value.DateSpan) bool { return endsWord(r.Text, d.Start) })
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

// endsWord says whether a letter before it makes what stands at i the end of a word: "l. 06.76" in "Tél. 06.76.33.57.67" is no first of June.
func endsWord(text string, i int) bool {
	before, _ := utf8.DecodeLastRuneInString(text[:i])
	at, _ := utf8.DecodeRuneInString(text[i:])
	return unicode.IsLetter(before) && unicode.IsLetter(at)
}

// YearDigits says how the year is printed: 4 or 2 digits.
func YearDigits(raw, value string) int {
	if strings.Contains(strings.Map(toDigit, raw), value[:4]) {
		return 4
	}
	return 2
}

func toDigit(r rune) rune {
	if d, ok := value.DigitOf(r); ok {
		return rune(d)
	}
	return r
}

func percentsOn(r *layout.Row, h value.Hints) []Candidate {
	var out []Candidate
	if !strings.ContainsAny(r.Text, "%٪pP") {
		return nil
	}
	for _, m := range value.PercentForm.FindAllStringSubmatchIndex(r.Text, -1) {
		if v, ok := value.CanonicalPercent(r.Text[m[2]:m[3]], h); ok {
			out = append(out, CandidateAt(r, doc.Percent, m[0], m[1], v))
		}
	}
	return out
}

func durationsOn(r *layout.Row) []Candidate {
	var out []Candidate
	for _, d := range value.FindDurations(strings.ReplaceAll(r.Text, "\t", " ")) {
		out = append(out, CandidateAt(r, doc.Duration, d.Start, d.End, d.Value))
	}
	return out
}

// formsOn gives the candidates that have a form. What is no value may have run over its beginning,
// as in "UID ATU13585627", so that the search goes on with the next word then.
func formsOn(r *layout.Row, ft doc.FieldType, form *regexp.Regexp, h value.Hints) []Candidate {
	var out []Candidate
	for from := 0; from < len(r.Text); {
		m := form.FindStringIndex(r.Text[from:])
		if m == nil {
			break
		}
		start, end := from+m[0], from+m[1]
		v, ok := value.Canonical(ft, r.Text[start:end], h)
		ok = ok && !(ft == doc.VATID && end < len(r.Text) && r.Text[end] >= 'a' && r.Text[end] <= 'z') // "IE6388047V Partners"
		for !ok && (ft == doc.IBAN || ft == doc.VATID) {                                               // the match may have run into the next word
			if end = start + strings.LastIndexAny(r.Text[start:end], " \t-."); end <= start+6 {
				break
			}
			v, ok = value.Canonical(ft, r.Text[start:end], h)
		}
		if ok {
			out = append(out, CandidateAt(r, ft, start, end, v))
			from = end
			continue
		}
		next := strings.IndexAny(r.Text[start:], " \t")
		if next < 0 {
			break
		}
		from = start + next + 1
	}
	return out
}

// OverlapsAny says whether a span has tokens in common with one of the candidates.
func OverlapsAny(s layout.Span, cs []Candidate) bool {
	return slices.ContainsFunc(cs, func(c Candidate) bool { return s.From < c.At.To && c.At.From < s.To })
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
		cell := cellOf(rw, a.At.From)
		rest := rw.TextOf(layout.Span{From: a.At.To - 1, To: cell.To})
		if !value.RangeMark.MatchString(rest[strings.LastIndexAny(rest, "0123456789")+1:]) { // "10/06/14-" may be one word
			continue
		}
		k := slices.IndexFunc(all[i:], func(b Candidate) bool {
			return b.Type == doc.Date && b.Row == a.Row+1 && b.Page == a.Page && b.Value >= a.Value && beginsUnder(l, b, rw.BoxOf(cell))
		})
		if k > 0 {
			a.Range, all[i+k].Range = 1, 2
		}
	}
}

// beginsUnder says whether a candidate begins its cell, which stands under a box.
func beginsUnder(l *layout.Text, c Candidate, above doc.Box) bool {
	return cellOf(l.Rows[c.Row], c.At.From).From == c.At.From && c.Box[0] < above[2] && c.Box[2] > above[0]
}

// nationalVATs gives the numbers that are printed without the prefix of their country, where their
// name, before them or over their cell, or the check digits say which it is.
func nationalVATs(l *layout.Text, r *layout.Row) []Candidate {
	var out []Candidate
	add := func(country string, start, end int) {
		v := country + value.Compact(r.Text[start:end])
		holds, known := value.CheckVAT(v)
		if value.VATFormed(v) && (holds || !known) {
			out = append(out, CandidateAt(r, doc.VATID, start, end, v))
		}
	}
	for _, n := range value.NationalVAT() {
		for _, m := range n.Beside.FindAllStringSubmatchIndex(r.Text, -1) {
			add(n.Country, m[2], m[3])
		}
		for _, c := range r.Cells {
			if text := r.TextOf(c); n.Alone.MatchString(text) && n.Name.MatchString(l.TextOver(r, c)) {
				add(n.Country, r.Starts[c.From], r.Starts[c.From]+len(text))
			}
		}
	}
	return out
}
