package template

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// supplierSuffix follows the digest of a sample in a reference to its supplier's name. A reference has no hash of the
// name, against which the name could be guessed.
const supplierSuffix = "/supplier"

// FindReference returns a reference to former, or "" unless that is the supplier of a sample.
func FindReference(samples []*Sample, former string) string {
	for _, s := range samples {
		if former != "" && s.Supplier == former {
			return s.Digest() + supplierSuffix
		}
	}
	return ""
}

// ResolveReference returns the text to which ref refers, and the document that has it. Both are empty if s lacks it.
func (s *Set) ResolveReference(ref string) (text string, id doc.ID) {
	if sample := s.Find(strings.TrimSuffix(ref, supplierSuffix)); sample != nil {
		return sample.Supplier, doc.ID(sample.ID)
	}
	return "", ""
}
