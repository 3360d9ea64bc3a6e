package review

import (
	"context"
	"log/slog"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
)

// clinic provides one type with a rule, and the list that the rule reads.
type clinic struct{ patients *reflist.List }

func (clinic) Get(context.Context, string) (doc.Type, error) {
	return doc.Type{
		Name: "referral", Fields: []doc.FieldSpec{{Name: "patient", Type: doc.Identifier}, {Name: "name", Type: doc.Name}},
		Rules: []doc.Rule{{Check: "name == patients[patient].name", Message: "The name is not this patient's."}},
	}, nil
}

func (c clinic) List(ctx context.Context) ([]doc.Type, error) {
	t, err := c.Get(ctx, "")
	return []doc.Type{t}, err
}

type clinicLists struct{ *clinic }

func (l clinicLists) List(context.Context, string) (*reflist.List, error) {
	if l.patients == nil {
		return nil, doc.Errorf(doc.NotFound, "no list")
	}
	return l.patients, nil
}

func TestRuleWatcher_FollowsTheList(t *testing.T) {
	t.Parallel()
	d, m, ids := openDesk(3)
	c, plain, assigned, unprinted := &clinic{}, ids[0], ids[1], ids[2]
	d.Types, d.Decider.Types, d.Decider.Lists = c, c, clinicLists{c}
	for _, id := range ids {
		m.revisions[id][0].Result = &doc.Result{Type: "referral", Pages: 1, Route: doc.RouteReview, Fields: []doc.Field{
			{Name: "patient", Type: doc.Identifier, Value: "004711", Confidence: 0.6, Source: doc.FromOCR, Page: 1, Box: &doc.Box{0, 0, 9, 9}},
			{Name: "name", Type: doc.Name, Value: "Anna Roth", Confidence: 0.6, Source: doc.FromOCR, Page: 1, Box: &doc.Box{0, 20, 9, 29}},
		}}
	}
	m.revisions[assigned][0].Assigned, m.revisions[unprinted][0].Result.Fields[1].Box = &doc.Assignment{To: "anna"}, nil
	w := &RuleWatcher{Dispatcher: d, Logger: slog.New(slog.DiscardHandler)}
	importList := func(key, name string) {
		c.patients, _ = reflist.New([]string{"number", "name"}, "number", [][]string{{key, name}})
		w.Run(t.Context())
	}
	expect := func(what string, id doc.ID, state doc.State, fails, isAccepted bool) {
		t.Helper()
		r := m.latest(id)
		if fs := r.Result.Fields; r.State != state || r.HasReason(doc.ReasonRuleFailed) != fails || fs[0].Accepted != isAccepted || fs[1].Accepted != isAccepted {
			t.Errorf("%s: %s with %v and %+v", what, r.State, r.ReviewReasons, fs)
		}
	}
	w.Run(t.Context())
	expect("without the list", plain, doc.StateReview, true, false)
	importList("4711", "Anna Roth")
	if f := m.latest(plain).Result.FailedRules; len(f) != 1 || f[0].List != "patients" || f[0].KeyField != "patient" {
		t.Errorf("an unknown key gives %+v", f)
	}
	before := m.Applied()
	if importList("4711", "Anna Roth"); m.Applied() != before {
		t.Error("an import that changes no judgement writes a revision")
	}
	importList("004711", "ANNA ROTH")
	expect("two printed values match", plain, doc.StateDone, false, true)
	expect("an assigned document", assigned, doc.StateReview, false, true)
	expect("a value that is not printed", unprinted, doc.StateReview, false, false)
	importList("004711", "Ben Weber")
	expect("the entry has changed", assigned, doc.StateReview, true, false)
	expect("a finished document", plain, doc.StateDone, false, true)
}
