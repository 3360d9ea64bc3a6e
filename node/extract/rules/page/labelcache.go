package page

import (
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
)

// maxCachedIndexes is the number of label indexes that are cached: enough for the fields and tables of several types.
const maxCachedIndexes = 12

// labelIndexes holds the most recently used indexes, newest first. A type has thousands of labels and rarely changes.
var labelIndexes struct {
	sync.Mutex
	recent []cachedIndex
}

// cachedIndex is an index with a copy of everything that LabelsOf read from the fields.
type cachedIndex struct {
	specs []doc.FieldSpec
	index *LabelIndex
}

// IndexFields returns the index of the labels of specs. The index is shared and must not be modified.
func IndexFields(specs []doc.FieldSpec) *LabelIndex {
	labelIndexes.Lock()
	defer labelIndexes.Unlock()
	recent := labelIndexes.recent
	i := slices.IndexFunc(recent, func(c cachedIndex) bool {
		return slices.EqualFunc(c.specs, specs, func(a, b doc.FieldSpec) bool {
			return a.Role() == b.Role() && slices.Equal(a.Labels, b.Labels)
		})
	})
	var entry cachedIndex
	if i >= 0 {
		entry = recent[i]
		recent = slices.Delete(recent, i, i+1)
	} else {
		for _, f := range specs {
			entry.specs = append(entry.specs, doc.FieldSpec{Hint: f.Hint, Labels: slices.Clone(f.Labels)})
		}
		entry.index = IndexLabels(LabelsOf(entry.specs))
	}
	labelIndexes.recent = slices.Insert(recent[:min(len(recent), maxCachedIndexes-1)], 0, entry)
	return entry.index
}
