package recheck

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

// parseFields returns the specs and the fields for a text such as "tax=20 total=120".
func parseFields(text string) (specs []doc.FieldSpec, fields []doc.Field) {
	for pair := range strings.FieldsSeq(text) {
		name, v, _ := strings.Cut(pair, "=")
		specs = append(specs, doc.FieldSpec{Name: name, Pointer: "/" + name, Type: doc.Text})
		fields = append(fields, doc.Field{Name: name, Type: doc.Text, Value: v})
	}
	return specs, fields
}

func TestApply_Invoice(t *testing.T) {
	t.Parallel()
	rate, amount := doc.NewWarning(doc.WarnTaxRateMismatch, "25.00", "20 %"), doc.NewWarning(doc.WarnAmountNotPrinted, "125.00")
	seller := doc.NewWarning(doc.WarnSellerNotPrinted, "Orvenna")
	own := doc.Field{Name: "total", Value: "125.00", Currency: "GBP"}
	accept.RecordValue(&own, accept.ReadByBuiltIn, own.Value, 0)
	for _, c := range []struct {
		warning doc.Warning
		values  string
		stays   bool
	}{
		{rate, "subtotal=100 tax=25 tax_rate=20", true},
		{rate, "subtotal=100 tax=25 tax_rate=", true},
		{rate, "subtotal=100 tax=20 tax_rate=20", false},
		{rate, "subtotal=100 tax=25", false},
		{amount, "total=125", true},
		{amount, "total=-125", true},
		{amount, "total=£125", true},
		{amount, "total=1125", false},
		{seller, "vendor=ORVENNA", true},
		{seller, "vendor=Harlow", false},
		{doc.NewWarning(doc.WarnPaymentUnconfirmed, "125.00"), "total=1125", true},
	} {
		specs, fields := parseFields(c.values)
		res := doc.Result{Fields: fields}
		res.AddWarnings(c.warning)
		Apply(doc.Type{Title: "Invoice", Fields: specs}, &res, []doc.Field{own})
		if res.HasWarning(c.warning.Code) != c.stays || res.HasHold(doc.HoldFinalCheck) != c.stays {
			t.Errorf("%s with %s: got %q", c.warning.Code, c.values, res.Warnings)
		}
	}
}

func TestApply_Statement(t *testing.T) {
	t.Parallel()
	running, sum := doc.NewWarning(doc.WarnStatementRunningBalance, 1), doc.NewWarning(doc.WarnStatementUnbalanced, 2, "1.00", "2.00")
	undated, signs := doc.NewWarning(doc.WarnStatementDateMissing), doc.NewWarning(doc.WarnStatementSignsUnclear)
	outside := doc.NewWarning(doc.WarnStatementOutsidePeriod, "2026-04-02", "2026-03-01", "2026-03-31")
	accounts := doc.NewWarning(doc.WarnStatementSeveralAccounts)
	var none doc.Warning
	for _, c := range []struct {
		before, after doc.Warning
		values, rows  string
	}{
		{running, none, "opening_balance=100", "amount=-30 balance=70; amount=5 balance=; amount=7 balance=82"},
		{running, none, "opening_balance=100", "amount=-12 balance=82; amount=30 balance=70"},
		{running, none, "opening_balance=100", "debit=30 credit= balance=70; debit= credit=12 balance=82"},
		{running, none, "opening_balance=100", "amount=30 direction=out balance=70; amount=12 direction=in balance=82"},
		{running, none, "", "amount=-30; amount=13"},
		{running, running, "", "amount=-30 balance=70; amount=13 balance=82"},
		{running, running, "opening_balance=100", "amount=-30 balance=70; amount=-12 balance=82"},
		{running, sum, "opening_balance=100 closing_balance=82", "amount=-30; amount=13"},
		{sum, running, "", "amount=-30 balance=70; amount=13 balance=82"},
		{sum, none, "", "amount=-30; amount=13"},
		{signs, signs, "", "amount=30; amount=12"},
		{signs, none, "", "amount=-30; amount=13"},
		{undated, undated, "", "date= amount=1"},
		{undated, none, "", "date=2026-03-02 amount=1"},
		{outside, outside, "period_end=2026-03-31", "date=2026-04-02 amount=1"},
		{outside, none, "period_end=2026-03-31", "date=2026-03-02 amount=1"},
		{accounts, accounts, "", "amount=1"},
	} {
		for source, want := range map[doc.Source]doc.Warning{doc.FromLLMLocal: c.after, doc.FromText: c.before} {
			specs, fields := parseFields(c.values)
			spec, table := parseTransactions(c.rows)
			_, own := parseTransactions("amount=-30; amount=12")
			table.Source = source
			res := doc.Result{Fields: append(fields, table)}
			res.AddWarnings(c.before)
			Apply(doc.Type{Title: "Bank statement", Fields: append(specs, spec)}, &res, []doc.Field{own})
			var got doc.WarningCode
			for _, w := range res.WarningDetails {
				got += w.Code
			}
			if got != want.Code {
				t.Errorf("%s with %q from %s: got %q, want %q", c.before.Code, c.rows, source, got, want.Code)
			}
		}
	}
}

func parseTransactions(rows string) (doc.FieldSpec, doc.Field) {
	spec, table := doc.FieldSpec{Name: transactions, Type: doc.Table}, doc.Field{Name: transactions, Type: doc.Table}
	for row := range strings.SplitSeq(rows, ";") {
		columns, cells := parseFields(row)
		spec.Columns, table.Rows = columns, append(table.Rows, cells)
	}
	return spec, table
}
