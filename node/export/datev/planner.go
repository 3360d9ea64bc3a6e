package datev

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/identity"
)

// Planner decides which invoices a numbered batch contains, taking into account those of earlier batches. It keeps
// only a summary of each invoice.
type Planner struct {
	batch batch
	// period is the part of the financial year that the batch covers.
	period doc.ByFacts
	// candidates are the invoices that may go into the batch, and exported those of earlier batches.
	candidates, exported []*entry
	// alongside holds copies of the exported invoices that the batch's filters select.
	alongside []*entry
}

// NewPlanner returns a planner for the invoices of a period. If settings is nil, the batch is not a DATEV file: the
// planner then leaves out what is not owed or would count twice, but checks no accounts, taxes or companies.
func NewPlanner(period doc.ByFacts, settings *doc.Datev) (*Planner, error) {
	p := &Planner{batch: batch{withoutBookings: settings == nil}}
	if settings == nil {
		return p, period.Validate()
	}
	p.batch.set = *settings
	q := doc.Query{ByFacts: period}
	err := p.batch.prepare(&q)
	p.period = doc.ByFacts{IssuedFrom: q.IssuedFrom, IssuedTo: q.IssuedTo}
	return p, err
}

// Add offers an invoice for the batch. id is its identity, under the same key for all invoices. replaced reports
// whether an earlier batch contains a correction in its place. Errors: TooLarge.
func (p *Planner) Add(r doc.Record, id identity.Identity, replaced bool) error {
	e := p.batch.newEntry(r)
	e.identity = id
	switch {
	case e.isVoid():
	case replaced:
		e.why, e.replacedEarlier = Replaced, true
	case r.State != doc.StateDone && e.why != SuspectedDuplicate:
		e.why = Waiting
	case !p.period.Match(e.facts):
		e.why = OutsideYear
	}
	p.candidates = append(p.candidates, e)
	if e.why == "" {
		p.batch.rows += len(e.rows)
	}
	if p.batch.rows > maxBookings {
		return errTooManyBookings
	}
	return nil
}

// AddExported records an invoice that an earlier batch contains and this batch does not repeat. selected reports
// whether the batch's filters match the invoice.
func (p *Planner) AddExported(r doc.Record, selected bool) {
	e := p.batch.newEntry(r)
	if selected && p.period.Match(e.facts) {
		duplicate := *e
		p.alongside = append(p.alongside, &duplicate)
	}
	e.exported, e.why, e.rows = true, "", nil
	p.exported = append(p.exported, e)
}

// MarkRepeated leaves out an invoice because an earlier batch contains it as another document. i counts the calls of
// Add from 0.
func (p *Planner) MarkRepeated(i int) { p.candidates[i].leaveOut(OriginalExported) }

// Decide returns the reason why each invoice passed to Add is left out, in the same order. The reason is empty for
// the invoices that the batch contains.
func (p *Planner) Decide() []Reason {
	ready := slices.DeleteFunc(slices.Clone(p.candidates), func(e *entry) bool { return e.why == Waiting || e.why == OutsideYear })
	// The company and the accounts' tax rates are inferred from the whole selection, however it is split into batches.
	selection := slices.Concat(ready, p.alongside)
	if !p.batch.withoutBookings {
		checkCompanies(selection, p.batch.set.Company)
	}
	checkAutomaticAccounts(selection, p.batch.set.Digits) // first, so that only a correction that is booked replaces an invoice
	checkRelatedInvoices(slices.Concat(p.exported, ready))
	reasons := make([]Reason, len(p.candidates))
	for i, e := range p.candidates {
		reasons[i] = e.why
	}
	return reasons
}

// File returns the DATEV file. Call it once, after Decide.
func (p *Planner) File() []byte {
	for _, e := range p.candidates {
		if e.why != "" {
			continue
		}
		for _, row := range e.rows {
			p.batch.writeBooking(row)
		}
	}
	return p.batch.out.Bytes()
}
