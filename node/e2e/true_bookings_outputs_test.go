package e2e_test

import (
	"encoding/xml"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/invoicetest"
	"github.com/recto-edge/recto/node/result/booking"
)

// This file compares the outputs of a generated invoice with its true booking.

func absCents(text string) int { return max(parseCents(text), -parseCents(text)) }

// fieldAmounts returns the right values of the fields of v in cents, the best first. 0 also stands for no value. The
// net total includes untaxed charges, and the total may be the one before or after deductions.
func (v *generatedInvoice) fieldAmounts() map[string][]int {
	net, tax := v.NetAndTax()
	of := v.Amounts
	right := map[string][]int{
		"net_total": {net + of[invoicetest.ChargeAfterTax]}, "tax_total": {tax}, "due_total": {v.Due()},
		"gross_total":   {v.Gross(), v.Gross() - of[invoicetest.Withholding], v.Due() + of[invoicetest.Payment]},
		"prepaid_total": {of[invoicetest.Payment]}, "withholding_total": {of[invoicetest.Withholding]},
		"retention_total": {of[invoicetest.Retention]}, "credit_total": {of[invoicetest.Credit]},
		"discount_after_tax": {of[invoicetest.DiscountAfterTax]}, "previous_balance": {0},
	}
	if net == v.Gross() {
		right["net_total"] = append(right["net_total"], 0)
	}
	if v.Due() == v.Gross() {
		right["due_total"] = append(right["due_total"], 0)
	}
	return right
}

// isRight reports whether a field's value is one of the right amounts. Those of a credit note may have either sign.
func (v *generatedInvoice) isRight(value string, right []int) bool {
	return slices.Contains(right, parseCents(value)) || v.Has(invoicetest.CreditNote) && slices.Contains(right, absCents(value))
}

// compareOutputs returns an error for each output that differs from the booking of v, which has finished.
func (p trueBookingRun) compareOutputs(v *generatedInvoice) error {
	faults := []error{p.compareFields(v)}
	if got := v.record.Result.Facts().Currency; got != v.Supplier.Currency {
		faults = append(faults, fmt.Errorf("the currency is %q, want %s", got, v.Supplier.Currency))
	}
	for _, o := range p.accountingOutputs(v) {
		for column := range o.want {
			if v.Has(invoicetest.CreditNote) {
				o.want[column] *= -1
			}
		}
		switch rows, err := o.read(); {
		case o.cannotExpress && (doc.CodeOf(err) == doc.Invalid || doc.CodeOf(err) == doc.Conflict):
			p.effective["refused by "+o.name]++
		case err != nil:
			faults = append(faults, fmt.Errorf("%s fails: %w", o.name, err))
		default:
			p.effective["compared in "+o.name]++
			faults = append(faults, o.compare(rows), v.compareTerms(o.name, rows))
		}
	}
	return errors.Join(faults...)
}

// compareFields compares the outputs that have the fields of v.
func (p trueBookingRun) compareFields(v *generatedInvoice) (faults error) {
	export := func(parse rowParser, format doc.ExportFormat) []outputRow {
		query := doc.Query{Type: doc.TypeBooked, Reference: v.Number}
		rows, err := parse.read(p.admin.Export(p.t.Context(), doc.Export{Format: format, Query: query}))
		p.check(err)
		return rows
	}
	inPostgres := []string{"net_total", "tax_total", "gross_total", "prepaid_total", "due_total"}
	wrong := map[string][]string{} // the outputs, by fault
	outputs := map[string][]outputRow{
		"CSV": export(parseCSV, doc.ExportCSV), "Excel": export(parseSheet, doc.ExportXLSX),
		"JSON Lines": export(parseJSONLine, doc.ExportLines),
		"webhook":    p.readWebhook(v.record), "PostgreSQL": p.readPostgres(v.record),
	}
	for name, rows := range outputs {
		if len(rows) != 1 {
			return fmt.Errorf("%s has %d rows, want 1", name, len(rows))
		}
		for field, right := range v.fieldAmounts() {
			if got := rows[0][field]; !v.isRight(got, right) && (name != "PostgreSQL" || slices.Contains(inPostgres, field)) {
				fault := fmt.Sprintf("%s is %.2f, want %s", field, float64(parseCents(got))/100, money(right[0]))
				wrong[fault] = append(wrong[fault], name)
			}
		}
	}
	for _, fault := range slices.Sorted(maps.Keys(wrong)) {
		faults = errors.Join(faults, fmt.Errorf("%s, in %s", fault, strings.Join(wrong[fault], ", ")))
	}
	return errors.Join(faults, p.compareInstruction(v, outputs))
}

// accountingOutput is an output whose amounts are negative for a credit note.
type accountingOutput struct {
	output
	// cannotExpress reports that the manual lets the format refuse the invoice, with an error.
	cannotExpress bool
}

func (p trueBookingRun) accountingOutputs(v *generatedInvoice) []accountingOutput {
	ctx, request := p.t.Context(), doc.Export{Query: doc.Query{Type: doc.TypeBooked, Reference: v.Number}}
	template := func(parse rowParser, name string, want map[string]int) output {
		return output{name: name, want: want, read: func() ([]outputRow, error) {
			selection := request
			if name != "default" && v.instruction().Method != doc.PayByTransfer {
				selection.Bills = doc.BillsSettled
			} else if name != "default" && (v.Due() != v.Gross() || booking.HasOtherPayee(v.record)) {
				selection.Bills = doc.BillsManual
			}
			return parse.read(p.admin.ExportWithTemplate(ctx, selection, name, false))
		}}
	}
	_, tax := v.NetAndTax()
	gross := v.Gross()
	settings := doc.Datev{
		Consultant: 1001, Client: 1, Year: "2026-01-01", Expense: "4930",
		Keys:    map[string]string{"19": "9", "7": "8", "foreign": "40", "foreign_untaxed": "40", "AE": "94"},
		Vendors: []doc.DatevVendor{{Name: v.Supplier.Name, TaxID: v.Supplier.VATID, Account: "70001"}},
	}
	datev := output{name: "DATEV", want: map[string]int{"total": gross, "key 9": 0, "key 8": 0}}
	datev.read = func() ([]outputRow, error) {
		return rowParser(parseDatevByKey).read(p.admin.Datev(ctx, request, settings))
	}
	ubl := output{name: "UBL", want: map[string]int{
		"TaxExclusiveAmount": gross - tax, "TaxInclusiveAmount": gross, "PrepaidAmount": gross - v.Due(),
		"PayableRoundingAmount": 0, "PayableAmount": v.Due(), "net at 0": v.Untaxed(),
	}}
	ubl.read = func() ([]outputRow, error) { return rowParser(parseUBLByRate).read(p.admin.UBL(ctx, v.record.ID)) }
	for _, t := range v.Taxes {
		ubl.want[fmt.Sprint("net at ", t.Rate)] += t.Net
		ubl.want[fmt.Sprint("tax at ", t.Rate)] = t.Tax
		if key, ok := map[int]string{19: "key 9", 7: "key 8"}[t.Rate]; ok {
			datev.want[key] = t.Net + t.Tax
		}
	}
	// The default template has the field gross_total, which compareFields has checked.
	sheet := map[string]int{"Tax total": tax, "Gross total": absCents(v.shown("gross_total"))}
	return []accountingOutput{
		{template(parseSheet, "default", sheet), false},
		{template(parseXeroLines, "xero", map[string]int{"net": gross - tax, "TaxAmount": tax}), false},
		{
			template(parseCSV, "quickbooks", map[string]int{"*LineAmount": gross, "LineTaxAmount": tax}),
			v.Has(invoicetest.CreditNote),
		},
		{datev, v.Supplier.Country != "DE"},
		{ubl, v.Has(invoicetest.Retention)},
	}
}

// parseXeroLines adds the column "net" to each line of a bill.
func parseXeroLines(file []byte) ([]outputRow, error) {
	rows, err := parseCSV(file)
	for _, row := range rows {
		row["net"] = fmt.Sprint(float64(parseCents(row["*Quantity"])*parseCents(row["*UnitAmount"])) / 10000)
	}
	return rows, err
}

// parseDatevByKey adds the signed amount to each row, in the column "total" and in that of its tax key, and a column
// for each entry of its document information.
func parseDatevByKey(file []byte) ([]outputRow, error) {
	rows, err := parseDatev(file)
	for _, row := range rows {
		amount := row["Umsatz (ohne Soll/Haben-Kz)"]
		if row["Soll/Haben-Kennzeichen"] == "S" {
			amount = "-" + amount
		}
		row["total"], row["key "+row["BU-Schl\xfcssel"]] = amount, amount
		for n := 2; n <= 8; n++ {
			row[row[fmt.Sprint("Beleginfo - Art ", n)]] = row[fmt.Sprint("Beleginfo - Inhalt ", n)]
		}
	}
	return rows, err
}

// parseUBLByRate returns the totals with the payment terms, and a row for each tax rate.
// The amounts of a credit note are negated.
func parseUBLByRate(file []byte) ([]outputRow, error) {
	var invoice struct {
		XMLName xml.Name
		Taxes   []struct {
			Net  string  `xml:"TaxableAmount"`
			Tax  string  `xml:"TaxAmount"`
			Rate float64 `xml:"TaxCategory>Percent"`
		} `xml:"TaxTotal>TaxSubtotal"`
	}
	rows, err := parseUBLTotals(file)
	err = errors.Join(err, xml.Unmarshal(file, &invoice))
	for _, t := range invoice.Taxes {
		rate := strconv.FormatFloat(t.Rate, 'f', -1, 64)
		rows = append(rows, outputRow{"net at " + rate: t.Net, "tax at " + rate: t.Tax})
	}
	for _, row := range rows {
		for column, amount := range row {
			if invoice.XMLName.Local == "CreditNote" {
				row[column] = strings.TrimPrefix("-"+amount, "--")
			}
		}
	}
	terms, termsErr := parseUBLTerms(file)
	maps.Copy(rows[0], terms)
	return rows, errors.Join(err, termsErr)
}
