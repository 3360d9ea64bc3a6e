package e2e_test

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// finishBill adds a finished invoice with a payment method.
func (n accountingNode) finishBill(number string, method doc.PaymentMethod) {
	n.t.Helper()
	fields := map[string]*string{"payment_method": new(string(method)), "due_date": new("2026-12-01")}
	r, err := n.member.Review(n.t.Context(), submitDoneInvoice(n.t, n.member, number), doc.Correction{Approve: true, Fields: fields})
	if err != nil || r.State != doc.StateDone {
		n.t.Fatalf("%s is %s for %v: %v", number, r.State, r.ReviewReasons, err)
	}
}

func TestSettledBillsHaveTheirOwnFile(t *testing.T) {
	t.Parallel()
	n, folder := startAccountingNode(t), t.TempDir()
	nodetest.SwitchPaymentsOn(t, n.member)
	n.finishBill("OPEN-1", doc.PayByTransfer)
	n.finishBill("DEBIT-2", doc.PayByDirectDebit)
	n.finishBill("PAID-3", doc.PayNothing)
	expectBills := func(name, content, want string) {
		t.Helper()
		for _, number := range []string{"OPEN-1", "DEBIT-2", "PAID-3", "PAID-4"} {
			if strings.Contains(content, number) != strings.Contains(want, number) {
				t.Fatalf("%s should have exactly %s:\n%s", name, want, content)
			}
		}
	}
	expectFile := func(name, want string) {
		t.Helper()
		content, err := os.ReadFile(filepath.Join(folder, name))
		if err != nil {
			t.Fatal(err)
		}
		expectBills(name, string(content), want)
	}

	n.send(n.admin, "GET", "/api/v1/export?template=quickbooks", "", http.StatusBadRequest)
	expectBills("the download", n.send(n.admin, "GET", "/api/v1/export?template=quickbooks&bills=settled", "", http.StatusOK), "DEBIT-2 PAID-3")
	for _, path := range []string{"/download?template=xero", "/exports?format=template:xero"} {
		if page := n.send(n.admin, "GET", path, "", http.StatusOK); !strings.Contains(page, "2 bills are paid or debited") {
			t.Errorf("%s does not name the settled bills", path)
		}
		expectBills(path, n.send(n.admin, "GET", path+"&bills=settled", "", http.StatusOK), "DEBIT-2 PAID-3")
	}
	n.expectCommand(folder, "", "export --template quickbooks all.csv", "all-settled.csv")
	expectFile("all.csv", "OPEN-1")
	expectFile("all-settled.csv", "DEBIT-2 PAID-3")

	n.expectCommand(folder, "", "export batches preview --template xero", "Ready to export: 1 invoice", "Separate file: ")
	n.expectCommand(folder, "", "export batches create --template xero bills.csv", "bills-settled-0002.csv")
	expectFile("bills.csv", "OPEN-1")
	expectFile("bills-settled-0002.csv", "DEBIT-2 PAID-3")
	n.finishBill("PAID-4", doc.PayNothing)
	if out, ok := n.command(folder, "", "export", "batches", "create", "--template", "xero", "bills.csv"); ok || !strings.Contains(out, "bills.csv was not replaced") {
		t.Errorf("a script would import the earlier file again:\n%s", out)
	}
	expectFile("bills-settled-0003.csv", "PAID-4")

	if page := n.send(n.admin, "POST", "/exports", "format=template:quickbooks", http.StatusOK); !strings.Contains(page, "bills=settled") {
		t.Error("the page of a batch does not lead to the settled bills")
	}
	n.send(n.admin, "POST", "/exports", "format=template:quickbooks&bills=settled", http.StatusOK)
	expectBills("batch 5", n.send(n.admin, "GET", "/api/v1/export/batches/5/file", "", http.StatusOK), "DEBIT-2 PAID-3 PAID-4")
}
