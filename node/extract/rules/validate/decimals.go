package validate

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// CommonDecimals returns the number of decimals with which the amounts among fs can be added exactly.
func CommonDecimals(fs []doc.Field) int {
	for i := range fs {
		if fs[i].Type == doc.Money && value.DecimalsIn(fs[i].Value) == value.MaxDecimals {
			return value.MaxDecimals
		}
	}
	return value.UsualDecimals
}

// checkCurrencyDecimals records a failed check on each amount such as 131.775 that was read for a currency with another
// number of decimals than the document turns out to have. Its value may be wrong by a factor of 1,000, which no sum shows.
func checkCurrencyDecimals(t doc.Type, fs []doc.Field) {
	k := slices.IndexFunc(fs, func(f doc.Field) bool { return f.Type == doc.Currency && f.Value != "" })
	if k < 0 {
		return
	}
	hasThree := value.CurrencyDecimals(fs[k].Value) == value.MaxDecimals
	for i, f := range fs {
		if f.Type != doc.Money || (value.DecimalsIn(f.Value) == value.MaxDecimals) == hasThree || f.Source == doc.FromPerson || f.Source == doc.FromXML {
			continue
		}
		printed, _ := value.Parse(doc.Money, f.Raw, value.Hints{Currency: fs[k].Value})
		isOpen := printed.Doubts&value.TwoReadings != 0 || hasThree && printed.Decimals == value.MaxDecimals
		if spec, _ := t.Field(f.Name); spec.Schema == nil && isOpen {
			accept.Record(&fs[i], accept.TwoReadings)
		}
	}
}
