package value

import (
	"cmp"
	"math/big"
	"strconv"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
)

// Amount is a parsed monetary amount.
type Amount struct {
	Value    string // decimal string with the decimals of the currency; see CurrencyDecimals
	Currency string // ISO 4217; empty if the text has no currency
	Decimals int    // number of decimals as printed
}

// ParseMoney parses an amount in any common notation: 1.234,56, 1,234.56, 1'234.50 or 1 234,56, with an optional
// currency sign or code before or after it. A leading or trailing minus, round or angle brackets or a trailing CR
// make the amount negative.
func ParseMoney(s string, h Hints) (Amount, bool) {
	n, ok := parseExactly(doc.Money, s, h)
	if !ok {
		return Amount{}, false
	}
	return Amount{n.Value, n.Currency, n.Decimals}, true
}

// roundDecimal rounds a decimal string to two or three decimals, half away from zero. It returns "" if v is not a number.
func roundDecimal(v string, decimals int) string {
	if whole, frac, _ := strings.Cut(v, "."); len(frac) <= decimals && len(whole) > 0 && DigitsOnly(whole+frac) && (whole[0] != '0' || whole == "0") {
		return whole + "." + (frac + "000")[:decimals] // fast path without math/big
	}
	if r, ok := new(big.Rat).SetString(v); ok {
		return r.FloatString(decimals)
	}
	return ""
}

const maxDigits = 18 // longer numbers are not amounts and would overflow an int64 of cents

// parseDecimal parses digits with thousands and decimal separators. It returns the number with a point as decimal
// separator, and the number of decimals. decimal is the document's decimal separator, or 0 if unknown.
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
	for i, g := range groups[1:] { // groups have three digits, or two before the last, as in India
		if len(groups[0]) > 3 || len(g) != 3 && (len(g) != 2 || i == len(groups)-2) {
			return "", 0, false
		}
	}
	return strings.TrimSuffix(cmp.Or(strings.Join(groups, ""), "0")+"."+frac, "."), len(frac), true
}

// plainMarks normalises each separator in a number to a point, comma or apostrophe.
var plainMarks = strings.NewReplacer("·", ".", ":", ".", ";", ".", "‚", ",", "’", "'", "´", "'", "`", "'")

// digitGroups splits a number at its separators and returns the digit groups and the separators. groups is nil if
// s is not a number. A trailing separator is ignored as sentence punctuation.
func digitGroups(s string) (groups []string, separators string) {
	if !mostlyDigits(s) {
		return nil, ""
	}
	if strings.Trim(s, "0123456789.,") != "" {
		s = strings.Map(func(r rune) rune {
			if unicode.Is(unicode.Zs, r) {
				return ' '
			}
			return AsDigit(r)
		}, plainMarks.Replace(strings.TrimSpace(s)))
	}
	for {
		n := LeadingDigits(s)
		rest := strings.TrimLeft(s[n:], "., '")
		sep := cmp.Or(strings.Trim(s[n:len(s)-len(rest)], " "), " ")
		switch groups = append(groups, s[:n]); {
		case len(sep) > 1 || rest != "" && LeadingDigits(rest) == 0:
			return nil, ""
		case rest == "":
			return groups, separators
		}
		s, separators = rest, separators+sep
	}
}

// Minor parses a canonical amount as an integer in units of its last decimal: 1250 for "12.50". It returns false if value
// is not a number with a decimal point. The amounts of one page have the same decimals; for others, use Scaled.
func Minor(value string) (int64, bool) {
	if n, ok := parsePlainMinor(value); ok || value == "" {
		return n, ok
	}
	units, fraction, found := strings.Cut(value, ".")
	n, err := strconv.ParseInt(units+fraction, 10, 64)
	return n, err == nil && found
}

// parsePlainMinor is the fast path of Minor, for an unsigned amount with two decimals.
func parsePlainMinor(value string) (n int64, ok bool) {
	point := len(value) - len(".00")
	if point < 0 || len(value) > maxDigits || value[point] != '.' {
		return 0, false
	}
	for i := range len(value) {
		if IsDigit(rune(value[i])) {
			n = 10*n + int64(value[i]-'0')
		} else if i != point {
			return 0, false
		}
	}
	return n, true
}

// FromMinor formats n hundredths as a canonical amount.
func FromMinor(n int64) string { return FormatScaled(n, UsualDecimals) }

// Negate returns the canonical amount v with the opposite sign. Zero stays unsigned.
func Negate(v string) string {
	if rest, ok := strings.CutPrefix(v, "-"); ok {
		return rest
	}
	if strings.Trim(v, "0.") == "" {
		return v
	}
	return "-" + v
}

// CanonicalNumber parses a number without a currency or unit and returns it in canonical form.
func CanonicalNumber(s string, h Hints) (string, bool) {
	if n, ok := parseExactly(doc.Number, s, h); ok && n.Unit == "" {
		return n.Value, true
	}
	return "", false
}

// TrimZeros removes leading zeros and trailing decimal zeros from v.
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

// CanonicalPercent parses a percentage and returns its number in canonical form.
func CanonicalPercent(s string, h Hints) (string, bool) { return Canonical(doc.Percent, s, h) }
