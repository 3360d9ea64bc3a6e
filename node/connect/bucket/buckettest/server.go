// Package buckettest runs MinIO and Azurite object stores for tests, on loopback and in temporary directories. The
// servers are stopped when the test ends.
package buckettest

import (
	"context"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/recto-edge/recto/embedded/porttest"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// The credentials of the test servers.
const (
	User   = "recto-test"
	Secret = "recto-test-secret"
)

// Timeout limits every wait in Until.
const Timeout = 5 * time.Minute

// Store is an object store server under the control of a test.
type Store interface {
	// CreateBucket creates a bucket and returns the setting for importing from a prefix of it.
	CreateBucket(bucket, prefix string) doc.BucketSetting
	TryPut(ctx context.Context, bucket, key, body string) error
	Keys(bucket string) []string // sorted
	// Kill stops the server, abruptly if the server tolerates that. Start starts it again.
	Kill()
	Start()
}

// serverProcess is a server process that listens on loopback and has its own directory.
type serverProcess struct {
	t          *testing.T
	Addr       string
	dir        string
	cmd        *exec.Cmd
	run        func() *exec.Cmd
	healthPath string // URL path of the health check
	stopSignal syscall.Signal
}

// newServerProcess prepares a test server, such as MinIO, to run on a free port, and also returns the path of its
// binary. The path comes from the environment variable envVar, or else is where make installs the program called
// name.
func newServerProcess(t *testing.T, name, envVar string) (*serverProcess, string) {
	t.Helper()
	bin := os.Getenv(envVar)
	if bin == "" {
		bin = installedBinaryPath(name)
	}
	testenv.Program(t, bin)
	p := &serverProcess{t: t, Addr: porttest.Addr(t), dir: t.TempDir(), stopSignal: syscall.SIGKILL}
	t.Cleanup(p.Kill)
	return p, bin
}

// Start starts the server and waits until it is up.
func (p *serverProcess) Start() {
	p.t.Helper()
	p.cmd = p.run()
	if err := p.cmd.Start(); err != nil {
		p.t.Fatal(err)
	}
	WaitUntil(p.t, "the object store is up", func() bool {
		req, err := http.NewRequestWithContext(p.t.Context(), http.MethodGet, "http://"+p.Addr+p.healthPath, nil)
		if err != nil {
			return false
		}
		resp, err := (&http.Client{Timeout: 20 * time.Second}).Do(req)
		if err != nil {
			return false
		}
		resp.Body.Close()
		return resp.StatusCode < http.StatusInternalServerError
	})
}

// Kill stops the server and waits for it to exit.
func (p *serverProcess) Kill() {
	if p.cmd != nil && p.cmd.ProcessState == nil {
		_ = p.cmd.Process.Signal(p.stopSignal)
		_ = p.cmd.Wait() // a killed process always returns an error
	}
}

// Server is a MinIO server that belongs to one test.
type Server struct {
	*serverProcess
	*minio.Client
	Env []string // extra environment, applied from the next Start
}

// NewServer starts a MinIO server.
func NewServer(t *testing.T) *Server {
	t.Helper()
	p, bin := newServerProcess(t, "minio", "RECTO_MINIO")
	p.healthPath = "/minio/health/cluster"
	s := &Server{serverProcess: p}
	p.run = func() *exec.Cmd {
		cmd := exec.Command(bin, "server", p.dir, "--address", p.Addr, "--quiet")
		cmd.Env = append(os.Environ(), "MINIO_ROOT_USER="+User, "MINIO_ROOT_PASSWORD="+Secret, "MINIO_BROWSER=off", "MINIO_UPDATE=off", "MINIO_CI_CD=1", "GOMAXPROCS=2", "HOME="+p.dir)
		cmd.Env = append(cmd.Env, s.Env...)
		return cmd
	}
	c, err := minio.New(p.Addr, &minio.Options{Creds: credentials.NewStaticV4(User, Secret, "")})
	if err != nil {
		t.Fatal(err)
	}
	s.Client = c
	p.Start()
	return s
}

// CreateBucket creates a bucket with default options. It returns the setting with which Recto imports the objects whose
// keys begin with prefix.
func (s *Server) CreateBucket(bucket, prefix string) doc.BucketSetting {
	s.t.Helper()
	return s.MakeBucketWithOptions(bucket, prefix, minio.MakeBucketOptions{})
}

// TryPut stores body as an object and returns any error instead of failing the test.
func (s *Server) TryPut(ctx context.Context, bucket, key, body string) error {
	_, err := s.PutObject(ctx, bucket, key, strings.NewReader(body), int64(len(body)), minio.PutObjectOptions{})
	return err
}

// MakeBucketWithOptions creates the named bucket with the options o. It returns the setting with which Recto imports the objects
// whose keys begin with prefix.
func (s *Server) MakeBucketWithOptions(name, prefix string, o minio.MakeBucketOptions) doc.BucketSetting {
	s.t.Helper()
	if err := s.MakeBucket(s.t.Context(), name, o); err != nil {
		s.t.Fatal(err)
	}
	return doc.BucketSetting{URL: "http://" + s.Addr + "/" + name + "/" + prefix, Key: User, Secret: Secret}
}

// WaitUntil polls ok until it returns true, and fails the test after Timeout. what describes the awaited condition in
// the failure message.
func WaitUntil(t *testing.T, what string, ok func() bool) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), Timeout)
	defer cancel()
	tick := time.NewTicker(20 * time.Millisecond)
	defer tick.Stop()
	for !ok() {
		select {
		case <-ctx.Done():
			t.Fatalf("timed out waiting until %s", what)
		case <-tick.C:
		}
	}
}

// Put stores an object and fails the test on error.
func (s *Server) Put(bucket, key, body string) {
	s.t.Helper()
	if err := s.TryPut(s.t.Context(), bucket, key, body); err != nil {
		s.t.Fatalf("put %q: %v", key, err)
	}
}

// Read returns the content of an object, or "" if it cannot be read.
func (s *Server) Read(bucket, key string) string {
	o, err := s.GetObject(s.t.Context(), bucket, key, minio.GetObjectOptions{})
	if err != nil {
		return ""
	}
	defer o.Close()
	b, err := io.ReadAll(o)
	if err != nil {
		return ""
	}
	return string(b)
}

// Keys returns the keys of all objects in the bucket, sorted.
func (s *Server) Keys(bucket string) []string {
	var out []string
	for o := range s.ListObjectsIter(s.t.Context(), bucket, minio.ListObjectsOptions{Recursive: true}) {
		if o.Err == nil {
			out = append(out, o.Key)
		}
	}
	return out
}

// installedBinaryPath returns the path under the module root at which make installs the server called name.
func installedBinaryPath(name string) string {
	name = ".cache/bin/" + name
	for dir := "."; len(dir) < 64; dir = filepath.Join("..", dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return filepath.Join(dir, name)
		}
	}
	return name
}
