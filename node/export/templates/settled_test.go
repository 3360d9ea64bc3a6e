package templates

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
)

func TestSettledBillsHaveTheirOwnFile(t *testing.T) {
	t.Parallel()
	f := newFixture(t, invoice("a", "due_date=2026-12-01"), invoice("b", "due_date=2026-12-01", "payment_method=direct_debit"), invoice("c", "due_date=2026-12-01", "payment_method=none"))
	for _, name := range []string{"xero", "quickbooks"} {
		template := f.builtIn(name)
		for bills, want := range map[doc.Bills]string{"": "a", doc.BillsOpen: "a", doc.BillsSettled: "bc"} {
			f.bills = bills
			file, omitted := f.file(template)
			for _, id := range []string{"a", "b", "c"} {
				if strings.Contains(file, "No-"+id) != strings.Contains(want, id) || (omitted == "b:settled c:settled") != (want == "a") {
					t.Errorf("%s, bills %q: got %q without %q, want only %s", name, bills, file, omitted, want)
				}
			}
			if err := f.download(template).CheckComplete(t.Context()); (err != nil) != (bills == "") {
				t.Errorf("%s, bills %q: the check for omissions returns %v", name, bills, err)
			}
		}
		f.bills, template.Columns = "", append(template.Columns, accounting.TemplateColumn{Source: methodSource})
		if _, omitted := f.file(template); omitted != "" {
			t.Errorf("%s with a column for the method omits %s", name, omitted)
		}
	}
}

func TestOnlyABillToPayInFullToTheUsualAccountIsOpen(t *testing.T) {
	t.Parallel()
	xero, otherAccount := newFixture(t).builtIn("xero"), invoice("a")
	otherAccount.Paid = &doc.AccountDecisionRecord{Answer: doc.AccountOnce}
	for name, c := range map[string]struct {
		bill   doc.Record
		column string // that shows the difference
	}{
		"part-paid":     {invoice("a", "paid_total=20.00", "due_total=100.00"), amountDueSource},
		"withheld tax":  {invoice("a", "withholding_total=15.00"), amountDueSource},
		"other payee":   {invoice("a", "payee_name=Fattore S.p.A."), accountSource},
		"other account": {otherAccount, accountSource},
	} {
		shown := xero
		shown.Columns = append(slices.Clone(xero.Columns), accounting.TemplateColumn{Source: c.column})
		if FileOf(xero, c.bill) != doc.BillsManual || FileOf(shown, c.bill) != doc.BillsOpen {
			t.Errorf("%s: the bill is in %s, and with its column in %s", name, FileOf(xero, c.bill), FileOf(shown, c.bill))
		}
	}
	if credit := invoice("a", "type_code=381"); FileOf(xero, invoice("a")) != doc.BillsOpen || FileOf(xero, credit) != doc.BillsOpen {
		t.Error("a plain bill or a credit note is not open")
	}
}

func TestDownloadLeavesOutWhatABatchHas(t *testing.T) {
	t.Parallel()
	f := newFixture(t, invoice("a"), invoice("b", "gross_total=60.00", "net_total=50.00", "tax_total=10.00", "type_code=384", "preceding_invoice=No-a"), invoice("c"))
	f.cfg.Exported = func(context.Context, accounting.ExportTemplate) (map[doc.ID]bool, error) {
		return map[doc.ID]bool{"a": true}, nil
	}
	file, omitted := f.file(f.builtIn("xero"))
	if strings.Contains(file, "No-a") || strings.Contains(file, "No-b") || !strings.Contains(file, "No-c") || omitted != "b:original_exported" {
		t.Errorf("got %s without %q", file, omitted)
	}
}
