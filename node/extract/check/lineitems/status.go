// Package lineitems decides whether the line items of an invoice are complete: they add up to a total, and package
// coverage finds nothing in the printed table that they lack.
//
// Incomplete rows fail a check, so they are unverified. They hold an invoice only if its type requires the line items
// for automatic approval.
package lineitems

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// Spec returns the definition of the line items of t. It returns false unless t is a type of invoices with line items.
func Spec(t doc.Type) (doc.FieldSpec, bool) {
	i := slices.IndexFunc(t.Fields, func(f doc.FieldSpec) bool { return f.Role() == doc.RoleLineItems })
	if i < 0 || t.Name != doc.TypeBooked && !t.IsInvoice() {
		return doc.FieldSpec{}, false
	}
	return t.Fields[i], true
}

// Update derives the status of res again after its values were corrected. The rows in a result without a status
// were never compared with the page, so that result gets a status only if a reviewer has corrected its rows.
func Update(t doc.Type, res *doc.Result) {
	spec, ok := Spec(t)
	if !ok {
		res.LineItemStatus = ""
	} else if res.LineItemStatus != "" || lookup.FieldOrZero(res.Fields, spec.Name).Source == doc.FromPerson {
		res.LineItemStatus = statusOf(t, spec, *res)
	}
}

func statusOf(t doc.Type, spec doc.FieldSpec, res doc.Result) doc.LineItemStatus {
	table := lookup.FieldOrZero(res.Fields, spec.Name)
	switch {
	case len(table.Rows) == 0:
		return doc.LineItemsMissing
	case table.Source == doc.FromXML:
		return doc.LineItemsComplete
	case !addsUp(t, spec, table, res):
		return doc.LineItemsUnbalanced
	case hasOmission(table) && table.Source != doc.FromPerson && !accept.Has(table, accept.TableReviewed):
		return doc.LineItemsPartial
	}
	return doc.LineItemsComplete
}

// addsUp reports whether the rows of table add up to one of the totals in res. A row that was chosen only because
// it has the amount of the total does not, unless a second reader agrees.
func addsUp(t doc.Type, spec doc.FieldSpec, table doc.Field, res doc.Result) bool {
	sum, _ := validate.TableSumOf(t, spec, res)
	holds, _ := sum.Evaluate(table.Rows)
	if table.Source == doc.FromPerson { // the recorded checks may predate a correction of the totals
		return holds
	}
	isGuess := accept.Has(table, accept.OnlyItem) && !accept.Has(table, accept.ReadersAgree)
	return holds && !isGuess && !slices.Contains(table.FailedChecks, accept.Sum)
}
