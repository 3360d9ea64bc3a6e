// Package sums chooses amounts that prove each other: of the candidates of a type's money fields it
// takes those with which the checks of the type hold, such as net plus tax is gross.
//
// What is printed nowhere but follows from the others is derived: net amounts, taxes, discounts
// and charges, what was paid before. Settle takes these steps one after the other: each gets the
// ranked candidates of all fields and the set of fields that are proven, and changes both.
package sums

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/items"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

// Reader reads sums off one page. What it has worked out it keeps; it is not safe for concurrent use.
type Reader struct {
	page *page.Page

	taxes *taxes.Reader
	items *items.Reader
	facts *Facts // see Facts

	Payment Payment // as Settle found it
}

// New makes the reader of a page.
func New(p *page.Page, t *taxes.Reader, i *items.Reader) *Reader {
	return &Reader{page: p, taxes: t, items: i}
}

// Proof is what the sums of a document say.
type Proof struct {
	Proven  map[int]bool // fields, by index
	Changes map[int]bool // rows of discounts and charges, which are no line items
}

// Settle puts those amounts first among the candidates of each field that prove each other, and adds
// what follows from them.
func (r *Reader) Settle(t doc.Type, ranked [][]page.Scored) Proof {
	r.Payment = Unpaid
	r.dropOffers(t, ranked)
	raiseTotal(t, ranked)
	proven := r.settleSums(t, ranked)
	r.totalsInColumns(t, ranked, proven)
	r.dropItems(ranked, proven)
	r.settleTaxes(t, ranked, proven)
	r.deriveTaxes(t, ranked, proven)
	r.deriveUntaxed(t, ranked, proven)
	r.deriveRest(t, ranked)
	r.derivePrepaid(t, ranked, proven)
	r.deriveCredit(t, ranked, proven)
	r.derivePaid(t, ranked)
	if _, paid, _, ok := check.PaidCheck(t); ok {
		dropTaken(t, paid, ranked, proven) // net and tax may have been proven since
	}
	open, changes := r.deriveAdjustments(t, ranked, proven)
	dropUnproven(t, ranked, proven)
	r.equate(t, ranked, open)
	return Proof{proven, changes}
}

// settleSums reorders candidates where a sum of the type holds among them, and
// says which fields a sum has proven. A sum is believed when its amounts are
// different pieces of the page and at least two of its terms are not zero.
func (r *Reader) settleSums(t doc.Type, ranked [][]page.Scored) map[int]bool {
	proven := r.includedTax(t, ranked)
	r.settleColumn(t, ranked, proven)
	for _, rule := range t.Checks {
		terms, ok := check.ParseSum(t, rule)
		if !ok {
			continue
		}
		if check.PaidBefore(terms) {
			dropTaken(t, terms[1].Field, ranked, proven)
		}
		best, found := bestSum(terms, ranked, proven)
		if !found {
			continue
		}
		for i, k := range best {
			if k < 0 {
				continue
			}
			f := terms[i].Field
			proven[f] = true
			c := ranked[f][k%signTurned]
			if n, ok := value.Minor(c.Value); ok && r.roundedFrom(ranked[f][0], n) {
				continue // the sum is exact, and what is paid was rounded
			}
			c.Score = max(c.Score, ranked[f][0].Score) // as likely at least as what it takes the place of
			if k >= signTurned {
				c.Value = value.Negate(c.Value)
			}
			k %= signTurned
			rest := append(ranked[f][:k:k], ranked[f][k+1:]...)
			ranked[f] = append([]page.Scored{c}, rest...)
		}
	}
	return proven
}

const (
	sumDepth        = 5    // candidates of each field that are tried
	signTurned      = 1000 // added to a choice whose sign is turned
	doubtfulScore   = 0.85 // score below which what learned chose is in doubt
	asGoodShare     = 0.7  // of the best score: what a candidate must have that is nearly as good
	minTriedScore   = 0.15 // a little under what is an answer by itself: a sum may bear such a candidate out
	minRulesShare   = 0.6  // of the best score: what a candidate of the rules must have
	minLearnedShare = 0.02 // of that score: what another candidate than learned chose must have
)

// bestSum finds the choice of one candidate a term whose sum is zero and whose
// scores are highest; -1 stands for a term that is absent.
func bestSum(terms []check.Term, ranked [][]page.Scored, proven map[int]bool) (best []int, found bool) {
	choice := make([]int, len(terms))
	top := -1.0
	var try func(i int, sum int64, score float64)
	try = func(i int, sum int64, score float64) {
		if i == len(terms) {
			if value.Abs(sum) == 0 && score > top && plausible(terms, ranked, choice) {
				top, best, found = score, append([]int(nil), choice...), true
			}
			return
		}
		f := terms[i].Field
		depth, from := openTo(ranked[f], proven[f])
		for k := 0; k < len(ranked[f]) && k < depth; k++ {
			n, ok := value.Minor(ranked[f][k].Value)
			if !ok || max(ranked[f][k].Score, ranked[f][k].Unaided) < from {
				continue
			}
			choice[i] = k
			try(i+1, sum+terms[i].Sign*n, score+ranked[f][k].Score)
			if terms[i].Sign < 0 && i < len(terms)-1 && n != 0 { // what is taken off is often printed with its minus
				choice[i] = k + signTurned
				try(i+1, sum-terms[i].Sign*n, score+ranked[f][k].Score)
			}
		}
		if terms[i].Optional {
			choice[i] = -1
			try(i+1, sum, score)
		}
	}
	try(0, 0, 0)
	return best, found
}

// openTo says how many candidates of a field a sum may choose among, and from which score on.
func openTo(list []page.Scored, proven bool) (depth int, from float64) {
	depth, from = sumDepth, 0
	if len(list) > 0 {
		from = max(minTriedScore, minRulesShare*list[0].Score)
		if list[0].Method == page.ByScorer {
			from = minLearnedShare * list[0].Score
		}
	}
	if proven {
		depth = 1
	}
	return depth, from
}

// plausible wants at least two different amounts that are not zero, that no piece of
// the page counts twice, that a tax is a part of its basis as rates are, and that what
// learned is not contradicted without need.
func plausible(terms []check.Term, ranked [][]page.Scored, choice []int) bool {
	if check.Taxed(terms) {
		net, _ := value.Minor(ranked[terms[0].Field][choice[0]].Value)
		tax, _ := value.Minor(ranked[terms[1].Field][choice[1]].Value)
		if 100*value.Abs(tax) > taxes.MaxRate*value.Abs(net) {
			return false
		}
	}
	type place struct{ row, from int }
	seen := map[place]bool{}
	values := map[string]bool{}
	n := 0
	for i, k := range choice {
		if k < 0 {
			continue
		}
		c := ranked[terms[i].Field][k%signTurned]
		p := place{c.Row, c.At.From}
		if seen[p] {
			return false
		}
		seen[p] = true
		if c.Value != "0.00" {
			n++
			values[c.Value] = true
		}
	}
	return n >= 3 && len(values) >= 2 && balanceSaid(terms, ranked, choice) && outvoted(terms, ranked, choice)
}

// balanceSaid wants of an earlier balance, which adds to what is due, that a caption names it or that it stands between the
// total and what is due. Prices in the table above add up to some number as well.
func balanceSaid(terms []check.Term, ranked [][]page.Scored, choice []int) bool {
	if !check.PaidBefore(terms) || choice[1] < signTurned {
		return true
	}
	total, balance, due := ranked[terms[0].Field][choice[0]], ranked[terms[1].Field][choice[1]%signTurned], ranked[terms[2].Field][choice[2]]
	return strings.HasPrefix(balance.Value, "-") || balance.Relation != page.NoLabel || total.Row < balance.Row && balance.Row < due.Row
}

// outvoted says whether a choice contradicts what learned chose nowhere, or in one field
// only, and there with reason: what learned chose is in doubt, or the other is nearly as
// good. Of many choices some fit by chance: what is sure stays, beside sure parts too, since
// a service charge or a discount may stand between. So does what was rounded for cash.
func outvoted(terms []check.Term, ranked [][]page.Scored, choice []int) bool {
	moved := -1 // the term that is contradicted
	for i, k := range choice {
		if k < 0 || k%signTurned == 0 || ranked[terms[i].Field][0].Method != page.ByScorer {
			continue
		}
		if moved >= 0 {
			return false
		}
		moved = i
	}
	if moved < 0 {
		return true
	}
	list := ranked[terms[moved].Field]
	from, to := list[0], list[choice[moved]%signTurned]
	was, _ := value.Minor(from.Value)
	is, _ := value.Minor(to.Value)
	sure := from.Score
	if from.Unaided > 0 { // what stands on the page overrules memory
		sure = min(sure, from.Unaided)
	}
	return value.Abs(was-is) > page.MaxTwin && (sure < doubtfulScore || max(to.Score, to.Unaided) >= asGoodShare*sure)
}
