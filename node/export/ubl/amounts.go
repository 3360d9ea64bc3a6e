package ubl

import (
	"cmp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/result/booking"
)

// exemptionReasons maps a tax category to the reason why no tax is due.
var exemptionReasons = map[string][2]string{ // code, text
	"AE": {"VATEX-EU-AE", "Reverse charge"},
	"K":  {"VATEX-EU-IC", "Intra-community supply"},
	"G":  {"VATEX-EU-G", "Export outside the EU"},
	"O":  {"VATEX-EU-O", "Not subject to VAT"},
	"E":  {"", "No VAT is shown on the invoice"},
}

// setAmounts sets the totals and the tax breakdown from booked, or returns why EN 16931 cannot express it.
func (b *invoiceBuilder) setAmounts(booked booking.Booking) error {
	net, tax := booked.NetAndTax()
	switch booked.Problem {
	case "":
	case booking.NoAmount:
		return missingFieldError("gross_total")
	case booking.TotalsDiffer:
		return doc.Errorf(doc.Invalid, "net_total %s and tax_total %s do not add up to gross_total %s: correct the value that was misread",
			booking.FormatCents(b.orient(net)), booking.FormatCents(b.orient(tax)), b.Facts.Gross)
	default:
		return doc.Errorf(doc.Invalid, "the invoice %s", booked.Problem.Explanation())
	}
	// EN 16931 defines the payable amount as the balance of the other totals, so the instruction has to equal it.
	if due, ok := doc.Cents(booked.Payment.Amount); booked.Unexplained != 0 || ok && due != booked.Due() {
		return doc.Errorf(doc.Invalid, "the invoice %s", booking.DueDiffers.Explanation())
	}
	if booked.Retained != 0 {
		return doc.Errorf(doc.Invalid, "the invoice deducts a retention, which EN 16931 cannot express: use another format")
	}
	b.booked = booked
	for _, l := range booked.Lines {
		if l.Rate == "" {
			return doc.Errorf(doc.Invalid, "cannot determine which tax rates make up the tax of %s: enter each rate in the taxes table", booking.FormatCents(b.orient(tax)))
		}
		b.taxes = totals.Merge(b.taxes, booking.Line{TaxClass: b.withCategory(l.TaxClass), Net: b.orient(l.Net), Tax: b.orient(l.Tax)})
	}
	return nil
}

// orient converts an amount from its sign in the accounts to its sign in the e-invoice, where a credit note is positive.
func (b *invoiceBuilder) orient(cents int64) int64 {
	if b.Facts.Credit {
		return -cents
	}
	return cents
}

func (b *invoiceBuilder) isSellerRegistered() bool {
	return cmp.Or(b.Value("seller_vat_id"), b.Value("seller_tax_no")) != ""
}

// withCategory returns c with a category that EN 16931 allows. Any non-zero rate is standard-rated (S). A zero rate without
// a valid category is exempt (E), or not subject to VAT (O) if the seller has no tax number.
func (b *invoiceBuilder) withCategory(c booking.TaxClass) booking.TaxClass {
	_, known := exemptionReasons[c.Category]
	switch {
	case c.Rate != booking.ZeroRate:
		c.Category = "S"
	case known && c.Category != "O", c.Category == "Z":
	case b.isSellerRegistered():
		c.Category = "E"
	default:
		c.Category = "O"
	}
	return c
}

// checkTaxNumbers fails if a VAT number that a tax category requires is missing.
func (b *invoiceBuilder) checkTaxNumbers() error {
	for _, g := range b.taxes {
		if !b.isSellerRegistered() && g.Category != "O" {
			return missingFieldError("seller_vat_id")
		}
		if g.BuyerOwesTax() && b.Value("buyer_vat_id") == "" {
			return missingFieldError("buyer_vat_id")
		}
	}
	return nil
}
