package postgres

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"testing"

	"github.com/recto-edge/recto/node/connect/postgres/postgrestest"
)

// db is the server that all tests share; each has a database of its own.
var db *postgrestest.Server

func TestMain(m *testing.M) {
	code := 1
	var err error
	if dsn := os.Getenv(feedEnv); dsn != "" {
		documents, err := strconv.Atoi(os.Getenv(feedEnv + "_DOCUMENTS"))
		if err == nil {
			err = feed(context.Background(), dsn, documents)
		}
		if err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		os.Exit(0)
	}
	if db, err = postgrestest.New(); err == nil {
		code = m.Run()
		err = db.Remove()
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "PostgreSQL 15 for tests (make test-deps installs it):", err)
		code = 1
	}
	os.Exit(code)
}
