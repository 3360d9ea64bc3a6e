package doc

import (
	"cmp"
	"slices"
)

// HoldCode identifies a kind of [ReviewHold]. Codes are stable, and are described in docs/reference/codes.md. Clients
// must accept codes that they do not know.
type HoldCode string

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
	// ClearedByPaymentsOff means that the hold is a payment question, and the organisation paid nothing.
	ClearedByPaymentsOff Clearance = "payments_off"
)

// holdClass groups the holds that the review screen and the API present in the same way.
type holdClass uint8

const (
	classOther    holdClass = iota
	classQuestion           // has several answers and a route of its own; the duplicate and supplier checks evaluate them
	classAnomaly            // a difference from the supplier's finished invoices
)

// clearances is a set of the events that clear a hold, besides the answer to its question.
type clearances uint8

const (
	byCorrection clearances = 1 << iota
	byApproval
	bySecondReader
	byBulkApproval // only for holds that say nothing about the content of the document
	byTypeChange   // only for questions about the type, and about the fields or settings of the former type
)

var clearanceBits = map[Clearance]clearances{
	ClearedByCorrection: byCorrection, ClearedByApproval: byApproval, ClearedBySecondReader: bySecondReader,
	ClearedByBulkApproval: byBulkApproval, ClearedByTypeChange: byTypeChange,
}

// holdSpec defines a finding as a hold.
type holdSpec struct {
	reason  ReasonCode // the review reason that the hold yields; by default the finding's own reason
	impact  Impact     // on the verdict, while the hold is open; by default ImpactDoubt
	derived bool       // a node derives the hold; no result stores it
	class   holdClass

	// An event that clearedBy lacks leaves the hold open. answer reports whether a record has the answer to its question.
	clearedBy clearances
	answer    func(Record, ReviewHold) bool

	deferrable bool   // a type may deliver the document at once, and have the hold reviewed afterwards
	lasting    bool   // all warnings that raise the hold count as having TraitLasting
	sentence   string // what to check; a hold that a warning raises has the warning's text instead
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

// unknownHold stands for a code that this version does not know. Only an approval of the opened document clears it.
var unknownHold = &holdSpec{reason: ReasonWarning, clearedBy: byApproval}

func (c HoldCode) spec() *holdSpec { return cmp.Or(findings.byCode[string(c)].hold, unknownHold) }

// Reason returns the review reason that a hold with this code yields.
func (c HoldCode) Reason() ReasonCode { return cmp.Or(c.spec().reason, ReasonCode(c)) }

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
// raised h.
func (h ReviewHold) IsClearedBy(event Clearance) bool {
	return h.Code.IsClearedBy(event) || event == ClearedByTypeChange && h.Warning.Has(TraitTypeSpecific) && h.Warning.Hold() == h.Code
}

// IsClearedBy reports whether the given event can clear every hold with this code.
func (c HoldCode) IsClearedBy(event Clearance) bool {
	if event == ClearedByAnswer {
		return c.spec().answer != nil || c.IsQuestion()
	}
	return c.spec().clearedBy&clearanceBits[event] != 0
}
