// Package raised decides what raised text means: cents, an exponent, the ending of a word, or a footnote mark.
package raised

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// Context is the number of bytes before and after raised text that decide its meaning.
const Context = 40

const (
	maxEndingLength = 4  // characters
	maxMarkLength   = 12 // characters; longer raised text is small print
	currency        = `(?:\p{Sc}|\b[A-Z]{3}\b|\b(?:kr|zł|Kč|Fr)\.?)`
)

var (
	// wholeAmount matches text that ends with a whole number. It captures what precedes the number, the number and
	// any decimal separator.
	wholeAmount = regexp.MustCompile(`^(|.*[\s(\p{Sc}]|.*` + currency + `)[-−]?(\d{1,3}(?:[.,'’]\d{2,3})*[.,'’]\d{3}|\d+)([.,]?)$`)
	// raisedCents captures the decimal separator, the cents and the currency on either side of them.
	raisedCents = regexp.MustCompile(`^([.,]?)(\p{Sc}?) ?(\d\d)( ?` + currency + `)?$`)
	// spacedCents matches a price without decimals, a space, a NUL and two digits.
	spacedCents = regexp.MustCompile(`\p{Sc} ?\d+(?:[.,'’]\d{3})*[.,]? +\x00[.,]?\d\d$`)
	// raisedValue matches an amount, a date or an identifier.
	raisedValue    = regexp.MustCompile(`^[^\s\[(]*\d[^\s,]{2,}\S+$`)
	currencyBefore = regexp.MustCompile(currency + `[\s\x{a0}]*$`)
	currencyAfter  = regexp.MustCompile(`^[\s\x{a0}]*` + currency)
	denominator    = regexp.MustCompile(`^[/⁄]\d`)
	onlySign       = regexp.MustCompile(`^(?:[%°]|` + currency + `)$`)
)

// Resolve returns the plain text for raised text, given the text before and after it. isMark is true for a
// footnote mark, which is not part of the preceding word. Cents, currencies, units, powers of ten, ordinal endings and
// small print are ordinary text.
func Resolve(before, raised, after string) (text string, isMark bool) {
	before = before[strings.LastIndexAny(before, "\n\t")+1:]
	if cents, ok := joinCents(before, raised, after); ok {
		return cents, false
	}
	word, length := before[strings.LastIndexAny(before, " (")+1:], utf8.RuneCountInString(raised)
	isNoteLetter := value.DigitsOnly(word) && length == 1 && value.HasLetters(raised, 1)
	switch {
	case onlySign.MatchString(raised), strings.TrimSpace(before+after) == "" && length > 2:
		return raised, false
	case value.DigitsOnly(raised) && denominator.MatchString(after) && !unicode.IsLetter(lastRune(before)):
		if word != "" {
			raised = " " + raised
		}
		return raised, false
	case word != "" && length <= maxEndingLength && !isNoteLetter && CompletesWord(word, raised):
		return Superscript(raised), false
	case length > maxMarkLength, unicode.IsSpace(lastRune(" "+before)) && raisedValue.MatchString(raised):
		return " " + raised + " ", false
	}
	return FormatMark(raised), true
}

// joinCents returns raised as the decimals of the amount with which before ends. ok is false if raised is not cents.
func joinCents(before, raised, after string) (decimals string, ok bool) {
	cents := raisedCents.FindStringSubmatch(raised)
	if cents == nil {
		return "", false
	}
	amount := wholeAmount.FindStringSubmatch(strings.ReplaceAll(before, "\u00a0", " "))
	if amount == nil {
		return "", false
	}
	hasCurrency := cents[2]+cents[4] != "" || isCurrency(currencyBefore.FindString(amount[1])) ||
		isCurrency(currencyAfter.FindString(after))
	standsAlone := strings.TrimSpace(amount[1]+after) == "" && !CompletesWord(amount[2], raised)
	if !hasCurrency && !standsAlone && amount[3]+cents[1] == "" && cents[3][0] != '0' {
		return "", false
	}
	separator := cents[1]
	switch {
	case amount[3] != "":
		separator = ""
	case separator != "":
	case strings.Contains(amount[2], "."):
		separator = ","
	default:
		separator = "."
	}
	return separator + cents[3] + cents[2] + cents[4], true
}

// FormatMark returns a footnote mark in a form that cannot be taken for a part of the preceding word.
func FormatMark(mark string) string {
	if first, _ := utf8.DecodeRuneInString(mark); unicode.IsLetter(first) {
		return "[" + mark + "]"
	} else if first == '[' || first == '(' {
		return mark
	}
	return superscripts.Replace(mark)
}

var superscripts = strings.NewReplacer("0", "⁰", "1", "¹", "2", "²", "3", "³", "4", "⁴",
	"5", "⁵", "6", "⁶", "7", "⁷", "8", "⁸", "9", "⁹", "-", "⁻", "−", "⁻")

// Superscript returns the text of a raised word with superscript digits, which are not taken for a part of a number.
func Superscript(text string) string {
	if !value.HasDigit(text) {
		return text
	}
	return superscripts.Replace(text)
}

// CompletesWord reports whether raised text belongs to the word before it, as in m², 10⁻³, 1st and Mme.
func CompletesWord(word, raised string) bool {
	unit := word[len(strings.TrimRightFunc(word, unicode.IsLetter)):]
	switch exponent := strings.TrimLeft(raised, "-−"); {
	case exponent != "" && value.DigitsOnly(exponent):
		isPowerOfTen := strings.HasSuffix(word, "10") && !value.HasDigit(strings.TrimRight(word[:len(word)-2], "x×*·")) || strings.HasSuffix(word, "×10") || strings.HasSuffix(word, "x10")
		isUnit := unit != "" && utf8.RuneCountInString(unit) <= 2 && (raised == "2" || raised == "3" || exponent != raised)
		return isPowerOfTen && exponent[0] != '0' || isUnit
	case strings.ContainsFunc(raised, unicode.IsDigit) || !value.HasLetters(raised, 1):
		return false
	case value.DigitsOnly(word):
		return len(word) <= 2 || len(raised) > 1
	}
	return unit != "" && utf8.RuneCountInString(unit) <= 2
}

// IsFootnoteMark reports whether raised text refers to a note, and is neither a currency nor a word.
func IsFootnoteMark(raised string) bool {
	return !value.HasLetters(raised, 2) && !strings.ContainsFunc(raised, func(r rune) bool { return unicode.Is(unicode.Sc, r) || r == '%' || r == '°' })
}

func lastRune(s string) rune {
	r, _ := utf8.DecodeLastRuneInString(s)
	return r
}

// IsSpacedCents reports whether raised is the cents of a price, although before ends with a space.
func IsSpacedCents(before, raised string) bool {
	return spacedCents.MatchString(before + "\x00" + raised)
}

// isCurrency reports whether a match of the pattern currency is one. Three capitals may also be a unit, such as CFU.
func isCurrency(match string) bool {
	match = strings.TrimSpace(match)
	rest, _ := value.CutCurrency("1 "+match, value.Hints{Currency: match})
	return match != "" && rest == "1" || strings.ContainsFunc(match, func(r rune) bool { return !unicode.IsUpper(r) })
}
