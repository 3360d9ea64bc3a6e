package page

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// TestFaintLabel: a label whose upper edge was lost in print is known, and no other word is.
func TestFaintLabel(t *testing.T) {
	t.Parallel()
	x := IndexLabels(LabelsOf([]doc.FieldSpec{{Name: "total", Labels: []string{"total", "rounding"}}}))
	for form, want := range map[string]string{
		"total": "total", "tuial": "total", "iuial": "total", "kuunding": "rounding",
		"trial": "", "tidal": "", "local": "", "iu": "", "vokal": "",
	} {
		found, sim := x.lookup(form)
		got := ""
		if len(found) == 1 {
			got = found[0].Form
		}
		if got != want || len(found) > 1 {
			t.Errorf("%s is %v, want %q", form, found, want)
		}
		if want != "" && form != want && sim >= 1 {
			t.Errorf("%s fits as well as the label itself", form)
		}
	}
}
