package template

import (
	"slices"

	"github.com/recto-edge/recto/internal/extract/learned/wording"
)

// FindWording returns the read invoices of a supplier, in any layout. keep selects among their samples, and may be nil.
// s may be nil.
func (s *Set) FindWording(supplier wording.Supplier, keep func(*Sample) bool) (h wording.History) {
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
