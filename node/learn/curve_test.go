package learn

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// A stricter target lets fewer documents through, and the target in force as many as
// were really accepted. What a person had to type counts as a look.
func TestCurve_SaysWhatATargetCosts(t *testing.T) {
	t.Parallel()
	model, err := lesson.DecodeModel(types.Models()["receipt"])
	if err != nil {
		t.Fatal(err)
	}
	s := newSite()
	l := New(Config{State: s.state, Objects: siteObjects{s}, Documents: siteDocuments{s},
		Shipped: map[string]*lesson.Model{"receipt": model}, Usual: doc.Target{Precision: 0.96, Delta: 0.1, Apart: true}})
	receipt, err := types.Find(types.Shipped(), "receipt")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := l.PutTargets(t.Context(), receipt, doc.Targets{Default: l.cfg.Usual}); err != nil {
		t.Fatal(err)
	}
	k := l.Knowledge()["receipt"]
	var latest []doc.Record
	accepted := 0
	for i := range 100 {
		r := doc.Record{Result: &doc.Result{Type: "receipt"}}
		for _, name := range []string{"company", "date", "total", "currency"} {
			r.Result.Fields = append(r.Result.Fields, doc.Field{Name: name, Value: "x", Confidence: 0.9 + float64(i)/1000, Model: model.Digest(), Checks: []string{page.FoundOnPage}})
		}
		if k.Accepts(r.Result.Fields[1]) {
			accepted++
		}
		latest = append(latest, r)
	}
	typed := latest[99]
	typed.Result = &doc.Result{Type: "receipt", Fields: []doc.Field{{Name: "company", Value: "x", Source: doc.FromPerson, Accepted: true}, {Name: "date", Value: "x", Source: doc.FromPerson, Accepted: true}, {Name: "total", Value: "x", Source: doc.FromPerson, Accepted: true}}}
	latest = append(latest, typed)

	c := l.computeCurve(receipt, latest)
	if c.Documents != 101 || c.Precision != 0.96 || accepted == 0 || accepted == 100 {
		t.Fatalf("%+v, %d accepted: this proves nothing", c, accepted)
	}
	for i, step := range c.Steps {
		if i > 0 && (step.Through > c.Steps[i-1].Through || step.Looks < c.Steps[i-1].Looks) {
			t.Errorf("%v lets more through than %v", step, c.Steps[i-1])
		}
		if step.Precision == 0.96 && step.Through != accepted {
			t.Errorf("the target in force lets %d through, and %d were accepted", step.Through, accepted)
		}
		if step.Looks < 2 {
			t.Errorf("%v: what was typed was not looked at", step)
		}
	}
}
