package templates

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
)

func TestBillsNameTheBasisOfTheMethod(t *testing.T) {
	t.Parallel()
	for want, p := range map[string]doc.PaymentInstruction{
		"(method_assumed)":                                {Amount: "120.00", Method: doc.PayByTransfer, MethodBasis: doc.MethodAssumed},
		"(method_stated, direct_debit 120.00)":            {Amount: "120.00", Method: doc.PayByDirectDebit, MethodBasis: doc.MethodStated},
		"(method_reviewed, prepaid 120.00, payable 0.00)": {Amount: "0.00", Method: doc.PayNothing, MethodBasis: doc.MethodReviewed},
	} {
		r := invoice("a")
		r.Result.Payment = &p
		f := newFixture(t, r)
		if p.Method != doc.PayByTransfer {
			f.bills = doc.BillsSettled
		}
		for _, name := range []string{"xero", "quickbooks"} {
			template := f.builtIn(name)
			if got, omitted := f.file(template); !strings.Contains(got, want) {
				t.Errorf("%s: got %q without %q, want the remark %q", name, got, omitted, want)
			}
			template.Columns = append(template.Columns, accounting.TemplateColumn{Source: basisSource})
			if got, _ := f.file(template); strings.Contains(got, "(method_") || !strings.Contains(got, ","+string(p.MethodBasis)) {
				t.Errorf("%s with a column for the basis: got %q", name, got)
			}
		}
	}
}
