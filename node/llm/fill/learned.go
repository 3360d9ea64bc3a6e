package fill

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/lesson"
)

// layoutAlreadyLearned reports whether asking the LLM of provider p is unnecessary, because local extraction
// already knows the document's layout. Every field in unverified must have been extracted in the way that proved
// correct on the last reviewed documents with that layout. It returns false if the LLM meets the accuracy target,
// because a confirmation from that LLM would save a review.
func (c *fillSession) layoutAlreadyLearned(p doc.Provider, unverified []doc.FieldSpec) bool {
	for _, s := range unverified {
		if f := c.out.Field(s.Name); f == nil || len(f.FailedChecks) > 0 || !slices.Contains(f.Checks, lesson.AsForm) {
			return false
		}
	}
	return !newCalibrator(c.cfg.Reviews.ReviewSamples(c.document.Type.Name, ModelName(p))).threshold("").Holds
}
