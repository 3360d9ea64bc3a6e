package reviewui

import (
	"context"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/store/search"
	"github.com/recto-edge/recto/ui"
)

const (
	// maxProFormaCandidates limits how many of a supplier's latest documents are examined for a link.
	maxProFormaCandidates = 200
	// minCitedNumber is the length below which a number occurs on a page by chance.
	minCitedNumber = 4
)

// addProFormaLinks links a pro forma invoice to the supplier's invoices that cite its number, and an invoice that
// deducts a payment to the pro forma invoices that it cites. The links are looked up for each view, so the documents
// may arrive in any order. If the search fails, the page has no links.
func (h Handlers) addProFormaLinks(ctx context.Context, view *ui.Review, rec doc.Record) {
	facts, details := rec.Result.Facts(), listing.DetailsOf(rec)
	filter, relation := doc.Query{ByFacts: doc.ByFacts{Vendor: facts.Vendor}}, ""
	cited := func(listing.Entry) bool { return true }
	switch {
	case facts.Vendor == "":
		return
	case details.ProForma && len(facts.Number) >= minCitedNumber:
		filter.Type, filter.Text, relation = doc.TypeBooked, phrase(facts.Number), "final_invoice"
	case rec.Kind() == doc.TypeBooked && (details.AmountDue != "" || len(rec.Result.Values("prepaid_total")) > 0):
		filter.Type, relation = doc.TypeNotice, "pro_forma"
		pages := h.loadPages(ctx, rec, maxPages)
		cited = func(e listing.Entry) bool { return e.ProForma && e.Facts != nil && cites(pages, e.Facts.Number) }
	default:
		return
	}
	found, err := h.Documents.Browse(ctx, listing.Query{Filter: filter, Limit: maxProFormaCandidates})
	if err != nil {
		return
	}
	for _, e := range found.Entries {
		if e.State == doc.StateFailed || e.Facts == nil || !cited(e) {
			continue
		}
		view.Related = slices.DeleteFunc(view.Related, func(r ui.RelatedDocument) bool { return r.ID == string(e.ID) })
		other := ui.Reference{ID: string(e.ID), Name: e.Name, Type: e.Type, Number: e.Facts.Number}
		view.Related = append(view.Related, ui.RelatedDocument{Reference: other, Answer: relation})
	}
}

// phrase returns the search text that finds the parts of number side by side.
func phrase(number string) string { return `"` + strings.ReplaceAll(number, `"`, " ") + `"` }

// cites reports whether number is printed on one of pages.
func cites(pages []doc.Page, number string) bool {
	find := search.Parse(phrase(number))
	return len(number) >= minCitedNumber && slices.ContainsFunc(pages, func(p doc.Page) bool { return len(find.Boxes(p.Words)) > 0 })
}
