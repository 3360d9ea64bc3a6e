package value

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/pattern"
)

// AmountSpans gives the pieces of a row's text that may be amounts, in bytes. What is
// cut off one, at the edge of a cell or before the next amount, is looked at again: the
// sign in "Subtotal (4)|RM41.45" belongs to what follows.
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
			end = start + len(strings.TrimRightFunc(text[start:end], inSign))
		}
		out = append(out, [2]int{start, end})
		m = findFrom(moneyForm, text, max(end, m[0]+1))
	}
	return out
}

// inSign says whether a character may be part of a sign behind an amount, or the blank before it.
func inSign(r rune) bool {
	return r == ' ' || r == '.' || r <= unicode.MaxASCII && unicode.IsLetter(r) || unicode.Is(unicode.Sc, r)
}

// moneyForm finds what may be an amount: digits with marks, with or without a
// sign or code around them. Neither groups of digits nor a minus behind them are
// taken from the next cell.
var (
	moneyForm = locale.NewPattern(`(?i)(?:(?:\b(?:{money signs}|[a-z]{1,2}\$)|\p{Sc})\s?)?[-–−(]?\s?(?:(?:\b{money signs}|\p{Sc})\s?)?` +
		`(?:\d{1,2}(?:,\d{2})+,\d{3}(?:\.\d{2})?|` + // lakhs and crores
		`\d[\dOolIS]{0,2}(?:[.,'’ \x{a0}\x{202f}][\dOolIS]{3})+(?:\s?[.,]\s?[\dOolIS]{2})?|[\dOoIlS]*\d[\dOolIS]*(?:\s?[.,·]\s?[\dOolIS]{1,4}\d?)?|[.,][\d]{2})` +
		`(?:[.,][-–—]{1,2})?\)?(?:\s?(?:{money signs}|\p{Sc})| ?(?:-|−|CR))?`)
	// PercentForm is a rate, with its number as the first group.
	PercentForm = locale.NewPattern(`(\d{1,3}(?: ?[.,] ?\d{1,3})?)\s?(?:%|٪|{-per cent-})`)
)

// trimSpan takes the blanks off a span, and cuts it at the edge of a cell, unless a sign stands before that and none behind.
func trimSpan(s string, start, end int) (int, int) {
	start = end - len(strings.TrimLeft(s[start:end], " \t"))
	end = start + len(strings.TrimRight(s[start:end], " \t"))
	before, behind, cut := strings.Cut(s[start:end], "\t")
	first, _ := utf8.DecodeRuneInString(strings.TrimLeft(behind, " \t"))
	switch _, sign := currencyOf(before, Hints{}); {
	case !cut || sign && !unicode.Is(unicode.Sc, first):
		return start, end
	case HasDigit(before):
		return start, start + len(before)
	}
	return end - len(behind), end
}

// spacedForm allows blanks where they may stand: beside a sign or a mark and
// between groups of three digits.
var spacedForm = pattern.New(`^\D*(\d{1,3}( \d{3})+([.,]\d{2})?|[\dOolIS.,'’]+\s?[.,]\s?\d{1,2}|[\dOolIS.,'’]+)\D*$`)

// SpacedAmount says whether blanks stand in an amount only where they may.
func SpacedAmount(s string) bool { return spacedForm.MatchString(strings.ReplaceAll(s, "\t", " ")) }

// CentsForm is a number with two decimals.
var CentsForm = pattern.New(`\d[.,]\s?\d\d\b`)

// Hundredths reads a rate as an integer of hundredths of a percent; 0 when it is none.
func Hundredths(v string) int64 {
	n, _ := Minor(cents(v))
	return n
}
