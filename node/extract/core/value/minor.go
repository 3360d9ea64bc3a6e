package value

import (
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/locale"
)

// This file handles the number of decimals of amounts. A canonical amount has two, even in a currency without cents,
// or three in a currency whose minor unit is a thousandth.

// The numbers of decimals of a canonical amount.
const (
	UsualDecimals = 2
	MaxDecimals   = 3
)

// CurrencyDecimals returns the number of decimals of a canonical amount in currency, which may be empty.
func CurrencyDecimals(currency string) int {
	if locale.HasThreeDecimals(currency) {
		return MaxDecimals
	}
	return UsualDecimals
}

// HasThreeDecimals reports whether the document's currency has three decimals.
func (h Hints) HasThreeDecimals() bool { return locale.HasThreeDecimals(h.Currency) }

// PadDecimals returns the decimal v with at least the given number of decimals. It never rounds.
func PadDecimals(v string, decimals int) string {
	if v == "" {
		return ""
	}
	whole, fraction, _ := strings.Cut(v, ".")
	return whole + "." + fraction + strings.Repeat("0", max(0, decimals-len(fraction)))
}

// Scaled returns the amount v as an integer with the given number of decimals: 12500 for "12.50" and 3. It rounds
// further decimals, and returns false if v is not a number with a decimal point.
func Scaled(v string, decimals int) (int64, bool) {
	if strings.Contains(v, ".") && DecimalsIn(v) != decimals {
		v = roundDecimal(v, decimals)
	}
	return Minor(v)
}

// FormatScaled is the inverse of Scaled.
func FormatScaled(n int64, decimals int) string {
	digits := strconv.FormatInt(Abs(n), 10)
	digits = strings.Repeat("0", max(0, decimals+1-len(digits))) + digits
	v := digits[:len(digits)-decimals] + "." + digits[len(digits)-decimals:]
	if n < 0 {
		return "-" + v
	}
	return v
}

// IsZeroAmount reports whether v is the canonical amount zero.
func IsZeroAmount(v string) bool { return v == "0.00" || v == "0.000" }

// hasThirdDecimal reports whether v is a canonical amount with three decimals.
func hasThirdDecimal(v string) bool {
	whole, fraction, _ := strings.Cut(strings.TrimPrefix(v, "-"), ".")
	return whole != "" && len(fraction) == MaxDecimals && DigitsOnly(whole+fraction)
}
