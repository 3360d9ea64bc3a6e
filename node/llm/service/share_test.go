package service

import (
	"context"
	"strconv"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/llm/egress"
)

// endlessLeases lists any number of documents, of which every fifth was sent to a model for its summary.
type endlessLeases struct {
	Documents
	egress.Usage
	listed, read int
}

func (d *endlessLeases) List(_ context.Context, q doc.Query) (doc.List, error) {
	list := doc.List{Next: "more"}
	for range q.Limit {
		s := doc.Summary{ID: doc.ID(strconv.Itoa(d.listed)), Type: q.Type, Facts: &doc.Facts{}, ReceivedAt: time.Now()}
		if d.listed++; d.listed%5 == 0 {
			s.Questions = 1
		}
		list.Documents = append(list.Documents, s)
	}
	return list, nil
}

func (d *endlessLeases) Get(context.Context, doc.ID) (doc.Record, error) {
	d.read++
	return doc.Record{Result: &doc.Result{}}, nil
}

func (d *endlessLeases) DocumentModelUse(doc.ID) (listing.ModelUse, error) {
	return listing.ModelUse{Micros: int64(1000 * d.read), Currency: "EUR"}, nil
}

func TestTypeShare_CountsABoundedNumberOfDocuments(t *testing.T) {
	t.Parallel()
	documents := &endlessLeases{}
	s := &Service{cfg: Config{Documents: documents, Gate: egress.Config{Usage: documents}}, backlog: newBacklog()}
	s.ObserveRevision(doc.Record{Arrival: doc.Arrival{ID: "0"}, State: doc.StateReview, Result: &doc.Result{Pending: "local"}})
	got, err := s.TypeShare(t.Context(), "lease")
	if err != nil || got.Read != typeShareDocuments-1 || got.Asked != typeShareDocuments/5 || documents.read != typeShareRecords {
		t.Errorf("got %+v, %v, from %d records", got, err, documents.read)
	}
	if got.MeanMicros != 5500 || got.Currency != "EUR" {
		t.Errorf("got %+v", got)
	}
}
