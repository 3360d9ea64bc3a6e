package detect

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/detect/classify"
)

func TestWarningNamesOnlyAPlausibleType(t *testing.T) {
	t.Parallel()
	for confidence, isNamed := range map[float64]bool{0.01: false, 0.4: true} {
		d := Decision{Type: classify.Generic, Evidence: []doc.TypeEvidence{{Reason: Closest, Type: "contract", Confidence: confidence}}}
		w := d.Warnings()[0]
		if !strings.HasPrefix(w.Text, "no document type fits this document") || strings.Contains(w.Text, "contract") != isNamed {
			t.Errorf("at %v, the warning is %q", confidence, w.Text)
		}
		if w.Code != doc.WarnNoTypeFits || w.Params["type"] != "contract" {
			t.Errorf("at %v, programs get %+v", confidence, w)
		}
	}
}
