package postgres

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/connect/postgres/postgrestest"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/sys/background"
)

// copyAll feeds a log of revisions as node/store/record does: from the position, in batches,
// again after each failure.
func copyAll(ctx context.Context, s *Sink, log []record.Revision) error {
	for ctx.Err() == nil {
		at, err := s.Position(ctx)
		for err == nil && int(at.Seq) < len(log) {
			part := log[at.Seq:min(int(at.Seq)+20, len(log))]
			to := record.Position{Log: "l1", Seq: part[len(part)-1].Seq}
			if err = s.Write(ctx, record.Batch{Revisions: part, From: at, To: to}); err == nil {
				at = to
			}
		}
		if err == nil {
			return nil
		}
		if away := s.Check(ctx); away == nil && !errors.Is(err, record.ErrMoved) {
			return fmt.Errorf("a document is blamed: %w", err)
		}
	}
	return context.Cause(ctx)
}

// logOf gives three revisions each of some documents.
func logOf(t *testing.T, documents int) []record.Revision {
	t.Helper()
	var log []record.Revision
	for n := range documents {
		for r := range uint64(3) {
			log = append(log, record.Revision{Seq: uint64(len(log) + 1), Record: numbered(t, n, r+1)})
		}
	}
	return log
}

// whole checks that everything is there once: each document's third revision, with its
// three fields.
func whole(t *testing.T, name string, documents int) {
	t.Helper()
	same(t, name, "SELECT count(*), count(*) FILTER (WHERE revision = 3) FROM recto.headers", fmt.Sprintf("%d %d", documents, documents))
	same(t, name, "SELECT count(*), count(*) FILTER (WHERE value = '3') FROM recto.fields", fmt.Sprintf("%d %d", 3*documents, 3*documents))
	same(t, name, "SELECT (SELECT count(*) FROM recto.records), (SELECT count(*) FROM recto.revisions)", fmt.Sprintf("%d %d", documents, 3*documents))
	same(t, name, "SELECT sequence FROM recto.position", fmt.Sprint(3*documents))
}

// Connections that break anywhere, in the middle of a transaction or while it is being
// committed, lose nothing and double nothing.
func TestSink_LosesNothingToBrokenConnections(t *testing.T) {
	t.Parallel()
	const documents = 150
	name := db(t).CreateDatabase(t)
	c := postgrestest.NewCutter(t, db(t), 2000, 60000) // some connections must outlast the creation of the schema
	s := at(t, c.DSN(name))
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	defer cancel()
	if err := copyAll(ctx, s, logOf(t, documents)); err != nil {
		t.Fatalf("%v after %d cuts: %v", err, c.Cuts(), s.db.Load().last.err)
	}
	whole(t, name, documents)
	if cuts := c.Cuts(); cuts < 20 {
		t.Errorf("only %d connections were cut: this proves little", cuts)
	}
}

// A server that is killed again and again, with commits that it has not written down, ends
// with everything.
func TestSink_LosesNothingToAServerThatDies(t *testing.T) {
	const documents = 600
	name := db(t).CreateDatabase(t)
	s := at(t, db(t).DSN(name))
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	defer cancel()
	start(t, s)
	copied := make(chan error, 1)
	log := logOf(t, documents)
	go func() { copied <- copyAll(ctx, s, log) }()
	kills := 0
	for range 3 {
		background.Sleep(ctx, 100*time.Millisecond)
		if len(copied) == 0 {
			kills++
		}
		if err := errors.Join(db(t).Kill(), db(t).Start()); err != nil {
			t.Fatal(err)
		}
	}
	if err := <-copied; err != nil {
		t.Fatal(err)
	}
	if err := copyAll(ctx, s, log); err != nil { // as Status has it done: the last commits may be gone
		t.Fatal(err)
	}
	whole(t, name, documents)
	if kills == 0 {
		t.Error("everything was copied before the server died: this proves nothing")
	}
}
