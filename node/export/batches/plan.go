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
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/export/datev"
	"github.com/recto-edge/recto/node/export/templates"
	"github.com/recto-edge/recto/node/result/booking"
	"github.com/recto-edge/recto/node/sys/english"
)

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

// historyFor returns the history of a document type in the requested format or template. It fails if only new documents are
// requested but the contents of an earlier batch are unknown.
func historyFor(docType string, req accounting.BatchRequest, template *templateState, all []storedBatch) (history, error) {
	members := 0
	for _, b := range all {
		members += len(b.Members)
	}
	h := history{make(map[doc.ID]lastExport, members), map[doc.ID]bool{}, map[doc.ID]reportedChange{}}
	for _, b := range all {
		if TypeOf(b.Batch) != docType || !template.sharesMarks(req.Format, b.Batch) {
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
	planner  *booking.Planner
	datev    *datev.Writer // nil for other formats
	file     []byte        // of a DATEV batch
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

// newPlan plans the next batch from the documents that match q, in any state. Their type is that of q, or else that of the
// template, or else invoice. persistent is set if the plan is to be stored.
func (s *Service) newPlan(ctx context.Context, q doc.Query, req accounting.BatchRequest, persistent bool) (*plan, error) {
	template, err := s.openTemplate(ctx, &q, &req)
	if err != nil {
		return nil, err
	}
	q.Type, q.State = cmp.Or(q.Type, doc.TypeBooked), ""
	if err := checkScope(ctx, q.Type); err != nil {
		return nil, err
	}
	if err := s.cfg.Payments.CheckPays(); err != nil && isPosted(req, template) {
		return nil, err
	}
	if _, err := s.cfg.Types.Get(ctx, q.Type); err != nil {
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

// isPosted reports whether accounting software posts the batch that req asks for. template may be nil.
func isPosted(req accounting.BatchRequest, template *templateState) bool {
	return req.Format == accounting.FormatDatev || template != nil && templates.HasBillLines(template.renderer.Template)
}

// beginPlan returns a plan without documents, and what earlier batches have exported.
func (s *Service) beginPlan(ctx context.Context, q doc.Query, req accounting.BatchRequest, template *templateState, persistent bool) (
	p *plan, past history, booked *bookings, err error,
) {
	writer, err := s.newDatevWriter(q, req)
	if err != nil {
		return nil, past, nil, err
	}
	all, err := s.ledger.load(ctx)
	if err != nil {
		return nil, past, nil, err
	}
	if past, err = historyFor(q.Type, req, template, all); err != nil {
		return nil, past, nil, err
	}
	if booked, err = s.newBookings(ctx, req, all, past, persistent); err != nil {
		return nil, past, nil, err
	}
	p = &plan{number: 1, planner: &booking.Planner{Period: q.ByFacts}, datev: writer, format: req.Format, template: template}
	if q.Type != doc.TypeBooked {
		p.Type = q.Type
	}
	if writer != nil {
		p.planner = writer.NewPlanner()
	}
	if len(all) > 0 {
		p.number = all[len(all)-1].Number + 1
	}
	return p, past, booked, nil
}

// planOnce plans a batch without the invoices that template has refused so far.
func (s *Service) planOnce(ctx context.Context, q doc.Query, req accounting.BatchRequest, template *templateState, persistent bool) (*plan, error) {
	p, past, booked, err := s.beginPlan(ctx, q, req, template, persistent)
	if err != nil {
		return nil, err
	}
	p.manifest.Booked = isPosted(req, template)
	// Where the organisation pays, an unchecked invoice waits for a later batch, which can have its amount to pay.
	p.planner.KeepsUnchecked = !p.manifest.Booked && !s.cfg.Payments.Pays()
	p.manifest.Identities = &identitySet{KeyID: booked.keyID, Documents: map[doc.ID]storedIdentity{}}
	p.Invoices, p.Omitted, p.Changes = []accounting.Invoice{}, []accounting.Omission{}, []accounting.Change{}
	selected, err := s.offerInvoices(ctx, p, q, req.All, past, booked)
	if err != nil {
		return nil, err
	}
	p.AlreadyExported = len(selected)
	if err := s.offerExported(ctx, p, selected, req.All, past, booked); err != nil {
		return nil, err
	}
	if !req.All {
		if err := s.markRepeated(ctx, p, past, booked); err != nil {
			return nil, err
		}
	}
	p.applyTemplate()
	decided := p.planner.Decide()
	p.template.compareBills(decided)
	p.divide(decided)
	if !req.All { // the caller asks for repetitions
		if err := s.checkRestore(ctx, p, past); err != nil {
			return nil, err
		}
	}
	if p.datev != nil {
		p.file, err = p.datev.File(decided)
	}
	return p, err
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
	return &bookings{identifier: x, stored: mergeSets(sets), exported: past.exported, successors: map[doc.ID][]int{}}, err
}

// offerInvoices passes the invoices that match q to the planner, and returns the sorted IDs of those that were exported. These
// are neither read nor passed, unless repeat is set.
func (s *Service) offerInvoices(ctx context.Context, p *plan, q doc.Query, repeat bool, past history, booked *bookings) ([]doc.ID, error) {
	var repeated []doc.ID
	isSkipped := func(id doc.ID) bool { return !repeat && past.exported[id].ID != "" }
	skipped, err := export.ForEachExcept(ctx, s.cfg.Documents, q, isSkipped, func(r doc.Record) error {
		if last, exported := past.exported[r.ID]; exported {
			repeated = append(repeated, r.ID)
			p.noteChange(past, last.changeOf(r), last.batch, templates.Describe(r))
		}
		if lifecycle.IsErased(r) || lifecycle.IsReplaced(r) || r.Channel == sample.Channel {
			return nil
		}
		c, err := booked.newCandidate(ctx, r)
		if err == nil && !repeat {
			c.shown, err = booked.shownCopies(ctx, c)
		}
		if err != nil {
			return err
		}
		c.entry = p.planner.Add(r, c.identity.Hashes, past.replaced[r.ID] && !repeat)
		p.candidates, p.described = append(p.candidates, c), append(p.described, p.manifest.withAmount(templates.Describe(r), r))
		p.template.offer(r)
		return nil
	})
	return append(skipped, repeated...), err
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
		id := booked.findOriginal(c)
		if id == "" {
			continue
		}
		_, original, err := s.lookUp(ctx, id)
		if err != nil {
			return err
		}
		p.candidates[i].original = original.ID // empty outside the caller's access scope
		c.entry.LeaveOut(booking.OriginalExported)
	}
	return nil
}

// newDatevWriter validates a request, and returns its DATEV writer, or nil for another format.
func (s *Service) newDatevWriter(q doc.Query, req accounting.BatchRequest) (*datev.Writer, error) {
	switch {
	case req.Format == accounting.FormatDatev && q.Type != doc.TypeBooked:
		return nil, doc.Errorf(doc.Invalid, "a DATEV batch holds only invoices: choose another format for the type %s", q.Type)
	case req.Format == accounting.FormatDatev && req.Datev != nil:
		return datev.NewWriter(q.ByFacts, *req.Datev)
	case req.Format == accounting.FormatDatev:
		settings, err := datev.Settings{State: s.cfg.State, MasterData: s.cfg.MasterData}.Load()
		if err != nil {
			return nil, err
		}
		if settings.Consultant == 0 {
			return nil, doc.Errorf(doc.Invalid, "no DATEV settings are stored: enter them on the DATEV page, or pass them with the request (--datev FILE)")
		}
		date, err := time.Parse(time.DateOnly, cmp.Or(q.IssuedFrom, q.IssuedTo))
		if err != nil { // no period, or an invalid one that the writer reports
			date = time.Now()
		}
		return datev.NewWriter(q.ByFacts, datev.ForFinancialYear(settings, date))
	case !slices.Contains(doc.ExportFormats, req.Format):
		return nil, doc.Errorf(doc.Invalid, "unknown format %q: use datev, %s", req.Format, english.Or(doc.ExportFormats))
	case req.Datev != nil:
		return nil, doc.Errorf(doc.Invalid, "DATEV settings do not apply to the format %s: omit them, or use the format datev", req.Format)
	}
	return nil, q.ByFacts.Validate()
}

// unreported returns c, the change of a document since the given batch, as a batch would report it. It returns false if there
// is nothing to report, or if a batch has done so.
func (h history) unreported(c reportedChange, batch int) (reportedChange, bool) {
	earlier, wasReported := h.reported[c.ID]
	if c.Batch = batch; c.Kind == "" && wasReported && earlier.Batch == c.Batch {
		c.Kind = accounting.Restored // the bookkeeper may have acted on the earlier warning
	}
	return c, c.Kind != "" && c != earlier
}

// noteChange adds a warning about c, the change of an invoice since the given batch, unless a batch has reported it.
func (p *plan) noteChange(past history, c reportedChange, batch int, invoice accounting.Invoice) {
	if c, ok := past.unreported(c, batch); ok {
		p.manifest.Reported = append(p.manifest.Reported, c)
		p.Changes = append(p.Changes, accounting.Change{Invoice: invoice, Batch: c.Batch, Kind: c.Kind})
	}
}

// divide divides the candidates into members and omissions.
func (p *plan) divide(decided []*booking.Entry) {
	digest := sha256.New()
	digest.Write(p.template.encoded())
	for i, e := range decided {
		reason, isListed := p.template.assignFile(e)
		if !isListed {
			continue
		}
		c, invoice := p.candidates[i], p.described[i]
		m := c.member
		if reason == "" || reason == booking.Replaced {
			p.manifest.Identities.Documents[m.ID] = c.identity
		}
		if reason != "" {
			refusal := p.template.explain(m.ID, reason)
			omission := refusal.Omission(invoice)
			if reason == booking.OriginalExported {
				omission.Original = c.original
			}
			p.manifest.Omitted, p.Omitted = append(p.manifest.Omitted, omitted{m.ID, reason, refusal.Column}), append(p.Omitted, omission)
			continue
		}
		if p.datev != nil {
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
