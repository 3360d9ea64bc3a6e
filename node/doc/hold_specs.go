package doc

import (
	"maps"
	"slices"
)

// HoldCode identifies a kind of [ReviewHold]. Codes are stable, and are described in docs/reference/codes.md. Clients
// must accept codes that they do not know.
type HoldCode string

// Holds about the file.
const (
	HoldIncomplete     HoldCode = "incomplete"
	HoldUnreliablePage HoldCode = "unreliable_page"
	HoldPossibleSplit  HoldCode = "possible_split"
)

// Holds about what the document is, and what it states.
const (
	HoldUncertainType     HoldCode = "uncertain_type"
	HoldOtherType         HoldCode = "other_type"
	HoldUnclearKind       HoldCode = "unclear_kind"
	HoldNotPayable        HoldCode = "not_payable"
	HoldConflictingValues HoldCode = "conflicting_values"
	HoldFinalCheck        HoldCode = "final_check"
	HoldLooseAmount       HoldCode = "loose_amount"
	HoldCancelled         HoldCode = "cancelled"
	HoldAdvancePayment    HoldCode = "advance_payment"
	HoldNewAccount        HoldCode = "new_account"
	HoldBlockedSupplier   HoldCode = "blocked_supplier"
	HoldModelsDiffer      HoldCode = "models_differ"
)

// Holds from the comparison with the confirmed documents in the same layout. Each change is a hold of its own.
const (
	HoldNewText        HoldCode = "new_text"
	HoldChangedText    HoldCode = "changed_text"
	HoldMissingText    HoldCode = "missing_text"
	HoldMissingValue   HoldCode = "missing_value"
	HoldChangedValue   HoldCode = "changed_value"
	HoldNewMark        HoldCode = "new_mark"
	HoldNewHeading     HoldCode = "new_heading"
	HoldPageCount      HoldCode = "page_count"
	HoldChangedAmounts HoldCode = "changed_amounts"
	HoldChangedIssuer  HoldCode = "changed_issuer"
)

// Holds that follow from settings and from the state of processing.
const (
	HoldReviewAll       HoldCode = "review_all"
	HoldDeferralLimit   HoldCode = "deferral_limit"
	HoldReadingPending  HoldCode = "reading_pending"
	HoldRouteUnfinished HoldCode = "route_unfinished"
	HoldModelSample     HoldCode = "model_sample"
	HoldLateAnswer      HoldCode = "late_answer"
	HoldTotalsConflict  HoldCode = "totals_conflict"
	HoldUnmatched       HoldCode = "unmatched_notice"
	HoldUnspecified     HoldCode = "unspecified"
)

// Holds that a node derives whenever it decides about a document: from its values, its supplier and other documents.
// They appear in [Record.ReviewReasons], and are never stored in [Result.Holds].
const (
	HoldUnverifiedField    HoldCode = "unverified_field"
	HoldMissingField       HoldCode = "missing_field"
	HoldInconsistentRows   HoldCode = "inconsistent_rows"
	HoldDuplicate          HoldCode = "duplicate"
	HoldMissingInvoice     HoldCode = "missing_invoice"
	HoldUnconfirmedAccount HoldCode = "unconfirmed_account"
	HoldExpiredAccount     HoldCode = "expired_account"
	HoldRejectedAccount    HoldCode = "rejected_account"
	HoldPaymentBlock       HoldCode = "payment_block"
	HoldOtherCompany       HoldCode = "other_company"
	HoldFirstInvoice       HoldCode = "first_invoice"
	HoldUnreadWording      HoldCode = "unread_wording"
	HoldMissingTax         HoldCode = "missing_tax"
	HoldUnusualNumber      HoldCode = "unusual_number"
	HoldUnusualAmounts     HoldCode = "unusual_amounts"
	HoldSpotCheck          HoldCode = "spot_check"
	HoldSecondApproval     HoldCode = "second_approval"
	HoldReopened           HoldCode = "reopened"
	HoldPagesDropped       HoldCode = "pages_dropped"
)

// Clearance is an event that can clear a hold. A high confidence never does.
type Clearance string

// The events that clear holds.
const (
	// ClearedByCorrection means that a reviewer entered or confirmed the value of the hold's field.
	ClearedByCorrection Clearance = "correction"
	// ClearedByApproval means that a reviewer opened the document and approved it.
	ClearedByApproval Clearance = "approval"
	// ClearedByAnswer means that a reviewer answered the hold's question, for example by choosing the document type.
	ClearedByAnswer Clearance = "answer"
	// ClearedBySecondReader means that a language model read the document independently, and agrees with Recto.
	ClearedBySecondReader Clearance = "second_reader"
	// ClearedByBulkApproval means that a reviewer approved the document from the list, without opening it.
	ClearedByBulkApproval Clearance = "bulk_approval"
	// ClearedByTypeChange means that the document got another type, under which the hold is void.
	ClearedByTypeChange Clearance = "type_change"
)

// holdClass groups the holds that the review screen and the API present in the same way.
type holdClass uint8

const (
	classOther    holdClass = iota
	classQuestion           // has several answers and a route of its own; the duplicate and supplier checks evaluate them
	classAnomaly            // a difference from the supplier's finished invoices
)

// holdSpec defines one kind of hold.
type holdSpec struct {
	reason  ReasonCode // the review reason that the hold yields
	derived bool       // a node derives the hold; no result stores it
	class   holdClass

	// What clears the hold. answer reports whether a record has the answer to the hold's question.
	correction, approval, secondReader bool
	answer                             func(Record, ReviewHold) bool
	// bulk is only for holds that say nothing about the content of the document.
	bulk bool
	// typeChange is only for questions about the type, and about the fields or settings of the former type.
	// typeChangeOf lists the warnings of that kind, if the hold has others too.
	typeChange   bool
	typeChangeOf []WarningCode

	deferrable bool   // a type may deliver the document at once, and have the hold reviewed afterwards
	sentence   string // what to check; a hold that a warning raises has the warning's text instead
}

// holdSpecs is the only definition of what clears each cause for a review. An event that a row does not name leaves the
// hold open.
var holdSpecs = map[HoldCode]holdSpec{
	HoldIncomplete: {reason: ReasonWarning, approval: true,
		typeChangeOf: []WarningCode{
			WarnMRZMissing, WarnStatementDateMissing, WarnStatementSignsUnclear, WarnValuesTruncated, WarnLLMPageLimit, WarnLLMPagesUnread,
			WarnTickBoxesOmitted, WarnRowsOmitted, WarnLLMRowsMissing, WarnLLMTableTooLarge,
		},
		sentence: "Pages, attachments or values may be missing. Check that the document is complete."},
	HoldUnreliablePage: {reason: ReasonWarning, approval: true,
		sentence: "A page could not be read reliably. Check the values against the page."},
	HoldPossibleSplit: {reason: ReasonPossibleSplit, approval: true, answer: isSplitAnswered,
		sentence: "The file may contain several documents. Split the file, or confirm that it is one document."},

	HoldUncertainType: {reason: ReasonUncertainType, approval: true, secondReader: true, answer: isTypeChosen, typeChange: true,
		sentence: "The document type is uncertain. Choose the type."},
	HoldOtherType: {reason: ReasonUncertainType, approval: true, answer: isTypeChosen, typeChange: true,
		sentence: "The document may be of another type. Choose the type."},
	HoldUnclearKind: {reason: ReasonWarning, correction: true, approval: true, secondReader: true,
		sentence: "This may be an invoice or a credit note. Check the heading."},
	HoldNotPayable: {reason: ReasonWarning, approval: true, typeChangeOf: []WarningCode{WarnLLMOtherKind},
		sentence: "This may not be an invoice to pay. Check the heading and the notes."},
	HoldConflictingValues: {reason: ReasonWarning, correction: true, approval: true,
		typeChangeOf: []WarningCode{
			WarnStatementUnbalanced, WarnStatementRunningBalance, WarnStatementOutsidePeriod, WarnLLMValueOmitted, WarnLLMValueInvalid,
			WarnCellsUnreadable, WarnTextOmitted, WarnRowsWithoutFigures, WarnColumnsUnread, WarnLLMRowsMerged, WarnCheckCannotRun,
		},
		sentence: "Values in the document contradict each other. Check them against the page."},
	HoldFinalCheck: {reason: ReasonWarning, correction: true, approval: true,
		sentence: "The page does not support an amount, a payment or the currency. Check the totals against the page."},
	HoldLooseAmount: {reason: ReasonWarning, approval: true, secondReader: true, answer: hasAmountRole,
		sentence: "An amount belongs to no item, tax or total. Check whether it changes the amount to pay."},
	HoldModelsDiffer: {reason: ReasonWarning, correction: true, approval: true, typeChange: true,
		sentence: "Two language models read this differently. Check it against the page."},
	HoldCancelled: {reason: ReasonCancelled, answer: acknowledges(ReasonCancelled),
		sentence: "The document is marked as cancelled. Check whether it is still valid."},
	HoldAdvancePayment: {reason: ReasonAdvancePayment, answer: acknowledges(ReasonAdvancePayment),
		sentence: "The document requests an advance payment. Check whether it is to be paid."},
	// On a node, the comparison with the supplier list adds HoldUnconfirmedAccount or HoldPaymentBlock to these two.
	HoldNewAccount: {reason: ReasonApprovalRequired, correction: true, approval: true, answer: isAccountAnswered,
		sentence: "The bank account is not on file for the supplier. Confirm it with the supplier before you pay."},
	HoldBlockedSupplier: {reason: ReasonApprovalRequired, approval: true, answer: isBlockAcknowledged,
		sentence: "The supplier is blocked. Check whether the invoice may be paid."},

	HoldNewText: {reason: ReasonLayoutChanged, approval: true, deferrable: true,
		sentence: "This text is new in this layout. Check whether it affects the values."},
	HoldChangedText: {reason: ReasonLayoutChanged, approval: true, deferrable: true,
		sentence: "This text differs from the approved documents in this layout. Check whether it affects the values."},
	HoldMissingText: {reason: ReasonLayoutChanged, approval: true, deferrable: true,
		sentence: "Text that the approved documents in this layout have is missing. Check whether that affects the values."},
	HoldMissingValue: {reason: ReasonLayoutChanged, correction: true, approval: true, typeChange: true,
		sentence: "A value that the approved documents in this layout have is missing. Enter it if the page shows it."},
	HoldChangedValue: {reason: ReasonLayoutChanged, correction: true, approval: true,
		sentence: "The label, unit or format of this value differs from the approved documents in this layout. Check the value."},
	HoldNewMark: {reason: ReasonLayoutChanged, approval: true,
		sentence: "This stamp or mark is new in this layout. Check whether the document is still valid."},
	HoldNewHeading: {reason: ReasonLayoutChanged, approval: true, secondReader: true,
		sentence: "This text is new in this layout, and may be a heading or a warning. Check whether the document is valid and of the same kind."},
	HoldPageCount: {reason: ReasonLayoutChanged, approval: true,
		sentence: "The number of pages differs from the approved documents in this layout. Check for missing or added pages."},
	HoldChangedAmounts: {reason: ReasonLayoutChanged, approval: true, secondReader: true,
		sentence: "The amounts or payment notes differ from the supplier's approved documents. Check the amount to pay."},
	HoldChangedIssuer: {reason: ReasonLayoutChanged, approval: true,
		sentence: "The supplier's details differ from the approved documents in this layout. Check who issued the document."},

	HoldReviewAll: {reason: ReasonApprovalRequired, approval: true, bulk: true, typeChange: true,
		sentence: "Every document of this type is reviewed. Check the values, and approve the document."},
	HoldDeferralLimit: {reason: ReasonApprovalRequired, approval: true, typeChange: true,
		sentence: "Too many delivered documents of this type have not been checked yet. Check the change, and approve the document."},
	HoldReadingPending: {reason: ReasonApprovalRequired, approval: true, secondReader: true, typeChange: true,
		sentence: "The second reader has not read the document yet. Wait for it, or check the values yourself."},
	HoldRouteUnfinished: {reason: ReasonWarning, approval: true, secondReader: true, typeChange: true,
		sentence: "A further language model should have read the document, but could not. Check the values against the page."},
	HoldModelSample: {reason: ReasonApprovalRequired, approval: true, typeChange: true,
		sentence: "A language model completed this document, and it was selected for review. Check the values against the page."},
	HoldLateAnswer: {reason: ReasonWarning, approval: true,
		sentence: "A language model changed the document while it was being reviewed. Check the changes, and approve the document."},
	HoldTotalsConflict: {reason: ReasonWarning, approval: true,
		sentence: "This value no longer follows from the corrected amounts. " +
			"Correct it or enter what is deducted, and approve the document."},
	HoldUnmatched: {reason: ReasonApprovalRequired, approval: true,
		sentence: "This document refers to an invoice. Check that the invoice was received."},
	HoldUnspecified: {reason: ReasonApprovalRequired, approval: true,
		sentence: "An earlier release requested a review without recording why. Check the values against the page."},

	HoldUnverifiedField: {reason: ReasonUnverifiedField, derived: true, correction: true, approval: true, secondReader: true, typeChange: true,
		sentence: "Some values are unverified. Check them against the page."},
	HoldMissingField: {reason: ReasonMissingField, derived: true, correction: true, approval: true, secondReader: true, typeChange: true,
		sentence: "A required value was not found. Enter it if the page shows it."},
	HoldInconsistentRows: {reason: ReasonUnverifiedField, derived: true, correction: true, approval: true, typeChange: true,
		sentence: "The corrected rows do not add up. Check them against the page."},

	HoldDuplicate: {reason: ReasonDuplicate, derived: true, class: classQuestion,
		sentence: "The document may be a duplicate. Compare it with the earlier document."},
	HoldMissingInvoice: {reason: ReasonMissingInvoice, derived: true, class: classQuestion, typeChange: true,
		sentence: "This reminder refers to an invoice that was never received. Book, file or reject it."},
	HoldUnconfirmedAccount: {reason: ReasonNewAccount, derived: true, class: classQuestion,
		sentence: "The payment details are new for this supplier. Confirm them with the supplier before you pay."},
	HoldExpiredAccount: {reason: ReasonExpiredAccount, derived: true, class: classQuestion,
		sentence: "The bank account is no longer valid according to your supplier list. Confirm it with the supplier before you pay."},
	HoldRejectedAccount: {reason: ReasonRejectedAccount, derived: true, class: classQuestion,
		sentence: "The bank account was rejected as fraud on another document. Do not pay it."},
	HoldPaymentBlock: {reason: ReasonBlockedSupplier, derived: true, answer: acknowledges(ReasonBlockedSupplier),
		sentence: "The supplier is blocked. Check whether the invoice may be paid."},
	HoldOtherCompany: {reason: ReasonOtherCompany, derived: true, answer: acknowledges(ReasonOtherCompany),
		sentence: "The invoice is addressed to none of your companies. Check the buyer."},

	HoldFirstInvoice: {reason: ReasonFirstInvoice, derived: true, class: classAnomaly, approval: true,
		sentence: "This is the supplier's first invoice. Check the supplier, the amounts and the bank account."},
	HoldMissingTax: {reason: ReasonMissingTax, derived: true, class: classAnomaly, correction: true, approval: true, typeChange: true,
		sentence: "No tax was found, although the supplier's earlier invoices had tax. Enter it if the page shows it."},
	HoldUnusualNumber: {reason: ReasonUnusualNumber, derived: true, class: classAnomaly, correction: true, approval: true, typeChange: true,
		sentence: "The invoice number does not fit the supplier's earlier numbers. Check it against the page."},
	HoldUnusualAmounts: {reason: ReasonUnusualAmounts, derived: true, class: classAnomaly, correction: true, approval: true, typeChange: true,
		sentence: "The amounts do not add up as on the supplier's earlier invoices. Check the totals and the amount due."},

	HoldUnreadWording: {reason: ReasonUnreadWording, derived: true, approval: true, secondReader: true, typeChange: true,
		sentence: "Nobody has read this wording yet. Check whether it changes what to pay, to whom or how."},

	HoldSpotCheck: {reason: ReasonApprovalRequired, derived: true, correction: true, approval: true,
		sentence: "The document was selected for a spot check. Check its values one by one."},
	// Each approval, of either kind, counts as one of the two.
	HoldSecondApproval: {reason: ReasonSecondApproval, derived: true, approval: true, bulk: true,
		sentence: "The document needs two approvals. Another signed-in person has to approve it."},
	HoldReopened: {reason: ReasonApprovalRequired, derived: true, approval: true, bulk: true, typeChange: true,
		sentence: "The document was reopened. Approve it again."},
	HoldPagesDropped: {reason: ReasonApprovalRequired, derived: true, approval: true,
		sentence: "Pages with content were dropped from this document. Check that they are not needed."},
}

func isSplitAnswered(r Record, _ ReviewHold) bool   { return r.Cut != nil }
func isAccountAnswered(r Record, _ ReviewHold) bool { return r.Paid != nil }
func isTypeChosen(r Record, _ ReviewHold) bool      { return r.isReviewed() && r.Type == r.Result.Type }

// acknowledges returns the answer to a finding: an acknowledgement of its reason, with the same evidence.
func acknowledges(reason ReasonCode) func(Record, ReviewHold) bool {
	return func(r Record, h ReviewHold) bool {
		return r.Safeguards != nil && slices.ContainsFunc(r.Safeguards.Acknowledged, func(a Acknowledgement) bool {
			return a.Code == reason && a.Value == h.Quote
		})
	}
}

func isBlockAcknowledged(r Record, _ ReviewHold) bool {
	return r.Safeguards != nil &&
		slices.ContainsFunc(r.Safeguards.Acknowledged, func(a Acknowledgement) bool { return a.Code == ReasonBlockedSupplier })
}

// spec returns the definition of c. An unknown code comes from a later release, and only an approval of the opened
// document clears it.
func (c HoldCode) spec() holdSpec {
	if spec, known := holdSpecs[c]; known {
		return spec
	}
	return holdSpec{reason: ReasonWarning, approval: true}
}

// HoldCodes returns the codes of all holds in alphabetical order.
func HoldCodes() []HoldCode { return slices.Sorted(maps.Keys(holdSpecs)) }

// Reason returns the review reason that a hold with this code yields.
func (c HoldCode) Reason() ReasonCode { return c.spec().reason }

// Sentence returns the English sentence that says what to check.
func (c HoldCode) Sentence() string { return c.spec().sentence }

// IsDeferrable reports whether a document may be delivered despite the hold, and be reviewed afterwards.
func (c HoldCode) IsDeferrable() bool { return c.spec().deferrable }

// IsDerived reports whether a node derives the hold whenever it decides about a document, so that no result stores it.
func (c HoldCode) IsDerived() bool { return c.spec().derived }

// IsQuestion reports whether the reviewer must choose one of several answers, as for a duplicate. An acknowledgement
// clears such a hold only after a change of type, when its question can no longer be asked.
func (c HoldCode) IsQuestion() bool { return c.spec().class == classQuestion }

// IsAnomaly reports whether the hold comes from the comparison with the supplier's finished invoices.
func (c HoldCode) IsAnomaly() bool { return c.spec().class == classAnomaly }

// IsClearedBy reports whether the given event can clear h. Unlike [HoldCode.IsClearedBy], it considers the warning that
// Raised h.
func (h ReviewHold) IsClearedBy(event Clearance) bool {
	return h.Code.IsClearedBy(event) || event == ClearedByTypeChange && slices.Contains(h.Code.spec().typeChangeOf, h.Warning)
}

// IsClearedBy reports whether the given event can clear every hold with this code.
func (c HoldCode) IsClearedBy(event Clearance) bool {
	switch spec := c.spec(); event {
	case ClearedByCorrection:
		return spec.correction
	case ClearedByApproval:
		return spec.approval
	case ClearedByAnswer:
		return spec.answer != nil || spec.class == classQuestion
	case ClearedBySecondReader:
		return spec.secondReader
	case ClearedByBulkApproval:
		return spec.bulk
	case ClearedByTypeChange:
		return spec.typeChange
	}
	return false
}
