package imported

import (
	"github.com/recto-edge/recto/internal/extract/core/lookup"
	"github.com/recto-edge/recto/internal/extract/core/totals"
	"github.com/recto-edge/recto/internal/extract/core/types"
	"github.com/recto-edge/recto/internal/extract/detect"
	"github.com/recto-edge/recto/internal/extract/detect/classify"
	"github.com/recto-edge/recto/internal/extract/find/fields"
	"github.com/recto-edge/recto/internal/extract/find/mapping"
	"github.com/recto-edge/recto/node/doc"
)

// fillFromBuiltIn adds to res, the result for a type that was imported from a JSON Schema, the values that the document
// has as a built-in type. They are accepted as they would be there, provided that the document certainly is of that type.
// byExamples names the fields that the confirmed examples have read. A table that the built-in type supplies was checked
// there, and is removed from tables.
func (d Document) fillFromBuiltIn(res *doc.Result, byExamples []string, tables map[string]fields.TableScope) {
	t, intended := d.Type, mapping.IntendedType(d.Type)
	if !mapping.Applies(t) || intended == "" && detect.IsHeadedAs(t, d.Pages) {
		return // a lease or a payslip has totals of its own
	}
	all := builtInTypes(d.Types)
	readAs := func(typeName string) doc.Result { return d.Stages.Extract(typeName, all) }
	from := mapping.Source{Reading: doc.Reading{Pages: d.Pages}}
	isDetected := mapping.Serves(d.Stages.Detect(all).Name, intended)
	if isDetected {
		from.Result = readAs("")
		from.IsCertain = from.Result.TypeConfidence >= classify.Sure && !hasOtherHeading(from.Result)
	} else if intended != "" {
		from.Result, from.IsAssumed = readAs(intended), true
	}
	if !mapping.Serves(from.Result.Type, intended) {
		return
	}
	if from.Result.Type == types.Receipt && mapping.WantsLineItems(t) {
		asInvoice := readAs(types.Invoice)
		from.Items = asInvoice.Field("line_items")
	}
	var names map[string]string
	res.Fields, names = mapping.Fill(t, res.Fields, from)
	for builtIn, name := range names {
		if res.ResetTableWarnings(name); isDetected && !tables[name].IsTaught {
			copyTableWarnings(res, name, from.Result, builtIn)
			delete(tables, name)
		}
	}
	for _, f := range from.Result.Fields {
		if f.Type == doc.Table {
			from.Result.ResetTableWarnings(f.Name) // so that copyHolds leaves them out
		}
	}
	if isDetected && len(names) > 0 {
		copyHolds(res, t, from.Result, names, byExamples, mapping.IsForInvoices(t) || from.IsCertain)
		holdPaid(res, t, from.Result, names[totals.FieldDue] != "")
		reportDebit(res, t, from.Result)
	}
}

// builtInTypes returns the built-in types, with the changes that an administrator made to them in all.
func builtInTypes(all []doc.Type) []doc.Type {
	out := types.Shipped()
	for i := range out {
		if edited, ok := lookup.Type(all, out[i].Name); ok && len(edited.Schema) == 0 {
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
