package layout_test

import (
	"testing"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func TestHandwritingDoesNotContinueAPrintedNumber(t *testing.T) {
	t.Parallel()
	for firstWritten, want := range []string{"Quantity 718 570", "Quantity 718 570", "Quantity 718\t570", "Quantity 718 570"} {
		r := fixturetest.Lines("Quantity 718 570")
		for i := firstWritten; i < 3; i++ {
			r.Pages[0].Words[i].Handwritten = true
		}
		if got := layout.Arrange(r).Rows[0].Text; got != want {
			t.Errorf("handwritten from word %d: got %q, want %q", firstWritten, got, want)
		}
	}
}
