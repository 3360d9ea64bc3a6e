package layoutstats

import (
	"context"
	"errors"
	"reflect"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

func newRecord(n int, outcome doc.LayoutOutcome) doc.Record {
	return doc.Record{
		Arrival: doc.Arrival{ID: doc.ID(strconv.Itoa(n)), ReceivedAt: time.Unix(int64(n+1), 0), Sender: "user:ada"},
		State:   doc.StateDone, Result: &doc.Result{Type: "permit", Layout: &doc.LayoutUse{ID: "0", Outcome: outcome}},
	}
}

// loadHistory returns a tracker that has observed the given revisions, and then loaded the digests of eight documents.
func loadHistory(t *testing.T, examples []doc.ID, observed ...doc.Record) *Tracker {
	t.Helper()
	findOld := func(id doc.ID) (doc.Record, bool) {
		r := newRecord(0, "")
		r.ID = id
		return r, true
	}
	tracker := New(func(string) [][]doc.ID { return [][]doc.ID{examples, {"99999"}} }, findOld)
	for _, r := range observed {
		tracker.Observe(r)
	}
	err := tracker.Load(t.Context(), func(_ context.Context, _ string, visit func(doc.ID, []byte) error) error {
		for n, outcome := range []doc.LayoutOutcome{
			doc.LayoutSent, doc.LayoutSent, doc.LayoutReadAlone, doc.LayoutAuditAgreed,
			doc.LayoutReadAlone, doc.LayoutReadAlone, doc.LayoutAuditDisagreed, doc.LayoutReadAlone,
		} {
			r := newRecord(n, outcome)
			if err := visit(r.ID, Digest(r, nil)); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return tracker
}

var allExamples = []doc.ID{"6", "3", "1", "0"}

func TestLayouts_CountsEachLayout(t *testing.T) {
	want := []Layout{{
		Newest: "6", Examples: 4, Processed: 8, ReadAlone: 4, Audits: 2, AuditsAgreed: 1,
		LastSent: "1", LastFailedAudit: "6", Suspects: []doc.ID{"5", "4"}, Teachers: allExamples,
	}, {Newest: "99999", Examples: 1, Teachers: []doc.ID{"99999"}}}
	if got := loadHistory(t, allExamples).Layouts("permit", accessscope.Scope{}); !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestLayouts_RespectsTheAccessScope(t *testing.T) {
	own := newRecord(4, doc.LayoutReadAlone)
	own.Sender = "user:ben"
	got := loadHistory(t, allExamples, own).Layouts("permit", accessscope.Scope{Sources: []string{own.Sender}})[0]
	want := Layout{Newest: "4", Processed: 1, ReadAlone: 1, Suspects: []doc.ID{"4"}, Teachers: allExamples}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestLayouts_SurvivesTheErasureOfTheOldestExample(t *testing.T) {
	tombstone := func(id doc.ID) doc.Record { return doc.Record{Arrival: doc.Arrival{ID: id}, State: doc.StateErased} }
	tracker := loadHistory(t, allExamples[:3], tombstone("0"))
	tracker.Observe(tombstone("5"))
	got := tracker.Layouts("permit", accessscope.Scope{})[0]
	if got.Processed != 6 || !slices.Equal(got.Suspects, []doc.ID{"4"}) {
		t.Errorf("got %+v", got)
	}
}

func TestCountSuspects_EndsWithReprocessingOrApproval(t *testing.T) {
	tracker, now := loadHistory(t, allExamples), time.Now()
	if got := tracker.CountSuspects(now); got["permit"] != 2 {
		t.Errorf("after the audit: %v", got)
	}
	approved := newRecord(4, doc.LayoutReadAlone)
	approved.Review = &doc.Review{Type: "permit"}
	tracker.Observe(approved)
	tracker.Observe(newRecord(5, doc.LayoutSent))
	if got := tracker.CountSuspects(now.Add(suspectsLifetime)); len(got) > 0 {
		t.Errorf("after both were checked: %v", got)
	}
}

func TestTracker_KeepsOnlyTheLatestDocuments(t *testing.T) {
	tracker := loadHistory(t, allExamples)
	for n := range maxDocuments + trimSlack {
		tracker.Observe(newRecord(10+n, doc.LayoutReadAlone))
	}
	got, stored := tracker.Layouts("permit", accessscope.Scope{})[0], len(tracker.byType["permit"])
	if got.Processed != maxDocuments || got.Audits > 0 || stored > maxDocuments+trimSlack {
		t.Errorf("got %+v from %d entries", got, stored)
	}
}

func TestLayouts_RanksTheChangingAreas(t *testing.T) {
	remarks, footer := doc.TextArea{ID: "remarks", Page: 1, Box: doc.Box{1, 2, 30, 40}}, doc.TextArea{ID: "footer", Page: 2}
	changed := func(n int, outcome doc.LayoutOutcome, isHeld bool, areas ...doc.TextArea) doc.Record {
		r := newRecord(n, outcome)
		for _, area := range areas {
			r.Result.Layout.Reasons = append(r.Result.Layout.Reasons, doc.LayoutReason{Area: &area})
			if isHeld {
				r.Result.Holds = append(r.Result.Holds, doc.ReviewHold{Area: &area})
			}
		}
		return r
	}
	hidden := changed(13, doc.LayoutSent, false, footer)
	hidden.Sender = "user:bob"
	tracker := New(func(string) [][]doc.ID { return [][]doc.ID{{"0"}} }, func(doc.ID) (doc.Record, bool) { return doc.Record{}, false })
	err := tracker.Load(t.Context(), func(_ context.Context, _ string, visit func(doc.ID, []byte) error) (err error) {
		for _, r := range []doc.Record{
			changed(10, doc.LayoutSent, false, remarks, remarks), changed(11, doc.LayoutUncertain, true, remarks),
			changed(12, doc.LayoutSent, false, footer), hidden,
		} {
			err = errors.Join(err, visit(r.ID, Digest(r, nil)))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	want := []doc.ChangingArea{{TextArea: remarks, Document: "11", Requests: 1, Reviews: 1}, {TextArea: footer, Document: "12", Requests: 1}}
	if got := tracker.Layouts("permit", accessscope.Scope{Sources: []string{"user:ada"}})[0].Areas; !slices.Equal(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
