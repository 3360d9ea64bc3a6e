package booking

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/result/identity"
)

// Format adds the rules of a file format to a Planner.
type Format interface {
	// Prepare is called for each entry with its document. It may leave out the entry, and set its Supplier.
	Prepare(e *Entry, r doc.Record)
	// Check is called once with the entries that the export selects, before they are compared with each other.
	Check(selection []*Entry)
	// Group returns all that Check uses of the prepared entry e to judge other entries. Check must judge them alike if the
	// selection has only the first and the last entry of a group.
	Group(e *Entry) string
}

// Planner decides which documents an export contains, taking into account those of earlier batches. It leaves out what
// is not owed or would count twice, and keeps only a summary of each document. The zero value is ready to use.
type Planner struct {
	// Period restricts the documents that are booked. With a Format, it may only have dates.
	Period doc.ByFacts
	// Format may be nil.
	Format Format
	// KeepsUnchecked includes the invoices that have finished without payment checks. They have no amount to pay.
	KeepsUnchecked bool

	// candidates are the documents that may go into the export, and exported those of earlier batches.
	candidates, exported []*Entry
	// alongside holds the exported invoices that the filters select, as if they were candidates.
	alongside []*Entry
}

func (p *Planner) newEntry(r doc.Record) *Entry {
	e := newEntry(r)
	if p.Format != nil {
		p.Format.Prepare(e, r)
	}
	return e
}

// Add offers a document for the export. id is its identity, under the same key for all documents. replaced reports
// whether an earlier batch contains a correction in its place. The entry's reason is final after Decide.
func (p *Planner) Add(r doc.Record, id identity.Identity, replaced bool) *Entry {
	e := p.newEntry(r)
	e.identity = id
	switch withheld := WhyWithheld(r); {
	case e.IsVoid():
	case replaced:
		e.Why, e.replacedEarlier = Replaced, true
	case withheld == Waiting:
		e.Why = Waiting
	case !p.Period.Match(r.Result.Facts()):
		e.Why = OutsideYear
	case withheld == PaymentUnchecked && p.KeepsUnchecked:
	case withheld != "":
		e.LeaveOut(withheld)
	}
	p.candidates = append(p.candidates, e)
	return e
}

// AddExported records a document that an earlier batch contains and this batch does not repeat. selected reports
// whether the batch's filters match the document.
func (p *Planner) AddExported(r doc.Record, selected bool) {
	e := p.newEntry(r)
	exported := *e
	exported.exported, exported.Why = true, ""
	p.exported = append(p.exported, &exported)
	if selected && p.Period.Match(r.Result.Facts()) {
		p.alongside = append(p.alongside, e)
	}
}

// Decide compares the documents with each other, and returns the entries of those passed to Add, in the same order. Call
// it once.
func (p *Planner) Decide() []*Entry {
	ready := slices.DeleteFunc(slices.Clone(p.candidates), func(e *Entry) bool { return e.Why == Waiting || e.Why == OutsideYear })
	if p.Format != nil {
		// A format judges the whole selection, however it is split into batches. It comes first, so that only a correction
		// that is booked replaces an invoice.
		p.Format.Check(slices.Concat(ready, p.alongside))
	}
	checkRelatedInvoices(slices.Concat(p.exported, ready))
	return p.candidates
}
