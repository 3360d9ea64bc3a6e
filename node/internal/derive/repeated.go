package derive

import (
	"math/big"
	"slices"

	"github.com/recto-edge/recto/internal/extract/find/validate"
	"github.com/recto-edge/recto/node/doc"
)

// Extraction may read one printed amount as both the total and the amount due, as after "Total due" or "Gesamtbetrag".
// That amount due is not marked as derived, but it states nothing of its own, so it follows a reviewer's corrections.

// withRepeatedTotalDerived returns fs, the fields of a document of type t, with an amount due that only repeats the total
// marked as derived. It does not modify fs.
func withRepeatedTotalDerived(t doc.Type, fs []doc.Field) []doc.Field {
	b := builder{t: t, r: &doc.Result{Fields: fs}, sums: validate.SumsOf(t)}
	total, due := b.field(b.sums.Total), b.field(b.sums.Due)
	isSamePrint := total.Box != nil && due.Box != nil && total.Page == due.Page && *total.Box == *due.Box && total.Value == due.Value
	if !isSamePrint || IsDerived(total) || total.Source == doc.FromPerson || b.mayFollowDeduction(due) {
		return fs
	}
	marked := &doc.Result{Fields: slices.Clone(fs)}
	marked.Field(due.Name).Method = methodDerived
	return marked.Fields
}

// mayFollowDeduction reports whether due may be what remains of a larger total that extraction has missed. Only a
// printed net total and tax that do not exceed due rule that out.
func (b *builder) mayFollowDeduction(due doc.Field) bool {
	net, tax := b.field(b.sums.Net), b.field(b.sums.Tax)
	if net.Source == doc.FromPerson || tax.Source == doc.FromPerson { // the reviewer is correcting the totals one by one
		return false
	}
	if net.Value == "" || IsDerived(net) && !isSumOfParts(net) || net.Box != nil && *net.Box == *due.Box {
		return true
	}
	sum := new(big.Rat).Add(parse(net.Value), parse(tax.Value))
	excess := new(big.Rat).Sub(sum.Abs(sum), new(big.Rat).Abs(parse(due.Value)))
	return excess.Cmp(big.NewRat(1, 1)) >= 0 // less is a rounding
}

// replacesRepeatedTotal reports whether x applies to a field of after that is not marked as derived: the field is still
// as it was read in before, and a reviewer has entered one of its inputs.
func (x Formula) replacesRepeatedTotal(before []doc.Field, after *doc.Result) bool {
	old, f := (&doc.Result{Fields: before}).Field(x.Field), after.Field(x.Field)
	return !IsDerived(*old) && f.Source == old.Source && f.Value == old.Value && slices.ContainsFunc(x.Terms, func(term Term) bool {
		input := after.Field(term.Field)
		return input != nil && input.Source == doc.FromPerson
	})
}
