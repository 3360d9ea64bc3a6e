package fields

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/sums"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

// proofs are the ways in which a page proves a total. Each alone holds by chance now and then, so that two are asked for.
type proofs struct {
	said   bool // its own caption stands beside it
	taxed  bool // the net sum and the tax come to it
	added  bool // the amounts over it do
	handed bool // it is what was handed over less the change
	paid   bool // it stands again beside a way to pay, or at the caption of another sum
	most   bool // nothing larger is printed but what was handed over, and nothing over it that could add up to it
	rival  bool // another amount stands at as good a caption
	parts  bool // the total of an invoice stands over it: an earlier balance may have been added
	partly bool // a larger sum of an invoice stands under it: it may be that of the goods alone
}

func (p proofs) count() int {
	return len(slices.DeleteFunc([]bool{p.said, p.taxed, p.added, p.handed, p.paid, p.most}, func(is bool) bool { return !is }))
}

// leastProofs is how many of its proofs a total needs.
const leastProofs = 2

func (r *reader) totalProven(f doc.Field) bool {
	p := r.totalProofs(f)
	cashBack := slices.ContainsFunc(r.over(f), func(c page.Candidate) bool { // then it has more in it than was bought
		return c.Minor() > 0 && locale.Has("cash back", r.text(c))
	})
	return p.count() >= leastProofs && !p.rival && !cashBack && !r.ofAnotherInvoice(f) && (p.taxed || !p.parts && !p.partly)
}

func (r *reader) totalProofs(f doc.Field) (p proofs) {
	i := r.fieldNamed(f.Name)
	n, ok := value.Minor(f.Value)
	if i < 0 || !ok || f.Box == nil {
		return p
	}
	own, _ := r.saidAt(i, f)
	if p.said = own.Value != "" && own.Between == 0; !p.said {
		own = page.Scored{}
	}
	cents, invoice, totals := r.centsOf(f), r.isInvoice(), r.page.Totals()
	amount := func(c page.Candidate) bool { return c.Decimals == 2 || c.Decimals == cents }
	larger := func(c page.Candidate) bool { return amount(c) && c.Minor() > n && r.page.Tender[c.Minor()] != -1 }
	for _, c := range r.choices.Of(i) {
		if value.Abs(c.Minor()-n) > page.MaxTwin && c.Relation != page.NoLabel && c.Label >= exactCaption && c.Between == 0 && amount(c.Candidate) {
			p.parts = p.parts || invoice && c.Minor() < n && c.Relation == page.RightOf && c.Page == f.Page-1 && c.Box[3] <= f.Box[1]
			p.rival = p.rival || p.said && r.isTwin(own, c) || c.Strength >= own.Strength && larger(c.Candidate)
		}
	}
	p.partly = invoice && slices.ContainsFunc(totals, func(c page.Candidate) bool { return larger(c) && c.Minor() > n+page.MaxTwin && below(c, f) })
	p.taxed = r.taxedSum(f.Name)
	if due, there := r.saidAt(r.checks.Due, f); there && due.Between == 0 && (p.taxed || r.untaxed()) {
		p.said = true // where nothing was paid before, many invoices print no other caption: "To pay"
	}
	_, there := r.saidAt(i, f)
	p.added = (p.said || there) && r.columnAdds(f)
	p.handed = r.page.Tender[n] == 1
	unexplained := (r.answer(r.checks.Net).Name != "" || r.answer(r.checks.Tax).Name != "") && !r.untaxed() // how they come to the total
	p.most = (p.taxed || !unexplained && (p.handed || len(r.over(f)) < 2)) && !r.anyAmount(larger)
	p.paid = r.anyAmount(func(c page.Candidate) bool {
		return c.Value == f.Value && (c.Page > f.Page-1 || c.Box[1] > f.Box[3]) && locale.Begins("payment methods", r.text(c))
	}) || slices.ContainsFunc(totals, func(c page.Candidate) bool {
		return c.Value == f.Value && (c.Page != f.Page-1 || c.Box[1] > f.Box[3] || c.Box[3] < f.Box[1])
	})
	return p
}

// saidAt gives the place where an amount stands at a caption of field i, if it does, and says whether it was read there.
func (r *reader) saidAt(i int, f doc.Field) (at page.Scored, there bool) {
	if i < 0 || f.Box == nil {
		return at, false
	}
	for _, c := range r.choices.Of(i) {
		if c.Value == f.Value && c.Relation != page.NoLabel && c.Label >= nearCaption {
			return c, c.Box == *f.Box
		}
	}
	return at, false
}

func (r *reader) anyAmount(is func(page.Candidate) bool) bool {
	return slices.ContainsFunc(r.page.Candidates, func(c page.Candidate) bool { return c.Type == doc.Money && is(c) })
}

// below says whether a candidate stands lower than a field, on its page.
func below(c page.Candidate, f doc.Field) bool {
	return f.Box != nil && c.Page == f.Page-1 && c.Box[1] >= f.Box[3]
}

// printedAt gives the amount that a field was read from.
func (r *reader) printedAt(f doc.Field) (page.Candidate, bool) {
	for _, c := range r.page.Candidates {
		if f.Box != nil && c.Type == doc.Money && c.Page == f.Page-1 && c.Box == *f.Box {
			return c, true
		}
	}
	return page.Candidate{}, false
}

// centsOf is how many decimals the amounts of a document have: forints have none.
func (r *reader) centsOf(f doc.Field) int {
	if c, ok := r.printedAt(f); ok && c.Decimals == 0 {
		return 0
	}
	return 2
}

// besideSlip is how many heights the totals of two slips on one sheet stand apart at least, side by side.
const besideSlip = 8

// isTwin says whether another total is that of a second slip on the same sheet: at the same caption, or in another column.
func (r *reader) isTwin(own, c page.Scored) bool {
	rw := r.page.Layout.Rows[c.Row]
	last := c.At.To == len(rw.Tokens) || value.HasLetters(rw.Tokens[c.At.To].Text, 2) // sums by rate have more amounts on their row
	if !last || c.Relation != page.RightOf || own.Relation != page.RightOf || c.Minor() <= page.MaxTwin {
		return false
	}
	aside := value.Abs(c.Box[2]-own.Box[2]) > besideSlip*r.page.Layout.Heights[c.Page]
	return c.Strength == own.Strength && c.LabelLen == own.LabelLen && r.page.AmountsOn(rw) == 1 || aside && !r.isInvoice() && c.Strength >= ownCaption
}

// mostAdded is how many amounts over a total are added up at most: of many, some come to it by chance.
const mostAdded = 25

// columnAdds says whether the amounts right over a total, in its column, come to it: goods, or what was added to a net sum
// beside the tax, as tips and fees.
func (r *reader) columnAdds(f doc.Field) bool {
	over, sum := r.over(f), int64(0)
	for k, c := range over[:min(len(over), mostAdded)] {
		if sum += c.Minor(); sum == minor(f) {
			return k > 0 && sum > 0
		}
	}
	return false
}

// over gives the amounts over another one that end where it does, the nearest first.
func (r *reader) over(f doc.Field) []page.Candidate {
	on := f.Page - 1
	if f.Box == nil || on < 0 || on >= len(r.page.Layout.Heights) {
		return nil
	}
	slack, cents, end := r.page.Layout.Heights[on], r.centsOf(f), f.Box[2]
	cell := func(c page.Candidate) int { // where it ends with its currency: "12.00 EUR"
		return r.page.Layout.Rows[c.Row].BoxOf(r.cellOf(c))[2]
	}
	if c, ok := r.printedAt(f); ok {
		end = cell(c)
	}
	out := slices.DeleteFunc(slices.Clone(r.page.Candidates), func(c page.Candidate) bool {
		return c.Type != doc.Money || c.Decimals != cents || c.Page != on || c.Box[3] > f.Box[1]+slack/2 ||
			min(value.Abs(c.Box[2]-f.Box[2]), value.Abs(cell(c)-end)) > slack
	})
	slices.SortFunc(out, func(a, b page.Candidate) int { return cmp.Compare(b.Box[1], a.Box[1]) })
	return out
}

// explained says whether the page has what a sum of the type lacks that failed for a field: what a line says was rounded,
// tips or fees between the net sum and the total, or a part that was kept back.
func (r *reader) explained(f doc.Field) bool {
	net, tax, gross := r.taxed()
	if slices.Contains([]string{net.Name, tax.Name, gross.Name}, f.Name) && r.roundedSum() {
		return true
	}
	if r.specOf(f).Hint != "largest" {
		return f.Type == doc.Money && r.restOf(r.hinted("largest"), f)
	}
	_, said := r.saidAt(r.fieldNamed(f.Name), f) // amounts add up to others as well
	return f.Confidence >= addedTotal && said && r.columnAdds(f)
}

// partProven says whether another amount than the total is proven: by the total that is.
func (r *reader) partProven(f doc.Field) bool {
	if net, tax, gross := r.taxed(); f.Name == net.Name || f.Name == tax.Name {
		return isProven(gross) && (r.taxedSum(f.Name) || r.untaxed() || f.Name == tax.Name && r.taxWithin(tax, gross))
	}
	i := r.fieldNamed(f.Name)
	return slices.ContainsFunc(r.checks.All, func(terms []check.Term) bool {
		if check.PaidBefore(terms) && terms[2].Field == i {
			return r.dueProven(r.answer(terms[0].Field), r.answer(terms[1].Field), f)
		}
		return slices.ContainsFunc(terms, func(x check.Term) bool { return x.Field == i }) && r.sumProven(i, terms)
	})
}

// sumProven says whether a sum holds of which field i is part, with three amounts that are something and stand in places of their
// own, or with all others proven. A discount or charge must stand on a line that speaks of one: parts of a sum come to it as well.
func (r *reader) sumProven(i int, terms []check.Term) bool {
	sum, printed, proven, parts := int64(0), map[doc.Box]bool{}, true, 0
	for _, x := range terms {
		f := r.answer(x.Field)
		if f.Name == "" && x.Optional {
			continue
		}
		n, ok := value.Minor(f.Value)
		c, there := r.printedAt(f)
		if !ok || len(f.FailedChecks) > 0 || x.Optional && there && !taxes.Adjusts(r.text(c)) && !taxes.Carriage(r.text(c)) {
			return false
		}
		sum, proven = sum+x.Sign*n, proven && (x.Field == i || isProven(f))
		if value.Abs(n) > page.MaxTwin {
			parts++
		}
		if f.Box != nil {
			printed[*f.Box] = true
		}
	}
	return sum == 0 && parts > 2 && (len(printed) > 2 || proven)
}

// dueProven says whether an amount is what is left to pay: its own caption says so, and it is the total less what was paid before. Where it
// is all of the total, nothing under that may say that something was paid or kept back.
func (r *reader) dueProven(total, paid, due doc.Field) bool {
	switch {
	case !isProven(total) || r.sums.Payment == sums.Inferred:
		return false
	case minor(paid) != 0:
		return minor(total)-minor(paid) == minor(due) && paid.Box != nil && len(paid.FailedChecks) == 0
	case minor(total) != minor(due):
		return r.restOf(total, due)
	}
	return r.sums.Payment == sums.Unpaid && !r.balanced(total) && !r.unexplainedUnder(total)
}

// restOf says whether an amount is what a total leaves after the amounts between the two, which have a minus or are kept back.
func (r *reader) restOf(total, rest doc.Field) bool {
	if total.Box == nil || rest.Box == nil || total.Page != rest.Page {
		return false
	}
	left := minor(total)
	for _, c := range taxes.WithCents(r.page.Candidates) {
		if !below(c, total) || c.Box[3] > rest.Box[1] {
			continue
		}
		if c.Minor() >= 0 && !sums.Withheld(r.text(c)) {
			return false
		}
		left -= value.Abs(c.Minor())
	}
	return left == minor(rest)
}

// inTerms is said of the amounts in sentences under a total that change nothing of it.
var inTerms = locale.NewPattern(`(?i){converted}|{cash discounts}|{discounts}|{thereof}|{late fees}|{stated capital}|{taxes}`)

// unexplainedUnder says whether an amount that belongs to nothing known stands under a total, in its column or in a sentence: something
// may have been paid, kept back or credited then. Instalments that come to the total explain each other.
func (r *reader) unexplainedUnder(total doc.Field) bool {
	known := map[string]bool{"0.00": true}
	for _, f := range r.found {
		known[f.Value] = true
	}
	for _, x := range r.taxes.Find() {
		known[x.Amount.Value], known[x.Basis.Value] = true, true
	}
	rows, instalments := r.page.Layout.Rows, int64(0)
	for _, c := range taxes.WithCents(r.page.Candidates) {
		switch cell := r.cellOf(c); {
		case known[c.Value] || !below(c, total):
		case cell.To-cell.From >= sentenceWords:
			if value.Abs(c.Minor()) < minor(total) && !inTerms.MatchString(r.text(c)) && !(r.inSentence(rows[c.Row]) && inTerms.MatchString(rows[c.Row-1].Text)) {
				return true
			}
		case value.Abs(c.Box[2]-total.Box[2]) > 2*r.page.Layout.Heights[c.Page] || locale.Has("converted", r.text(c)):
		case r.sums.LaterThan(r.hinted("first").Value, c):
			instalments += c.Minor()
		default:
			return true
		}
	}
	return instalments != 0 && instalments != minor(total)
}

// balancedWithin is how many heights under a total its balance stands at most.
const balancedWithin = 5

// balanced says whether nothing is left of a total: the line under it comes to 0.00, is no tax, and the total does not stand again below.
func (r *reader) balanced(total doc.Field) bool {
	return r.anyAmount(func(c page.Candidate) bool {
		return below(c, total) && c.Value == "0.00" && c.Box[1]-total.Box[3] < balancedWithin*r.page.Layout.Heights[c.Page] && !r.taxes.Near(c.Row, 0)
	}) && !r.anyAmount(func(c page.Candidate) bool {
		return below(c, total) && c.Value == total.Value && len(r.page.OnRow(c.Row, doc.Percent)) == 0 // a tax says what it is of
	})
}

// isService says whether an amount stands beside a word for service, which adds to a sum as a tax does, and at no caption of its own field.
func (r *reader) isService(f doc.Field) bool {
	i := r.fieldNamed(f.Name)
	at, ok := r.printedAt(f)
	return i >= 0 && ok && locale.Has("service", r.text(at)) &&
		!slices.ContainsFunc(r.choices.Of(i), func(c page.Scored) bool { return c.Value == f.Value && c.Relation != page.NoLabel })
}
