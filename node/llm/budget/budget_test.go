package budget

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
)

// world is the shared state as members see it: each up to a point of the log, with
// replies that get lost and commands that arrive late.
type world struct {
	r    *rand.Rand
	log  []cluster.Command
	head *cluster.State
	late []cluster.Command
	lost int
	puts int
}

func (w *world) apply(c cluster.Command) cluster.Result {
	w.log = append(w.log, c)
	return w.head.Apply(c)
}

// view is the state as one member knows it.
type view struct {
	setting.Store // nil: a Budget only calls Get and Put

	w     *world
	state *cluster.State
	at    int
}

func (v *view) catchUp(to int) {
	for ; v.at < to; v.at++ {
		v.state.Apply(v.w.log[v.at])
	}
}

func (v *view) Get(kind, key string) ([]byte, uint64, bool) {
	e, ok := v.state.Get(kind, key)
	return e.Value, e.Version, ok
}

func (v *view) Put(_ context.Context, kind, key string, value []byte, expect uint64) error {
	w := v.w
	w.puts++
	c := cluster.Command{Op: cluster.OpPut, Kind: kind, Key: key, Value: value, Expect: expect}
	unclear := doc.Errorf(doc.Unavailable, "no answer")
	switch n := w.r.IntN(100); {
	case n < 3: // arrives later, or never
		w.lost++
		w.late = append(w.late, c)
		return unclear
	case n < 6: // is applied, and the answer gets lost
		w.lost++
		w.apply(c)
		return unclear
	}
	got := w.apply(c)
	v.catchUp(len(w.log))
	if got.Conflict {
		return doc.Errorf(doc.Conflict, "somebody was faster")
	}
	return nil
}

// member is one that asks, dies and comes back.
type member struct {
	id    string
	view  *view
	purse *Budget
	holds []*reservation
	file  []byte // what it kept of its account before each question left
}

func (m *member) start(t *testing.T, w *world, now func() time.Time) {
	if m.view == nil || w.r.IntN(10) == 0 { // then it may know less than before
		m.view = &view{w: w, state: cluster.NewState()}
		m.view.catchUp(w.r.IntN(len(w.log) + 1))
	}
	m.purse = New(Config{Member: m.id, State: m.view, Now: now})
	if m.file != nil && w.r.IntN(4) > 0 { // now and then its disk is lost
		if err := m.purse.Resume(m.file); err != nil {
			t.Fatal(err)
		}
	}
	m.holds = nil
}

// Members die, restart with what they knew, hear late and lose answers, days pass, and
// no cap is ever exceeded, counting each question that was under way at a death in full.
func TestPurse_NeverSpendsMoreThanItsCaps(t *testing.T) {
	t.Parallel()
	const runs, total = 40, 1_000_000
	caps := doc.SpendingLimits{{Per: doc.CapDay, Micros: total}, {Per: doc.CapMonth, Micros: 3 * total}, {Per: doc.CapDay, Type: "receipt", Micros: total / 4}}
	crashes, lost, puts, calls, used := 0, 0, 0, 0, 0.0
	for run := range runs {
		w := &world{r: testenv.Rand(t, uint64(run), 1), head: cluster.NewState()}
		clock := time.Date(2026, 12, 29, 12, 0, 0, 0, time.UTC)
		now := func() time.Time { return clock }
		paid := map[string]int64{}
		members := []*member{{id: "a"}, {id: "b"}, {id: "c"}}
		for _, m := range members {
			m.start(t, w, now)
		}
		full := 0
		for step := 0; full < 60; step++ {
			m := members[w.r.IntN(len(members))]
			switch n := w.r.IntN(1000); {
			case n < 15:
				crashes++
				m.start(t, w, now)
				continue
			case n < 20 && len(m.holds) == 0:
				if err := m.purse.ReleaseUnspent(t.Context()); err != nil && doc.CodeOf(err) != doc.Unavailable {
					t.Fatal(err)
				}
				m.file = m.purse.Account()
				m.start(t, w, now)
				continue
			case n < 22 && utcDate(clock) < "2027-01-02":
				clock = clock.Add(24 * time.Hour)
				if err := m.purse.StartNextDay(t.Context()); err != nil && doc.CodeOf(err) == doc.Internal {
					t.Fatal(err)
				}
				full = 0
			case n < 60 && len(w.late) > 0:
				w.apply(w.late[0])
				w.late = w.late[1:]
			case n < 100:
				if err := m.purse.ReportSpending(t.Context()); err != nil && doc.CodeOf(err) != doc.Unavailable {
					t.Fatal(err)
				}
			case n < 300:
				m.view.catchUp(m.view.at + w.r.IntN(len(w.log)-m.view.at+1))
			}
			docType, most := "invoice", int64(2000+w.r.IntN(6000))
			if w.r.IntN(3) == 0 {
				docType = "receipt"
			}
			h, err := m.purse.reserve(t.Context(), caps, Scope{Type: docType, Sources: []doc.DocumentSource{{"http"}}}, most)
			var refused *doc.Error
			switch {
			case errors.As(err, &refused) && refused.Detail == doc.DetailCloudCap:
				if refused.Until == nil {
					t.Fatal("nobody says until when the cap holds")
				}
				full++
				continue
			case err != nil:
				continue
			}
			m.file = m.purse.Account() // durable before the question leaves
			calls++
			for _, name := range h.names {
				paid[name] += most
			}
			m.holds = append(m.holds, h)
			if w.r.IntN(10) > 0 { // else the member dies before the answer, or it takes long
				cost := most * int64(1+w.r.IntN(10)) / 10
				h = m.holds[0]
				m.holds = m.holds[1:]
				cost = min(cost, h.reserved)
				h.commitCost(cost)
				for _, name := range h.names {
					paid[name] += cost - h.reserved
				}
			}
		}
		last, _, err := New(Config{State: &view{w: w, state: w.head}}).loadAllocations()
		if err != nil {
			t.Fatal(err)
		}
		for name, n := range paid {
			most := int64(total)
			switch {
			case name == "2026-12||" || name == "2027-01||":
				most *= 3
			case name[len(name)-len("|receipt|"):] == "|receipt|":
				most /= 4
			}
			if n > most {
				t.Errorf("run %d: %d of %d spent of %s", run, n, most, name)
			}
		}
		best := 0.0
		for _, c := range caps[:2] {
			best = max(best, float64(paid[last.limitKey(c)])/float64(c.Micros))
		}
		used += best
		lost, puts = lost+w.lost, puts+w.puts
	}
	summary := fmt.Sprintf("%d runs, %d crashes, %d lost replies, %d questions, %d writes, %.1f %% of the cap used at the end", runs, crashes, lost, calls, puts, 100*used/runs)
	t.Log(summary)
	if used/runs < 0.9 {
		t.Error("too much of the caps stays unused: " + summary)
	}
	if puts > calls {
		t.Error("too many writes: " + summary)
	}
}

// emptyUntilWritten is the state of a node that catches up with the cluster only when it writes.
type emptyUntilWritten struct {
	setting.Store
	caughtUp bool
}

func (s *emptyUntilWritten) Get(kind, key string) ([]byte, uint64, bool) {
	if !s.caughtUp {
		return nil, 0, false
	}
	return s.Store.Get(kind, key)
}

func (s *emptyUntilWritten) Put(ctx context.Context, kind, key string, value []byte, expect uint64) error {
	s.caughtUp = true
	return s.Store.Put(ctx, kind, key, value, expect)
}

func TestBudget_RestartDoesNotForgetSpending(t *testing.T) {
	t.Parallel()
	limits := doc.SpendingLimits{{Per: doc.CapDay, Micros: 1000}}
	today := time.Date(2026, 12, 29, 23, 59, 0, 0, time.UTC)
	start := func(t *testing.T, state setting.Store, now time.Time, account []byte) *Budget {
		b := New(Config{Member: "a", State: state, Now: func() time.Time { return now }})
		if account != nil {
			if err := b.Resume(account); err != nil {
				t.Fatal(err)
			}
		}
		return b
	}
	for name, restart := range map[string]func(t *testing.T, current setting.Store, account []byte) *Budget{
		"an account that was saved after a disk was lost": func(t *testing.T, current setting.Store, _ []byte) *Budget {
			return start(t, current, today, start(t, current, today, nil).Account())
		},
		"an empty view and a clock past midnight": func(t *testing.T, current setting.Store, account []byte) *Budget {
			return start(t, &emptyUntilWritten{Store: current}, today.Add(time.Hour), account)
		},
	} {
		t.Run(name, func(t *testing.T) {
			current := sure{&view{state: cluster.NewState()}}
			first := start(t, current, today, nil)
			if _, err := first.Reserve(t.Context(), limits, Scope{Type: "invoice", Sources: []doc.DocumentSource{{"http"}}}, 1000); err != nil {
				t.Fatal(err)
			}
			_, err := restart(t, current, first.Account()).Reserve(t.Context(), limits, Scope{Type: "invoice", Sources: []doc.DocumentSource{{"http"}}}, 1000)
			if doc.DetailOf(err) != doc.DetailCloudCap {
				t.Errorf("a request after the whole limit was spent: got %v, want the limit to be reached", err)
			}
		})
	}
}

// A lowered cap holds at once on all members, though they have drawn more; once they have given that back, all of it
// can be spent.
func TestPurse_ALoweredCapHoldsAtOnce(t *testing.T) {
	t.Parallel()
	w := &world{r: testenv.Rand(t, 1, 1), head: cluster.NewState()}
	shared := sure{&view{w: w, state: w.head}}
	var purses []*Budget
	for _, id := range []string{"a", "b", "c"} {
		purses = append(purses, New(Config{Member: id, State: shared}))
	}
	ask := func(most int64) (answered int64) {
		for _, p := range purses {
			for range 10 {
				settle, err := p.Reserve(t.Context(), doc.SpendingLimits{{Per: doc.CapMonth, Micros: most}}, Scope{Type: "invoice", Sources: []doc.DocumentSource{{"http"}}}, 100)
				if doc.DetailOf(err) == doc.DetailCloudCap {
					break
				} else if err != nil {
					t.Fatal(err)
				}
				settle(100)
				answered++
			}
		}
		return answered
	}
	if n := ask(1_000_000); n != 30 {
		t.Fatalf("%d questions under a high cap", n)
	}
	if n := ask(2000); n != 0 {
		t.Errorf("3000 spent, the cap is 2000, and %d more left", n)
	}
	lowered := doc.SpendingLimits{{Per: doc.CapMonth, Micros: 3500}}
	for _, p := range purses {
		if err := p.ReportSpending(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	if n := ask(3500); n != 5 {
		t.Errorf("500 are left, and %d questions for 100 each were let out", n)
	}
	if err := purses[0].ReportSpending(t.Context()); err != nil {
		t.Fatal(err)
	}
	for _, p := range purses {
		if got, err := p.LimitUsage(lowered); err != nil || got[0].Spent != 3500 || got[0].Drawn != 3500 {
			t.Errorf("%+v, %v", got, err)
		}
	}
}

// sure is a state without accidents.
type sure struct{ *view }

func (s sure) Put(_ context.Context, kind, key string, value []byte, expect uint64) error {
	if s.state.Apply(cluster.Command{Op: cluster.OpPut, Kind: kind, Key: key, Value: value, Expect: expect}).Conflict {
		return doc.Errorf(doc.Conflict, "somebody was faster")
	}
	return nil
}
