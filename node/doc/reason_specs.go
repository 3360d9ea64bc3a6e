package doc

import "cmp"

// ReasonCode identifies why a document waits for review. Clients must accept codes that they do not know.
type ReasonCode string

// The reasons for review.
const (
	// ReasonUnverifiedField means that a field required for automatic approval has a value that is not accepted.
	ReasonUnverifiedField ReasonCode = "unverified_field"
	// ReasonMissingField means that a field required for automatic approval has no value.
	ReasonMissingField ReasonCode = "missing_field"
	// ReasonUncertainType means that the document type is uncertain.
	ReasonUncertainType ReasonCode = "uncertain_type"
	// ReasonPossibleSplit means that the file may hold several documents.
	ReasonPossibleSplit ReasonCode = "possible_split"
	// ReasonWarning means that extraction left a warning that a person has to check.
	ReasonWarning ReasonCode = "warning"
	// ReasonLayoutChanged means that the document differs from the approved documents in its layout.
	ReasonLayoutChanged ReasonCode = "layout_changed"
	// ReasonUnreadWording means that nobody has read the wording of a payable invoice; see [Result.Wording].
	ReasonUnreadWording ReasonCode = "unread_wording"
	// ReasonApprovalRequired means that no other reason applies, but nobody has approved the document yet.
	ReasonApprovalRequired ReasonCode = "approval_required"
	// ReasonDuplicate means that the document may be a duplicate of another one.
	ReasonDuplicate ReasonCode = "duplicate"
	// ReasonMissingInvoice means that a reminder refers to an invoice that was never received.
	ReasonMissingInvoice ReasonCode = "missing_invoice"
	// ReasonNewAccount means that a known supplier asks for payment to a bank account that it has not used before.
	ReasonNewAccount ReasonCode = "new_account"
	// ReasonExpiredAccount means that the supplier list marks the bank account as no longer valid.
	ReasonExpiredAccount ReasonCode = "expired_account"
	// ReasonRejectedAccount means that a reviewer has rejected another document as fraud because of the same bank account.
	ReasonRejectedAccount ReasonCode = "rejected_account"
	// ReasonBlockedSupplier means that the supplier list marks the supplier as blocked.
	ReasonBlockedSupplier ReasonCode = "blocked_supplier"
	// ReasonOtherCompany means that the invoice is addressed to none of the organisation's companies.
	ReasonOtherCompany ReasonCode = "other_company"
	// ReasonCancelled means that a stamp or note marks the document as cancelled or void.
	ReasonCancelled ReasonCode = "cancelled"
	// ReasonAdvancePayment means that the document requests an advance payment.
	ReasonAdvancePayment ReasonCode = "advance_payment"
	// ReasonFirstInvoice means that the supplier has no finished invoice, and [SupplierSettings] ask for a review.
	ReasonFirstInvoice ReasonCode = "first_invoice"
	// ReasonMissingTax means that the invoice has no tax, although all finished invoices of its supplier had.
	ReasonMissingTax ReasonCode = "missing_tax"
	// ReasonUnusualNumber means that the invoice number fits none of the supplier's number series.
	ReasonUnusualNumber ReasonCode = "unusual_number"
	// ReasonUnusualAmounts means that the totals or the amount due do not add up as on the supplier's finished invoices.
	ReasonUnusualAmounts ReasonCode = "unusual_amounts"
	// ReasonSecondApproval means that the amount requires two approvals, and fewer have been given.
	ReasonSecondApproval ReasonCode = "second_approval"
)

// reasonSeverity classifies what is at stake if a reason for review is overlooked.
type reasonSeverity uint8

const (
	severityControl reasonSeverity = iota // a payment control
	severityFraud                         // a payment control against paying the wrong party
	severityDoubt                         // a doubt about the extraction, or a pending approval
)

// reasonSpec defines one reason for review. The rows of its holds in holdSpecs define what clears it.
type reasonSpec struct {
	code      ReasonCode
	severity  reasonSeverity
	hold      HoldCode // the result of [ReasonCode.Hold], if it differs from code
	mandatory bool     // see [ReasonCode.IsMandatory]; implied if the hold is a question
	priority  int      // higher comes first, because its answer may make other reasons obsolete
	// evidence returns the Field and Value of the reason that a stored hold yields. It may be nil.
	evidence func(Result, ReviewHold) (field, value string)

	summary             string // see [ReasonCode.Summary]
	meaning, resolvedBy string // Markdown, for docs/reference/codes.md
}

// reasonSpecs defines all reasons for review. docs/develop/extending.md describes how to add one.
var reasonSpecs = []reasonSpec{
	{code: ReasonUnverifiedField, severity: severityDoubt,
		summary:    "The field “%s” was unverified.",
		meaning:    "a field required for automatic approval is unverified",
		resolvedBy: "a correction or an approval"},
	{code: ReasonMissingField, severity: severityDoubt,
		summary:    "No value was found for the field “%s”.",
		meaning:    "a field required for automatic approval has no value",
		resolvedBy: "a correction or an approval"},
	{code: ReasonUncertainType, severity: severityDoubt, priority: 2, evidence: typeEvidence,
		summary:    "The document type was uncertain.",
		meaning:    "the document type in `value` is uncertain",
		resolvedBy: "see [Holds](#holds)"},
	{code: ReasonPossibleSplit, severity: severityDoubt, priority: 1,
		summary:    "The file seemed to contain several documents.",
		meaning:    "the file may contain several documents",
		resolvedBy: "see [Holds](#holds)"},
	{code: ReasonWarning, severity: severityDoubt, evidence: textEvidence,
		summary:    "Extraction raised a warning:",
		meaning:    "a warning raised a hold; `value` quotes the warning",
		resolvedBy: "see [Holds](#holds)"},
	{code: ReasonLayoutChanged, severity: severityDoubt, evidence: changeEvidence,
		summary:    "The document differed from the approved documents in its layout, or had a watermark.",
		meaning:    "the document differs from the approved documents in its layout; `value` quotes the change",
		resolvedBy: "see [Holds](#holds)"},
	{code: ReasonUnreadWording, severity: severityDoubt, mandatory: true,
		summary:    "Nobody had read the wording of the invoice.",
		meaning:    "nobody has read the [wording](payment.md#unread-wording) of a payable invoice; `result.wording` has the lines",
		resolvedBy: "an approval of the opened invoice"},
	{code: ReasonApprovalRequired, severity: severityDoubt, hold: HoldReopened,
		summary:    "The document needed an approval.",
		meaning:    "no other reason applies: the document was reopened, or has a [hold](#holds) with this reason",
		resolvedBy: "an approval"},
	{code: ReasonDuplicate, severity: severityControl,
		summary:    "The document looked like a duplicate of an earlier document.",
		meaning:    "the document may be a duplicate",
		resolvedBy: "an answer"},
	{code: ReasonMissingInvoice, severity: severityControl,
		summary:    "A reminder referred to an invoice that was never received.",
		meaning:    "a reminder's invoice was never received",
		resolvedBy: "an answer"},
	{code: ReasonNewAccount, severity: severityFraud, hold: HoldUnconfirmedAccount,
		summary:    "The payment details were new for this supplier.",
		meaning:    "the bank account is new, or [other payment details](suppliers.md#other-payment-details) changed",
		resolvedBy: "an answer"},
	{code: ReasonExpiredAccount, severity: severityFraud,
		summary:    "The bank account was no longer valid according to your supplier list.",
		meaning:    "the bank account is no longer used",
		resolvedBy: "an answer"},
	{code: ReasonRejectedAccount, severity: severityFraud,
		summary:    "The bank account had been rejected as fraud.",
		meaning:    "the bank account was [rejected as fraud](../suppliers.md#accounts-rejected-as-fraud) on another document",
		resolvedBy: "a rejection, a corrected account, or reopening the other document"},
	{code: ReasonBlockedSupplier, severity: severityFraud, hold: HoldPaymentBlock, mandatory: true,
		summary:    "The supplier was blocked.",
		meaning:    "the supplier list blocks the supplier",
		resolvedBy: "an acknowledgement"},
	{code: ReasonOtherCompany, severity: severityControl, mandatory: true,
		summary:    "The invoice was addressed to none of your companies.",
		meaning:    "the invoice is addressed to none of your companies",
		resolvedBy: "an acknowledgement, which is [remembered](../suppliers.md#invoices-addressed-to-another-company), or a corrected buyer"},
	{code: ReasonCancelled, severity: severityControl, evidence: quoteEvidence,
		summary:    "The document was marked as cancelled.",
		meaning:    "the document is marked as cancelled; see below",
		resolvedBy: "an acknowledgement"},
	{code: ReasonAdvancePayment, severity: severityControl, evidence: quoteEvidence,
		summary:    "The document asked for an advance payment.",
		meaning:    "the document requests an advance payment; see below",
		resolvedBy: "an acknowledgement"},
	{code: ReasonFirstInvoice, severity: severityControl,
		summary:    "Your settings require a review of each supplier’s first invoice.",
		meaning:    "the supplier has no finished invoice, and [first invoices are reviewed](../suppliers.md#enter-your-company-and-suppliers)",
		resolvedBy: "an approval"},
	{code: ReasonMissingTax, severity: severityControl,
		summary:    "No tax was found, although the supplier’s earlier invoices had tax.",
		meaning:    "the invoice has no tax, unlike its [supplier's history](suppliers.md#history-checks)",
		resolvedBy: "an approval, or entering the value in `field`"},
	{code: ReasonUnusualNumber, severity: severityControl,
		summary:    "The invoice number did not fit the supplier’s earlier numbers.",
		meaning:    "the invoice number does not fit the [supplier's history](suppliers.md#history-checks)",
		resolvedBy: "an approval, or entering the value in `field`"},
	{code: ReasonUnusualAmounts, severity: severityControl,
		summary:    "The amounts did not add up as on the supplier’s earlier invoices.",
		meaning:    "the amounts do not add up as in the [supplier's history](suppliers.md#history-checks)",
		resolvedBy: "an approval, or entering the value in `field`"},
	{code: ReasonSecondApproval, severity: severityControl, mandatory: true,
		summary:    "The amount required two approvals.",
		meaning:    "the amount needs [two approvals](../review.md#two-person-approval)",
		resolvedBy: "approvals by two people"},
}

func typeEvidence(r Result, _ ReviewHold) (field, value string)   { return "", r.Type }
func textEvidence(_ Result, h ReviewHold) (field, value string)   { return "", h.Text }
func quoteEvidence(_ Result, h ReviewHold) (field, value string)  { return "", h.Quote }
func changeEvidence(_ Result, h ReviewHold) (field, value string) { return h.Field, h.Quote }

// spec returns the definition of c. An unknown code comes from a later release, and counts as a payment control.
func (c ReasonCode) spec() reasonSpec {
	for i := range reasonSpecs {
		if reasonSpecs[i].code == c {
			return reasonSpecs[i]
		}
	}
	return reasonSpec{code: c, severity: severityControl}
}

// ReasonCodes returns the codes of all reasons for review.
func ReasonCodes() []ReasonCode {
	codes := make([]ReasonCode, len(reasonSpecs))
	for i, spec := range reasonSpecs {
		codes[i] = spec.code
	}
	return codes
}

// IsControl reports whether the reason for review is a payment control, such as a suspected duplicate or a new
// bank account. It returns false for doubts about the extraction, such as a missing field, and for a pending
// approval.
func (c ReasonCode) IsControl() bool { return c.spec().severity != severityDoubt }

// IsFraudRisk reports whether the reason may mean that a payment would go to the wrong party.
func (c ReasonCode) IsFraudRisk() bool { return c.spec().severity == severityFraud }

// IsMandatory reports whether the reason always keeps a document in review, even if its type is never reviewed.
func (c ReasonCode) IsMandatory() bool { return c.spec().mandatory || c.Hold().IsQuestion() }

// Hold returns the code of the hold behind a review reason that no hold of the document's result explains.
func (c ReasonCode) Hold() HoldCode { return cmp.Or(c.spec().hold, HoldCode(c)) }

// Summary returns the English sentence with which reports explain why a document waited, or "" for an unknown code.
// A %s in the sentence stands for the title of the reason's field.
func (c ReasonCode) Summary() string { return c.spec().summary }
