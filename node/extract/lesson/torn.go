package lesson

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/party"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// addTornCandidates appends a candidate for each run of letterhead lines that equals a confirmed value with pieces
// missing, as on torn paper. The candidate has the confirmed value.
func (v *VendorMemory) addTornCandidates(r *Reader, spec doc.FieldSpec, list []page.Scored, forms map[string]bool) []page.Scored {
	if spec.Hint != "top" {
		return list
	}
	for last := range v.Lasts[spec.Name] {
		if forms[value.CompareForm(spec.Type, last)] { // the value is printed intact
			return list
		}
	}
	ls := r.Choices.Party.HeadLines()
	for i := range ls {
		for j := i; j < len(ls) && j < i+party.AddressLines; j++ {
			c, ok := r.Choices.Party.HeadRun(spec, ls[i:j+1])
			if !ok {
				continue
			}
			if last, ok := value.OnlyWhole(c.Raw, v.Lasts[spec.Name]); ok && !forms[value.CompareForm(spec.Type, last)] {
				c.Value, c.Near, c.Score, forms[value.CompareForm(spec.Type, last)] = last, page.NearInAll, weight.Torn, true
				list = append(list, c)
			}
		}
	}
	return list
}
