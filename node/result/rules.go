package result

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/doctypes/typechange"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/rules"
)

// ApplyRules returns the result of r as the rules of its type t judge it: with the rules that fail, and with the values
// that match an entry of a list. It replaces any earlier judgement, and does not modify r. lists may be nil.
//
// finished is nil, or an earlier revision of type t with which the document was done. Its judgement stands for each rule
// whose values are unchanged, whatever has happened to the rules and lists since.
//
// The error reports a list that cannot be read now. The result is valid all the same, and fails the rules of that list.
func ApplyRules(ctx context.Context, t doc.Type, r doc.Record, finished *doc.Record, lists reflist.Source) (doc.Result, error) {
	out, current, set := *r.Result, r.Result, rules.Of(t)
	if len(t.Rules) > 0 || finished != nil {
		current = typechange.WithCurrentNames(r, t).Result
	}
	var before *doc.Result
	if finished != nil {
		before = typechange.WithCurrentNames(*finished, t).Result
	}
	outcome, err := set.Evaluate(ctx, RuleInput(t, current.Fields, r.ReceivedAt, lists))
	var matched []string
	for _, m := range outcome.Matches {
		if arePrintedApart(out.Field(m.KeyField), out.Field(m.Field)) {
			matched = append(matched, m.KeyField, m.Field)
		}
	}
	if before != nil {
		kept := keptMatches(set, before, current)
		for i, f := range current.Fields {
			if slices.Contains(kept, f.Name) && isUndisputedPrint(&f) {
				matched = append(matched, out.Fields[i].Name) // which may be a former name
			}
		}
	}
	if decided, isChanged := accept.WithListMatches(t, out.Fields, matched, r.IsApproved()); isChanged {
		if out.Fields = decided; r.Review == nil {
			out.DeriveRoute(t, nil, readersRoute(out))
		}
		if len(t.Rules) > 0 { // a match verifies a key, which is then no longer taken for a similar one
			r.Result = &out
			var laterErr error
			outcome, laterErr = set.Evaluate(ctx, RuleInput(t, typechange.WithCurrentNames(r, t).Result.Fields, r.ReceivedAt, lists))
			err = cmp.Or(err, laterErr)
		}
	}
	var fresh []doc.RuleFailure
	for _, f := range outcome.Failures {
		fresh = append(fresh, doc.RuleFailure{ID: f.Digest, Rule: f.Rule, Fields: f.Fields, Cause: f.Cause, List: f.List, KeyField: f.KeyField})
	}
	out.FailedRules = nil
	for i, rule := range t.Rules {
		failures := fresh
		if before != nil && set.ReadsSameValues(i, before.Fields, current.Fields) {
			failures = before.FailedRules // all are overruled
		}
		isOfRule := func(f doc.RuleFailure) bool { return f.Check == rule.Check }
		if k := slices.IndexFunc(failures, isOfRule); k >= 0 && !slices.ContainsFunc(out.FailedRules, isOfRule) { // a rule may be repeated
			out.FailedRules = append(out.FailedRules, failures[k])
		}
	}
	return out, err
}

// RuleInput returns what rules read of a document of type t with the given fields, including the doubts about its values.
func RuleInput(t doc.Type, fields []doc.Field, receivedAt time.Time, lists reflist.Source) rules.Input {
	in := rules.Input{Fields: fields, ReceivedAt: receivedAt.Local(), Lists: lists, IsInDoubt: func(f doc.Field) bool {
		return accept.HasDoubtfulReading(f) || hasGuessedCentury(f, receivedAt)
	}}
	// The seller's country decides the order of an invoice's dates. That of another document may rest on its currency alone.
	if len(t.Rules) > 0 && !t.IsInvoice() && !slices.ContainsFunc(fields, showsDateOrder) {
		in.SwapDate = swapDate
	}
	return in
}

// showsDateOrder reports whether f is, or has in its table, a date that is verified or is valid in only one order of day
// and month. A date with full stops is day first everywhere, and so shows nothing about the others.
func showsDateOrder(f doc.Field) bool {
	if f.Type == doc.Date && strings.ContainsAny(f.Raw, "/-") && value.DateOrderOf(f.Raw, f.Value) != 0 {
		return f.IsVerified() || !value.IsAmbiguousDate(f.Raw)
	}
	return slices.ContainsFunc(f.Rows, func(row []doc.Field) bool { return slices.ContainsFunc(row, showsDateOrder) })
}

// swapDate implements rules.Input.SwapDate.
func swapDate(f doc.Field) string {
	parts := strings.Split(f.Value, "-")
	if len(parts) != 3 || f.IsVerified() || !value.IsAmbiguousDate(f.Raw) {
		return ""
	}
	return parts[0] + "-" + parts[2] + "-" + parts[1]
}

// hasGuessedCentury reports whether f is an unverified date whose year is printed with two digits, and was taken to lie
// so far in the future that the previous century is as likely.
func hasGuessedCentury(f doc.Field, receivedAt time.Time) bool {
	const maxYearsAhead = 15
	if f.Type != doc.Date || f.Raw == "" || receivedAt.IsZero() || f.IsVerified() {
		return false
	}
	year, _, _ := strings.Cut(f.Value, "-")
	return year > strconv.Itoa(receivedAt.Year()+maxYearsAhead) && !strings.Contains(value.Plain(f.Raw), year)
}

// JudgeFile is ApplyRules for a file that is not stored, and that counts as received now.
func JudgeFile(ctx context.Context, t doc.Type, r doc.Result, lists reflist.Source) doc.Result {
	r, _ = ApplyRules(ctx, t, doc.Record{Arrival: doc.Arrival{ReceivedAt: time.Now()}, Result: &r}, nil, lists) // the failures name the list
	return r
}

// ListMatches returns the names of the fields that a list match confirms.
func ListMatches(fields []doc.Field) (names []string) {
	for _, f := range fields {
		if accept.Has(f, accept.ListMatch) {
			names = append(names, f.Name)
		}
	}
	return names
}

// keptMatches returns the names of the fields that a list match confirmed in before, and whose match has the same values
// in current.
func keptMatches(set *rules.Set, before, current *doc.Result) (names []string) {
	var unchanged []string
	confirmed := ListMatches(before.Fields)
	for _, name := range confirmed {
		if slices.Equal(before.Values(name), current.Values(name)) {
			unchanged = append(unchanged, name)
		}
	}
	if len(unchanged) == len(confirmed) { // even if the rule has been deleted since
		return unchanged
	}
	for _, use := range set.ListUses() {
		if slices.Contains(unchanged, use.KeyField) && slices.Contains(unchanged, use.Field) {
			names = append(names, use.KeyField, use.Field)
		}
	}
	return names
}

// isUndisputedPrint reports whether f, which may be nil, is an undisputed value that is printed on the document.
func isUndisputedPrint(f *doc.Field) bool {
	return f != nil && f.Box != nil && len(f.FailedChecks) == 0 &&
		slices.Contains([]doc.ValueStatus{doc.ValueConfirmed, doc.ValuePrinted, doc.ValueGuessed}, accept.StatusOf(*f))
}

// arePrintedApart reports whether a and b, which may be nil, are undisputed values in different places of the document.
func arePrintedApart(a, b *doc.Field) bool {
	return isUndisputedPrint(a) && isUndisputedPrint(b) && a.Value != b.Value && (a.Page != b.Page || *a.Box != *b.Box)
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

// ruleReasons returns a review reason for each failed rule of r that no reviewer has overruled. The message of a rule that
// could not be evaluated may be untrue, so the cause takes its place.
func ruleReasons(r doc.Record) (reasons []doc.ReviewReason) {
	for _, f := range r.OpenRuleFailures() {
		reasons = append(reasons, doc.ReviewReason{Code: doc.ReasonRuleFailed, Field: f.Field(), Value: cmp.Or(f.Cause, f.Message)})
	}
	return reasons
}
