package e2e_test

import (
	"bytes"
	"context"
	"fmt"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// A restart must not decode every finished invoice, and must still know the supplier's bank account from them.
func TestStart_DoesNotReadTheArchive(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const invoices = 200
	s := nodetest.StartWithDefaults(t, 1)
	m := s.Members[0]
	send := func(n int, iban string) doc.ID {
		payment := `<cac:PaymentMeans><cbc:PaymentMeansCode>58</cbc:PaymentMeansCode><cac:PayeeFinancialAccount><cbc:ID>` + iban +
			`</cbc:ID></cac:PayeeFinancialAccount></cac:PaymentMeans>`
		body := bytes.Replace(nodetest.Invoice(fmt.Sprint("R-", 1000+n)), []byte(nodetest.PaymentMeans), []byte(payment), 1)
		r, err := m.Submit(t.Context(), "invoice.xml", bytes.NewReader(body), int64(len(body)), client.SubmitOptions{})
		if err != nil {
			t.Fatal(err)
		}
		return r.ID
	}
	first, err := m.Wait(t.Context(), send(0, "DE89370400440532013000"), nil)
	succeed(t, err)
	nodetest.ApproveFirstInvoice(t, m, first)
	for n := 1; n < invoices; n++ {
		send(n, "DE89370400440532013000")
	}
	s.Until("all invoices are finished", func(ctx context.Context) bool {
		list, err := m.List(ctx, doc.Query{State: doc.StateDone, Limit: 1})
		return err == nil && list.Matched == invoices
	})
	m.Stop()
	m.Start()
	r, err := m.Wait(t.Context(), send(invoices, "DE04999900000000004711"), nil)
	if err != nil || !r.HasReason(doc.ReasonNewAccount) {
		t.Errorf("an invoice with a changed account is %s with the reasons %v: %v", r.State, r.ReviewReasons, err)
	}
	if decoded := m.Node().RecordsDecoded(); decoded >= invoices {
		t.Errorf("the start decoded %d records of %d invoices", decoded, invoices)
	}
}
