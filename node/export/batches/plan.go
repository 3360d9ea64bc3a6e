package batches

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/export/datev"
	"github.com/recto-edge/recto/node/export/templates"
)

// pageSize is the number of records held in memory at a time.
const pageSize = 200

// history is what the earlier batches of one format contain.
type history struct {
	// exported holds the latest export of each document.
	exported map[doc.ID]lastExport
	// replaced holds the invoices in place of which a correction was exported.
	replaced map[doc.ID]bool
	// reported holds the latest change of each document that a batch has reported.
	reported map[doc.ID]reportedChange
}

// lastExport is a document in the latest batch that contains it.
type lastExport struct {
	member
	batch int
}

// historyFor returns the history of the requested format or template. It fails if only new invoices are requested but the
// contents of an earlier batch are unknown.
func historyFor(req accounting.BatchRequest, template *templateState, all []storedBatch) (history, error) {
	h := history{map[doc.ID]lastExport{}, map[doc.ID]bool{}, map[doc.ID]reportedChange{}}
	for _, b := range all {
		if !template.sharesMarks(req.Format, b.Batch) {
			continue
		}
		if b.lost != nil && !req.All {
			return h, b.lost
		}
		for _, m := range b.Members {
			h.exported[m.ID] = lastExport{m, b.Number}
		}
		for _, id := range b.replacedIDs() {
			h.replaced[id] = true
		}
		for _, c := range b.Reported {
			h.reported[c.ID] = c
		}
	}
	return h, nil
}

// plan is a batch that has not been stored yet.
type plan struct {
	accounting.BatchPreview
	manifest manifest
	number   int
	planner  *datev.Planner
	format   doc.ExportFormat
	template *templateState // nil without a template
	// candidates holds the invoices that were offered to the planner, and described their descriptions.
	candidates []candidate
	described  []accounting.Invoice
}

// Preview returns what Create would export for the same arguments, and stores nothing. Errors: Invalid, TooLarge.
func (s *Service) Preview(ctx context.Context, q doc.Query, req accounting.BatchRequest) (accounting.BatchPreview, error) {
	p, err := s.newPlan(ctx, q, req, false)
	if err != nil {
		return accounting.BatchPreview{}, err
	}
	return p.BatchPreview, nil
}

// newPlan plans the next batch from the invoices that match q, in any state. persistent is set if the plan is to be
// stored.
func (s *Service) newPlan(ctx context.Context, q doc.Query, req accounting.BatchRequest, persistent bool) (*plan, error) {
	template, err := s.openTemplate(ctx, &req)
	if err != nil {
		return nil, err
	}
	for {
		// Leaving out an invoice can change the decision about a related one, so the plan is then made again.
		p, err := s.planOnce(ctx, q, req, template, persistent)
		if err != nil || template.admitAll(p.manifest.Members) {
			return p, err
		}
	}
}

// planOnce plans a batch without the invoices that template has refused so far.
func (s *Service) planOnce(ctx context.Context, q doc.Query, req accounting.BatchRequest, template *templateState, persistent bool) (*plan, error) {
	planner, err := s.newPlanner(q, req)
	if err != nil {
		return nil, err
	}
	all, err := s.ledger.load(ctx)
	if err != nil {
		return nil, err
	}
	past, err := historyFor(req, template, all)
	if err != nil {
		return nil, err
	}
	booked, err := s.newBookings(ctx, req, all, past, persistent)
	if err != nil {
		return nil, err
	}
	p := &plan{number: 1, planner: planner, format: req.Format, template: template}
	p.manifest.Identities = &identitySet{KeyID: booked.keyID, Documents: map[doc.ID]storedIdentity{}}
	p.Invoices, p.Omitted, p.Changes = []accounting.Invoice{}, []accounting.Omission{}, []accounting.Change{}
	if len(all) > 0 {
		p.number = all[len(all)-1].Number + 1
	}
	if err := s.offerInvoices(ctx, p, q, req.All, past, booked); err != nil {
		return nil, err
	}
	if !req.All {
		if err := s.markRepeated(ctx, p, past, booked); err != nil {
			return nil, err
		}
	}
	p.applyTemplate()
	p.decide(req.Format)
	return p, nil
}

// newBookings returns empty bookings with the stored identities of the batches all.
func (s *Service) newBookings(ctx context.Context, req accounting.BatchRequest, all []storedBatch, past history, persistent bool) (*bookings, error) {
	sets, lost, err := s.ledger.identitySets(ctx, all)
	if err != nil {
		return nil, err
	}
	if lost != nil && !req.All && len(past.exported) > 0 {
		return nil, lost
	}
	x, err := s.newIdentifier(ctx, persistent) // after the sets, so that it has all their keys
	return &bookings{identifier: x, stored: mergeSets(sets), exported: past.exported}, err
}

// offerInvoices passes the invoices that match q, and all exported ones, to the planner. Unless repeat is set, it
// enters the exported ones in booked.
func (s *Service) offerInvoices(ctx context.Context, p *plan, q doc.Query, repeat bool, past history, booked *bookings) error {
	unselected := maps.Clone(past.exported)
	q.Type, q.State = doc.TypeBooked, ""
	err := forEach(ctx, s.cfg.Documents, q, func(r doc.Record) error {
		last, exported := past.exported[r.ID]
		if exported {
			delete(unselected, r.ID)
			p.AlreadyExported++
			p.noteChange(past, last, r, templates.Describe(r))
		}
		if exported && !repeat {
			p.planner.AddExported(r, true)
			return booked.add(ctx, last.member, r)
		}
		if r.Listed() == doc.StateErased || r.Channel == sample.Channel {
			return nil
		}
		c, err := booked.newCandidate(ctx, r)
		if err != nil {
			return err
		}
		p.candidates, p.described = append(p.candidates, c), append(p.described, templates.Describe(r))
		p.template.offer(r)
		return p.planner.Add(r, c.identity.Hashes, past.replaced[r.ID] && !repeat)
	})
	if err != nil {
		return err
	}
	for _, id := range slices.Sorted(maps.Keys(unselected)) {
		r, invoice, err := s.lookUp(ctx, id)
		if err != nil {
			return err
		}
		p.noteChange(past, unselected[id], r, invoice)
		r.ID = id // the record may be missing
		p.planner.AddExported(r, false)
		if !repeat {
			if err := booked.add(ctx, unselected[id].member, r); err != nil {
				return err
			}
		}
	}
	return nil
}

// markRepeated leaves out the candidates that an earlier batch has booked or replaced as another document.
func (s *Service) markRepeated(ctx context.Context, p *plan, past history, booked *bookings) error {
	for _, id := range slices.Sorted(maps.Keys(past.replaced)) {
		r, err := booked.get(ctx, id)
		if err == nil {
			err = booked.add(ctx, member{ID: id}, r)
		}
		if err != nil {
			return err
		}
	}
	for i, c := range p.candidates {
		id, err := booked.findOriginal(ctx, c)
		if err != nil {
			return err
		}
		if id == "" {
			continue
		}
		_, original, err := s.lookUp(ctx, id)
		if err != nil {
			return err
		}
		p.candidates[i].original = original.ID // empty outside the caller's access scope
		p.planner.MarkRepeated(i)
	}
	return nil
}

// newPlanner validates a request and returns the planner for its format.
func (s *Service) newPlanner(q doc.Query, req accounting.BatchRequest) (*datev.Planner, error) {
	switch {
	case req.Format == accounting.FormatDatev && req.Datev != nil:
		return datev.NewPlanner(q.ByFacts, req.Datev)
	case req.Format == accounting.FormatDatev:
		settings, err := datev.Settings{State: s.cfg.State, MasterData: s.cfg.MasterData}.Load()
		if err != nil {
			return nil, err
		}
		if settings.Consultant == 0 {
			return nil, doc.Errorf(doc.Invalid, "no DATEV settings are stored: enter them on the DATEV page, or pass them with the request (--datev FILE)")
		}
		date, err := time.Parse(time.DateOnly, cmp.Or(q.IssuedFrom, q.IssuedTo))
		if err != nil { // no period, or an invalid one that the planner reports
			date = time.Now()
		}
		settings = datev.ForFinancialYear(settings, date)
		return datev.NewPlanner(q.ByFacts, &settings)
	case !slices.Contains(doc.ExportFormats, req.Format):
		return nil, doc.Errorf(doc.Invalid, "unknown format %q: use datev, csv, xlsx, jsonl or parquet", req.Format)
	case req.Datev != nil:
		return nil, doc.Errorf(doc.Invalid, "DATEV settings do not apply to the format %s: omit them, or use the format datev", req.Format)
	}
	return datev.NewPlanner(q.ByFacts, nil)
}

// noteChange adds a warning if the record r differs from its last export in a way that no batch has reported.
func (p *plan) noteChange(past history, last lastExport, r doc.Record, invoice accounting.Invoice) {
	c := reportedChange{ID: last.ID, Batch: last.batch, Kind: last.changeIn(r)}
	if c.Kind == accounting.Changed {
		c.Fingerprint = fingerprint(r.Result)
	}
	earlier, wasReported := past.reported[c.ID]
	if c.Kind == "" && wasReported && earlier.Batch == c.Batch {
		c.Kind = accounting.Restored // the bookkeeper may have acted on the earlier warning
	}
	if c.Kind != "" && c != earlier {
		p.manifest.Reported = append(p.manifest.Reported, c)
		p.Changes = append(p.Changes, accounting.Change{Invoice: invoice, Batch: c.Batch, Kind: c.Kind})
	}
}

// decide divides the candidates into members and omissions.
func (p *plan) decide(format doc.ExportFormat) {
	digest := sha256.New()
	digest.Write(p.template.encoded())
	for i, reason := range p.planner.Decide() {
		c, invoice := p.candidates[i], p.described[i]
		m := c.member
		if reason == "" || reason == datev.Replaced {
			p.manifest.Identities.Documents[m.ID] = c.identity
		}
		if reason != "" {
			refusal := p.template.explain(m.ID, reason)
			omission := refusal.Omission(invoice)
			if reason == datev.OriginalExported {
				omission.Original = c.original
			}
			p.manifest.Omitted, p.Omitted = append(p.manifest.Omitted, omitted{m.ID, reason, refusal.Column}), append(p.Omitted, omission)
			continue
		}
		if format == accounting.FormatDatev {
			invoice.Currency = "EUR" // also if the invoice states none
		}
		p.manifest.Members, p.Invoices = append(p.manifest.Members, m), append(p.Invoices, invoice)
		digest.Write([]byte(string(m.ID) + m.Fingerprint))
	}
	for _, c := range p.manifest.Reported { // a batch must not dismiss a warning that its preview lacked
		digest.Write([]byte(string(c.ID) + string(c.Kind) + c.Fingerprint))
	}
	p.Totals, p.Digest = sumByCurrency(p.Invoices), hex.EncodeToString(digest.Sum(nil)[:12])
}

// forEach calls fn for each document that matches q, in ID order.
func forEach(ctx context.Context, docs export.Documents, q doc.Query, fn func(doc.Record) error) error {
	for after, more := doc.ID(""), true; more; more = after != "" {
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		found, last, err := docs.Select(ctx, q, after, pageSize)
		if err != nil {
			return err
		}
		for _, r := range found {
			if err := fn(r); err != nil {
				return err
			}
		}
		after = last
	}
	return nil
}
