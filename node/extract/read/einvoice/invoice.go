package einvoice

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/read/markup"
)

// parseInvoice adds the fields of a CrossIndustryInvoice (CrossIndustryDocument in ZUGFeRD 1), or of a UBL 2
// Invoice or CreditNote.
func (b *builder) parseInvoice(root *markup.Node) {
	b.currency = noBlanks(b.fieldText(root, currency))
	b.addFields("", root, headerFields)
	if b.find("type_code") == nil && root.Name == "CreditNote" {
		b.add("type_code", doc.Identifier, "381")
	}
	b.addParty(seller.name, root.First(b.pathFor(seller)))
	b.addParty(buyer.name, root.First(b.pathFor(buyer)))
	b.addAccounts(b.fieldText(root, payee), b.fieldText(root, payer))
	b.addAlternativeAccounts(root)
	b.addFields("", root, bodyFields)
	if b.ubl {
		b.addUBLSpecificFields(root)
	}
	b.addDueDate(b.paymentTerms(root))
	b.addTaxCurrencyTotal(noBlanks(b.fieldText(root, taxCurrency)), root.All(b.pathFor(taxTotal)))
	for _, g := range tableMappings {
		b.table(g.name, b.tableRows(root, g))
	}
	b.addWithheldTaxes(root)
	b.addPaymentParts(b.withConflictingParts(root, b.standardParts(root)))
	b.applyReviewRules(standardReviewRules, root)
	b.addAttachments(root, embeddedFiles)
}

// addUBLSpecificFields adds the creditor ID and the third-party total, which UBL represents differently from CII.
func (b *builder) addUBLSpecificFields(root *markup.Node) {
	for _, id := range root.All("PayeeParty/PartyIdentification/ID", seller.ubl+"/PartyIdentification/ID") {
		if id.Attr("schemeID") == "SEPA" {
			b.add("creditor_id", doc.Identifier, id.Value())
			break
		}
	}
	if strings.Contains(b.profile, ":extension:") { // in other profiles PrepaidAmount already includes these payments
		b.add("third_party_total", doc.Money, b.total(root.All("PrepaidPayment/PaidAmount")))
	}
}

// pathFor returns the XML path of e in the invoice's syntax, UBL or CII.
func (b *builder) pathFor(e fieldMapping) string {
	if b.ubl {
		return e.ubl
	}
	return e.cii
}

// fieldText returns the text of one e-invoice field, or "" if the field is absent. e holds the field's XML paths,
// which are relative to the element n.
func (b *builder) fieldText(n *markup.Node, e fieldMapping) string {
	paths := strings.Fields(b.pathFor(e))
	if e.name == payment.FieldMeansText { // each payment means can have a name and a note
		return joinDistinctValues(n, paths)
	}
	if sep, ok := joinSeparators[e.name]; ok {
		var parts []string
		for _, k := range n.All(paths...) {
			parts = append(parts, k.Value())
		}
		return joinNonEmpty(sep, parts...)
	}
	for _, p := range paths {
		p, attr, ok := strings.Cut(p, "@")
		s := ""
		switch {
		case ok:
			s = n.First(p).Attr(attr)
		case inMoney(e.name, e.kind):
			s = b.amountInInvoiceCurrency(n.All(p))
		default:
			s = n.Str(p)
		}
		if s != "" {
			return s
		}
	}
	return ""
}

// addFields reads fields from the XML element n of an e-invoice and adds them to the result. mappings holds the
// name and XML paths of each field. prefix is put before each field's name.
func (b *builder) addFields(prefix string, n *markup.Node, mappings []fieldMapping) {
	for _, e := range mappings {
		s := b.fieldText(n, e)
		switch {
		case e.name == "order_reference" && s == "NA": // Peppol's placeholder when there is only a sales order
		case b.ubl && e.name == "account_number" && looksLikeIBAN(s): // UBL has one element for both
		case b.ubl && e.name == "trading_name" && s == b.fieldText(n, mappings[0]):
		default:
			b.add(prefix+e.name, e.kind, s)
		}
	}
}

// addParty adds the names, ID, address and tax numbers from the XML party element p. role is "seller" or "buyer".
func (b *builder) addParty(role string, p *markup.Node) {
	b.addFields(role+"_", p, partyFields)
	for _, id := range p.All("GlobalID|ID", "PartyIdentification/ID") {
		if id.Value() != "" && id.Attr("schemeID") != "SEPA" { // a SEPA ID is the creditor identifier for direct debits
			b.add(role+"_id", doc.Identifier, id.Value())
			break
		}
	}
	b.addFullAddress(role)
	for _, tax := range p.All("SpecifiedTaxRegistration/ID") {
		b.addTaxNumber(role, tax.Attr("schemeID") == "VA", tax.Value())
	}
	for _, t := range p.All("PartyTaxScheme") {
		scheme := strings.ToUpper(t.Str("TaxScheme/ID"))
		b.addTaxNumber(role, scheme == "VAT" || scheme == "VA" || scheme == "", t.Str("CompanyID"))
	}
}

// addFullAddress adds the address field of role ("seller" or "buyer"), combined from its street, postcode and
// city.
func (b *builder) addFullAddress(role string) {
	part := func(name string) string {
		if f := b.find(role + "_" + name); f != nil {
			return f.Raw
		}
		return ""
	}
	b.add(role+"_address", doc.Address, joinNonEmpty(", ", part("street"), joinNonEmpty(" ", part("postcode"), part("city"))))
}

// joinNonEmpty joins the non-empty parts with sep.
func joinNonEmpty(sep string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), sep)
}

// addTaxNumber adds raw as the VAT identifier of role ("seller" or "buyer") if isVAT is set, and otherwise as its
// tax number. Only the first of each is kept.
func (b *builder) addTaxNumber(role string, isVAT bool, raw string) {
	name, kind := role+"_tax_no", doc.Identifier
	if isVAT {
		name, kind = role+"_vat_id", doc.VATID
	}
	if b.find(name) == nil {
		b.add(name, kind, raw)
	}
}

// addAccounts adds an e-invoice's bank accounts to the result. The payee's account becomes the field iban, and the
// payer's account becomes debited_iban. A direct debit often has no payee account. Both fields then hold the
// payer's account, since that is the IBAN printed on such invoices.
func (b *builder) addAccounts(payeeAccount, payerAccount string) {
	if b.ubl && !looksLikeIBAN(payeeAccount) {
		payeeAccount = ""
	}
	b.add(payee.name, payee.kind, cmp.Or(payeeAccount, payerAccount))
	b.add(payer.name, payer.kind, payerAccount)
}

// addAlternativeAccounts records the accounts of further payment means as alternatives of the iban field.
func (b *builder) addAlternativeAccounts(root *markup.Node) {
	f := b.find(payee.name)
	if f == nil {
		return
	}
	for _, n := range root.All(b.pathFor(payee)) {
		if account := strings.ToUpper(noBlanks(n.Value())); account != f.Value && doc.ValidIBAN(account) {
			f.Alternatives = append(f.Alternatives, doc.Alternative{Value: account})
		}
	}
}

// looksLikeIBAN reports whether s starts with two capital letters and is long enough for an IBAN.
func looksLikeIBAN(s string) bool {
	s = noBlanks(s)
	return len(s) >= 15 && s[0] >= 'A' && s[0] <= 'Z' && s[1] >= 'A' && s[1] <= 'Z'
}

// amountInInvoiceCurrency picks one of several XML amount elements and returns its text. It picks the first
// element that is in the invoice's currency or states no currency. If no element qualifies, it picks the first.
func (b *builder) amountInInvoiceCurrency(amounts []*markup.Node) string {
	for _, a := range amounts {
		if c := a.Attr("currencyID"); (c == "" || strings.EqualFold(c, b.currency)) && a.Value() != "" {
			return a.Value()
		}
	}
	if len(amounts) > 0 {
		return amounts[0].Value()
	}
	return ""
}

// addTaxCurrencyTotal adds the tax currency and the tax total in that currency, if it differs from the invoice's
// currency.
func (b *builder) addTaxCurrencyTotal(currency string, amounts []*markup.Node) {
	if currency == "" || currency == b.currency {
		return
	}
	b.add(taxCurrency.name, taxCurrency.kind, currency)
	for _, a := range amounts {
		if !strings.EqualFold(a.Attr("currencyID"), currency) {
			continue
		}
		if f, ok := b.field("tax_total_in_tax_currency", doc.Money, a.Value()); ok {
			f.Currency = currency
			b.fields = append(b.fields, f)
			return
		}
	}
}

// tableRows returns the non-empty cells of each row of the table g.
func (b *builder) tableRows(root *markup.Node, g tableMapping) [][]doc.Field {
	var rows [][]doc.Field
	for _, n := range root.All(b.pathFor(fieldMapping{cii: g.cii, ubl: g.ubl})) {
		if c := n.First("TaxAmount").Attr("currencyID"); c != "" && !strings.EqualFold(c, b.currency) {
			continue // the same taxes repeated in the tax currency
		}
		var row []doc.Field
		for _, e := range g.cells {
			s := ""
			switch e.name {
			case "allowances", "charges":
				s = b.sumAllowancesOrCharges(n.All(b.pathFor(e)), e.name == "charges")
			case "kind":
				s = b.rowKind(n, e)
			case "price_quantity":
				s = omitIfOne(b.fieldText(n, e))
			default:
				s = b.fieldText(n, e)
			}
			if f, ok := b.field(e.name, e.kind, s); ok {
				row = append(row, f)
			}
		}
		rows = append(rows, row)
	}
	return rows
}

// rowKind classifies the XML element n, which is one row of an e-invoice table. It returns "allowance" for a
// discount and "charge" for a surcharge. For a line item it returns the item's status code, which shows whether
// the line merely groups other lines. e holds the XML paths of that status code.
func (b *builder) rowKind(n *markup.Node, e fieldMapping) string {
	switch {
	case strings.Contains(n.Name, "Line"):
		return strings.ToLower(b.fieldText(n, e))
	case isCharge(n):
		return "charge"
	}
	return "allowance"
}

// isCharge reports whether an allowance-or-charge element of an e-invoice is a charge (a surcharge) rather than an
// allowance (a discount).
func isCharge(n *markup.Node) bool {
	return n.Name == "SpecifiedLogisticsServiceCharge" || isTrue(n.Str("ChargeIndicator/Indicator")) || isTrue(n.Str("ChargeIndicator"))
}

// sumAllowancesOrCharges adds up the discounts or the surcharges of one e-invoice line. elements holds the line's
// XML elements of both kinds. If charges is true, the surcharges are summed; otherwise the discounts (allowances)
// are.
func (b *builder) sumAllowancesOrCharges(elements []*markup.Node, charges bool) string {
	var amounts []*markup.Node
	for _, a := range elements {
		if isCharge(a) == charges {
			amounts = append(amounts, a.First("ActualAmount|Amount"))
		}
	}
	return b.total(amounts)
}

func isTrue(s string) bool { return s == "true" || s == "1" }

// omitIfOne returns a price's base quantity, or "" if it is 1, as it nearly always is.
func omitIfOne(quantity string) string {
	if r, ok := decimal(quantity); ok && r.IsInt() && r.Num().Int64() == 1 {
		return ""
	}
	return quantity
}
