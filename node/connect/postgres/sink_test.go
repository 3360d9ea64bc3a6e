package postgres

import (
	"bufio"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/connect/postgres/postgrestest"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
	"github.com/recto-edge/recto/node/sys/background"
)

// newSink gives one that is not started.
func newSink(cluster string) *Sink {
	return New(Config{
		Cluster: cluster, State: settingtest.New(),
		Types:  func(context.Context) ([]doc.Type, error) { return nil, nil },
		Logger: slog.New(slog.DiscardHandler),
	})
}

// hundred is a log of as many revisions.
type hundred struct{ Log }

func (hundred) Lag(_ context.Context, at record.Position) (record.Lag, error) {
	return record.Lag{Revisions: 100 - at.Seq}, nil
}

func (hundred) Rejections() []record.Rejection { return []record.Rejection{{Sink: "archive"}} }

// at gives a sink of cluster c1 that writes to a database.
func at(t testing.TB, dsn string) *Sink {
	t.Helper()
	s := newSink("c1")
	var log Log = hundred{}
	s.log.Store(&log)
	p, err := newTargetDB(dsn, "c1")
	if err != nil {
		t.Fatal(err)
	}
	s.db.Store(p)
	t.Cleanup(p.close)
	return s
}

// samples gives what Recto reads in packaging/samples, made by
// recto extract --json packaging/samples/*.pdf packaging/samples/*.jpg.
func samples(t testing.TB) []record.Revision {
	t.Helper()
	f, err := os.Open("testdata/samples.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	var out []record.Revision
	lines := bufio.NewScanner(f)
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		var in struct {
			File, SHA256 string
			doc.Result
		}
		if err := json.Unmarshal(lines.Bytes(), &in); err != nil {
			t.Fatal(err)
		}
		r := newDocument(t, in.SHA256)
		r.Name, r.Result, r.Revision, r.State, r.By = in.File, &in.Result, 3, doc.StateDone, "worker"
		r.UpdatedAt = r.ReceivedAt.Add(2 * time.Second)
		out = append(out, record.Revision{Seq: uint64(len(out) + 1), Record: r})
	}
	if len(out) != 7 {
		t.Fatalf("%d samples", len(out))
	}
	return out
}

var noon = time.Date(2026, 11, 23, 12, 0, 0, 0, time.UTC)

// newDocument is the first revision of a document with these bytes.
func newDocument(t testing.TB, sum string) doc.Record {
	t.Helper()
	id, err := doc.IDFromHex(sum)
	if err != nil {
		t.Fatal(err)
	}
	return doc.First(doc.Arrival{ID: id, SHA256: sum, Size: 10, Name: "scan.pdf", Channel: "folder", Priority: doc.Normal, ReceivedAt: noon})
}

// numbered gives a revision of document n, with as many fields as its number says.
func numbered(t *testing.T, n int, revision uint64) doc.Record {
	t.Helper()
	sum := sha256.Sum256([]byte(fmt.Sprint(n)))
	r := newDocument(t, hex.EncodeToString(sum[:]))
	r.Revision, r.UpdatedAt, r.State = revision, noon.Add(time.Duration(revision)*time.Second), doc.StateDone
	r.Result = &doc.Result{Type: "receipt"}
	for i := range revision {
		r.Result.Fields = append(r.Result.Fields, doc.Field{Name: fmt.Sprintf("f%d", i), Value: fmt.Sprint(revision), Type: doc.Number, Source: doc.FromText})
	}
	return r
}

// start makes the tables and gives the position.
func start(t testing.TB, s *Sink) record.Position {
	t.Helper()
	p, err := s.Position(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func write(t *testing.T, s *Sink, revs ...record.Revision) {
	t.Helper()
	from := start(t, s)
	if err := s.Write(t.Context(), record.Batch{Revisions: revs, From: from, To: record.Position{Log: "l1", Seq: from.Seq + uint64(len(revs))}}); err != nil {
		t.Fatal(err)
	}
}

func revs(records ...doc.Record) []record.Revision {
	var out []record.Revision
	for _, r := range records {
		out = append(out, record.Revision{Record: r})
	}
	return out
}

// same compares what a query answers with lines.
func same(t *testing.T, database, sql, want string) {
	t.Helper()
	if got := db(t).Query(t, database, sql); got != want {
		t.Errorf("%s\n got %s\nwant %s", sql, got, want)
	}
}

// again gives the same result as a document of other bytes, with a field changed.
func again(t *testing.T, r doc.Record, field, value string) doc.Record {
	t.Helper()
	sum := sha256.Sum256([]byte(r.Name + value))
	out := newDocument(t, hex.EncodeToString(sum[:]))
	result := *r.Result
	result.Fields = slices.Clone(result.Fields)
	result.Field(field).Value = value
	out.Name, out.Result, out.Revision, out.State, out.UpdatedAt = "again "+r.Name, &result, r.Revision, r.State, r.UpdatedAt
	return out
}

// What Recto reads in its samples is found by what a person would ask first.
func TestSink_AnswersWhatPeopleAsk(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	s := at(t, db(t).DSN(name))
	all := samples(t)
	write(t, s, all...)
	copied, credit := again(t, all[2].Record, "seller_name", "FARNWERK GARTEN GMBH"), again(t, all[3].Record, "type_code", "381")
	credit.Result.Field("invoice_number").Value = "INV-48214"
	waits := again(t, all[5].Record, "total", "12.00")
	waits.State = doc.StateReview
	write(t, s, revs(copied, credit, waits)...)

	same(t, name, "SELECT vendor, number, issued_on, gross, currency, credit FROM recto.invoices ORDER BY number, vendor",
		"Quillmere Packaging Ltd INV-48213 2025-05-14 520.29 EUR f\n"+
			"Quillmere Packaging Ltd INV-48214 2025-05-14 -520.29 EUR t\n"+
			"FARNWERK GARTEN GMBH RE-2025/0417 2025-03-18 646.70 EUR f\n"+
			"Farnwerk Garten GmbH RE-2025/0417 2025-03-18 646.70 EUR f\n"+
			"Sprachschule Wortsteg S25-64 2025-04-28 430.00 EUR f")
	same(t, name, "SELECT vendor, month, currency, documents, gross FROM recto.spend_by_vendor_month WHERE vendor ~ '^[QT]' ORDER BY 1",
		"Quillmere Packaging Ltd 2025-05-01 EUR 2 0.00\nThe Copper Heron Restaurant 2025-05-01 GBP 1 46.80")
	same(t, name, "SELECT vendor, number, times FROM recto.possible_duplicates", "FARNWERK GARTEN GMBH RE-2025/0417 2")
	same(t, name, "SELECT month, rate, documents, basis, tax FROM recto.vat_by_rate WHERE month = '2025-03-01' ORDER BY rate",
		"2025-03-01 7 1 184.00 12.88\n2025-03-01 19 1 378.00 71.82")
	same(t, name, "SELECT vendor, gross, currency, age > interval '0' FROM recto.reviews_waiting", "The Copper Heron Restaurant 12.00 GBP t")
	same(t, name, "SELECT day, type, documents, untouched, percent, half_done_within FROM recto.straight_through WHERE type = 'receipt'", "2026-11-23 receipt 3 2 66.7 00:00:02")
	same(t, name, "SELECT complete, last_change FROM recto.freshness", "t 2026-11-23 12:00:02+00")
	same(t, name, "SELECT count(*), count(vendor), count(number) FROM recto.headers WHERE type IN ('identity', 'contract')", "2 0 0") // read by everybody
	same(t, name, "SELECT count(*) FROM recto.fields WHERE name = 'party'", "3")
	same(t, name, "SELECT count(*) FROM recto.records WHERE record->'result'->>'type' = 'invoice'", "5")
	same(t, name, "SELECT count(*), count(quantity), count(unit_price), count(amount), count(tax_rate) FROM recto.items WHERE \"table\" = 'line_items' AND document = '"+string(all[2].Record.ID)+"'", "3 3 3 3 3")
}

// An earlier revision that comes later changes nothing, nor does one that comes again.
func TestSink_LastRevisionWins(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	s := at(t, db(t).DSN(name))
	write(t, s, revs(numbered(t, 1, 2), numbered(t, 1, 4), numbered(t, 1, 3))...)
	write(t, s, revs(numbered(t, 1, 3), numbered(t, 1, 1))...)
	write(t, s, revs(numbered(t, 1, 4))...)
	same(t, name, "SELECT revision, count(*), min(value), max(value) FROM recto.headers JOIN recto.fields USING (document) GROUP BY 1", "4 4 4 4")
	same(t, name, "SELECT count(*) FROM recto.revisions", "4")
	held, err := s.Held(t.Context(), numbered(t, 1, 1).ID)
	if err != nil || held.Last != 4 {
		t.Errorf("held %+v, %v", held, err)
	}
	if held, err = s.Held(t.Context(), numbered(t, 2, 1).ID); err != nil || held.Last != 0 {
		t.Errorf("of a document that is not there: %+v, %v", held, err)
	}
}

func TestSink_ForgetsWhatIsErased(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	s := at(t, db(t).DSN(name))
	r := samples(t)[2].Record
	write(t, s, revs(r)...)
	erased := doc.Record{Arrival: doc.Arrival{ID: r.ID, SHA256: r.SHA256, Size: r.Size, Channel: r.Channel, ReceivedAt: r.ReceivedAt}, Revision: 4, State: doc.StateErased, UpdatedAt: noon.Add(time.Hour), By: "anna"}
	write(t, s, revs(erased)...)
	if err := s.Forget(t.Context(), erased); err != nil {
		t.Fatal(err)
	}
	write(t, s, revs(r)...) // comes again
	same(t, name, "SELECT state, name, vendor, number, gross, reason, type FROM recto.headers", "erased - - - - - -")
	same(t, name, "SELECT (SELECT count(*) FROM recto.records), (SELECT count(*) FROM recto.fields), (SELECT count(*) FROM recto.items)", "0 0 0")
}

// What a database cannot hold is changed or left as text, and stops no other.
func TestSink_TakesPoison(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	s := at(t, db(t).DSN(name))
	r := numbered(t, 1, 1)
	r.Name = "a\x00b\xed\xa0\x80.pdf"
	r.Result = &doc.Result{Type: "invoice", Fields: []doc.Field{
		{Name: "seller_name", Type: doc.Name, Value: strings.Repeat("very long ", 2000)},
		{Name: "invoice_date", Type: doc.Date, Value: "2026-02-30"},
		{Name: "gross_total", Type: doc.Money, Value: strings.Repeat("9", 39)},
		{Name: "net_total", Type: doc.Money, Value: "NaN"},
		{Name: "note", Type: doc.Text, Value: "nul \x00, text \\u0000, back\\\x00"},
		{Name: "taxes", Type: doc.Table, Rows: [][]doc.Field{{{Name: "rate", Value: "19 %"}, {Name: "basis", Value: "\x00"}}}},
	}}
	write(t, s, revs(r, numbered(t, 2, 1))...)
	same(t, name, "SELECT count(*) FROM recto.headers", "2")
	same(t, name, "SELECT name, length(vendor), issued_on, gross, net FROM recto.headers WHERE type = 'invoice'", "a\uFFFDb\uFFFD.pdf 20000 - - -")
	same(t, name, "SELECT value, number, day FROM recto.fields WHERE name IN ('invoice_date', 'net_total') ORDER BY name", "2026-02-30 - -\nNaN - -")
	const note = "nul \uFFFD, text \\u0000, back\\\uFFFD"
	same(t, name, "SELECT value FROM recto.fields WHERE name = 'note'", note)
	same(t, name, "SELECT record->'result'->'fields'->4->>'value' FROM recto.records WHERE record->'result'->>'type' = 'invoice'", note)
}

// A value that this database refuses, whatever the reason, is the document's fault: it is
// put aside. Its text is told to nobody.
func TestSink_SaysWhoseFaultItIs(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	s := at(t, db(t).DSN(name))
	from := start(t, s)
	db(t).Exec(t, name, "ALTER TABLE recto.fields ADD CONSTRAINT no_secrets CHECK (value <> 'secret')")
	r := numbered(t, 1, 1)
	r.Result.Fields[0].Value = "secret"
	b := record.Batch{Revisions: revs(numbered(t, 2, 1), r), From: from, To: record.Position{Log: "l1", Seq: 2}}
	err := s.Write(t.Context(), b)
	if err == nil || strings.Contains(err.Error(), "secret ") || !strings.Contains(err.Error(), "23514") || !strings.Contains(err.Error(), "no_secrets") {
		t.Errorf("refused with %v", err)
	}
	if err := s.Check(t.Context()); err != nil {
		t.Errorf("the database takes others, but: %v", err)
	}
	same(t, name, "SELECT count(*), max(sequence) FROM recto.headers, recto.position", "0 -")

	db(t).Exec(t, name, "ALTER TABLE recto.fields DROP COLUMN page")
	err = s.Write(t.Context(), b)
	if away := s.Check(t.Context()); err == nil || away == nil || !strings.Contains(away.Error(), "differ from those that Recto created") {
		t.Errorf("a column is gone: %v, %v; want no document blamed", err, away)
	}
}

// A database that is read-only, or out of rights, keeps everything waiting and says what to do.
func TestSink_WaitsForRights(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	s := at(t, db(t).DSN(name))
	write(t, s, revs(numbered(t, 1, 1))...)
	next := record.Batch{Revisions: revs(numbered(t, 2, 1)), From: record.Position{Log: "l1", Seq: 1}, To: record.Position{Log: "l1", Seq: 2}}

	db(t).Exec(t, name, "ALTER DATABASE "+name+" SET default_transaction_read_only = on")
	s.db.Load().pool.Reset()
	if err := s.Write(t.Context(), next); err == nil || s.Check(t.Context()) == nil || !strings.Contains(err.Error(), "read-only") {
		t.Errorf("read-only: %v, %v", err, s.Check(t.Context()))
	}
	if p := s.Status(t.Context()); p.State != doc.CopyAway || p.Behind != 99 || !strings.Contains(p.Detail, "read-only") {
		t.Errorf("status while it is read-only: %+v", p)
	}
	db(t).Exec(t, "postgres", "ALTER DATABASE "+name+" RESET default_transaction_read_only")
	if err := s.Write(t.Context(), next); err != nil { // by a connection of before, the last one
		if err := s.Write(t.Context(), next); err != nil {
			t.Errorf("it takes writes again: %v", err)
		}
	}
	if p := s.Status(t.Context()); p.State != doc.CopyWorks || p.Behind != 98 || p.Detail != "" {
		t.Errorf("status afterwards: %+v", p)
	}
}

// Where Recto may make neither tables nor roles, a DBA does it with what recto connect postgres sql prints.
func TestSQL_IsAllADBANeeds(t *testing.T) {
	name := db(t).CreateDatabase(t)
	db(t).Exec(t, name, "CREATE ROLE plain LOGIN; CREATE ROLE asker LOGIN")
	t.Cleanup(func() {
		db(t).Exec(t, name, "DROP OWNED BY plain, asker, recto_writer, recto_reader, recto_auditor; DROP ROLE plain, asker, recto_writer, recto_reader, recto_auditor")
	})
	s := at(t, strings.Replace(db(t).DSN(name), "user=postgres", "user=plain", 1))
	types := []doc.Type{{Name: "ticket", OpenKeys: true, DueWithin: "4h"}}
	s.cfg.Types = func(context.Context) ([]doc.Type, error) { return types, nil }
	_, err := s.Position(t.Context())
	if err == nil || !strings.Contains(err.Error(), "recto connect postgres sql | psql") || !strings.Contains(err.Error(), `GRANT recto_writer TO "plain"`) {
		t.Fatalf("without rights: %v", err)
	}
	for range 2 { // again after each upgrade
		psql := exec.CommandContext(t.Context(), postgrestest.BinDir(t)+"/psql", "-X", "-q", db(t).DSN(name))
		psql.Stdin = strings.NewReader(s.SQL())
		if out, err := psql.CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
	}
	db(t).Exec(t, name, `GRANT recto_writer TO "plain"; GRANT recto_reader TO asker`)
	write(t, s, samples(t)...)
	s.syncTypeViews(t.Context())
	if views := s.db.Load().views; views.digest == "" || views.err != nil {
		t.Errorf("the writer does not find the views up to date: %+v", views)
	}
	s.syncDeadlines(t.Context())
	same(t, name, "SELECT name, due_within::text FROM recto.deadlines", "ticket 04:00:00")
	asker := at(t, strings.Replace(db(t).DSN(name), "user=postgres", "user=asker", 1)).db.Load().pool
	for sql, may := range map[string]bool{
		"SELECT sum(gross)::text FROM recto.invoices": true, "SELECT count(*)::text FROM recto.vat_by_rate": true,
		"SELECT count(*)::text FROM recto.records": false, "SELECT count(*)::text FROM recto.fields": false, "DELETE FROM recto.headers RETURNING name": false,
	} {
		var got string
		if err := asker.QueryRow(t.Context(), sql).Scan(&got); (err == nil) != may {
			t.Errorf("a reader asks %s: %q, %v", sql, got, err)
		}
	}
	if _, err := s.db.Load().pool.Exec(t.Context(), "DROP TABLE recto.items"); err == nil {
		t.Error("the writer may drop tables")
	}
}

// Two clusters never mix their documents, and an older program leaves newer tables alone.
func TestSink_RefusesTablesOfOthers(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	write(t, at(t, db(t).DSN(name)), revs(numbered(t, 1, 1))...)
	other, err := newTargetDB(db(t).DSN(name), "c2")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(other.close)
	s := newSink("c2")
	s.db.Store(other)
	if _, err := s.Position(t.Context()); err == nil || !strings.Contains(err.Error(), "belong to another cluster, c1") {
		t.Errorf("the other cluster may write: %v", err)
	}
	if err := s.Write(t.Context(), record.Batch{Revisions: revs(numbered(t, 2, 1))}); err == nil || s.Check(t.Context()) == nil {
		t.Errorf("the other cluster writes: %v", err)
	}
	same(t, name, "SELECT count(*) FROM recto.headers", "1")
	db(t).Exec(t, name, "INSERT INTO recto.versions (version) VALUES (99)")
	if _, err := at(t, db(t).DSN(name)).Position(t.Context()); err == nil || !strings.Contains(err.Error(), "newer Recto (schema version 99; this node supports 2): upgrade this node") {
		t.Errorf("newer tables: %v", err)
	}
}

// A database that comes back from an old backup is noticed, and copying goes on from there.
func TestSink_RestoredFromABackup(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	s := at(t, db(t).DSN(name))
	write(t, s, revs(numbered(t, 1, 1))...)
	dump := exec.CommandContext(t.Context(), postgrestest.BinDir(t)+"/pg_dump", "--clean", "--if-exists", db(t).DSN(name))
	backup, err := dump.Output()
	if err != nil {
		t.Fatal(err)
	}
	write(t, s, revs(numbered(t, 2, 1), numbered(t, 1, 2))...)
	on, done, yes := s.Enabled(t.Context())
	defer done()
	if s.Status(t.Context()); !yes || on.Err() != nil {
		t.Fatal("it is to be asked again without a reason")
	}
	psql := exec.CommandContext(t.Context(), postgrestest.BinDir(t)+"/psql", "-X", "-q", "-v", "ON_ERROR_STOP=1", db(t).DSN(name))
	psql.Stdin = strings.NewReader(string(backup))
	if out, err := psql.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	p := s.Status(t.Context())
	select {
	case <-on.Done():
	case <-time.After(time.Minute):
		t.Errorf("nobody is told to ask for the position again: %+v", p)
	}
	err = s.Write(t.Context(), record.Batch{Revisions: revs(numbered(t, 3, 1)), From: record.Position{Log: "l1", Seq: 3}, To: record.Position{Log: "l1", Seq: 4}})
	if !errors.Is(err, record.ErrMoved) {
		t.Errorf("written behind a gap: %v", err)
	}
	if at := start(t, s); at != (record.Position{Log: "l1", Seq: 1}) {
		t.Errorf("position %+v", at)
	}
}

// The setting is used, changed and dropped while everything runs, and its password is shown nowhere.
func TestSink_FollowsItsSetting(t *testing.T) {
	t.Parallel()
	first, second := db(t).CreateDatabase(t), db(t).CreateDatabase(t)
	s := newSink("c1")
	var logged strings.Builder
	s.cfg.Logger = slog.New(slog.NewTextHandler(&logged, nil))
	s.Start(hundred{})
	if _, _, on := s.Enabled(t.Context()); on {
		t.Error("it is on without a setting")
	}
	until := func(what string, ok func() bool) {
		t.Helper()
		ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
		defer cancel()
		for !ok() {
			if !background.Sleep(ctx, 5*time.Millisecond) {
				t.Fatalf("not within 20 seconds: %s", what)
			}
		}
	}
	set := func(dsn string, anyway bool) error {
		p, err := s.Set(t.Context(), dsn, anyway, "anna")
		if strings.Contains(fmt.Sprint(p, err), "geheim") {
			t.Errorf("the password is told: %v, %v", p, err)
		}
		return err
	}
	for _, bad := range []string{
		"postgres://u:geheim@host:x/db", "host=h password = 'geheim' port=y", "geheim", "postgres://u:ge%heim@h/db", "host=" + db(t).Dir + "/none password=geheim user=u dbname=d",
	} {
		if err := set(bad, false); err == nil {
			t.Errorf("%q is taken", bad)
		}
	}
	if _, err := s.Test(t.Context(), db(t).DSN(first)); err != nil {
		t.Fatal(err)
	}
	same(t, first, "SELECT count(*) FROM pg_namespace WHERE nspname = 'recto'", "0") // a trial leaves nothing
	if err := set(db(t).DSN(first)+" password=geheim", false); err != nil {
		t.Fatal(err)
	}
	same(t, first, "SELECT cluster FROM recto.position", "c1") // who looks now finds the tables
	until("it is on", func() bool { _, _, on := s.Enabled(t.Context()); return on })
	start(t, s)
	on, done, _ := s.Enabled(t.Context())
	defer done()
	if err := set(db(t).DSN(second), false); err != nil {
		t.Fatal(err)
	}
	if p := s.db.Load(); p == nil || p.dsn != db(t).DSN(second) {
		t.Error("Set returned before the sink switched to the second database")
	}
	until("the first is left", func() bool { return on.Err() != nil })
	until("the second is new", func() bool { at, err := s.Position(t.Context()); return err == nil && at == record.Position{} })
	if err := s.Disable(t.Context()); err != nil {
		t.Fatal(err)
	}
	if _, _, on := s.Enabled(t.Context()); on {
		t.Error("Disable returned before the sink was switched off")
	}
	s.Stop()
	if text := logged.String(); strings.Contains(text, "geheim") || !strings.Contains(text, "postgres@"+db(t).Dir+"/"+second) {
		t.Errorf("logged: %s", text)
	}
}
