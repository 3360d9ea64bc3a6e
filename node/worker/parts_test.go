package worker

import (
	"context"
	"crypto/sha256"
	"io"
	"os"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// partLog is a log with one erased document. It records the submitted documents.
type partLog struct {
	Log
	erased    doc.ID
	submitted []doc.ID
}

func (l *partLog) Latest(ctx context.Context, id doc.ID) (doc.Record, uint64, error) {
	if id == l.erased {
		return doc.Record{State: doc.StateErased}, 1, nil
	}
	return l.Log.Latest(ctx, id)
}

func (l *partLog) Submit(_ context.Context, r io.Reader, _ doc.Delivery) (doc.Receipt, error) {
	content, err := io.ReadAll(r)
	id := doc.IDFromDigest(sha256.Sum256(content))
	l.submitted = append(l.submitted, id)
	return doc.Receipt{ID: id}, err
}

func TestPartOfAnEarlierReleaseKeepsItsID(t *testing.T) {
	t.Parallel()
	content, err := os.ReadFile("../extract/read/decode/testdata/shared-images.pdf")
	if err != nil {
		t.Fatal(err)
	}
	s := &surroundings{}
	log := &partLog{Log: s, erased: "3r3rvkammbaqyrgtnh1fkzqvaa"} // page 1, as release 0.10.0 stores it
	w, batch := s.open(t), s.keep(content)
	w.cfg.Log, batch.State = log, doc.StateReading
	out, done, err := w.extractDocument(t.Context(), batch, false)
	defer done()
	next, err := w.outcomeRevision(t.Context(), batch, pageEdit{}, out, err, true)
	if err != nil || len(log.submitted) != 1 || !slices.Equal(next.Children, []doc.ID{log.erased, log.submitted[0]}) {
		t.Errorf("submitted %v, parts %v, error %v; want only page 2 to be submitted", log.submitted, next.Children, err)
	}
}
