package extract

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// storageBill returns a bill without tax. lines are pairs of a label and an amount; "|" leaves a gap.
func storageBill(lines ...string) doc.Reading {
	text := `
Fenwick Self Storage Ltd                    Invoice
9 Wharf Road                                Invoice no.       77120
Hull HU1 2AB                                Invoice date      14.03.2026
Tel 01632 960 481

Bill to:
Harbour Works Ltd

`
	for _, line := range lines {
		if line == "|" {
			text += "\n\n\n\n"
			continue
		}
		label, amount, _ := strings.Cut(line, "=")
		text += fmt.Sprintf("%-40s%14s EUR\n", label, amount)
	}
	return printedFrom(doc.FromText, text+"...\nThank you for storing with Fenwick Self Storage Ltd")
}

// approveBill returns the memory after a reviewer has approved reading with the given amounts.
func approveBill(t *testing.T, reading doc.Reading, total, balance, due string) *lesson.Memory {
	t.Helper()
	invoice := fixturetest.Type(t, "invoice")
	l := lesson.Lesson{ID: "first", Reading: reading, Read: map[string]string{}, Labels: map[string]string{
		"seller_name": "Fenwick Self Storage Ltd", "invoice_number": "77120", "invoice_date": "2026-03-14", "currency": "EUR",
		"gross_total": total, "previous_balance": balance, "due_total": due,
	}}
	for _, f := range answerWithMemory(t, invoice, nil, reading).Fields {
		l.Read[f.Name] = f.Value
	}
	return lesson.NewMemory(invoice, []lesson.Lesson{l})
}

func TestNewAmountInKnownLayoutHolds(t *testing.T) {
	t.Parallel()
	plain, withZero := storageBill("Unit hire=90.00", "Total=90.00"), storageBill("Left over=0.00", "Unit hire=90.00", "Total=90.00")
	for name, c := range map[string]struct {
		approved, next doc.Reading
		held           bool
	}{
		"was zero":        {withZero, storageBill("Left over=90.00", "Unit hire=95.00", "Total=185.00"), true},
		"was absent":      {plain, storageBill("Left over=90.00", "Unit hire=95.00", "Total=185.00"), true},
		"below the total": {plain, storageBill("Unit hire=95.00", "Total=95.00", "Voucher=20.00"), true},
		"still zero":      {withZero, storageBill("Left over=0.00", "Unit hire=95.00", "Total=95.00"), false},
		"another service": {plain, storageBill("Van loan=45.00", "Total=45.00"), false},
	} {
		got := answerWithMemory(t, fixturetest.Type(t, "invoice"), approveBill(t, c.approved, "90.00", "", "90.00"), c.next)
		if got.HasHold(doc.HoldLooseAmount) != c.held || (got.Route == doc.RouteReview) != c.held {
			t.Errorf("%s: got %+v, want held: %v", name, got.Holds, c.held)
		}
	}
}

func TestArrearsInsideTotalAreLoose(t *testing.T) {
	t.Parallel()
	const items = `Invoice No 80417
Date 14.03.2026

Description                   Qty       Price             Amount
Window cleaning                 2      100.00             200.00
Gutter clearing                 1       80.00              80.00

Subtotal                                                  280.00
`
	invoice, copied := fixturetest.Type(t, "invoice"), fixturetest.Type(t, "invoice")
	copied.Name = "bill"
	row := func(label, amount string) string { return fmt.Sprintf("%-50s%14s\n", label, amount) }
	for want, rows := range map[string]string{
		"64.10": row("As advised", "64.10") + row("Total", "344.10"),
		"9.00":  row("Sales tax", "22.40") + row("Late fee", "9.00") + row("Total", "311.40"),
	} {
		for _, typ := range []doc.Type{invoice, copied} {
			got := answerWithMemory(t, typ, nil, printedFrom(doc.FromText, items+rows))
			total := fixturetest.Field(got.Fields, "gross_total")
			loose := slices.DeleteFunc(slices.Clone(got.LooseAmounts), func(a doc.LooseAmount) bool { return a.AssumedRole == doc.TotalTax })
			if len(loose) != 1 || loose[0].Amount != want || !loose[0].InTotal ||
				!got.HasWarning(doc.WarnLooseAmount) || total.Accepted || loose[0].AmongTotals {
				t.Errorf("%s with %s: got %+v and the total %+v", typ.Name, want, got.LooseAmounts, total)
			}
		}
	}
}

func TestSampleWithoutRecordedAmountsNoticesNewLabel(t *testing.T) {
	t.Parallel()
	encoded, err := json.Marshal(approveBill(t, storageBill("Unit hire=90.00", "Total=90.00"), "90.00", "", "90.00"))
	if err != nil {
		t.Fatal(err)
	}
	former, old := regexp.MustCompile(`,"amounts":\[[^\]]*\]`).ReplaceAll(encoded, nil), &lesson.Memory{}
	if err := json.Unmarshal(former, old); err != nil || len(former) == len(encoded) {
		t.Fatalf("the memory was not converted to the format of release 0.9.0: %v", err)
	}
	for held, next := range map[bool]doc.Reading{
		false: storageBill("Unit hire=95.00", "Total=95.00"),
		true:  storageBill("Left over=90.00", "Unit hire=95.00", "Total=185.00"),
	} {
		total := fixturetest.Field(answerWithMemory(t, fixturetest.Type(t, "invoice"), old, next).Fields, "gross_total")
		if total.Accepted == held || failsAmountCheck(total) != held {
			t.Errorf("got %+v, want held: %v", total, held)
		}
	}
}

func TestApprovalTeachesPreviousBalance(t *testing.T) {
	t.Parallel()
	invoice := fixturetest.Type(t, "invoice")
	first := storageBill("Left over=40.00", "This month=90.00", "Amount due=130.00", "|", "Unit hire=80.00", "Padlock=10.00")
	res := answerWithMemory(t, invoice, nil, first)
	if total := fixturetest.Field(res.Fields, "gross_total"); total.Accepted || !res.HasWarning(doc.WarnRoleAssumed) {
		t.Fatalf("the first bill is not held: %+v", total)
	}
	m := approveBill(t, first, "90.00", "40.00", "130.00")
	for balance, due := range map[string]string{"130.00": "225.00", "0.00": "95.00"} {
		next := storageBill("Left over="+balance, "This month=95.00", "Amount due="+due, "|", "Unit hire=80.00", "Padlock=15.00")
		got := answerWithMemory(t, invoice, m, next)
		for name, want := range map[string]string{"gross_total": "95.00", "due_total": due} {
			if f := fixturetest.Field(got.Fields, name); f.Value != want || !f.Accepted {
				t.Errorf("balance %s: got %+v, want %s accepted", balance, f, want)
			}
		}
	}
}

func TestEditedTypeWithoutPreviousBalanceWaits(t *testing.T) {
	t.Parallel()
	edited := fixturetest.Type(t, "invoice")
	edited.Name = "bill"
	edited.Fields = slices.DeleteFunc(slices.Clone(edited.Fields), func(f doc.FieldSpec) bool { return f.Name == "previous_balance" })
	edited.Checks = []string{"net_total+tax_total=gross_total", "gross_total-prepaid_total?=due_total"}
	got := answerWithMemory(t, edited, nil,
		storageBill("Previous balance=40.00", "This month=90.00", "Amount due=130.00", "|", "Unit hire=80.00", "Padlock=10.00"))
	total, due := fixturetest.Field(got.Fields, "gross_total"), fixturetest.Field(got.Fields, "due_total")
	if total.Value != "90.00" || due.Value != "130.00" || due.Accepted {
		t.Errorf("got total %+v and amount due %+v", total, due)
	}
}

func TestDeductionInUnknownWordsIsNotIgnored(t *testing.T) {
	t.Parallel()
	got := answerWithMemory(t, fixturetest.Type(t, "invoice"), nil, storageBill("Unit hire=100.00", "VAT 20%=20.00", "Amount due=120.00",
		"Token=45.00", "Leaves=75.00", "|", "Net total=100.00", "VAT 20%=20.00", "Gross total=120.00"))
	total, due := fixturetest.Field(got.Fields, "gross_total"), fixturetest.Field(got.Fields, "due_total")
	if due.Value != "75.00" && (!got.HasHold(doc.HoldLooseAmount) || !failsAmountCheck(total)) {
		t.Errorf("got total %+v and amount due %+v", total, due)
	}
}

func TestLargerAmountInPlaceOfLearnedTotalHolds(t *testing.T) {
	t.Parallel()
	bill := func(payable string) doc.Reading {
		return storageBill("Kindly send="+payable, "|", "Net total=100.00", "VAT 20%=20.00", "Gross total=120.00")
	}
	m := approveBill(t, bill("120.00"), "120.00", "", "120.00")
	for payable, held := range map[string]bool{"120.00": false, "165.00": true} {
		total := fixturetest.Field(answerWithMemory(t, fixturetest.Type(t, "invoice"), m, bill(payable)).Fields, "gross_total")
		if total.Accepted == held {
			t.Errorf("%s to pay: got %+v, want held: %v", payable, total, held)
		}
	}
}

// failsAmountCheck reports whether another amount on the page contradicts f. No other reader can settle a failed check.
func failsAmountCheck(f doc.Field) bool {
	return len(f.FailedChecks) > 0 && accept.Has(f, accept.FinalCheck)
}
