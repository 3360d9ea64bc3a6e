package review

import (
	"context"
	"log/slog"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// fixedDryRun is a Reader whose extractions all have the same result.
type fixedDryRun struct {
	*memory
	result doc.Result
}

func (d fixedDryRun) Answers(context.Context, doc.Record, doc.Reading, []lesson.Knowledge) ([]doc.Result, error) {
	return []doc.Result{d.result}, nil
}

// referralResult returns a result of the clinic's type, in which the given number of values is accepted.
func referralResult(accepted int, holds ...doc.ReviewHold) doc.Result {
	r := doc.Result{Type: "referral", Pages: 1, Route: doc.RouteReview, Holds: holds, Fields: []doc.Field{
		{Name: "patient", Type: doc.Identifier, Value: "004711", Accepted: accepted > 0},
		{Name: "name", Type: doc.Name, Value: "Anna Roth", Accepted: accepted > 1},
	}}
	if accepted == len(r.Fields) && holds == nil {
		r.Route = doc.RouteLocal
	}
	return r
}

func TestRequeueIfOutdated_WithAFailedRule(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		stored, dryRun doc.Result
		touch          func(*doc.Record)
		want           bool
	}{
		"all values are confirmed": {referralResult(0), referralResult(2), nil, true},
		"one value is confirmed":   {referralResult(0), referralResult(1), nil, true},
		"a change is settled":      {referralResult(2, doc.ReviewHold{Code: doc.HoldNewText}), referralResult(2), nil, true},
		"nothing is gained":        {referralResult(1), referralResult(1), nil, false},
		"only the rule holds":      {referralResult(2), referralResult(2), nil, false},
		"corrected":                {referralResult(0), referralResult(2), func(r *doc.Record) { r.Review = &doc.Review{} }, false},
		"assigned":                 {referralResult(0), referralResult(2), func(r *doc.Record) { r.Assigned = &doc.Assignment{To: "ben"} }, false},
		"reopened":                 {referralResult(0), referralResult(2), func(r *doc.Record) { r.By = "user:anna" }, false},
	} {
		d, m, ids := openDesk(1)
		site, r := &clinic{}, &m.revisions[ids[0]][0]
		site.patients, _ = reflist.New([]string{"number", "name"}, "number", [][]string{{"000815", "Ben Weber"}})
		d.Types, d.Decider.Types, d.Decider.Lists, d.Reader = site, site, clinicLists{site}, fixedDryRun{m, c.dryRun}
		if r.State, r.By, r.Result = doc.StateReview, releaseActor, &c.stored; c.touch != nil {
			c.touch(r)
		}
		(&RuleWatcher{Dispatcher: d, Logger: slog.New(slog.DiscardHandler)}).Run(t.Context()) // adds a revision by the worker
		if judged := m.latest(ids[0]); !judged.HasReason(doc.ReasonRuleFailed) {
			t.Fatalf("%s: the reasons are %v", name, judged.ReviewReasons)
		}
		err := d.requeueIfOutdated(t.Context(), ids[0], lesson.Knowledge{}, "")
		if got := m.latest(ids[0]); err != nil || (got.State == doc.StateQueued) != c.want {
			t.Errorf("%s: %s with %v (%v), want queued = %t", name, got.State, got.ReviewReasons, err, c.want)
		}
	}
}
