package template

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// amountFields holds the names of the amounts that a type's arithmetic relates. A name is "" if there is none.
type amountFields struct{ net, tax, total, due, balance string }

func amountFieldsOf(t doc.Type) amountFields {
	sums := validate.SumsOf(t)
	name := func(i int) string {
		if i < 0 {
			return ""
		}
		return t.Fields[i].Name
	}
	if sums.Gross < 0 {
		sums.Gross = slices.IndexFunc(t.Fields, func(f doc.FieldSpec) bool { return f.Role() == doc.RoleTotal })
	}
	return amountFields{name(sums.Net), name(sums.Tax), name(sums.Gross), name(sums.Due), name(sums.Balance)}
}

// unit is one unit of a currency in hundredths. A total in whole units may have been rounded by less than that.
const unit = 100

// addsUp reports whether net plus tax equals the total, allowing for rounding.
func addsUp(net, tax, total int64) bool {
	const centsTolerance = 2
	difference := value.Abs(net + tax - total)
	return difference <= centsTolerance || total%unit == 0 && difference < unit
}

// reconcile settles dissent about the amounts by arithmetic, derives those that the layout does not print, and
// records doubts if the amounts do not relate as they did on the samples.
func (r *Reading) reconcile(t doc.Type, ballots map[string]*ballot, rules Rules) {
	a := amountFieldsOf(t)
	if r.adoptCalculatedTotal(a, ballots, rules); ballots[a.total] == nil {
		return
	}
	r.Payable = slices.Concat(ballots[a.total].labelledAmounts(), ballots[a.due].labelledAmounts())
	hasBalance := r.settleAccount(a, ballots, rules)
	if !hasBalance {
		r.settleTotal(a, ballots)
	}
	r.settleNetAndTax(a, ballots)
	r.deriveUnprinted(a)
	total := r.amount(a.total)
	if before := r.Source.Value(a.total); before != "" {
		r.doubtAmountsIf((total > 0) != (value.Hundredths(before) > 0), "sign of the total")
	}
	switch balanced := r.has(a.net) && r.explainsTotal(r.amount(a.net), r.amount(a.tax), total); {
	case balanced && r.has(a.tax):
		r.Balanced = append(r.Balanced, a.net, a.tax, a.total)
	case balanced && r.Source.amount(a.tax) == 0 && value.Hundredths(rules[a.tax].Value) == 0:
		r.Balanced = append(r.Balanced, a.net, a.total)
	case r.has(a.net) && r.has(a.tax):
		r.Doubts = append(r.Doubts, "net and tax do not add up")
		r.unsettle(a.net, a.tax, a.total)
	}
	if b := ballots[a.due]; b != nil && !hasBalance {
		r.settleDue(a, b, ballots[a.total], rules[a.due])
	}
	if r.has(a.due) {
		r.checkDue(a, ballots[a.due], rules)
	}
	r.adoptRepeatedTotal(a, rules)
}

// settleDeductions discards the candidates for a deduction that are weak hits, or that stand where the net amount, the
// tax or a total was read. Many invoices lack the deduction of their sample, so its slots find a neighbouring amount.
func (r *Reading) settleDeductions(t doc.Type) {
	a := amountFieldsOf(t)
	isOtherAmount := func(c candidate) bool {
		return !c.isStrong() || slices.ContainsFunc([]string{a.net, a.tax, a.total, a.due}, func(field string) bool {
			return r.Values[field].Page == c.span.page && r.Values[field].Box == c.box
		})
	}
	for _, spec := range t.Fields {
		b := r.ballots[spec.Name]
		if b == nil || !totals.IsDeductionField(t, spec.Name) {
			continue
		}
		if b.candidates = slices.DeleteFunc(b.candidates, isOtherAmount); len(b.candidates) > 0 {
			r.Values[spec.Name] = b.choose(spec, r.rules[spec.Name])
		} else {
			delete(r.Values, spec.Name)
			delete(r.ballots, spec.Name)
		}
	}
}

// IsInTaxSum reports whether the amount of a field is part of, or repeats the result of, a sum of a net amount and a tax
// that holds. t is the type that was read.
func (r *Reading) IsInTaxSum(t doc.Type, field string) bool {
	a := amountFieldsOf(t)
	var slack int64 // a rounded total hides a misread digit, unless the exact sum is printed too
	if r.amount(a.total)%unit == 0 && len(r.page.findAmount(r.amount(a.net)+r.amount(a.tax))) > 0 {
		slack = unit / 2
	}
	printed := func(name string) bool { return !r.Values[name].Box.Empty() && r.amount(name) != 0 }
	return printed(a.net) && printed(a.tax) && value.Abs(r.amount(a.net)+r.amount(a.tax)-r.amount(a.total)) <= slack &&
		(field == a.net || field == a.tax || r.amount(field) == r.amount(a.total))
}

// isDueInFull reports whether the reviewer of s left its whole total to be paid.
func (s *Sample) isDueInFull(a amountFields) bool {
	return s.Value(a.due) != "" && value.Abs(s.amount(a.due)-s.amount(a.total)) < unit
}

// adoptCalculatedTotal takes over the rules' total if the samples' slots find none, but their arithmetic leads to it
// from other amounts. A bill without arrears, for example, omits the row of its new charges.
func (r *Reading) adoptCalculatedTotal(a amountFields, ballots map[string]*ballot, rules Rules) {
	total := value.Hundredths(rules[a.total].Value)
	if ballots[a.total] != nil || total == 0 || r.Source.Value(a.total) == "" {
		return
	}
	taxed := r.Values[a.net].Certain && r.Values[a.tax].Certain && r.amount(a.tax) != 0 && addsUp(r.amount(a.net), r.amount(a.tax), total)
	if places := r.page.findAmount(total); len(places) > 0 && (taxed || r.Values[a.due].Certain && r.explainsDue(a, total, r.amount(a.due))) {
		s := places[len(places)-1].span
		found := hit{value: rules[a.total].Value, raw: s.text, span: s, box: s.row.BoxOf(s.at)}
		ballots[a.total] = &ballot{candidates: []candidate{{hit: found, lowest: s}}}
		r.settle(a.total, ballots[a.total], 0)
	}
}

// labelledAmounts returns the amounts of the candidates that have a strong hit with a label. b may be nil.
func (b *ballot) labelledAmounts() (out []int64) {
	if b == nil {
		return nil
	}
	for _, c := range b.candidates {
		if c.lowest != nil {
			out = append(out, c.amount())
		}
	}
	return out
}

// unsettle marks values as uncertain.
func (r *Reading) unsettle(fields ...string) {
	for _, field := range fields {
		v := r.Values[field]
		v.Certain = false
		r.Values[field] = v
	}
}

func (r *Reading) has(field string) bool     { return r.Values[field].Value != "" }
func (r *Reading) amount(field string) int64 { return value.Hundredths(r.Values[field].Value) }
func (c candidate) amount() int64            { return value.Hundredths(c.value) }

// settle makes candidate i the value of a field.
func (r *Reading) settle(field string, b *ballot, i int) {
	b.promote(i)
	v := b.candidates[0].asValue()
	v.Certain = !b.candidates[0].doubtful
	r.Values[field] = v
}

// settleAccount reports whether the rules found a previous balance, and new charges that the samples also point to.
// It then chooses those charges as the total. On a sample without arrears, the new charges and the amount due were
// equal, so the slots of both fields point to both amounts.
func (r *Reading) settleAccount(a amountFields, ballots map[string]*ballot, rules Rules) bool {
	find := func(field string) int {
		if ballots[field] == nil {
			return -1
		}
		return slices.IndexFunc(ballots[field].candidates, func(c candidate) bool { return c.value == rules[field].Value })
	}
	if rules[a.balance].Value == "" || find(a.total) < 0 {
		return false
	}
	r.settle(a.total, ballots[a.total], find(a.total))
	if i := find(a.due); i >= 0 {
		r.settle(a.due, ballots[a.due], i)
	}
	return true
}

// settleTotal accepts the best-supported total if its rivals are smaller, as items and subtotals are, or differ
// only by rounding. Of two totals that differ by rounding, the rounded one is payable. A rival that exceeds every sum of
// a net amount and a tax includes more than the invoice's charges.
func (r *Reading) settleTotal(a amountFields, ballots map[string]*ballot) {
	field, b := a.total, ballots[a.total]
	if len(b.candidates) == 1 || b.conflict || r.Values[field].Certain {
		return
	}
	largest := b.findLargest(func(candidate) bool { return true })
	if taxed := b.findLargest(func(c candidate) bool { return r.isTaxed(a, ballots, c.amount()) }); taxed >= 0 && b.candidates[taxed].lowest != nil {
		largest = taxed
	}
	if i := slices.IndexFunc(b.candidates, func(c candidate) bool {
		return c.amount()%unit == 0 && value.Abs(c.amount()-b.candidates[largest].amount()) < unit
	}); i >= 0 {
		largest = i
	}
	if c := b.candidates[largest]; c.lowest != nil {
		r.settle(field, b, largest)
		if b.findRivalBelow(c) >= 0 {
			r.unsettle(field)
		}
	}
}

// findLargest returns the index of the largest amount for which keep returns true, or -1.
func (b *ballot) findLargest(keep func(candidate) bool) int {
	largest := -1
	for i, c := range b.candidates {
		if keep(c) && (largest < 0 || value.Abs(c.amount()) > value.Abs(b.candidates[largest].amount())) {
			largest = i
		}
	}
	return largest
}

// isTaxed reports whether candidates for the net amount and the tax add up to total.
func (r *Reading) isTaxed(a amountFields, ballots map[string]*ballot, total int64) bool {
	return ballots[a.net] != nil && ballots[a.tax] != nil && slices.ContainsFunc(ballots[a.net].candidates, func(net candidate) bool {
		return slices.ContainsFunc(ballots[a.tax].candidates, func(tax candidate) bool {
			return tax.amount() != 0 && r.explainsTotal(net.amount(), tax.amount(), total)
		})
	})
}

// settleNetAndTax chooses the net amount and the tax that add up to the total, if exactly one pair does.
func (r *Reading) settleNetAndTax(a amountFields, ballots map[string]*ballot) {
	nets, taxes, total := ballots[a.net], ballots[a.tax], r.amount(a.total)
	if nets == nil || taxes == nil {
		if nets != nil && r.Values[a.total].Certain && value.Hundredths(r.Source.Value(a.tax)) == 0 {
			if i := slices.IndexFunc(nets.candidates, func(c candidate) bool { return c.amount() == total }); i >= 0 {
				r.settle(a.net, nets, i)
			}
		}
		return
	}
	var exact, rounded [][2]int
	for i, net := range nets.candidates {
		for k, tax := range taxes.candidates {
			if net.amount()+tax.amount() == total {
				exact = append(exact, [2]int{i, k})
			} else if r.explainsTotal(net.amount(), tax.amount(), total) {
				rounded = append(rounded, [2]int{i, k})
			}
		}
	}
	if len(exact) == 0 {
		exact = rounded
	}
	if len(exact) != 1 {
		return
	}
	r.settle(a.net, nets, exact[0][0])
	r.settle(a.tax, taxes, exact[0][1])
	if b := ballots[a.total]; r.amount(a.tax) != 0 && len(b.candidates) == 1 {
		r.settle(a.total, b, 0)
	}
}

// deriveUnprinted calculates a confirmed net amount, tax or amount due that the layout does not print.
func (r *Reading) deriveUnprinted(a amountFields) {
	unprinted := func(field string) bool {
		f := r.Source.Fields[field]
		return f != nil && f.Value != "" && len(f.Slots) == 0 && !r.has(field)
	}
	certain := r.Values[a.total].Certain
	for _, field := range []string{a.tax, a.due} {
		if unprinted(field) && isZero(r.Source.Value(field)) {
			r.Values[field] = Value{Value: value.FromMinor(0), Certain: certain}
		}
	}
	for _, pair := range [][2]string{{a.net, a.tax}, {a.tax, a.net}} {
		if missing, other := pair[0], pair[1]; unprinted(missing) && r.has(other) {
			r.Values[missing] = Value{Value: value.FromMinor(r.amount(a.total) - r.amount(other)), Certain: certain && r.Values[other].Certain}
		}
	}
}

// settleDue chooses the total as the amount due if the rivals come from the same slots, so that the choice of the
// total has settled them. A rival below the total is probably what is left to pay, and is proposed to the reviewer.
func (r *Reading) settleDue(a amountFields, due, total *ballot, rule RuleValue) {
	i := slices.IndexFunc(due.candidates, func(c candidate) bool { return c.amount() == r.amount(a.total) })
	if i < 0 {
		return
	}
	if k := due.findRivalBelow(due.candidates[i]); k >= 0 {
		if !rule.Confirmed && due.candidates[k].lowest != nil && r.amount(a.due) == r.amount(a.total) {
			r.settle(a.due, due, k)
			r.unsettle(a.due)
		}
		return
	}
	if r.Values[a.total].Certain && !slices.ContainsFunc(due.candidates, func(c candidate) bool {
		return !slices.ContainsFunc(total.candidates, func(o candidate) bool { return o.value == c.value })
	}) {
		r.settle(a.due, due, i)
	}
}

// findRivalBelow returns the index of an amount that stands below c and differs from it by more than rounding, or -1.
func (b *ballot) findRivalBelow(c candidate) int {
	return slices.IndexFunc(b.candidates, func(o candidate) bool {
		return value.Abs(o.amount()-c.amount()) >= unit && cmp.Or(o.lowest, o.span).row.Index > cmp.Or(c.lowest, c.span).row.Index
	})
}

// adoptRepeatedTotal takes over a net amount or an amount due that the sample lacked, if the rules found that it
// only repeats the total.
func (r *Reading) adoptRepeatedTotal(a amountFields, rules Rules) {
	total := r.Values[a.total]
	for _, field := range []string{a.net, a.due} {
		taxed := field == a.net && (r.amount(a.tax) != 0 || value.Hundredths(rules[a.tax].Value) != 0)
		if r.Source.Lacks(field) && r.Source.Fields[field].Wrong == "" && !r.has(field) && rules[field].Value == total.Value && !taxed {
			r.Values[field], r.Balanced = total, append(r.Balanced, field, a.total)
		}
	}
}

// checkDue checks that the amount due relates to the total as on the samples: it differs by the same terms, or, without
// a previous balance, it is the total or zero. b may be nil.
func (r *Reading) checkDue(a amountFields, b *ballot, rules Rules) {
	isOpen := func(due, total int64) bool { return value.Abs(due-total) < unit }
	now := r.amount(a.due) - r.amount(a.balance)
	if !r.has(a.balance) || !isOpen(now, r.amount(a.total)) { // the slot may hold the balance before payments
		delete(r.Values, a.balance)
		if now = r.amount(a.due); !isOpen(now, r.amount(a.total)) {
			now -= value.Hundredths(rules[a.balance].Value)
		}
	}
	if r.explainsDue(a, r.amount(a.total), r.amount(a.due)) || r.alwaysDiffers(a, b) {
		r.ExplainedDue = a.due
	}
	if r.ExplainedDue != "" || slices.ContainsFunc(r.samples, func(s *Sample) bool {
		before := value.Hundredths(s.Value(a.due)) - value.Hundredths(s.Value(a.balance))
		return s.Value(a.due) != "" && (now == 0 && before == 0 || isOpen(now, r.amount(a.total)) && isOpen(before, value.Hundredths(s.Value(a.total))))
	}) {
		r.Balanced = append(r.Balanced, a.due, a.total)
		return
	}
	r.Doubts, r.UnusualDue = append(r.Doubts, "unusual amount due"), a.due
	r.unsettle(a.due)
}
