package einvoice

import (
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/read/markup"
)

// cfdiMeans is the code list of FormaPago.
var cfdiMeans = map[payment.Means][]string{
	payment.Transfer: {"03"}, payment.Cash: {"01"}, payment.Cheque: {"02"}, payment.Card: {"04", "28", "29"},
	payment.SetOff: {"17"}, payment.Advance: {"30"},
}

// cfdiPayment returns the payment part of a CFDI. An invoice that is to be paid later (PPD) must have the code 99, "to be
// defined", which leaves the method to the buyer. PUE only promises a single payment, and does not prove it.
func cfdiPayment(_ *builder, n *markup.Node) []payment.Part {
	p := codedPart(cfdiMeans, n.Attr("FormaPago"), "", "")
	if p.Code == "99" && n.Attr("MetodoPago") == "PPD" {
		p.Means = payment.Transfer
	}
	return []payment.Part{p}
}

// nfeMeans is the code list of tPag. "No payment" (90) is not in it, because sales with instalments use that code too.
var nfeMeans = map[payment.Means][]string{
	payment.Transfer: {"16", "18"}, payment.Cash: {"01"}, payment.Cheque: {"02"}, payment.Card: {"03", "04"},
}

// nfePayment returns the payment parts of an NF-e. The billed instalments take precedence over the amounts of the
// payments, which often repeat the total.
func nfePayment(_ *builder, n *markup.Node) (parts []payment.Part) {
	for _, k := range n.All(brInvoice + "pag/detPag") {
		p := codedPart(nfeMeans, k.Str("tPag"), k.Str("vPag"), "")
		if date := k.Str("dPag"); date != "" {
			p.Means, p.Code = payment.Advance, p.Code+" dPag "+date
		}
		parts = append(parts, p)
	}
	billed := selectValues(n, brInvoice+"cobr/dup/vDup")
	if len(billed) == 0 {
		billed = selectValues(n, brInvoice+"cobr/fat/vLiq")
	}
	return assignAmounts(parts, billed)
}
