package einvoice

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/markup"
)

// invoice reads a CrossIndustryInvoice (CrossIndustryDocument in ZUGFeRD 1), or a UBL 2 Invoice or CreditNote.
func (b *builder) invoice(root *markup.Node) {
	b.currency = noBlanks(b.text(root, currency))
	if isTrue(root.Str("ExchangedDocumentContext|SpecifiedExchangedDocumentContext/TestIndicator/Indicator")) {
		b.warnings = append(b.warnings, "The e-invoice is marked as a test.")
	}
	b.entries("", root, heading)
	if b.find("type_code") == nil && root.Name == "CreditNote" {
		b.add("type_code", doc.Identifier, "381")
	}
	b.party(seller.name, root.First(b.path(seller)))
	b.party(buyer.name, root.First(b.path(buyer)))
	b.accounts(b.text(root, payee), b.text(root, payer))
	b.furtherAccounts(root)
	b.entries("", root, body)
	if b.ubl {
		b.ublAlone(root)
	}
	b.dueDate(b.terms(root))
	b.foreignTax(noBlanks(b.text(root, taxMoney)), root.All(b.path(taxTotal)))
	for _, g := range grids {
		b.table(g.name, b.rows(root, g))
	}
}

// ublAlone reads what UBL has in a way of its own.
func (b *builder) ublAlone(root *markup.Node) {
	for _, id := range root.All("PayeeParty/PartyIdentification/ID", seller.ubl+"/PartyIdentification/ID") {
		if id.Attr("schemeID") == "SEPA" {
			b.add("creditor_id", doc.Identifier, id.Value())
			break
		}
	}
	if strings.Contains(b.profile, ":extension:") { // elsewhere these are payments that PrepaidAmount has already
		b.add("third_party_total", doc.Money, b.total(root.All("PrepaidPayment/PaidAmount")))
	}
}

func (b *builder) path(e entry) string {
	if b.ubl {
		return e.ubl
	}
	return e.cii
}

// text gives what an entry says; "" for nothing.
func (b *builder) text(n *markup.Node, e entry) string {
	paths := strings.Fields(b.path(e))
	if between, ok := joined[e.name]; ok {
		var said []string
		for _, k := range n.All(paths...) {
			said = append(said, k.Value())
		}
		return joinSome(between, said...)
	}
	for _, p := range paths {
		p, attr, ok := strings.Cut(p, "@")
		s := ""
		switch {
		case ok:
			s = n.First(p).Attr(attr)
		case inMoney(e.name, e.kind):
			s = b.ours(n.All(p))
		default:
			s = n.Str(p)
		}
		if s != "" {
			return s
		}
	}
	return ""
}

// entries adds the entries that a part of the invoice has, whose names begin with who.
func (b *builder) entries(who string, n *markup.Node, es []entry) {
	for _, e := range es {
		s := b.text(n, e)
		switch {
		case e.name == "order_reference" && s == "NA": // Peppol's word for none, where there is only a sales order
		case b.ubl && e.name == "account_number" && looksIBAN(s): // UBL has one element for both
		case b.ubl && e.name == "trading_name" && s == b.text(n, es[0]):
		default:
			b.add(who+e.name, e.kind, s)
		}
	}
}

func (b *builder) party(who string, p *markup.Node) {
	b.entries(who+"_", p, partyNames)
	for _, id := range p.All("GlobalID|ID", "PartyIdentification/ID") {
		if id.Value() != "" && id.Attr("schemeID") != "SEPA" { // that one is the creditor identifier of direct debits
			b.add(who+"_id", doc.Identifier, id.Value())
			break
		}
	}
	b.address(who)
	for _, tax := range p.All("SpecifiedTaxRegistration/ID") {
		b.taxNumber(who, tax.Attr("schemeID") == "VA", tax.Value())
	}
	for _, t := range p.All("PartyTaxScheme") {
		scheme := strings.ToUpper(t.Str("TaxScheme/ID"))
		b.taxNumber(who, scheme == "VAT" || scheme == "VA" || scheme == "", t.Str("CompanyID"))
	}
}

// address adds an address as a whole.
func (b *builder) address(who string) {
	said := func(name string) string {
		if f := b.find(who + "_" + name); f != nil {
			return f.Raw
		}
		return ""
	}
	b.add(who+"_address", doc.Address, joinSome(", ", said("street"), joinSome(" ", said("postcode"), said("city"))))
}

// joinSome joins the parts that are not empty.
func joinSome(between string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), between)
}

// taxNumber adds a VAT identifier or another tax number; the first of each counts.
func (b *builder) taxNumber(who string, vat bool, raw string) {
	name, kind := who+"_tax_no", doc.Identifier
	if vat {
		name, kind = who+"_vat_id", doc.VATID
	}
	if b.find(name) == nil {
		b.add(name, kind, raw)
	}
}

// accounts adds the account that is paid to as iban, whatever else is named.
// By direct debit there often is none, and iban is the account debited, as it
// is printed on such invoices; debited_iban tells the two apart.
func (b *builder) accounts(to, from string) {
	if b.ubl && !looksIBAN(to) {
		to = ""
	}
	b.add(payee.name, payee.kind, cmp.Or(to, from))
	b.add(payer.name, payer.kind, from)
}

// furtherAccounts records the accounts of further payment means as alternatives of the iban field.
func (b *builder) furtherAccounts(root *markup.Node) {
	f := b.find(payee.name)
	if f == nil {
		return
	}
	for _, n := range root.All(b.path(payee)) {
		if account := strings.ToUpper(noBlanks(n.Value())); account != f.Value && doc.ValidIBAN(account) {
			f.Alternatives = append(f.Alternatives, doc.Alternative{Value: account})
		}
	}
}

// looksIBAN says whether an account number starts as an IBAN does.
func looksIBAN(s string) bool {
	s = noBlanks(s)
	return len(s) >= 15 && s[0] >= 'A' && s[0] <= 'Z' && s[1] >= 'A' && s[1] <= 'Z'
}

// ours picks the amount in the invoice's own currency. An amount that names
// no currency is in that one; a foreign one is better than none.
func (b *builder) ours(amounts []*markup.Node) string {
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

// foreignTax adds the tax total in the currency that taxes are declared in,
// when that differs from the invoice's.
func (b *builder) foreignTax(currency string, amounts []*markup.Node) {
	if currency == "" || currency == b.currency {
		return
	}
	b.add(taxMoney.name, taxMoney.kind, currency)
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

// rows reads a table: for each row the cells that hold something.
func (b *builder) rows(root *markup.Node, g grid) [][]doc.Field {
	var rows [][]doc.Field
	for _, n := range root.All(b.path(entry{cii: g.cii, ubl: g.ubl})) {
		if c := n.First("TaxAmount").Attr("currencyID"); c != "" && !strings.EqualFold(c, b.currency) {
			continue // the same taxes again, in the currency they are declared in
		}
		var row []doc.Field
		for _, e := range g.cells {
			s := ""
			switch e.name {
			case "allowances", "charges":
				s = b.adjusted(n.All(b.path(e)), e.name == "charges")
			case "kind":
				s = b.kindOf(n, e)
			case "price_quantity":
				s = notOne(b.text(n, e))
			default:
				s = b.text(n, e)
			}
			if f, ok := b.field(e.name, e.kind, s); ok {
				row = append(row, f)
			}
		}
		rows = append(rows, row)
	}
	return rows
}

// kindOf says what a row is: an allowance or a charge, or of a line whether it only groups others.
func (b *builder) kindOf(n *markup.Node, e entry) string {
	switch {
	case strings.Contains(n.Name, "Line"):
		return strings.ToLower(b.text(n, e))
	case isCharge(n):
		return "charge"
	}
	return "allowance"
}

func isCharge(n *markup.Node) bool {
	return n.Name == "SpecifiedLogisticsServiceCharge" || isTrue(n.Str("ChargeIndicator/Indicator")) || isTrue(n.Str("ChargeIndicator"))
}

// adjusted sums the allowances or the charges of one line.
func (b *builder) adjusted(all []*markup.Node, charges bool) string {
	var amounts []*markup.Node
	for _, a := range all {
		if isCharge(a) == charges {
			amounts = append(amounts, a.First("ActualAmount|Amount"))
		}
	}
	return b.total(amounts)
}

func isTrue(s string) bool { return s == "true" || s == "1" }

// notOne hides the quantity a price is for when that is one, as it nearly always is.
func notOne(quantity string) string {
	if r, ok := decimal(quantity); ok && r.IsInt() && r.Num().Int64() == 1 {
		return ""
	}
	return quantity
}
