package read

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestRecognisedWordAlwaysJoinsTheSameLine(t *testing.T) {
	words := []doc.Word{
		{Text: "upper", Box: doc.Box{0, 100, 50, 130}},
		{Text: "lower", Box: doc.Box{60, 110, 110, 140}, Line: 1},
	}
	for name, top := range map[string]int{"level with the upper line": 100, "halfway between the lines": 105} {
		for range 200 {
			got := mergeIntoLines(words, []doc.Word{{Text: "logo", Box: doc.Box{200, top, 250, top + 30}}})
			if got[1].Text != "logo" || got[1].Line != 0 {
				t.Fatalf("%s: %v", name, got)
			}
		}
	}
}
