package find

import (
	"slices"

	"github.com/recto-edge/recto/internal/extract/core/accept"
	"github.com/recto-edge/recto/internal/extract/core/lookup"
	"github.com/recto-edge/recto/internal/extract/find/fields"
	"github.com/recto-edge/recto/node/doc"
)

// CrossCheckedFields maps the fields that are compared between an e-invoice's data and its pages to their names in
// warnings.
var CrossCheckedFields = map[string]string{"invoice_number": "the number", "invoice_date": "the date", "gross_total": "the total"}

// minConflictConfidence is the confidence at which a value read from a page can contradict structured data.
const minConflictConfidence = 0.5

// crossCheckEInvoice compares an e-invoice's XML fields, given as data, with its visible pages. If the pages show
// a different value and nowhere show the XML value, it records a failed check on that field and returns a warning.
// Such a mismatch would otherwise go unnoticed when one version is used for payment and the other for booking.
func crossCheckEInvoice(t doc.Type, data []doc.Field, pages []doc.Page) (warnings []doc.Warning) {
	missing := slices.ContainsFunc(data, func(f doc.Field) bool { return CrossCheckedFields[f.Name] != "" && f.Page == 0 })
	if !missing || !slices.ContainsFunc(pages, func(p doc.Page) bool { return len(p.Words) > 0 }) {
		return nil
	}
	seen := fields.Pick(doc.Reading{Pages: pages}, t)
	for i, f := range data {
		shown := lookup.FieldOrZero(seen, f.Name)
		if f.Name == "gross_total" && shown.Confidence < minConflictConfidence {
			shown = conflictingDueAmount(data, seen)
		}
		if CrossCheckedFields[f.Name] != "" && f.Page == 0 && shown.Value != f.Value && shown.Confidence >= minConflictConfidence {
			accept.Check(&data[i], accept.FoundOnPage, false)
			warnings = append(warnings, doc.NewWarning(doc.WarnEInvoiceDiffers, shown.Page, shown.Raw, CrossCheckedFields[f.Name], f.Value))
		}
	}
	return warnings
}

// conflictingDueAmount returns the amount due that is printed on an e-invoice if it differs from the amount in the
// invoice's XML data. It returns a zero Field if the two agree. Callers compare the amount due when the pages show
// no clear total.
func conflictingDueAmount(xmlFields, pageFields []doc.Field) doc.Field {
	due, shown := lookup.FieldOrZero(xmlFields, "due_total"), lookup.FieldOrZero(pageFields, "due_total")
	if due.Page > 0 || due.Value == shown.Value {
		return doc.Field{}
	}
	return shown
}
