package lesson

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/trees"
)

// fit trains a scorer for each field that enough desks know.
func fit(t doc.Type, ds []*preparedLesson, o LearnOptions) map[string]*Scorer {
	out := map[string]*Scorer{}
	for i, spec := range t.Fields {
		if o.stopped() {
			break
		}
		labelled := slices.DeleteFunc(slices.Clone(ds), func(d *preparedLesson) bool { return d.right[i] == nil })
		var yes, all float64
		found := 0
		for _, d := range labelled {
			if slices.Contains(d.right[i], true) {
				found++
			}
			for _, right := range d.right[i] {
				all += d.weight
				if right {
					yes += d.weight
				}
			}
		}
		older := o.Base.scorer(spec.Name).within(maxBases - 1)
		if len(labelled) < minDocuments || found < minLabelled {
			if older != nil {
				out[spec.Name] = older
			}
			continue
		}
		base := (yes + unseen) / (all + 2*unseen)
		counted := countWords(labelled, i)
		var rows []trees.Example
		for _, d := range labelled {
			seen := d.r.featuresForField(i)
			for k, c := range seen.list {
				times, ok := sampled(k, d.right[i][k])
				if !ok {
					continue
				}
				x := withWords(seen.views[k], seen.words[k], func(w uint32) float64 { return without(counted[w], d.Vendor, base) })
				rows = append(rows, trees.Example{X: x, Yes: d.right[i][k], Weight: d.weight * times, Prior: older.logOdds(seen.views[k], seen.words[k], c.Score)})
			}
		}
		if f, err := trees.Train(rows, boosting(found)); err == nil {
			out[spec.Name] = &Scorer{Trees: f, Words: wordTable(counted, base), Base: older}
		}
	}
	return out
}

// unseen are right candidates, and wrong ones, that are counted besides, so that no share is 0 or 1.
const unseen = 0.1

// Of many wrong candidates the rules' first ones and a part of the others train.
const (
	allOf = 24 // the first so many
	oneOf = 4  // of the others
)

// sampled says whether candidate k, as the rules rank them, trains, and for how
// many it stands.
func sampled(k int, right bool) (times float64, ok bool) {
	switch {
	case right || k < allOf:
		return 1, true
	case k%oneOf == 0:
		return oneOf, true
	}
	return 0, false
}

// boosting is how far the trees may go from the rules: a few lessons change
// little, hundreds as much as they say.
func boosting(found int) trees.Options {
	o := trees.Options{Trees: max(15, min(160, found/3)), Depth: 2, Leaf: 3, Penalty: 2}
	if found >= 100 {
		o.Depth, o.Leaf = 3, o.Leaf/2
	}
	return o
}
