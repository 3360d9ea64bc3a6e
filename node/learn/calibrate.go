package learn

import (
	"reflect"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/learned/trust"
)

// calibration caches the confidence maps and acceptance thresholds of a document type. Fitting them takes longer than
// the rest of a review, so they are computed when a document is read, and only if their input has changed.
type calibration struct {
	checked bool // input has been compared with the state since its last change
	model   *lesson.Model
	input   *calibrationInput
	result  lesson.Knowledge // without Memory
}

// calibrationInput is everything that determines a calibration, apart from the model.
type calibrationInput struct {
	targets          doc.Targets
	strangers, known []trust.Sample
}

// updateKnowledge must be called after the model, memory, reviews or targets of a type have changed. The caller holds
// mu.
func (s *typeState) updateKnowledge() {
	s.uncalibrated, s.calibration.checked = lesson.Knowledge{Model: s.live}, false
	if s.memory == nil {
		return
	}
	if m := s.memory.Memory; m != nil && m.Templates.Len()+len(m.Examples)+m.Cuts.Len() > 0 {
		s.uncalibrated.Memory = m
	}
}

// knowledgeOf returns what documents of a type are read with. The caller holds mu.
func (l *Learner) knowledgeOf(typeName string, s *typeState) lesson.Knowledge {
	c := &s.calibration
	if !c.checked {
		input, model := &calibrationInput{targets: l.targetsOf(typeName)}, ""
		if s.live != nil {
			model = digestOf(s.live)
		}
		input.strangers, input.known = siteSamples(model, s.verdicts)
		if c.model != s.live || !reflect.DeepEqual(c.input, input) {
			c.model, c.input, c.result = s.live, input, lesson.Knowledge{Model: s.live}
			l.applyReviews(typeName, &c.result, s.verdicts)
		}
		c.checked = true
	}
	k := c.result
	k.Memory = s.places.addTo(l.memoryWithFreeAreas(typeName, s))
	return k
}
