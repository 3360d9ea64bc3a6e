package page

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/value"
)

// identifier makes a candidate of the number that begins somewhere in s.
func (r *Page) identifier(row *layout.Row, s layout.Span, spec doc.FieldSpec) (Candidate, bool) {
	begin, first := s.From, row.Tokens[s.From].Text
	if pageCount.MatchString(row.TextOf(s)) {
		return Candidate{}, false
	}
	if kindCode.MatchString(first) && (spec.Pattern == "" || !r.fits(spec, strings.Trim(first, "()"))) {
		s.From = min(s.From+1, s.To-1) // "Rechnung (380) Nr. 4711"
	}
	s = identifierSpan(row, s)
	c, ok := r.valueAt(row, s, spec)
	if s.From > begin { // behind words it may be a date: "September 2026", "by phone 12/01", "next service 05.2027"
		word := row.Tokens[s.From-1].Text
		ok = ok && !(s.To-s.From == 1 && len(c.Raw) == len("2026") && value.IsMonth(word)) && !(dayOrMonth.MatchString(c.Raw) && value.HasLetters(word, 2) && !numberMark(word))
	}
	if !ok || strings.HasSuffix(c.Raw, "%") || spec.Pattern == "" && !value.LooksLikeIdentifier(c.Value) && !codeWord(row, s) && !r.countsByMonth(c.Raw) {
		return Candidate{}, false
	}
	return c, true
}

var (
	// pageCount is what stands beside the title of a paper often: "Pag. 1".
	pageCount = locale.NewPattern(`(?i)^{pages}\D{0,3}\d`)
	// kindCode is the code of a kind of document in brackets: "Rechnung (575)".
	kindCode   = pattern.New(`^\(\d{2,3}\)$`)
	dayOrMonth = pattern.New(`^\d{1,2}[./]\d{2,4}$`)
	// spacedNumber has a blank in it: one behind that of the office which gave it, "81 214/3387", or that of a vehicle, "BD63 TRW".
	spacedNumber = pattern.New(`^\d{2,3} \d{3,4}/\d{4,5}(?: |$)|^[A-Z]{1,2}\d{1,3} [A-Z]{3}$`)
	// personalReference is one without digits, by who wrote: "mk/ab", "DT/Moreau".
	personalReference = pattern.New(`^\pL{1,4}/\pL{1,12}$|^\p{Lu}{2,3}-\pL{2,12}$`)
)

// numberMark says whether a word announces a number, as "No" does.
func numberMark(word string) bool { return word == "#" || locale.Is("numbers", word) }

// identifierSpan takes the first token with a digit, and what hangs on it: pieces
// that a dash or slash at an edge joins.
func identifierSpan(row *layout.Row, s layout.Span) layout.Span {
	digit := func(i int) bool { return i < s.To && value.HasDigit(row.Tokens[i].Text) }
	s.From = afterDay(row, s)
	from := s.From
	for from < s.To && (!digit(from) || kindCode.MatchString(row.Tokens[from].Text)) {
		from++
	}
	for i := s.From; i < min(from, s.From+mostBefore); i++ { // "Rechnung des Versicherers (575) Nr. 1234"
		if numberMark(row.Tokens[i].Text) && (digit(i+1) || digit(i+2) && isSeries(row.Tokens[i+1])) {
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
		if !value.HasAlnum(next) && (!digit(to+1) || BeginsWithDay(row.TextOf(layout.Span{From: to + 1, To: s.To}))) {
			break // a dash stands between two things: "A4711 - Page", "4711 / 14.03.2026"
		}
		joined := strings.ContainsAny(last[len(last)-1:]+next[:1], "-/") || value.DigitsOnly(last+next) && len(last) < 6
		if !joined && digit(to-1) && !spacedNumber.MatchString(row.TextOf(layout.Span{From: to - 1, To: s.To})) {
			break
		}
	}
	return layout.Span{From: from, To: to}
}

// mostBefore is how many words stand at most between a caption and the mark of its number.
const mostBefore = 6

// afterDay gives where the number begins in "Facture du 4 juin 2026 n° 4711": behind the day and the mark.
func afterDay(row *layout.Row, s layout.Span) int {
	for i := s.From + 1; i < s.To-1 && i <= s.From+mostBefore; i++ {
		if numberMark(row.Tokens[i].Text) {
			for k := s.From; k <= s.From+1 && k < i; k++ { // a preposition may stand before it
				if BeginsWithDay(row.TextOf(layout.Span{From: k, To: i})) {
					return i + 1
				}
			}
			break
		}
	}
	return s.From
}

// BeginsWithDay says whether a text begins with a whole date.
func BeginsWithDay(s string) bool {
	return slices.ContainsFunc(value.FindDates(s, value.Hints{}), func(d value.DateSpan) bool { return d.Start == 0 && YearDigits(s[:d.End], d.Value) == 4 })
}

// isSeries says whether a word is a short series in capitals, as stands before a number: "RE 2026-1".
func isSeries(t layout.Token) bool {
	return len(t.Squash) <= 4 && value.AllUpper(t.Text) && value.HasAlnum(t.Text)
}

// codeWord says whether a span is a reference without digits, alone in its cell: that of a person, or behind a
// colon a word in capitals, "Service: SERVEXEC".
func codeWord(row *layout.Row, s layout.Span) bool {
	if s.From == 0 || s.To-s.From != 1 || s.To != row.CellOf(s.From).To {
		return false
	}
	text := row.Tokens[s.From].Text
	return personalReference.MatchString(text) ||
		len(text) >= 4 && value.AllUpper(text) && !strings.ContainsAny(text, "0123456789:.") && strings.HasSuffix(row.Tokens[s.From-1].Text, ":")
}

// countsByMonth says whether what looks like a day is a number with its month and year, as many give their invoices in Poland and
// Italy: the days of the page are written with another mark.
func (r *Page) countsByMonth(raw string) bool {
	if strings.Count(raw, "/") != 2 || !value.DigitsOnly(strings.ReplaceAll(raw, "/", "")) {
		return false
	}
	days := 0
	for _, c := range r.Candidates {
		if c.Type != doc.Date || strings.Contains(raw, c.Raw) {
			continue
		}
		if strings.Contains(c.Raw, "/") {
			return false
		}
		days++
	}
	return days > 0
}
