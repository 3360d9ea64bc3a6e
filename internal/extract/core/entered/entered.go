// Package entered parses the amounts that users type into settings, filters and commands, with the parser that also
// reads a reviewer's corrections.
package entered

import (
	"math/big"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/node/doc"
)

// Notation decides what a single separator before three digits means, as in 1,000. No other amount depends on it.
type Notation struct {
	// DecimalComma reports that the user's language writes 0,5 and not 0.5.
	DecimalComma bool
	// IsPrice reports that the amount is a small one in which three decimals are usual, such as the price of tokens.
	IsPrice bool
}

// ParseAmount returns an amount such as 2,500.00 or 2.500,00 as a decimal with a point and without thousands
// separators. If the amount has two readings and the user's notation suggests the unusual one, it is refused.
// Errors: Invalid.
func ParseAmount(text string, n Notation) (string, error) {
	text = strings.TrimSpace(text)
	own, other := byte('.'), byte(',')
	if n.DecimalComma {
		own, other = other, own
	}
	amount, ok := value.Parse(doc.Number, text, value.Hints{Decimal: own})
	digits := strings.TrimPrefix(text, "-")
	if !ok || amount.Doubts != 0 || strings.Trim(digits, "0123456789.,'’ \u00a0\u202f") != "" {
		return "", doc.Errorf(doc.Invalid, "%q is not a valid amount: use the format 1234.50", text)
	}
	alternative, _ := value.Parse(doc.Number, text, value.Hints{Decimal: other})
	hasTwoReadings := alternative.Value != amount.Value
	if hasDecimals := strings.IndexByte(text, own) >= 0; hasTwoReadings && hasDecimals != n.IsPrice {
		return "", doc.Errorf(doc.Invalid, "the separator in %q may mark decimals or thousands: enter a number such as 1250 or 1.2500", text)
	}
	return amount.Value, nil
}

// maxMicros is the largest amount that ParseMicros accepts: a thousand million currency units.
const maxMicros = 1e15

// ParseMicros is like ParseAmount, but returns millionths of a currency unit, and refuses a negative amount.
func ParseMicros(text string, n Notation) (int64, error) {
	amount, err := ParseAmount(text, n)
	if err != nil {
		return 0, err
	}
	exact, _ := new(big.Rat).SetString(amount + "e6") // amount is a decimal
	micros, _ := new(big.Int).SetString(exact.FloatString(0), 10)
	if exact.Sign() < 0 || micros.Cmp(big.NewInt(maxMicros)) > 0 {
		return 0, doc.Errorf(doc.Invalid, "%q is not a valid amount: use the format 10.00", text)
	}
	return micros.Int64(), nil
}
