package learn

import (
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/lesson"
	"github.com/recto-edge/recto/node/extract/trust"
)

// ReviewSamples returns a model's predictions on the reviewed documents of a type, each with whether it was
// correct, and the type's accuracy targets. The model may be any that the reviews name, including an LLM.
func (l *Learner) ReviewSamples(typeName, model string) ([]trust.Sample, doc.Targets) {
	l.mu.Lock()
	defer l.mu.Unlock()
	newVendors, knownVendors := siteSamples(model, l.stateOf(typeName).verdicts)
	return slices.Concat(newVendors, knownVendors), l.targetsOf(typeName)
}

// Said returns, for each reviewed document of a type, the extracted and the confirmed value of a field. It omits
// the additional predictions of other models.
func (l *Learner) Said(typeName, field string) []doc.Said {
	l.mu.Lock()
	defer l.mu.Unlock()
	s := l.stateOf(typeName)
	var out []doc.Said
	for _, id := range slices.Sorted(maps.Keys(s.verdicts)) {
		i := slices.IndexFunc(s.verdicts[id], func(v verdict) bool { return v.sample.Field == field })
		if i >= 0 { // the first verdict is for the local extraction
			v := s.verdicts[id][i]
			out = append(out, doc.Said{Vendor: v.sample.Group, Read: v.value, Right: v.label})
		}
	}
	return out
}

// Confirmed returns the number of reviewed documents from the supplier that issued the document with the given
// words.
func (l *Learner) Confirmed(t doc.Type, words doc.Reading) int {
	l.mu.Lock()
	memory := l.stateOf(t.Name).known.Memory
	l.mu.Unlock()
	if v := memory.VendorOf(lesson.New(words, t)); v != nil {
		return v.Seen
	}
	return 0
}
