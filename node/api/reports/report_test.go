package reports

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
)

// list is documents, the newest first.
type list []doc.Summary

func (l list) Walk(ctx context.Context, s listing.Selection, visit func(listing.Entry) bool) error {
	var all entries
	for _, summary := range l {
		all = append(all, listing.Entry{Summary: summary})
	}
	return all.Walk(ctx, s, visit)
}

// Revisions gives a document that was accepted with two values, of which a person found one wrong.
func (l list) Revisions(_ context.Context, id doc.ID) ([]doc.Record, error) {
	accepted := doc.Record{State: doc.StateDone, Result: &doc.Result{Fields: []doc.Field{{Name: "total", Value: "10.00"}, {Name: "date", Value: "2026-11-03"}}}}
	looked := accepted
	looked.Review = &doc.Review{Labels: map[string]string{"total": "10.00", "date": "2026-03-11", "note": ""}}
	return []doc.Record{{State: doc.StateReading}, accepted, looked}, nil
}

// Only accepted documents of the random sample say how good accepted values are.
func TestReportCountsSamples(t *testing.T) {
	t.Parallel()
	var sampled, other doc.ID
	for n := byte(0); sampled == "" || other == ""; n++ {
		if id := doc.IDFromDigest([32]byte{n}); id.Sampled() {
			sampled = id
		} else {
			other = id
		}
	}
	now := time.Now()
	documents := list{
		{ID: sampled, State: doc.StateDone, Type: "receipt", ReceivedAt: now, UpdatedAt: now, Reviewed: true},
		{ID: other, State: doc.StateDone, Type: "receipt", ReceivedAt: now, UpdatedAt: now, Reviewed: true},
	}
	r, err := buildReport(t.Context(), documents, now, 1, "")
	if want := (Sample{Documents: 1, Faulty: 1, Values: 2, Wrong: 1}); err != nil || r.All.Sample != want || r.All.Through != 1 {
		t.Fatalf("%+v, %v, want %+v and one without a person", r.All, err, want)
	}
	if from, to := r.All.Sample.ErrorRateInterval(); from > 0.1 || to < 0.9 {
		t.Errorf("one of two wrong is between %v and %v", from, to)
	}
}

// An e-mail, or a file that was split, is no document that needed nobody: what it holds counts.
func TestReportLeavesOutWhatHoldsDocuments(t *testing.T) {
	t.Parallel()
	now := time.Now()
	documents := list{
		{ID: "a", State: doc.StateDone, Type: "invoice", ReceivedAt: now, UpdatedAt: now},
		{ID: "b", State: doc.StateDone, Type: "generic", Parts: 1, ReceivedAt: now, UpdatedAt: now},
	}
	if r, err := buildReport(t.Context(), documents, now, 1, ""); err != nil || r.Documents != 1 || r.All.Through != 1 {
		t.Errorf("%+v, %v: want one document", r.All, err)
	}
}

func TestUncheckedDeliveryIsNotStraightThrough(t *testing.T) {
	t.Parallel()
	now := time.Now()
	documents := list{
		{ID: "a", State: doc.StateDone, Type: "waybill", ReceivedAt: now, UpdatedAt: now},
		{ID: "b", State: doc.StateDone, Type: "waybill", ReceivedAt: now, UpdatedAt: now, ReviewDeferred: true},
	}
	if r, err := buildReport(t.Context(), documents, now, 1, ""); err != nil || r.All.Read != 2 || r.All.Through != 1 || r.All.Waiting != 0 {
		t.Errorf("%+v, %v: want one of two documents straight through", r.All, err)
	}
}

func TestReportCountsWhoHadToLook(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 11, 25, 12, 0, 0, 0, time.UTC) // a Wednesday
	row := func(daysAgo int, state doc.State, typeName string, took time.Duration, looked bool) doc.Summary {
		at := now.AddDate(0, 0, -daysAgo)
		return doc.Summary{State: state, Type: typeName, Channel: "http", ReceivedAt: at, UpdatedAt: at.Add(took), Reviewed: looked, Facts: &doc.Facts{Vendor: "Apex"}}
	}
	documents := list{
		row(0, doc.StateDone, "receipt", 4*time.Second, false),
		row(1, doc.StateDone, "invoice", time.Hour, true),
		row(1, doc.StateFailed, "receipt", time.Second, false),
		row(3, doc.StateReview, "invoice", time.Second, false),
		row(4, doc.StateDone, "", time.Second, false), // an archive
		row(9, doc.StateDone, "receipt", 6*time.Second, false),
		row(30, doc.StateDone, "receipt", 6*time.Second, false), // too long ago
	}
	mail := row(1, doc.StateDone, "letter", time.Second, false) // what it holds counts itself
	mail.Parts = 1
	documents = slices.Insert(documents, 1, mail)
	r, err := buildReport(t.Context(), documents, now, 2, "")
	if err != nil || r.Documents != 4 || r.All.Through != 2 || r.All.Waiting != 1 || r.All.People != 3600 {
		t.Fatalf("%+v, %v", r, err)
	}
	if len(r.Weeks) != 2 || r.Weeks[0].Name != "2026-11-16" || r.Weeks[0].Read != 2 || r.Weeks[1].Read != 2 {
		t.Errorf("weeks %+v", r.Weeks)
	}
	if r.Types[0].Name != "invoice" || r.Types[0].StraightThroughRate() != 0 || r.Types[1].Seconds != 4 || r.Vendors[0].Read != 4 || r.Sources[0].Name != "http" {
		t.Errorf("types %+v, vendors %+v", r.Types, r.Vendors)
	}
	if r, err = buildReport(t.Context(), documents, now, 2, "receipt"); err != nil || r.Documents != 2 || r.All.Through != 2 {
		t.Errorf("receipts alone: %+v, %v", r, err)
	}
}
