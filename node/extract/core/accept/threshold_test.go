package accept

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func decideAboveThreshold(evidence ...*Reason) doc.Field {
	f := doc.Field{Name: "due_total", Value: "10.00", Confidence: 0.99}
	for _, r := range evidence {
		RecordFigure(&f, r, 0.99)
	}
	Check(&f, FoundOnPage, true)
	RecordFigure(&f, Threshold, 0.9)
	return Decide(doc.Type{}, []doc.Field{f})[0]
}

func TestThresholdOverrulesNoDoubt(t *testing.T) {
	t.Parallel()
	for _, r := range Reasons() {
		if r.Effect == doc.EffectDoubts && decideAboveThreshold(r).Accepted {
			t.Errorf("the threshold overrules %s", r.Code)
		}
	}
}

func TestDependsOnThreshold(t *testing.T) {
	t.Parallel()
	for r, want := range map[*Reason]bool{Scored: true, Kept: true, Reviewed: false, KnownSupplier: false} {
		if got := DependsOnThreshold(decideAboveThreshold(r)); got != want {
			t.Errorf("with %s: got %v", r.Code, got)
		}
	}
}
