package doclist

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestDescribeRuleFailures(t *testing.T) {
	rule := doc.Rule{Message: "Wrong."}
	rec := doc.Record{Result: &doc.Result{FailedRules: []doc.RuleFailure{
		{Rule: rule, Fields: []string{"start"}}, {Rule: rule, Fields: []string{"start"}, Cause: "The value of end is missing."},
	}}}
	reasons := append(rec.RuleReasons(), doc.ReviewReason{Code: doc.ReasonWarning, Value: "Damaged."})
	expect := func(failures []doc.RuleFailure, want ...string) {
		t.Helper()
		var got []string
		for _, r := range describeRuleFailures(reasons, failures, strings.ToUpper) {
			got = append(got, r.Value)
		}
		if !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	expect(rec.OpenRuleFailures(), "Wrong.", "THE VALUE OF END IS MISSING.", "Damaged.")
	expect(nil, "", "", "Damaged.")
}
