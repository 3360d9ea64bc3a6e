package service

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// instantWorker finishes each document as soon as it is queued.
type instantWorker struct{ Documents }

func (w instantWorker) Append(ctx context.Context, r doc.Record) (uint64, error) {
	r.State, r.Result = doc.StateDone, &doc.Result{Type: receipt.Name, TypeRevision: receipt.Revision()}
	return w.Documents.Append(ctx, r)
}

func TestUpdateCoversAllOutdatedDocuments(t *testing.T) {
	t.Parallel()
	const count = 2500
	s := newSite(t, llmtest.Config{})
	s.cfg.Documents = instantWorker{s.cfg.Documents}
	s.cfg.TypeHistory = func(context.Context, string) ([]doc.TypeChange, error) {
		return []doc.TypeChange{{At: time.Now(), Type: doc.Type{Name: receipt.Name}}}, nil
	}
	result := &doc.Result{Type: receipt.Name, Route: doc.RouteLLMCloud, Usage: doc.Usage{Questions: 1, Micros: 40}}
	for n := range count {
		id := doc.ID(fmt.Sprintf("%026d", n))
		s.docs[id] = doc.Record{Arrival: doc.Arrival{ID: id}, State: doc.StateDone, Result: result}
	}
	s.docs["rejected"] = doc.Record{State: doc.StateFailed, Result: result}
	if err := s.updateJobs().At(receipt.Name).Set(t.Context(), updateJob{By: "user:anna"}); err != nil {
		t.Fatal(err)
	}
	got, err := s.EstimateUpdate(t.Context(), receipt.Name)
	if err != nil || got.Documents != count || got.Micros != 40*count || !got.IsRunning {
		t.Errorf("before the update: %+v, %v", got, err)
	}
	s.resumeReprocessing(t.Context())
	if got, err := s.EstimateUpdate(t.Context(), receipt.Name); err != nil || got.Documents != 0 || got.IsRunning {
		t.Errorf("after the update: %+v, %v", got, err)
	}
}

// countedReads counts the calls of Get.
type countedReads struct {
	Documents
	reads int
}

func (c *countedReads) Get(ctx context.Context, id doc.ID) (doc.Record, error) {
	c.reads++
	return c.Documents.Get(ctx, id)
}

func TestEstimateUpdateReadsRecordsOnlyForLossesAndRequests(t *testing.T) {
	t.Parallel()
	const count = 30
	s := newSite(t, llmtest.Config{})
	s.change(func(c *doc.LLMSettings) { c.Providers[0].On = false })
	result := &doc.Result{Type: receipt.Name, TypeRevision: "former", Fields: []doc.Field{{Name: "waiter", Value: "Ada"}}}
	for n := range count {
		id := doc.ID(fmt.Sprintf("%026d", n))
		s.docs[id] = doc.Record{Arrival: doc.Arrival{ID: id}, State: doc.StateDone, Result: result}
	}
	s.docs["current"] = doc.Record{State: doc.StateDone, Result: &doc.Result{Type: receipt.Name, TypeRevision: receipt.Revision()}}
	s.docs["queued"] = doc.Record{State: doc.StateQueued, Result: result}
	for _, c := range []struct {
		name        string
		former      []doc.FieldSpec
		reads, lost int
	}{
		{"added fields", nil, 1, 0},
		{"removed field", []doc.FieldSpec{{Name: "waiter", Type: doc.Name}}, count, count},
	} {
		counted := &countedReads{Documents: documents{s}}
		s.cfg.Documents = counted
		s.cfg.TypeHistory = func(context.Context, string) ([]doc.TypeChange, error) {
			return []doc.TypeChange{{At: time.Now(), Digest: "former", Type: doc.Type{Name: receipt.Name, Fields: c.former}}}, nil
		}
		got, err := s.EstimateUpdate(t.Context(), receipt.Name)
		lost := 0
		for _, loss := range got.Losses {
			lost += loss.Documents
		}
		if err != nil || got.Documents != count || got.InProgress != 1 || lost != c.lost || counted.reads != c.reads {
			t.Errorf("%s: %+v from %d records, error %v; want %d losses from %d", c.name, got, counted.reads, err, c.lost, c.reads)
		}
	}
}
