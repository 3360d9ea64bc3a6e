package export

import (
	"bytes"
	"encoding/csv"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestInvoiceExportExplainsWithholding(t *testing.T) {
	t.Parallel()
	typ := doc.Type{Name: "invoice", Fields: []doc.FieldSpec{
		{Name: "type_code", Type: doc.Identifier}, {Name: "gross_total", Type: doc.Money}, {Name: "previous_balance", Type: doc.Money},
		{Name: "due_total", Type: doc.Money},
	}}
	r := bill(0)
	r.Result = &doc.Result{Type: "invoice", Fields: []doc.Field{{Name: "invoice_series", Value: "A"}, {Name: "account_number", Value: "12-34-56 11112222", Accepted: true}}}
	for name, value := range map[string]string{
		"net_total": "1200.00", "tax_total": "264.00", "gross_total": "1224.00",
		"withholding_total": "240.00", "gross_adjustment": "-240.00", "gross_withholding": "240.00", "previous_balance": "80.00",
	} {
		r.Result.Fields = append(r.Result.Fields, doc.Field{Name: name, Value: value, Accepted: true})
	}
	rows, err := csv.NewReader(bytes.NewReader(write(t, shelf{r}, doc.Export{Format: doc.ExportCSV}, typ))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range [][]string{
		{"signed_gross", "in_doubt", "withholding_total", "split_payment_total", "gross_adjustment", "due_adjustment", "invoice_series", "account_number", "previous_balance"},
		{"1464.00", "invoice_series", "240.00", "", "-240.00", "", "A", "12-34-56 11112222", "80.00"},
	} {
		if got := rows[i][slices.Index(rows[0], methodBasisColumn.name)-len(paymentColumns)-len(VerdictLists)-len(want):][:len(want)]; !slices.Equal(got, want) {
			t.Errorf("row %d ends with %q, want %q", i, got, want)
		}
	}
}

func TestAddedStatementColumnsComeLast(t *testing.T) {
	t.Parallel()
	typ := doc.Type{Name: "bank_statement", Fields: []doc.FieldSpec{
		{Name: "currency", Type: doc.Currency}, {Name: "account_number", Type: doc.Identifier}, {Name: "period_end", Type: doc.Date},
	}}
	r := bill(0)
	r.Result = &doc.Result{Type: typ.Name, Fields: []doc.Field{
		{Name: "account_number", Value: "4411", Accepted: true}, {Name: "period_end", Value: "2026-03-31", Accepted: true},
	}}
	rows, err := csv.NewReader(bytes.NewReader(write(t, shelf{r}, doc.Export{Format: doc.ExportCSV}, typ))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range [][]string{{"in_doubt", "account_number", "period_end"}, {"", "4411", "2026-03-31"}} {
		if got := rows[i][slices.Index(rows[0], "data_problems")-len(want):][:len(want)]; !slices.Equal(got, want) {
			t.Errorf("row %d ends with %q, want %q", i, got, want)
		}
	}
}
