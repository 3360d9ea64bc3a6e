package accessscope

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// This file keeps the text of teaching documents out of other documents' records, where neither their access scope nor
// their erasure would reach it. Package earliertext supplies that text for display.

// WithoutFormerText returns r without the text that its holds quote from other documents. The references stay.
func WithoutFormerText(r doc.Result) doc.Result {
	return *EditFormer(&r, func(h *doc.ReviewHold) { h.Former, h.PrivateFormer = "", "" })
}

// EditFormer returns a copy of r in which edit has changed the holds that quote other documents, or r if none does.
func EditFormer(r *doc.Result, edit func(*doc.ReviewHold)) *doc.Result {
	quotesOthers := func(h doc.ReviewHold) bool {
		return (h.Former != "" || h.PrivateFormer != "") && h.Code != doc.HoldPageCount
	}
	if !slices.ContainsFunc(r.Holds, quotesOthers) &&
		!slices.ContainsFunc(r.DismissedHolds, func(d doc.DismissedHold) bool { return quotesOthers(d.Hold) }) {
		return r
	}
	editQuote := func(h *doc.ReviewHold) {
		if quotesOthers(*h) {
			edit(h)
		}
	}
	out := *r
	out.DescribeHolds(editQuote)
	out.DismissedHolds = slices.Clone(out.DismissedHolds)
	for i := range out.DismissedHolds {
		editQuote(&out.DismissedHolds[i].Hold)
	}
	return &out
}
