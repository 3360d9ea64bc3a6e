package extract

import (
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learning/classify"
	"github.com/recto-edge/recto/node/extract/mapping"
	"github.com/recto-edge/recto/node/extract/rules/check"
	"github.com/recto-edge/recto/node/extract/rules/fields"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/extract/value"
)

// completeImported completes res if its type t was imported from a JSON Schema.
func (r *Reader) completeImported(res *doc.Result, t doc.Type, w Words, q Question) {
	if len(t.Schema) > 0 {
		res.Fields = mapping.KeepPlausible(t.Fields, res.Fields)
		r.fillFromBuiltIn(res, t, w, q)
		mapping.Reformat(t.Fields, res.Fields, sync.OnceValue(func() value.Hints { return fields.NewFinder(w.Reading, t).Hints() }))
		res.Fields = check.Fields(t, res.Fields)
		mapping.AddTimes(t.Fields, res.Fields, w.Reading.Pages)
		holdImported(res, t, w.Reading)
	}
}

// fillFromBuiltIn adds to res, the result for a type that was imported from a JSON Schema, the values that the document
// has as a built-in type. They are accepted as they would be there, provided that the document certainly is of that type.
func (r *Reader) fillFromBuiltIn(res *doc.Result, t doc.Type, w Words, q Question) {
	intended := mapping.IntendedType(t)
	if !mapping.Applies(t) || intended == "" && IsHeadedAs(t, w.Reading) {
		return // a lease or a payslip has totals of its own
	}
	q.Types = builtInTypes(q.Types)
	readAs := func(typeName string) doc.Result {
		q.Type = typeName
		out, _ := r.Answer(w, q) // fails only for a type that q lacks, and then has no fields
		return out.Result
	}
	from := mapping.Source{Result: readAs(""), Reading: w.Reading}
	isDetected := mapping.Serves(from.Result.Type, intended)
	from.IsCertain = isDetected && from.Result.TypeConfidence >= classify.Sure && !hasOtherHeading(from.Result)
	if !isDetected && intended != "" {
		from.Result = readAs(intended)
	}
	if !mapping.Serves(from.Result.Type, intended) {
		return
	}
	if from.Result.Type == mapping.Receipt && mapping.WantsLineItems(t) {
		asInvoice := readAs(mapping.Invoice)
		from.Items = asInvoice.Field("line_items")
	}
	var names map[string]string
	if res.Fields, names = mapping.Fill(t, res.Fields, from); isDetected && len(names) > 0 {
		copyHolds(res, t, from.Result, names, mapping.IsForInvoices(t) || from.IsCertain)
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
