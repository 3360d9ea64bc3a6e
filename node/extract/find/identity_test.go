package find

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// TestBesideZone: what a machine-readable zone leaves open is told by the page beside it.
func TestBesideZone(t *testing.T) {
	t.Parallel()
	zone := []doc.Field{
		{Name: "birth_date", Type: doc.Date, Value: "2024-11-21", Confidence: 0.995, Source: doc.FromMRZ}, {Name: "expiry_date", Type: doc.Date, Value: "2030-09-02", Confidence: 0.995},
		{Name: "given_names", Type: doc.Name, Value: "ANIL", Confidence: 0.95, Alternatives: []doc.Alternative{{Value: "ANIL K"}}},
	}
	for name, c := range map[string]struct {
		page         []string
		birth, given string
		sure         bool
	}{
		"a hundred years old, and an initial": {[]string{"Date of birth", "21.11.1924", "Given names", "ANIL K"}, "1924-11-21", "ANIL K", true},
		"a child, and no initial":             {[]string{"21 NOV 2024", "ANIL"}, "2024-11-21", "ANIL", true},
		"the page cannot be read":             {[]string{"smudge"}, "2024-11-21", "ANIL", false},
	} {
		p := doc.Page{Number: 1, Width: 900, Height: 600}
		for y, text := range c.page {
			p.Words = append(p.Words, doc.Word{Text: text, Line: y, Confidence: 1, Box: doc.Box{20, 20 + 40*y, 20 + 10*len(text), 40 + 40*y}})
		}
		fs, _ := completeMRZ(doc.Type{Name: "identity"}, zone, []doc.Page{p})
		if fs[0].Value != c.birth || fs[2].Value != c.given || (fs[0].Confidence > 0.9) != c.sure || (fs[2].Confidence > 0.9) != c.sure {
			t.Errorf("%s: born %s (%.2f), %s (%.2f)", name, fs[0].Value, fs[0].Confidence, fs[2].Value, fs[2].Confidence)
		}
	}
}
