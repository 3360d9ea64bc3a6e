package accept

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// WithDeferredReview returns a copy of fs, the fields of a document of type t, in which every value is unverified
// because the document is delivered before its review.
func WithDeferredReview(t doc.Type, fs []doc.Field) []doc.Field {
	fs = slices.Clone(fs)
	for i := range fs {
		Record(&fs[i], ReviewDeferred)
		ForCells(&fs[i], func(cell *doc.Field) { Record(cell, ReviewDeferred) })
	}
	return Decide(t, fs)
}
