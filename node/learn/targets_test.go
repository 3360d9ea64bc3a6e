package learn

import (
	"maps"
	"reflect"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// A target of one field says nothing about the others: they are accepted as before.
// Asked for what the type asks for, the field is accepted as before too.
func TestTargets_OfOneFieldLeaveTheOthersAlone(t *testing.T) {
	t.Parallel()
	model, err := lesson.DecodeModel(types.Models()["receipt"])
	if err != nil {
		t.Fatal(err)
	}
	s := newSite()
	l := New(Config{State: s.state, Objects: siteObjects{s}, Documents: siteDocuments{s},
		Shipped: map[string]*lesson.Model{"receipt": model}, Usual: doc.Target{Precision: 0.96, Delta: 0.1, Apart: true}})
	receipt := types.Shipped()[0]
	for _, x := range types.Shipped() {
		if x.Name == "receipt" {
			receipt = x
		}
	}
	accept := func() map[string]float64 { return maps.Clone(l.Knowledge()["receipt"].Accept) }
	ask := func(total float64) doc.TargetReport {
		t.Helper()
		targets := doc.Targets{Default: l.cfg.Usual, Fields: map[string]doc.Target{}}
		if total > 0 {
			targets.Fields["total"] = doc.Target{Precision: total, Delta: 0.1, Apart: true}
		}
		r, err := l.PutTargets(t.Context(), receipt, targets)
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	usual := ask(0)
	before := accept()
	if before[""] > 1 || len(before) != 1 {
		t.Fatalf("the shipped model accepts nothing, so this proves nothing: %v", before)
	}
	strict := ask(0.999)
	if strict.Review != doc.ReviewUncertain {
		t.Errorf("a strict target changed the review mode of receipts to %s", strict.Review)
	}
	if now := accept(); now[""] != before[""] || now["total"] <= before[""] {
		t.Errorf("accepted from %v, with a stricter total from %v", before, now)
	}
	if len(strict.Promises) != 2 || !reflect.DeepEqual(strict.Promises[0], usual.Promises[0]) {
		t.Errorf("the other fields were promised %+v, and now %+v", usual.Promises[0].New.Promise, strict.Promises[0].New.Promise)
	}
	if r := ask(0.96); !reflect.DeepEqual(accept(), before) || !reflect.DeepEqual(r.Promises, usual.Promises) {
		t.Errorf("with the type's own target given to the total, accepted from %v, before from %v", accept(), before)
	}
}
