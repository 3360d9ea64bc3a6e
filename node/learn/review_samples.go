package learn

import (
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/learned/trust"
)

// ReviewSamples returns the data for measuring a model's accuracy on a document type. The samples are the model's
// predictions on reviewed documents, each marked as right or wrong. The second result holds the type's accuracy
// targets. model may name any model that appears in the reviews, including an LLM.
func (l *Learner) ReviewSamples(typeName, model string) ([]trust.Sample, doc.Targets) {
	l.mu.Lock()
	defer l.mu.Unlock()
	newVendors, knownVendors := siteSamples(model, l.stateOf(typeName).verdicts)
	return slices.Concat(newVendors, knownVendors), l.targetsOf(typeName)
}

// Said returns the review history of one field of a document type. Each element covers one reviewed document: the
// value that was extracted and the value that the reviewer confirmed. Only the local extraction is included, not
// the additional predictions of other models.
func (l *Learner) Said(typeName, field string) []doc.FieldFeedback {
	l.mu.Lock()
	defer l.mu.Unlock()
	s := l.stateOf(typeName)
	var out []doc.FieldFeedback
	for _, id := range slices.Sorted(maps.Keys(s.verdicts)) {
		i := slices.IndexFunc(s.verdicts[id], func(v verdict) bool { return v.sample.Field == field })
		if i >= 0 { // the first verdict is for the local extraction
			v := s.verdicts[id][i]
			out = append(out, doc.FieldFeedback{Vendor: v.sample.Group, Read: v.value, Right: v.label})
		}
	}
	return out
}

// ReviewedCount returns how many documents from a supplier have been reviewed. The supplier is identified from words,
// the recognised text of one of its documents, which has type t. It returns 0 for an unknown supplier.
func (l *Learner) ReviewedCount(t doc.Type, words doc.Reading) int {
	l.mu.Lock()
	memory := l.stateOf(t.Name).uncalibrated.Memory
	l.mu.Unlock()
	if v := memory.VendorOf(lesson.New(words, t)); v != nil {
		return v.Seen
	}
	return 0
}
