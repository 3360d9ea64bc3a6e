package lesson

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/party"
	"github.com/recto-edge/recto/node/extract/rules/weight"
)

// addTornCandidates recovers a vendor's name or address from a damaged letterhead, such as one on torn paper. It
// looks for lines that equal a previously confirmed value with pieces missing. For each match it appends a
// candidate with the complete value to list, and it returns the list. present is the set of normalised values in
// list, and is updated too.
func (v *VendorMemory) addTornCandidates(r *Reader, spec doc.FieldSpec, list []page.Scored, present map[string]bool) []page.Scored {
	if spec.Role() != doc.RoleLetterhead {
		return list
	}
	for confirmed := range v.Lasts[spec.Name] {
		if present[value.CompareForm(spec.Type, confirmed)] { // the value is printed intact
			return list
		}
	}
	ls := r.Choices.Party.LetterheadLines()
	for i := range ls {
		for j := i; j < len(ls) && j < i+party.AddressLines; j++ {
			c, ok := r.Choices.Party.JoinLetterheadLines(spec, ls[i:j+1])
			if !ok {
				continue
			}
			if confirmed, ok := value.OnlyWhole(c.Raw, v.Lasts[spec.Name]); ok && !present[value.CompareForm(spec.Type, confirmed)] {
				c.Value, c.Near, c.Score, present[value.CompareForm(spec.Type, confirmed)] = confirmed, page.NearInAll, weight.Torn, true
				list = append(list, c)
			}
		}
	}
	return list
}
