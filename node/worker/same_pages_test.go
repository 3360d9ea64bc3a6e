package worker

import (
	"context"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// historyLog is a memoryLog with the revisions of one batch.
type historyLog struct {
	memoryLog
	revisions []doc.Record
}

func (l historyLog) Revisions(context.Context, doc.ID) ([]doc.Record, error) { return l.revisions, nil }

func TestReprocessedBatchKeepsPartsThatHaveOtherBytes(t *testing.T) {
	t.Parallel()
	batch, err := os.ReadFile("../extract/read/decode/testdata/shared-images.pdf")
	if err != nil {
		t.Fatal(err)
	}
	for name, tt := range map[string]struct {
		second      doc.State // of the document of the second page; "" if it is not stored
		kept, added int
	}{
		"stored":  {second: doc.StateDone, kept: 2},
		"erased":  {second: doc.StateErased, kept: 2},
		"missing": {kept: 1, added: 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := &surroundings{}
			w, rec := s.open(t), s.keep(batch)
			rec.State, rec.Children = doc.StateDone, []doc.ID{"first", "second"}
			rec.Result = &doc.Result{Pages: 2, Split: &doc.Split{Documents: []doc.SplitDocument{{Pages: []int{1}}, {Pages: []int{2}}}}}
			log := historyLog{memoryLog{Log: s, records: map[doc.ID]doc.Record{}}, []doc.Record{rec}}
			for id, state := range map[doc.ID]doc.State{"first": doc.StateDone, "second": tt.second} {
				if state != "" {
					log.records[id] = doc.Record{ID: id, Parent: rec.ID, State: state, UpdatedAt: rec.ReceivedAt.Add(time.Hour)}
				}
			}
			w.cfg.Log, rec.State = log, doc.StateReading
			out, done, err := w.extractDocument(t.Context(), rec, false)
			next, err := w.outcomeRevision(t.Context(), rec, pageEdit{}, out, err, true)
			if done(); err != nil || len(next.Children) != 2 {
				t.Fatal(err, next.Reason, next.Children)
			}
			if !slices.Equal(next.Children[:tt.kept], rec.Children[:tt.kept]) || len(log.records) != tt.kept+tt.added {
				t.Errorf("%d documents, children %v", len(log.records), next.Children)
			}
		})
	}
}
