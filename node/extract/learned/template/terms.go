package template

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file learns a supplier's own arithmetic. If the confirmed amounts of a sample differ, such as the total and the
// amount due, the sample records the labels of the printed amounts that make up the difference. On a later document,
// a difference is explained if the amounts under the same labels make it up.

// term is a labelled amount that is part of a difference between confirmed amounts.
type term struct {
	Label    hash `json:"label"`
	Subtract bool `json:"subtract,omitempty"`
}

// labelledAmount is an amount other than zero that ends its row, in hundredths.
type labelledAmount struct {
	label  hash
	amount int64
}

const (
	maxLabelledAmounts = 48
	maxTermsInSum      = 3 // more add up by chance
	maxTerms           = 10
)

// difference is the amount by which a result exceeds the amounts that it is calculated from, in hundredths.
type difference struct{ amount, result int64 }

// isMadeUpOf reports whether sum equals the difference, apart from a rounding of the result.
func (d difference) isMadeUpOf(sum int64) bool { return addsUp(d.result-d.amount, sum, d.result) }

// findLabelledAmounts returns the distinct labelled amounts on the pages that print result, nearest to result first.
func (p *Page) findLabelledAmounts(result int64) (out []labelledAmount) {
	places := p.findAmount(result)
	if len(places) == 0 {
		return nil
	}
	distance := func(s *span) int {
		nearest := maxRows
		for _, o := range places {
			if o.span.page == s.page {
				nearest = min(nearest, value.Abs(o.span.row.Index-s.row.Index))
			}
		}
		return nearest
	}
	spans := slices.DeleteFunc(slices.Clone(p.spansOf(numberSpan).all), func(s *span) bool {
		isAmount := decimalsOf(s.text) == 2 || decimalsOf(s.text) == decimalsOf(places[0].span.text) ||
			slices.ContainsFunc(places, func(o occurrence) bool { return p.isWholeAmountAbove(s, o.span) })
		return !isAmount || isZero(s.text) || s.row.CellOf(s.at.From).To-s.at.To > 1 || distance(s) == maxRows
	})
	slices.SortStableFunc(spans, func(a, b *span) int { return distance(a) - distance(b) })
	for _, s := range spans {
		label, _ := p.amountLabel(s)
		a := labelledAmount{label, value.Hundredths(format{Decimal: places[0].format.Decimal}.parseAmount(s.text))}
		if label != 0 && a.amount != 0 && !slices.Contains(out, a) {
			out = append(out, a)
		}
		if len(out) == maxLabelledAmounts {
			break
		}
	}
	return out
}

// isWholeAmountAbove reports whether s is a number without decimals that fills a cell in the column of result, a few
// lines above it, as a charge may.
func (p *Page) isWholeAmountAbove(s, result *span) bool {
	above := result.row.Index - s.row.Index
	return decimalsOf(s.text) == 0 && s.row.CellOf(s.at.From) == s.at && s.page == result.page && above > 0 && above <= nearLines &&
		value.Abs(s.x1-result.x1) <= 2*p.line
}

// learnTerms returns the terms of the shortest sums that make up d, or nil if there are none or d is only a rounding.
func (p *Page) learnTerms(d difference) (terms []term) {
	if d.isMadeUpOf(0) {
		return nil
	}
	amounts := p.findLabelledAmounts(d.result)
	var search func(from []labelledAmount, chosen []term, sum int64, left int)
	search = func(from []labelledAmount, chosen []term, sum int64, left int) {
		if left == 0 {
			for _, t := range chosen {
				if d.isMadeUpOf(sum) && len(terms) < maxTerms && !slices.Contains(terms, t) {
					terms = append(terms, t)
				}
			}
			return
		}
		for i, a := range from {
			search(from[i+1:], append(chosen, term{a.label, false}), sum+a.amount, left-1)
			search(from[i+1:], append(chosen, term{a.label, true}), sum-a.amount, left-1)
		}
	}
	for n := 1; n <= maxTermsInSum && terms == nil; n++ {
		search(amounts, make([]term, 0, n), 0, n)
		// The result itself is not a term: result minus total would make up every difference.
		amounts = slices.DeleteFunc(amounts, func(a labelledAmount) bool { return value.Abs(value.Abs(a.amount)-value.Abs(d.result)) < unit })
	}
	return terms
}

// explains reports whether some of the amounts under the labels of terms make up d. If the document has none of these
// amounts, d must be zero.
func (p *Page) explains(terms []term, d difference) bool {
	if len(terms) == 0 {
		return false
	}
	var amounts []int64
	for _, a := range p.findLabelledAmounts(d.result) {
		if slices.Contains(terms, term{a.label, false}) {
			amounts = append(amounts, a.amount)
		}
		if slices.Contains(terms, term{a.label, true}) {
			amounts = append(amounts, -a.amount)
		}
	}
	if len(amounts) == 0 {
		return d.isMadeUpOf(0)
	}
	var sums []int64
	for _, amount := range amounts[:min(len(amounts), maxTerms)] {
		for _, sum := range sums {
			sums = append(sums, sum+amount)
		}
		sums = append(sums, amount)
	}
	return slices.ContainsFunc(sums, d.isMadeUpOf)
}

// learnArithmetic records the terms that lead from the net amount and the tax of s to its total, and from its total to
// its amount due.
func (p *Page) learnArithmetic(a amountFields, s *Sample) {
	net, tax, total, due := s.amount(a.net), s.amount(a.tax), s.amount(a.total), s.amount(a.due)
	if s.Value(a.total) == "" || s.mayHaveWrongSum(a) {
		return
	}
	if s.Value(a.net) != "" {
		s.TotalTerms = p.learnTerms(difference{total - net - tax, total})
	}
	if due != 0 && due != net && due != tax { // the net amount or the tax is more likely an overlooked error
		s.DueTerms = p.learnTerms(difference{due - total, due})
	}
}

// mayHaveWrongSum reports whether the confirmed net amount, tax and total of s fail to add up because of a reviewer's
// error: two of them are equal, or they added up before the correction. Some printed amounts make up nearly any
// difference, so such a sample teaches no terms. The next confirmation does, if it needs no correction.
func (s *Sample) mayHaveWrongSum(a amountFields) bool {
	extracted := func(field string) int64 {
		if s.isCorrected(field) {
			return value.Hundredths(s.Fields[field].Wrong)
		}
		return s.amount(field)
	}
	net, tax, total := s.amount(a.net), s.amount(a.tax), s.amount(a.total)
	return tax != 0 && !addsUp(net, tax, total) &&
		(total == net || total == tax || net == tax || addsUp(extracted(a.net), extracted(a.tax), extracted(a.total)))
}

// explainsTotal reports whether net and tax add up to total, by themselves or with the samples' terms.
func (r *Reading) explainsTotal(net, tax, total int64) bool {
	var terms []term
	for _, s := range r.samples {
		terms = append(terms, s.TotalTerms...)
	}
	return addsUp(net, tax, total) || r.page.explains(terms, difference{total - net - tax, total})
}

// explainsDue reports whether the samples' terms lead from total to due. A refund is labelled differently from an
// amount to pay, so the samples of one do not explain the other.
func (r *Reading) explainsDue(a amountFields, total, due int64) bool {
	var terms []term
	for _, s := range r.samples {
		if (s.amount(a.due) < 0) == (due < 0) {
			terms = append(terms, s.DueTerms...)
		}
	}
	// A balance and its payment cancel out. The amount due must then be printed apart from the total.
	cancels := len(terms) > 0 && due == total && r.Values[a.due].Certain && r.has(a.total) && r.Values[a.due].Box != r.Values[a.total].Box
	return due != 0 && (cancels || r.page.explains(terms, difference{due - total, due}))
}

// minUnexplainedSamples is the number of samples that must show a difference for which the page has no terms.
const minUnexplainedSamples = 2

// alwaysDiffers reports whether the amount due differs from the total as on all samples, on which no terms explain the
// difference. b holds the amounts at the samples' slots, which must agree on one labelled amount.
func (r *Reading) alwaysDiffers(a amountFields, b *ballot) bool {
	total, due := r.amount(a.total), r.amount(a.due)
	return b != nil && len(b.candidates) == 1 && b.agreeing >= minUnexplainedSamples && b.candidates[0].lowest != nil && due > 0 &&
		!slices.ContainsFunc(r.samples, func(s *Sample) bool {
			before := s.amount(a.due) - s.amount(a.total)
			return len(s.DueTerms) > 0 || s.amount(a.due) <= 0 || s.amount(a.due) == s.amount(a.net) ||
				value.Abs(before) < unit || (before > 0) != (due > total)
		})
}
