package review

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// einvoiceSumChecks names, by the role of a table, the check that the e-invoice reader records on the table's total.
var einvoiceSumChecks = map[doc.Role]string{doc.RoleLineItems: "lines=line_total", doc.RoleTaxBreakdown: "taxes=tax_total"}

// hasCorrectedTarget reports whether a reviewer has entered one of the amounts among fs with which sum compares the rows.
func hasCorrectedTarget(sum validate.TableSum, fs []doc.Field) bool {
	return slices.ContainsFunc(slices.Concat(sum.Targets...), func(x Term) bool {
		return slices.ContainsFunc(fs, func(f doc.Field) bool { return f.Name == x.Field.Name && f.Source == doc.FromPerson })
	})
}

// recordTableSums records on each corrected table among fs whether it adds up to the document's total. It removes
// the e-invoice's own check of that sum, which concerned the rows before the correction. An extracted table fails the
// check if it does not add up after a correction of the totals.
func recordTableSums(t doc.Type, fs []doc.Field) {
	for i := range fs {
		spec, ok := t.Field(fs[i].Name)
		if !ok || fs[i].Type != doc.Table {
			continue
		}
		sum, ok := validate.TableSumOf(t, spec, doc.Result{Fields: fs})
		if !ok {
			continue
		}
		holds, known := sum.Evaluate(fs[i].Rows)
		if fs[i].Source != doc.FromPerson {
			if known && !holds && hasCorrectedTarget(sum, fs) {
				validate.RecordSum(fs[i:i+1], false)
			}
			continue
		}
		if known {
			validate.RecordSum(fs[i:i+1], holds)
		}
		for k := range fs {
			accept.Withdraw(&fs[k], einvoiceSumChecks[spec.Role()])
		}
	}
}
