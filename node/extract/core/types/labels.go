package types

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
)

// withLocaleLabels adds the keywords and field labels of all countries and languages to a built-in document type.
func withLocaleLabels(t doc.Type) doc.Type {
	locales := locale.FieldLabels(t.Name)
	merge := func(own []string, name string) []string {
		lists := make([][]string, len(locales))
		for i, labels := range locales {
			lists[i] = labels[name]
		}
		return mergeRankedLists(own, lists...)
	}
	t.Keywords = merge(t.Keywords, "keywords")
	for i := range t.Fields {
		f := &t.Fields[i]
		f.Labels = merge(f.Labels, f.Name)
		for k := range f.Columns {
			f.Columns[k].Labels = merge(f.Columns[k].Labels, f.Name+"."+f.Columns[k].Name)
		}
	}
	return t
}

// mergeRankedLists merges two lists that are sorted best first, without duplicates. Each word keeps its relative
// position in its own list. A leading "!" is ignored when comparing words.
func mergeRankedLists(words []string, others ...[]string) []string {
	seen := map[string]bool{}
	isNew := func(w string) bool {
		key, n := strings.ToLower(strings.TrimPrefix(w, "!")), len(seen)
		seen[key] = true
		return len(seen) > n
	}
	for _, other := range others {
		if len(other) == 0 {
			continue
		}
		isMerged := len(seen) > 0 // words then has no duplicates
		keeps := make([]bool, len(words))
		for i, w := range words {
			keeps[i] = isMerged || isNew(w)
		}
		out := make([]string, 0, len(words)+len(other))
		for i, k := 0, 0; i < len(words) || k < len(other); {
			if i*len(other) <= k*len(words) && i < len(words) {
				if i++; keeps[i-1] {
					out = append(out, words[i-1])
				}
			} else if k++; isNew(other[k-1]) {
				out = append(out, other[k-1])
			}
		}
		words = out
	}
	return words
}
