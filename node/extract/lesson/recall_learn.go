package lesson

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/trees"
	"github.com/recto-edge/recto/node/extract/value"
)

// heldOutMemories are the two memories with which a held-out document is read: one built from a single other
// document of its vendor, and one from all other folds.
type heldOutMemories struct {
	one, all *Memory
}

// buildHeldOutMemories returns, for each training document, vendor memories built from other documents by
// cross-validation over the given number of folds. No memory contains the document that it is used for.
func buildHeldOutMemories(t doc.Type, lessons []*preparedLesson, folds int) []heldOutMemories {
	parts := make([]int, len(lessons)) // folds, assigned regardless of vendor
	for i, d := range lessons {
		parts[i] = int(hash(d.ID) % uint64(folds))
	}
	out := make([]heldOutMemories, len(lessons))
	memories := make([]*Memory, folds) // each from all folds but one
	for k := range memories {
		memories[k] = &Memory{}
		for _, d := range outside(lessons, parts, k) {
			memories[k].rememberVendor(d.r, t, d.Lesson)
		}
	}
	for i := range lessons {
		out[i].all = memories[parts[i]]
		if other := pickSameVendorLesson(lessons, i); other != nil {
			out[i].one = &Memory{}
			out[i].one.rememberVendor(other.r, t, other.Lesson)
		}
	}
	return out
}

// pickSameVendorLesson deterministically picks another training document from the vendor of lessons[i], or returns
// nil if there is none.
func pickSameVendorLesson(lessons []*preparedLesson, i int) *preparedLesson {
	others := slices.DeleteFunc(slices.Clone(lessons), func(d *preparedLesson) bool { return d == lessons[i] || d.Vendor != lessons[i].Vendor })
	if len(others) == 0 {
		return nil
	}
	return slices.MinFunc(others, func(a, b *preparedLesson) int {
		return cmp.Compare(hash(a.ID+lessons[i].ID), hash(b.ID+lessons[i].ID))
	})
}

// recallExamples returns the training examples that the reviewed document d yields for the model that rescores
// candidates from a vendor's earlier documents: each plausible candidate with its features from memory. The
// ranking model m must not have been trained on the vendor of d.
func (d *preparedLesson) recallExamples(t doc.Type, m *Model, memory *Memory) []trees.Example {
	v := memory.VendorOf(d.r)
	if v == nil {
		return nil
	}
	var out []trees.Example
	for i, spec := range t.Fields {
		confirmed := d.Labels[spec.Name]
		if confirmed == "" || spec.Type == doc.Table || isConstantPerVendor(spec.Type) || !v.hasField(spec.Name) {
			continue
		}
		want := value.CompareForm(spec.Type, confirmed)
		list := m.judged(d.r, i)
		for k, r := range v.positionEvidence(d.r, spec, list) {
			if list[k].Score < minRecalled && !r.supports {
				continue
			}
			out = append(out, trees.Example{X: r.x, Yes: value.CompareForm(spec.Type, list[k].Value) == want,
				Weight: d.weight, Prior: r.prior})
		}
	}
	return out
}

// minRecalled is the score below which a candidate without support from memory is left out of training.
const minRecalled = 0.05

// minRecallRows is the number of examples needed to train the vendor memory model. With fewer, fixed weights are
// used.
const minRecallRows = 200

// fitRecall trains the model that rescores candidate values from a vendor's earlier documents. It returns nil if
// there are too few examples.
func fitRecall(rows []trees.Example) *trees.Forest {
	if len(rows) < minRecallRows {
		return nil
	}
	f, _ := trees.Train(rows, trees.Options{Depth: 2}) // nil on failure
	return f
}
