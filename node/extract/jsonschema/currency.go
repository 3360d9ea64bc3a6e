package jsonschema

import (
	"maps"
	"regexp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// currenciesOf returns the currency of the amounts in shaped, which has the values of r. If the amounts have several
// currencies, it returns each by the amount's pointer instead. An amount that names no currency contradicts none.
func currenciesOf(shaped Shaped, r doc.Result) (shared string, byPointer map[string]string) {
	byPointer = map[string]string{}
	for pointer, v := range shaped.Values {
		if v.currency != "" {
			byPointer[pointer] = v.currency
		}
	}
	distinct := slices.Compact(slices.Sorted(maps.Values(byPointer)))
	if len(distinct) > 1 {
		return "", byPointer
	}
	if len(distinct) == 0 {
		distinct = statedCurrencies(r)
	}
	if len(distinct) != 1 {
		return "", nil
	}
	return distinct[0], nil
}

// statedCurrencies returns the distinct values of the currency fields of r.
func statedCurrencies(r doc.Result) (codes []string) {
	for _, f := range r.Fields {
		if isCurrency(f) && !slices.Contains(codes, f.Value) {
			codes = append(codes, f.Value)
		}
	}
	return codes
}

var currencyCode = regexp.MustCompile(`^[A-Z]{3}$`)

// isCurrency reports whether f states a currency. A schema's property currency may have been imported as text.
func isCurrency(f doc.Field) bool {
	return (f.Type == doc.Currency || f.Name == "currency") && currencyCode.MatchString(f.Value)
}

// unitsOf returns the unit of each number in shaped that has one, by its pointer.
func unitsOf(shaped Shaped) (byPointer map[string]string) {
	for pointer, v := range shaped.Values {
		if v.unit == "" {
			continue
		}
		if byPointer == nil {
			byPointer = map[string]string{}
		}
		byPointer[pointer] = v.unit
	}
	return byPointer
}
