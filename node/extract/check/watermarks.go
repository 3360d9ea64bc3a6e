package check

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure/notice"
)

// watermarkText replaces the sentence of doc.HoldNewMark, which presumes a learned layout.
const watermarkText = "A watermark identifies this document as a draft, a sample or a copy. Check whether the document is valid."

// holdWatermark holds res, a document of any type t, if a watermark calls it a draft or a copy. It adds no second hold
// for a mark that the warnings of an invoice or the comparison with a learned layout have covered.
func holdWatermark(t doc.Type, res *doc.Result, pages []doc.Page) {
	if t.Name == types.Invoice { // later pages often are copies of supporting documents
		pages = pages[:min(1, len(pages))]
	}
	text, page, ok := notice.FindDraftOrCopyWatermark(pages)
	covers := func(h doc.ReviewHold) bool {
		return h.Warning == doc.WarnInvoiceCopy || h.Warning == doc.WarnMaybeNotInvoice || h.Code == doc.HoldNewMark && h.Page == page
	}
	isDismissed := slices.ContainsFunc(res.DismissedHolds, func(d doc.DismissedHold) bool { return covers(d.Hold) })
	if ok && !isDismissed && !slices.ContainsFunc(res.Holds, covers) {
		res.AddHolds(doc.ReviewHold{Code: doc.HoldNewMark, Page: page, Quote: text, Text: watermarkText})
	}
}

// holdPaymentStop holds an invoice with an amount due if a watermark says that it is not to be paid.
func holdPaymentStop(t doc.Type, res *doc.Result, pages []doc.Page) {
	due := lookup.FieldOrZero(res.Fields, totals.FieldDue).Value
	if t.Name != types.Invoice && !t.IsInvoice() || due != "" && value.IsZeroAmount(due) || res.HasHold(doc.HoldNotPayable, doc.HoldCancelled) {
		return
	}
	if text, ok := notice.FindPaymentStop(pages); ok {
		res.AddHolds(doc.ReviewHold{Code: doc.HoldNotPayable, Page: pages[0].Number, Quote: text})
	}
}
