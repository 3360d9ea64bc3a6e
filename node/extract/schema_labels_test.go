package extract

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// withTotals returns toolsInvoice, whose items add up to 360, with other totals. Each line is "label|amount".
func withTotals(lines ...string) string {
	text, _, _ := strings.Cut(toolsInvoice, "                                          Subtotal")
	var rows []string
	for _, line := range lines {
		label, amount, _ := strings.Cut(line, "|")
		rows = append(rows, strings.Repeat(" ", 36)+label+strings.Repeat(" ", 29-len([]rune(label+amount)))+amount)
	}
	return text + strings.Join(rows, "\n")
}

func TestSchemaGetsTheValueBesideItsExactLabel(t *testing.T) {
	t.Parallel()
	discounted := withTotals("Subtotal|£360.00", "Discount|-£40.00", "VAT 20%|£64.00", "Total|£384.00")
	sections := strings.Replace(discounted, "Sanding discs", "                                    Subtotal              £300.00\nSanding discs", 1)
	confirmed := func(name string) statuses { return statuses{name: doc.ValueConfirmed} }
	for name, c := range map[string]schemaCase{
		"above the tax":    {toolsInvoice, "Invoice", `"subtotal":"N"`, `{"subtotal":360}`, confirmed("subtotal")},
		"above a discount": {discounted, "Invoice", `"subtotal":"N","tax":"N","total":"N"`, `{"subtotal":360,"tax":64,"total":384}`, confirmed("subtotal")},
		"above shipping": {withTotals("Sub-total:|£360.00", "Shipping|£30.00", "VAT 20%|£78.00", "Total|£468.00"), "Invoice",
			`"sub_total":"N"`, `{"sub_total":360}`, confirmed("sub_total")},
		"nested":         {discounted, "Invoice", `"totals":{"properties":{"subTotal":"N"}}`, `{"totals":{"subTotal":360}}`, confirmed("totals_sub_total")},
		"by its title":   {discounted, "Invoice", `"net":{"type":"number","title":"Subtotal"}`, `{"net":360}`, confirmed("net")},
		"beside the net": {discounted, "Invoice", `"subtotal":"N","net_total":"N"`, `{"subtotal":360,"net_total":320}`, confirmed("net_total")},
		"described as the net": {discounted, "Invoice", `"subtotal":{"type":"number","description":"Sum after discounts"}`,
			`{"subtotal":320}`, nil},
		"with sections": {sections, "Invoice", `"subtotal":"N"`, `{"subtotal":360}`, nil},
		"printed twice": {withTotals("Subtotal|£360.00", "Discount|-£40.00", "Subtotal|£320.00", "VAT 20%|£64.00", "Total|£384.00"), "Invoice",
			`"subtotal":"N"`, `{"subtotal":320}`, nil},
		"a column heading": {strings.Replace(withTotals("Discount|-£40.00", "Net total|£320.00", "VAT 20%|£64.00", "Total|£384.00"), "  Amount", "Subtotal", 1),
			"Invoice", `"subtotal":"N"`, `{"subtotal":320}`, nil},
		"in German": {withTotals("Zwischensumme|£360.00", "Rabatt|-£40.00", "Nettobetrag|£320.00", "MwSt 20%|£64.00", "Gesamtbetrag|£384.00"), "Invoice",
			`"subtotal":"N"`, `{"subtotal":360}`, confirmed("subtotal")},
		"carried forward in German": {strings.Replace(withTotals("Nettobetrag|£360.00", "MwSt 20%|£72.00", "Gesamtbetrag|£432.00"),
			"Sanding discs", "                                    Zwischensumme         £300.00\nSanding discs", 1), "Invoice", `"subtotal":"N"`, `{"subtotal":360}`, nil},
		"a total that is the net": {withTotals("Total|£360.00", "VAT 20%|£72.00", "Grand total|£432.00"), "Invoice", `"total":"N"`, `{"total":432}`, confirmed("total")},
		"one of two taxes": {withTotals("Subtotal|£360.00", "Tax|£18.00", "City tax|£3.60", "Total tax|£21.60", "Total|£381.60"), "Invoice",
			`"tax":"N"`, `{"tax":18}`, statuses{"tax": doc.ValuePrinted}},
		"a tax after its base": {withTotals("Subtotal|£360.00", "VAT   £360.00|£72.00", "Total|£432.00"), "Invoice", `"vat":"N"`, `{"vat":72}`, nil},
		"a row of totals": {withTotals("Subtotal|£360.00", "VAT 20%|£72.00") + "\nGrand total      £360.00      £72.00                      £432.00", "Invoice",
			`"grand_total":"N"`, `{"grand_total":432}`, nil},
		"a row of a tax summary": {toolsInvoice + "\n\n" + strings.Repeat(" ", 42) + "VAT               £1.00     N4     £0.00", "Invoice", `"vat":"N"`, `{"vat":72}`, nil},
		"an amount due that is paid": {withTotals("Subtotal|£360.00", "VAT 20%|£72.00", "Amount due|£432.00", "Amount paid|£432.00", "Balance due|£0.00"),
			"Invoice", `"amount_due":"N"`, `{"amount_due":0}`, nil},
		"another date": {strings.Replace(toolsInvoice, "7 Orchard Road", "7 Orchard Road                     Date: 18 March 2026", 1), "Invoice",
			`"date":"S","invoice_date":"S"`, `{"date":"18 March 2026","invoice_date":"2026-03-16"}`, nil},
		"only another date": {strings.Replace(toolsInvoice, "7 Orchard Road", "7 Orchard Road                     Date: 18 March 2026", 1), "Invoice",
			`"date":"S"`, `{"date":"2026-03-18"}`, statuses{"date": doc.ValueGuessed}},
		"a longer label": {strings.Replace(toolsInvoice, "7 Orchard Road", "7 Orchard Road                     Date shipped: 18 March 2026", 1), "Invoice",
			`"date":"S"`, `{"date":"2026-03-16"}`, confirmed("date")},
		"a vendor's number": {strings.Replace(toolsInvoice, "7 Orchard Road", "7 Orchard Road                     Vendor: 100482", 1), "Invoice",
			`"vendor":"S"`, `{"vendor":"Harrowgate Tools Ltd"}`, nil},
	} {
		t.Run(name, c.run)
	}
}

func TestSchemaDoubtsALabelWithSeveralValues(t *testing.T) {
	t.Parallel()
	const first, phone = `{"phone":"01482 555111"}`, `"phone":"S"`
	guessed, printed := statuses{"phone": doc.ValueGuessed}, statuses{"phone": doc.ValuePrinted}
	form := func(second string) string { return "Booking\n\nSupplier\nPhone: 01482 555111\n\nCustomer\n" + second }
	for name, c := range map[string]schemaCase{
		"two parties":  {form("Phone: 01482 555222"), "", phone, first, guessed},
		"side by side": {"Booking\n\nPhone: 01482 555111            Phone: 01482 555222", "", phone, first, guessed},
		"two dates": {"Booking\n\nArrival: 3 May 2026\n\nArrival: 9 May 2026", "", `"arrival":"S"`, `{"arrival":"3 May 2026"}`,
			statuses{"arrival": doc.ValueGuessed}},
		"the same value":    {form("Phone: 01482 555111"), "", phone, first, printed},
		"a longer label":    {form("Emergency phone: 01482 555222"), "", phone, first, printed},
		"a continued label": {"Booking\n\nGuide: Jo Brown\n\nGuide Ref", "", `"guide":"S"`, `{"guide":"Jo Brown"}`, statuses{"guide": doc.ValuePrinted}},
		"a pattern":         {form("Phone: 07700 900222"), "", `"phone":{"type":"string","pattern":"^01"}`, first, printed},
	} {
		t.Run(name, c.run)
	}
}

func TestSchemaGetsTheValuesOfOtherBuiltInTypes(t *testing.T) {
	t.Parallel()
	const contract = `SERVICE AGREEMENT

This Service Agreement is entered into as of January 15, 2026 by and between
Orlen Ridge Analytics, Inc. ("Provider") and Thistlemoor Foods LLC ("Client").

Provider shall analyse the sales of Client. Either party may terminate with written notice.
This Agreement is governed by the laws of the State of New York.`
	const parties = `["Orlen Ridge Analytics, Inc.","Thistlemoor Foods LLC"]`
	for name, c := range map[string]schemaCase{
		"contract": {contract, "", `"parties":{"items":"S"},"effective_date":{"type":"string","format":"date"}`,
			`{"parties":` + parties + `,"effective_date":"2026-01-15"}`, statuses{"effective_date": doc.ValueGuessed}},
		"headed like its schema": {contract, "Service agreement", `"party":{"items":"S"},"governing_law":"S"`, `{"party":` + parties + `,"governing_law":"New York"}`, nil},
		"parties as objects": {contract, "Contract", `"parties":{"items":{"properties":{"name":"S"}}}`,
			`{"parties":[{"name":"Orlen Ridge Analytics, Inc."},{"name":"Thistlemoor Foods LLC"}]}`, nil},
		"a labelled law": {contract + "\n\nGoverning law: England and Wales", "Contract", `"governing_law":"S"`, `{"governing_law":"England and Wales"}`,
			statuses{"governing_law": doc.ValuePrinted}},
		"a labelled start": {contract + "\n\nStart date: January 15, 2026", "Contract", `"start_date":{"type":"string","format":"date"}`,
			`{"start_date":"2026-01-15"}`, statuses{"start_date": doc.ValuePrinted}},
		"one of the parties": {contract, "Contract", `"party":"S"`, `{"party":"Orlen Ridge Analytics, Inc."}`, statuses{"party": doc.ValueGuessed}},
	} {
		t.Run(name, c.run)
	}
}

func TestTotalsWithoutDecimals(t *testing.T) {
	t.Parallel()
	whole := strings.NewReplacer(".00", "   ", "32.50", "32.5 ")
	for name, c := range map[string]struct {
		totals     []string
		tax, gross string
	}{
		"one tax":          {[]string{"Subtotal|360.00", "VAT 10%|36.00", "Total|396.00"}, "36.00", "396.00"},
		"without a rate":   {[]string{"Subtotal|360.00", "Tax|36.00", "Total|396.00"}, "36.00", "396.00"},
		"a discount":       {[]string{"Subtotal|360.00", "Discount|40.00", "VAT 10%|32.00", "Total|352.00"}, "32.00", "352.00"},
		"only some cents":  {[]string{"Subtotal|360.00", "VAT 8.1%|29.16", "Total|389.16"}, "29.16", "389.16"},
		"an included tax":  {[]string{"Total|360.00", "incl. VAT 20%|60.00"}, "60.00", "360.00"},
		"no sum, no cents": {[]string{"Subtotal|360.00", "VAT code|12.00", "Total|360.00"}, "", "360.00"},
	} {
		page := enlarged(whole.Replace(withTotals(c.totals...))+"\n\nCurrency: EUR", "INVOICE")
		out, err := New(Config{OCR: noOCR{}}).Answer(WordsFromPages(page), Question{Types: types.Shipped()})
		tax, gross := lookup.FieldOrZero(out.Result.Fields, "tax_total"), lookup.FieldOrZero(out.Result.Fields, "gross_total")
		if err != nil || tax.Value != c.tax || gross.Value != c.gross {
			t.Errorf("%s: tax %q and total %q, %v; want %q and %q", name, tax.Value, gross.Value, err, c.tax, c.gross)
		}
	}
	invoice := whole.Replace(withTotals("Subtotal|360.00", "VAT 10%|36.00", "Total|396.00"))
	t.Run("schema", schemaCase{invoice, "Invoice", `"tax":"N","total":"N"`, `{"tax":36,"total":396}`, statuses{"tax": doc.ValueConfirmed}}.run)
	t.Run("own label", schemaCase{"Lease\n\nRent        360\nVAT 10%      36", "Lease", `"vat":"N"`, `{"vat":36}`, nil}.run)
}
