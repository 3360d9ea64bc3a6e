package extract

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learning/classify"
	"github.com/recto-edge/recto/node/extract/mapping"
	"github.com/recto-edge/recto/node/extract/rules/check"
	"github.com/recto-edge/recto/node/extract/types"
)

// completeImported completes res if its type t was imported from a JSON Schema.
func (r *Reader) completeImported(res *doc.Result, t doc.Type, w Words, q Question) {
	if len(t.Schema) > 0 {
		r.fillFromBuiltIn(res, t, w, q)
		mapping.AddTimes(t.Fields, res.Fields, w.Reading.Pages)
		holdImported(res, t, w.Reading)
	}
}

// fillFromBuiltIn adds to res, the result for a type that was imported from a JSON Schema, the values that the document
// has as an invoice or a receipt. They are accepted as they would be there, provided that the document certainly is one.
func (r *Reader) fillFromBuiltIn(res *doc.Result, t doc.Type, w Words, q Question) {
	if !mapping.Applies(t) {
		return
	}
	isForInvoices := mapping.IsForInvoices(t)
	if !isForInvoices && IsHeadedAs(t, w.Reading) {
		return // a lease or a payslip has totals of its own
	}
	q.Type, q.Types = "", builtInTypes(q.Types)
	out, err := r.Answer(w, q)
	isBill := out.Result.Type == mapping.Invoice || out.Result.Type == mapping.Receipt
	isCertain := isBill && out.Result.TypeConfidence >= classify.Sure && !hasOtherHeading(out.Result)
	if !isBill && isForInvoices {
		q.Type = mapping.Invoice
		out, err = r.Answer(w, q)
	}
	if err != nil || !isBill && !isForInvoices { // Answer fails only for a type that q lacks
		return
	}
	fs, names := mapping.Fill(t, res.Fields, out.Result, isCertain)
	if res.Fields = check.Fields(t, fs); isBill && len(names) > 0 {
		copyHolds(res, t, out.Result, names, isForInvoices || isCertain)
	}
}

// builtInTypes returns the built-in types, with the changes that an administrator made to them in all.
func builtInTypes(all []doc.Type) []doc.Type {
	out := types.Shipped()
	for i := range out {
		if edited, ok := findType(all, out[i].Name); ok && len(edited.Schema) == 0 {
			out[i] = edited
		}
	}
	return out
}

// hasOtherHeading reports whether r, an invoice, is not clearly headed as one. It may be a contract, or a credit note,
// which a schema has no way to show.
func hasOtherHeading(r doc.Result) bool {
	kind := r.Field("type_code")
	return kind != nil && (!kind.Accepted || doc.IsCreditCode(kind.Value))
}
