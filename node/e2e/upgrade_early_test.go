package e2e_test

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// earlyReleases are the releases that testdata/releases/record_early.py has recorded, oldest first.
var earlyReleases = []string{"6101a9e", "712e868", "8239bf1", "0.9.0"}

func (n upgradedNode) isEarly() bool { return slices.Contains(earlyReleases, n.release) }

// predates reports whether the node's release is older than the given early release.
func (n upgradedNode) predates(release string) bool {
	return slices.Contains(earlyReleases[:slices.Index(earlyReleases, release)], n.release)
}

// earlyWarnings has the codes of the warnings that the early releases stored as sentences, by file name.
var earlyWarnings = map[string][]doc.WarningCode{
	"any-archive.zip":               {doc.WarnPartOmitted},
	"any-blocked-supplier.pdf":      {doc.WarnTypeUncertain},
	"any-copy.pdf":                  {doc.WarnInvoiceCopy},
	"any-damaged-right-totals.pdf":  {doc.WarnIncomplete},
	"any-damaged.pdf":               {doc.WarnIncomplete},
	"any-disclaimer.pdf":            {doc.WarnMaybeNotInvoice},
	"any-e-invoice-wrong-sum.xml":   {doc.WarnEInvoiceSum, doc.WarnEInvoiceSum},
	"any-edited-copy.pdf":           {doc.WarnInvoiceCopy},
	"any-hidden-text.pdf":           {doc.WarnHiddenText, doc.WarnInvisibleWords},
	"any-mail.eml":                  {doc.WarnPartOmitted},
	"any-model-failed.pdf":          {doc.WarnOther},
	"any-no-mrz.pdf":                {doc.WarnMRZMissing},
	"any-no-type.pdf":               {doc.WarnNoTypeFits},
	"any-unmarked-batch.pdf":        {doc.WarnPossibleSplit},
	"done-approved-copy.pdf":        {doc.WarnInvoiceCopy},
	"done-corrected-840-to-480.pdf": {doc.WarnValueNotFound},
	"done-corrected.pdf":            {doc.WarnValueNotFound},
	"done-value-not-on-page.pdf":    {doc.WarnValueNotFound},
	"failed-fraud.pdf":              {doc.WarnNewAccount},
	"review-new-account.pdf":        {doc.WarnNewAccount},
}

// earlyRejections has the codes of the rejections that the early releases stored as sentences, by file name.
var earlyRejections = map[string]doc.RejectionCode{
	"any-answered-same.pdf":          doc.RejectedDuplicate,
	"any-before-correction.pdf":      doc.RejectedCorrected,
	"failed-fraud.pdf":               doc.RejectedFraud,
	"failed-rejected-duplicate.pdf":  doc.RejectedDuplicate,
	"failed-rejected-incomplete.pdf": doc.RejectedIncomplete,
	"failed-rejected-not_ours.pdf":   doc.RejectedNotOurs,
	"failed-rejected-other.pdf":      doc.RejectedOther,
	"failed-rejected-unreadable.pdf": doc.RejectedUnreadable,
}

// checkDerivedCodes checks the codes that the warnings and rejections of an early release have today.
func (n upgradedNode) checkDerivedCodes() {
	for name, id := range n.Documents {
		r := n.record(id)
		if want, ok := earlyRejections[name]; ok && r.Reason.AsRejection().Code != want {
			n.t.Errorf("%s is rejected as %+v, want %s", name, r.Reason.AsRejection(), want)
		}
		if r.Result == nil || len(r.Result.Warnings) == 0 { // not every release raised every warning
			continue
		}
		var codes []doc.WarningCode
		for _, w := range r.Result.AllWarnings() {
			codes = append(codes, w.Code)
		}
		if name == "any-unmarked-batch.pdf" && !n.predates("8239bf1") { // its second invoice has another account
			codes = slices.DeleteFunc(codes, func(code doc.WarningCode) bool { return code == doc.WarnNewAccount })
		}
		if !slices.Equal(codes, earlyWarnings[name]) {
			n.t.Errorf("the warnings %q of %s have the codes %v, want %v", r.Result.Warnings, name, codes, earlyWarnings[name])
		}
	}
}

// checkEarlyReviews checks that a warning without a code still holds its document after a correction, and that the waiting
// documents of an early release can be approved.
func (n upgradedNode) checkEarlyReviews() {
	for name, want := range map[string]doc.ReasonCode{
		"any-unmarked-batch.pdf":      doc.ReasonPossibleSplit,
		"any-e-invoice-wrong-sum.xml": doc.ReasonWarning,
	} {
		if r := n.review(n.Documents[name], `{"fields":{"buyer_city":"Kassel"}}`); r.State != doc.StateReview || !r.HasReason(want) {
			n.t.Errorf("after a correction, %s is %s with the reasons %v, want %s", name, r.State, r.ReviewReasons, want)
		}
	}
	if id, recorded := n.Documents["review-new-account.pdf"]; recorded {
		if r := n.review(id, `{"approve":true}`); r.State != doc.StateReview || !r.HasReason(doc.ReasonNewAccount) {
			n.t.Errorf("after its approval, the invoice with a new account is %s with the reasons %v", r.State, r.ReviewReasons)
		}
	}
	for name, approval := range map[string]string{
		"review-unverified.pdf":     `{"approve":true,"acknowledge":["contradicted_entry"],"fields":{"gross_total":"476.00","due_total":"476.00","tax_total":"76.00"}}`,
		"any-ticket-unreviewed.pdf": `{"approve":true}`,
	} {
		if r := n.review(n.Documents[name], approval); r.State != doc.StateDone {
			n.t.Errorf("after its approval, %s is %s with the reasons %v", name, r.State, r.ReviewReasons)
		}
	}
}
