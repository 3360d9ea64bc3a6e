package documents

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
)

func TestCorrects(t *testing.T) {
	var in doc.Correction
	if bad := parseCorrections(&in, []string{"total=1=2", "net=", "party+=A Ltd", "party+=B = C"}); bad != "" {
		t.Fatalf("%q is refused", bad)
	}
	value := "1=2"
	want := doc.Correction{Fields: map[string]*string{"total": &value, "net": nil}, Values: map[string][]string{"party": {"A Ltd", "B = C"}}}
	if d := cmp.Diff(want, in); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
	for _, a := range []string{"total", "=1", "party+=", "+=x"} {
		if bad := parseCorrections(&in, []string{"net=1", a}); bad != a {
			t.Errorf("%q: %q is refused", a, bad)
		}
	}
}

func TestRecordExplainsHowToAnswerTheSettlement(t *testing.T) {
	result := doc.Result{Type: doc.TypeBooked}
	result.AddWarnings(doc.NewWarning(doc.WarnPaymentUnconfirmed, "5.00"))
	hasAdvice := func(state doc.State) bool {
		var out strings.Builder
		r := doc.Record{Arrival: doc.Arrival{ID: "abc"}, State: state, Result: &result}
		if err := printRecord(cli.Session{Out: &out}, r, false); err != nil {
			t.Fatal(err)
		}
		return strings.Contains(out.String(), "recto review abc payment_method=")
	}
	if !hasAdvice(doc.StateReview) || !hasAdvice(doc.StateDone) || hasAdvice(doc.StateFailed) {
		t.Error("want the advice for a waiting and a finished invoice, and not for a rejected invoice")
	}
	result.Fields = []doc.Field{{Name: "payment_method", Value: "none", Source: doc.FromPerson}}
	if hasAdvice(doc.StateDone) {
		t.Error("an answered question has the advice")
	}
}
