// Package check is the last stage of extraction. It tests the values against the master data, their ink and the
// reliability of their pages, has package accept decide on each, and raises the holds that send a document to review.
package check

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check/final"
	"github.com/recto-edge/recto/node/extract/check/ink"
	"github.com/recto-edge/recto/node/extract/check/measures"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/detect"
	"github.com/recto-edge/recto/node/extract/detect/split"
	"github.com/recto-edge/recto/node/extract/find"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

// Input is the outcome of the earlier stages.
type Input struct {
	Document find.Document
	Found    find.Found
	// Account has the pages in the order of the file, and their roles.
	Account pageroles.Account
	// RequestedType is the name of the type that the sender asked for, or "".
	RequestedType string
	Detection     detect.Decision
	// Plan proposes the pages on which another document may begin.
	Plan split.Plan
	// SecondDocument has a hold if the file contains another document of the same imported type.
	SecondDocument []doc.ReviewHold
}

// Result checks the values that were found, decides which are accepted, and adds every other cause for a review.
func Result(in Input) doc.Result {
	t, pages, res := in.Document.Type, in.Document.Pages, in.Found.Result
	res.PageAccount = in.Account.Entries()
	checkParties(in.Document, &res, in.Found)
	in.Found.Learned.RecordThresholds(res.Fields)
	res.Fields = withNoticeKind(t, res.Fields, pages, in.Found.RequestsAdvance)
	res.AddWarnings(doubtUnreliablePages(t, res.Fields, pages)...)
	doubtUncalculated(res.Fields, in.Document.Facts.Warnings)
	res.Fields = ink.CheckValues(t, ink.ProposeSignatures(t, res.Fields, pages), pages)
	res.Fields = measures.CheckValues(t, res.Fields, pages)
	if in.Document.Facts.HasGuessedEncoding() {
		res.Fields = accept.DoubtGuessedText(res.Fields)
	}

	if res.Fields = accept.Decide(t, res.Fields); res.Fields == nil {
		res.Fields = []doc.Field{}
	}
	detection := in.Detection
	if !detection.IsSure() && !t.Open(res.Fields, nil) {
		detection = detection.WithFields(res.Fields, pages)
	}

	checkTables(in.Document, &res, in.Found)
	res.AddHolds(in.SecondDocument...)
	res.AddWarnings(findBrokenChecks(t)...)
	approvals := in.Found.Match
	if approvals.MayBeNamesake(t, res.Fields) {
		approvals = approvals.WithoutIssuer()
	}
	booking := dismissWarnings(&res, bookingWarnings(in.RequestedType, t, res.Fields, pages), pages, approvals)
	res.AddWarnings(slices.Concat(detection.Warnings(), in.Plan.Warnings(), in.Found.Unbalanced, booking)...)
	holdAfterCoverLetter(t, &res, pages, approvals)
	checkPageNumbers(in, &res, approvals)
	res.AddHolds(in.Found.LayoutChanges...)
	holdWatermark(t, &res, pages)
	holdPaymentStop(t, &res, pages)
	final.ApplyWithLayout(t, &res, pages, approvals, in.Found.Payable)
	if dismissHabits(&res, approvals) {
		final.Apply(t, &res, pages)
	}
	if in.Found.AmountsUnopposed && final.ConfirmCalculation(t, &res, pages) {
		final.Apply(t, &res, pages)
	}
	res.Fields = ink.AddUnreadEntries(t, res.Fields, pages, in.Found.Labels) // last, so that no check takes an entry for a zero
	res.Fields = ink.AddMalformedEntries(t, res.Fields, in.Found.Malformed)
	if res.HasWarning(doc.WarnPayeeUnconfirmed) && len(payment.Accounts(&res)) == 0 {
		res.Fields = ink.AddUnreadIBAN(t, res.Fields, pages) // shows the reviewer why, and sends the image to a model
	}
	res.DeriveRoute(t, nil, doc.RouteLocal)
	locateHolds(t, &res, pages)
	recordWording(in.Document, &res, in.Found.Learned.Memory)

	calibrateUnverified(res.Fields)
	res.TypeConfidence, res.TypeEvidence, res.TypeDecidedBy = detection.Confidence, detection.Evidence, detection.Rule
	res.Split = in.Plan.Proposal()
	if types.IsCustom(t) {
		res.KeyFields = t.KeyFields()
	}
	return res
}

// findBrokenChecks returns a warning for each check of t that cannot run. A stored type may have one.
func findBrokenChecks(t doc.Type) (warnings []doc.Warning) {
	for _, check := range t.Checks {
		if _, err := t.ParseCheck(check); err != nil {
			warnings = append(warnings, doc.NewWarning(doc.WarnCheckCannotRun, check))
		}
	}
	return warnings
}

// checkParties compares the sender, the addressee and the bank accounts in res with the master data.
func checkParties(d find.Document, res *doc.Result, found find.Found) {
	sender := found.Sender
	recordPaymentDetails(d.Type, res, doc.Reading{Pages: d.Pages}, d.Site)
	recordPaymentTerms(d, res, found.Learned.Memory)
	if d.Type.Name == types.Invoice && sender.Proven {
		preferTrustedAccount(res, d.Pages, sender.Supplier)
	}
	ApplyMasterData(d.Type, res, d.Site, sender)
	if res.Company == "" && d.Type.Name == types.Invoice {
		res.Company = companyOnPage(d.Site, res.Fields, d.Pages)
	}
}
