package fields

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// mostAdded is how many amounts over a total are added up at most: of many, some come to it by chance.
const mostAdded = 25

// columnAdds says whether the amounts right over a total, in its column, come to it: goods, or what was added to a net sum
// beside the tax, as tips and fees.
func (r *reader) columnAdds(f doc.Field) bool {
	want, ok := value.Minor(f.Value)
	if !ok || want <= 0 || f.Box == nil {
		return false
	}
	sum, parts := int64(0), 0
	for _, c := range r.over(f) {
		sum += c.Minor()
		if parts++; parts > mostAdded {
			return false
		}
		if sum == want {
			return parts > 1
		}
	}
	return false
}

// totalSaid says whether a total stands at its caption: amounts add up to others as well.
func (r *reader) totalSaid(f doc.Field) bool {
	i := r.fieldNamed(f.Name)
	return i >= 0 && f.Box != nil && slices.ContainsFunc(r.choices.Of(i), func(c page.Scored) bool {
		return c.Value == f.Value && c.Relation != page.NoLabel && c.Label >= nearCaption && c.Box == *f.Box
	})
}

// explainSums takes back what a sum of the type says against a total where tips or fees stand between the net sum and it.
func (r *reader) explainSums(t doc.Type, fs []doc.Field) {
	rounded := r.roundedSum(t, fs)
	for i := range fs {
		f := &fs[i]
		spec, _ := t.Field(f.Name)
		if slices.Contains(rounded, i) && slices.Equal(f.FailedChecks, []string{"sum"}) {
			f.Checks, f.FailedChecks = append(f.Checks, "sum"), nil
		}
		if spec.Hint == "largest" && f.Confidence >= addedTotal && slices.Equal(f.FailedChecks, []string{"sum"}) && r.totalSaid(*f) && r.columnAdds(*f) {
			f.Checks, f.FailedChecks = append(f.Checks, "sum"), nil
		}
		k := slices.IndexFunc(fs, func(o doc.Field) bool { s, _ := t.Field(o.Name); return s.Hint == "largest" })
		if k >= 0 && k != i && f.Type == doc.Money && slices.Equal(f.FailedChecks, []string{"sum"}) && r.restOf(fs[k], *f) { // a part was kept back
			f.Checks, f.FailedChecks = append(f.Checks, "sum"), nil
		}
	}
}

// over gives the amounts over another one that end where it does, the nearest first.
func (r *reader) over(f doc.Field) []page.Candidate {
	on := f.Page - 1
	if on < 0 || on >= len(r.page.Layout.Heights) {
		return nil
	}
	slack, cents := r.page.Layout.Heights[on], r.centsOf(f)
	cell := func(c page.Candidate) int { // where it ends with its currency: "12.00 EUR"
		rw := r.page.Layout.Rows[c.Row]
		return rw.BoxOf(rw.Cells[rw.Tokens[c.At.From].Cell])[2]
	}
	end := f.Box[2]
	if k := r.printedAt(f); k >= 0 {
		end = cell(r.page.Candidates[k])
	}
	out := slices.DeleteFunc(slices.Clone(r.page.Candidates), func(c page.Candidate) bool {
		return c.Type != doc.Money || c.Decimals != cents || c.Page != on || c.Box[3] > f.Box[1]+slack/2 ||
			min(value.Abs(int64(c.Box[2]-f.Box[2])), value.Abs(int64(cell(c)-end))) > int64(slack)
	})
	slices.SortFunc(out, func(a, b page.Candidate) int { return cmp.Compare(b.Box[1], a.Box[1]) })
	return out
}
