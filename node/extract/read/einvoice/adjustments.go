package einvoice

import (
	"cmp"
	"math/big"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/markup"
)

// adjustments are the amounts that a file states and that may explain why its totals differ. The fields correspond to
// those of format.
type adjustments struct {
	withheld, gross, due []*big.Rat
	roundsTotals         bool
}

// nationalAdjustments returns the adjustments that the file n in the national format f states.
func (b *builder) nationalAdjustments(f *format, n *markup.Node) adjustments {
	evaluate := func(queries ...query) (out []*big.Rat) {
		for _, q := range queries {
			if amount, ok := decimal(q.evaluate(n)); ok {
				out = append(out, amount)
			}
		}
		return out
	}
	a := adjustments{evaluate(f.withheld...), evaluate(f.grossAdjustments...), evaluate(f.dueAdjustments...), f.roundsTotals}
	netAndTax := add(b.amount("net_total"), b.amount("tax_total"))
	if percent := evaluate(f.grossPercent); len(percent) > 0 && netAndTax != nil {
		a.gross = append(a.gross, div(mul(netAndTax, percent[0]), hundred))
	}
	return a
}

// splitPaymentCategory is the tax category (UNTDID 5305) of VAT that the buyer pays to the state.
const splitPaymentCategory = "B"

// addWithheldTaxes adds the withholding tax and the split payment VAT of a UBL or CII invoice, and the adjustments that
// they explain.
func (b *builder) addWithheldTaxes(root *markup.Node) {
	withholding := slices.DeleteFunc(root.All("WithholdingTaxTotal/TaxAmount"), func(amount *markup.Node) bool {
		c := amount.Attr("currencyID")
		return c != "" && !strings.EqualFold(c, b.currency)
	})
	b.add("withholding_total", doc.Money, b.total(withholding))
	if taxes := b.find("taxes"); taxes != nil {
		split := slices.DeleteFunc(slices.Clone(taxes.Rows), func(row []doc.Field) bool {
			category := cellOf(row, "category")
			return category == nil || category.Value != splitPaymentCategory
		})
		if sum := columnSum(split, "amount", false); len(split) > 0 && sum != nil {
			b.add("split_payment_total", doc.Money, sum.FloatString(b.places()))
		}
	}
	var a adjustments
	for _, name := range []string{"withholding_total", "split_payment_total"} {
		if amount := b.amount(name); amount != nil {
			a.withheld = append(a.withheld, amount)
		}
	}
	b.addAdjustments(a)
}

// addAdjustments adds gross_adjustment, which explains why the total differs from net plus tax, and due_adjustment, which
// explains why the amount due differs from the total. gross_withholding is the withheld tax that the total deducts. An
// unexplained difference adds no field, so the sum check fails.
func (b *builder) addAdjustments(a adjustments) {
	optional := func(name string) *big.Rat { return cmp.Or(b.amount(name), zero) }
	gross := b.amount("gross_total")
	grossDifference := add(gross, neg(b.amount("net_total")), neg(b.amount("tax_total")))
	dueDifference := add(b.amount("due_total"), neg(gross), optional("prepaid_total"), neg(optional("rounding")), neg(optional("third_party_total")))
	inGross, inDue := b.explain(grossDifference, a.gross, a), b.explain(dueDifference, a.due, a)
	if len(inGross) > 0 {
		// A discount may equal the withheld tax. The total deducts that tax unless the amount due does.
		withheld := inGross[len(inGross)-1]
		if len(inDue) > 0 && inDue[0].Sign() != 0 {
			withheld = inGross[0]
		}
		b.add("gross_adjustment", doc.Money, grossDifference.FloatString(b.places()))
		b.add("gross_withholding", doc.Money, withheld.FloatString(b.places()))
	}
	if len(inDue) > 0 {
		b.add("due_adjustment", doc.Money, dueDifference.FloatString(b.places()))
	}
}

// explain returns each sum of withheld taxes that, deducted from some of the amounts in others, gives difference. The
// sums begin with that of the fewest taxes. Every combination is tried, because issuers disagree on whether a total
// includes amounts such as stamp duty. explain returns nil if difference is zero, unknown or unexplained.
func (b *builder) explain(difference *big.Rat, others []*big.Rat, a adjustments) (withheld []*big.Rat) {
	if difference == nil || difference.Sign() == 0 {
		return nil
	}
	tolerances := []*big.Rat{zero}
	if cent := big.NewRat(1, 100); a.roundsTotals {
		tolerances = append(tolerances, cent, neg(cent))
	}
	want, sums := difference.FloatString(b.places()), subsetSums(tolerances, others)
	for _, tax := range subsetSums([]*big.Rat{zero}, a.withheld) {
		if slices.ContainsFunc(sums, func(sum *big.Rat) bool { return add(sum, neg(tax)).FloatString(b.places()) == want }) {
			withheld = append(withheld, tax)
		}
	}
	return withheld
}

// subsetSums returns each of starts plus the sum of each subset of amounts.
func subsetSums(starts, amounts []*big.Rat) []*big.Rat {
	sums := slices.Clone(starts)
	for _, amount := range amounts {
		for _, sum := range slices.Clone(sums) {
			sums = append(sums, add(sum, amount))
		}
	}
	return sums
}
