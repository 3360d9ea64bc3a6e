package budget

import (
	"errors"
	"testing"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// What a day and a month cost is known whatever caps there are: exactly where it was
// spent, at most elsewhere; and the counting limits nothing.
func TestPurse_KnowsWhatADayAndAMonthCost(t *testing.T) {
	t.Parallel()
	w := &world{r: testenv.Rand(t, 1, 2), head: cluster.NewState()}
	clock := time.Date(2026, 12, 20, 12, 0, 0, 0, time.UTC)
	now := func() time.Time { return clock }
	here := &view{w: w, state: cluster.NewState()}
	mine := New(Config{Member: "a", State: here, Now: now})
	ask := func(cost int64) {
		t.Helper()
		for {
			settle, err := mine.Reserve(t.Context(), doc.SpendingLimits{{Per: doc.CapMonth, Micros: 1_000_000}}, Scope{Type: "invoice", Sources: []doc.DocumentSource{{"http"}}}, 1000)
			if doc.CodeOf(err) == doc.Unavailable { // the answer was lost on the way
				here.catchUp(len(w.log))
				continue
			}
			if err != nil {
				t.Fatal(err)
			}
			settle(cost)
			return
		}
	}
	ask(300)
	ask(400)
	if got, err := overallSpending(mine); err != nil || got != (doc.LLMSpending{Today: 700, Month: 700}) {
		t.Errorf("spent %+v, %v", got, err)
	}
	clock = clock.Add(24 * time.Hour)
	for doc.CodeOf(mine.StartNextDay(t.Context())) == doc.Unavailable {
		here.catchUp(len(w.log))
	}
	ask(50)
	if got, err := overallSpending(mine); err != nil || got != (doc.LLMSpending{Today: 50, Month: 750}) {
		t.Errorf("a day later: %+v, %v", got, err)
	}
	there := &view{w: w, state: cluster.NewState()}
	there.catchUp(len(w.log))
	if got, err := overallSpending(New(Config{Member: "b", State: there, Now: now})); err != nil || got.Today < 50 || got.Month < 750 || got.Month > 40_000 {
		t.Errorf("another member says %+v, %v", got, err)
	}
}

func TestOtherNodesSeeTrueSpendingAndReachedLimit(t *testing.T) {
	t.Parallel()
	state, caps := settingtest.New(), doc.SpendingLimits{{Per: doc.CapMonth, Micros: 1_000_000}}
	a, b := New(Config{Member: "a", State: state}), New(Config{Member: "b", State: state})
	settle, err := a.Reserve(t.Context(), caps, Scope{Type: "invoice", Sources: []doc.DocumentSource{{"http"}}}, 1000)
	if err != nil {
		t.Fatal(err)
	}
	settle(300)
	if err := a.ReportSpending(t.Context()); err != nil {
		t.Fatal(err)
	}
	if got, err := overallSpending(b); err != nil || got != (doc.LLMSpending{Today: 300, Month: 300}) {
		t.Errorf("the other node reports %+v, %v", got, err)
	}
	for _, micros := range []int64{2_000_000, 1000} { // a later request that fits ends the alert
		_, refusal := a.Reserve(t.Context(), caps, Scope{Type: "invoice", Sources: []doc.DocumentSource{{"http"}}}, micros)
		if got, err := b.LimitUsage(caps); err != nil || got[0].Reached != (micros > 1000) || got[0].Reached != (refusal != nil) {
			t.Errorf("after reserving %d (%v): %+v, %v", micros, refusal, got, err)
		}
	}
}

// overallSpending returns what would count towards an overall daily and monthly limit.
func overallSpending(b *Budget) (doc.LLMSpending, error) {
	usage, err := b.LimitUsage(withTrackingLimits(nil, ""))
	if err != nil {
		return doc.LLMSpending{}, err
	}
	return doc.LLMSpending{Today: usage[0].Spent, Month: usage[1].Spent}, nil
}

func TestReservationsOnlyDelay(t *testing.T) {
	t.Parallel()
	state, caps := settingtest.New(), doc.SpendingLimits{{Per: doc.CapMonth, Micros: 1000}}
	clock := time.Date(2026, 12, 20, 12, 0, 0, 0, time.UTC)
	now := func() time.Time { return clock }
	a, b := New(Config{Member: "a", State: state, Now: now}), New(Config{Member: "b", State: state, Now: now})
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	wantRefusal := func(when string, node *Budget, isReached bool) {
		t.Helper()
		_, refusal := node.Reserve(t.Context(), caps, Scope{Type: "invoice", Sources: []doc.DocumentSource{{"http"}}}, 600)
		usage, err := node.LimitUsage(caps)
		must(err)
		if refusal == nil || errors.Is(refusal, ErrReserved) == isReached || usage[0].Reached != isReached {
			t.Errorf("%s: %v, with %+v", when, refusal, usage)
		}
	}
	settle, err := a.Reserve(t.Context(), caps, Scope{Type: "invoice", Sources: []doc.DocumentSource{{"http"}}}, 600)
	must(err)
	wantRefusal("behind the node's own request", a, false)
	wantRefusal("behind another node's request", b, false)
	clock = clock.Add(time.Hour)
	must(a.ReportSpending(t.Context()))
	wantRefusal("behind a batch", b, false)

	settle(100)
	must(a.ReportSpending(t.Context()))
	_, err = b.Reserve(t.Context(), caps, Scope{Type: "invoice", Sources: []doc.DocumentSource{{"http"}}}, 900)
	must(err)
	clock = clock.Add(pendingExpiry)
	wantRefusal("after the death of a node with a request", a, true)
}

// A model's limit counts its requests on all nodes, also those from before the limit was set, and no other model's.
func TestLimitOfOneModel(t *testing.T) {
	t.Parallel()
	state, caps := settingtest.New(), doc.SpendingLimits{{Per: doc.CapMonth, Micros: 1_000_000}}
	a, b := New(Config{Member: "a", State: state}), New(Config{Member: "b", State: state})
	spend := func(node *Budget, caps doc.SpendingLimits, model string) error {
		settle, err := node.Reserve(t.Context(), caps, Scope{Provider: model}, 400)
		if err != nil {
			return err
		}
		settle(400)
		return node.ReportSpending(t.Context())
	}
	limited := append(doc.SpendingLimits{{Per: doc.CapMonth, Provider: "large", Micros: 1000}}, caps...)
	if err := errors.Join(spend(a, caps, "large"), spend(a, limited, "cheap"), spend(b, limited, "large")); err != nil {
		t.Fatal(err)
	}
	for _, node := range []*Budget{a, b} {
		if err := spend(node, limited, "large"); doc.DetailOf(err) != doc.DetailCloudCap || errors.Is(err, ErrReserved) {
			t.Errorf("beyond the model's limit: %v", err)
		}
	}
	if err := spend(b, limited, "cheap"); err != nil {
		t.Errorf("another model: %v", err)
	}
	if got, err := b.LimitUsage(limited); err != nil || got[0].Spent != 800 || !got[0].Reached || got[1].Spent != 1600 || got[1].Reached {
		t.Errorf("the usage is %+v, %v", got, err)
	}
	if err := spend(a, doc.SpendingLimits{{Per: doc.CapMonth, Provider: "cheap", Micros: 1_000_000}}, "cheap"); doc.DetailOf(err) != doc.DetailCloudCap {
		t.Errorf("without an overall limit: %v", err)
	}
}
