package ubl

import (
	"bytes"
	"encoding/xml"
	"strings"

	"github.com/recto-edge/recto/node/result/booking"
)

// xmlElement is an XML element under construction. An element without any text in its subtree is omitted from the
// output.
type xmlElement struct {
	name, text string
	attrs      [][2]string
	children   []xmlElement
}

func textElement(name, text string, attrs ...[2]string) xmlElement {
	return xmlElement{name: name, text: text, attrs: attrs}
}

func parentElement(name string, children ...xmlElement) xmlElement {
	return xmlElement{name: name, children: children}
}

// isEmpty reports whether neither the element nor any descendant has text.
func (n xmlElement) isEmpty() bool {
	for _, c := range n.children {
		if !c.isEmpty() {
			return false
		}
	}
	return n.text == ""
}

// marshal returns the element as an indented XML document.
func (n xmlElement) marshal() []byte {
	var out bytes.Buffer
	out.WriteString(xml.Header)
	n.write(&out, "")
	return out.Bytes()
}

// write appends the element and its non-empty descendants to out as indented XML.
func (n xmlElement) write(out *bytes.Buffer, indent string) {
	if n.isEmpty() {
		return
	}
	out.WriteString(indent + "<" + n.name)
	for _, a := range n.attrs {
		out.WriteString(" " + a[0] + `="`)
		_ = xml.EscapeText(out, []byte(a[1])) // writing to a buffer cannot fail
		out.WriteString(`"`)
	}
	out.WriteString(">")
	_ = xml.EscapeText(out, []byte(n.text))
	if len(n.children) > 0 {
		out.WriteString("\n")
		for _, c := range n.children {
			c.write(out, indent+"  ")
		}
		out.WriteString(indent)
	}
	out.WriteString("</" + n.name + ">\n")
}

// amountElement returns an element with an amount in the invoice's currency.
func (b *invoiceBuilder) amountElement(name string, cents int64) xmlElement {
	return textElement(name, booking.FormatCents(cents), [2]string{"currencyID", b.currency})
}

// optionalAmount is like amountElement but returns an empty element for zero.
func (b *invoiceBuilder) optionalAmount(name string, cents int64) xmlElement {
	if cents == 0 {
		return xmlElement{}
	}
	return b.amountElement(name, cents)
}

const ublNamespacePrefix = "urn:oasis:names:specification:ubl:schema:xsd:"

// rootElement returns the complete UBL Invoice or CreditNote, with its elements in schema order.
func (b *invoiceBuilder) rootElement() xmlElement {
	kind, due, code := "Invoice", b.booked.Payment.DueDate, textElement("cbc:InvoiceTypeCode", b.typeCode())
	if b.Facts.Credit {
		kind, code = "CreditNote", textElement("cbc:CreditNoteTypeCode", b.typeCode())
	}
	note := ""
	if b.summed {
		note = "The lines are the sums by tax rate: see the original for the items."
	}
	if b.LineItemStatus.IsIncomplete() {
		note += " The extracted line items are incomplete."
	}
	if b.booked.Withheld != 0 { // EN 16931 has no withholding tax
		note = strings.TrimSpace(note + " The prepaid amount includes " + booking.FormatCents(b.orient(b.booked.Withheld)) + " of withheld tax.")
	}
	if credit := b.orient(b.booked.Credit); credit != 0 {
		note = strings.TrimSpace(note + " The prepaid amount includes a credit of " + booking.FormatCents(credit) + ".")
	}
	root := parentElement(kind,
		textElement("cbc:CustomizationID", "urn:cen.eu:en16931:2017"),
		textElement("cbc:ID", b.Number()), textElement("cbc:IssueDate", b.Value("invoice_date")))
	if !b.Facts.Credit {
		root.children = append(root.children, textElement("cbc:DueDate", due))
	}
	root.children = append(root.children, code, textElement("cbc:Note", note), textElement("cbc:DocumentCurrencyCode", b.currency),
		textElement("cbc:BuyerReference", b.Value("buyer_reference")), parentElement("cac:OrderReference", textElement("cbc:ID", b.Value("order_reference"))),
		parentElement("cac:BillingReference", parentElement("cac:InvoiceDocumentReference", textElement("cbc:ID", b.Value("preceding_invoice")))),
		parentElement("cac:AccountingSupplierParty", b.partyElement("seller", b.seller)), parentElement("cac:AccountingCustomerParty", b.partyElement("buyer", b.buyer)),
		b.deliveryElement(), b.paymentMeansElement(), parentElement("cac:PaymentTerms", textElement("cbc:Note", b.paymentTerms())))
	root.children = append(root.children, b.allowanceChargeElements()...)
	root.children = append(root.children, b.taxTotalElement(), b.monetaryTotalElement())
	for _, l := range b.lines {
		root.children = append(root.children, b.lineElement(kind, l))
	}
	root.attrs = [][2]string{{"xmlns", ublNamespacePrefix + kind + "-2"}, {"xmlns:cac", ublNamespacePrefix + "CommonAggregateComponents-2"}, {"xmlns:cbc", ublNamespacePrefix + "CommonBasicComponents-2"}}
	return root
}

func taxSchemeElement(id string) xmlElement {
	return parentElement("cac:TaxScheme", textElement("cbc:ID", id))
}

// partyElement returns the cac:Party element for role, which is "seller" or "buyer". country is that party's ISO
// country code.
func (b *invoiceBuilder) partyElement(role, country string) xmlElement {
	vat, taxNo, id := b.Value(role+"_vat_id"), "", ""
	if b.taxes[0].Category == "O" { // category O forbids a VAT number
		vat = ""
	}
	if role == "seller" {
		taxNo = b.Value("seller_tax_no")
		if vat == "" { // the standard requires an identifier: fall back to the name
			if id = taxNo; id == "" {
				id = strings.ToLower(b.Value("seller_name"))
			}
		}
	}
	if vat != "" && strings.Trim(vat[:min(2, len(vat))], "ABCDEFGHIJKLMNOPQRSTUVWXYZ") != "" { // printed VAT numbers often lack the country prefix
		vat = country + vat
	}
	out := parentElement("cac:Party", parentElement("cac:PartyIdentification", textElement("cbc:ID", id)),
		parentElement("cac:PostalAddress", textElement("cbc:StreetName", b.Value(role+"_street")), textElement("cbc:CityName", b.Value(role+"_city")), textElement("cbc:PostalZone", b.Value(role+"_postcode")),
			parentElement("cac:Country", textElement("cbc:IdentificationCode", country))))
	if vat != "" {
		out.children = append(out.children, parentElement("cac:PartyTaxScheme", textElement("cbc:CompanyID", vat), taxSchemeElement("VAT")))
	}
	if taxNo != "" && b.taxes[0].Category != "O" {
		out.children = append(out.children, parentElement("cac:PartyTaxScheme", textElement("cbc:CompanyID", taxNo), taxSchemeElement("FC")))
	}
	out.children = append(out.children, parentElement("cac:PartyLegalEntity", textElement("cbc:RegistrationName", b.Value(role+"_name"))))
	return out
}

// deliveryElement returns the cac:Delivery element with the delivery date and, for an intra-community supply, the
// country.
func (b *invoiceBuilder) deliveryElement() xmlElement {
	date, country := b.Value("delivery_date"), ""
	for _, g := range b.taxes {
		if g.Category == "K" { // intra-community supply requires country and date
			country = b.buyer
			if date == "" {
				date = b.Value("invoice_date")
			}
		}
	}
	return parentElement("cac:Delivery", textElement("cbc:ActualDeliveryDate", date),
		parentElement("cac:DeliveryLocation", parentElement("cac:Address", parentElement("cac:Country", textElement("cbc:IdentificationCode", country)))))
}

// taxCategoryElement returns a UBL element with the tax category and tax rate of g. name is the element's XML
// name. If withReason is set, the element also states the reason for a tax exemption.
func (b *invoiceBuilder) taxCategoryElement(name string, g booking.TaxClass, withReason bool) xmlElement {
	out := parentElement(name, textElement("cbc:ID", g.Category))
	if g.Category != "O" {
		out.children = append(out.children, textElement("cbc:Percent", g.Rate))
	}
	if withReason {
		reason := exemptionReasons[g.Category]
		out.children = append(out.children, textElement("cbc:TaxExemptionReasonCode", reason[0]), textElement("cbc:TaxExemptionReason", reason[1]))
	}
	out.children = append(out.children, taxSchemeElement("VAT"))
	return out
}

// allowanceChargeElements returns the document-level discount and charges.
func (b *invoiceBuilder) allowanceChargeElements() []xmlElement {
	var out []xmlElement
	for _, c := range []struct {
		charge, reason string
		cents          int64
		class          booking.TaxClass
	}{
		{"false", "Discount", b.allowance, b.taxes[0].TaxClass}, {"true", "Charges", b.charge, b.taxes[0].TaxClass},
		{"false", "Discount after tax", -b.orient(b.booked.Discount), b.untaxedClass()},
	} {
		if c.cents != 0 {
			out = append(out, parentElement("cac:AllowanceCharge", textElement("cbc:ChargeIndicator", c.charge), textElement("cbc:AllowanceChargeReason", c.reason),
				b.amountElement("cbc:Amount", c.cents), b.taxCategoryElement("cac:TaxCategory", c.class, false)))
		}
	}
	return out
}

// taxTotalElement returns the cac:TaxTotal element with one subtotal per tax group.
func (b *invoiceBuilder) taxTotalElement() xmlElement {
	_, tax := b.booked.NetAndTax()
	out := parentElement("cac:TaxTotal", b.amountElement("cbc:TaxAmount", b.orient(tax)))
	for _, g := range b.taxes {
		out.children = append(out.children, parentElement("cac:TaxSubtotal", b.amountElement("cbc:TaxableAmount", g.Net), b.amountElement("cbc:TaxAmount", g.Tax),
			b.taxCategoryElement("cac:TaxCategory", g.TaxClass, true)))
	}
	return out
}

// monetaryTotalElement returns the cac:LegalMonetaryTotal element.
func (b *invoiceBuilder) monetaryTotalElement() xmlElement {
	net, _ := b.booked.NetAndTax()
	net = b.orient(net + b.booked.Discount + b.booked.Other)
	allowance := b.allowance - b.orient(b.booked.Discount)
	return parentElement("cac:LegalMonetaryTotal",
		b.amountElement("cbc:LineExtensionAmount", net+allowance-b.charge), b.amountElement("cbc:TaxExclusiveAmount", net),
		b.amountElement("cbc:TaxInclusiveAmount", b.orient(b.booked.Total-b.booked.Rounding)),
		b.optionalAmount("cbc:AllowanceTotalAmount", allowance), b.optionalAmount("cbc:ChargeTotalAmount", b.charge),
		b.optionalAmount("cbc:PrepaidAmount", b.orient(b.booked.Prepaid+b.booked.Credit+b.booked.Withheld)),
		b.optionalAmount("cbc:PayableRoundingAmount", b.orient(b.booked.Rounding)), b.amountElement("cbc:PayableAmount", b.orient(b.booked.Due())))
}

// lineElement returns the element for one line. kind is "Invoice" or "CreditNote".
func (b *invoiceBuilder) lineElement(kind string, l invoiceLine) xmlElement {
	quantity := "cbc:InvoicedQuantity"
	if kind == "CreditNote" {
		quantity = "cbc:CreditedQuantity"
	}
	return parentElement("cac:"+kind+"Line", textElement("cbc:ID", l.id), textElement(quantity, l.quantity, [2]string{"unitCode", l.unit}), b.amountElement("cbc:LineExtensionAmount", l.total),
		parentElement("cac:Item", textElement("cbc:Name", l.name), parentElement("cac:SellersItemIdentification", textElement("cbc:ID", l.article)), b.taxCategoryElement("cac:ClassifiedTaxCategory", l.tax, false)),
		parentElement("cac:Price", textElement("cbc:PriceAmount", l.price, [2]string{"currencyID", b.currency})))
}
