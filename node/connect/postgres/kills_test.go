package postgres

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"syscall"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/connect/postgres/postgrestest"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/sys/background"
)

// feedEnv has this program feed a database instead of testing: DSN, then how many documents.
const feedEnv = "RECTO_TEST_FEED"

// small gives document n, done, with two fields.
func small(n int) doc.Record {
	sum := sha256.Sum256(fmt.Appendf(nil, "document %d", n))
	r := doc.First(doc.Arrival{ID: doc.IDFromDigest(sum), SHA256: hex.EncodeToString(sum[:]), Size: 10, Name: strconv.Itoa(n) + ".pdf", Channel: "folder", Priority: doc.Normal, ReceivedAt: noon})
	r.State, r.By, r.UpdatedAt = doc.StateDone, "worker", noon.Add(time.Duration(n)*time.Second)
	r.Result = &doc.Result{Type: "receipt", Pages: 1, Fields: []doc.Field{
		{Name: "company", Type: doc.Name, Value: fmt.Sprintf("Shop %d", n%97), Confidence: 0.99, Accepted: true, Source: doc.FromText, Page: 1},
		{Name: "total", Type: doc.Money, Value: fmt.Sprintf("%d.%02d", n%500, n%100), Currency: "EUR", Confidence: 0.99, Accepted: true, Source: doc.FromText, Page: 1},
	}}
	return r
}

// feed copies small documents as node/store/record does: from the position on, and again after
// each failure. It ends when all are there.
func feed(ctx context.Context, dsn string, documents int) error {
	const atOnce = 100
	s := newSink("c1")
	p, err := newTargetDB(dsn, "c1")
	if err != nil {
		return err
	}
	s.db.Store(p)
	defer p.close()
	for ctx.Err() == nil {
		at, err := s.Position(ctx)
		for err == nil && int(at.Seq) < documents {
			var part []record.Revision
			for n := int(at.Seq); n < min(int(at.Seq)+atOnce, documents); n++ {
				part = append(part, record.Revision{Seq: uint64(n + 1), Record: small(n)})
			}
			to := record.Position{Log: "l1", Seq: part[len(part)-1].Seq}
			if err = s.Write(ctx, record.Batch{Revisions: part, From: at, To: to}); err == nil {
				at = to
			}
		}
		if err == nil {
			return nil
		}
		if !errors.Is(err, record.ErrAway) && !errors.Is(err, record.ErrMoved) {
			return fmt.Errorf("a document is blamed: %w", err)
		}
	}
	return context.Cause(ctx)
}

// feeder is a process that feeds.
type feeder struct {
	cmd *exec.Cmd
	out bytes.Buffer
	end chan error
}

func startFeeder(t *testing.T, dsn string, documents int) *feeder {
	t.Helper()
	f := &feeder{cmd: exec.Command(os.Args[0]), end: make(chan error, 1)}
	f.cmd.Env = append(os.Environ(), feedEnv+"="+dsn, feedEnv+"_DOCUMENTS="+strconv.Itoa(documents))
	f.cmd.Stdout, f.cmd.Stderr = &f.out, &f.out
	if err := f.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	go func() { f.end <- f.cmd.Wait() }()
	return f
}

// A line that breaks all the time, a feeding process that is killed and a server that is
// shut down at once, again and again, leave a copy without a difference. How much is broken
// is said by make soak NAME=postgres-faults.
func TestKills_LeaveNoDifference(t *testing.T) {
	documents := 3000
	if n, err := strconv.Atoi(os.Getenv("RECTO_POSTGRES_FAULTS")); err == nil {
		documents = n
	}
	cuts, kills := documents/100, max(2, documents/5000)
	srv, err := postgrestest.New(t, "shared_buffers=128MB")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := srv.Remove(); err != nil {
			t.Error(err)
		}
	})
	name := srv.CreateDatabase(t)
	line := postgrestest.NewCutter(t, srv, 2000, 1.1e6)
	chance := testenv.Rand(t, 5, 6)
	there := func() int {
		out, err := srv.TryQuery(t.Context(), name, "SELECT sequence FROM recto.position")
		n, nerr := strconv.Atoi(out)
		if err != nil || nerr != nil {
			return -1
		}
		return n
	}
	var marks []int // when one side is killed, in turns
	for i := range 2 * kills {
		marks = append(marks, (i*documents+chance.IntN(documents))/(2*kills))
	}
	slices.Sort(marks)
	f := startFeeder(t, line.DSN(name), documents)
	defer func() { _ = f.cmd.Process.Kill() }()
	last, moved, longest, killed := 0, time.Now(), time.Duration(0), 0
	serverRestarted := false // since the current feeder started
	for last < documents || killed < len(marks) {
		if n := there(); n > last {
			longest, last, moved = max(longest, time.Since(moved)), n, time.Now()
		}
		if serverRestarted && last < documents && len(f.end) > 0 { // the shutdown may have lost the feeder's last commits
			if err := <-f.end; err != nil {
				t.Fatalf("%v: %s", err, f.out.String())
			}
			f, serverRestarted = startFeeder(t, line.DSN(name), documents), false
		}
		if time.Since(moved) > 3*time.Minute {
			_ = f.cmd.Process.Signal(syscall.SIGQUIT)
			<-f.end
			t.Fatalf("it stands at %d, after %d cuts:\n%s\n%s", last, line.Cuts(), srv.Query(t, "postgres", "SELECT pid, state, wait_event, xact_start, left(query, 80) FROM pg_stat_activity WHERE datname = '"+name+"'"), f.out.String())
		}
		if killed < len(marks) && last >= marks[killed] {
			if killed++; killed%2 == 0 {
				err = errors.Join(srv.Shutdown(), srv.Start())
				serverRestarted = true
			} else {
				if err = f.cmd.Process.Kill(); errors.Is(err, os.ErrProcessDone) {
					err = nil // the feeder finished after the last position query
				}
				<-f.end
				f, serverRestarted = startFeeder(t, line.DSN(name), documents), false
			}
			if err != nil {
				t.Fatal(err)
			}
			if killed%2 == 0 && last >= documents { // what the server lost is brought again
				_ = f.cmd.Process.Kill()
				<-f.end
				f, serverRestarted = startFeeder(t, line.DSN(name), documents), false
				last = there()
			}
			moved = time.Now()
		}
		background.Sleep(t.Context(), 100*time.Millisecond) // each look is a new process of the server
	}
	if err := <-f.end; err != nil {
		t.Fatalf("%v: %s", err, f.out.String())
	}
	broken := line.Cuts()
	line.Stop()
	s, k := knows(t, srv.DSN(name))
	for n := range documents {
		k.docs = append(k.docs, small(n))
	}
	slices.SortFunc(k.docs, byID)
	k.end.Seq = uint64(documents)
	out, found := reconcile(t, s, doc.ReconcileSetting{Check: true})
	t.Logf("%d documents, %d connections cut, %d kills of each side, at most %v without progress; compared in %d ms: %d differ", out.Documents, broken, kills, longest.Round(time.Millisecond), out.TookMS, out.Different)
	if out.Documents != documents || out.Different != 0 {
		t.Errorf("%+v\n%s", out, found)
	}
	if broken < cuts {
		t.Errorf("only %d connections were cut, want %d", broken, cuts)
	}
}
