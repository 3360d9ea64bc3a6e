package e2e_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/parquet-go/parquet-go"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/invoicetest"
	"github.com/recto-edge/recto/node/result/booking"
)

// This file compares the payment instruction in each output with that of a generated invoice.

// instruction returns the true payment instruction of v.
func (v *generatedInvoice) instruction() doc.PaymentInstruction {
	p := doc.PaymentInstruction{
		Amount: money(v.Due()), Currency: v.Supplier.Currency, DueDate: v.DueDate(), Method: doc.PayByTransfer,
		Account: v.Account(), TaxTreatment: doc.TaxStandard,
	}
	if v.Has(invoicetest.CreditNote) {
		p.Amount = "-" + p.Amount
	}
	if v.Has(invoicetest.DirectDebit) {
		p.Method = doc.PayByDirectDebit
	}
	if v.Has(invoicetest.ReverseCharge) {
		p.TaxTreatment = doc.TaxReverseCharge
	}
	return p
}

// correctInstruction adds the fields to c that make the instruction of v right.
func (v *generatedInvoice) correctInstruction(c doc.Correction) {
	want := v.instruction()
	field := "iban"
	if v.Supplier.Country == "GB" {
		field = "account_number"
	}
	for name, value := range map[string]string{field: want.Account, "due_date": want.DueDate} {
		if !isSameCell(v.shown(name), value) {
			c.Fields[name] = &value
		}
	}
	got := cmp.Or(v.record.Result.Payment, &want) // 0.13.0 has no instruction
	isAsked := slices.ContainsFunc(v.record.OpenHolds(), func(h doc.ReviewHold) bool { return h.Field == "payment_method" })
	if got.Method != want.Method || isAsked {
		c.Fields["payment_method"] = new(string(want.Method))
	}
	if got.TaxTreatment != want.TaxTreatment {
		c.Fields["tax_treatment"] = new(string(want.TaxTreatment))
	}
}

// columnsOfInstruction returns p under the column names of a CSV export. p may be nil.
func columnsOfInstruction(p *doc.PaymentInstruction) outputRow {
	p = cmp.Or(p, &doc.PaymentInstruction{})
	return outputRow{
		"payment_method": string(p.Method), "transfer_amount": p.TransferAmount(), "payment_amount": p.Amount,
		"payment_currency": p.Currency, "payment_due_date": p.DueDate, "payment_account": p.Account,
		"tax_treatment": string(p.TaxTreatment), "payment_unverified": strings.Join(p.Unverified, ", "),
	}
}

// isSameCell reports whether got is want in the notation of an output.
func isSameCell(got, want string) bool {
	const excelEpoch, day = 25569, 24 * 60 * 60
	if date, err := time.Parse(time.DateOnly, want); err == nil {
		serial := fmt.Sprint(date.Unix()/day + excelEpoch)
		return slices.Contains([]string{want, date.Format("02/01/2006"), date.Format("02012006"), serial}, got)
	}
	if doc.IsDecimal(want) {
		return got != "" && parseCents(got) == parseCents(want)
	}
	bare := strings.NewReplacer(" ", "", "-", "")
	return bare.Replace(got) == bare.Replace(want)
}

// compareCells returns an error for each cell of want that the first of rows lacks.
func compareCells(name string, rows []outputRow, want outputRow) (err error) {
	if len(rows) == 0 {
		return fmt.Errorf("%s leaves the invoice out", name)
	}
	for _, column := range slices.Sorted(maps.Keys(want)) {
		if got := rows[0][column]; !isSameCell(got, want[column]) {
			err = errors.Join(err, fmt.Errorf("%s has %s %q, want %q", name, column, got, want[column]))
		}
	}
	return err
}

// compareInstruction compares the outputs that have the whole instruction. outputs holds those that were read already.
func (p trueBookingRun) compareInstruction(v *generatedInvoice, outputs map[string][]outputRow) (faults error) {
	if v.record.Result.Payment == nil {
		return errors.New("the result has no payment instruction")
	}
	ctx, query := p.t.Context(), doc.Query{Type: doc.TypeBooked, Reference: v.Number}
	list, err := p.admin.List(ctx, query)
	p.check(err)
	outputs["the list"] = []outputRow{columnsOfInstruction(list.Documents[0].Payment)}
	outputs["the document"] = []outputRow{columnsOfInstruction(v.record.Result.Payment)}
	request := doc.Export{Format: doc.ExportParquet, Query: query}
	outputs["Parquet"], err = rowParser(parseParquetRow).read(p.admin.Export(ctx, request))
	p.check(err)
	row := outputRow{}
	p.check(json.Unmarshal([]byte(p.postgres.Query(p.t, p.database, fmt.Sprintf(`SELECT to_json(p)::text FROM (
		SELECT method AS payment_method, transfer_amount::text, amount::text AS payment_amount,
			currency AS payment_currency, due_on AS payment_due_date, account AS payment_account, tax_treatment,
			unverified::text AS payment_unverified
		FROM recto.payments WHERE document = '%s') p`, v.record.ID))), &row))
	outputs["PostgreSQL"] = []outputRow{row}
	for _, name := range slices.Sorted(maps.Keys(outputs)) {
		faults = errors.Join(faults, compareCells(name, outputs[name], columnsOfInstruction(new(v.instruction()))))
	}
	return faults
}

// compareTerms compares the rows of the named accounting output with the parts of the instruction that it can express.
func (v *generatedInvoice) compareTerms(name string, rows []outputRow) error {
	p := v.instruction()
	isDebit, isReversed := p.Method == doc.PayByDirectDebit, p.TaxTreatment == doc.TaxReverseCharge
	when := func(condition bool, text string) string { return map[bool]string{true: text}[condition] }
	remainder := when(!isDebit && v.Due() != v.Gross(), p.Amount)
	var want outputRow
	switch name {
	case "default":
		want = outputRow{
			"Amount to pay": p.TransferAmount(), "Amount collected by direct debit": when(isDebit, p.Amount),
			"Bank account": p.Account, "Currency": p.Currency, "Due date": p.DueDate,
			"Payment method": cmp.Or(when(isDebit, "Direct debit"), "Transfer"),
			"Tax treatment":  cmp.Or(when(isReversed, "Reverse charge"), "Standard"),
		}
	case "DATEV":
		want = outputRow{
			"F\xe4lligkeit": p.DueDate, "Postensperre": when(isDebit || v.Due() != v.Gross() || booking.HasOtherPayee(v.record), "1"),
			"Lastschrift": when(isDebit, p.Amount), "Zahlbetrag": strings.TrimPrefix(remainder, "-"),
			"key 94": when(isReversed, p.Amount),
		}
	case "UBL":
		transfer := when(p.Account != "", cmp.Or(when(p.Currency == "EUR", "58"), "30"))
		want = outputRow{
			"currency": p.Currency, "due date": p.DueDate, "account": p.Account,
			"means": cmp.Or(when(isDebit, "49"), transfer), "reverse charge": fmt.Sprint(isReversed),
		}
	default:
		want = outputRow{
			"Currency": p.Currency, "*DueDate": cmp.Or(p.DueDate, v.Date), "payable": remainder,
			"direct debit": when(isDebit, p.Amount), "reverse charge": fmt.Sprint(isReversed),
			map[string]string{"xero": "*ContactName", "quickbooks": "*Supplier"}[name]: v.Supplier.Name,
		}
		for _, row := range rows {
			description := row["Description"] + row["LineDescription"]
			row["reverse charge"] = fmt.Sprint(strings.Contains(description, "reverse charge"))
			for _, remark := range []string{"payable", "direct debit"} {
				_, amount, _ := strings.Cut(description, remark+" ")
				row[remark] = strings.TrimSuffix(amount, ")")
			}
		}
	}
	return compareCells(name, rows, want)
}

// parseUBLTerms returns what a UBL file states about the payment, besides its amounts.
func parseUBLTerms(file []byte) (outputRow, error) {
	var v struct {
		DueDate, DocumentCurrencyCode string

		Means      string   `xml:"PaymentMeans>PaymentMeansCode"`
		Account    string   `xml:"PaymentMeans>PayeeFinancialAccount>ID"`
		Categories []string `xml:"TaxTotal>TaxSubtotal>TaxCategory>ID"`
	}
	err := xml.Unmarshal(file, &v)
	return outputRow{
		"currency": v.DocumentCurrencyCode, "due date": v.DueDate, "means": v.Means, "account": v.Account,
		"reverse charge": fmt.Sprint(slices.Contains(v.Categories, "AE")),
	}, err
}

// parseParquetRow returns the first row of a Parquet file. It takes every integer for a date or an amount.
func parseParquetRow(file []byte) ([]outputRow, error) {
	reader, values := parquet.NewGenericReader[any](bytes.NewReader(file)), make([]parquet.Row, 1)
	if _, err := reader.ReadRows(values); err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	row := outputRow{}
	for _, v := range values[0] {
		switch name := reader.Schema().Columns()[v.Column()][0]; v.Kind() {
		case parquet.Int32:
			row[name] = time.Unix(0, 0).UTC().AddDate(0, 0, int(v.Int32())).Format(time.DateOnly)
		case parquet.Int64:
			row[name] = fmt.Sprintf("%.3f", float64(v.Int64())/1000)
		case parquet.ByteArray:
			row[name] = string(v.ByteArray())
		}
	}
	return []outputRow{row}, reader.Close()
}
