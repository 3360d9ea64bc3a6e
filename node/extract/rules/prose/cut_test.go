package prose_test

import (
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

// TestContractsCutAnywhere: a text that ends in the middle of anything is read as far as it goes.
func TestContractsCutAnywhere(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	text := []rune("between the Oak Mill of the Elms & Sons, Inc., d/b/a Ash (\"Company\"), and Dr. J. Fir, III (the “Client”); and (b) 3D Pine AG. Term of this Agreement: two (2) years. Laws of the State of New York.")
	typ := fixturetest.Type(t, "contract")
	for n := range text {
		for _, f := range fields.Pick(fixturetest.Lines(string(text[:n]), string(text[n:])), typ) {
			if f.Box == nil || f.Box.Empty() || f.Value == "" {
				t.Fatalf("cut behind %d letters: %+v", n, f)
			}
		}
		fields.Pick(fixturetest.Lines(string(text[:n])), typ)
		fields.Pick(fixturetest.Lines(string(text[n:])), typ)
	}
}
