package postgres

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"sync"
	"testing"

	"github.com/recto-edge/recto/node/connect/postgres/postgrestest"
)

// shared is the server that all tests share; each has a database of its own.
var shared struct {
	sync.Mutex
	server *postgrestest.Server
}

// db returns the shared server, which the first caller starts.
func db(t testing.TB) *postgrestest.Server {
	t.Helper()
	shared.Lock()
	defer shared.Unlock()
	if shared.server == nil {
		server, err := postgrestest.New(t)
		if err != nil {
			t.Fatal(err)
		}
		shared.server = server
	}
	return shared.server
}

func TestMain(m *testing.M) {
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
	code := m.Run()
	if shared.server != nil {
		if err := shared.server.Remove(); err != nil {
			fmt.Fprintln(os.Stderr, "remove the PostgreSQL server:", err)
			code = 1
		}
	}
	os.Exit(code)
}
