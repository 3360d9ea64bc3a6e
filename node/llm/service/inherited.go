package service

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/trust"
	"github.com/recto-edge/recto/node/store/setting"
)

// inheritedKind is the shared state kind of the samples that package migrate has taken from approved evaluations. They
// count towards fill.Confirmations.Inherited. No new ones are recorded.
const inheritedKind = "model-validated"

// inheritedSamples holds the samples that validate a model.
type inheritedSamples struct {
	Model    string `json:"model"`
	Approved bool   `json:"approved"`
	Answers  []struct {
		Type string `json:"t"`
		trust.Sample
	} `json:"answers"`

	version uint64 // of the shared state entry
}

// combinedReviews implements fill.Reviews. It adds the inherited samples to those of the reviews.
type combinedReviews struct {
	Learner
	s *Service
}

// ReviewSamples implements fill.Reviews.
func (r combinedReviews) ReviewSamples(typeName, model string) ([]trust.Sample, doc.Targets) {
	out, targets := r.Learner.ReviewSamples(typeName, model)
	r.s.mu.Lock()
	defer r.s.mu.Unlock()
	group := setting.NewGroup[inheritedSamples](r.s.cfg.Gate.State, inheritedKind)
	for _, name := range group.Keys("") {
		samples := r.s.inherited[name]
		if version := group.At(name).Version(); samples.version != version {
			samples, _ = group.At(name).Lookup()
			samples.version = version
			r.s.inherited[name] = samples
		}
		for _, a := range samples.Answers {
			if samples.Approved && samples.Model == model && a.Type == typeName {
				out = append(out, a.Sample)
			}
		}
	}
	return out, targets
}
