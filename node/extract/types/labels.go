package types

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/locale"
)

// withLocaleLabels adds the keywords and field labels of all countries and languages to a built-in document type.
func withLocaleLabels(t doc.Type) doc.Type {
	for _, labels := range locale.FieldLabels(t.Name) {
		t.Keywords = mergeRankedLists(t.Keywords, labels["keywords"])
		for i := range t.Fields {
			f := &t.Fields[i]
			f.Labels = mergeRankedLists(f.Labels, labels[f.Name])
			for k := range f.Columns {
				f.Columns[k].Labels = mergeRankedLists(f.Columns[k].Labels, labels[f.Name+"."+f.Columns[k].Name])
			}
		}
	}
	return t
}

// mergeRankedLists merges two lists that are sorted best first, without duplicates. Each word keeps its relative
// position in its own list. A leading "!" is ignored when comparing words.
func mergeRankedLists(a, b []string) []string {
	if len(b) == 0 {
		return a
	}
	type placed struct {
		word string
		at   float64
	}
	var all []placed
	seen := map[string]bool{}
	for _, list := range [][]string{a, b} {
		for i, w := range list {
			if key := strings.ToLower(strings.TrimPrefix(w, "!")); !seen[key] {
				seen[key] = true
				all = append(all, placed{w, float64(i) / float64(len(list))})
			}
		}
	}
	slices.SortStableFunc(all, func(x, y placed) int { return cmp.Compare(x.at, y.at) })
	out := make([]string, len(all))
	for i, p := range all {
		out[i] = p.word
	}
	return out
}
