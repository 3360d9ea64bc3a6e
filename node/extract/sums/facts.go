package sums

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// Facts is what the amounts of a document say about each other, in
// hundredths.
type Facts struct {
	Size   map[int64]int   // rank by size among distinct amounts, 0 for the largest
	Sum    map[int64]int   // in how many ways an amount is the sum of two others
	Part   map[int64]int   // in how many sums of two an amount has a part
	Twin   map[int64]int   // 1: a rounded form of another amount; -1: that other
	Role   map[int64]int   // 1 net, 2 tax, 3 gross in a table of taxes that adds up
	Column map[[2]int]bool // row and first token of amounts that sum up the column above
}

// maxAmounts bounds the search for sums on a page full of numbers.
const maxAmounts = 60

// roundedShare is how likely, against the exact sum, the rounded form of it must
// be to be taken.
const roundedShare = 0.2

// PreferRounded puts the rounded form of a total before its exact sum where both
// stand on the document and both are likely: what was rounded is what was paid.
func (r *Reader) PreferRounded(list []page.Scored) {
	if len(list) < 2 || list[0].Type != doc.Money {
		return
	}
	exact, ok := value.Minor(list[0].Value)
	if !ok {
		return
	}
	for k := 1; k < len(list); k++ {
		if r.roundedFrom(list[k], exact) && list[k].Score >= roundedShare*list[0].Score {
			rounded := list[k]
			copy(list[1:k+1], list[:k])
			list[0] = rounded
			list[0].Score = max(rounded.Score, list[1].Score)
			return
		}
	}
}

// roundedFrom says whether c is the rounded form of an exact amount.
func (r *Reader) roundedFrom(c page.Scored, exact int64) bool {
	n, ok := value.Minor(c.Value)
	facts := r.Facts()
	return ok && facts.Twin[n] == 1 && facts.Twin[exact] == -1 && value.Abs(n-exact) <= page.MaxTwin
}

// Facts gives what the amounts of the page say about each other.
func (r *Reader) Facts() *Facts {
	if r.facts != nil {
		return r.facts
	}
	f := &Facts{Size: map[int64]int{}, Sum: map[int64]int{}, Part: map[int64]int{}, Twin: map[int64]int{}, Role: map[int64]int{}, Column: map[[2]int]bool{}}
	r.facts = f
	var ns []int64
	for _, c := range r.page.Candidates {
		if n, ok := value.Minor(c.Value); ok && c.Type == doc.Money && c.Decimals == 2 && n > 0 {
			ns = append(ns, n)
		}
	}
	slices.Sort(ns)
	ns = slices.Compact(ns)
	slices.Reverse(ns)
	has := map[int64]bool{}
	for i, n := range ns {
		f.Size[n] = i
		has[n] = true
	}
	for _, n := range ns {
		for d := int64(1); d <= page.MaxTwin; d++ {
			for _, o := range []int64{n - d, n + d} {
				if has[o] && n%5 == 0 && o%5 != 0 {
					f.Twin[n], f.Twin[o] = 1, -1
				}
			}
		}
	}
	top := ns[:min(len(ns), maxAmounts)]
	for i, a := range top {
		for _, b := range top[i:] {
			if has[a+b] {
				f.Sum[a+b]++
				f.Part[a]++
				f.Part[b]++
			}
		}
	}
	if net, tax := r.taxedBy(r.taxes.Find()); tax != 0 {
		f.Role[net+tax], f.Role[net], f.Role[tax] = 3, 1, 2
	}
	r.columnSums(f)
	return f
}

// columnSums marks amounts that are the sum of the amounts right above them in
// their column.
func (r *Reader) columnSums(f *Facts) {
	h := 20
	if len(r.page.Layout.Heights) > 0 {
		h = r.page.Layout.Heights[0]
	}
	var column []page.Candidate
	for _, c := range r.page.Candidates {
		if c.Type == doc.Money && c.Decimals == 2 {
			column = append(column, c)
		}
	}
	for i, c := range column {
		want, ok := value.Minor(c.Value)
		if !ok || want <= 0 {
			continue
		}
		var sum int64
		seen := 0
		for k := i - 1; k >= 0 && seen < 40 && i-k < 120; k-- {
			a := column[k]
			if a.Page != c.Page || a.Row == c.Row || value.Abs(int64(a.Box[2]-c.Box[2])) > int64(h) {
				continue
			}
			sum += a.Minor()
			if seen++; seen > 1 && sum == want {
				f.Column[[2]int{c.Row, c.At.From}] = true
				break
			}
			if sum > want {
				break
			}
		}
	}
}
