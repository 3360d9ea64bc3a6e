package extract

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/store/migrate"
)

func TestGuessedRoleHoldsUntilApproved(t *testing.T) {
	t.Parallel()
	invoice, copied := fixturetest.Type(t, "invoice"), fixturetest.Type(t, "invoice")
	copied.Name = "bill"
	const details = ";|;Unit hire=80.00;Padlock=10.00"
	for _, rows := range []string{
		"Left over=40.00;This month=90.00;Amount due=130.00" + details,
		"Subtotal=100.00;VAT 20%=20.00;Total=120.00;Optional tip 10%=12.00;Total with tip=132.00",
	} {
		bill := storageBill(strings.Split(rows, ";")...)
		for _, typ := range []doc.Type{invoice, copied} {
			got := answerWithMemory(t, typ, nil, bill)
			omitsTip := fixturetest.Field(got.Fields, "gross_total").Value == "120.00"
			if !omitsTip && !got.HasWarning(doc.WarnRoleAssumed) {
				t.Errorf("%s with %s: got the holds %+v and %s", typ.Name, rows, got.Holds, describeLines(got.Totals))
			}
		}
		if got := answerWithMemory(t, invoice, learnApproval(t, bill), bill); got.HasHold(doc.HoldFinalCheck, doc.HoldLooseAmount) {
			t.Errorf("%s is held after an approval: %+v", rows, got.Holds)
		}
	}
}

// Releases up to 0.14.0 stored a confirmed role as the habit of a hold.
func TestRoleApprovedInEarlierRelease(t *testing.T) {
	t.Parallel()
	invoice, bill := fixturetest.Type(t, "invoice"), storageBill("Subtotal=100.00", "Tourist tax=12.00", "Total=112.00")
	for habit, want := range map[string]bool{"Tourist tax EUR: tax": false, "Bed tax EUR: tax": true} {
		l := approveUnchanged(t, bill)
		stored := doc.Result{Fields: l.Fields, Holds: []doc.ReviewHold{{Warning: doc.WarnAmountUnexplained, Field: "gross_total", Habit: habit}}}
		l.ClearedHolds, l.LooseAmounts = migrate.ApprovedAnswers(invoice, doc.Record{Result: &stored, Review: &doc.Review{}})
		if got := answerWithMemory(t, invoice, lesson.NewMemory(invoice, []lesson.Lesson{l}), bill); got.HasWarning(doc.WarnRoleAssumed) != want {
			t.Errorf("%s: got %+v, want held: %v", habit, got.Holds, want)
		}
	}
}

func TestTotalAmongItemsHoldsUntilApproved(t *testing.T) {
	t.Parallel()
	invoice := fixturetest.Type(t, "invoice")
	bill := storageBill("Item          Net price     VAT     Gross=", "Hire            80.00     16.00=96.00", "Postage         10.00      2.00=12.00")
	if got := answerWithMemory(t, invoice, nil, bill); !got.HasWarning(doc.WarnTotalAmongItems) {
		t.Fatalf("got %+v and %s", got.Holds, describeLines(got.Totals))
	}
	if got := answerWithMemory(t, invoice, learnApproval(t, bill), bill); got.HasWarning(doc.WarnTotalAmongItems) {
		t.Errorf("after an approval: got %+v", got.Holds)
	}
}

func TestBareWholeNumbers(t *testing.T) {
	t.Parallel()
	const bill = `Invoice No 80417
Date 14.03.2026

Subtotal                        10,000
VAT 20%                          2,000
Total                           12,000
`
	for text, want := range map[string]bool{
		"\nYou gave our fitter 3,000 on site.":      true,
		"\nWe have deducted 300 as agreed.":         true,
		"\nLess 200 paid in advance":                true,
		"\nPlease pay the remaining 400.":           true,
		"Token                              450":    true,
		"\nPayable within 60 days to 114 Kiln Road": false,
		"\nWeight 1,250 kg":                         false,
	} {
		got := answerWithMemory(t, fixturetest.Type(t, "invoice"), nil, printedFrom(doc.FromText, bill+text))
		isReadAsDue := fixturetest.Field(got.Fields, "due_total").Value == "400.00"
		if !isReadAsDue && got.HasHold(doc.HoldLooseAmount) != want {
			t.Errorf("%q: got %+v and %s, want loose: %v", text, got.Holds, describeLines(got.Totals), want)
		}
	}
}

func TestSentenceQuestionsThePayment(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]bool{
		"Deposit received: 300":                                                       true,
		"We have received your deposit of 300 pounds.":                                true,
		"From 1 February 2027 payments will be collected by direct debit.":            true,
		"Sobald uns Ihr Mandat vorliegt, wird der Betrag per Lastschrift eingezogen.": true,
		"Your Visa ending 4242 will be charged on the due date.":                      true,
		"PayPal transaction ID: 8XY12345AB678901C":                                    true,
		"Payment method: PayPal Express":                                              true,
		"On 28 March 2026 the total will be collected by direct debit.":               false,
		"Credit -50":                 true,
		"Gutschrift: -25":            true,
		"Store at -18":               false,
		"Payment reference 2026-114": false,
		"Credit of £400.00 applied":  true,
		"We accept Visa.":            false,
		"Delivered to 300 Kiln Road": false,
	} {
		got := answerWithMemory(t, fixturetest.Type(t, "invoice"), nil, joineryInvoice("below", text))
		if got.HasHold(doc.HoldLooseAmount, doc.HoldFinalCheck) != want {
			t.Errorf("%q: got %+v, want held: %v", text, got.Holds, want)
		}
	}
}

func TestDebtAmongItemsIsLoose(t *testing.T) {
	t.Parallel()
	for item, want := range map[string]bool{
		"Previous balance": true, "Balance b/f": true, "Overdue": true, "Previous charges": true, "Still open INV-1007": true,
		"Offener Posten": true, "Rent in arrears": false, "Next day delivery": false, "Hinge ART-1007": false,
	} {
		got := answerWithMemory(t, fixturetest.Type(t, "invoice"), nil, printedFrom(doc.FromText, `Invoice No INV-1042
Date 14.03.2026

Description                   Qty       Price             Amount
Window cleaning                 2      100.00             200.00
Gutter clearing                 1       80.00              80.00
`+item+strings.Repeat(" ", 32-len(item))+`1       34.00              34.00

Subtotal                                                  314.00
VAT 0%                                                      0.00
Total                                                     314.00`))
		isLoose := slices.ContainsFunc(got.LooseAmounts, func(a doc.LooseAmount) bool { return a.InTotal && a.Amount == "34.00" })
		if fixturetest.Field(got.Fields, "due_total").Value == "34.00" {
			t.Errorf("%s is read as the amount due: %s", item, describeLines(got.Totals))
		}
		isHeldAsBalance := fixturetest.Field(got.Fields, "previous_balance").Value == "34.00" && got.HasWarning(doc.WarnRoleAssumed)
		if (isLoose || isHeldAsBalance) != want {
			t.Errorf("%s: got %+v and %s, want loose: %v", item, got.LooseAmounts, describeLines(got.Totals), want)
		}
	}
}

func TestArrearsAreNoRememberedNote(t *testing.T) {
	t.Parallel()
	invoice, bill := fixturetest.Type(t, "invoice"), joineryInvoice("below", "The total includes £340.00 still owed from October.")
	memory := lesson.NewMemory(invoice, []lesson.Lesson{approveUnchanged(t, bill)})
	if got := answerWithMemory(t, invoice, memory, bill); !got.HasHold(doc.HoldLooseAmount) {
		t.Errorf("got %+v, want a hold", got.LooseAmounts)
	}
}

func TestCopyAsksAboutAccountAndDebit(t *testing.T) {
	t.Parallel()
	copied := fixturetest.Type(t, "invoice")
	copied.Name = "bill"
	for text, want := range map[string]doc.WarningCode{
		"This invoice will be collected by direct debit.":    doc.WarnDebitUnconfirmed,
		"Our account GB29 NWBK 6016 1331 9268 19 is closed.": doc.WarnPayeeUnconfirmed,
	} {
		if got := answerWithMemory(t, copied, nil, joineryInvoice("below", text)); !got.HasWarning(want) {
			t.Errorf("%q: got %+v, want %s", text, got.Holds, want)
		}
	}
}

func TestCopyTakesOnlyItsOwnSuppliers(t *testing.T) {
	t.Parallel()
	copied, first := fixturetest.Type(t, "invoice"), joineryInvoice("", "")
	copied.Name, copied.Title, copied.Keywords = "bill", "Bill", nil
	memory := lesson.NewMemory(copied, []lesson.Lesson{approveUnchanged(t, first)})
	q := Question{Types: append(types.Shipped(), copied), Knowledge: Known{"bill": {Memory: memory}}}
	other := withText(first, "Dunstead", "Elmcombe", "GB487842002", "GB540026982")
	for want, reading := range map[string]doc.Reading{"bill": first, "invoice": other} {
		out, err := New(Config{OCR: noOCR{}}).Answer(WordsFromPages(reading), q)
		if err != nil {
			t.Fatal(err)
		}
		if out.Result.Type != want {
			t.Errorf("got %s by %s, want %s", out.Result.Type, out.Result.TypeDecidedBy, want)
		}
	}
}
