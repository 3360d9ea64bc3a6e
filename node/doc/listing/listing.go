// Package listing defines the document lists that people work with: the status under which a document is listed,
// the sort orders of the columns, and totals by currency. The index in package cache answers its queries.
package listing

import (
	"cmp"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/invoicekind"
	"github.com/recto-edge/recto/node/doc/lifecycle"
)

// Status is the state of a document as people see it. It is a doc.State, or one of the constants below, which
// refine a state.
type Status string

const (
	// Duplicate is a failed document that was rejected because it had been received before.
	Duplicate Status = "duplicate"
	// Rejected is a failed document that was rejected for any other reason.
	Rejected Status = "rejected"
	// Container is a finished email, archive or split file whose parts are separate documents.
	Container Status = "container"
	// Replaced is a former document whose pages an edit has given to other documents. Its state is failed.
	Replaced = Status(doc.AsReplaced)
)

// The backlogs. A query may select them like a status, but their documents have several states.
const (
	Unprocessed   Status = "unprocessed"
	AwaitingModel Status = "awaiting_model"
)

var backlogStates = map[Status][]doc.State{
	Unprocessed:   {doc.StateReceived, doc.StateQueued, doc.StateReading},
	AwaitingModel: {doc.StateReading, doc.StateHeld, doc.StateReview},
}

// BacklogStates returns the states that the documents of the backlog s may have, or nil if s is not a backlog.
func (s Status) BacklogStates() []doc.State { return backlogStates[s] }

// Statuses lists the statuses in the order in which a filter offers them.
var Statuses = []Status{
	Status(doc.StateReview), Status(doc.StateDone), Duplicate, Rejected, Status(doc.StateFailed), Status(doc.StateHeld),
	Unprocessed, AwaitingModel,
	Status(doc.StateReading), Status(doc.StateQueued), Status(doc.StateReceived), Container, Replaced, Status(doc.StateErased),
}

// CountedStates lists the keys of doc.Overview.ByState.
var CountedStates = append(slices.Clone(doc.States), doc.State(Replaced))

// StatusOf returns the status of a document.
func StatusOf(r doc.Record) Status {
	switch role := lifecycle.RoleOf(r); {
	case role == doc.AsReplaced:
		return Replaced
	case role == doc.AsContainer && r.State == doc.StateDone:
		return Container
	case lifecycle.ProgressOf(r) != lifecycle.Rejected:
		return Status(r.State)
	case r.Reason.AsRejection().Code == doc.RejectedDuplicate:
		return Duplicate
	}
	return Rejected
}

// refinedStates maps each status that is not a state to the state that it refines.
var refinedStates = map[Status]doc.State{Duplicate: doc.StateFailed, Rejected: doc.StateFailed, Replaced: doc.StateFailed, Container: doc.StateDone}

// State returns the state of the documents that have this status.
func (s Status) State() doc.State { return cmp.Or(refinedStates[s], doc.State(s)) }

// Hidden reports whether lists leave out documents of this status, unless a query asks for the status or finds the
// documents by text or tag.
func (s Status) Hidden() bool { return s == Container || s == Replaced || s == Status(doc.StateErased) }

// Details holds what lists and reports need to know about a document besides its doc.Summary.
type Details struct {
	Status Status `json:"status"`
	// Payable is the amount that the document adds to totals, negative for a credit note. It is empty if the
	// document requests no payment, is a duplicate, was rejected or has failed.
	Payable string `json:"payable,omitempty"`
	// AmountDue is the part of Payable that the document states as still due, such as 0.00 on a paid invoice. It is
	// empty if all of Payable is due.
	AmountDue string `json:"amount_due,omitempty"`
	// Requested is the open amount of a notice, such as a pro forma invoice. It adds to no totals.
	Requested string `json:"requested,omitempty"`
	// ProForma reports that the document is a notice whose kind is a pro forma invoice.
	ProForma bool `json:"pro_forma,omitempty"`
	// Corrections is the number of fields that reviewers changed, entered or cleared.
	Corrections int `json:"corrections,omitempty"`
	// Answered reports that a reviewer decided on a suspected duplicate or an unknown bank account.
	Answered bool `json:"answered,omitempty"`
	// Rejection is the stored rejection of the document, without the note.
	Rejection doc.Rejection `json:"rejection,omitzero"`
	// AwaitsModel reports that the document is in the queue for model requests.
	AwaitsModel bool `json:"awaits_model,omitempty"`
	// MissedModel reports that the document needed a model, but went on without its answer.
	MissedModel bool `json:"missed_model,omitempty"`
	Effort
}

// DetailsOf returns the details of a document.
func DetailsOf(r doc.Record) Details {
	d := Details{Status: StatusOf(r), Corrections: countCorrections(r), Effort: effortOf(r.Result)}
	d.AwaitsModel = r.AwaitsModel()
	d.MissedModel = r.Result != nil && (r.Result.HasWarning(doc.WarnLLMFailed) || r.Result.HasWarning(doc.WarnLLMReleased))
	d.Answered = r.Paid != nil || slices.ContainsFunc(r.Twins, func(t doc.Duplicate) bool { return t.Answer != "" && t.Answer != doc.TwinBeside })
	if lifecycle.CountsInTotals(r) {
		d.Payable = invoicekind.SignedTotal(r.Result)
		d.AmountDue = reducedAmountDue(r.Result, d.Payable)
	}
	if r.Result != nil && r.Result.Type == doc.TypeNotice {
		d.ProForma = slices.Contains(r.Result.Values("paper"), "pro forma invoice")
		if f := r.Result.Field(doc.FieldOpenAmount); f != nil && doc.IsDecimal(f.Value) {
			d.Requested = f.Value
		}
	}
	if r.Reason != nil {
		d.Rejection = doc.Rejection{Code: r.Reason.Rejection.Code, Document: r.Reason.Rejection.Document}
	}
	return d
}

// countCorrections returns the number of fields of r that reviewers changed, entered or cleared. A table counts
// as one field.
func countCorrections(r doc.Record) int {
	if r.Review == nil || r.Result == nil {
		return 0
	}
	corrected := map[string]bool{}
	for _, f := range r.Result.Fields {
		if f.Source == doc.FromPerson {
			corrected[f.Name] = true
		}
	}
	for _, extracted := range r.Review.Read {
		if label, checked := r.Review.Labels[extracted.Field]; checked && label == "" && extracted.Value != "" {
			corrected[extracted.Field] = true
		}
	}
	return len(corrected)
}

// Entry is one document in a list.
type Entry struct {
	doc.Summary
	Details
}

// ReferencedDocument returns the document that caused the rejection of e, such as the original of a duplicate, or ""
// if there is none.
func (e Entry) ReferencedDocument() doc.ID {
	if e.Status != Duplicate && e.Status != Rejected {
		return ""
	}
	return e.Rejection.Document
}

// Query selects one page of a list.
type Query struct {
	// Filter selects the documents. Its State, Order, Cursor, Limit and CountTo are ignored.
	Filter doc.Query
	Status Status // empty: any that is not hidden
	// IDs, if not nil, limits the list to these documents. The zero Sort keeps their order.
	IDs           []doc.ID
	Sort          Sort // the zero value lists the newest first
	Offset, Limit int
}

// Selection selects the documents that a report counts. They are visited newest first or, if DueFrom is set, by due
// date.
type Selection struct {
	State   doc.State        // empty: any
	Role    doc.DocumentRole // as in doc.Query
	Type    string           // empty: any
	Since   time.Time        // received then or later; zero: any
	Until   time.Time        // received before; zero: any
	DueFrom string           // due on this date or later, such as 2026-11-23; empty: with or without a due date
}

// MaxTotalled is the largest number of matching documents that a list counts and adds up.
const MaxTotalled = 10_000

// Page is the result of a Query.
type Page struct {
	Entries []Entry
	HasNext bool // another page follows
	// Matched is the number of matching documents. If More is set, counting stopped there and more match.
	Matched int
	More    bool
	// Totals covers all matching documents. If more than MaxTotalled match, it covers only Entries, and
	// PageTotals is set.
	Totals     []Total
	PageTotals bool
	// Unindexed is the number of older documents whose page text cannot be searched yet.
	Unindexed int
}
