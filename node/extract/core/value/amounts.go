package value

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
)

// AmountSpans finds the possible amounts of money in the text of a row, and returns the start and end byte offset
// of each. A currency sign goes with the amount in its own cell. For example, "RM" in "Subtotal (4)|RM41.45"
// belongs to 41.45 and not to 4.
func AmountSpans(text string) [][2]int {
	var out [][2]int
	for m := findFrom(moneyForm, text, 0); m != nil; {
		start, end := trimSpan(text, m[0], m[1])
		switch opens, closes := strings.Contains(text[start:end], "("), strings.HasSuffix(text[start:end], ")"); {
		case closes && !opens: // "(= EUR 64,41)"
			end--
		case opens && !closes && text[start] == '(':
			start++
		}
		if LeadingDigits(text[end:]) > 0 {
			end = start + len(strings.TrimRightFunc(text[start:end], isCurrencySignRune))
		}
		if strings.HasSuffix(text[:start], "<") && strings.HasPrefix(text[end:], ">") && CentsForm.MatchString(text[start:end]) {
			start, end = start-1, end+1
		}
		out = append(out, [2]int{start, end})
		m = findFrom(moneyForm, text, max(end, m[0]+1))
	}
	return out
}

// isCurrencySignRune reports whether r can occur in a currency sign that follows an amount, such as " kr." or "
// €". It accepts currency symbols, ASCII letters, the full stop and the space.
func isCurrencySignRune(r rune) bool {
	return r == ' ' || r == '.' || r <= unicode.MaxASCII && unicode.IsLetter(r) || unicode.Is(unicode.Sc, r)
}

// moneyForm matches a possible amount: digits with separators and an optional currency sign or code. It takes
// neither digit groups nor a trailing minus from the next cell.
var (
	moneyForm = locale.NewPattern(`(?i)(?:(?:\b(?:{money signs}|[a-z]{1,2}\$)|\p{Sc})\s?)?[-–−‐‑‒(]?\s?(?:(?:\b{money signs}|\p{Sc})\s?)?` +
		`(?:\d{1,2}(?:,\d{2})+,\d{3}(?:\.\d{2})?|` + // lakhs and crores
		`\d{1,3}(?:(?:[.'’\p{Zs}]\d{3})+,|(?:[,'’\p{Zs}]\d{3})+\.)(?:\d{4}|\d)\b|\d{1,3}[.,]\d{4}\b|` + // one or four decimals
		`\d[\dOolIS]{0,2}(?:[.,'’\p{Zs}][\dOolIS]{3})+(?:\s?[.,]\s?[\dOolIS]{2})?|[\dOoIlS]*\d[\dOolIS]*(?:\s?[.,·]\s?[\dOolIS]{1,4}\d?)?|[.,][\d]{2})` +
		`(?:[.,][-–—]{1,2})?\)?(?:\s?(?:{money signs}|\p{Sc})| ?(?:-|−|CR))?`)
	// PercentForm matches a percentage and captures its number in the first group.
	PercentForm = locale.NewPattern(`(\d{1,3}(?: ?[.,] ?\d{1,3})?)\s?(?:%|٪|{-per cent-})`)
)

// trimSpan tightens the byte range [start, end) around a possible amount in the row text s, and returns the new
// range. It trims white space. It also cuts the range at a tab, which separates cells. The exception is a currency
// sign alone in the cell before the number, which stays part of the amount.
func trimSpan(s string, start, end int) (int, int) {
	start = end - len(strings.TrimLeft(s[start:end], " \t"))
	end = start + len(strings.TrimRight(s[start:end], " \t"))
	before, after, cut := strings.Cut(s[start:end], "\t")
	first, _ := utf8.DecodeRuneInString(strings.TrimLeft(after, " \t"))
	switch _, sign := currencyOf(before, Hints{}); {
	case !cut || sign && !unicode.Is(unicode.Sc, first) && !unicode.IsLetter(first):
		return start, end
	case HasDigit(before):
		return start, start + len(before)
	}
	return end - len(after), end
}

// spacedForm matches an amount that has spaces only next to a currency sign or separator, or between groups of
// three digits.
var spacedForm = pattern.New(`^\D*(\d{1,3}( \d{3})+([.,](\d{1,2}|\d{4}))?|[\dOolIS.,'’]+\s?[.,]\s?\d{1,2}|[\dOolIS.,'’]+)\D*$`)

// HasValidAmountSpacing reports whether the amount s has spaces only where amounts may have them.
func HasValidAmountSpacing(s string) bool {
	return spacedForm.MatchString(strings.ReplaceAll(s, "\t", " "))
}

// CentsForm matches a number with two decimals.
var CentsForm = pattern.New(`\d[.,]\s?\d\d\b`)

// Hundredths parses a decimal number, such as a percentage or an amount, as an integer in hundredths: 1950 for
// "19.5". It returns 0 if v is not a number.
func Hundredths(v string) int64 {
	n, _ := Minor(roundDecimal(v, UsualDecimals))
	return n
}
