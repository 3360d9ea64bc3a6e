package validate

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/value"
)

// adjustments lists, for each total of an invoice, the signed amounts that only e-invoices state and that are part
// of the total. They are not fields of the invoice type, because they are never extracted from a page.
var adjustments = map[string][]string{
	"gross_total": {"gross_adjustment"},
	"due_total":   {"rounding", "third_party_total", "due_adjustment"},
}

// statedAdjustments returns the sum, with the given decimals, of the e-invoice amounts in fs that adjust the field total.
func statedAdjustments(total string, fs []doc.Field, decimals int) int64 {
	var sum int64
	for _, f := range fs {
		if f.Source != doc.FromXML || !slices.Contains(adjustments[total], f.Name) {
			continue
		}
		if n, ok := value.Scaled(f.Value, decimals); ok {
			sum += n
		}
	}
	return sum
}
