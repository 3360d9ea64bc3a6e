package station

import (
	"bytes"
	"context"
	"crypto/tls"
	"fmt"
	"log/slog"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/decode"
	"github.com/recto-edge/recto/node/intake"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// rig is the servers for devices before a real intake and a real store of files.
type rig struct {
	*Stations
	t       *testing.T
	files   string // of the store
	deliver *connect.Intake
	user    string
	pass    string
	key     string

	mu   sync.Mutex
	docs map[doc.ID]doc.Record
}

// Append implements intake.Log.
func (r *rig) Append(_ context.Context, d doc.Record) (uint64, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if _, ok := r.docs[d.ID]; ok {
		return 0, doc.Errorf(doc.Conflict, "it is there")
	}
	r.docs[d.ID] = d
	return uint64(len(r.docs)), nil
}

// Known implements intake.Log.
func (r *rig) Known(id doc.ID) (doc.Record, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	d, ok := r.docs[id]
	return d, ok
}

// all gives the documents that arrived, by name.
func (r *rig) all() (out []doc.Record) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, d := range r.docs {
		out = append(out, d)
	}
	slices.SortFunc(out, func(a, b doc.Record) int { return strings.Compare(a.Name, b.Name) })
	return out
}

const mostBytes = 40 << 20

func newRig(t *testing.T, change func(*connect.Intake, *intake.Config)) *rig {
	t.Helper()
	r := &rig{t: t, docs: map[doc.ID]doc.Record{}, files: t.TempDir()}
	files, err := blob.OpenFiles(r.files)
	if err != nil {
		t.Fatal(err)
	}
	a := auth.New(auth.Config{Cost: auth.Cost{MemoryKiB: 64, Passes: 1, Threads: 1}}, settingtest.New())
	in := intake.Config{Store: blob.Plain{Store: files}, Log: r, MaxBytes: mostBytes}
	d := connect.Intake{
		Listen: doc.Listen{SMTP: "127.0.0.1:0", SFTP: "127.0.0.1:0", FTPS: "127.0.0.1:0"}, Member: "box1", Auth: a, MaxBytes: mostBytes,
		Unfinished: intake.Unfinished, Foreign: decode.Foreign, Temporary: intake.Temporary, TLS: certificate(t),
		Spool: func() (connect.Spool, error) { return blob.NewSpoolFile(r.files) },
	}
	if change != nil {
		change(&d, &in)
	}
	if d.Room == nil {
		d.Room = func() (int64, error) {
			free, err := durable.FreeBytes(r.files)
			return free - in.MinFree, err
		}
	}
	door := intake.New(in)
	d.Submit = door.Submit
	types := func(context.Context) ([]doc.Type, error) {
		return []doc.Type{{Name: "invoice", Title: "Invoice"}, {Name: "delivery_note", Title: "Lieferschein"}}, nil
	}
	key, _, err := a.CreateKey(t.Context(), "test", "Empfang, 2. Stock", auth.Station, time.Time{})
	if err != nil {
		t.Fatal(err)
	}
	if r.user, r.pass, err = a.IssueStationLogin(t.Context(), key.ID, nil); err != nil {
		t.Fatal(err)
	}
	r.key, r.deliver = key.ID, &d
	log := &bytes.Buffer{}
	none := func(context.Context, doc.Query) (doc.List, error) { return doc.List{}, nil }
	one := func(_ context.Context, id doc.ID) (doc.Record, error) { d, _ := r.Known(id); return d, nil }
	r.Stations = New(connect.Site{Deliver: d, Documents: none, Document: one, Types: types, State: settingtest.New(), Logger: slog.New(slog.NewTextHandler(log, &slog.HandlerOptions{Level: slog.LevelDebug}))})
	r.Start()
	t.Cleanup(func() {
		r.Stop()
		if t.Failed() {
			t.Log(log.String())
		}
	})
	for _, w := range r.enabledServers() {
		r.until(w.name+" listens", func() bool { return w.port() != 0 })
	}
	return r
}

func (r *rig) until(what string, ok func() bool) {
	r.t.Helper()
	tick, late := time.NewTicker(5*time.Millisecond), time.After(time.Minute)
	defer tick.Stop()
	for !ok() {
		select {
		case <-tick.C:
		case <-late:
			r.t.Fatalf("waited in vain until %s", what)
		}
	}
}

func (r *rig) port(way string) string { return strconv.Itoa(r.serverFor(way).port()) }

// nothing says that there is no document, and no byte of one on the disk.
func (r *rig) nothing() {
	r.t.Helper()
	if all := r.all(); len(all) > 0 {
		r.t.Errorf("there are documents: %v", all)
	}
	err := filepath.WalkDir(r.files, func(path string, d os.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			if info, err := d.Info(); err == nil && info.Size() > 0 && !strings.Contains(path, "journal") {
				r.t.Errorf("%s was left with %d bytes", path, info.Size())
			}
		}
		return err
	})
	if err != nil {
		r.t.Error(err)
	}
}

// program runs a client that others wrote, and gives what it says and whether it is content.
func program(t *testing.T, name string, args ...string) (said string, ok bool) {
	t.Helper()
	testenv.Program(t, name)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Env = append(os.Environ(), "HOME="+t.TempDir())
	out, err := cmd.CombinedOutput()
	return string(out), err == nil
}

func write(t *testing.T, name string, body []byte) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, body, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func certificate(t *testing.T) func() (*tls.Config, error) {
	t.Helper()
	dir := t.TempDir()
	out, err := exec.Command(testenv.Tool(t, "openssl"), "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days", "2", "-subj", "/CN=localhost",
		"-addext", "subjectAltName=DNS:localhost,IP:127.0.0.1", "-keyout", dir+"/key.pem", "-out", dir+"/cert.pem").CombinedOutput()
	if err != nil {
		t.Fatalf("make a certificate: %v %s", err, out)
	}
	return func() (*tls.Config, error) {
		c, err := tls.LoadX509KeyPair(dir+"/cert.pem", dir+"/key.pem")
		return &tls.Config{Certificates: []tls.Certificate{c}, MinVersion: tls.VersionTLS12}, err
	}
}

func dial(t *testing.T, port string) net.Conn {
	t.Helper()
	c, err := net.Dial("tcp", "127.0.0.1:"+port)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close() })
	if err := c.SetDeadline(time.Now().Add(time.Minute)); err != nil {
		t.Fatal(err)
	}
	return c
}

// pdf is a file that ends as a PDF does, with bytes that no other has.
func pdf(n, size int) []byte {
	return fmt.Appendf(nil, "%%PDF-1.4\n%% %d %s\nstartxref\n0\n%%%%EOF\n", n, strings.Repeat("x", size))
}
