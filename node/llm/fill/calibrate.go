package fill

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/trust"
	"github.com/recto-edge/recto/node/extract/value"
)

// Raw scores of an LLM value, by how well it agrees with local extraction. Only their order matters: reviews
// calibrate them into confidences.
const (
	scoreSame      = 0.65 // equal to the extracted value
	scoreOnly      = 0.65 // nothing was extracted
	scoreOther     = 0.35 // equal to an alternative candidate
	scoreUnknown   = 0.05 // not a local candidate
	scoreNotOnPage = 0.02
	scoreWidth     = 0.3 // range within a class for the local confidence
)

// scoreValue rates g, the value that an LLM gave for field s. extracted is the field that was found earlier, or
// nil. score is the confidence in g, before calibration. confirmed reports whether the earlier value confirms g.
//
// Equal values do not confirm each other if g is part of a sentence, which may be a prompt injection: two models
// may both obey it, and local extraction may mistake it for a form line. Nor does one model confirm another if
// g is ambiguous.
func scoreValue(s doc.FieldSpec, g groundedValue, extracted *doc.Field) (score float64, confirmed bool) {
	switch {
	case extracted != nil && sameValue(s, g.value, extracted.Value):
		return value.RoundConfidence(scoreSame + scoreWidth*extracted.Confidence), !g.inSentence && !(g.ambiguous && fromModel(extracted))
	case g.notOnPage:
		return scoreNotOnPage, false
	case extracted == nil:
		return scoreOnly, false
	case slices.ContainsFunc(extracted.Alternatives, func(a doc.Alternative) bool { return sameValue(s, g.value, a.Value) }):
		return value.RoundConfidence(scoreOther + scoreWidth*(1-extracted.Confidence)), false
	}
	return value.RoundConfidence(scoreUnknown + scoreWidth*(1-extracted.Confidence)), false
}

// fromModel reports whether the value of f came from a language model.
func fromModel(f *doc.Field) bool {
	return f != nil && (f.Source == doc.FromLLMLocal || f.Source == doc.FromLLMCloud)
}

// sameValue reports whether a and b are equal after normalisation for the type of field s.
func sameValue(s doc.FieldSpec, a, b string) bool { return value.Equal(s.Type, a, b) }

// calibrator decides how far the values of one LLM can be trusted on one document type. It learns from reviewed
// responses how to turn a raw score into a probability of being correct. It also finds the probability above which
// a value needs no review.
type calibrator struct {
	targets     doc.Targets
	calibration trust.Calibration
	// crossValidated holds the reviewed samples, each scored without the samples of its own supplier.
	crossValidated []trust.Sample
	thresholds     map[string]trust.Promise // cache of thresholds by field
}

// crossValidationFolds is the number of folds into which reviews are split, so that no sample is scored by a
// calibration that was fitted to it.
const crossValidationFolds = 10

// newCalibrator fits and cross-validates a calibration on reviewed samples. Without samples, the calibrator
// accepts nothing.
func newCalibrator(samples []trust.Sample, targets doc.Targets) calibrator {
	j := calibrator{targets: targets, thresholds: map[string]trust.Promise{}}
	var err error
	if j.calibration, err = trust.Fit(samples); err != nil {
		return j // no reviews yet
	}
	if j.crossValidated, err = trust.Cross(samples, crossValidationFolds); err != nil {
		j.crossValidated = nil
	}
	for i := range j.crossValidated {
		j.crossValidated[i].Score = value.RoundConfidence(j.crossValidated[i].Score)
	}
	return j
}

// calibrate returns the probability that a value with the given raw score is correct, and whether that is enough
// to accept it without review. Without reviews it returns the raw score and false.
func (j calibrator) calibrate(field string, score float64) (confidence float64, accept bool) {
	if j.calibration.All.Samples == 0 {
		return score, false
	}
	confidence = value.RoundConfidence(j.calibration.Confidence(field, score))
	p := j.threshold(field)
	return confidence, p.Holds && confidence >= p.Threshold
}

// threshold returns the lowest confidence at which an LLM's value for the named field can be accepted without
// review. It is the level at which past reviews meet the accuracy target. A field without its own target uses the
// default target and the reviews of all fields.
func (j calibrator) threshold(field string) trust.Promise {
	target, hasOwnTarget := j.targets.Fields[field]
	samples := j.crossValidated
	if hasOwnTarget {
		samples = slices.DeleteFunc(slices.Clone(samples), func(s trust.Sample) bool { return s.Field != field })
	} else {
		field, target = "", j.targets.Default
	}
	p, ok := j.thresholds[field]
	if !ok {
		p = trust.Promised(samples, trust.Target{Precision: target.Precision, Delta: target.Delta, MinGroups: target.MinGroups, Apart: target.Apart})
		j.thresholds[field] = p
	}
	return p
}
