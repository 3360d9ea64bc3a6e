package e2e_test

import (
	"bytes"
	"context"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// load delivers documents to members that run, one after the other, until it is
// stopped; what was acknowledged is in it.
type load struct {
	mu    sync.Mutex
	acked []doc.ID
	stop  context.CancelFunc
	done  sync.WaitGroup
}

func startLoad(t *testing.T, s *nodetest.Site, what string) *load {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	l := &load{stop: cancel}
	var next atomic.Int64
	pace := time.NewTicker(200 * time.Millisecond) // modest, so that the members and not the machine are tried
	l.done.Go(func() {
		defer pace.Stop()
		for ctx.Err() == nil {
			<-pace.C
			i := next.Add(1)
			up := s.Running()
			m := up[int(i)%len(up)]
			body := invoiceXML(fmt.Sprintf("%s-%d", what, i))
			r, err := m.Submit(ctx, "load.xml", bytes.NewReader(body), int64(len(body)), client.SubmitOptions{})
			if err == nil {
				l.mu.Lock()
				l.acked = append(l.acked, r.ID)
				l.mu.Unlock()
				l.keepPace(ctx, m)
			}
		}
	})
	return l
}

// keepPace waits a little for members that are some documents behind. On a busy machine they read fewer than
// come, and each step of a test would take longer than the one before. Documents still come while none is read.
func (l *load) keepPace(ctx context.Context, m *nodetest.Member) {
	const ahead = 5
	if len(l.acked) <= ahead { // only the caller changes it
		return
	}
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	_, _ = m.Wait(ctx, l.acked[len(l.acked)-1-ahead], nil) // whether it is read is asked at the end
}

// end stops the load and gives what was acknowledged.
func (l *load) end() []doc.ID {
	l.stop()
	l.done.Wait()
	return l.acked
}

func (l *load) count() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.acked)
}

// One member after the other fails, is replaced, and leaves, while documents come:
// none that was acknowledged is lost, and who was removed stays out.
func TestSite_GrowsLosesReplacesAndShrinks(t *testing.T) {
	testenv.Slow(t)
	// Not parallel: replication must catch up with continuous uploads, which fails on a saturated machine.
	s := nodetest.Start(t, 1)
	l := startLoad(t, s, "grow")
	more := func(what string, n int) {
		t.Helper()
		have := l.count()
		s.Until(what, func(context.Context) bool { return l.count() >= have+n })
	}
	more("documents come to one member", 5)
	s.Add()
	s.Add()
	s.Settle()
	more("documents come to three members", 10)

	lost := s.Running()[1]
	lost.Stop()
	more("documents come while one is away", 10)
	s.Add()
	s.Until("the new member is active", func(ctx context.Context) bool {
		v, err := s.Running()[0].Cluster(ctx)
		active := 0
		for _, m := range v.Members {
			if m.State == doc.MemberActive {
				active++
			}
		}
		return err == nil && active == 4
	})
	var why error
	s.Until("the lost one may be removed", func(ctx context.Context) bool {
		err := s.Running()[0].Remove(ctx, lost.Name, false)
		if err != nil && doc.CodeOf(err) != doc.Conflict && doc.CodeOf(err) != doc.Unavailable {
			t.Fatalf("%v (before: %v)", err, why)
		}
		why = err
		return err == nil
	})
	s.Settle()
	more("documents come after the replacement", 10)
	const drop, failedDrop = `change" box=\S+ component=members action=drop-broker`, `retrying" box=\S+ component=members action=drop-broker`
	count := func(pattern string) int { return len(regexp.MustCompile(pattern).FindAllString(s.Logs(), -1)) }
	if n := count(drop) - count(failedDrop); n != 1 {
		t.Errorf("the broker of the lost node was removed %d times, want once", n)
	}

	ids := l.end()
	readEverywhere(t, s, ids...)
	for _, m := range s.Running() {
		for _, id := range ids {
			body, _, err := m.Original(t.Context(), id)
			if err != nil {
				t.Fatalf("%s has no original of %s: %v", m.Name, id, err)
			}
			if err := body.Close(); err != nil {
				t.Error(err)
			}
		}
	}
	if err := lost.TryStart(t.Context()); err == nil || !strings.Contains(err.Error(), "removed") {
		t.Errorf("the removed member starts again: %v", err)
	}
}

// After all were stopped they come back together, in the same moment, before anybody
// has an account: nothing is lost, and everybody serves.
func TestSite_ComesBackAsAWhole(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := nodetest.Start(t, 3)
	var ids []doc.ID
	for i, m := range s.Members {
		ids = append(ids, submit(t, m, fmt.Sprintf("W-%d", i)).ID)
	}
	readEverywhere(t, s, ids...)
	for round := range 2 {
		for _, m := range s.Members {
			m.Stop()
		}
		s.StartAll(s.Members...)
		for i, m := range s.Members {
			ids = append(ids, submit(t, m, fmt.Sprintf("W-%d-%d", round, i)).ID)
		}
		readEverywhere(t, s, ids...)
	}
}

// Two of three are lost for good: the one that is left says what it gives up, becomes
// a cluster of its own with all documents, and grows again.
func TestSite_RecoversAlone(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := nodetest.Start(t, 3)
	var ids []doc.ID
	for i := range 6 {
		ids = append(ids, submit(t, s.Members[i%3], fmt.Sprintf("V-%d", i)).ID)
	}
	readEverywhere(t, s, ids...)
	left := s.Members[1]
	for _, id := range ids { // an upload is acknowledged with two replicas, and the third follows in the background
		s.Until(left.Name+" stores the original and the intake record of "+string(id), func(ctx context.Context) bool {
			r, err := left.Get(ctx, id)
			if err != nil {
				return false
			}
			_, err = os.Stat(filepath.Join(left.Data, "blobs", "originals", r.SHA256[:2], r.SHA256))
			records, _ := filepath.Glob(filepath.Join(left.Data, "blobs", "intake", "*", string(id)+"-*.json"))
			return err == nil && len(records) > 0
		})
	}
	for _, m := range s.Members {
		m.Stop()
	}
	plan := left.Recover()
	if len(plan.Lost) != 2 || plan.Documents != len(ids) || plan.Missing != 0 || len(plan.Warnings) == 0 {
		t.Errorf("the plan says %+v", plan)
	}
	left.Start()
	readEverywhere(t, s, ids...)
	if events, _, err := left.AuditEvents(t.Context(), url.Values{"action": {"member.remove"}}); err != nil || len(events) != 2 {
		t.Errorf("the audit log has the removals %+v, want two: %v", events, err)
	}
	ids = append(ids, submit(t, left, "V-after").ID)
	if err := s.Members[0].TryStart(t.Context()); err == nil || !strings.Contains(err.Error(), "removed") {
		t.Errorf("a member that was given up starts again: %v", err)
	}
	s.Add()
	s.Settle()
	readEverywhere(t, s, ids...)
}

// Documents are called safe when they are on the disks that they should be on, and never
// before: with two members and with three. Then the first one's disk may be lost.
func TestSite_NothingIsCalledSafeTooEarly(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := nodetest.Start(t, 1)
	first := s.Members[0]
	var sent []doc.Receipt
	for i := range 16 {
		body := append(invoiceXML(fmt.Sprintf("S-%d", i)), "<!-- "+strings.Repeat(fmt.Sprint(i, " "), 1<<20)+"-->"...)
		r, err := first.Submit(t.Context(), "safe.xml", bytes.NewReader(body), int64(len(body)), client.SubmitOptions{})
		if err != nil {
			t.Fatal(err)
		}
		sent = append(sent, r)
	}
	lacking := func() (n int) {
		for _, m := range s.Members {
			for _, r := range sent {
				if _, err := os.Stat(filepath.Join(m.Data, "blobs", "originals", r.SHA256[:2], r.SHA256)); err != nil {
					n++
				}
			}
		}
		return n
	}
	for range 2 {
		added := s.Add()
		shown := 0
		s.Until("everything is called safe", func(ctx context.Context) bool {
			for _, m := range []*nodetest.Member{first, added} {
				v, err := m.Cluster(ctx)
				if err != nil || v.Unsettled() != "" {
					shown++
					return false
				}
				if n := lacking(); n > 0 {
					t.Fatalf("%s calls everything safe (%q) when %d copies are missing", m.Name, v.Advice, n)
				}
			}
			return true
		})
		if shown == 0 {
			t.Error("nobody said that anything was to be copied")
		}
	}
	first.Stop()
	if err := os.RemoveAll(first.Data); err != nil {
		t.Fatal(err)
	}
	for _, m := range s.Running() {
		for _, r := range sent {
			body, _, err := m.Original(t.Context(), r.ID)
			if err != nil {
				t.Fatalf("%s has no original of %s: %v", m.Name, r.ID, err)
			}
			if err := body.Close(); err != nil {
				t.Error(err)
			}
		}
	}
}
