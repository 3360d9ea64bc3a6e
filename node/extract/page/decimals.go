package page

import (
	"sync"

	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

// This file infers the decimal separator of a document that has no amounts with cents.

// decimalOfMeasurements returns the decimal separator that all numbers with a unit agree on, such as 12.5 % and 0.125 t,
// or 0. A number without a unit may be that of a section.
func (o originEvidence) decimalOfMeasurements() (decimal byte) {
	for _, r := range o {
		if !value.HasDigit(r.Text) {
			continue
		}
		for _, q := range value.FindQuantities(r.Text, value.Hints{}) {
			switch shown := value.DecimalShownBy(r.Text[q.Start:q.End]); {
			case shown == 0 || q.Unit == "":
			case decimal != 0 && decimal != shown:
				return 0
			default:
				decimal = shown
			}
		}
	}
	return decimal
}

// decimalOfWord returns a map from common words, normalised with value.Squash, to the decimal separator of their language.
var decimalOfWord = sync.OnceValue(func() map[string]byte {
	out := map[string]byte{}
	for kind, decimal := range map[locale.Kind]byte{"decimal point words": '.', "decimal comma words": ','} {
		for _, word := range locale.Words(kind) {
			out[value.Squash(word)] = decimal
		}
	}
	return out
})

// usualDecimal returns the decimal separator of the document's language, or 0 if its words leave that open.
func (o originEvidence) usualDecimal() byte {
	counts := map[byte]int{}
	for _, r := range o {
		for _, t := range r.Tokens {
			counts[decimalOfWord()[t.Squash]]++
		}
	}
	switch {
	case counts['.'] > 2*counts[',']:
		return '.'
	case counts[','] > 2*counts['.']:
		return ','
	}
	return 0
}
