package value

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/locale"
)

// AmountSpans gives the pieces of a row's text that may be amounts, in bytes. What is
// cut off one, at the edge of a cell or before the next amount, is looked at again: the
// sign in "Subtotal (4)|RM41.45" belongs to what follows.
func AmountSpans(text string) [][2]int {
	var out [][2]int
	for at := 0; at < len(text); {
		m := moneyForm.FindStringIndex(text[at:])
		if m == nil {
			break
		}
		start, end := trimSpan(text, at+m[0], at+m[1])
		switch opens, closes := strings.Contains(text[start:end], "("), strings.HasSuffix(text[start:end], ")"); {
		case closes && !opens: // "(= EUR 64,41)"
			end--
		case opens && !closes && text[start] == '(':
			start++
		}
		if end < len(text) && IsDigit(rune(text[end])) {
			end = start + len(strings.TrimRight(text[start:end], signLetters))
		}
		out = append(out, [2]int{start, end})
		at = max(end, at+m[0]+1)
	}
	return out
}

// signLetters are what a sign behind an amount, and the blank before it, are made of.
const signLetters = " ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz$€£¥."

// MisreadSign gives back the dollar that was read as a letter, on a page that prints it
// before its amounts: "S8.20".
func MisreadSign(s string, h Hints) string {
	if rest, ok := strings.CutPrefix(s, "S"); ok && h.DollarSigns && !strings.HasPrefix(rest, "$") {
		return "$" + rest
	}
	return s
}

var (
	// DollarBefore is an amount behind a dollar sign.
	DollarBefore = regexp.MustCompile(`\$\s?\d`)
	// MisreadMark is an amount whose mark was read as another: with a sign before it
	// any, without one a dash.
	MisreadMark = locale.NewPattern(`^(?:((?:{money signs}|\p{Sc})\s?\d{1,6})[-:]|(\d{1,6})-)(\d{2})$`)
)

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

func trimSpan(s string, start, end int) (int, int) {
	for start < end && (s[start] == ' ' || s[start] == '\t') {
		start++
	}
	for end > start && (s[end-1] == ' ' || s[end-1] == '\t') {
		end--
	}
	if i := strings.IndexByte(s[start:end], '\t'); i >= 0 { // never over the edge of a cell, unless a sign stands before it, and none behind
		if _, ok := currencyOf(s[start:start+i], Hints{}); !ok || beginsWithSign(s[start+i:end]) {
			if d, _ := Counts(s[start : start+i]); d > 0 {
				return start, start + i
			}
			return start + i + 1, end
		}
	}
	return start, end
}

func beginsWithSign(s string) bool {
	first, _ := utf8.DecodeRuneInString(strings.TrimLeft(s, " \t"))
	return unicode.Is(unicode.Sc, first)
}

// spacedForm allows blanks where they may stand: beside a sign or a mark and
// between groups of three digits.
var spacedForm = regexp.MustCompile(`^\D*(\d{1,3}( \d{3})+([.,]\d{2})?|[\dOolIS.,'’]+\s?[.,]\s?\d{1,2}|[\dOolIS.,'’]+)\D*$`)

// SpacedAmount says whether blanks stand in an amount only where they may.
func SpacedAmount(s string) bool { return spacedForm.MatchString(strings.ReplaceAll(s, "\t", " ")) }

// CentsForm is a number with two decimals.
var CentsForm = regexp.MustCompile(`\d[.,]\s?\d\d\b`)

// Hundredths reads a rate as an integer of hundredths of a percent; 0 when it is none.
func Hundredths(v string) int64 {
	m, ok := cents(v, false)
	if !ok {
		return 0
	}
	n, _ := Minor(m)
	return n
}
