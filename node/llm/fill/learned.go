package fill

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/lesson"
)

// layoutAlreadyLearned reports whether the LLM request to p can be skipped because every unverified field was
// extracted in the way that was correct on the last reviewed documents with the same layout. It returns false if
// the model meets the accuracy target, because its agreement then avoids a review.
func (c *fillSession) layoutAlreadyLearned(p doc.Provider, unverified []doc.FieldSpec) bool {
	for _, s := range unverified {
		if f := c.out.Field(s.Name); f == nil || len(f.FailedChecks) > 0 || !slices.Contains(f.Checks, lesson.AsForm) {
			return false
		}
	}
	for _, model := range []string{ModelName(p), PagesModelName(p)} {
		if newCalibrator(c.cfg.Reviews.ReviewSamples(c.document.Type.Name, model)).threshold("").Holds {
			return false
		}
	}
	return true
}
