package sums

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

const (
	doubtfulScore   = 0.85 // below this score the model's choice is uncertain
	asGoodShare     = 0.7  // fraction of the best score that counts as nearly as good
	minTriedScore   = 0.15 // just below the minimum score, since a sum may confirm the candidate
	minRulesShare   = 0.6  // minimum fraction of the best score, for rule-ranked candidates
	minLearnedShare = 0.02 // the same, for model-ranked candidates
)

// termChoice is the candidate amount chosen for one term of an equation, such as the tax in net+tax=gross.
type termChoice struct {
	field *amountField
	// rank is the index of the chosen candidate in the field's list.
	rank    int
	negated bool // counts with the opposite sign
}

// amount returns the chosen candidate.
func (c termChoice) amount() *page.Scored { return &c.field.list[c.rank] }

// applySumChecks tests the document type's equations, such as net+tax=gross, against the candidate amounts.
// Candidates that satisfy an equation become their fields' first choices, and those fields are marked as
// confirmed.
func (r *Reader) applySumChecks() {
	r.findIncludedTax()
	for _, terms := range r.checks.All {
		for _, x := range terms {
			switch f := &r.fields[x.Field]; {
			case !x.Optional:
			case f == r.paid:
				dropClaimedAmounts(f, r.net, r.tax)
			case f == r.taken, f == r.added:
				dropClaimedAmounts(f, r.net, r.tax, r.gross)
			}
		}
		for _, c := range r.bestSum(terms) {
			f := c.field
			f.proven = true
			if r.isRoundedFrom(f.best(), c.amount().Minor()) {
				continue // keep the rounded amount that was paid; the sum uses the exact one
			}
			f.moveToFront(c.rank, f.best().Score) // score at least as high as the candidate it replaces
			if c.negated {
				f.negate()
			}
		}
	}
}

// bestSum returns the highest-scoring choice of one candidate amount per term that satisfies an equation such as
// net+tax=gross, or nil if there is none. Optional terms may be omitted.
func (r *Reader) bestSum(terms []validate.Term) (best []termChoice) {
	top := -1.0
	var try func(i int, chosen []termChoice, sum int64, score float64)
	try = func(i int, chosen []termChoice, sum int64, score float64) {
		if i == len(terms) {
			if sum == 0 && score > top && isPlausibleSum(terms, chosen) {
				top, best = score, slices.Clone(chosen)
			}
			return
		}
		x, f := terms[i], &r.fields[terms[i].Field]
		for k, c := range f.topCandidates() {
			n, ok := value.Minor(c.Value)
			if !ok || k > 0 && f.proven || max(c.Score, c.Unaided) < f.minSumScore() {
				continue
			}
			try(i+1, append(chosen, termChoice{f, k, false}), sum+x.Sign*n, score+c.Score)
			if x.Sign < 0 && i < len(terms)-1 && n != 0 { // deductions are often printed with a minus sign
				try(i+1, append(chosen, termChoice{f, k, true}), sum-x.Sign*n, score+c.Score)
			}
		}
		if x.Optional {
			try(i+1, chosen, sum, score)
		}
	}
	try(0, nil, 0, 0)
	return best
}

// minSumScore returns the minimum score that a candidate of f needs to be used in a sum check.
func (f *amountField) minSumScore() float64 {
	if f.list[0].Method == page.ByScorer {
		return minLearnedShare * f.list[0].Score
	}
	return max(minTriedScore, minRulesShare*f.list[0].Score)
}

// isPlausibleSum reports whether amounts that satisfy an equation, such as net+tax=gross, are unlikely to do so by
// chance. chosen holds the amounts picked for the equation's terms. All of the following must hold:
//   - At least three amounts are non-zero, and they are not all equal.
//   - No printed amount is used twice.
//   - A tax is a plausible percentage of its net amount, and has the same sign.
//   - The ranking model's first choices are not overridden needlessly.
func isPlausibleSum(terms []validate.Term, chosen []termChoice) bool {
	var values []string
	for i, c := range chosen {
		a := c.amount()
		if slices.ContainsFunc(chosen[:i], func(o termChoice) bool { return o.amount().Row == a.Row && o.amount().At.From == a.At.From }) {
			return false
		}
		if !value.IsZeroAmount(a.Value) {
			values = append(values, a.Value)
		}
	}
	if len(values) < 3 || len(slices.Compact(values)) < 2 {
		return false
	}
	if net, tax := chosen[0].amount().Minor(), chosen[1].amount().Minor(); validate.IsNetTaxGross(terms) &&
		(!taxes.IsPlausible(tax, net) || validate.ReducesAmount(tax, net)) {
		return false
	}
	return (!validate.IsTotalPaidDue(terms) || !chosen[1].negated || isCredibleBalance(chosen[0].amount(), chosen[1].amount(), chosen[2].amount())) && respectsModel(chosen)
}

// isCredibleBalance reports whether the amount balance can be a balance carried over from earlier invoices, which
// leads from total to the amount due. The balance must be negative, have a label, or be printed between total and
// due. Without this check, prices in the table above could add up by chance.
func isCredibleBalance(total, balance, due *page.Scored) bool {
	return balance.Minor() < 0 || balance.Relation != page.NoLabel || total.Row < balance.Row && balance.Row < due.Row
}

// respectsModel reports whether the amounts chosen to satisfy an equation agree well enough with the ranking
// model's first choices. The check is needed because some of the many combinations add up by chance.
//
// At most one field may differ from the model's choice. The model must be uncertain about that field, or rate the
// alternative nearly as high. A confident value is kept even if the other amounts are confident too, since a
// service charge or discount may lie between them. An amount rounded for cash payment is also kept.
func respectsModel(chosen []termChoice) bool {
	moved := slices.DeleteFunc(slices.Clone(chosen), func(c termChoice) bool { return c.rank == 0 || c.field.best().Method != page.ByScorer })
	if len(moved) != 1 {
		return len(moved) == 0
	}
	from, to := moved[0].field.best(), moved[0].amount()
	confidence := from.Score
	if from.Unaided > 0 { // the page takes precedence over supplier memory
		confidence = min(confidence, from.Unaided)
	}
	return value.Abs(from.Minor()-to.Minor()) > page.MaxTwin && (confidence < doubtfulScore || max(to.Score, to.Unaided) >= asGoodShare*confidence)
}

// applyEqualityChecks corrects amounts using equations with two required fields and some optional ones, such as
// total - paid = due, where paid is optional. If the two required fields are equal, non-zero candidates for the
// optional fields are removed: if everything is due, nothing was prepaid. If the optional fields are zero or
// absent, a missing required field is copied from the other one. unresolved is a field that must never be filled
// in that way; it may be nil.
func (r *Reader) applyEqualityChecks(unresolved *amountField) {
	for _, terms := range r.checks.All {
		var required, optional []*amountField
		var without, between int64
		for _, x := range terms {
			if f := &r.fields[x.Field]; x.Optional {
				optional, between = append(optional, f), between+x.Sign*f.minor()
			} else {
				required, without = append(required, f), without+x.Sign*f.minor()
			}
		}
		if len(required) != 2 || len(optional) == 0 {
			continue
		}
		if required[0].isConfident() && required[1].isConfident() && without == 0 && between != 0 && !samePosition(required[0].best().Candidate, required[1].best().Candidate) &&
			!slices.ContainsFunc(optional, func(f *amountField) bool { return f.proven && len(f.list) > 0 }) {
			for _, f := range optional {
				for len(f.list) > 0 && f.minor() != 0 { // keep a printed zero
					f.list = f.list[1:]
				}
			}
		}
		if slices.ContainsFunc(optional, func(f *amountField) bool { return f.hasValue() && f.minor() != 0 }) {
			continue
		}
		for k, f := range required {
			if other := required[1-k]; f != unresolved && !f.hasValue() && other.isConfident() {
				f.pushFront(asDerived(other.best()))
			}
		}
	}
}
