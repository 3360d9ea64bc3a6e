package check

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

func TestCalibrateUnverified(t *testing.T) {
	t.Parallel()
	model := builtInModels()[0]
	for name, c := range map[string]struct {
		field              doc.Field
		confidence, before float64
	}{
		"unverified":            {doc.Field{Model: model, Confidence: 0.85}, 0.677, 0.85},
		"unverified and high":   {doc.Field{Model: model, Confidence: 0.98}, 0.948, 0.98},
		"accepted":              {doc.Field{Model: model, Confidence: 0.85, Accepted: true}, 0.85, 0},
		"calibrated by reviews": {doc.Field{Model: model, Confidence: 0.85, Before: 0.9}, 0.85, 0.9},
		"known vendor":          {doc.Field{Model: model, Confidence: 0.85, Checks: []string{lesson.FromVendor}}, 0.85, 0},
		"trained model":         {doc.Field{Model: "fields-invoice@sha256:00", Confidence: 0.85}, 0.85, 0},
	} {
		fs := []doc.Field{c.field}
		calibrateUnverified(fs)
		if f := fs[0]; f.Confidence != c.confidence || f.Before != c.before || f.Accepted != c.field.Accepted {
			t.Errorf("%s: got %+v, want confidence %v, before %v", name, f, c.confidence, c.before)
		}
	}
}
