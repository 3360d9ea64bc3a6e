package einvoice

import (
	"fmt"
	"slices"
	"strings"

	"golang.org/x/text/language"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/read/markup"
)

// nationalFormats are the formats besides UBL and CII that ParseFile reads.
var nationalFormats = []*format{&ksef, &fatturaPA, &facturae, &ebInterface, &cfdi, &nfe}

// format is the mapping table of a national e-invoice format.
type format struct {
	name       string
	namespaces []string // a file has this format if the namespace of its root contains one of these
	roots      string   // names of the root element of an invoice, separated by "|"
	// wrapper names an optional child of the root that holds the invoice. Its children count as children of the root.
	wrapper string
	// invoices is the path of the element that occurs once for each invoice, if the format allows several.
	invoices string
	// lot is the path of the elements that Split separates. It is empty if the format has one invoice per file.
	lot string

	typeCodes []typeRule // the first matching rule applies; a file that matches none is not an invoice
	reviewIf  []reviewRule
	// variant returns the mapping that applies to the file whose root is n. It is nil if the format has only one.
	variant func(f *format, n *markup.Node) *format

	seller, buyer string // paths of the parties
	party         queries
	fields        queries // without net_total or tax_total, these are the sums of the tax rows
	taxes, lines  []rowMapping
	attachments   []attachmentMapping

	// payment returns the payment parts of the file whose root is n. It may add the fields that no query can express.
	payment func(b *builder, n *markup.Node) []payment.Part
	// dueDates returns the due dates, one for each instalment. It is nil if the format has none.
	dueDates func(n *markup.Node) []string
	// notes are the paths of the free texts, which become the lines of the field notes.
	notes []string
	// taxCurrency is the currency of the field tax_total_in_tax_currency.
	taxCurrency string

	// withheld are the taxes that the buyer pays to the state instead of the seller. The total or the amount due may deduct them.
	withheld []query
	// grossAdjustments are other signed amounts that the total may include besides net and tax. dueAdjustments are other
	// signed amounts by which the amount due may differ from the total, besides prepayments and rounding.
	grossAdjustments, dueAdjustments []query
	// grossPercent is a signed percentage of net plus tax that the total may include, such as a discount.
	grossPercent query
	// roundsTotals means that a total may be off by one cent, because net and tax may be derived from gross prices.
	roundsTotals bool

	codes         map[string]map[string]string // by field name, replacements for the format's own codes
	fractionRates bool                         // a tax rate of 16 % is written as 0.16
}

// queries maps the names of fields or cells to their queries.
type queries map[string]query

// typeRule assigns a document type code (UNTDID 1001) to files in which path matches.
type typeRule struct{ path, code string }

// byDifference is the code of a typeRule for corrections that state only the difference from the corrected invoice.
// Such a correction replaces nothing: it is a credit note if its total is negative, and otherwise a debit note.
const byDifference = "difference"

// rowMapping maps each element at path to a table row.
type rowMapping struct {
	path  string
	cells queries
}

// fieldType is the type of a field or cell that national formats provide.
type fieldType struct {
	name string
	kind doc.FieldType
}

// The fields and cells that a format may map, in the order of the result.
var (
	nationalHeader = []fieldType{
		{"invoice_number", doc.Identifier}, {"invoice_series", doc.Identifier}, {"fiscal_id", doc.Identifier},
		{"invoice_date", doc.Date}, {"currency", doc.Currency},
	}
	nationalParty = []fieldType{
		{"name", doc.Name}, {"vat_id", doc.VATID}, {"tax_no", doc.Identifier}, {"street", doc.Text}, {"postcode", doc.Text},
		{"city", doc.Text}, {"country", doc.Country}, {"phone", doc.Phone}, {"email", doc.Email},
	}
	nationalBody = []fieldType{
		{"order_reference", doc.Text}, {"preceding_invoice", doc.Identifier}, {"preceding_invoice_date", doc.Date},
		{"delivery_date", doc.Date}, {"period_start", doc.Date}, {"period_end", doc.Date}, {"payee_name", doc.Name},
		{"payment_reference", doc.Text}, {"payment_terms", doc.Text}, {"bic", doc.Identifier}, {"exchange_rate", doc.Number},
		{"cash_discount_date", doc.Date}, {"cash_discount_percent", doc.Percent}, {"cash_discount_amount", doc.Money},
		{"line_total", doc.Money}, {"allowance_total", doc.Money}, {"charge_total", doc.Money}, {"net_total", doc.Money},
		{"tax_total", doc.Money}, {"included_tax_total", doc.Money}, {"withholding_total", doc.Money}, {"split_payment_total", doc.Money},
		{"stamp_duty", doc.Money}, {"gross_total", doc.Money}, {"prepaid_total", doc.Money}, {"paid_total", doc.Money},
		{"rounding", doc.Money}, {"due_total", doc.Money}, {"overpaid_total", doc.Money},
		{"payment_means_text", doc.Text}, {"payment_schedule", doc.Identifier},
	}
	nationalTax = []fieldType{
		{"rate", doc.Percent}, {"basis", doc.Money}, {"amount", doc.Money}, {"category", doc.Identifier},
		{"tax_type", doc.Identifier}, {"exemption_reason", doc.Text},
	}
	nationalLine = []fieldType{
		{"pos", doc.Text}, {"article_no", doc.Text}, {"description", doc.Text}, {"quantity", doc.Number}, {"unit", doc.Text},
		{"unit_price", doc.Number}, {"gross_unit_price", doc.Number}, {"price_quantity", doc.Number}, {"discount_percent", doc.Percent},
		{"unit_discount", doc.Number}, {"tax_rate", doc.Percent}, {"line_total", doc.Money}, {"gross_line_total", doc.Money},
		{"allowances", doc.Money}, {"charges", doc.Money}, {"note", doc.Text},
	}
)

// findNationalFormat returns the national format whose namespace root has, or nil.
func findNationalFormat(root *markup.Node) *format {
	for _, f := range nationalFormats {
		if slices.ContainsFunc(f.namespaces, func(s string) bool { return strings.Contains(root.Space, s) }) {
			return f
		}
	}
	return nil
}

// findTypeCode returns the document type code of the file whose root is n. It fails unless the file holds exactly
// one invoice.
func (f *format) findTypeCode(n *markup.Node) (string, error) {
	if slices.Contains(strings.Split(f.roots, "|"), n.Name) {
		if count := len(selectNodes(n, f.invoices)); count > 1 {
			return "", doc.Unreadable(doc.DetailUnsupported, fmt.Sprintf("This %s file holds %d invoices, and cannot be read as one document. Submit it with splitting allowed, or ask the sender for separate files.", f.name, count), nil)
		}
		for _, rule := range f.typeCodes {
			if len(selectNodes(n, rule.path)) > 0 {
				return rule.code, nil
			}
		}
	}
	return "", doc.Unreadable(doc.DetailUnsupported, fmt.Sprintf("This %s file is not an invoice that Recto reads: it may be a payment receipt, a payslip, a status message or an unsupported variant. Send the invoice itself, as XML or PDF.", f.name), nil)
}

// parseNational adds the fields of an invoice in the national format f.
func (b *builder) parseNational(f *format, n *markup.Node) error {
	for _, wrapper := range n.All(f.wrapper) {
		n.Kids = append(n.Kids, wrapper.Kids...)
	}
	code, err := f.findTypeCode(n)
	if err != nil {
		return err
	}
	if f.variant != nil {
		f = f.variant(f, n)
	}
	b.profile, b.currency = n.Space, noBlanks(f.fields["currency"].evaluate(n))
	if code == byDifference {
		code = "383"
		if total, ok := decimal(f.fields["gross_total"].evaluate(n)); ok && total.Sign() < 0 {
			code = "381"
		}
	}
	b.fields = b.mapFields(f, n, "", nationalHeader, f.fields)
	b.add("type_code", doc.Identifier, code)
	for _, party := range [][2]string{{"seller", f.seller}, {"buyer", f.buyer}} {
		b.fields = append(b.fields, b.mapFields(f, n.First(party[1]), party[0]+"_", nationalParty, f.party)...)
		b.addFullAddress(party[0])
	}
	b.addNationalAccounts(n, f.fields["iban"])
	b.fields = append(b.fields, b.mapFields(f, n, "", nationalBody, f.fields)...)
	for _, path := range f.notes {
		b.addLines("notes", selectValues(n, path)...)
	}
	parts := f.payment(b, n)
	b.addNationalTaxes(b.mapRows(f, n, nationalTax, f.taxes))
	b.addTaxInLocalCurrency(f, n)
	b.addAdjustments(b.nationalAdjustments(f, n))
	b.addNationalDueDate(f, n)
	b.table("line_items", b.mapRows(f, n, nationalLine, f.lines))
	b.addPaymentParts(parts)
	b.applyReviewRules(f.reviewIf, n)
	b.addAttachments(n, f.attachments)
	return nil
}

// mapFields evaluates the queries relative to n, and returns the fields that have a value.
func (b *builder) mapFields(f *format, n *markup.Node, prefix string, types []fieldType, mapping queries) []doc.Field {
	var out []doc.Field
	for _, t := range types {
		s := mapping[t.name].evaluate(n)
		if replacement, ok := f.codes[t.name][s]; ok {
			s = replacement
		}
		field, ok := b.field(prefix+t.name, t.kind, s)
		if !ok {
			continue
		}
		switch {
		case t.kind == doc.Country && len(s) == 3: // ISO 3166-1 alpha-3
			if region, err := language.ParseRegion(s); err == nil {
				field.Value = region.String()
			}
		case t.kind == doc.Percent && f.fractionRates:
			if r, ok := decimal(s); ok {
				field.Value, _ = canonical(doc.Percent, formatDecimal(mul(r, hundred)), 0)
			}
		}
		out = append(out, field)
	}
	return out
}

// mapRows returns the rows of a table.
func (b *builder) mapRows(f *format, n *markup.Node, types []fieldType, mappings []rowMapping) [][]doc.Field {
	var rows [][]doc.Field
	for _, m := range mappings {
		for _, k := range selectNodes(n, m.path) {
			rows = append(rows, b.mapFields(f, k, "", types, m.cells))
		}
	}
	return rows
}

// addNationalAccounts adds the first account that the paths in q select as iban or account_number, and further
// valid IBANs as its alternatives.
func (b *builder) addNationalAccounts(n *markup.Node, q query) {
	seen := map[string]bool{}
	for path := range strings.FieldsSeq(string(q)) {
		for _, account := range selectValues(n, path) {
			account = b.completeAccount(account)
			switch first := b.find("iban"); {
			case seen[account]:
			case first == nil && looksLikeIBAN(account):
				b.add("iban", doc.IBAN, account)
			case doc.ValidIBAN(account) && first != nil:
				first.Alternatives = append(first.Alternatives, doc.Alternative{Value: account})
			case b.find("account_number") == nil:
				b.add("account_number", doc.Text, account)
			}
			seen[account] = true
		}
	}
}

// addNationalTaxes adds the tax table. It computes the tax amounts and totals that the file does not state.
func (b *builder) addNationalTaxes(rows [][]doc.Field) {
	if len(rows) == 0 {
		return
	}
	for i, row := range rows {
		if amount := div(mul(cellValue(row, "basis"), cellValue(row, "rate")), hundred); amount != nil && cellOf(row, "amount") == nil {
			if f, ok := b.field("amount", doc.Money, amount.FloatString(b.places())); ok {
				rows[i] = append(row, f)
			}
		}
	}
	for _, total := range [][2]string{{"net_total", "basis"}, {"tax_total", "amount"}} {
		if sum := columnSum(rows, total[1], false); sum != nil && b.find(total[0]) == nil {
			b.add(total[0], doc.Money, sum.FloatString(b.places()))
		}
	}
	b.table("taxes", rows)
}

// addTaxInLocalCurrency adds the tax total that an invoice in a foreign currency also states in the format's currency.
func (b *builder) addTaxInLocalCurrency(f *format, n *markup.Node) {
	field, ok := b.field("tax_total_in_tax_currency", doc.Money, f.fields["tax_total_in_tax_currency"].evaluate(n))
	if ok && b.currency != f.taxCurrency {
		b.add(taxCurrency.name, taxCurrency.kind, f.taxCurrency)
		field.Currency = f.taxCurrency
		b.fields = append(b.fields, field)
	}
}
