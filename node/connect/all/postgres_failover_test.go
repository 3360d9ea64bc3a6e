package all_test

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/connect/postgres/postgrestest"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// What is set on one member holds for all. The one on duty copies; when it is gone,
// another goes on, and erasing reaches the copy.
func TestPostgres_GoesOnWithAnotherMember(t *testing.T) {
	srv := newPostgres(t)
	name := srv.CreateDatabase(t)
	dsn, ask := srv.DSN(name), func(sql string) string { return srv.Query(t, name, sql) }
	s := nodetest.Start(t, 3)
	submit := func(m *nodetest.Member, n int) doc.ID {
		t.Helper()
		b := nodetest.Invoice(fmt.Sprint("P-", n))
		r, err := m.Submit(t.Context(), fmt.Sprintf("%d.xml", n), bytes.NewReader(b), int64(len(b)), client.SubmitOptions{})
		if err != nil {
			t.Fatal(err)
		}
		return r.ID
	}
	there := func(n int) func(context.Context) bool {
		return func(context.Context) bool {
			return ask("SELECT CASE WHEN to_regclass('recto.headers') IS NULL THEN '' ELSE 'made' END") == "made" &&
				ask("SELECT count(*) FROM recto.headers WHERE vendor = 'Papier GmbH' AND state = 'done'") == fmt.Sprint(n)
		}
	}
	first := submit(s.Members[0], 1)
	if _, err := s.Members[1].SetPostgres(t.Context(), doc.PostgresSetting{DSN: dsn}); err != nil {
		t.Fatal(err)
	}
	s.Until("what was read before is copied", there(1))
	for _, m := range s.Members {
		s.Until(m.Name+" knows of the copy", func(ctx context.Context) bool {
			p, err := m.Postgres(ctx)
			return err == nil && p.On && p.Behind == 0 && p.State == doc.CopyWorks
		})
	}
	s.Members[0].Stop()
	submit(s.Members[1], 2)
	s.Until("another member goes on", there(2))
	s.Until("a document is erased", func(ctx context.Context) bool { // the log may just have changed hands
		_, err := s.Members[2].EraseWithChoice(ctx, first, doc.KeepRelated)
		return err == nil
	})
	s.Until("the erased one is gone", there(1))
	s.Until("it is switched off", func(ctx context.Context) bool { return s.Members[2].DisablePostgres(ctx) == nil })
	s.Until("it is off on the other member, too", func(ctx context.Context) bool {
		p, err := s.Members[1].Postgres(ctx)
		return err == nil && !p.On
	})
}

// A standby that is promoted while documents come gets all of them, by an address that names
// both servers: when the old one is gone, and when it lives on and takes no writes.
func TestPostgres_FollowsAPromotedStandby(t *testing.T) {
	s := nodetest.Start(t, 1)
	first := newPostgres(t)
	m, name := s.Members[0], first.CreateDatabase(t) // before the base backup, because replication is asynchronous
	second, err := first.Standby()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { removePostgres(t, second) })
	dsn := fmt.Sprintf("host=%s,%s user=postgres dbname=%s target_session_attrs=read-write", first.Dir, second.Dir, name)
	if _, err := m.SetPostgres(t.Context(), doc.PostgresSetting{DSN: dsn}); err != nil {
		t.Fatal(err)
	}
	sent := 0
	submit := func(n int) {
		t.Helper()
		for range n {
			sent++
			b := nodetest.Invoice(fmt.Sprint("S-", sent))
			if _, err := m.Submit(t.Context(), fmt.Sprintf("%d.xml", sent), bytes.NewReader(b), int64(len(b)), client.SubmitOptions{}); err != nil {
				t.Fatal(err)
			}
		}
	}
	all := func(at *postgrestest.Server) func(context.Context) bool {
		return func(ctx context.Context) bool {
			got, err := at.TryQuery(ctx, name, "SELECT count(*) FROM recto.headers WHERE state = 'done'")
			p, perr := m.Postgres(ctx)
			return err == nil && perr == nil && got == fmt.Sprint(sent) && p.Behind == 0 && p.State == doc.CopyWorks
		}
	}
	submit(10)
	s.Until("the first has all", all(first))

	submit(10)
	first.Exec(t, "postgres", "ALTER SYSTEM SET default_transaction_read_only = on")
	first.Exec(t, "postgres", "SELECT pg_reload_conf()")
	second.Exec(t, "postgres", "SELECT pg_promote()")
	submit(10)
	s.Until("the second has all, while the first lives on", all(second))

	third, err := second.Standby()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { removePostgres(t, third) })
	dsn = strings.Replace(dsn, first.Dir, third.Dir, 1)
	if _, err := m.SetPostgres(t.Context(), doc.PostgresSetting{DSN: dsn}); err != nil {
		t.Fatal(err)
	}
	submit(10)
	if err := second.Shutdown(); err != nil {
		t.Fatal(err)
	}
	third.Exec(t, "postgres", "SELECT pg_promote()")
	submit(10)
	s.Until("the third has all, after the second died", all(third))
	if r, err := checkReplica(s, m); err != nil || r.Different != 0 || r.Documents != sent {
		t.Errorf("afterwards %+v, %v", r, err)
	}
}

// checkReplica compares the PostgreSQL replica with the documents. It first waits for the automatic reconciliation,
// if that is running.
func checkReplica(s *nodetest.Site, m *nodetest.Member) (result doc.ReconcileResult, err error) {
	s.Until("no other reconciliation is running", func(ctx context.Context) bool {
		result, err = m.Reconcile(ctx, doc.ReconcileSetting{Check: true}, func(doc.ReconcileResult) {})
		return doc.CodeOf(err) != doc.Conflict
	})
	return result, err
}

func newPostgres(t *testing.T, settings ...string) *postgrestest.Server {
	t.Helper()
	s, err := postgrestest.New(t, settings...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { removePostgres(t, s) })
	return s
}

func removePostgres(t *testing.T, s *postgrestest.Server) {
	if err := s.Remove(); err != nil {
		t.Error(err)
	}
}
