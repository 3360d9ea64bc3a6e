package templates

import (
	"context"
	"errors"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/result/booking"
	"github.com/recto-edge/recto/node/result/identity"
)

// revision identifies one version of a document.
type revision struct {
	id     doc.ID
	number uint64
}

// decisions holds the reason why a batch would leave out each invoice of a download, or "" if the batch would book it.
// A bill that FindManual returns has the reason Manual.
type decisions map[revision]booking.Reason

// reasonFor returns the decision about r. An invoice that has arrived or changed since the comparison is judged on its own.
func (decided decisions) reasonFor(r doc.Record) booking.Reason {
	if reason, ok := decided[revision{r.ID, r.Revision}]; ok {
		return reason
	}
	var planner booking.Planner
	planner.Add(r, nil, false)
	return planner.Decide()[0].Why
}

// fileOf returns the file of t in which r belongs.
func (decided decisions) fileOf(t accounting.ExportTemplate, r doc.Record) doc.Bills {
	if decided[revision{r.ID, r.Revision}] == Manual {
		return doc.BillsManual
	}
	return FileOf(t, r)
}

// compareInvoices compares the first limit selected invoices that match q with each other, as a batch does.
func (d *Download) compareInvoices(ctx context.Context, q doc.Query, limit int) (decisions, error) {
	if d.Template.Type != doc.TypeBooked && d.Template.Type != "" { // a readable workbook may have all types
		return decisions{}, nil
	}
	var exported map[doc.ID]bool
	if d.exported != nil {
		var err error
		if exported, err = d.exported(ctx); err != nil {
			return nil, err
		}
	}
	planner := booking.Planner{KeepsUnchecked: !HasBillLines(d.Template)}
	var revisions []revision
	refused, hasher := map[doc.ID]booking.Reason{}, identity.NewHasher(nil)
	err := export.ForEach(ctx, d.documents, q, d.selection.IDs, func(r doc.Record) error {
		if len(revisions) == limit {
			return errEnough
		}
		if r.Kind() != doc.TypeBooked || r.Channel == sample.Channel {
			return nil
		}
		e := planner.Add(r, hasher.Of(r), false)
		revisions = append(revisions, revision{r.ID, r.Revision})
		if e.Why == "" && d.mayRefuse() { // a correction that the template refuses replaces nothing
			_, refusal := d.Rows(r)
			e.Why, refused[r.ID] = refusal.Reason, refusal.Reason
		}
		return nil
	})
	if err != nil && !errors.Is(err, errEnough) {
		return nil, err
	}
	decided, entries := make(decisions, len(revisions)), planner.Decide()
	booking.LeaveOutExported(entries, exported)
	isManual := FindManual(d.Template, entries)
	for i, e := range entries {
		if decided[revisions[i]] = e.Why; e.Why == refused[e.ID] {
			decided[revisions[i]] = "" // Rows repeats the refusal, with its column
		}
		if isManual[e.ID] {
			decided[revisions[i]] = Manual
		}
	}
	return decided, nil
}
