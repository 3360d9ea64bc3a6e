package budget

import (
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
			settle, err := mine.Reserve(t.Context(), doc.SpendingLimits{{Per: doc.CapMonth, Micros: 1_000_000}}, "invoice", "http", 1000)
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
	if got, err := mine.Spent(); err != nil || got != (doc.LLMSpending{Today: 700, Month: 700}) {
		t.Errorf("spent %+v, %v", got, err)
	}
	clock = clock.Add(24 * time.Hour)
	for doc.CodeOf(mine.StartNextDay(t.Context())) == doc.Unavailable {
		here.catchUp(len(w.log))
	}
	ask(50)
	if got, err := mine.Spent(); err != nil || got != (doc.LLMSpending{Today: 50, Month: 750}) {
		t.Errorf("a day later: %+v, %v", got, err)
	}
	there := &view{w: w, state: cluster.NewState()}
	there.catchUp(len(w.log))
	if got, err := New(Config{Member: "b", State: there, Now: now}).Spent(); err != nil || got.Today < 50 || got.Month < 750 || got.Month > 40_000 {
		t.Errorf("another member says %+v, %v", got, err)
	}
}

func TestOtherNodesSeeTrueSpendingAndReachedLimit(t *testing.T) {
	t.Parallel()
	state, caps := settingtest.New(), doc.SpendingLimits{{Per: doc.CapMonth, Micros: 1_000_000}}
	a, b := New(Config{Member: "a", State: state}), New(Config{Member: "b", State: state})
	settle, err := a.Reserve(t.Context(), caps, "invoice", "http", 1000)
	if err != nil {
		t.Fatal(err)
	}
	settle(300)
	if err := a.ReportSpending(t.Context()); err != nil {
		t.Fatal(err)
	}
	if got, err := b.Spent(); err != nil || got != (doc.LLMSpending{Today: 300, Month: 300}) {
		t.Errorf("the other node reports %+v, %v", got, err)
	}
	for _, micros := range []int64{2_000_000, 1000} { // a later request that fits ends the alert
		_, refusal := a.Reserve(t.Context(), caps, "invoice", "http", micros)
		if got, err := b.LimitUsage(caps); err != nil || got[0].Reached != (micros > 1000) || got[0].Reached != (refusal != nil) {
			t.Errorf("after reserving %d (%v): %+v, %v", micros, refusal, got, err)
		}
	}
}
