package lesson

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/trees"
	"github.com/recto-edge/recto/node/extract/value"
)

// remembrance is a held-back document with what was confirmed of its vendor: once one
// document of it, and once all others.
type remembrance struct {
	one, all *Memory
}

// remembrances gives the memories that each desk is read with. No desk is in its own.
func remembrances(t doc.Type, desks []*preparedLesson, folds int) []remembrance {
	parts := make([]int, len(desks)) // without regard to their vendors
	for i, d := range desks {
		parts[i] = int(hash(d.ID) % uint64(folds))
	}
	out := make([]remembrance, len(desks))
	memories := make([]*Memory, folds) // of all parts but one
	for k := range memories {
		memories[k] = &Memory{}
		for _, d := range outside(desks, parts, k) {
			memories[k].remember(d.r, t, d.Lesson)
		}
	}
	for i := range desks {
		out[i].all = memories[parts[i]]
		if other := neighbour(desks, i); other != nil {
			out[i].one = &Memory{}
			out[i].one.remember(other.r, t, other.Lesson)
		}
	}
	return out
}

// neighbour gives another desk of the vendor of desk i, each time the same one.
func neighbour(desks []*preparedLesson, i int) *preparedLesson {
	others := slices.DeleteFunc(slices.Clone(desks), func(d *preparedLesson) bool { return d == desks[i] || d.Vendor != desks[i].Vendor })
	if len(others) == 0 {
		return nil
	}
	return slices.MinFunc(others, func(a, b *preparedLesson) int {
		return cmp.Compare(hash(a.ID+desks[i].ID), hash(b.ID+desks[i].ID))
	})
}

// recallRows gives what the judge of memory learns from a desk whose vendor m never
// saw: each candidate worth a thought, with what memory says of it.
func (d *preparedLesson) recallRows(t doc.Type, m *Model, memory *Memory) []trees.Example {
	v := memory.VendorOf(d.r)
	if v == nil {
		return nil
	}
	var out []trees.Example
	for i, spec := range t.Fields {
		label := d.Labels[spec.Name]
		if label == "" || spec.Type == doc.Table || repeats(spec.Type) || !v.knows(spec.Name) {
			continue
		}
		want := value.CompareForm(spec.Type, label)
		list := m.judged(d.r, i)
		for k, r := range v.recollectPlaces(d.r, spec, list) {
			if list[k].Score < minRecalled && !r.speaks {
				continue
			}
			out = append(out, trees.Example{X: r.x, Yes: value.CompareForm(spec.Type, list[k].Value) == want,
				Weight: d.weight, Prior: r.prior})
		}
	}
	return out
}

// minRecalled is the score below which a candidate that memory does not speak for
// teaches nothing.
const minRecalled = 0.05

// minRecallRows is how many examples a judge of memory takes; with fewer, what memory
// says is weighed by hand.
const minRecallRows = 200

// fitRecall trains the judge of memory; nil when there is too little to learn from.
func fitRecall(rows []trees.Example) *trees.Forest {
	if len(rows) < minRecallRows {
		return nil
	}
	f, _ := trees.Train(rows, trees.Options{Depth: 2}) // none where it fails
	return f
}
