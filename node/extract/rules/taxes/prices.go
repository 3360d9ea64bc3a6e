package taxes

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// withoutUnitPrices returns the amounts of rw that are not unit prices. Arithmetic alone takes a unit price for a tax:
// if the quantity is 10, the price is 10 % of the item's amount, and if it is 5, the price is 20 %.
func (r *Reader) withoutUnitPrices(rw *layout.Row, amounts []page.Candidate) []page.Candidate {
	if len(amounts) < 2 || len(amounts) > maxRowAmounts {
		return amounts
	}
	return slices.DeleteFunc(slices.Clone(amounts), func(price page.Candidate) bool {
		return slices.ContainsFunc(amounts, func(total page.Candidate) bool { return r.isUnitPrice(rw, price, total, amounts) })
	})
}

// isUnitPrice reports whether price, times a quantity on rw, gives total to its right. It is false if the page shows
// that price is a tax, by its heading or by the sum of the two among amounts.
func (r *Reader) isUnitPrice(rw *layout.Row, price, total page.Candidate, amounts []page.Candidate) bool {
	if price.At.To > total.At.From || price.Minor() == 0 || !IsPlausible(price.Minor(), total.Minor()) {
		return false
	}
	isGross := func(c page.Candidate) bool { return c.Minor() == price.Minor()+total.Minor() }
	return r.hasQuantity(rw, price, total) && !slices.ContainsFunc(amounts, isGross) && !r.hasTaxHeading(price)
}

// hasQuantity reports whether rw has a number without a percent sign that leads from price to total. The price may be
// rounded by half a cent.
func (r *Reader) hasQuantity(rw *layout.Row, price, total page.Candidate) bool {
	others := append(r.page.CandidatesOnRow(rw.Index, doc.Percent), price, total)
	for i, token := range rw.Tokens {
		number, ok := value.CanonicalNumber(token.Text, r.page.Hints)
		if !ok || page.OverlapsAny(layout.Span{From: i, To: i + 1}, others) {
			continue
		}
		quantity := value.Abs(value.Hundredths(number))
		if 2*value.Abs(quantity*value.Abs(price.Minor())-100*value.Abs(total.Minor())) <= quantity {
			return true
		}
	}
	return false
}

// hasTaxHeading reports whether the nearest text above the amount c, other than amounts, names a tax.
func (r *Reader) hasTaxHeading(c page.Candidate) bool {
	rows := r.page.Layout.Rows
	for i := c.Row - 1; i >= max(0, c.Row-Reach) && rows[i].Page == rows[c.Row].Page; i-- {
		amounts := WithCents(r.page.ByRow[i])
		for _, cell := range rows[i].Cells {
			text := rows[i].TextOf(cell)
			if layout.InColumn(rows[i].BoxOf(cell), c.Box) && strings.ContainsFunc(text, unicode.IsLetter) && !page.OverlapsAny(cell, amounts) {
				return HasKeyword(text) && IsHeading(r.page.Layout.TextAbove(rows[i], cell)+" "+text)
			}
		}
	}
	return false
}
