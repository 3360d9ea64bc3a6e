package accessscope

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// This file keeps the text of teaching documents out of other documents' records, where neither their access scope nor
// their erasure would reach it. Package former supplies that text for display.

// WithoutFormerText returns r without the text that its holds quote from other documents. The references stay.
func WithoutFormerText(r doc.Result) doc.Result {
	return *editFormer(&r, func(h *doc.ReviewHold) { h.Former, h.LegacyFormer = "", "" })
}

// HideLegacyText returns the stored record r without the text that releases up to 0.13.0 copied from other documents.
// The text of a hold moves to LegacyFormer, which no output encodes.
func HideLegacyText(r doc.Record) doc.Record {
	if r.Paid != nil && r.Paid.Missing {
		decision := *r.Paid
		decision.Account, r.Paid = "", &decision
	}
	if r.Result == nil {
		return r
	}
	r.Result = editFormer(r.Result, func(h *doc.ReviewHold) {
		if h.Former != "" {
			h.Former, h.LegacyFormer = "", h.Former
		}
	})
	r.ReviewReasons = slices.Clone(r.ReviewReasons)
	for i, reason := range r.ReviewReasons {
		if MayQuoteOthers(reason) && (isLegacyQuote(r.Result, reason.Value) || isFormerAccount(r.Result, reason)) {
			r.ReviewReasons[i].Value = ""
		}
	}
	for i, f := range r.Result.Fields {
		for k, e := range f.Evidence {
			if e.By == doc.ByTemplate && e.Effect == doc.EffectDoubts && isLegacyQuote(r.Result, e.Value) {
				r.Result.Fields = slices.Clone(r.Result.Fields) // editFormer has copied the result
				r.Result.Fields[i].Evidence = slices.Clone(r.Result.Fields[i].Evidence)
				r.Result.Fields[i].Evidence[k].Value = ""
			}
		}
	}
	return r
}

// RestoreLegacyText returns r with its holds as an earlier release stored them, to copy the revision to another store.
func RestoreLegacyText(r doc.Record) doc.Record {
	if r.Result != nil {
		r.Result = editFormer(r.Result, func(h *doc.ReviewHold) { h.Former, h.LegacyFormer = h.LegacyFormer, "" })
	}
	return r
}

// MayQuoteOthers reports whether an earlier release may have copied the value of reason from another document.
func MayQuoteOthers(reason doc.ReviewReason) bool {
	return reason.Value != "" &&
		(reason.Code == doc.ReasonLayoutChanged || reason.Code == doc.ReasonNewAccount && reason.Field == "")
}

// isLegacyQuote reports whether text is the former text of a hold that quotes nothing from its own document.
func isLegacyQuote(r *doc.Result, text string) bool {
	return text != "" &&
		slices.ContainsFunc(r.Holds, func(h doc.ReviewHold) bool { return h.Quote == "" && h.LegacyFormer == text })
}

// isFormerAccount reports whether reason names an account that r, an invoice of an earlier release, does not show.
func isFormerAccount(r *doc.Result, reason doc.ReviewReason) bool {
	return reason.Code == doc.ReasonNewAccount && r.Payment == nil && r.PaymentNumbers != nil &&
		!slices.Contains(r.OtherAccounts, reason.Value) &&
		!slices.ContainsFunc(r.PaymentNumbers, func(n doc.PaymentNumber) bool { return n.Number == reason.Value })
}

// editFormer returns a copy of r in which edit has changed the holds that quote other documents, or r if none does.
func editFormer(r *doc.Result, edit func(*doc.ReviewHold)) *doc.Result {
	quotesOthers := func(h doc.ReviewHold) bool {
		return (h.Former != "" || h.LegacyFormer != "") && h.Code != doc.HoldPageCount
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
