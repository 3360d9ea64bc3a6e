package extract

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/learned/wording"
	"github.com/recto-edge/recto/node/extract/rules/terms"
)

// approveUnchanged returns the lesson of a reviewer who approves the result for reading as it is.
func approveUnchanged(t *testing.T, reading doc.Reading) lesson.Lesson {
	t.Helper()
	invoice := fixturetest.Type(t, "invoice")
	res := answerWithMemory(t, invoice, nil, reading)
	l := lesson.Lesson{ID: "first", Reading: reading, Labels: map[string]string{}, Read: map[string]string{}, ClearedHolds: res.Holds}
	for i, f := range res.Fields {
		if invoice.RequiresVerified(f.Name) {
			l.Labels[f.Name], l.Read[f.Name] = f.Value, f.Value
			if !f.Accepted {
				accept.Record(&res.Fields[i], accept.Approved)
			}
		}
	}
	for _, a := range res.LooseAmounts {
		a.Role, a.Source = doc.TotalNote, doc.FromPerson
		l.LooseAmounts = append(l.LooseAmounts, a)
	}
	l.Fields = accept.Decide(invoice, res.Fields)
	return l
}

// learnApproval returns the memory of approveUnchanged. If asked about settlement, the reviewer chooses "Nothing to pay".
func learnApproval(t *testing.T, reading doc.Reading) *lesson.Memory {
	t.Helper()
	invoice, m := fixturetest.Type(t, "invoice"), &lesson.Memory{}
	learned := m.Learn(invoice, approveUnchanged(t, reading))
	if res := answerWithMemory(t, invoice, nil, reading); res.HasWarning(doc.WarnPaymentUnconfirmed) {
		choice := terms.Read(reading.Pages).Settlement(&res).Choice(doc.PayNothing)
		choice.Supplier = res.SellerName()
		learned.Sample.Choices = append(learned.Sample.Choices, choice)
		res.Fields = append(res.Fields, doc.Field{Name: "payment_method", Value: string(doc.PayNothing), Source: doc.FromPerson})
		learned.Sample.Wording = wording.Learn(doc.Record{Result: &res, Review: &doc.Review{Type: res.Type}}, reading.Pages, "")
	}
	m.Add(invoice, learned)
	return m
}

// withText returns a copy of the one page of reading with text replaced, given as pairs of the old and the new text.
func withText(reading doc.Reading, pairs ...string) doc.Reading {
	page, replacer := reading.Pages[0], strings.NewReplacer(pairs...)
	page.Words = slices.Clone(page.Words)
	for i, w := range page.Words {
		page.Words[i].Text = replacer.Replace(w.Text)
	}
	return doc.Reading{Pages: []doc.Page{page}}
}

// itemisedBill returns a scanned bill with one priced item, one amount without a price, and their total.
func itemisedBill(label string) doc.Reading {
	return printedFrom(doc.FromOCR, `
Fenwick Self Storage Ltd                    Invoice
9 Wharf Road                                Invoice no.       77120
Hull HU1 2AB                                Invoice date      14.03.2026
Tel 01632 960 481

Bill to:
Harbour Works Ltd

Description        Qty     Price               Amount
Unit hire           2     45.00                 90.00 EUR
`+fmt.Sprintf("%-48s", label)+`40.00 EUR
Total                                          130.00 EUR
...
Thank you for storing with Fenwick Self Storage Ltd`)
}

func TestDismissedDoubtReturnsOnlyWithAnotherCause(t *testing.T) {
	t.Parallel()
	invoice, sundries := fixturetest.Type(t, "invoice"), itemisedBill("Sundries")
	noted := func(note string) doc.Reading {
		return storageBill("Net total=100.00", "VAT 20%=20.00", "Gross total=120.00", "|", note)
	}
	disclaimed, paid := noted("This is not a VAT invoice"), noted("Placeno bankovním převodem:=120.00")
	for name, c := range map[string]struct {
		first    doc.Reading
		changes  []string
		finishes bool
	}{
		"same amount":             {sundries, nil, true},
		"same amount, other item": {sundries, []string{"45.00", "47.00", "90.00", "94.00", "130.00", "134.00"}, true},
		"other amount":            {sundries, []string{"40.00", "55.00", "130.00", "145.00"}, false},
		"other label":             {sundries, []string{"Sundries", "Unsettled"}, false},
		"same disclaimer":         {disclaimed, nil, true},
		"other disclaimer":        {disclaimed, []string{"VAT", "tax"}, false},
		"paid again":              {paid, []string{"120.00", "240.00", "100.00", "200.00", "20.00", "40.00"}, true},
		"copy":                    {printedFrom(doc.FromText, "COPY\n"+traderInvoice), nil, false},
	} {
		if first := answerWithMemory(t, invoice, nil, c.first); first.Route != doc.RouteReview {
			t.Errorf("%s: the first invoice raises no doubt", name)
		}
		m := learnApproval(t, c.first)
		got := answerWithMemory(t, invoice, m, withText(c.first, append(c.changes, "77120", "77185", "14.03.2026", "14.04.2026")...))
		if finishes := got.Route == doc.RouteLocal; finishes != c.finishes || name == "copy" && !got.HasWarning(doc.WarnInvoiceCopy) {
			t.Errorf("%s: finishes: %v; holds: %v; fields: %+v", name, finishes, got.Holds, got.Fields)
		}
	}
}

func TestDismissedPaymentReturnsWithANewNote(t *testing.T) {
	t.Parallel()
	invoice := fixturetest.Type(t, "invoice")
	paid := func(notes ...string) doc.Reading {
		return storageBill(append([]string{"Net total=100.00", "VAT 20%=20.00", "Gross total=120.00", "|", "Paid by card"}, notes...)...)
	}
	m := learnApproval(t, paid("Thank you"))
	for note, want := range map[string]bool{
		"Thank you": true, "Your card was declined.": false, "Please transfer the remaining 30.00 EUR.": false,
	} {
		got := answerWithMemory(t, invoice, m, withText(paid("Thank you", note), "77120", "77185", "14.03.2026", "14.04.2026"))
		if finishes := got.Route == doc.RouteLocal; finishes != want {
			t.Errorf("%s: finishes: %t; the amount due is %+v", note, finishes, got.Field("due_total"))
		}
	}
}

func TestDismissalNeedsAReviewerWhoLeftTheValue(t *testing.T) {
	t.Parallel()
	invoice, bill := fixturetest.Type(t, "invoice"), itemisedBill("Sundries")
	resultAfter := func(lessons ...lesson.Lesson) doc.Result {
		return answerWithMemory(t, invoice, lesson.NewMemory(invoice, lessons), bill)
	}
	approved := approveUnchanged(t, bill)
	if got := resultAfter(approved); !got.Field("gross_total").Accepted || len(got.DismissedHolds) != 1 {
		t.Fatalf("after an approval, the result is %+v", got)
	}
	agreed, corrected := approveUnchanged(t, bill), approveUnchanged(t, bill)
	agreed.Fields, agreed.LooseAmounts = answerWithMemory(t, invoice, nil, bill).Fields, nil
	corrected.ID, corrected.Labels["due_total"] = "second", "90.00"
	for name, lessons := range map[string][]lesson.Lesson{"no reviewer": {agreed}, "corrected since": {approved, corrected}} {
		if got := resultAfter(lessons...); len(got.DismissedHolds) > 0 || accept.Has(*got.Field("gross_total"), accept.Dismissed) {
			t.Errorf("%s: the result is %+v", name, got)
		}
	}
}

func TestCopyMarkNeedsTwoDismissals(t *testing.T) {
	t.Parallel()
	invoice, marked := fixturetest.Type(t, "invoice"), printedFrom(doc.FromText, "COPY\n"+traderInvoice)
	first, second := approveUnchanged(t, marked), approveUnchanged(t, marked)
	second.ID = "second"
	for want, lessons := range map[bool][]lesson.Lesson{true: {first}, false: {first, second}} {
		if got := answerWithMemory(t, invoice, lesson.NewMemory(invoice, lessons), marked); got.HasWarning(doc.WarnInvoiceCopy) != want {
			t.Errorf("after %d approvals, the holds are %v", len(lessons), got.Holds)
		} else if !want && (len(got.DismissedHolds) != 1 || len(got.DismissedHolds[0].Templates) != 2) {
			t.Errorf("the dismissed holds are %+v, want one with both approvals", got.DismissedHolds)
		}
	}
}

// A number of month and year could be a billing period. It is asked about at most once.
func TestNumberOfMonthAndYearIsAskedOnce(t *testing.T) {
	t.Parallel()
	invoice, bill := fixturetest.Type(t, "invoice"), storageBill("Net total=100.00", "VAT 20%=20.00", "Gross total=120.00")
	for name, label := range map[string][]string{"own label": nil, "bare label": {"no.", ""}} {
		first := withText(bill, append(label, "77120", "03/2026")...)
		m := lesson.NewMemory(invoice, []lesson.Lesson{approveUnchanged(t, first)})
		got := answerWithMemory(t, invoice, m, withText(first, "03/2026", "04/2026", "14.03.2026", "14.04.2026"))
		if f := fixturetest.Field(got.Fields, "invoice_number"); f.Value != "04/2026" || !f.Accepted {
			t.Errorf("%s: the next number is %+v", name, f)
		}
	}
}

// An amount of six digits also has the form of a phone number, but it does not identify the supplier.
func TestCopyMarkIsDismissedWhateverTheAmounts(t *testing.T) {
	t.Parallel()
	invoice := fixturetest.Type(t, "invoice")
	bill := func(net int, phone string) doc.Reading {
		return printedFrom(doc.FromText, fmt.Sprintf("Marder Textil GmbH\nMarderweg 1, 59111 Bonn\n%s\n\nBill to:\nHarbour Works Ltd\n\nInvoice\n"+
			"Invoice date: 2026-10-01\nInvoice number: SU%d\n\nNet amount EUR %[2]d.00\nVAT 20 %% EUR %d.00\nTotal amount EUR %d.00\nCOPY\n",
			phone, net, net/5, net+net/5))
	}
	for _, c := range []struct {
		phone, nextPhone string
		isHeld           bool
	}{{"", "", false}, {"Tel. 01.99.00.12.34", "Tel. 01.99.00.12.34", false}, {"Tel. 01.99.00.12.34", "Tel. 01.99.00.56.78", true}} {
		first, second := approveUnchanged(t, bill(1100, c.phone)), approveUnchanged(t, bill(1250, c.phone))
		second.ID = "second"
		got := answerWithMemory(t, invoice, lesson.NewMemory(invoice, []lesson.Lesson{first, second}), bill(1400, c.nextPhone))
		if got.HasWarning(doc.WarnInvoiceCopy) != c.isHeld {
			t.Errorf("%+v: the holds are %v", c, got.Holds)
		}
	}
}

func TestCopyMarkIsNotDismissedForNamesake(t *testing.T) {
	t.Parallel()
	const vatID, account, phone = "VAT no. GB 980780684", "IBAN DE89 3704 0044 0532 0130 00", "Tel. 0113 496 0123\n"
	invoice := fixturetest.Type(t, "invoice")
	bill := func(net int, identifiers string) doc.Reading {
		return printedFrom(doc.FromText, fmt.Sprintf("Harlow Joinery Ltd\n4 Mill Lane\n%s\n\nBill to:\nHarbour Works Ltd\n\nInvoice\n"+
			"Invoice date: 2026-10-01\nInvoice number: SU%d\n\nNet amount EUR %[2]d.00\nVAT 20 %% EUR %d.00\nTotal amount EUR %d.00\nCOPY\n",
			identifiers, net, net/5, net+net/5))
	}
	for _, c := range []struct {
		first, second, next string
		isHeld              bool
	}{
		{"", "", vatID, true},
		{"", "", account, true},
		{"", "", "Order number: 48120077", false},
		{"", vatID, vatID, false},
		{account, account, account, false},
		{phone, phone, phone + vatID, false},
	} {
		first, second := approveUnchanged(t, bill(1100, c.first)), approveUnchanged(t, bill(1250, c.second))
		second.ID = "second"
		got := answerWithMemory(t, invoice, lesson.NewMemory(invoice, []lesson.Lesson{first, second}), bill(1400, c.next))
		if got.HasWarning(doc.WarnInvoiceCopy) != c.isHeld {
			t.Errorf("%+v: the holds are %v", c, got.Holds)
		}
	}
}
