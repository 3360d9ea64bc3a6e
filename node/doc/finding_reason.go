package doc

import "cmp"

// ReasonCode identifies why a document waits for review. Codes are stable, and are described in docs/reference/codes.md.
// Clients must accept codes that they do not know.
type ReasonCode string

// reasonSeverity classifies what is at stake if a reason for review is overlooked.
type reasonSeverity uint8

const (
	severityControl reasonSeverity = iota // a payment control
	severityFraud                         // a payment control against paying the wrong party
	severityDoubt                         // a doubt about the extraction, or a pending approval
)

// reasonSpec defines a finding as a reason for review. The holds that yield the reason define what clears it.
type reasonSpec struct {
	severity  reasonSeverity
	hold      HoldCode // the result of [ReasonCode.Hold], if it is not the finding's own hold
	mandatory bool     // see [ReasonCode.IsMandatory]; implied if the hold is a question
	withdraws bool     // see [ReasonCode.WithdrawsPayment]
	priority  int      // higher comes first, because its answer may make other reasons obsolete
	// evidence returns the Field and Value of the reason that a stored hold yields. It may be nil.
	evidence func(Result, ReviewHold) (field, value string)

	title, advice, summary string // see the methods of ReasonCode
}

func typeEvidence(r Result, _ ReviewHold) (field, value string)   { return "", r.Type }
func textEvidence(_ Result, h ReviewHold) (field, value string)   { return "", h.Text }
func quoteEvidence(_ Result, h ReviewHold) (field, value string)  { return "", h.Quote }
func changeEvidence(_ Result, h ReviewHold) (field, value string) { return h.Field, h.Quote }

// unknownReason stands for a code that this version does not know. It counts as a payment control.
var unknownReason = &reasonSpec{severity: severityControl}

func (c ReasonCode) spec() *reasonSpec {
	return cmp.Or(findings.byCode[string(c)].reason, unknownReason)
}

// IsControl reports whether the reason for review is a payment control, such as a suspected duplicate or a new
// bank account. It returns false for doubts about the extraction, such as a missing field, and for a pending
// approval.
func (c ReasonCode) IsControl() bool { return c.spec().severity != severityDoubt }

// IsFraudRisk reports whether the reason may mean that a payment would go to the wrong party.
func (c ReasonCode) IsFraudRisk() bool { return c.spec().severity == severityFraud }

// IsMandatory reports whether the reason always keeps a document in review, even if its type is never reviewed.
func (c ReasonCode) IsMandatory() bool { return c.spec().mandatory || c.Hold().IsQuestion() }

// WithdrawsPayment reports whether the reason also withdraws the amount to pay of an invoice that is already finished.
func (c ReasonCode) WithdrawsPayment() bool { return c.spec().withdraws }

// Hold returns the code of the hold behind a review reason that no hold of the document's result explains.
func (c ReasonCode) Hold() HoldCode { return cmp.Or(c.spec().hold, HoldCode(c)) }

// Title returns the English name of the reason, or "" for an unknown code.
func (c ReasonCode) Title() string { return c.spec().title }

// Advice returns the English text with which the review screen explains a payment control, or "". A %s in the text
// stands for the reason's value.
func (c ReasonCode) Advice() string { return c.spec().advice }

// Summary returns the English sentence with which reports explain why a document waited, or "" for an unknown code.
// A %s in the sentence stands for the title of the reason's field.
func (c ReasonCode) Summary() string { return c.spec().summary }
