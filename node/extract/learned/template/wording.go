package template

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/learned/wording"
)

// FindWording returns the read invoices of a supplier in s, in any layout. keep selects among their samples. Both may be
// nil. It is no method, because the supported API exposes the methods of Set.
func FindWording(s *Set, supplier wording.Supplier, keep func(*Sample) bool) (h wording.History) {
	if s == nil {
		return nil
	}
	var samples []*Sample
	for _, sample := range s.samples { // the index has only a supplier's newest samples
		if sample.Wording != nil && sample.Wording.Supplier.Matches(supplier) && (keep == nil || keep(sample)) {
			samples = append(samples, sample)
		}
	}
	slices.SortFunc(samples, newestFirst)
	for _, sample := range slices.Backward(samples) {
		h = append(h, wording.Entry{Reading: sample.Wording, Template: ModelPrefix + sample.Digest()})
	}
	return h
}
