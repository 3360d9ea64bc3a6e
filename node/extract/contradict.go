package extract

import (
	"fmt"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fields"
	"github.com/recto-edge/recto/node/extract/page"
)

// shownToo are the fields by which an e-invoice and its pages are held against each other, and what
// a person calls them.
var shownToo = map[string]string{"invoice_number": "the number", "invoice_date": "the date", "gross_total": "the total"}

// clearly is the confidence from which what is read off a page speaks against the data of an e-invoice.
const clearly = 0.5

// contradictions holds the data of an e-invoice against the pages that people see: who pays by one and
// books by the other does not notice. A value that stands on no page while these name another one goes
// to a person.
func contradictions(t doc.Type, data []doc.Field, pages []doc.Page) (warnings []string) {
	missing := slices.ContainsFunc(data, func(f doc.Field) bool { return shownToo[f.Name] != "" && f.Page == 0 })
	if !missing || !slices.ContainsFunc(pages, func(p doc.Page) bool { return len(p.Words) > 0 }) {
		return nil
	}
	seen := fields.Pick(doc.Reading{Pages: pages}, t)
	for i, f := range data {
		shown := copyOf(seen, f.Name)
		if f.Name == "gross_total" && shown.Confidence < clearly {
			shown = otherDue(data, seen)
		}
		if shownToo[f.Name] != "" && f.Page == 0 && shown.Value != f.Value && shown.Confidence >= clearly {
			data[i].FailedChecks = with(f.FailedChecks, page.FoundOnPage)
			warnings = append(warnings, fmt.Sprintf("Page %d shows %q as %s; the e-invoice data says %s.", shown.Page, shown.Raw, shownToo[f.Name], f.Value))
		}
	}
	return warnings
}

// otherDue gives the amount that the pages ask for, unless they show the one that is due by the data. It stands
// for the total on pages that name none clearly.
func otherDue(data, seen []doc.Field) doc.Field {
	due, shown := copyOf(data, "due_total"), copyOf(seen, "due_total")
	if due.Page > 0 || due.Value == shown.Value {
		return doc.Field{}
	}
	return shown
}
