// Package entered parses the values that users type into corrections, settings, filters and commands.
package entered

import (
	"math"
	"math/big"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Notation decides what a single separator before three digits means, as in 1,000. No other amount depends on it.
type Notation struct {
	// DecimalComma reports that the user's language writes 0,5 and not 0.5.
	DecimalComma bool
	// IsPrice reports that three decimals are usual in the amount, as in the price of tokens.
	IsPrice bool
}

// Fault is the reason why a text has no exact value.
type Fault int

// The faults of a text.
const (
	NoFault   Fault = iota
	Malformed       // the text has no value of the type
	Surplus         // it contains more than one value, such as a range or a comparison sign
	Ambiguous       // it has two readings
	Rounded         // it has more decimals than the currency
)

// Parse returns the exact value of a text that was entered for a field of type ft. An unknown word after a number is the
// number's unit.
//
// If n is nil, the user's notation is unknown, and the hints h of the document apply instead. Otherwise an amount with
// two readings is refused if n suggests the unusual one.
func Parse(ft doc.FieldType, text string, h value.Hints, n *Notation) (value.Parsed, Fault) {
	hasThreeDecimals := ft == doc.Money && h.HasThreeDecimals()
	switch {
	case n != nil && n.DecimalComma:
		h.Decimal = ','
	case n == nil && hasThreeDecimals && strings.Contains(text, ",") && !strings.Contains(text, "."):
		h.Decimal = 0 // 1,250 has two readings
	case n != nil || hasThreeDecimals: // a point is the decimal separator of the API
		h.Decimal = '.'
	}
	parsed, ok := value.Parse(ft, text, h)
	doubts := parsed.Doubts &^ settledDoubts(ft, text, parsed.Value)
	if n != nil && hasUnusualReading(text, h.Decimal, n.IsPrice || hasThreeDecimals) {
		doubts |= value.TwoReadings
	}
	switch {
	case !ok:
		return parsed, Malformed
	case doubts&(value.Qualified|value.Unexplained|value.Repaired) != 0:
		return parsed, Surplus
	case doubts&value.TwoReadings != 0:
		return parsed, Ambiguous
	case doubts&value.ExtraDecimals != 0:
		return parsed, Rounded
	}
	return parsed, NoFault
}

// hasUnusualReading reports whether an amount has two readings, and the user's decimal separator selects the unusual one.
func hasUnusualReading(text string, decimal byte, hasThreeDecimals bool) bool {
	withPoint, _ := value.Parse(doc.Number, text, value.Hints{Decimal: '.'})
	withComma, _ := value.Parse(doc.Number, text, value.Hints{Decimal: ','})
	return withPoint.Value != withComma.Value && (strings.IndexByte(text, decimal) >= 0) != hasThreeDecimals
}

// maxFloatError is the largest difference from an amount that counts as an error of floating-point arithmetic.
const maxFloatError = 1e-6

// settledDoubts returns the doubts that do not apply to an entered amount whose most likely reading is v. If an amount has
// two decimals, the comma in 1,250 separates thousands. A program that sends 110.26000000000001 means 110.26.
// 1.250 stays open, because a point is the decimal separator of the API.
func settledDoubts(ft doc.FieldType, text, v string) (settled value.Doubts) {
	if ft != doc.Money {
		return 0
	}
	if !strings.Contains(text, ".") && value.DecimalsIn(v) == value.UsualDecimals {
		settled |= value.TwoReadings
	}
	typed, typedErr := strconv.ParseFloat(text, 64)
	if stored, err := strconv.ParseFloat(v, 64); typedErr == nil && err == nil && math.Abs(typed-stored) < maxFloatError {
		settled |= value.ExtraDecimals
	}
	return settled
}

// ParseAmount calls Parse for an amount without a currency, such as 2,500.00 or 2.500,00. It returns a decimal with a point
// and without thousands separators. Errors: Invalid.
func ParseAmount(text string, n Notation) (string, error) {
	text = strings.TrimSpace(text)
	amount, fault := Parse(doc.Number, text, value.Hints{}, &n)
	isBare := strings.Trim(strings.TrimPrefix(strings.Join(strings.Fields(text), ""), "-"), "0123456789.,'’") == ""
	switch {
	case isBare && fault == NoFault:
		return amount.Value, nil
	case isBare && fault == Ambiguous:
		return "", doc.Errorf(doc.Invalid, "the separator in %q may mark decimals or thousands: enter a number such as 1250 or 1.2500", text)
	}
	return "", doc.Errorf(doc.Invalid, "%q is not a valid amount: use the format 1234.50", text)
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
