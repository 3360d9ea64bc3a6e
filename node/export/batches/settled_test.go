package batches

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export/templates"
)

// bill returns an invoice whose values are accepted, so that it has an amount to pay.
func bill(id doc.ID, gross string, fields ...string) doc.Record {
	r := invoice(id, gross, fields...)
	for i := range r.Result.Fields {
		r.Result.Fields[i].Accepted = true
	}
	return r
}

// saveBillTemplate stores a template for a system that imports bills, and returns the requests for its two files.
func (f fixture) saveBillTemplate() (open, settled accounting.BatchRequest) {
	f.t.Helper()
	open = f.saveTemplate("", "Bills", "Xero", "No")
	template, err := f.cfg.Templates.Find(f.t.Context(), open.Template, "", untranslated)
	if template.Rows = accounting.RowsBillLines; err == nil {
		_, err = f.cfg.Templates.Save(f.t.Context(), open.Template, template, untranslated)
	}
	if err != nil || !templates.SeparatesBills(template) {
		f.t.Fatalf("the template %+v has no file of settled bills: %v", template, err)
	}
	return open, accounting.BatchRequest{Template: open.Template, Bills: doc.BillsSettled}
}

func TestSettledBillsHaveTheirOwnBatch(t *testing.T) {
	t.Parallel()
	f := newFixture(t, bill("a", "1.00"), bill("b", "2.00", "payment_method=direct_debit"), bill("c", "3.00", "payment_method=none"),
		inState(bill("d", "4.00", "payment_method=none"), doc.StateReview))
	open, settled := f.saveBillTemplate()
	for i, c := range []struct {
		req              accounting.BatchRequest
		want, name, file string
	}{{open, "a b:settled c:settled d:waiting", "Bills-0001.csv", "No No-a"}, {settled, "b c", "Bills-settled-0002.csv", "No No-b No-c"}} {
		b := f.create(c.req)
		file, err := f.file(t.Context(), b.Number)
		if got := summarise(b.Invoices, b.Omitted, nil); err != nil || got != c.want || b.FileName != c.name || b.Settled != (i == 1) || strings.Join(strings.Fields(file), " ") != c.file {
			t.Errorf("got %s in %s with %q, want %+v: %v", got, b.FileName, file, c, err)
		}
	}
	f.docs.put(bill("a", "1.00", "payment_method=none"))
	if p, err := f.Preview(t.Context(), doc.Query{}, settled); err != nil || len(p.Invoices) > 0 {
		t.Errorf("a bill that was paid after its export is offered again: %+v, %v", p.Invoices, err)
	}
	for _, req := range []accounting.BatchRequest{{Format: doc.ExportCSV, Bills: doc.BillsSettled}, {Template: open.Template, Bills: "paid"}} {
		if _, err := f.Preview(t.Context(), doc.Query{}, req); doc.CodeOf(err) != doc.Invalid {
			t.Errorf("%+v gives %v, want Invalid", req, err)
		}
	}
}

// A correction is booked once in place of its original, whichever of them is settled and whichever batch comes first.
func TestCorrectionInTheOtherFile(t *testing.T) {
	t.Parallel()
	for _, methods := range [][2]string{{"transfer", "direct_debit"}, {"direct_debit", "transfer"}} {
		for first := range 2 {
			f := newFixture(t, bill("a", "9.00", "payment_method="+methods[0]),
				bill("b", "8.00", "payment_method="+methods[1], "type_code=384", "preceding_invoice=No-a"), bill("x", "1.00"), bill("y", "2.00", "payment_method=none"))
			open, settled := f.saveBillTemplate()
			requests, got := []accounting.BatchRequest{open, settled}, make([]string, 2)
			for _, i := range []int{first, 1 - first} {
				got[i] = summarise(f.create(requests[i]).Invoices, nil, nil)
			}
			if want := map[string]string{"transfer": "b x, y", "direct_debit": "x, b y"}[methods[1]]; strings.Join(got, ", ") != want {
				t.Errorf("methods %v, file %d first: got %q, want %s", methods, first, got, want)
			}
		}
	}
}
