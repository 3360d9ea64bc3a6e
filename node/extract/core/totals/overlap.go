package totals

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// combineOverlapping turns taxes whose bases overlap, such as a federal and a state tax, into separate shares of net.
// A share has the sum of the rates that apply to it. The result is nil if a tax does not fit its own base.
func combineOverlapping(taxes []Tax, net int64) (shares []Tax) {
	for _, t := range taxes {
		i := slices.IndexFunc(shares, func(o Tax) bool { return o.Net == t.Net })
		switch {
		case t.Tax == 0:
		case !t.fitsRate(MaxRounding):
			return nil
		case i >= 0:
			shares[i] = shares[i].plusRate(t)
		default:
			shares = append(shares, t)
		}
	}
	i := slices.IndexFunc(shares, func(t Tax) bool { return t.Net == net })
	if i < 0 || len(shares) != 2 {
		return shares
	}
	// One tax applies to everything, and the other to a part.
	all, part := shares[i], shares[1-i]
	if value.Abs(part.Net) > value.Abs(net) || part.Rate == all.Rate { // one rate is not charged twice
		return nil
	}
	common := Tax{TaxClass: all.TaxClass, Net: part.Net}.withTaxAtRate()
	return []Tax{part.plusRate(common), {all.TaxClass, net - part.Net, all.Tax - common.Tax}}
}

// plusRate returns t with the rate and the tax of other, a tax on the same base, added.
func (t Tax) plusRate(other Tax) Tax {
	a, _ := doc.Thousandths(t.Rate)
	b, _ := doc.Thousandths(other.Rate)
	t.Rate, t.Tax = ShortestDecimal(value.FormatScaled(a+b, value.MaxDecimals)), t.Tax+other.Tax
	return t
}
