package postgres

import (
	"context"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/connect/postgres/postgrestest"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
)

// encoded makes a database with an encoding of its own, and gives its name.
func encoded(t *testing.T, encoding string) string {
	t.Helper()
	name := "t_" + strings.ToLower(encoding)
	db(t).Exec(t, "postgres", "CREATE DATABASE "+name+" ENCODING '"+encoding+"' TEMPLATE template0 LOCALE 'C'")
	return name
}

// A database that cannot hold every name is refused, and the statement that is named makes one
// that can.
func TestSet_RefusesOtherEncodings(t *testing.T) {
	t.Parallel()
	for _, encoding := range []string{"LATIN1", "WIN1252", "SQL_ASCII"} {
		name := encoded(t, encoding)
		_, err := newSink("c1").Set(t.Context(), db(t).DSN(name), false, "anna")
		if err == nil || !strings.Contains(err.Error(), encoding) {
			t.Errorf("%s: %v", encoding, err)
			continue
		}
		_, statement, _ := strings.Cut(err.Error(), "one with ")
		statement, _, _ = strings.Cut(statement, ", and use")
		db(t).Exec(t, "postgres", statement)
		s := at(t, db(t).DSN(name+"_utf8"))
		r := numbered(t, 1, 1)
		r.Name = "Müller Łódź 日本.pdf"
		write(t, s, revs(r)...)
		same(t, name+"_utf8", "SELECT name FROM recto.headers", r.Name)
	}
}

// Tables that an earlier version made in such a database go on, and hold what they can.
func TestSink_GoesOnInOtherEncodings(t *testing.T) {
	t.Parallel()
	name := encoded(t, "LATIN2")
	db(t).Exec(t, name, createSchemaSQL+schemaFile("1")+"INSERT INTO recto.versions (version) VALUES (1);"+schemaFile("2")+"INSERT INTO recto.versions (version) VALUES (2);")
	r := numbered(t, 1, 1)
	r.Name = "Müller.pdf"
	write(t, at(t, db(t).DSN(name)), revs(r)...)
	if got := db(t).Query(t, name+" client_encoding=UTF8", "SELECT encode(convert_to(name, 'UTF8'), 'hex') FROM recto.headers"); !strings.HasPrefix(got, "4dc3bc6c") {
		t.Errorf("the name has become %s", got)
	}
}

// Options of libpq that concern the client alone change nothing, or are refused by name.
func TestOptions_OfLibpq(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	for _, o := range []string{
		"keepalives=1", "keepalives_idle=30", "keepalives_interval=5", "keepalives_count=3", "gssencmode=prefer", "gssencmode=disable", "load_balance_hosts=random", "sslcompression=0",
		"tcp_user_timeout=1000", "fallback_application_name=mine", "client_encoding=auto", "channel_binding=prefer", "connect_timeout=5", "options='-c geqo=off'", "target_session_attrs=read-write",
	} {
		if _, err := newSink("c1").Test(t.Context(), db(t).DSN(name)+" "+o); err != nil {
			t.Errorf("%s: %v", o, err)
		}
	}
	for _, o := range []string{"hostaddr=127.0.0.1", "requirepeer=postgres", "sslcrl=/x.pem", "gssencmode=require", "ssl_min_protocol_version=TLSv1.3"} {
		option, _, _ := strings.Cut(o, "=")
		if _, err := newSink("c1").Test(t.Context(), db(t).DSN(name)+" "+o); doc.CodeOf(err) != doc.Invalid || !strings.Contains(err.Error(), option) {
			t.Errorf("%s: %v", o, err)
		}
	}
	for _, o := range []string{"nonsense=1", "work_mem=much"} {
		if _, err := newSink("c1").Test(t.Context(), db(t).DSN(name)+" "+o); err == nil || !strings.Contains(err.Error(), "option of the address") {
			t.Errorf("%s: %v", o, err)
		}
	}
}

// refusing is a log of which a document was refused.
type refusing struct {
	Log
	list []record.Rejection
}

func (refusing) Lag(context.Context, record.Position) (record.Lag, error) { return record.Lag{}, nil }
func (r refusing) Rejections() []record.Rejection                         { return r.list }

// A document that the database does not take is missing there, whatever the position says.
func TestStatus_CountsWhatIsRefused(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	s := at(t, db(t).DSN(name))
	write(t, s, revs(numbered(t, 1, 1))...)
	db(t).Exec(t, name, "ALTER TABLE recto.headers ADD CONSTRAINT small CHECK (bytes < 5) NOT VALID")
	r := numbered(t, 2, 1)
	err := s.Write(t.Context(), record.Batch{Revisions: revs(r)})
	if err == nil || !strings.Contains(err.Error(), `constraint "small" of recto.headers`) {
		t.Fatalf("refused with %v", err)
	}
	var log Log = refusing{list: []record.Rejection{{Sink: Name, ID: r.ID, Reason: err.Error(), Since: time.Now().Add(-3 * time.Minute)}}}
	s.log.Store(&log)
	p := s.Status(t.Context())
	if text := p.String(); p.Behind != 1 || !strings.HasPrefix(text, "1 revision behind, the oldest for 3 minutes; rejected and being retried: 1; document "+string(r.ID)) {
		t.Errorf("%d: %s", p.Behind, text)
	}
	s.lastStatus.Store(&p)
	if g := s.Gauges(); g["revisions"] != 1 || g["seconds"] < 170 {
		t.Errorf("%v", g)
	}
}

// The repair that Recto advises brings back all that there was, without a new document and
// without a frightening word.
func TestSink_MakesAnewWhatSomebodyDropped(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	s := at(t, db(t).DSN(name))
	s.cfg.Types = func(context.Context) ([]doc.Type, error) {
		return []doc.Type{{Name: "receipt", Fields: []doc.FieldSpec{{Name: "f0", Type: doc.Number}}}}, nil
	}
	write(t, s, revs(numbered(t, 1, 1))...)
	s.syncTypeViews(t.Context())
	same(t, name, "SELECT f0 FROM recto_types.receipt", "1")
	for _, drop := range []string{"DROP SCHEMA recto CASCADE", "DROP SCHEMA recto_types CASCADE", "DROP VIEW recto_types.receipt"} {
		on, done, _ := s.Enabled(t.Context())
		db(t).Exec(t, name, drop)
		p := s.Status(t.Context())
		if p.State != doc.CopyWorks || p.Detail != "" {
			t.Errorf("%s: %s", drop, p)
		}
		if strings.Contains(drop, "recto ") {
			<-on.Done()                             // who feeds it is asked to begin anew
			write(t, s, revs(numbered(t, 1, 1))...) // as it does
		}
		done()
		s.syncTypeViews(t.Context())
		same(t, name, "SELECT f0 FROM recto_types.receipt", "1")
	}
}

// Several members find a new database at the same moment.
func TestPosition_MakesTablesOnce(t *testing.T) {
	t.Parallel()
	for range 5 {
		name := db(t).CreateDatabase(t)
		errs := make(chan error)
		for range 6 {
			s := at(t, db(t).DSN(name))
			go func() {
				_, err := s.Position(t.Context())
				errs <- err
			}()
		}
		for range 6 {
			if err := <-errs; err != nil {
				t.Error(err)
			}
		}
	}
}

// What the version of 20 December 2026 made, and what a site built on it, goes on working.
func TestMigration_OfTablesWithData(t *testing.T) {
	t.Parallel()
	dump, err := os.Open("testdata/712e868.sql")
	if err != nil {
		t.Fatal(err)
	}
	defer dump.Close()
	name := db(t).CreateDatabase(t)
	psql := exec.CommandContext(t.Context(), postgrestest.BinDir(t)+"/psql", "-X", "-q", "-v", "ON_ERROR_STOP=1", db(t).DSN(name))
	psql.Stdin = dump
	if out, err := psql.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	db(t).Exec(t, name, "CREATE VIEW public.mine AS SELECT sum(gross) AS gross, max(documents) AS most FROM recto.spend_by_vendor_month; CREATE VIEW public.bills AS SELECT * FROM recto_types.invoice")
	before := map[string]string{}
	for _, sql := range []string{"SELECT * FROM recto.headers ORDER BY 1", "SELECT * FROM recto.fields ORDER BY 1, 2", "SELECT * FROM public.mine", "SELECT * FROM public.bills ORDER BY 1", "SELECT log, sequence FROM recto.position"} {
		before[sql] = db(t).Query(t, name, sql)
	}
	s := at(t, db(t).DSN(name))
	if p := start(t, s); p != (record.Position{Log: "l1", Seq: 9}) {
		t.Errorf("it goes on from %+v", p)
	}
	s.cfg.Types = func(context.Context) ([]doc.Type, error) {
		return []doc.Type{{Name: "invoice", Fields: []doc.FieldSpec{{Name: "seller_name", Title: "Seller", Type: doc.Name}, {Name: "gross_total", Type: doc.Money}, {Name: "invoice_date", Type: doc.Date}, {Name: "line_items", Type: doc.Table}}}}, nil
	}
	s.syncTypeViews(t.Context())
	if err := s.db.Load().views.err; err != nil {
		t.Fatal(err)
	}
	for sql, want := range before {
		same(t, name, sql, want)
	}
	same(t, name, "SELECT count(*) > 0 FROM recto.counted", "t")
	write(t, s, revs(numbered(t, 3, 1))...)
	same(t, name, "SELECT count(*) FROM recto.headers", "10")
}

// Whoever opens the schema in a reporting tool reads what each column means.
func TestViews_SayWhatTheyMean(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	s := at(t, db(t).DSN(name))
	s.cfg.Types = func(context.Context) ([]doc.Type, error) {
		return []doc.Type{{Name: "invoice", Fields: []doc.FieldSpec{{Name: "seller_name", Title: "Seller's $make$; {{digest}}\x00 'name'", Type: doc.Name}, {Name: "notes", Type: doc.Text, Repeated: true}}}}, nil
	}
	write(t, s, samples(t)...)
	s.syncTypeViews(t.Context())
	same(t, name, `SELECT r.relname, a.attname FROM pg_class r JOIN pg_attribute a ON a.attrelid = r.oid AND a.attnum > 0
		WHERE r.relnamespace IN ('recto'::regnamespace, 'recto_types'::regnamespace) AND r.relkind IN ('r', 'v')
		AND (col_description(r.oid, a.attnum) IS NULL OR obj_description(r.oid, 'pg_class') IS NULL)`, "")
	same(t, name, "SELECT col_description('recto_types.invoice'::regclass, attnum) FROM pg_attribute WHERE attrelid = 'recto_types.invoice'::regclass AND attname IN ('seller_name', 'notes') ORDER BY attnum", "Seller's $make$; {{digest}}\uFFFD 'name'.\nnotes: one value a line.")
}

// An invoice that arrived twice is counted once.
func TestViews_CountAnInvoiceOnce(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	s := at(t, db(t).DSN(name))
	all := samples(t)
	write(t, s, all...)
	sum := "SELECT sum(gross), sum(documents) FROM recto.spend_by_vendor_month"
	tax := "SELECT sum(tax), sum(documents) FROM recto.vat_by_rate"
	once, taxOnce := db(t).Query(t, name, sum), db(t).Query(t, name, tax)
	for _, r := range all {
		if f := r.Record.Result.Facts(); f.Vendor != "" && f.Number != "" {
			twice := again(t, r.Record, r.Record.Result.Fields[0].Name, r.Record.Result.Fields[0].Value)
			twice.ReceivedAt = noon.Add(time.Hour)
			write(t, s, revs(twice)...)
		}
	}
	same(t, name, sum, once)
	same(t, name, tax, taxOnce)
	same(t, name, "SELECT count(*) > 0 FROM recto.possible_duplicates", "t")
}

// Two invoices that are alike but for what a person said of them both count, and nobody is pointed to them again.
func TestViews_CountWhatAPersonKeptApart(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	s := at(t, db(t).DSN(name))
	first := samples(t)[2].Record
	second := again(t, first, "seller_name", first.Result.Field("seller_name").Value)
	second.ReceivedAt = first.ReceivedAt.Add(time.Hour)
	write(t, s, revs(first, second)...)
	counted, doubled := "SELECT count(*), sum(gross) FROM recto.counted", "SELECT number, times, array_length(documents, 1) FROM recto.possible_duplicates"
	same(t, name, counted, "1 646.70")
	same(t, name, doubled, "RE-2025/0417 2 2")
	second.Revision++
	second.Twins = []doc.Duplicate{{ID: first.ID, Signs: []string{"number"}, Answer: doc.TwinAnother, By: "user:anna"}}
	write(t, s, revs(second)...)
	same(t, name, counted, "2 1293.40")
	same(t, name, doubled, "")
	second.Revision++
	second.State, second.Twins[0].Answer = doc.StateFailed, doc.TwinSame
	write(t, s, revs(second)...)
	same(t, name, counted, "1 646.70")
	same(t, name, doubled, "")
}

func TestViews_ShowWhatPeopleCorrected(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	s := at(t, db(t).DSN(name))
	r := numbered(t, 1, 2)
	r.Result.Fields = append(r.Result.Fields, doc.Field{Name: "company", Value: "Apex", Type: doc.Name, Source: doc.FromPerson})
	r.Review = &doc.Review{By: "anna", At: noon, Type: "receipt", Labels: map[string]string{"company": "Apex", "f0": "2", "f1": ""},
		Read: []doc.Pick{{Field: "company", Value: "Apcx", Confidence: 0.5}, {Field: "f0", Value: "2", Confidence: 0.9}}}
	write(t, s, revs(r)...)
	same(t, name, "SELECT field, read, corrected, changed, corrected_by FROM recto.corrections ORDER BY field", "company Apcx Apex t anna\nf0 2 2 f anna\nf1 -  f anna")
	same(t, name, "SELECT vendor, sum(changed), sum(documents) FROM recto.corrections_by_vendor GROUP BY 1", "Apex 1 3")
}

// A role of readers that is made at any time gets its rights by itself.
func TestReaders_GetTheirRights(t *testing.T) {
	name := db(t).CreateDatabase(t)
	s := at(t, db(t).DSN(name))
	write(t, s, samples(t)...)
	s.syncTypeViews(t.Context())
	db(t).Exec(t, name, "CREATE ROLE recto_reader; CREATE ROLE reporter LOGIN IN ROLE recto_reader")
	t.Cleanup(func() { db(t).Exec(t, name, "DROP OWNED BY recto_reader, reporter; DROP ROLE recto_reader, reporter") })
	s.syncTypeViews(t.Context())
	p, err := newTargetDB(strings.Replace(db(t).DSN(name), "user=postgres", "user=reporter", 1), "c1")
	if err != nil {
		t.Fatal(err)
	}
	defer p.close()
	var n int
	if err := p.pool.QueryRow(t.Context(), "SELECT count(*) FROM recto.invoices").Scan(&n); err != nil || n == 0 {
		t.Errorf("%d invoices, %v", n, err)
	}
	if err := p.pool.QueryRow(t.Context(), "SELECT count(*) FROM recto.records").Scan(&n); err == nil {
		t.Error("a reader sees whole documents")
	}
}
