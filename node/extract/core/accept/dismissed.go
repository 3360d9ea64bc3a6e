package accept

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Unconfirmed names the doubt about a value that no cross-check confirms. The other doubts are named by their failed checks.
const Unconfirmed = "unconfirmed"

// dismissibleChecks are the failed checks that a reviewer can dismiss for later documents. Any other failed check,
// such as a new account or a sum that does not add up, concerns one document only.
var dismissibleChecks = []string{
	"inexact", "other-amount-due", "template-disagrees", "unexplained-amount", "unknown-heading", "unusual-amount-due",
}

// Dismissed settles all doubts that Doubts returns.
var Dismissed = define(Reason{Code: "dismissed", By: doc.ByTemplate, Effect: doc.EffectSupports, check: Proven,
	voids: dismissibleChecks, clearsVoided: true, confidence: atLeastFigure,
	Text: "A reviewer dismissed the same doubt on an earlier document of this supplier, and its cause is unchanged."})

// Doubts returns the names of the doubts that keep f from being accepted. It returns nil if there are none, or if one of
// them cannot be dismissed for later documents.
func Doubts(f doc.Field) []string {
	a := load(&f)
	return a.doubts()
}

// DismissedDoubts returns the result of Doubts for f as it was shown to a reviewer. It returns nil unless the value was
// unverified, and the reviewer confirmed or approved it unchanged.
func DismissedDoubts(f doc.Field) []string {
	now := load(&f)
	first := slices.IndexFunc(f.Evidence, func(e doc.Evidence) bool { return e.By == doc.ByReviewer })
	if first < 0 || now.reader == doc.ByReviewer || !now.has(Reviewed) && !now.has(Approved) {
		return nil
	}
	shown := subject{field: &f, assessment: assess(f.Evidence[:first]), automatic: true}
	if shown.decide(); f.Accepted || shown.value != now.value {
		return nil
	}
	return shown.doubts()
}

func (a *assessment) doubts() []string {
	// These only explain why nothing confirms a value. A language model's objection concerns its own reading.
	harmless := []*Reason{Inferred, WeakContext, PaymentHinted, ReadersDiffer, ModelDisputes, ModelFindsNone}
	switch {
	case a.hasDoubt(harmless...),
		slices.ContainsFunc(a.failed, func(check string) bool { return !slices.Contains(dismissibleChecks, check) }):
		return nil
	case a.hasCheck(Proven):
		return a.failed
	}
	return with(a.failed, Unconfirmed)
}
