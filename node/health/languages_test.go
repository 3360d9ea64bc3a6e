package health

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestLanguages(t *testing.T) {
	t.Parallel()
	greek := &LanguageFacts{Configured: []string{"el"}}
	lacking := &LanguageFacts{Configured: []string{"el"}, Missing: []string{"el"}, Packages: []string{"tesseract-ocr-ell"}}
	for name, c := range map[string]struct {
		second *LanguageFacts
		worker string
		want   []string
	}{
		"equal":           {greek, "", nil},
		"earlier version": {nil, "", nil},
		"package missing": {lacking, "", []string{"language_missing/b"}},
		"not configured":  {&LanguageFacts{}, "", []string{"languages_differ/b"}},
		"remote worker":   {greek, "tesseract-ocr", []string{"worker_language_missing/w"}},
	} {
		f := healthyFacts()
		f.Nodes["a"], f.Nodes["b"] = NodeFacts{Languages: greek}, NodeFacts{Languages: c.second}
		f.Cluster.Workers = []doc.WorkerMachine{{Name: "w", MissingPackages: c.worker}}
		var got []string
		for _, p := range evaluate(f) {
			got = append(got, p.ID)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
