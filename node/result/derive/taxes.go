package derive

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/totals"
)

// isChanged reports whether a reviewer or a language model gave the value of f.
func isChanged(f doc.Field) bool {
	return f.Source == doc.FromPerson || f.Source == doc.FromLLMLocal || f.Source == doc.FromLLMCloud
}

// WithCurrentTaxes returns r, or a copy whose extracted tax table has the amounts of the calculation, if the net total
// or the tax of the invoice has changed. The table stays as it is unless its rates yield the new tax.
func WithCurrentTaxes(r *doc.Result) *doc.Result {
	table := r.Field(totals.FieldTaxes)
	hasNewAmount := slices.ContainsFunc(r.Fields, func(f doc.Field) bool {
		return (f.Name == totals.FieldNet || f.Name == totals.FieldTax) && (isChanged(f) || accept.Has(f, accept.Recalculated))
	})
	if r.Type != doc.TypeBooked || table == nil || isChanged(*table) || !hasNewAmount {
		return r
	}
	c := totals.Of(r)
	if !c.HasTotal || c.TotalGap != 0 {
		return r
	}
	sign := int64(1) // of the table's amounts, relative to the total
	if net := parse(valueOf(r, totals.FieldNet)).Sign(); int64(net)*c.Net < 0 {
		sign = -1
	}
	var rows [][]doc.Field
	for _, tax := range c.Taxes {
		matching := slices.DeleteFunc(slices.Clone(table.Rows), func(row []doc.Field) bool {
			return !isSameValue(valueOf(&doc.Result{Fields: row}, "rate"), tax.Rate)
		})
		switch {
		case len(matching) == 1:
			row := withCell(matching[0], "basis", c.Format(sign*tax.Net))
			rows = append(rows, withCell(row, "amount", c.Format(sign*tax.Tax)))
		case len(matching) > 1 || tax.Tax != 0 || tax.Category != "":
			return r
		}
	}
	out := *r
	out.Fields = slices.Clone(r.Fields)
	if out.Field(table.Name).Rows = rows; len(rows) == 0 { // nothing is taxed any more
		out.Fields = slices.DeleteFunc(out.Fields, func(f doc.Field) bool { return f.Name == table.Name })
	}
	return &out
}
