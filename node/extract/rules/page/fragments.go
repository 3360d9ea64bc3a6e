package page

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// withoutFragments removes the candidates that consist of some digits of an IBAN or a VAT ID with valid check digits.
// Such a value owns its place: its beginning is no VAT ID, and its groups are no phone number, date or amount.
func withoutFragments(all []Candidate) []Candidate {
	owners := map[int][]Candidate{} // by row; an IBAN may continue below
	for _, c := range all {
		if hasValidCheckDigits(c) {
			for row := c.Row; row <= c.Row+maxIBANWrapRows; row++ {
				owners[row] = append(owners[row], c)
			}
		}
	}
	return slices.DeleteFunc(all, func(c Candidate) bool {
		return slices.ContainsFunc(owners[c.Row], c.isFragmentOf)
	})
}

func hasValidCheckDigits(c Candidate) (isValid bool) {
	if c.Type == doc.VATID {
		isValid, _ = value.CheckVAT(c.Value)
		return isValid
	}
	return c.Type == doc.IBAN && value.IsValidIBAN(c.Value)
}

// isFragmentOf reports whether c is printed at the place of owner, and has only some of its digits.
func (c Candidate) isFragmentOf(owner Candidate) bool {
	if c.Type == owner.Type || c.Type == doc.Email || c.Page != owner.Page || !c.Box.Overlaps(owner.Box) ||
		c.Row == owner.Row && !c.At.Overlaps(owner.At) {
		return false
	}
	digits := masterdata.Digits(c.Raw)
	return digits != "" && strings.Contains(masterdata.Digits(owner.Raw), digits)
}
