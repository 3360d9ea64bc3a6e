package e2e_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/e2e/nodetest/child"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

// farmhands are workers: processes that only read.
type farmhands struct {
	t     *testing.T
	bin   string
	args  []string
	logs  []*launch.Log
	up    []*exec.Cmd
	ended int
}

func (f *farmhands) add() {
	f.t.Helper()
	cmd, log := exec.Command(f.bin, f.args...), &launch.Log{}
	cmd.Stderr = log
	if err := child.Start(cmd); err != nil {
		f.t.Fatal(err)
	}
	f.up, f.logs = append(f.up, cmd), append(f.logs, log)
}

// end tells one to leave, or kills it.
func (f *farmhands) end(i int, with os.Signal) {
	f.t.Helper()
	cmd := f.up[i]
	f.up = append(f.up[:i], f.up[i+1:]...)
	if err := cmd.Process.Signal(with); err != nil {
		f.t.Error(err)
	}
	err := cmd.Wait()
	// A process that has logged nothing may still be loading, and handles no signal yet.
	started := cmd.Stderr.(*launch.Log).String() != ""
	if killed := new(exec.ExitError); with == syscall.SIGTERM && started && errors.As(err, &killed) {
		f.t.Errorf("a worker that was told to leave ended with %v", err)
	}
	f.ended++
}

// read counts the documents that workers have read.
func (f *farmhands) read() (n int) {
	for _, log := range f.logs {
		n += strings.Count(log.String(), "read a document")
	}
	return n
}

// TestWorkers_ComeAndGo: workers join, leave and are killed at random while documents come. Each document is there and
// was read once. RECTO_TEST_WORKERS=10m tries that with ten workers at three nodes, and compares how much they read.
func TestWorkers_ComeAndGo(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	bin, err := launch.Binary()
	if err != nil {
		t.Fatal(err)
	}
	nodes, most, lasts := 1, 3, 12*time.Second
	if long := os.Getenv("RECTO_TEST_WORKERS"); long != "" {
		nodes, most = 3, 10
		if lasts, err = time.ParseDuration(long); err != nil {
			t.Fatal(err)
		}
	}
	s := nodetest.New(t, func(c *config.Config) { c.Workers = 1 })
	for range nodes {
		s.Add()
	}
	s.Settle()
	invited, err := s.Members[0].InviteWorkers(t.Context(), "farm")
	if err != nil {
		t.Fatal(err)
	}
	args := append(strings.Fields(invited.Command)[1:], "--workers", "1", "--drain", "2s", "--log", "debug", "--cache", t.TempDir())
	f := &farmhands{t: t, bin: bin, args: args}
	defer func() {
		for len(f.up) > 0 {
			f.end(0, os.Kill)
		}
		if t.Failed() {
			for _, log := range f.logs[:min(3, len(f.logs))] {
				t.Logf("a worker: %s", tail(log.String(), 2000))
			}
		}
	}()
	l := startPapers(t, s)
	if os.Getenv("RECTO_CHAOS_DELAY") != "" {
		measureWorkers(t, s, f)
	}
	random := testenv.Rand(t, 1, 2)
	for end := time.Now().Add(lasts); time.Now().Before(end); time.Sleep(time.Duration(200+random.IntN(1500)) * time.Millisecond) {
		switch n := len(f.up); {
		case n == 0 || n < most && random.IntN(2) == 0:
			f.add()
		default:
			f.end(random.IntN(n), []os.Signal{os.Kill, syscall.SIGTERM}[random.IntN(2)])
		}
	}
	for len(f.up) < most {
		f.add()
	}
	s.Until("a worker has read a document", func(context.Context) bool { return f.read() > 0 })
	ids := l.end()
	readEverywhere(t, s, ids...)
	for len(f.up) > 0 {
		f.end(0, syscall.SIGTERM)
	}
	twice := 0
	for _, id := range ids {
		revs, err := s.Members[0].Revisions(t.Context(), id)
		if err != nil {
			t.Fatal(err)
		}
		settled := 0
		for _, r := range revs {
			if r.State.Settled() {
				settled++
			}
		}
		if settled != 1 || revs[len(revs)-1].State == doc.StateFailed {
			twice++
			t.Errorf("%s was settled %d times, and is %s", id, settled, revs[len(revs)-1].State)
		}
	}
	t.Logf("%d documents, %d read by workers, of which %d left or were killed; %d read twice", len(ids), f.read(), f.ended, twice)
	if f.read() == 0 {
		t.Error("workers read nothing")
	}
	s.Until("workers that left are forgotten", func(ctx context.Context) bool {
		v, err := s.Members[0].Cluster(ctx)
		return err == nil && len(v.Workers) == 0
	})
}

// startPapers delivers PDFs, each its own, and never many more than are read.
func startPapers(t *testing.T, s *nodetest.Site) *load {
	t.Helper()
	paper, err := os.ReadFile("../../packaging/samples/consulting-agreement.pdf")
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	l := &load{stop: cancel}
	l.done.Go(func() {
		for i := 0; ctx.Err() == nil; i++ {
			up := s.Running()
			body := fmt.Appendf(bytes.Clone(paper), "\n%% %d\n", i)
			r, err := up[i%len(up)].Submit(ctx, "paper.pdf", bytes.NewReader(body), int64(len(body)), client.SubmitOptions{})
			if err == nil {
				l.mu.Lock()
				l.acked = append(l.acked, r.ID)
				l.mu.Unlock()
			}
			for ctx.Err() == nil {
				if o, err := up[0].Overview(ctx); err == nil && o.ByState[doc.StateQueued] < 40 {
					break
				}
				time.Sleep(100 * time.Millisecond)
			}
		}
	})
	return l
}

// measureWorkers compares how many documents are read with more and more workers. Each takes some time that costs no
// processor (RECTO_CHAOS_DELAY), so that one machine can stand for many.
func measureWorkers(t *testing.T, s *nodetest.Site, f *farmhands) {
	t.Helper()
	done := func() int {
		o, err := s.Members[0].Overview(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		return o.ByState[doc.StateDone] + o.ByState[doc.StateReview]
	}
	rate := map[int]float64{}
	for _, n := range []int{0, 5, 10} {
		for len(f.up) < n {
			f.add()
		}
		time.Sleep(15 * time.Second) // until they have their engines
		from, began := done(), time.Now()
		time.Sleep(time.Minute)
		rate[n] = float64(done()-from) / time.Since(began).Minutes()
		t.Logf("%d workers beside %d nodes: %.0f documents a minute", n, len(s.Members), rate[n])
	}
	if rate[10]-rate[0] < 1.5*(rate[5]-rate[0]) {
		t.Errorf("twice the workers do not read more: %v", rate)
	}
}
