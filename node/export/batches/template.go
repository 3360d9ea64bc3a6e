package batches

import (
	"cmp"
	"context"
	"encoding/json"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/export/templates"
	"github.com/recto-edge/recto/node/result/booking"
)

// templateState holds the template of a planned batch, and what it makes of each invoice. The methods accept a nil
// receiver, which stands for a batch without a template.
type templateState struct {
	renderer   *templates.Renderer
	refusals   map[doc.ID]templates.Refusal
	footprints map[doc.ID]templates.Footprint
	// files holds the file in which each bill belongs, and selected is the file of the batch.
	files    map[doc.ID]doc.Bills
	selected doc.Bills
	// isManual holds the bills that are manual because of another bill.
	isManual map[doc.ID]bool
}

// openTemplate returns the template that req names, if any, and sets the type of q and the format of req to the template's.
func (s *Service) openTemplate(ctx context.Context, q *doc.Query, req *accounting.BatchRequest) (*templateState, error) {
	if req.Template == "" {
		return nil, templates.CheckBills(accounting.ExportTemplate{}, req.Bills)
	}
	x, err := s.cfg.Templates.Open(ctx, req.Template, q.Type, s.cfg.Translator(req.Language))
	switch {
	case err != nil:
		return nil, err
	case req.Format != "" && req.Format != x.Template.Format:
		return nil, doc.Errorf(doc.Invalid, "the template %q writes %s, not %s: omit the format", x.Template.Name, x.Template.Format, req.Format)
	}
	q.Type, req.Format = x.Template.Type, x.Template.Format
	return &templateState{
		renderer: x, refusals: map[doc.ID]templates.Refusal{}, footprints: map[doc.ID]templates.Footprint{},
		files: map[doc.ID]doc.Bills{}, selected: cmp.Or(req.Bills, doc.BillsOpen),
	}, templates.CheckBills(x.Template, req.Bills)
}

// sharesMarks reports whether the invoices of an earlier batch count as exported for a batch of this template and format.
// Editing or copying a template thus never makes them new again, unless the copy gets another destination.
func (t *templateState) sharesMarks(format doc.ExportFormat, earlier accounting.Batch) bool {
	if t == nil {
		return earlier.Destination == "" && earlier.Format == format
	}
	own := t.renderer.Template
	return earlier.Template == own.ID || strings.EqualFold(earlier.Destination, own.Destination) && (own.Destination != "" || earlier.Format == format)
}

// offer records whether the template can represent r.
func (t *templateState) offer(r doc.Record) {
	if t == nil {
		return
	}
	rows, refusal := t.renderer.Rows(r)
	if refusal.Reason != "" {
		t.refusals[r.ID] = refusal
	}
	t.footprints[r.ID] = t.renderer.Footprint(rows)
	t.files[r.ID] = templates.FileOf(t.renderer.Template, r)
}

// applyTemplate makes the planner leave out the invoices that the plan's template has refused.
func (p *plan) applyTemplate() {
	if p.template == nil {
		return
	}
	p.manifest.TemplateDefinition = &p.template.renderer.Template
	for _, c := range p.candidates {
		if refusal, refused := p.template.refusals[c.ID]; refused {
			c.entry.LeaveOut(refusal.Reason)
		}
	}
}

// admitAll reports whether members fit into one file. It refuses those that do not.
func (t *templateState) admitAll(members []member) bool {
	if t == nil {
		return true
	}
	limits, all := t.renderer.NewLimits(), true
	for _, m := range members {
		if refusal := limits.Admit(t.footprints[m.ID]); refusal.Reason != "" {
			t.refusals[m.ID], all = refusal, false
		}
	}
	return all
}

// explain returns the planner's reason for leaving out a document, with the column that it concerns.
func (t *templateState) explain(id doc.ID, reason booking.Reason) templates.Refusal {
	if t != nil && t.refusals[id].Reason == reason {
		return t.refusals[id]
	}
	return templates.Refusal{Reason: reason}
}

// encoded returns the template as JSON, so that a preview's digest changes with the template.
func (t *templateState) encoded() []byte {
	if t == nil {
		return nil
	}
	raw, _ := json.Marshal(t.renderer.Template) // strings and numbers always encode
	return raw
}

// renderTemplate returns the file of a planned batch that has a template.
func (s *Service) renderTemplate(ctx context.Context, p *plan) ([]byte, error) {
	var file boundedBuffer
	sheet, err := p.template.renderer.NewSheet(&file)
	if err != nil {
		return nil, err
	}
	err = export.ForEachByID(ctx, plannedDocuments{s.cfg.Documents, p.manifest.Members}, doc.Query{}, "", func(r doc.Record) error {
		rows, refusal := p.template.renderer.Rows(r)
		isMisplaced := !p.template.isManual[r.ID] && templates.FileOf(p.template.renderer.Template, r) != p.template.selected
		if refusal.Reason != "" || isMisplaced { // a tag or another property has changed since the plan
			return errOutdated
		}
		p.manifest.Rows = append(p.manifest.Rows, len(rows))
		return sheet.WriteRows(0, rows)
	})
	if err != nil {
		sheet.Abort()
		return nil, err
	}
	err = sheet.Close()
	return file.content.Bytes(), err
}
