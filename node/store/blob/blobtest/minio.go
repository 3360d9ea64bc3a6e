package blobtest

import (
	"context"
	"crypto/tls"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/porttest"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/store/blob"
)

// Credentials and start-up timeout of the test servers.
const (
	MinioUser    = "recto-test"
	MinioSecret  = "recto-test-secret"
	StartTimeout = 60 * time.Second // upper bound for a server to become ready
)

// Minio is a MinIO server on the loopback interface that belongs to one test.
type Minio struct {
	Addr     string // host:port
	bin, dir string
	flags    []string

	mu  sync.Mutex // guards cmd: a proxy's goroutine may still be killing the server when the test restarts it
	cmd *exec.Cmd
}

// MinioBinary returns the path of the server that "make minio" installs, or of the one in RECTO_MINIO.
func MinioBinary(t *testing.T) string {
	t.Helper()
	path := os.Getenv("RECTO_MINIO")
	if path == "" {
		path = filepath.Join(moduleRoot(t), ".cache", "bin", "minio")
	}
	return testenv.Program(t, path)
}

// moduleRoot returns the nearest directory, from the working directory upwards, that contains go.mod.
func moduleRoot(t *testing.T) string {
	t.Helper()
	dir, err := os.Getwd()
	for err == nil {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return dir
		}
		if dir == filepath.Dir(dir) {
			err = os.ErrNotExist
		}
		dir = filepath.Dir(dir)
	}
	t.Fatal(err)
	return ""
}

// StartMinio starts a MinIO server that is stopped when the test ends.
func StartMinio(t *testing.T) *Minio { return LaunchMinio(t, MinioBinary(t)) }

// LaunchMinio is like StartMinio but runs the binary bin with additional flags.
func LaunchMinio(t *testing.T, bin string, flags ...string) *Minio {
	t.Helper()
	m := &Minio{bin: bin, flags: flags, dir: t.TempDir(), Addr: porttest.Addr(t)}
	m.Start(t)
	t.Cleanup(m.Kill)
	return m
}

// Start starts the server process and waits until its health check passes.
func (m *Minio) Start(t *testing.T) {
	t.Helper()
	m.mu.Lock()
	defer m.mu.Unlock()
	m.cmd = exec.Command(m.bin, append([]string{"server", m.dir, "--address", m.Addr, "--quiet"}, m.flags...)...)
	m.cmd.Env = append(os.Environ(), "MINIO_ROOT_USER="+MinioUser, "MINIO_ROOT_PASSWORD="+MinioSecret,
		"MINIO_BROWSER=off", "MINIO_UPDATE=off", "MINIO_CI_CD=1", "GOMAXPROCS=2", "HOME="+m.dir)
	if err := m.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), StartTimeout)
	defer cancel()
	scheme, client := "http", &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}} // only a readiness check
	defer client.CloseIdleConnections()
	if len(m.flags) > 0 {
		scheme = "https"
	}
	tick := time.NewTicker(20 * time.Millisecond)
	defer tick.Stop()
	for {
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, scheme+"://"+m.Addr+"/minio/health/cluster", nil)
		if err != nil {
			t.Fatal(err)
		}
		resp, err := client.RoundTrip(req)
		if err == nil {
			resp.Body.Close()
			if resp.StatusCode == http.StatusOK {
				return
			}
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			t.Fatalf("MinIO is not ready after %s: %v", StartTimeout, err)
		}
	}
}

// Kill kills the server without a clean shutdown and waits for the process to exit.
func (m *Minio) Kill() {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.cmd.ProcessState == nil {
		_ = m.cmd.Process.Kill()
		_ = m.cmd.Wait() // killed: always an error
	}
}

var buckets atomic.Int64

// Config returns the configuration for a new bucket on m that no other test uses.
func (m *Minio) Config(t *testing.T) blob.S3Config {
	return blob.S3Config{
		Endpoint: m.Addr, Bucket: fmt.Sprintf("recto-%d", buckets.Add(1)), Prefix: "site-a",
		AccessKey: MinioUser, SecretKey: MinioSecret, PlainHTTP: true, Create: true,
		Spool: filepath.Join(t.TempDir(), "spool"),
	}
}

// OpenS3 returns the S3 store for cfg, failing the test on error.
func OpenS3(t *testing.T, cfg blob.S3Config) *blob.S3 {
	t.Helper()
	s, err := blob.NewS3(cfg)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// PrepareS3 is like OpenS3 but also creates the bucket.
func PrepareS3(t *testing.T, cfg blob.S3Config) *blob.S3 {
	t.Helper()
	s := OpenS3(t, cfg)
	if err := s.Prepare(t.Context()); err != nil {
		t.Fatal(err)
	}
	return s
}

// WantEmptyDir fails the test if anything is left in dir.
func WantEmptyDir(t *testing.T, dir string) {
	t.Helper()
	left, err := os.ReadDir(dir)
	if err != nil || len(left) > 0 {
		t.Errorf("left in %s: %v, %v", dir, left, err)
	}
}

// WantInText fails the test unless the message of err contains all parts and does not contain MinioSecret.
func WantInText(t *testing.T, err error, parts ...string) {
	t.Helper()
	for _, p := range parts {
		if err == nil || !strings.Contains(err.Error(), p) {
			t.Errorf("error %q does not contain %q", err, p)
		}
	}
	if err != nil && strings.Contains(err.Error(), MinioSecret) {
		t.Errorf("error %q reveals the secret", err)
	}
}
