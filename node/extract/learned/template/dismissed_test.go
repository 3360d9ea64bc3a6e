package template

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func TestArrearsHaveNoFingerprint(t *testing.T) {
	t.Parallel()
	total := doc.Field{Name: "gross_total", Type: doc.Money, Value: "130.00"}
	for label, want := range map[string]int{"Sundries        ": 1, "Previous balance": 0} {
		p := NewPage(layout.Arrange(fixturetest.Pages(label + "     40.00\nUnit hire            90.00\nTotal               130.00")))
		got := p.fingerprintDoubts(fixturetest.Type(t, "invoice"), []doc.Field{total}, total, []string{accept.UnexplainedAmount.Code})
		if len(got) != want {
			t.Errorf("%s: got %d fingerprints, want %d", label, len(got), want)
		}
	}
}
