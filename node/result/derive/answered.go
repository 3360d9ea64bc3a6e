package derive

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
)

// IsAnswered reports whether the warning w of r only asked a question, and reviewers have cleared all of its holds. An
// approval counts only while r is done. The question about settlement needs a chosen method.
func IsAnswered(r doc.Record, w doc.Warning) bool {
	own, asks := w.Hold()
	if !asks || w.Code.IsLasting() || payment.IsSettlementQuestion(own) && !payment.IsMethodChosen(r.Result) {
		return false
	}
	if r.State != doc.StateDone && r.Review != nil {
		r.Review = new(*r.Review)
		r.Review.Unapproved = true
	}
	hasSameCode := func(h doc.ReviewHold) bool { return h.Code == own.Code } // such a hold may stand for the warning
	for _, concerns := range []func(doc.ReviewHold) bool{w.Raised, hasSameCode} {
		if slices.ContainsFunc(r.Result.Holds, concerns) {
			return !slices.ContainsFunc(r.OpenHolds(), concerns)
		}
	}
	return r.IsApproved() && own.IsClearedBy(doc.ClearedByApproval)
}

// withoutAnsweredWarnings returns r without the warnings whose questions reviewers have answered. Their holds stay.
// A review that has not recorded what it showed answers no warning.
func withoutAnsweredWarnings(r doc.Record) doc.Record {
	if r.Review == nil || r.Review.Verified == nil {
		return r
	}
	return withoutWarnings(r, func(w doc.Warning) bool { return IsAnswered(r, w) })
}

// withoutWarnings returns r without the warnings for which omits returns true. It does not modify r.
func withoutWarnings(r doc.Record, omits func(doc.Warning) bool) doc.Record {
	if kept := slices.DeleteFunc(slices.Clone(r.Result.WarningDetails), omits); len(kept) < len(r.Result.Warnings) {
		r.Result = new(*r.Result)
		r.Result.SetWarnings(kept)
	}
	return r
}
