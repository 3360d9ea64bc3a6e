package derive

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// One line of the calculation may fill two fields: "Total due" is the total and the amount due, and "Subtotal" is the
// net total and the sum of the items. The second field states nothing of its own, so it follows a reviewer's corrections.

// withCopiesDerived returns fs, the fields of a document of type t, with such second fields marked as derived. It does
// not modify fs.
func withCopiesDerived(t doc.Type, fs []doc.Field) []doc.Field {
	b := builder{t: t, r: &doc.Result{Fields: fs}, sums: validate.SumsOf(t)}
	marked := &doc.Result{Fields: slices.Clone(fs)}
	mark := func(original, copied int) {
		o, c := b.field(original), b.field(copied)
		if validate.IsSamePrint(o, c) && !IsDerived(o) && o.Source != doc.FromPerson {
			marked.Field(c.Name).Method = methodDerived
		}
	}
	mark(b.sums.Gross, b.sums.Net)
	mark(b.sums.Adjusted, b.sums.Base)
	// An amount below net plus tax may be what remains after a deduction that extraction has missed.
	c := totals.Of(b.r)
	isBeingCorrected := b.field(b.sums.Net).Source == doc.FromPerson || b.field(b.sums.Tax).Source == doc.FromPerson
	if isBeingCorrected || !validate.ReducesAmount(c.TotalGap, c.Gross()) {
		mark(b.sums.Total, b.sums.Due)
	}
	return marked.Fields
}

// replacesCopy reports whether x applies to a field of after that is not marked as derived: the field is still as it
// was read in before, and a reviewer has entered an amount.
func (x Formula) replacesCopy(before []doc.Field, after *doc.Result) bool {
	old, f := (&doc.Result{Fields: before}).Field(x.Field), after.Field(x.Field)
	isUnchanged := !IsDerived(*old) && f.Source == old.Source && f.Value == old.Value
	return isUnchanged && slices.ContainsFunc(after.Fields, func(o doc.Field) bool {
		return o.Type == doc.Money && o.Source == doc.FromPerson
	})
}
