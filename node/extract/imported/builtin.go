package imported

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/detect"
	"github.com/recto-edge/recto/node/extract/detect/classify"
	"github.com/recto-edge/recto/node/extract/find"
	"github.com/recto-edge/recto/node/extract/find/mapping"
)

// fillFromBuiltIn adds to found, the result for a type that was imported from a JSON Schema, the values that the document
// has as a built-in type. They are accepted as they would be there, provided that the document certainly is of that type.
// A table that the built-in type supplies was checked there, and is removed from found.Tables. It returns the
// result of the built-in type, which is empty if there is none.
func (d Document) fillFromBuiltIn(found *find.Found, hints func() value.Hints) (builtIn doc.Result) {
	t, res, tables := d.Type, &found.Result, found.Tables
	from, ok := d.readAsBuiltIn()
	if !ok {
		return doc.Result{}
	}
	isDetected := !from.IsAssumed
	from.Reading, from.Hints = doc.Reading{Pages: d.Pages}, hints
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
		copyHolds(res, t, from.Result, names, found.ByExamples, mapping.IsForInvoices(t) || from.IsCertain)
		dismissKind(res, t, from.Result, found.Match)
		reportPaid(res, t, from.Result, names)
		reportDebit(res, t, from.Result, names)
	}
	return from.Result
}

// readAsBuiltIn extracts the document as the built-in type that fills the schema best: its own type, or else the one
// that the schema is meant for. It returns false if there is no such type.
func (d Document) readAsBuiltIn() (from mapping.Source, ok bool) {
	t, intended := d.Type, mapping.IntendedType(d.Type)
	if !mapping.Applies(t) {
		return from, false
	}
	all := builtInTypes(d.Types)
	detected, titled := d.Stages.Detect(all).Name, mapping.TitledType(t)
	// A lease or a payslip has totals of its own.
	isCommercial := mapping.IsCommercial(t) && (intended != "" || !detect.IsHeadedAs(t, d.Pages))
	switch {
	case isCommercial && mapping.Serves(detected, intended),
		intended == "" && mapping.HasListedField(t, detected) && (detected != classify.Generic || titled == ""):
		from.Result = d.Stages.Extract("", all)
		from.IsCertain = from.Result.TypeConfidence >= classify.Sure && !hasOtherHeading(from.Result)
	case isCommercial && intended != "":
		from.Result, from.IsAssumed = d.Stages.Extract(intended, all), true
	case intended == "" && titled != "":
		from.Result, from.IsAssumed = d.Stages.Extract(titled, all), true
	}
	if from.Result.Type == types.Receipt && mapping.WantsLineItems(t) {
		asInvoice := d.Stages.Extract(types.Invoice, all)
		from.Items = asInvoice.Field("line_items")
	}
	return from, mapping.Serves(from.Result.Type, intended) || mapping.HasListedField(t, from.Result.Type)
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
