package migrate

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// hideQuotes returns the stored record r without the text that releases up to 0.13.0 copied from other documents.
// The text of a hold moves to PrivateFormer, which no output encodes.
func hideQuotes(r doc.Record) doc.Record {
	if r.Paid != nil && r.Paid.Missing {
		decision := *r.Paid
		decision.Account, r.Paid = "", &decision
	}
	if r.Result == nil {
		return r
	}
	r.Result = accessscope.EditFormer(r.Result, func(h *doc.ReviewHold) {
		if h.Former != "" {
			h.Former, h.PrivateFormer = "", h.Former
		}
	})
	r.ReviewReasons = slices.Clone(r.ReviewReasons)
	for i, reason := range r.ReviewReasons {
		if mayQuoteOthers(reason) && (isQuote(r.Result, reason.Value) || isFormerAccount(r.Result, reason)) {
			r.ReviewReasons[i].Value = ""
		}
	}
	for i, f := range r.Result.Fields {
		for k, e := range f.Evidence {
			if e.By == doc.ByTemplate && e.Effect == doc.EffectDoubts && isQuote(r.Result, e.Value) {
				r.Result.Fields = slices.Clone(r.Result.Fields) // EditFormer has copied the result
				r.Result.Fields[i].Evidence = slices.Clone(r.Result.Fields[i].Evidence)
				r.Result.Fields[i].Evidence[k].Value = ""
			}
		}
	}
	return r
}

// restoreQuotes returns r, or a copy with the text of its holds where hideQuotes found it. Text that was supplied for
// display is dropped.
func restoreQuotes(r *doc.Result) *doc.Result {
	return accessscope.EditFormer(r, func(h *doc.ReviewHold) { h.Former, h.PrivateFormer = h.PrivateFormer, "" })
}

// mayQuoteOthers reports whether an earlier release may have copied the value of reason from another document.
func mayQuoteOthers(reason doc.ReviewReason) bool {
	return reason.Value != "" &&
		(reason.Code == doc.ReasonLayoutChanged || reason.Code == doc.ReasonNewAccount && reason.Field == "")
}

// isQuote reports whether text is the former text of a hold that quotes nothing from its own document.
func isQuote(r *doc.Result, text string) bool {
	return text != "" &&
		slices.ContainsFunc(r.Holds, func(h doc.ReviewHold) bool { return h.Quote == "" && h.PrivateFormer == text })
}

// isFormerAccount reports whether reason names an account that r, an invoice of an earlier release, does not show.
func isFormerAccount(r *doc.Result, reason doc.ReviewReason) bool {
	return reason.Code == doc.ReasonNewAccount && r.Payment == nil && r.PaymentNumbers != nil &&
		!slices.Contains(r.OtherAccounts, reason.Value) &&
		!slices.ContainsFunc(r.PaymentNumbers, func(n doc.PaymentNumber) bool { return n.Number == reason.Value })
}
