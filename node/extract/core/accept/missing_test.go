package accept

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestRemedyFitsTheAmbiguousValue(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		kind      doc.FieldType
		raw, want string
	}{
		{doc.Currency, "$", "Check in which currency"},
		{doc.Money, "7.125", "Check the separators"},
		{doc.Date, "03/04/2026", "Check the order of day and month"},
		{doc.Text, "03/04/2026", "Check the order of day and month"},
	} {
		f := doc.Field{Name: "field", Type: tc.kind, Value: tc.raw, Raw: tc.raw, Confidence: 0.5}
		Record(&f, Ambiguous)
		got := ExplainMissing(doc.Type{}, Decide(doc.Type{}, []doc.Field{f})[0], false)
		if got == nil || !strings.Contains(got.Text, tc.want) {
			t.Errorf("%s %s: got %+v, want %q", tc.kind, tc.raw, got, tc.want)
		}
	}
}
