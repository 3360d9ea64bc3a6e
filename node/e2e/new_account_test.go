package e2e_test

import (
	"cmp"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// payable returns an e-invoice of Papier GmbH with one payment means for each account.
func payable(number string, accounts ...string) []byte {
	var means string
	for _, a := range accounts {
		means += fmt.Sprintf(`<cac:PaymentMeans><cbc:PaymentMeansCode>58</cbc:PaymentMeansCode><cac:PayeeFinancialAccount><cbc:ID>%s</cbc:ID></cac:PayeeFinancialAccount></cac:PaymentMeans>`, a)
	}
	return []byte(strings.Replace(string(invoiceXML(number)), nodetest.PaymentMeans, cmp.Or(means, nodetest.PaymentMeans), 1))
}

// TestNewAccountWithoutAList follows one supplier through straight-through invoices, a restart and an import.
func TestNewAccountWithoutAList(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const usual, other = "DE04999900000000004711", "DE76999900000000081500"
	p := newProcess(t)
	p.keepsPaymentSetting = true
	p.start()
	p.ready()
	expect := func(want doc.State, number string, accounts ...string) doc.ID {
		t.Helper()
		r := p.deliver(number+".xml", "invoice", payable(number, accounts...))
		if r.State != want {
			t.Errorf("invoice %s to %v is %s, want %s", number, accounts, r.State, want)
		}
		return r.ID
	}
	first := expect(doc.StateReview, "A-1", usual)
	if r := p.review(first, `{"approve":true}`); r.State != doc.StateDone {
		t.Fatalf("after its approval, the first invoice is %s for %v", r.State, r.ReviewReasons)
	}
	expect(doc.StateReview, "A-2", other)
	expect(doc.StateReview, "A-3", usual, other)
	expect(doc.StateReview, "A-4", "12345678")
	expect(doc.StateDone, "A-5", "999900000000004711")

	p.kill()
	p.start()
	p.ready()
	var page doc.SupplierPage
	if p.ask(http.MethodGet, "/api/v1/suppliers", "", http.StatusOK, &page); page.Total != 1 || len(page.Suppliers[0].Accounts) != 1 {
		t.Errorf("after a restart: %+v", page)
	}
	expect(doc.StateReview, "A-6", other)

	p.knowing("Kreditor;Name;IBAN\n70001;Papier GmbH;" + other + "\n")
	p.ask(http.MethodGet, "/api/v1/suppliers", "", http.StatusOK, &page)
	if c := page.Conflicts; c == nil || c.Total != 2 || c.Invoices[1].Document != first || p.record(first).State != doc.StateDone {
		t.Errorf("conflicts with the list: %+v", c)
	}
}
