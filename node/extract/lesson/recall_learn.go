package lesson

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/template"
	"github.com/recto-edge/recto/node/extract/trees"
	"github.com/recto-edge/recto/node/extract/value"
)

// heldOutMemories holds two versions of the learned vendor data for evaluating one training document. Neither
// version has learned from that document.
type heldOutMemories struct {
	// one was built from a single other document of the same vendor. all was built from the documents of all other
	// cross-validation folds.
	one, all *Memory
}

// buildHeldOutMemories prepares learned vendor data for cross-validation. It returns one entry for each training
// document in lessons. Each entry is built only from other documents, so it has never seen the document that it is
// used for. folds is the number of cross-validation folds.
func buildHeldOutMemories(t doc.Type, lessons []*preparedLesson, folds int) []heldOutMemories {
	parts := make([]int, len(lessons)) // folds, assigned regardless of vendor
	for i, d := range lessons {
		parts[i] = int(hash(d.ID) % uint64(folds))
	}
	out := make([]heldOutMemories, len(lessons))
	samples := map[*preparedLesson]*template.Sample{}
	for _, d := range lessons {
		samples[d] = d.r.newSample(t, d.Lesson)
	}
	remember := func(m *Memory, d *preparedLesson) {
		m.addSample(samples[d])
		m.rememberVendor(samples[d].Issuer(), d.r, t, d.Lesson)
	}
	memories := make([]*Memory, folds) // each from all folds but one
	for k := range memories {
		memories[k] = &Memory{}
		for _, d := range outside(lessons, parts, k) {
			remember(memories[k], d)
		}
	}
	for i := range lessons {
		out[i].all = memories[parts[i]]
		if other := pickSameVendorLesson(lessons, i); other != nil {
			out[i].one = &Memory{}
			remember(out[i].one, other)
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

// recallExamples derives training examples from the reviewed document d. They train the model that rescores
// candidate values using a vendor's earlier documents. Each plausible candidate yields one example, with features
// computed from memory. m ranks the candidates; it must not have been trained on the vendor of d.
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

// fitRecall trains the model that adjusts the scores of candidate values using a vendor's earlier documents. rows
// holds the training examples. It returns nil if there are too few.
func fitRecall(rows []trees.Example) *trees.Forest {
	if len(rows) < minRecallRows {
		return nil
	}
	f, _ := trees.Train(rows, trees.Options{Depth: 2}) // nil on failure
	return f
}
