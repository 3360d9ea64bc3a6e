package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// orderReferenceField is the name of the invoice's field for the customer's order.
const orderReferenceField = "order_reference"

// rankOrderReferences puts the number that is labelled as the customer's purchase order first. A plain "Order no." is
// often the supplier's own number.
func (r *reader) rankOrderReferences(list []page.Scored) []page.Scored {
	if len(list) < 2 || list[0].Recalled {
		return list
	}
	return inFront(list, max(0, slices.IndexFunc(list, func(c page.Scored) bool {
		return c.Relation != page.NoLabel && c.Between == 0 && c.Label >= exactLabelMatch && hasEnoughDigits(c.Value) &&
			locale.Has("purchase orders", r.labelText(c))
	})))
}

// labelText returns the text of the cell that labels c, to its left or above it.
func (r *reader) labelText(c page.Scored) string {
	rw := r.page.Layout.Rows[c.Row]
	if c.Relation != page.RightOf || c.At.From == 0 {
		return r.page.Layout.TextAbove(rw, r.cellOf(c.Candidate))
	}
	return rw.TextOf(layout.Span{From: rw.CellOf(c.At.From - 1).From, To: c.At.From})
}
