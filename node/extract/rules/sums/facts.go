package sums

import (
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
)

// Facts holds the arithmetic relations between the amounts printed in a document. Every map except Column is keyed
// by an amount in hundredths.
type Facts struct {
	Size   map[int64]int   // rank by size among distinct amounts, 0 for the largest
	Sum    map[int64]int   // number of ways in which the amount is the sum of two other amounts
	Part   map[int64]int   // number of such sums in which the amount is one of the two parts
	Twin   map[int64]int   // cash rounding: 1 if the amount is another amount rounded, -1 if it is the unrounded one
	Role   map[int64]int   // the amount's role in a tax table that adds up: 1 net, 2 tax, 3 gross
	Column map[[2]int]bool // amounts that are the sum of the column above, keyed by row index and first token index
}

// maxAmounts bounds the search for sums on a page full of numbers.
const maxAmounts = 60

// roundedShare is the fraction of the exact total's score that its rounded form needs in order to be preferred.
const roundedShare = 0.2

// PreferRounded moves the rounded form of a total ahead of the exact amount in list, if both are likely
// candidates. The rounded amount is what was paid.
func (r *Reader) PreferRounded(list []page.Scored) {
	if len(list) < 2 || list[0].Type != doc.Money {
		return
	}
	for k := 1; k < len(list); k++ {
		if r.isRoundedFrom(list[k], list[0].Minor()) && list[k].Score >= roundedShare*list[0].Score {
			f := amountField{list: list}
			f.moveToFront(k, list[0].Score)
			copy(list, f.list)
			return
		}
	}
}

// isRoundedFrom reports whether the candidate c is the cash-rounded form of exact, an amount in hundredths that is
// also printed.
func (r *Reader) isRoundedFrom(c page.Scored, exact int64) bool {
	rounding := r.Facts().Twin
	return rounding[c.Minor()] == 1 && rounding[exact] == -1 && value.Abs(c.Minor()-exact) <= page.MaxTwin
}

// Facts returns the arithmetic relations between the document's amounts. The result is cached.
func (r *Reader) Facts() *Facts {
	if r.facts != nil {
		return r.facts
	}
	f := &Facts{Size: map[int64]int{}, Sum: map[int64]int{}, Part: map[int64]int{}, Twin: map[int64]int{}, Role: map[int64]int{}, Column: map[[2]int]bool{}}
	r.facts = f
	amounts, has := taxes.WithCents(r.page.Candidates), map[int64]bool{}
	for _, c := range amounts {
		if c.Minor() > 0 {
			has[c.Minor()] = true
		}
	}
	ns := slices.Sorted(maps.Keys(has))
	slices.Reverse(ns)
	for i, n := range ns {
		f.Size[n] = i
		for o := n - page.MaxTwin; o <= n+page.MaxTwin; o++ {
			if has[o] && n%5 == 0 && o%5 != 0 {
				f.Twin[n], f.Twin[o] = 1, -1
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
	if net, tax := taxes.Totals(r.taxes.Find()); tax != 0 {
		f.Role[net+tax], f.Role[net], f.Role[tax] = 3, 1, 2
	}
	r.markColumnSums(f, amounts)
	return f
}

// markColumnSums records in f.Column the amounts that equal the sum of the amounts directly above them.
func (r *Reader) markColumnSums(f *Facts, amounts []page.Candidate) {
	for i, c := range amounts {
		want, sum, seen := c.Minor(), int64(0), 0
		for k := i - 1; k >= 0 && want > 0 && sum <= want && seen < maxColumnRows && i-k < 3*maxColumnRows; k-- {
			a := amounts[k]
			if a.Page != c.Page || a.Row == c.Row || value.Abs(a.Box[2]-c.Box[2]) > r.page.Layout.Heights[0] {
				continue
			}
			sum += a.Minor()
			if seen++; seen > 1 && sum == want {
				f.Column[[2]int{c.Row, c.At.From}] = true
			}
		}
	}
}
