package page

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file recognises totals that are printed without their zero cents, as an unformatted spreadsheet has them. A whole
// number may also be a count or a reference, so only arithmetic makes it an amount.

const (
	maxTotalTerms  = 6 // lines that lead to one total
	maxTotalRowGap = 3 // rows from one of those lines to the next
)

// figure is the last amount in a row.
type figure struct {
	*Candidate
	isLabelled bool // the label of a money field precedes it
}

// markUnformattedTotals treats amounts with fewer than two decimals as amounts with cents, on which the cross-checks
// rely, if they take part in a column of labelled totals that adds up. It modifies all in place and returns it.
func (r *Page) markUnformattedTotals(all []Candidate) []Candidate {
	figures := r.lastFigures(all)
	for i, total := range figures {
		if !total.isLabelled || total.Minor() == 0 {
			continue
		}
		for first := i - 1; first >= max(0, i-maxTotalTerms) && figures[first].isAbove(figures[first+1]); first-- {
			block := figures[first : i+1]
			isShort := func(f figure) bool { return f.Decimals < 2 }
			if slices.ContainsFunc(block, isShort) && (addsUp(block) || len(block) == 2 && r.isTaxAndTotal(block[0], total)) {
				markCents(block)
				markCents(itemsOf(figures[first], figures[:first]))
			}
		}
	}
	return all
}

// lastFigures returns the last amount of each row that ends in one, apart from a currency. The result points into all.
func (r *Page) lastFigures(all []Candidate) (out []figure) {
	for i, c := range all {
		if c.Type != doc.Money || c.At.From == 0 {
			continue
		}
		rw := r.Layout.Rows[c.Row]
		if rest := rw.Tokens[c.At.To:]; len(rest) > 1 || len(rest) == 1 && len(value.FindCurrencies(rest[0].Text, r.Hints)) == 0 {
			continue
		}
		out = append(out, figure{&all[i], slices.ContainsFunc(r.rowLabels[c.Row], func(m LabelMatch) bool {
			return r.Fields[m.Field].Type == doc.Money && m.At.To <= c.At.From
		})})
	}
	return out
}

func (f figure) isAbove(next figure) bool {
	return f.Page == next.Page && f.Row < next.Row && next.Row-f.Row <= maxTotalRowGap && layout.InColumn(f.Box, next.Box)
}

// addsUp reports whether the last of block results from the first, a labelled amount, and at least one further term. A
// deduction may lack its sign.
func addsUp(block []figure) bool {
	if len(block) < 3 || !block[0].isLabelled || block[0].Minor() == 0 {
		return false
	}
	sums := []int64{block[0].Minor()}
	for _, term := range block[1 : len(block)-1] {
		for i, sum := range sums {
			sums[i] = sum + term.Minor()
			sums = append(sums, sum-term.Minor())
		}
	}
	return slices.Contains(sums, block[len(block)-1].Minor())
}

// isTaxAndTotal reports whether one of a and b is a tax, and the other includes it at the rate that is printed with the tax.
func (r *Page) isTaxAndTotal(a, b figure) bool {
	isIncluded := func(tax, total figure) bool {
		rw := r.Layout.Rows[tax.Row]
		return total.isLabelled && tax.Minor() != 0 && locale.Has("taxes", rw.Text) &&
			slices.ContainsFunc(value.Find(doc.Percent, rw.Text, r.Hints), func(found value.Found) bool {
				rate := value.Hundredths(found.Value)
				return value.Abs(total.Minor()*rate-tax.Minor()*(hundredPercent+rate)) <= hundredPercent+rate
			})
	}
	return isIncluded(a, b) || isIncluded(b, a)
}

// maxSummedItems bounds the search for the items of each total.
const maxSummedItems = 200

// itemsOf returns the last of above that stand in the column of sum and add up to it, or nil.
func itemsOf(sum figure, above []figure) (items []figure) {
	rest := sum.Minor()
	for _, f := range slices.Backward(above[max(0, len(above)-maxSummedItems):]) {
		if !layout.InColumn(f.Box, sum.Box) {
			continue
		}
		if items, rest = append(items, f), rest-f.Minor(); rest == 0 {
			return items
		}
	}
	return nil
}

func markCents(figures []figure) {
	for _, f := range figures {
		f.Decimals = max(f.Decimals, 2)
	}
}
