package postgres

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/recto-edge/recto/node/sys/background"
)

func TestRefusedPasswordWaitsForASuccessfulTest(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	database := db(t).CreateDatabase(t)
	db(t).Exec(t, "postgres", "CREATE ROLE guarded SUPERUSER LOGIN PASSWORD 'old'")
	if err := os.WriteFile(filepath.Join(db(t).Dir, "hba"), []byte("local all guarded scram-sha-256\nlocal all all trust\nlocal replication all trust\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	if err := os.Rename(filepath.Join(db(t).Dir, "hba"), filepath.Join(db(t).Dir, "data", "pg_hba.conf")); err != nil {
		t.Fatal(err)
	}
	db(t).Exec(t, "postgres", "SELECT pg_reload_conf()")
	dsn := db(t).DSN(database) + " user=guarded password=new"
	for { // until the server has loaded the file
		c, err := pgx.Connect(ctx, dsn)
		if err != nil {
			break
		}
		_ = c.Close(ctx)
		background.Sleep(ctx, 5*time.Millisecond)
	}

	s := newSink("c1")
	s.setRunning(true)
	if _, err := s.Set(ctx, dsn, true, "anna"); err != nil {
		t.Fatal(err)
	}
	p := s.db.Load()
	defer p.close()
	for _, password := range []string{"old", "new"} { // the second would succeed if it reached the server
		db(t).Exec(t, "postgres", "ALTER ROLE guarded PASSWORD '"+password+"'")
		if err := p.classifyError(p.pool.Ping(ctx)); err == nil || !strings.Contains(err.Error(), "28P01") {
			t.Fatalf("while the server has the password %q: %v", password, err)
		}
	}
	before := s.stored().Version()
	if _, err := s.Test(ctx, ""); err != nil || s.stored().Version() == before {
		t.Fatalf("the test does not notify the nodes: %v", err)
	}
	s.applySetting()
	if err := p.pool.Ping(ctx); err != nil {
		t.Errorf("after a successful test: %v", err)
	}
}
