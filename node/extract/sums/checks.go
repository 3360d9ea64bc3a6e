package sums

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

const (
	doubtfulScore   = 0.85 // score below which what learned chose is in doubt
	asGoodShare     = 0.7  // of the best score: what a candidate must have that is nearly as good
	minTriedScore   = 0.15 // a little under what is an answer by itself: a sum may bear such a candidate out
	minRulesShare   = 0.6  // of the best score: what a candidate of the rules must have
	minLearnedShare = 0.02 // of that score: what another candidate than learned chose must have
)

// choice is the candidate that a sum takes for one of its terms.
type choice struct {
	field  *field
	rank   int
	turned bool // it counts with the other sign
}

func (c choice) amount() *page.Scored { return &c.field.list[c.rank] }

// settleSums reorders candidates where a sum of the type holds among them, which proves their fields.
func (r *Reader) settleSums() {
	r.includedTax()
	r.settleColumn()
	for _, terms := range r.checks.All {
		for _, x := range terms {
			switch f := &r.fields[x.Field]; {
			case !x.Optional:
			case f == r.paid:
				dropTaken(f, r.net, r.tax)
			case f == r.taken, f == r.added:
				dropTaken(f, r.net, r.tax, r.gross)
			}
		}
		for _, c := range r.bestSum(terms) {
			f := c.field
			f.proven = true
			if r.roundedFrom(f.best(), c.amount().Minor()) {
				continue // the sum is exact, and what is paid was rounded
			}
			f.lift(c.rank, f.best().Score) // as likely at least as what it takes the place of
			if c.turned {
				f.negate()
			}
		}
	}
}

// bestSum finds the choice of one candidate a term whose sum is zero and whose scores are highest. Optional
// terms may be absent.
func (r *Reader) bestSum(terms []check.Term) (best []choice) {
	top := -1.0
	var try func(i int, chosen []choice, sum int64, score float64)
	try = func(i int, chosen []choice, sum int64, score float64) {
		if i == len(terms) {
			if sum == 0 && score > top && plausible(terms, chosen) {
				top, best = score, slices.Clone(chosen)
			}
			return
		}
		x, f := terms[i], &r.fields[terms[i].Field]
		for k, c := range f.tried() {
			n, ok := value.Minor(c.Value)
			if !ok || k > 0 && f.proven || max(c.Score, c.Unaided) < f.leastTried() {
				continue
			}
			try(i+1, append(chosen, choice{f, k, false}), sum+x.Sign*n, score+c.Score)
			if x.Sign < 0 && i < len(terms)-1 && n != 0 { // what is taken off is often printed with its minus
				try(i+1, append(chosen, choice{f, k, true}), sum-x.Sign*n, score+c.Score)
			}
		}
		if x.Optional {
			try(i+1, chosen, sum, score)
		}
	}
	try(0, nil, 0, 0)
	return best
}

// leastTried gives the score from which on a sum may choose a candidate of a field.
func (f *field) leastTried() float64 {
	if f.list[0].Method == page.ByScorer {
		return minLearnedShare * f.list[0].Score
	}
	return max(minTriedScore, minRulesShare*f.list[0].Score)
}

// plausible wants three amounts that are not zero and not all the same, that no piece of
// the page counts twice, that a tax is a part of its basis as rates are, and that what
// learned is not contradicted without need.
func plausible(terms []check.Term, chosen []choice) bool {
	var values []string
	for i, c := range chosen {
		a := c.amount()
		if slices.ContainsFunc(chosen[:i], func(o choice) bool { return o.amount().Row == a.Row && o.amount().At.From == a.At.From }) {
			return false
		}
		if a.Value != "0.00" {
			values = append(values, a.Value)
		}
	}
	if len(values) < 3 || len(slices.Compact(values)) < 2 || check.Taxed(terms) && !taxes.Possible(chosen[1].amount().Minor(), chosen[0].amount().Minor()) {
		return false
	}
	return (!check.PaidBefore(terms) || !chosen[1].turned || balanceSaid(chosen[0].amount(), chosen[1].amount(), chosen[2].amount())) && outvoted(chosen)
}

// balanceSaid wants of an earlier balance, which adds to what is due, that a caption names it or that it stands between the
// total and what is due. Prices in the table above add up to some number as well.
func balanceSaid(total, balance, due *page.Scored) bool {
	return balance.Minor() < 0 || balance.Relation != page.NoLabel || total.Row < balance.Row && balance.Row < due.Row
}

// outvoted says whether a choice contradicts what learned chose nowhere, or in one field
// only, and there with reason: what learned chose is in doubt, or the other is nearly as
// good. Of many choices some fit by chance: what is sure stays, beside sure parts too, since
// a service charge or a discount may stand between. So does what was rounded for cash.
func outvoted(chosen []choice) bool {
	moved := slices.DeleteFunc(slices.Clone(chosen), func(c choice) bool { return c.rank == 0 || c.field.best().Method != page.ByScorer })
	if len(moved) != 1 {
		return len(moved) == 0
	}
	from, to := moved[0].field.best(), moved[0].amount()
	sure := from.Score
	if from.Unaided > 0 { // what stands on the page overrules memory
		sure = min(sure, from.Unaided)
	}
	return value.Abs(from.Minor()-to.Minor()) > page.MaxTwin && (sure < doubtfulScore || max(to.Score, to.Unaided) >= asGoodShare*sure)
}

// equate settles the checks that say two fields are the same but for optional terms. Where the two are the same, these
// terms are nothing: if all is due, nothing was paid in advance. Where these are nothing, each of the two answers the other,
// unless that is the field open.
func (r *Reader) equate(open *field) {
	for _, terms := range r.checks.All {
		var two, optional []*field
		var without, between int64
		for _, x := range terms {
			if f := &r.fields[x.Field]; x.Optional {
				optional, between = append(optional, f), between+x.Sign*f.minor()
			} else {
				two, without = append(two, f), without+x.Sign*f.minor()
			}
		}
		if len(two) != 2 || len(optional) == 0 {
			continue
		}
		if two[0].sure() && two[1].sure() && without == 0 && between != 0 && !together(two[0].best().Candidate, two[1].best().Candidate) &&
			!slices.ContainsFunc(optional, func(f *field) bool { return f.proven && len(f.list) > 0 }) {
			for _, f := range optional {
				for len(f.list) > 0 && f.minor() != 0 { // a zero that is printed is its answer
					f.list = f.list[1:]
				}
			}
		}
		if slices.ContainsFunc(optional, func(f *field) bool { return f.answered() && f.minor() != 0 }) {
			continue
		}
		for k, f := range two {
			if other := two[1-k]; f != open && !f.answered() && other.sure() {
				f.push(inferred(other.best()))
			}
		}
	}
}
