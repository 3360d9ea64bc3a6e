package learn

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// TestJudged: reviews say of each model that answered how often it was right, by vendor.
func TestJudged(t *testing.T) {
	t.Parallel()
	l := New(Config{State: newSite().state})
	s := l.stateOf("receipt")
	for id, value := range map[doc.ID]string{"a": "12.50", "b": "9.00"} {
		s.verdicts[id] = verdictsOf(doc.Record{Arrival: doc.Arrival{ID: id}, Review: &doc.Review{
			Vendor: "shop", Labels: map[string]string{"total": "12.50"},
			Read: []doc.Pick{{Field: "total", Value: value, Confidence: 0.8, Model: "m/prompt@1"}, {Field: "total", Value: "1.00", Confidence: 0.2, Model: "other"}},
		}})
	}
	samples, _ := l.ReviewSamples("receipt", "m/prompt@1")
	if said := l.Said("receipt", "total"); len(said) != 2 || said[1] != (doc.FieldFeedback{Vendor: "shop", Read: "9.00", Right: "12.50"}) {
		t.Errorf("said %+v", said)
	}
	if len(samples) != 2 || !samples[0].Right || samples[1].Right || samples[0].Group != "shop" {
		t.Errorf("judged %+v", samples)
	}
}
