package value

import (
	"cmp"
	"fmt"
	"math"
	"math/big"
	"strconv"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/extract/pattern"
)

// Amount is a parsed sum of money.
type Amount struct {
	Value    string // decimal string with two digits
	Currency string // ISO 4217, empty when the text does not say
	Decimals int    // digits after the mark as printed
}

// ParseMoney reads an amount in any common notation: 1.234,56 and 1,234.56 and
// 1'234.50 and 1 234,56, with a sign or code of a currency before or after it,
// with a minus before or after it, in brackets, or with CR behind it.
func ParseMoney(s string, h Hints) (Amount, bool) {
	rest, cur := CutCurrency(Tidy(s), h)
	uncover := func(inner string) { // the currency may stand within brackets, or behind a minus
		bare, c := CutCurrency(strings.TrimSpace(inner), h)
		rest, cur = bare, cmp.Or(cur, c)
	}
	negative := strings.HasPrefix(rest, "(") && strings.HasSuffix(rest, ")")
	if negative {
		uncover(rest[1 : len(rest)-1])
	}
	for strings.IndexAny(rest, minus+"+") == 0 {
		sign, size := utf8.DecodeRuneInString(rest)
		negative = negative || sign != '+'
		uncover(rest[size:])
	}
	switch m := amountEnd.FindStringSubmatch(rest); {
	case m == nil:
	case m[1] != "":
		rest = strings.TrimSuffix(rest, m[1]) + ".00"
	default:
		rest, negative = strings.TrimRight(rest, minus+"CRcr "), true
	}
	v, decimals, ok := parseDecimal(rest, h.Decimal)
	if !ok {
		return Amount{}, false
	}
	if v = cents(v); negative {
		v = Negate(v)
	}
	return Amount{v, cur, decimals}, true
}

// minus are the ways to print one.
const minus = "-–−"

// amountEnd is a dash in place of cents, as the first group, or a mark of a credit.
var amountEnd = pattern.New(`(?i)([.,][-–—=]{1,2})$|[\d\s.,](?:CR|[-–−])$`)

// cents rounds a decimal string half away from zero to two digits; "" for what is no number.
func cents(v string) string {
	if whole, frac, _ := strings.Cut(v, "."); len(frac) <= 2 && len(whole) > 0 && DigitsOnly(whole+frac) && (whole[0] != '0' || whole == "0") {
		return whole + "." + (frac + "00")[:2] // the common case, without big numbers
	}
	if r, ok := new(big.Rat).SetString(v); ok {
		return r.FloatString(2)
	}
	return ""
}

const maxDigits = 18 // more is no amount, and would not fit an int64 of cents

// parseDecimal reads digits with thousands and decimal marks and gives them with
// a point as decimal mark. decimal is the document's mark, or 0.
func parseDecimal(s string, decimal byte) (v string, decimals int, ok bool) {
	groups, marks := digitGroups(s)
	if groups == nil || len(strings.Join(groups, "")) > maxDigits {
		return "", 0, false
	}
	frac := ""
	if n := len(marks); n > 0 && strings.ContainsAny(marks[n-1:], ".,") {
		thousand := len(groups[n]) == 3
		switch same := strings.Count(marks, marks[n-1:]); {
		case same > 1 && same < n: // 1,234.567.890: both kinds, the last one repeated
			return "", 0, false
		case same > 1 && thousand: // 1.234.567, but not 1.234.56, where OCR lost the comma
		case n == 1 && thousand && groups[0] != "" && len(groups[0]) <= 3 && groups[0][0] != '0' && decimal != marks[0]:
		default:
			groups, frac = groups[:n], groups[n]
		}
	}
	for i, g := range groups[1:] { // of three digits, or of two before the last, as in India
		if len(groups[0]) > 3 || len(g) != 3 && (len(g) != 2 || i == len(groups)-2) {
			return "", 0, false
		}
	}
	return strings.TrimSuffix(cmp.Or(strings.Join(groups, ""), "0")+"."+frac, "."), len(frac), true
}

// plainMarks writes each mark within a number as a point, a comma, a blank or an apostrophe.
var plainMarks = strings.NewReplacer("·", ".", ":", ".", ";", ".", "‚", ",", "\u00a0", " ", "\u202f", " ", "’", "'", "´", "'", "`", "'")

// digitGroups cuts a number at its marks, and gives these too; no groups for what is no number. A mark at the end belongs
// to the sentence.
func digitGroups(s string) (groups []string, marks string) {
	if !mostlyDigits(s) {
		return nil, ""
	}
	for s = strings.Map(AsDigit, plainMarks.Replace(strings.TrimSpace(s))); ; {
		n := LeadingDigits(s)
		rest := strings.TrimLeft(s[n:], "., '")
		mark := cmp.Or(strings.Trim(s[n:len(s)-len(rest)], " "), " ")
		switch groups = append(groups, s[:n]); {
		case len(mark) > 1 || rest != "" && LeadingDigits(rest) == 0:
			return nil, ""
		case rest == "":
			return groups, marks
		}
		s, marks = rest, marks+mark
	}
}

// Minor reads a canonical amount as an integer of hundredths.
func Minor(value string) (int64, bool) {
	n, err := strconv.ParseInt(strings.Replace(value, ".", "", 1), 10, 64)
	return n, err == nil && strings.Contains(value, ".")
}

// FromMinor writes hundredths as a canonical amount.
func FromMinor(n int64) string {
	sign := ""
	if n < 0 {
		sign = "-"
	}
	return fmt.Sprintf("%s%d.%02d", sign, Abs(n)/100, Abs(n)%100)
}

// Negate turns the sign of a canonical amount.
func Negate(v string) string {
	if rest, ok := strings.CutPrefix(v, "-"); ok {
		return rest
	}
	if strings.Trim(v, "0.") == "" {
		return v
	}
	return "-" + v
}

// CanonicalNumber reads a number without a sign of a currency.
func CanonicalNumber(s string, h Hints) (string, bool) {
	t := strings.TrimSpace(norm.NFKC.String(s))
	negative := strings.HasPrefix(t, "-") || strings.HasSuffix(t, "-")
	v, _, ok := parseDecimal(strings.Trim(t, "-+ "), h.Decimal)
	if !ok {
		return "", false
	}
	if v = TrimZeros(v); negative {
		v = Negate(v)
	}
	return v, true
}

// TrimZeros drops what adds nothing: leading zeros, and zeros behind the point.
func TrimZeros(v string) string {
	if strings.Contains(v, ".") {
		v = strings.TrimRight(strings.TrimRight(v, "0"), ".")
	}
	v = strings.TrimLeft(v, "0")
	if v == "" || v[0] == '.' {
		v = "0" + v
	}
	return v
}

// CanonicalPercent reads a rate.
func CanonicalPercent(s string, h Hints) (string, bool) {
	t := strings.TrimSpace(strings.TrimSuffix(Tidy(s), "%"))
	h.Decimal = ',' // a rate is never in the thousands: 7,000 % is seven
	if strings.Contains(t, ".") {
		h.Decimal = '.'
	}
	v, ok := CanonicalNumber(t, h)
	if n, _ := strconv.ParseFloat(v, 64); !ok || math.Abs(n) > 1000 {
		return "", false
	}
	return v, true
}
