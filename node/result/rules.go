package result

import (
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/doctypes/typechange"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/rules"
)

// ApplyRules returns the result of r as the rules of its type t judge it: with the rules that fail, and with the values
// that match an entry of a list. It replaces any earlier judgement, and does not modify r. lists may be nil.
//
// The error reports a list that cannot be read now. The result is valid all the same, and fails the rules of that list.
func ApplyRules(ctx context.Context, t doc.Type, r doc.Record, lists reflist.Source) (doc.Result, error) {
	out, fields := *r.Result, r.Result.Fields
	if len(t.Rules) > 0 {
		fields = typechange.WithCurrentNames(r, t).Result.Fields
	}
	outcome, err := rules.Of(t).Evaluate(ctx, rules.Input{Fields: fields, ReceivedAt: r.ReceivedAt.Local(), Lists: lists})
	out.FailedRules = nil
	for _, f := range outcome.Failures {
		if !slices.ContainsFunc(out.FailedRules, func(other doc.RuleFailure) bool { return other.ID == f.Digest }) { // a repeated rule
			out.FailedRules = append(out.FailedRules, doc.RuleFailure{
				ID: f.Digest, Rule: f.Rule, Fields: f.Fields, Cause: f.Cause, List: f.List, KeyField: f.KeyField,
			})
		}
	}
	var matched []string
	for _, m := range outcome.Matches {
		if arePrintedApart(out.Field(m.KeyField), out.Field(m.Field)) {
			matched = append(matched, m.KeyField, m.Field)
		}
	}
	if decided, isChanged := accept.WithListMatches(t, out.Fields, matched, r.IsApproved()); isChanged {
		if out.Fields = decided; r.Review == nil {
			out.DeriveRoute(t, nil, readersRoute(out))
		}
	}
	return out, err
}

// JudgeFile is ApplyRules for a file that is not stored, and that counts as received now.
func JudgeFile(ctx context.Context, t doc.Type, r doc.Result, lists reflist.Source) doc.Result {
	r, _ = ApplyRules(ctx, t, doc.Record{Arrival: doc.Arrival{ReceivedAt: time.Now()}, Result: &r}, lists) // the failures name the list
	return r
}

// arePrintedApart reports whether a and b, which may be nil, are undisputed values in different places of the document.
func arePrintedApart(a, b *doc.Field) bool {
	isPrinted := func(f *doc.Field) bool {
		return f != nil && f.Box != nil && len(f.FailedChecks) == 0 &&
			slices.Contains([]doc.ValueStatus{doc.ValueConfirmed, doc.ValuePrinted, doc.ValueGuessed}, accept.StatusOf(*f))
	}
	return isPrinted(a) && isPrinted(b) && a.Value != b.Value && (a.Page != b.Page || *a.Box != *b.Box)
}

// readersRoute returns the route of r if r needs no review.
func readersRoute(r doc.Result) doc.Route {
	switch {
	case r.Route != doc.RouteReview:
		return r.Route
	case slices.ContainsFunc(r.Fields, func(f doc.Field) bool { return f.Source == doc.FromLLMCloud }):
		return doc.RouteLLMCloud
	case slices.ContainsFunc(r.Fields, func(f doc.Field) bool { return f.Source == doc.FromLLMLocal }):
		return doc.RouteLLMLocal
	}
	return doc.RouteLocal
}

// ruleDoubts returns a doubt for each failed rule of r, a document of type t, that no reviewer has overruled.
func ruleDoubts(t doc.Type, r doc.Record) (doubts []doc.ExtractionProblem) {
	for _, f := range r.OpenRuleFailures() {
		doubt := doc.ExtractionProblem{Code: string(doc.HoldRuleFailed), Message: f.Text()}
		if f.Field() != "" {
			doubt.Pointer = pointerOf(t, f.Field())
		}
		doubts = append(doubts, doubt)
	}
	return doubts
}
