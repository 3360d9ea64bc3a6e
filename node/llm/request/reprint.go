package request

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/structure"
	"github.com/recto-edge/recto/node/llm/prompt"
)

// dropReprinted drops the entries that an earlier part has returned from another table, such as figures in a summary
// and again in a note. An entry remains as often as any one table prints it. Rows may also be equal by chance, so they
// stay unless they make up most of the entries of one of the two tables.
func dropReprinted(entries []*entry) {
	type use struct {
		of *entry
		in *series
	}
	originals, isUsed := map[string][]*entry{}, map[use]bool{}
	sizes, shared := map[*series]int{}, map[[2]*series][]*entry{}
	for _, e := range entries {
		own := e.source.series()
		if e.isDropped || e.origin != printedRow || own == nil {
			continue
		}
		sizes[own]++
		key := string(prompt.Marshal(e.leaves))
		i := slices.IndexFunc(originals[key], func(o *entry) bool { return e.mayReprint(o) && !isUsed[use{o, own}] })
		if i < 0 {
			originals[key] = append(originals[key], e)
			continue
		}
		pair := [2]*series{originals[key][i].source.series(), own}
		isUsed[use{originals[key][i], own}], shared[pair] = true, append(shared[pair], e)
	}
	for pair, equal := range shared {
		if 2*len(equal) > min(sizes[pair[0]], sizes[pair[1]]) {
			for _, e := range equal {
				e.isDropped, e.isReprint = true, true
			}
		}
	}
}

// mayReprint reports whether e may state the same fact as the equal entry earlier. It does not if both belong to one
// list or to two long lists of records, or stand under different group headings, such as those of two accounts.
func (e *entry) mayReprint(earlier *entry) bool {
	a, b := earlier.source.series(), e.source.series()
	if a == b || a.isLong && b.isLong || earlier.from == e.from {
		return false
	}
	own, other := e.source.tableRow.Groups, earlier.source.tableRow.Groups
	hasSameText := func(x, y structure.TableCell) bool { return x.Text == y.Text }
	return len(own) == 0 || len(other) == 0 || slices.EqualFunc(own, other, hasSameText)
}
