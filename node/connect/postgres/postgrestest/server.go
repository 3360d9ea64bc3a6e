// Package postgrestest starts PostgreSQL servers for tests. Each server lives in a temporary directory and
// listens only on a Unix socket there.
package postgrestest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/recto-edge/recto/node/sys/background"
)

// Server is a PostgreSQL server for tests. Dir contains its socket.
type Server struct {
	Dir      string
	binDir   string
	settings []string
	procAttr *syscall.SysProcAttr // Postgres refuses to run as root
	cmd      *exec.Cmd
	down     chan struct{} // closed when cmd has exited
	made     atomic.Int32  // number of databases created
}

// New initialises and starts a server. Each setting has the form name=value, as in postgresql.conf.
func New(t testing.TB, settings ...string) (*Server, error) {
	t.Helper()
	s, err := newServerDir(BinDir(t), settings)
	if err != nil {
		return nil, err
	}
	initdb := s.command("initdb", "-D", s.dataDir(), "-U", "postgres", "--auth=trust", "-E", "UTF8", "--locale=C", "--no-sync")
	if out, err := initdb.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("%w: %s", err, out)
	}
	return s, s.Start()
}

// newServerDir returns an uninitialised Server with a temporary directory that the server's user can write to.
func newServerDir(binDir string, settings []string) (*Server, error) {
	dir, err := os.MkdirTemp("", "recto-pg-")
	if err != nil {
		return nil, err
	}
	s := &Server{Dir: dir, binDir: binDir, settings: settings, procAttr: &syscall.SysProcAttr{}}
	if os.Getuid() != 0 {
		return s, nil
	}
	u, err := user.Lookup("postgres")
	if err != nil {
		return nil, err
	}
	uid, err1 := strconv.Atoi(u.Uid)
	gid, err2 := strconv.Atoi(u.Gid)
	if err := errors.Join(err1, err2, os.Chown(dir, uid, gid)); err != nil {
		return nil, err
	}
	s.procAttr.Credential = &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}
	return s, nil
}

// Standby creates and starts a streaming replica of s.
func (s *Server) Standby() (*Server, error) {
	out, err := newServerDir(s.binDir, s.settings)
	if err != nil {
		return nil, err
	}
	backup := s.command("pg_basebackup", "-D", out.dataDir(), "-R", "-X", "stream", "-c", "fast", "--no-sync", "-d", s.DSN("postgres"))
	if text, err := backup.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("%w: %s", err, text)
	}
	return out, out.Start()
}

// Chown changes the owner of the file at path to the operating system user that the server runs as.
func (s *Server) Chown(path string) error {
	if s.procAttr.Credential == nil {
		return nil
	}
	return os.Chown(path, int(s.procAttr.Credential.Uid), int(s.procAttr.Credential.Gid))
}

func (s *Server) dataDir() string { return filepath.Join(s.Dir, "data") }

// command returns a command that runs the named PostgreSQL program as the server's user.
func (s *Server) command(name string, args ...string) *exec.Cmd {
	cmd := exec.Command(filepath.Join(s.binDir, name), args...)
	cmd.Dir, cmd.SysProcAttr = s.Dir, s.procAttr
	return cmd
}

// Start starts the server and waits until it accepts connections. It retries because, after Kill, the server
// cannot start until its child processes have exited.
func (s *Server) Start() error {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	args := []string{"-D", s.dataDir(), "-k", s.Dir, "-c", "listen_addresses=", "-c", "fsync=off", "-c", "log_min_messages=fatal", "-c", "max_connections=60"}
	for _, c := range s.settings {
		args = append(args, "-c", c)
	}
	for {
		var log bytes.Buffer
		s.cmd = s.command("postgres", args...)
		s.cmd.Stderr = &log
		if err := s.cmd.Start(); err != nil {
			return err
		}
		ended := make(chan struct{})
		s.down = ended
		go func(cmd *exec.Cmd) {
			_ = cmd.Wait() // the cause is in the server's log
			close(ended)
		}(s.cmd)
		for down := false; !down; {
			c, err := pgx.Connect(ctx, s.DSN("postgres"))
			if err == nil {
				return c.Close(ctx)
			}
			select {
			case <-ended:
				down = true
			default:
				if !background.Sleep(ctx, 20*time.Millisecond) {
					return fmt.Errorf("postgres did not start: %w: %s", err, log.String())
				}
			}
		}
		if !background.Sleep(ctx, 50*time.Millisecond) {
			return fmt.Errorf("postgres did not start: %s", log.String())
		}
	}
}

// Kill kills the server, simulating a power failure.
func (s *Server) Kill() error { return s.cmd.Process.Kill() }

// Shutdown performs an immediate shutdown, aborting all clients, and waits for the server to exit.
func (s *Server) Shutdown() error {
	if err := s.cmd.Process.Signal(syscall.SIGQUIT); err != nil {
		return err
	}
	<-s.down
	return nil
}

// Remove stops the server and deletes its directory.
func (s *Server) Remove() error {
	if err := s.cmd.Process.Signal(syscall.SIGINT); err == nil { // fast shutdown: does not wait for clients
		<-s.down
	}
	return os.RemoveAll(s.Dir)
}

// DSN returns the connection string for one of the server's databases.
func (s *Server) DSN(database string) string {
	return fmt.Sprintf("host=%s user=postgres dbname=%s", s.Dir, database)
}

// Socket returns the path of the server's Unix socket.
func (s *Server) Socket() string { return filepath.Join(s.Dir, ".s.PGSQL.5432") }

// CreateDatabase creates an empty database and returns its name.
func (s *Server) CreateDatabase(t testing.TB) string {
	t.Helper()
	name := fmt.Sprintf("t%d", s.made.Add(1))
	s.Exec(t, "postgres", "CREATE DATABASE "+name)
	return name
}

// Exec runs SQL statements as the superuser and fails the test on error.
func (s *Server) Exec(t testing.TB, database, sql string) {
	t.Helper()
	ctx := context.WithoutCancel(t.Context()) // also called during test cleanup
	c, err := pgx.Connect(ctx, s.DSN(database))
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close(ctx)
	if _, err := c.Exec(ctx, sql); err != nil {
		t.Fatalf("%s: %v", sql, err)
	}
}

// Query runs a query and returns one line per row, with cells separated by spaces and NULL shown as "-". It fails
// the test on error.
func (s *Server) Query(t testing.TB, database, sql string) string {
	t.Helper()
	out, err := s.TryQuery(t.Context(), database, sql)
	if err != nil {
		t.Fatalf("%s: %v", sql, err)
	}
	return out
}

// TryQuery runs a query and returns one line per row, with cells separated by spaces and NULL shown as "-". Unlike
// Ask it returns errors, for a server that may be unreachable.
func (s *Server) TryQuery(ctx context.Context, database, sql string) (string, error) {
	c, err := pgx.Connect(ctx, s.DSN(database))
	if err != nil {
		return "", err
	}
	defer c.Close(ctx)
	rows, err := c.Query(ctx, sql, pgx.QueryExecModeSimpleProtocol)
	if err != nil {
		return "", err
	}
	defer rows.Close()
	var lines []string
	for rows.Next() {
		var cells []string
		for _, b := range rows.RawValues() {
			if b == nil {
				b = []byte("-")
			}
			cells = append(cells, string(b))
		}
		lines = append(lines, strings.Join(cells, " "))
	}
	return strings.Join(lines, "\n"), rows.Err()
}
