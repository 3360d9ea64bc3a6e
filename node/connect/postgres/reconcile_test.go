package postgres

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
)

// known is the documents of a log in memory.
type known struct {
	mu   sync.Mutex
	docs []doc.Record // the last revisions, by ID
	end  record.Position
}

// knows gives a sink to a database and the log that it follows.
func knows(t *testing.T, dsn string) (*Sink, *known) {
	t.Helper()
	s, k := at(t, dsn), &known{end: record.Position{Log: "l1"}}
	var log Log = k
	s.log.Store(&log)
	return s, k
}

// add appends revisions and, unless the copy is to lack them, writes them there.
func (k *known) add(t *testing.T, s *Sink, records ...doc.Record) {
	t.Helper()
	if s != nil {
		write(t, s, revs(records...)...)
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, r := range records {
		k.docs = slices.DeleteFunc(k.docs, func(o doc.Record) bool { return o.ID == r.ID })
		k.docs = append(k.docs, r)
		if s != nil {
			k.end.Seq++
		}
	}
	slices.SortFunc(k.docs, byID)
}

func byID(a, b doc.Record) int { return cmp.Compare(a.ID, b.ID) }

func (k *known) Lag(_ context.Context, at record.Position) (record.Lag, error) {
	return record.Lag{Revisions: k.end.Seq - min(at.Seq, k.end.Seq)}, nil
}
func (*known) Rejections() []record.Rejection                 { return nil }
func (k *known) End(context.Context) (record.Position, error) { return k.end, nil }
func (*known) Wait(context.Context, uint64) error             { return nil }
func (*known) Compare(context.Context) error                  { return nil }

func (k *known) Get(_ context.Context, id doc.ID) (doc.Record, error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, r := range k.docs {
		if r.ID == id {
			return r, nil
		}
	}
	return doc.Record{}, doc.Errorf(doc.NotFound, "no document %s", id)
}

func (k *known) LatestAfter(id doc.ID, n int) ([]doc.Record, error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	i, found := slices.BinarySearchFunc(k.docs, id, func(r doc.Record, id doc.ID) int { return cmp.Compare(r.ID, id) })
	if found {
		i++
	}
	return slices.Clone(k.docs[i:min(i+n, len(k.docs))]), nil
}

// reconcile compares, and gives what differed as lines of why and tables.
func reconcile(t *testing.T, s *Sink, how doc.ReconcileSetting) (doc.ReconcileResult, string) {
	t.Helper()
	c, err := s.newComparison(how)
	if err != nil {
		t.Fatal(err)
	}
	if err := s.runComparison(t.Context(), c); err != nil {
		t.Fatal(err)
	}
	var lines []string
	for _, d := range c.out.List {
		lines = append(lines, strings.TrimSpace(string(d.Why)+" "+strings.Join(d.Tables, ",")))
	}
	slices.Sort(lines)
	return c.out, strings.Join(lines, "\n")
}

// Whatever was changed by hand is found, in every table, and only repaired when asked for.
func TestReconcile_FindsEveryKindOfDifference(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	s, k := knows(t, db(t).DSN(name))
	all := samples(t)
	for _, r := range all {
		k.add(t, s, r.Record)
	}
	for n := range 1200 { // more than are compared at once
		k.add(t, nil, numbered(t, n, 2))
	}
	copied := slices.Clone(k.docs)
	write(t, s, revs(copied...)...)
	k.end.Seq += uint64(len(copied))
	if out, found := reconcile(t, s, doc.ReconcileSetting{Check: true}); !out.IsInSync() || out.Documents != 1207 {
		t.Fatalf("an untouched copy differs: %+v %s", out, found)
	}
	id := func(n int) string { return "'" + string(numbered(t, n, 1).ID) + "'" }
	invoice := "'" + string(all[2].Record.ID) + "'"
	db(t).Exec(t, name, "UPDATE recto.headers SET gross = gross + 0.01 WHERE document = "+invoice+
		"; DELETE FROM recto.headers WHERE document = "+id(1)+
		"; UPDATE recto.fields SET value = value || ' ' WHERE document = "+id(2)+
		"; DELETE FROM recto.fields WHERE no = 1 AND document = "+id(3)+
		"; UPDATE recto.records SET record = record || '{\"name\": \"x\"}' WHERE document = "+id(4)+
		"; UPDATE recto.revisions SET by = 'me' WHERE document = "+id(5)+
		"; UPDATE recto.headers SET revision = 1 WHERE document = "+id(6)+
		"; UPDATE recto.headers SET revision = 9, updated_at = updated_at + interval '1 year' WHERE document = "+id(7)+
		"; INSERT INTO recto.items (document, no, line, \"table\", cells) VALUES ("+id(8)+", 9, 1, 'x', '{}')")
	k.docs = slices.DeleteFunc(k.docs, func(r doc.Record) bool { return r.ID == numbered(t, 9, 1).ID })
	const want = "changed fields\nchanged fields\nchanged headers\nchanged items\nchanged records\nchanged revisions\nmissing\nnewer\nolder\nunknown"

	out, found := reconcile(t, s, doc.ReconcileSetting{Check: true})
	if found != want || out.Different != 10 || out.Repaired != 0 || out.IsInSync() {
		t.Errorf("looked and found %+v\n%s", out, found)
	}
	if out, found = reconcile(t, s, doc.ReconcileSetting{}); found != want || out.Repaired != 9 || out.IsInSync() {
		t.Errorf("repaired %+v\n%s", out, found)
	}
	if out, found = reconcile(t, s, doc.ReconcileSetting{Check: true}); found != "unknown" {
		t.Errorf("after the repair: %s", found)
	}
	same(t, name, "SELECT revision FROM recto.headers WHERE document = "+id(7), "2")
	if out, _ = reconcile(t, s, doc.ReconcileSetting{Prune: true}); !out.IsInSync() {
		t.Errorf("pruned %+v", out)
	}
	if out, found = reconcile(t, s, doc.ReconcileSetting{Check: true}); out.Different != 0 || out.Documents != 1206 {
		t.Errorf("at the end %+v: %s", out, found)
	}
}

// A row that cannot be written keeps no other from being repaired, and one that came
// meanwhile is not overwritten.
func TestReconcile_HarmsNoOther(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	s, k := knows(t, db(t).DSN(name))
	k.add(t, s, numbered(t, 1, 1), numbered(t, 2, 1), numbered(t, 3, 1))
	db(t).Exec(t, name, "DELETE FROM recto.headers; ALTER TABLE recto.headers ADD CONSTRAINT no CHECK (document <> '"+string(numbered(t, 2, 1).ID)+"')")
	out, _ := reconcile(t, s, doc.ReconcileSetting{})
	if out.Different != 3 || out.Repaired != 2 {
		t.Errorf("%+v", out)
	}
	for _, d := range out.List {
		if (d.Error != "") != (d.Document == numbered(t, 2, 1).ID) {
			t.Errorf("%+v", d)
		}
	}

	c, err := s.newComparison(doc.ReconcileSetting{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.comparing.Unlock()
	stale := numbered(t, 1, 1)
	there, err := c.loadStoredRows(t.Context(), "true")
	if err != nil {
		t.Fatal(err)
	}
	k.add(t, s, numbered(t, 1, 2))
	if err := c.rewrite(t.Context(), []doc.Record{stale}, there); err != nil {
		t.Fatal(err)
	}
	same(t, name, "SELECT revision FROM recto.headers WHERE document = '"+string(stale.ID)+"'", "2")
	if _, err := s.newComparison(doc.ReconcileSetting{}); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("two at once: %v", err)
	}
}

// After a backup of the database, or one of Recto, was restored, no row stays as it was
// until its document changes.
func TestReconcile_ByItself(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	s, k := knows(t, db(t).DSN(name))
	k.add(t, s, numbered(t, 1, 1), numbered(t, 2, 1))
	s.Status(t.Context())
	s.lastStatus.Store(&doc.Postgres{On: true, State: doc.CopyWorks})
	s.autoReconcile(t.Context()) // the first time
	same(t, name, "SELECT compared_at > now() - interval '1 minute' FROM recto.position", "t")
	db(t).Exec(t, name, "UPDATE recto.headers SET revision = 7") // what a log that was lost had
	s.autoReconcile(t.Context())
	same(t, name, "SELECT DISTINCT revision FROM recto.headers", "7") // not before tomorrow, without a reason
	other := record.Position{Log: "l2", Seq: 3}
	if err := s.Write(t.Context(), record.Batch{From: start(t, s), To: other}); err != nil {
		t.Fatal(err)
	}
	k.end = other
	s.autoReconcile(t.Context())
	same(t, name, "SELECT DISTINCT revision FROM recto.headers", "1")
	db(t).Exec(t, name, "UPDATE recto.position SET compared_at = now() - interval '25 hours'; UPDATE recto.headers SET vendor = 'x'")
	s.autoReconcile(t.Context())
	same(t, name, "SELECT count(vendor) FROM recto.headers", "0")
	if r, err := s.ReconcileStatus(); err != nil || r.Repaired != 2 || time.Since(r.At) > time.Hour {
		t.Errorf("%+v, %v", r, err)
	}
}
