package e2e_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// storageInvoice prints the nth invoice of a supplier, with rows such as "Total=90.00" whose amounts it multiplies by n.
func storageInvoice(n int, rows string) []byte {
	var content strings.Builder
	for i, line := range slices.Concat([]string{
		"Fenwick Self Storage Ltd", "9 Wharf Road, Hull HU1 2AB", "VAT no. GB123456782", "", "Bill to:", "Harbour Works Ltd", "", "Invoice",
		fmt.Sprintf("Invoice no. FS-7712%d", n), fmt.Sprintf("Invoice date: 2026-03-1%d", n), "",
	}, strings.Split(rows, ";"), []string{"", "", "Thank you for storing with Fenwick Self Storage Ltd"}) {
		label, amount, _ := strings.Cut(line, "=")
		fmt.Fprintf(&content, "BT /F 10 Tf 60 %d Td (%s) Tj ET\n", 800-14*i, label)
		if x, err := strconv.ParseFloat(amount, 64); err == nil {
			amount = fmt.Sprintf("%.2f EUR", x*float64(n))
			fmt.Fprintf(&content, "BT /F 10 Tf %.1f %d Td (%s) Tj ET\n", 480-5.56*float64(len(amount)), 800-14*i, amount)
		}
	}
	return pdfOfPages(content.String())
}

// TestAssumedRoles gives each possible answer about an amount whose role is only assumed, and follows it to the export
// and to the supplier's next invoice.
func TestAssumedRoles(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const details = ";;;;;Unit hire=80.00;Padlock=10.00"
	columns := []string{"gross_total", "tax_total", "charge_total", "previous_balance", "prepaid_total", "credit_total", "payment_amount"}
	for name, c := range map[string]struct {
		rows string
		want map[doc.TotalRole]string // the columns
	}{
		"balance": {"Left over=40.00;This month=90.00;Amount due=130.00" + details, map[doc.TotalRole]string{
			doc.TotalNote: "90.00,,,40.00,,,90.00", doc.TotalCharge: "130.00,,40.00,,,,130.00",
		}},
		"balance after tax": {"Net total=280.00;VAT 20 %=56.00;Total=336.00;Invoice 80399=64.10;Amount due=400.10", map[doc.TotalRole]string{
			doc.TotalNote: "336.00,56.00,,64.10,,,336.00", doc.TotalCharge: "400.10,56.00,64.10,,,,400.10",
		}},
		"credit balance": {"Left over=-20.00;This month=90.00;Amount due=70.00" + details, map[doc.TotalRole]string{
			doc.TotalNote: "90.00,,,-20.00,,,90.00", doc.TotalPayment: "90.00,,,,20.00,,70.00", doc.TotalCredit: "90.00,,,,,20.00,70.00",
			doc.TotalDiscountAfterTax: "90.00,,,,,,70.00",
		}},
		"tax": {"Subtotal=100.00;Tourist tax=12.00;Total=112.00", map[doc.TotalRole]string{
			doc.TotalNote: "112.00,12.00,,,,,112.00", doc.TotalCharge: "112.00,,12.00,,,,112.00", doc.TotalArrears: "100.00,,,12.00,,,100.00",
		}},
		"tax with a rate": {"Subtotal=100.00;Tourist tax 12%=12.00;Total=112.00;Amount due=112.00", map[doc.TotalRole]string{
			doc.TotalNote: "112.00,12.00,,,,,112.00", doc.TotalCharge: "112.00,,12.00,,,,112.00", doc.TotalArrears: "100.00,,,12.00,,,100.00",
		}},
		"deduction": {"Left over=-20.00;Unit hire=90.00;Postage=5.00;Total=75.00", map[doc.TotalRole]string{
			doc.TotalNote: "75.00,,,,,,75.00", doc.TotalPayment: "95.00,,,,20.00,,75.00", doc.TotalCredit: "95.00,,,,,20.00,75.00",
		}},
	} {
		for role := range c.want {
			t.Run(name+"/"+string(role), func(t *testing.T) {
				node := nodetest.StartReplayer(t, false)
				process := func(n int) doc.Record {
					r, err := node.Process(t.Context(), "bill.pdf", storageInvoice(n, c.rows), client.SubmitOptions{Reference: fmt.Sprint(n)})
					if err != nil {
						t.Fatal(err)
					}
					return r
				}
				r := process(1)
				if r.State != doc.StateReview || !r.Result.HasWarning(doc.WarnRoleAssumed) {
					t.Fatalf("the invoice is %s with %+v and %+v", r.State, r.OpenHolds(), r.Result.Totals)
				}
				a := r.Result.LooseAmounts[0]
				answer := func(role doc.TotalRole) (doc.Record, error) {
					return node.Review(t.Context(), r.ID, doc.Correction{AmountRoles: []doc.AmountRole{{Page: a.Page, Box: a.Box, Role: role}}, Approve: true})
				}
				check := func(role doc.TotalRole) {
					got, err := answer(role)
					if err != nil || got.State != doc.StateDone {
						t.Fatalf("as %s, the invoice is %s with %+v: %v", role, got.State, got.OpenHolds(), err)
					}
					t.Logf("%s: %+v %v %v", role, got.Review.Labels, got.Result.Warnings, describeTotals(got.Result))
					want := outputRow{}
					for i, cell := range strings.Split(c.want[role], ",") {
						want[columns[i]] = cell
					}
					rows, err := rowParser(parseCSV).read(node.Export(t.Context(), doc.Export{Format: doc.ExportCSV, Query: doc.Query{Reference: "1"}}))
					if err == nil {
						err = compareCells(string(role), rows, want)
					}
					if err != nil {
						t.Error(err)
					}
				}
				if _, err := answer(doc.TotalRetention); doc.CodeOf(err) != doc.Invalid {
					t.Errorf("a role that does not fit: got %v", err)
				}
				check(role)
				next := process(2)
				t.Logf("NEXT %s %v %v %v", next.State, next.ReviewReasons, next.Result.Warnings, describeTotals(next.Result))
				if paid, _ := doc.Cents(c.want[role][strings.LastIndex(c.want[role], ",")+1:]); next.State == doc.StateDone {
					if got, _ := doc.Cents(next.Result.Payment.Amount); got != 2*paid {
						t.Errorf("the next invoice has finished with %+v", next.Result.Payment)
					}
				} else if role == doc.TotalNote {
					t.Errorf("the next invoice waits for %v with %+v", next.ReviewReasons, next.OpenHolds())
				}
				if role != doc.TotalNote {
					check(doc.TotalNote) // the answer can be taken back
				}
			})
		}
	}
}

func describeTotals(r *doc.Result) (s string) {
	for _, l := range r.Totals {
		s += fmt.Sprint(l.Role, " ", l.Amount, "@", l.Rate, "; ")
	}
	return s
}
