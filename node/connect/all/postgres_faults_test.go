package all_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/porttest"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/connect/postgres/postgrestest"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/sys/background"
)

// faults says how much is broken while how many documents are copied.
type faults struct{ documents, rounds, cuts int }

// A node that is killed and a server that is shut down at once, again and again, over a
// line that breaks all the time, end with a copy in which recto connect postgres reconcile --check finds no
// difference.
func TestFaults_LeaveNoDifference(t *testing.T) {
	n, err := strconv.Atoi(os.Getenv("RECTO_POSTGRES_FAULTS"))
	if err != nil {
		t.Skip("soak test: make soak NAME=postgres-faults")
	}
	f := faults{documents: n / 10, rounds: n / 5000, cuts: n / 1000} // the log takes some hundred a second
	srv := newPostgres(t, "shared_buffers=64MB")
	name := srv.CreateDatabase(t)
	perDocument := 2000.0 // bytes, about
	line := postgrestest.NewCutter(t, srv, 3000, 2*perDocument*float64(f.documents)/float64(f.cuts))
	p := newProcess(t)
	p.start()
	p.run("connect", "postgres", "set", line.DSN(name), "--anyway")

	seed := testenv.Rand(t, 3, 4)
	each := f.documents / f.rounds
	there := func() int {
		var n int
		out, err := srv.TryQuery(t.Context(), name, "SELECT count(*) FROM recto.headers")
		if err == nil {
			fmt.Sscan(out, &n)
		}
		return n
	}
	for round := range f.rounds {
		p.kill()
		archive(t, p.data, round*each, each)
		p.start()
		// Somewhere on the way the server goes, too, and comes back.
		sometime := round*each + seed.IntN(each*9/10)
		p.until("documents arrive", func() bool { return there() >= sometime })
		if err := srv.Shutdown(); err != nil {
			t.Fatal(err)
		}
		if err := srv.Start(); err != nil {
			t.Fatal(err)
		}
		if round < f.rounds-1 {
			sometime = max(sometime, round*each+seed.IntN(each))
		} else {
			sometime = f.documents
		}
		p.until("more arrive", func() bool { return there() >= sometime })
		t.Logf("%d documents, %d cuts", there(), line.Cuts())
	}
	cuts := line.Cuts()
	line.Stop()
	out := p.run("connect", "postgres", "reconcile", "--check")
	t.Logf("%d cuts, %d kills of the node, %d of the server; %s", cuts, f.rounds, f.rounds, out)
	if !strings.HasPrefix(out, fmt.Sprintf("%d documents compared", f.documents)) || !strings.Contains(out, ": 0 differed") {
		t.Errorf("the copy after all that: %s", out)
	}
	if cuts < f.cuts {
		t.Errorf("%d connections were cut, want %d", cuts, f.cuts)
	}
}

// archive puts documents into the files of a node that does not run. It finds them there
// when it compares, and brings them to its log.
func archive(t *testing.T, data string, from, n int) {
	t.Helper()
	store, err := blob.OpenFiles(filepath.Join(data, "blobs"))
	if err != nil {
		t.Fatal(err)
	}
	var wg sync.WaitGroup
	for lane := range 8 {
		wg.Go(func() {
			for i := from + lane; i < from+n; i += 8 {
				if err := archiveOne(t.Context(), store, i); err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	wg.Wait()
}

func archiveOne(ctx context.Context, store *blob.Files, i int) error {
	sum := sha256.Sum256(fmt.Appendf(nil, "document %d", i))
	id, err := doc.IDFromHex(hex.EncodeToString(sum[:]))
	if err != nil {
		return err
	}
	came := time.Date(2026, 1, 1, 0, 0, i, 0, time.UTC)
	r := doc.First(doc.Arrival{ID: id, SHA256: hex.EncodeToString(sum[:]), Size: 10, Name: fmt.Sprintf("%d.pdf", i), Channel: "folder", Priority: doc.Normal, ReceivedAt: came})
	r.State, r.By, r.UpdatedAt = doc.StateDone, "worker", came.Add(time.Second)
	r.Result = &doc.Result{Type: "receipt", Pages: 1, Fields: []doc.Field{
		{Name: "company", Type: doc.Name, Value: fmt.Sprintf("Shop %d", i%97), Confidence: 0.99, Accepted: true, Source: doc.FromText, Page: 1},
		{Name: "total", Type: doc.Money, Value: fmt.Sprintf("%d.%02d", i%500, i%100), Currency: "EUR", Confidence: 0.99, Accepted: true, Source: doc.FromText, Page: 1},
	}}
	raw, err := json.Marshal(r)
	if err != nil {
		return err
	}
	digest := sha256.Sum256(raw)
	return store.Put(ctx, fmt.Sprintf("records/%s/%010d-%s.json", id, r.Revision, hex.EncodeToString(digest[:6])), bytes.NewReader(raw), int64(len(raw)))
}

// process is the built program running as a node.
type process struct {
	t         *testing.T
	bin, data string
	addr      string
	log       launch.Log
	running   *launch.Process
}

func newProcess(t *testing.T) *process {
	t.Helper()
	p := &process{t: t, bin: mustGet(launch.Binary())(t), data: filepath.Join(t.TempDir(), "data"), addr: porttest.Addr(t)}
	t.Cleanup(func() {
		p.kill()
		if t.Failed() {
			t.Logf("end of the node's log:\n%s", p.log.Tail(8000))
		}
	})
	return p
}

// start starts the node and waits until it answers.
func (p *process) start() {
	p.t.Helper()
	p.running = mustGet(launch.Node{Binary: p.bin, Data: p.data, Listen: p.addr, Peer: "127.0.0.1:0"}.Start(&p.log))(p.t)
	if err := p.running.WaitReady(p.t.Context()); err != nil {
		p.t.Fatal(err)
	}
}

func (p *process) kill() { p.running.Kill() }

// run gives what a command of the program prints.
func (p *process) run(args ...string) string {
	p.t.Helper()
	cmd := exec.CommandContext(p.t.Context(), p.bin, append(args, "--data", p.data)...)
	out, err := cmd.CombinedOutput()
	if err != nil {
		p.t.Fatalf("recto %s: %v: %s", strings.Join(args, " "), err, out)
	}
	return string(out)
}

func (p *process) until(what string, ok func() bool) {
	p.t.Helper()
	ctx, cancel := context.WithTimeout(p.t.Context(), deadline.Journey)
	defer cancel()
	for !ok() {
		if !background.Sleep(ctx, 100*time.Millisecond) {
			p.t.Fatalf("waited in vain until %s", what)
		}
	}
}
