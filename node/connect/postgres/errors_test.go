package postgres

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/connect/postgres/postgrestest"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
)

// A pooler gives each transaction another connection of the server. It needs no setting.
func TestSink_BehindAPooler(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	s := at(t, postgrestest.NewPooler(t, db(t), "transaction").DSN(name))
	for n := range 20 {
		write(t, s, revs(numbered(t, n, 1), numbered(t, n, 2))...)
		if held, err := s.Held(t.Context(), numbered(t, n, 1).ID); err != nil || held.Last != 2 {
			t.Fatalf("held %+v, %v", held, err)
		}
	}
	same(t, name, "SELECT count(*), min(revision) FROM recto.headers", "20 2")
	if _, err := s.Test(t.Context(), ""); err != nil {
		t.Error(err)
	}
}

// A pooler that gives each statement another connection has no transactions.
func TestSet_RefusesAPoolerWithoutTransactions(t *testing.T) {
	t.Parallel()
	dsn := postgrestest.NewPooler(t, db(t), "statement").DSN(db(t).CreateDatabase(t))
	if _, err := newSink("c1").Set(t.Context(), dsn, false, "anna"); err == nil || !strings.Contains(err.Error(), "pool_mode = transaction") {
		t.Errorf("it says %v", err)
	}
}

// A full disk is no fault of a document, and copying goes on once there is room.
func TestSink_WaitsForRoom(t *testing.T) {
	name, small := "small", t.TempDir()
	testenv.Root(t)
	testenv.Permission(t, "a mount", syscall.Mount("recto-test", small, "tmpfs", 0, "size=24m,mode=777"))
	t.Cleanup(func() {
		db(t).Exec(t, "postgres", "DROP DATABASE IF EXISTS small WITH (FORCE)")
		db(t).Exec(t, "postgres", "DROP TABLESPACE IF EXISTS small")
		if err := syscall.Unmount(small, 0); err != nil {
			t.Error(err)
		}
	})
	for dir := filepath.Dir(small); dir != os.TempDir() && dir != "/"; dir = filepath.Dir(dir) {
		if err := os.Chmod(dir, 0o755); err != nil { // the server is another user
			t.Fatal(err)
		}
	}
	if err := db(t).Chown(small); err != nil {
		t.Fatal(err)
	}
	db(t).Exec(t, "postgres", "CREATE TABLESPACE small LOCATION '"+small+"'")
	db(t).Exec(t, "postgres", "CREATE DATABASE small TABLESPACE small")
	s := at(t, db(t).DSN(name))
	write(t, s, revs(numbered(t, 1, 1))...)
	filler := filepath.Join(small, "filler")
	fill(t, filler)
	big := numbered(t, 2, 1)
	for n := range 4000 {
		big.Result.Fields = append(big.Result.Fields, doc.Field{Name: "f", Value: fmt.Sprint(strings.Repeat("x", n%500), n), Type: doc.Text})
	}
	next := record.Batch{Revisions: revs(big), From: record.Position{Log: "l1", Seq: 1}, To: record.Position{Log: "l1", Seq: 2}}
	if err := s.Write(t.Context(), next); !errors.Is(err, record.ErrAway) || !strings.Contains(err.Error(), "disk of Postgres") {
		t.Errorf("on a full disk: %v", err)
	}
	if p := s.Status(t.Context()); p.State != doc.CopyAway || !strings.Contains(p.Detail, "free some space") {
		t.Errorf("status %+v", p)
	}
	if err := os.Remove(filler); err != nil {
		t.Fatal(err)
	}
	if err := s.Write(t.Context(), next); err != nil {
		t.Errorf("with room again: %v", err)
	}
}

// fill writes a file until the disk is full.
func fill(t *testing.T, path string) {
	t.Helper()
	f, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	for chunk := make([]byte, 4096); ; {
		if _, err := f.Write(chunk); errors.Is(err, syscall.ENOSPC) {
			return
		} else if err != nil {
			t.Fatal(err)
		}
	}
}
