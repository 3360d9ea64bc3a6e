package accept

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestDismissedDoubts(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		evidence []*Reason
		want     []string
	}{
		"approved":         {[]*Reason{WeakContext, Approved}, []string{Unconfirmed}},
		"confirmed":        {[]*Reason{TotalConfirmed, UnexplainedAmount, Reviewed}, []string{UnexplainedAmount.Code, Unconfirmed}},
		"not reviewed":     {[]*Reason{UnexplainedAmount}, nil},
		"never in doubt":   {[]*Reason{TotalConfirmed, Reviewed}, nil},
		"new account":      {[]*Reason{NewAccount, Reviewed}, nil},
		"other issuer":     {[]*Reason{UnexplainedAmount, OtherIssuer, Approved}, nil},
		"unreliable page":  {[]*Reason{UnreliablePage, Approved}, nil},
		"dismissed before": {[]*Reason{UnexplainedAmount, Dismissed, Reviewed}, nil},
	} {
		f := doc.Field{Name: "total", Type: doc.Money, Value: "10.00"}
		for _, r := range c.evidence {
			Record(&f, r)
		}
		if got := DismissedDoubts(Decide(doc.Type{Needed: []string{f.Name}}, []doc.Field{f})[0]); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
