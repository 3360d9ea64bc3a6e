package page

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// identifierCandidate returns the identifier, such as an invoice number, that starts within the span s of row. The
// bool is false if there is none that is valid for the field that spec defines.
func (r *Page) identifierCandidate(row *layout.Row, s layout.Span, spec doc.FieldSpec) (Candidate, bool) {
	begin, first := s.From, row.Tokens[s.From].Text
	if pageCount.MatchString(row.TextOf(s)) {
		return Candidate{}, false
	}
	if kindCode.MatchString(first) && (spec.Pattern == "" || !r.matchesFieldPattern(spec, strings.Trim(first, "()"))) {
		s.From = min(s.From+1, s.To-1) // "Rechnung (380) Nr. 4711"
	}
	s = identifierSpan(row, s)
	c, ok := r.valueAt(row, s, spec)
	if s.From > begin { // after words it may be a date: "September 2026", "by phone 12/01", "next service 05.2027"
		word := row.Tokens[s.From-1].Text
		ok = ok && !(s.To-s.From == 1 && len(c.Raw) == len("2026") && value.IsMonth(word)) && !(dayOrMonth.MatchString(c.Raw) && value.HasLetters(word, 2) && !isNumberMark(word))
	}
	if !ok || r.isPartOfOtherValue(row, s) || strings.HasSuffix(c.Raw, "%") || spec.Pattern == "" && !value.LooksLikeIdentifier(c.Value) && !isDigitlessReference(row, s) && !r.isMonthlySequenceNumber(c.Raw) {
		return Candidate{}, false
	}
	return c, true
}

// isPartOfOtherValue reports whether the span s of row covers some, but not all, of the words of an IBAN or a VAT ID,
// or the day of a date that fills its cell or names its month.
func (r *Page) isPartOfOtherValue(row *layout.Row, s layout.Span) bool {
	return slices.ContainsFunc(r.ByRow[row.Index], func(c Candidate) bool {
		isClearDate := c.At == row.CellOf(s.From) || c.Decimals == 4 && value.HasLetters(c.Raw, 3)
		isDay := c.Type == doc.Date && isClearDate && s.From == c.At.From && len(row.TextOf(s)) <= len("31")
		return (c.Type == doc.IBAN || c.Type == doc.VATID || isDay) && s.Within(c.At) && s != c.At
	})
}

var (
	// pageCount matches a page number, which often follows a document's title: "Pag. 1".
	pageCount = locale.NewPattern(`(?i)^{pages}\D{0,3}\d`)
	// kindCode matches a bracketed document type code: "Rechnung (575)".
	kindCode   = pattern.New(`^\(\d{2,3}\)$`)
	dayOrMonth = pattern.New(`^\d{1,2}[./]\d{2,4}$`)
	// spacedNumber matches an identifier that contains a space: after the issuing office's number ("81 214/3387"),
	// or in a vehicle registration ("BD63 TRW").
	spacedNumber = pattern.New(`^\d{2,3} \d{3,4}/\d{4,5}(?: |$)|^[A-Z]{1,2}\d{1,3} [A-Z]{3}$`)
	// personalReference matches a reference made of the author's initials or name: "mk/ab", "DT/Moreau".
	personalReference = pattern.New(`^\pL{1,4}/\pL{1,12}$|^\p{Lu}{2,3}-\pL{2,12}$`)
)

// isNumberMark reports whether word introduces a number, like "No" or "#".
func isNumberMark(word string) bool { return word == "#" || locale.Is("numbers", word) }

// identifierSpan narrows s to the identifier: the first token with a digit, and the tokens joined to it by a dash
// or slash.
func identifierSpan(row *layout.Row, s layout.Span) layout.Span {
	digit := func(i int) bool { return i < s.To && value.HasDigit(row.Tokens[i].Text) }
	s.From = skipLeadingDate(row, s)
	from := s.From
	for from < s.To && (!digit(from) || kindCode.MatchString(row.Tokens[from].Text)) {
		from++
	}
	for i := s.From; i < min(from, s.From+maxWordsBeforeMark); i++ { // "Rechnung des Versicherers (575) Nr. 1234"
		if isNumberMark(row.Tokens[i].Text) && (digit(i+1) || digit(i+2) && isSeries(row.Tokens[i+1])) {
			s.From = i + 1
			break
		}
	}
	if from >= min(s.To, s.From+4) {
		return layout.Span{From: s.From, To: s.From + 1}
	}
	if from == s.From+1 && isSeries(row.Tokens[s.From]) {
		from = s.From
	}
	to := from + 1
	for ; to < s.To; to++ {
		last, next := row.Tokens[to-1].Text, row.Tokens[to].Text
		if !value.HasAlnum(next) && (!digit(to+1) || BeginsWithDate(row.TextOf(layout.Span{From: to + 1, To: s.To}))) {
			break // the dash is a separator: "A4711 - Page", "4711 / 14.03.2026"
		}
		joined := strings.ContainsAny(last[len(last)-1:]+next[:1], "-/") || value.DigitsOnly(last+next) && len(last) < 6
		rest := layout.Span{From: to - 1, To: s.To}
		if !joined && digit(to-1) && !continuesNumber(row, rest) && !spacedNumber.MatchString(row.TextOf(rest)) {
			break
		}
	}
	return layout.Span{From: from, To: to}
}

// seriesAndNumber matches a short series code followed by a running number, or a number, a capital and a number.
var seriesAndNumber = pattern.New(`^(?:[A-Z]{1,3}\d{1,4} \d{4}[\d/-]*|\d{2,6} [A-Z] \d{3,})(?: |$)`)

// continuesNumber reports whether the second token in the span s of row belongs to the identifier that the first
// begins, as in "F265 0748998".
func continuesNumber(row *layout.Row, s layout.Span) bool {
	return seriesAndNumber.MatchString(row.TextOf(s)) && !BeginsWithDate(row.TextOf(layout.Span{From: s.From + 1, To: s.To}))
}

// maxWordsBeforeMark is the maximum number of words between a label and a number mark such as "No".
const maxWordsBeforeMark = 6

// skipLeadingDate returns the index of the token after a leading date and number mark, as in "Facture du 4 juin
// 2026 n° 4711", or s.From if there are none.
func skipLeadingDate(row *layout.Row, s layout.Span) int {
	for i := s.From + 1; i < s.To-1 && i <= s.From+maxWordsBeforeMark; i++ {
		if isNumberMark(row.Tokens[i].Text) {
			for k := s.From; k <= s.From+1 && k < i; k++ { // a preposition may precede the date
				if BeginsWithDate(row.TextOf(layout.Span{From: k, To: i})) {
					return i + 1
				}
			}
			break
		}
	}
	return s.From
}

// BeginsWithDate reports whether s begins with a date that has a four-digit year.
func BeginsWithDate(s string) bool {
	return slices.ContainsFunc(value.FindDates(s, value.Hints{}), func(d value.DateSpan) bool { return d.Start == 0 && YearDigits(s[:d.End], d.Value) == 4 })
}

// isSeries reports whether t is a short upper-case series prefix, as in "RE 2026-1".
func isSeries(t layout.Token) bool {
	return len(t.Squash) <= 4 && value.InCapitals(t.Text) && value.HasAlnum(t.Text)
}

// isDigitlessReference reports whether the span s of row is a reference code that has no digits. It must be a
// single word at the end of its cell. The word must look like a personal reference, or be upper case and follow a
// colon, as in "Service: SERVEXEC".
func isDigitlessReference(row *layout.Row, s layout.Span) bool {
	if s.From == 0 || s.To-s.From != 1 || s.To != row.CellOf(s.From).To {
		return false
	}
	text := row.Tokens[s.From].Text
	return personalReference.MatchString(text) ||
		len(text) >= 4 && value.InCapitals(text) && !strings.ContainsAny(text, "0123456789:.") && strings.HasSuffix(row.Tokens[s.From-1].Text, ":")
}

// isMonthlySequenceNumber reports whether raw, a text that looks like a date, is really an invoice number of the
// form number/month/year. Such numbers are common in Poland and Italy. This is assumed if the document's other
// dates do not use slashes.
func (r *Page) isMonthlySequenceNumber(raw string) bool {
	if strings.Count(raw, "/") != 2 || !value.DigitsOnly(strings.ReplaceAll(raw, "/", "")) {
		return false
	}
	dates := 0
	for _, c := range r.Candidates {
		if c.Type != doc.Date || strings.Contains(raw, c.Raw) {
			continue
		}
		if strings.Contains(c.Raw, "/") {
			return false
		}
		dates++
	}
	return dates > 0
}
