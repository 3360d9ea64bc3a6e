package value

import (
	"cmp"
	"math/big"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
)

// This file is the parser of amounts, numbers and percentages. It finds the digits and converts them; affix.go reads
// the signs, brackets, currencies, multipliers and units around them.

// number is a printed number within a text.
type number struct {
	Parsed
	kind  doc.FieldType
	hints Hints
	text  string

	digits     string // with their separators
	start, end int    // the digits with all that belongs to them
	signed     [2]int // the digits with the marks that give their sign

	negative     bool
	signs        int    // the number of marks that give a sign
	centsMark    string // the separator before a dash in place of the cents: the comma of "12,-"
	factor       int64  // of a multiplier, or 0
	expanded     string // the decimal digits of a number in exponent notation
	hasCurrency  bool
	hasUnit      bool
	otherReading string // the value with the other decimal separator, if that differs
}

// normalise returns s with compatibility characters, such as full-width digits, in their plain form, and all white space
// as spaces. Unlike NFKC, it keeps superscripts and fractions, which would turn 10³ into 103.
func normalise(s string) string {
	if isPrintableASCII(s) {
		return s
	}
	var out strings.Builder
	for _, r := range Plain(s) {
		switch {
		case unicode.IsSpace(r) || unicode.Is(unicode.Co, r):
			out.WriteByte(' ')
		case unicode.Is(unicode.No, r) || strings.ContainsRune("µº´", r):
			out.WriteRune(r)
		default:
			out.WriteString(norm.NFKC.String(string(r)))
		}
	}
	return out.String()
}

// parseExactly parses s, which must consist of one number and nothing else, apart from punctuation at its end.
func parseExactly(ft doc.FieldType, s string, h Hints) (number, bool) {
	s = strings.TrimSpace(normalise(s))
	n, ok := parseNumber(ft, s, 0, len(s), h)
	return n, ok && n.start == 0 && strings.Trim(s[n.end:], ".,:;' ") == "" && n.Doubts&Qualified == 0
}

// parseNumber parses the first number in text[from:to]. The text outside that range may add to the number.
func parseNumber(ft doc.FieldType, text string, from, to int, h Hints) (number, bool) {
	start, end := nextDigits(text[:to], from)
	if start < 0 {
		return number{}, false
	}
	n := scanNumber(ft, text, start, end, h)
	n.doubtNeighbours()
	if hasLoneBracket(text[from:to]) && hasLoneBracket(text) { // the other bracket was lost, or stands in the next cell
		n.Doubts |= Unexplained
	}
	ok := n.convert()
	if ok && n.covers(from, to) && (n.Doubts&Unclear == 0 || !startsWithLookalike(text[end:to])) {
		return n, true
	}
	if start, end = misreadDigits(text, from, to, h); text[start:end] != n.digits {
		if r := scanNumber(ft, text, start, end, h); r.convert() && r.covers(from, to) {
			r.doubtNeighbours()
			return r, true
		}
	}
	if !n.covers(from, to) {
		n.Doubts |= Unexplained
	}
	return n, ok
}

func hasLoneBracket(text string) bool { return strings.Count(text, "(") != strings.Count(text, ")") }

// covers reports whether text[from:to] has only padding and punctuation besides the number.
func (n *number) covers(from, to int) bool {
	const filler = " .,:;=*_|#@()[]" + minusSigns
	return strings.Trim(n.text[min(from, n.start):n.start], filler) == "" && strings.Trim(n.text[n.end:max(to, n.end)], filler) == ""
}

// nextDigits returns the range of the first digits at or after the byte offset from, with their separators and a
// leading decimal point. start is -1 if there are none.
func nextDigits(text string, from int) (start, end int) {
	if start = strings.IndexFunc(text[from:], IsDigit); start < 0 {
		return -1, -1
	}
	start += from
	group := LeadingDigits(text[start:])
	end = start + group
	hasPunctuation := hasLeadingPoint(text[:start])
	if hasPunctuation {
		start--
	}
	for end < len(text) {
		separator, size := utf8.DecodeRuneInString(text[end:])
		next := LeadingDigits(text[end+size:])
		isPunctuation := strings.ContainsRune(".,'’", separator)
		isSpace := isBlank(separator) && !hasPunctuation && group <= 3 && next == 3
		if next == 0 || !isPunctuation && !isSpace {
			break
		}
		end, group, hasPunctuation = end+size+next, next, hasPunctuation || isPunctuation
	}
	return start, end
}

// hasLeadingPoint reports whether the text before a digit ends in a decimal separator, as in ".85", and not in an
// abbreviation or a line of dots.
func hasLeadingPoint(before string) bool {
	if !strings.HasSuffix(before, ".") && !strings.HasSuffix(before, ",") {
		return false
	}
	r := lastRune(before[:len(before)-1])
	return !IsAlnum(r) && !strings.ContainsRune(".,)…", r)
}

// misreadDigits returns the range from the first to the last digit of text[from:to], extended over adjacent letters
// that OCR confuses with digits.
func misreadDigits(text string, from, to int, h Hints) (start, end int) {
	start, _ = nextDigits(text[:to], from)
	end = strings.LastIndexFunc(text[:to], IsDigit) + 1
	isPart := func(c byte) bool { return IsDigit(AsDigit(rune(c))) || c == '.' || c == ',' }
	for start > from && isPart(text[start-1]) && currencyBefore(text[:start], h) == "" {
		start--
	}
	for end < to && isPart(text[end]) && !isCurrencySign(wordAt(text[end:]), h) {
		end++
	}
	return start, start + len(strings.TrimRight(text[start:end], ".,"))
}

func startsWithLookalike(s string) bool { return IsDigit(AsDigit(firstRune(s))) }

// convert sets the value of n from its digits, sign and multiplier. It reports whether they make a valid value.
func (n *number) convert() bool {
	if n.expanded != "" {
		var isRounded bool
		if n.Value, isRounded = n.format(n.expanded); isRounded {
			n.Doubts |= ExtraDecimals
		}
		n.Decimals = DecimalsIn(n.expanded)
		return n.Value != ""
	}
	digits := n.digits
	if n.centsMark != "" {
		digits += n.centsMark + "00"
	}
	decimal := n.decimalSeparator()
	v, decimals, ok := parseDecimal(digits, decimal)
	if !ok {
		return false
	}
	lostDecimals := decimals == 0 && DecimalsIn(n.digits)%groupLength != 0 // "25,50 100" is two numbers
	if n.Decimals = decimals; !isRegular(n.digits, n.kind) || lostDecimals {
		n.Doubts |= Repaired
	}
	if other, ok := n.readOtherwise(digits, v); ok {
		if n.otherReading, _ = n.format(other); n.hints.Decimal == 0 && !n.isUsualAmount() {
			n.Doubts |= TwoReadings
		}
	}
	if n.mayEndInThousandths() {
		n.Doubts |= TwoReadings
	}
	var isRounded bool
	if n.Value, isRounded = n.format(v); isRounded {
		n.Doubts |= ExtraDecimals
	}
	return n.Value != ""
}

// decimalSeparator returns the separator that marks decimals where the digits allow two readings, or 0 if neither does.
func (n *number) decimalSeparator() byte {
	switch {
	case n.kind == doc.Percent && strings.Contains(n.digits, "."): // a rate is never in the thousands: 7,000 % is seven
		return '.'
	case n.kind == doc.Percent:
		return ','
	case n.hasThreeDecimals():
		return cmp.Or(n.hints.Decimal, n.hints.UsualDecimal, '.')
	case n.kind == doc.Money && n.factor == 0:
		return n.hints.Decimal
	}
	return cmp.Or(n.hints.Decimal, n.hints.UsualDecimal)
}

// hasThreeDecimals reports whether n is an amount in a document whose currency has three decimals. A currency beside n
// does not count, because all amounts of a document must have the same decimals to be added.
func (n *number) hasThreeDecimals() bool { return n.kind == doc.Money && n.hints.HasThreeDecimals() }

// mayEndInThousandths reports whether n was read as a whole amount, although its last group of digits may be its three
// decimals. Some invoices separate them like thousands: 1.234.567 or 131 775.
func (n *number) mayEndInThousandths() bool {
	return n.hasThreeDecimals() && n.Decimals == 0 && !DigitsOnly(n.digits) &&
		(n.hints.Decimal == 0 || strings.IndexByte(n.digits, n.hints.Decimal) >= 0)
}

// readOtherwise returns the reading of digits that differs from v, if there is one.
func (n *number) readOtherwise(digits, v string) (string, bool) {
	if n.kind == doc.Percent || DecimalsIn(digits) != groupLength {
		return "", false
	}
	for _, decimal := range []byte(".,") {
		if other, _, ok := parseDecimal(digits, decimal); ok && other != v {
			return other, true
		}
	}
	return "", false
}

// isUsualAmount reports whether n is an amount whose separator marks thousands both by the document's language and
// because its currency has no third decimal.
func (n *number) isUsualAmount() bool {
	usual := n.hints.UsualDecimal
	return n.kind == doc.Money && n.factor == 0 && usual != 0 && strings.IndexByte(n.digits, usual) < 0 &&
		!locale.HasThreeDecimals(cmp.Or(n.Currency, n.hints.Currency))
}

// maxPercentDigits is the number of digits before the point of the largest percentage, apart from 1000.
const maxPercentDigits = 3

// format returns the canonical value for the unsigned decimal v, or "" if that is out of range.
func (n *number) format(v string) (out string, isRounded bool) {
	if n.factor > 0 {
		r, _ := new(big.Rat).SetString(v) // parseDecimal returns valid decimals
		v = r.Mul(r, big.NewRat(n.factor, 1)).FloatString(DecimalsIn(v))
	}
	v = TrimZeros(v)
	whole, fraction, _ := strings.Cut(v, ".")
	decimals := CurrencyDecimals(n.hints.Currency)
	switch {
	case len(whole) > maxDigits, n.kind == doc.Money && len(whole) > maxDigits-decimals:
		return "", false
	case n.kind == doc.Percent && len(whole) > maxPercentDigits && v != "1000":
		return "", false
	case n.kind == doc.Money:
		v, isRounded = roundDecimal(v, decimals), len(fraction) > decimals
	}
	if n.negative {
		v = Negate(v)
	}
	return v, isRounded
}

// groupLength is the number of digits after a thousands separator.
const groupLength = 3

// isRegular reports whether digits has only digits and separators, and uses no separator for both thousands and
// decimals. An amount may have a space beside its decimal separator.
func isRegular(digits string, ft doc.FieldType) bool {
	if strings.ContainsFunc(digits, func(r rune) bool { return !IsDigit(r) && !isBlank(r) && !strings.ContainsRune(".,'’´`·", r) }) {
		return false
	}
	if ft != doc.Money && (strings.Contains(digits, ", ") || strings.Contains(digits, ". ")) {
		return false
	}
	last := strings.LastIndexAny(digits, ".,")
	return last < 0 || DecimalsIn(digits) == groupLength || strings.IndexByte(digits, digits[last]) == last
}

// DecimalsIn returns the number of digits after the last point or comma of a printed number.
func DecimalsIn(text string) int {
	last := strings.LastIndexAny(text, ".,")
	if last < 0 {
		return 0
	}
	return LeadingDigits(text[last+1:])
}

// NumberSpans returns the byte ranges of the numbers in text. A range includes the marks that give its number a sign.
// Parts of dates, times and codes are left out.
func NumberSpans(text string) (out [][2]int) {
	for start, end := nextDigits(text, 0); start >= 0; start, end = nextDigits(text, end) {
		if !continuesCode(text[:start], text[end:]) {
			out = append(out, scanNumber(doc.Money, text, start, end, Hints{}).signed)
		}
	}
	return out
}

// continuesCode reports whether the number between the texts before and after is part of a date, time or code.
func continuesCode(before, after string) bool {
	if n := len(before); n > 1 && strings.Contains("/-:", before[n-1:]) && IsDigit(rune(before[n-2])) {
		return true
	}
	return len(after) > 1 && strings.Contains("/-:", after[:1]) && IsDigit(rune(after[1]))
}

// isBlank reports whether r is white space within a cell. A tab separates cells.
func isBlank(r rune) bool { return r != '\t' && unicode.IsSpace(r) }

// firstRune returns the first character of s, or 0.
func firstRune(s string) rune {
	for _, r := range s {
		return r
	}
	return 0
}

// lastRune returns the last character of s, or 0.
func lastRune(s string) rune {
	if s == "" {
		return 0
	}
	r, _ := utf8.DecodeLastRuneInString(s)
	return r
}
