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
	scoreSame    = 0.65 // equal to the extracted value
	scoreOther   = 0.35 // equal to an alternative candidate
	scoreUnknown = 0.05 // not a local candidate
	scoreWidth   = 0.3  // range within each class for the local confidence
)

// scoreExcerptValue returns the uncalibrated confidence of the value v that an LLM read from an excerpt of a
// document, and whether v agrees with the locally extracted field. extracted is nil if no value was extracted.
func scoreExcerptValue(s doc.FieldSpec, v string, extracted *doc.Field) (score float64, agrees bool) {
	if extracted == nil {
		return scoreUnknown, false
	}
	if sameValue(s, v, extracted.Value) {
		return value.Rounded(scoreSame + scoreWidth*extracted.Confidence), true
	}
	i := slices.IndexFunc(extracted.Alternatives, func(a doc.Alternative) bool { return sameValue(s, v, a.Value) })
	if i < 0 {
		return value.Rounded(scoreUnknown + scoreWidth*(1-extracted.Confidence)), false
	}
	return value.Rounded(scoreOther + scoreWidth*(1-extracted.Confidence)), false
}

// Raw scores, before calibration, of a value that a model took from whole pages. The model saw the whole text, so
// a value that is found where the model says is more likely than an unverified value that was extracted locally by
// its label.
const (
	pageSame    = 0.94 // equal to the extracted value
	pagePlaced  = 0.9  // found on the page
	pageNowhere = 0.5  // not found; on poor print, models read more than the local OCR
	pageWidth   = 0.05
)

// scorePageValue returns the uncalibrated confidence of a value that an LLM read from whole pages, and whether it
// agrees with the previously extracted field, which may be nil. Agreement does not count if the value is ambiguous
// and came from another model, or if it is part of a sentence: two models may obey the same injected text, and
// local extraction may mistake that text for a form line.
func scorePageValue(s doc.FieldSpec, g groundedValue, extracted *doc.Field) (score float64, agrees bool) {
	switch {
	case extracted != nil && sameValue(s, g.value, extracted.Value):
		return value.Rounded(pageSame + pageWidth*extracted.Confidence), !g.doubtful || !fromModel(extracted) && !g.inSentence
	case g.notOnPage:
		return pageNowhere, false
	case extracted == nil:
		return pagePlaced, false
	}
	return value.Rounded(pagePlaced - pageWidth*extracted.Confidence), false
}

// fromModel reports whether the value of f came from a language model.
func fromModel(f *doc.Field) bool {
	return f != nil && (f.Source == doc.FromLLMLocal || f.Source == doc.FromLLMCloud)
}

// sameValue reports whether a and b are equal after normalisation for the type of field s.
func sameValue(s doc.FieldSpec, a, b string) bool {
	return value.CompareForm(s.Type, a) == value.CompareForm(s.Type, b)
}

// calibrator turns raw scores into confidences and acceptance thresholds, based on the reviewed responses of one
// model for one document type.
type calibrator struct {
	targets        doc.Targets
	calibration    trust.Calibration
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
		j.crossValidated[i].Score = value.Rounded(j.crossValidated[i].Score)
	}
	return j
}

// calibrate returns the probability that a value with the given raw score is correct, and whether that is enough
// to accept it without review. Without reviews it returns the raw score and false.
func (j calibrator) calibrate(field string, score float64) (confidence float64, accept bool) {
	if j.calibration.All.Samples == 0 {
		return score, false
	}
	confidence = value.Rounded(j.calibration.Confidence(field, score))
	p := j.threshold(field)
	return confidence, p.Holds && confidence >= p.Threshold
}

// threshold returns the minimum confidence at which reviews show that the model's values for field meet the
// accuracy target. A field without its own target uses the default target and all samples.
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
