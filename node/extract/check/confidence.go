package check

import (
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// builtInModels returns the digests of the models that overestimate unverified values.
var builtInModels = sync.OnceValue(func() []string {
	files := types.Models()
	return []string{lesson.ModelDigest(types.Invoice, files[types.Invoice]), lesson.ModelDigest(types.Receipt, files[types.Receipt])}
})

// calibrateUnverified lowers the confidence of the values in fs that a built-in model picked and that were not
// accepted. It must run after acceptance is decided. The model's own confidence is kept in Before, from which
// thresholds are learned. Values that the organisation's reviews have calibrated or confirmed are left unchanged.
func calibrateUnverified(fs []doc.Field) {
	for i := range fs {
		f := &fs[i]
		if f.Accepted || f.Model == "" || f.Before > 0 || f.Confidence == 0 || slices.Contains(f.Checks, lesson.FromVendor) || !slices.Contains(builtInModels(), f.Model) {
			continue
		}
		accept.Record(f, accept.Unverified)
		for k, a := range f.Alternatives { // they keep their proportion to the value
			f.Alternatives[k].Confidence = value.RoundConfidence(a.Confidence * f.Confidence / f.Before)
		}
	}
}
