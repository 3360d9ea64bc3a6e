package reader

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/extract/core/types"
)

// TestKnowledge_NamesModelsBeforeTheyAreLoaded: the name that an answer carries must be
// that of the model which reads.
func TestKnowledge_NamesModelsBeforeTheyAreLoaded(t *testing.T) {
	t.Parallel()
	known, err := LoadKnowledge("")
	if err != nil {
		t.Fatal(err)
	}
	for name := range types.Models() {
		if said, is := known.Models(name), known.Of(name).Models(); len(said) != 1 || !slices.Equal(said, is) {
			t.Errorf("%s: named %v, loaded %v", name, said, is)
		}
	}
}
