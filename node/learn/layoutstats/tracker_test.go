package layoutstats

import (
	"context"
	"reflect"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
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
		LastSent: "1", LastFailedAudit: "6", Suspects: []doc.ID{"5", "4"},
	}, {Newest: "99999", Examples: 1}}
	if got := loadHistory(t, allExamples).Layouts("permit", sight.Scope{}); !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestLayouts_RespectsTheAccessScope(t *testing.T) {
	own := newRecord(4, doc.LayoutReadAlone)
	own.Sender = "user:ben"
	got := loadHistory(t, allExamples, own).Layouts("permit", sight.Scope{Sources: []string{own.Sender}})[0]
	want := Layout{Newest: "4", Processed: 1, ReadAlone: 1, Suspects: []doc.ID{"4"}}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestLayouts_SurvivesTheErasureOfTheOldestExample(t *testing.T) {
	tombstone := func(id doc.ID) doc.Record { return doc.Record{Arrival: doc.Arrival{ID: id}, State: doc.StateErased} }
	tracker := loadHistory(t, allExamples[:3], tombstone("0"))
	tracker.Observe(tombstone("5"))
	got := tracker.Layouts("permit", sight.Scope{})[0]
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
	got, stored := tracker.Layouts("permit", sight.Scope{})[0], len(tracker.byType["permit"])
	if got.Processed != maxDocuments || got.Audits > 0 || stored > maxDocuments+trimSlack {
		t.Errorf("got %+v from %d entries", got, stored)
	}
}
