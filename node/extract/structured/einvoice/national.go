package einvoice

import (
	"cmp"
	"fmt"
	"math/big"
	"slices"
	"strings"

	"golang.org/x/text/language"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/markup"
)

// nationalFormats are the formats besides UBL and CII that Parse reads.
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
	testIf    string // path that matches in a test document

	seller, buyer string // paths of the parties
	party         queries
	fields        queries // without net_total or tax_total, these are the sums of the tax rows
	taxes, lines  []rowMapping
	attachments   []attachmentMapping

	// grossAdjustments are signed amounts that the total may include besides net and tax. dueAdjustments are signed
	// amounts by which the amount due may differ from the total, besides prepayments and rounding.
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

// reviewRule sends files in which path matches to review. marker names the matching code in the warning.
type reviewRule struct{ path, marker string }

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
		{"delivery_date", doc.Date}, {"period_start", doc.Date}, {"period_end", doc.Date}, {"due_date", doc.Date},
		{"payment_reference", doc.Text}, {"payment_terms", doc.Text}, {"bic", doc.Identifier},
		{"line_total", doc.Money}, {"allowance_total", doc.Money}, {"charge_total", doc.Money}, {"net_total", doc.Money},
		{"tax_total", doc.Money}, {"included_tax_total", doc.Money}, {"withholding_total", doc.Money}, {"stamp_duty", doc.Money},
		{"gross_total", doc.Money}, {"prepaid_total", doc.Money}, {"paid_total", doc.Money}, {"rounding", doc.Money},
		{"due_total", doc.Money}, {"notes", doc.Text},
	}
	nationalTax = []fieldType{
		{"rate", doc.Percent}, {"basis", doc.Money}, {"amount", doc.Money}, {"category", doc.Identifier},
		{"tax_type", doc.Identifier}, {"exemption_reason", doc.Text},
	}
	nationalLine = []fieldType{
		{"pos", doc.Text}, {"article_no", doc.Text}, {"description", doc.Text}, {"quantity", doc.Number}, {"unit", doc.Text},
		{"unit_price", doc.Number}, {"gross_unit_price", doc.Number}, {"price_quantity", doc.Number}, {"discount_percent", doc.Percent},
		{"unit_discount", doc.Number}, {"tax_rate", doc.Percent}, {"line_total", doc.Money}, {"gross_line_total", doc.Money},
		{"allowances", doc.Money}, {"charges", doc.Money},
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
	b.addNationalTaxes(b.mapRows(f, n, nationalTax, f.taxes))
	b.addAdjustments(f, n)
	b.table("line_items", b.mapRows(f, n, nationalLine, f.lines))
	b.applyReviewRules(f, n)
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
	country := ""
	if f := b.find("seller_country"); f != nil {
		country = f.Value
	}
	seen := map[string]bool{}
	for path := range strings.FieldsSeq(string(q)) {
		for _, account := range selectValues(n, path) {
			account = noBlanks(account)
			if doc.ValidIBAN(country + account) { // a Polish account number is the IBAN without its country code
				account = country + account
			}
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

// addAdjustments adds the fields that explain why the total differs from net plus tax, and the amount due from the
// total.
func (b *builder) addAdjustments(f *format, n *markup.Node) {
	evaluate := func(queries ...query) (out []*big.Rat) {
		for _, q := range queries {
			if amount, ok := decimal(q.evaluate(n)); ok {
				out = append(out, amount)
			}
		}
		return out
	}
	netAndTax, stated := add(b.amount("net_total"), b.amount("tax_total")), evaluate(f.grossAdjustments...)
	if percent := evaluate(f.grossPercent); len(percent) > 0 && netAndTax != nil {
		stated = append(stated, div(mul(netAndTax, percent[0]), hundred))
	}
	b.addAdjustment(f, "gross_adjustment", stated, add(b.amount("gross_total"), neg(netAndTax)))
	b.addAdjustment(f, "due_adjustment", evaluate(f.dueAdjustments...),
		add(b.amount("due_total"), neg(b.amount("gross_total")), cmp.Or(b.amount("prepaid_total"), zero), neg(cmp.Or(b.amount("rounding"), zero))))
}

// addAdjustment adds the field name with the value difference, if some of the stated amounts add up to that
// difference. Every combination is tried, because issuers disagree on whether a total includes amounts such as
// stamp duty. An unexplained difference adds no field, so the sum check fails.
func (b *builder) addAdjustment(f *format, name string, stated []*big.Rat, difference *big.Rat) {
	if difference == nil || difference.Sign() == 0 {
		return
	}
	sums := []*big.Rat{zero}
	if cent := big.NewRat(1, 100); f.roundsTotals {
		sums = append(sums, cent, neg(cent))
	}
	for _, amount := range stated {
		for _, sum := range slices.Clone(sums) {
			sums = append(sums, add(sum, amount))
		}
	}
	want := difference.FloatString(b.places())
	if slices.ContainsFunc(sums, func(sum *big.Rat) bool { return sum.FloatString(b.places()) == want }) {
		b.add(name, doc.Money, want)
	}
}

// applyReviewRules warns of test documents, and of documents that may not be payable. The latter are sent to
// review by lowering the confidence of the invoice number, which automatic approval requires.
func (b *builder) applyReviewRules(f *format, n *markup.Node) {
	if f.testIf != "" && len(selectNodes(n, f.testIf)) > 0 {
		b.warnings = append(b.warnings, testWarning)
	}
	for _, rule := range f.reviewIf {
		if len(selectNodes(n, rule.path)) == 0 {
			continue
		}
		b.warnings = append(b.warnings, fmt.Sprintf("The e-invoice is marked as a copy or a special document (%s). Check whether it is to be booked.", rule.marker))
		if number := b.find("invoice_number"); number != nil {
			number.Confidence = ambiguousConfidence
		}
	}
}
