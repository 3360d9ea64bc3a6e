package learn

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/find"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/review"
)

// readInvoiceWithNote extracts the nth invoice of a supplier, which ends with note.
func readInvoiceWithNote(t *testing.T, memory *lesson.Memory, supplier string, n int, note string) (doc.Result, doc.Reading) {
	return readInvoiceFrom(t, doc.FromOCR, memory, supplier, n, note)
}

func readInvoiceFrom(t *testing.T, source doc.Source, memory *lesson.Memory, supplier string, n int, note string) (doc.Result, doc.Reading) {
	words := fixturetest.Pages(fmt.Sprintf("%s\n7 Kiln Road\nDerby DE21 4AW\n\nInvoice\nInvoice number: A721%[2]d\n"+
		"Invoice date: 1%[2]d October 2026\n\nSubtotal     £%[2]d00.00\nTotal        £%[2]d00.00\n\n%s", supplier, n, note))
	words.Pages[0].Source = source
	for i, w := range words.Pages[0].Words { // the prefixes of fixturetest.Scan
		if text, isWeak := strings.CutPrefix(w.Text, "?"); isWeak {
			words.Pages[0].Words[i].Text, words.Pages[0].Words[i].Weakest = text, 0.5
		} else if text, isStruck := strings.CutPrefix(w.Text, "="); isStruck {
			words.Pages[0].Words[i].Text, words.Pages[0].Words[i].Struck = text, true
		}
	}
	d := find.Document{
		Type: fixturetest.Type(t, types.Invoice), Pages: words.Pages,
		Learned: func(string) lesson.Knowledge { return lesson.Knowledge{Memory: memory} },
	}
	return check.Result(check.Input{Document: d, Found: find.Fields(d), RequestedType: types.Invoice}), words
}

// describePayment returns the instruction of res, or "asks" if one of its members is in question.
func describePayment(res doc.Result) string {
	if res.HasWarning(doc.WarnPayeeUnconfirmed) || res.HasWarning(doc.WarnDebitUnconfirmed) {
		return "asks"
	}
	return strings.TrimSpace(fmt.Sprintln(res.Payment.Method, res.Payment.TaxTreatment, res.Payment.Account))
}

func TestPaymentChoicesHoldForTheSupplier(t *testing.T) {
	const (
		supplier, plain = "Corngarth Fittings Ltd", "transfer standard"
		first, second   = "Sort code 60-16-13 Account number 49021616\n", "Sort code 20-55-34 Account number 70990417\n"
		iban, otherIBAN = "IBAN DE89 3704 0044 0532 0130 00\n", "IBAN NL91 ABNA 0417 1643 00\n"
	)
	set := func(name string, v *string) doc.Correction {
		return doc.Correction{Fields: map[string]*string{name: v}}
	}
	for name, c := range map[string]struct {
		note                   string
		answer                 doc.Correction
		before, after          string
		addition, withAddition string
	}{
		"first account": {first + second, doc.Correction{}, "asks", plain + " 60-16-13 49021616", iban, "asks"},
		"second account": {first + second, set("account_number", new("20-55-34 70990417")), "asks", plain + " 20-55-34 70990417",
			"This debt is assigned to Wend Finance.", "asks"},
		"second IBAN": {iban + otherIBAN, set("iban", new("NL91ABNA0417164300")), "asks", plain + " NL91ABNA0417164300",
			"Pay only our factor.", "asks"},
		"illegible account": {"Sort code 60-16-13 Account number ?49021616\n", doc.Correction{}, "asks", plain + " 60-16-13 49021616",
			second, "asks"},
		"domestic account": {iban + first, set("iban", nil), "asks", plain + " 60-16-13 49021616", second, "asks"},
		"buyer's account": {"Payment method: direct debit\n" + iban, set("iban", nil), "asks", "direct_debit standard",
			"Your direct debit has failed.", "asks"},
		"mentioned debit": {"Direct Debit\n", set("payment_method", new("direct_debit")), "asks", "direct_debit standard",
			"Please transfer the total.", "asks"},
		"unstated debit": {"", set("payment_method", new("direct_debit")), plain, "direct_debit standard",
			"Please transfer the total.", "asks"},
		"debit in unknown words": {"We help ourselves.\n", set("payment_method", new("direct_debit")), plain, "direct_debit standard",
			"That has now ended.", "asks"},
		"reverse charge": {"", set("tax_treatment", new("reverse_charge")), plain, "transfer reverse_charge",
			"The reverse charge does not apply.", plain},
		"tax category": {"", doc.Correction{Rows: map[string][]map[string]string{
			"taxes": {{"rate": "0", "basis": "300.00", "amount": "0", "category": "AE"}},
		}}, plain, "transfer reverse_charge", "Not subject to reverse charge.", plain},
	} {
		t.Run(name, func(t *testing.T) {
			invoice, memory := fixturetest.Type(t, types.Invoice), &lesson.Memory{}
			expect := func(supplier string, n int, note, want string) (doc.Result, doc.Reading) {
				res, words := readInvoiceWithNote(t, memory, supplier, n, note)
				if got := describePayment(res); got != want {
					t.Errorf("invoice %d: got %q, want %q", n, got, want)
				}
				return res, words
			}
			res, words := expect(supplier, 3, c.note, c.before)
			c.answer.Approve = true
			approved, err := review.Correct(doc.Record{State: doc.StateReview, Result: &res}, invoice, words, c.answer, "ann", time.Now())
			if err != nil {
				t.Fatal(err)
			}
			approved.State = doc.StateDone
			memory.Add(invoice, learnDocument(memory, approved, invoice, words, coveringEmail{}).Contribution)
			next, _ := expect(supplier, 4, c.note, c.after)
			if p := approved.Result.Payment; p.Amount != "300.00" || p.Account != next.Payment.Account {
				t.Errorf("the approved invoice has %+v, and the next %+v", p, next.Payment)
			}
			expect(supplier, 5, c.note+c.addition, c.withAddition)
			expect("Bramholt Timber Ltd", 6, c.note, c.before)
		})
	}
}

func TestAccountWithADoubtAboutInkIsInQuestion(t *testing.T) {
	const struck = "Sort code 60-16-13 Account number =49021616"
	for note, want := range map[string]string{
		struck: "asks",
		"Sort code 60-16-13 Account number ?49021616":                                 "asks",
		"IBAN =DE89370400440532013000":                                                "asks",
		"IBAN ?DE89370400440532013000":                                                "transfer standard DE89370400440532013000",
		"Pay Wend Bank, Derby ?94111, Account No. 512-828-157":                        "transfer standard 512-828-157",
		"The total will be collected by direct debit from your account.\n\n" + struck: "direct_debit standard",
	} {
		res, _ := readInvoiceWithNote(t, nil, "Corngarth Fittings Ltd", 3, note)
		questions := slices.DeleteFunc(slices.Clone(res.Holds), func(h doc.ReviewHold) bool { return h.Code == doc.HoldUncertainType })
		if got := describePayment(res); got != want || want == "asks" && (len(questions) != 1 || questions[0].Box == nil) {
			t.Errorf("%q: got %q with the holds %+v, want %q", note, got, res.Holds, want)
		}
	}
}

func TestDueDateIsThatOfTheFullAmount(t *testing.T) {
	for note, want := range map[string]string{
		"Due date: 12 November 2026":                                                   "2026-11-12",
		"Discount due date: 23 October 2026":                                           "",
		"2% discount if paid by 23 October 2026\nDue date: 12 November 2026":           "2026-11-12",
		"Mit 2 % Skonto zahlbar bis 23.10.2026":                                        "",
		"Mit 2 % Skonto zahlbar bis 23.10.2026, ohne Abzug zahlbar bis 12.11.2026":     "2026-11-12",
		"Zahlbar ohne Skonto bis 12.11.2026 netto":                                     "2026-11-12",
		"First instalment due 23 October 2026\nSecond instalment due 23 November 2026": "",
	} {
		if res, _ := readInvoiceWithNote(t, nil, "Corngarth Fittings Ltd", 3, note); res.Payment.DueDate != want {
			t.Errorf("%q: due on %q, want %q", note, res.Payment.DueDate, want)
		}
	}
}
