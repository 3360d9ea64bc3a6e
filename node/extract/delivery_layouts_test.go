package extract

import (
	"fmt"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestLayoutVerifiesDeliveredQuantities(t *testing.T) {
	t.Parallel()
	// The page alone does not rule out that the unknown column holds the delivered quantities.
	note := func(n, second int) doc.Reading {
		return printedFrom(doc.FromText, fmt.Sprintf(`Calder Fixings Ltd

DELIVERY NOTE

Delivery note no   DN-%d
Date               %d April 2026

Item code   Description      Quantity    Bay
CF-210      Coach screws     %d          3
CF-884      Joist hangers    10          %d`, 70412+17*n, 14+n, 25+n, second))
	}
	o := newOffice(t)
	for n := range 2 {
		o.wantRoute("unconfirmed layout", note(n, 4), doc.RouteReview)
		o.approve(note(n, 4))
	}
	o.wantRoute("confirmed layout", note(2, 5), doc.RouteLocal)
	o.wantRoute("the unknown column repeats some quantities", note(3, 10), doc.RouteReview)
}

func TestOrderWithWholeChargeMatchesItsLayout(t *testing.T) {
	t.Parallel()
	order := func(n, unexplained int) doc.Reading {
		net := 100 + 50*n
		return printedFrom(doc.FromText, fmt.Sprintf(`Larkfield Timber Ltd

PURCHASE ORDER

PO number     PO-%d
Date          %d May 2026
Supplier:     Calder Fixings Ltd

Description      Qty    Unit price     Amount
Coach screws     %d          10.00     %d.00
                        Subtotal       %d.00
                        VAT 20%%         %d.00
                        Carr./Ins.      %d.50
                        Packing            15
                        Total         £%d.50`, 49100+10*n, 14+n, net/10, net, net, net/5, 12+n, net+net/5+27+n+unexplained))
	}
	o := newOffice(t)
	o.approve(order(0, 0))
	o.approve(order(1, 0))
	o.wantRoute("the same charges", order(2, 0), doc.RouteLocal)
	got := o.wantRoute("an unexplained total", order(3, 40), doc.RouteReview)
	for _, hold := range got.Holds {
		if hold.Code == doc.HoldChangedAmounts && hold.Quote != "" {
			return
		}
	}
	t.Errorf("no hold names the difference: %+v", got.Holds)
}
