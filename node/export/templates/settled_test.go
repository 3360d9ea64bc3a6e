package templates

import (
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
