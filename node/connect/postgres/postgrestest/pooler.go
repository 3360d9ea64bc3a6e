package postgrestest

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/sys/background"
)

// Pooler is a PgBouncer process that assigns a different server connection to each transaction or statement.
type Pooler struct{ dir string }

// NewPooler starts a Pooler in front of s, which stops when the test ends. mode is "transaction" or "statement".
func NewPooler(t testing.TB, s *Server, mode string) *Pooler {
	t.Helper()
	p := &Pooler{dir: filepath.Join(s.Dir, "pooler-"+mode)}
	conf := fmt.Sprintf(`[databases]
* = host=%s user=postgres
[pgbouncer]
listen_addr =
unix_socket_dir = %s
auth_type = any
pool_mode = %s
default_pool_size = 3
server_round_robin = 1
`, s.Dir, p.dir, mode)
	err := os.Mkdir(p.dir, 0o777)
	if err == nil {
		err = os.Chmod(p.dir, 0o777) // the server's user needs access, whatever the umask
	}
	file, ferr := os.CreateTemp(p.dir, "*.ini")
	if err == nil && ferr == nil {
		_, err = file.WriteString(conf)
	}
	if err != nil || ferr != nil || file.Chmod(0o644) != nil || file.Close() != nil {
		t.Fatal(err, ferr)
	}
	cmd := exec.Command(testenv.Program(t, "pgbouncer"), "-q", file.Name())
	cmd.SysProcAttr = s.procAttr
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Signal(syscall.SIGTERM)
		_ = cmd.Wait()
	})
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for {
		c, err := pgx.Connect(ctx, p.DSN("postgres")+" default_query_exec_mode=exec")
		if err == nil {
			_ = c.Close(ctx)
			return p
		}
		if !background.Sleep(ctx, 50*time.Millisecond) {
			t.Fatal(err)
		}
	}
}

// DSN returns the connection string for a database through the pooler.
func (p *Pooler) DSN(database string) string {
	return fmt.Sprintf("host=%s port=6432 user=postgres dbname=%s", p.dir, database)
}
