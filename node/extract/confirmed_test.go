package extract

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/outcomes"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// traderHead is the top of an invoice whose number has a label that the rules do not know.
const traderHead = `
Invoice

Mara Lindqvist                              Our mark          W-0417
4 Kiln Lane                                 Invoice date      14.03.2026
Leeds LS1 4AB
Tel 01632 960 481

Bill to:
Harbour Works Ltd

`

// traderBill returns an invoice with the given lines. A line "label=amount" has its amount in the last column.
func traderBill(lines ...string) doc.Reading {
	text := traderHead
	for _, line := range lines {
		if label, amount, ok := strings.Cut(line, "="); ok {
			line = fmt.Sprintf("%-50s%14s EUR", label, amount)
		}
		text += line + "\n"
	}
	return printedFrom(doc.FromText, text)
}

// confirmBills returns the memory after a reviewer has confirmed each reading with its values, given as "field=value".
func confirmBills(t *testing.T, readings []doc.Reading, values ...string) *lesson.Memory {
	t.Helper()
	invoice := fixturetest.Type(t, "invoice")
	var lessons []lesson.Lesson
	for i, reading := range readings {
		l := lesson.Lesson{ID: fmt.Sprint(i), Reading: reading, Read: map[string]string{}, Labels: map[string]string{
			"seller_name": "Mara Lindqvist", "invoice_number": "W-0417", "invoice_date": "2026-03-14", "currency": "EUR",
			"net_total": "", "tax_total": "", "due_total": "", "iban": "",
		}, Approved: map[string]string{"type_code": "380"}}
		for pair := range strings.FieldsSeq(values[i]) {
			name, v, _ := strings.Cut(pair, "=")
			l.Labels[name] = v
		}
		for _, f := range answerWithMemory(t, invoice, nil, reading).Fields {
			l.Read[f.Name] = f.Value
		}
		lessons = append(lessons, l)
	}
	return lesson.NewMemory(invoice, lessons)
}

func confirmBill(t *testing.T, reading doc.Reading, values string) *lesson.Memory {
	t.Helper()
	return confirmBills(t, []doc.Reading{reading}, values)
}

// wantOutcome checks the values of reading, given as "field=value", and whether it goes straight through.
func wantOutcome(t *testing.T, name string, m *lesson.Memory, reading doc.Reading, values string, finishes bool) doc.Result {
	t.Helper()
	invoice := fixturetest.Type(t, "invoice")
	got := answerWithMemory(t, invoice, m, reading)
	for pair := range strings.FieldsSeq(values) {
		if field, want, _ := strings.Cut(pair, "="); fixturetest.Field(got.Fields, field).Value != want {
			t.Errorf("%s: %s is %q, want %q", name, field, fixturetest.Field(got.Fields, field).Value, want)
		}
	}
	if (got.Route == doc.RouteLocal) != finishes {
		t.Errorf("%s: route %s, reasons %+v, warnings %v", name, got.Route, invoice.ReviewReasons(got.Fields, nil), got.Warnings)
	}
	return got
}

func TestConfirmedArithmeticSettlesAmountDue(t *testing.T) {
	t.Parallel()
	bill := func(extra, due string) doc.Reading {
		return traderBill("Net total=200.00", "VAT 20%=40.00", "Services=240.00", extra, "Kindly send="+due)
	}
	plain := confirmBill(t, bill("", "240.00"), "net_total=200.00 tax_total=40.00 gross_total=240.00 due_total=240.00")
	wantOutcome(t, "first difference", plain, bill("App purchases=13.50", "253.50"), "gross_total=240.00 due_total=253.50", false)

	m := confirmBill(t, bill("App purchases=9.90", "249.90"), "net_total=200.00 tax_total=40.00 gross_total=240.00 due_total=249.90")
	got := wantOutcome(t, "same term", m, bill("App purchases=13.50", "253.50"), "gross_total=240.00 due_total=253.50", true)
	if due := fixturetest.Field(got.Fields, "due_total"); !accept.Has(due, accept.UsualAmountDue) {
		t.Errorf("no evidence for the comparison with the supplier's history: %+v", due)
	}
	wantOutcome(t, "no difference", m, bill("", "240.00"), "gross_total=240.00 due_total=240.00", true)
	wantOutcome(t, "another term", m, bill("Left over=13.50", "253.50"), "", false)
	wantOutcome(t, "does not add up", m, bill("App purchases=13.50", "293.50"), "", false)
	wantOutcome(t, "another sign", m, bill("App purchases=13.50", "226.50"), "", false)
}

func TestConfirmedArithmeticSettlesTotal(t *testing.T) {
	t.Parallel()
	bill := func(extra, total string) doc.Reading {
		return traderBill("Net total=200.00", "VAT 20%=40.00", extra, "Total="+total)
	}
	m := confirmBill(t, bill("Charity texts=9.90", "249.90"), "net_total=200.00 tax_total=40.00 gross_total=249.90 due_total=249.90")
	wantOutcome(t, "same term", m, bill("Charity texts=13.50", "253.50"), "net_total=200.00 gross_total=253.50", true)
	wantOutcome(t, "another term", m, bill("Left over=13.50", "253.50"), "", false)
}

func TestWrongCorrectionTeachesNoArithmetic(t *testing.T) {
	t.Parallel()
	bill := traderBill("Workings=200.00", "Levy=40.00", "Owing=240.00")
	for _, values := range []string{
		"net_total=200.00 tax_total=40.00 gross_total=40.00",
		"net_total=200.00 tax_total=40.00 gross_total=200.00",
		"net_total=200.00 tax_total=200.00 gross_total=240.00",
	} {
		wantOutcome(t, values, confirmBill(t, bill, values), bill, "", false)
	}
}

func TestUnexplainedAmountDueNeedsTwoConfirmations(t *testing.T) {
	t.Parallel()
	bill := func(due string) doc.Reading {
		return traderBill("Kindly send="+due, "\n\n\n\n\n\n\n\n\n\n", "Net total=200.00", "VAT 20%=40.00", "Total=240.00")
	}
	const amounts = "net_total=200.00 tax_total=40.00 gross_total=240.00 due_total="
	wantOutcome(t, "one", confirmBill(t, bill("171.13"), amounts+"171.13"), bill("88.07"), "due_total=88.07", false)
	m := confirmBills(t, []doc.Reading{bill("171.13"), bill("93.41")}, amounts+"171.13", amounts+"93.41")
	wantOutcome(t, "two", m, bill("88.07"), "due_total=88.07", true)
	wantOutcome(t, "more than the total", m, bill("388.07"), "", false)
}

func TestCorrectedTotalDoesNotHoldBillWithoutItsRow(t *testing.T) {
	t.Parallel()
	first := traderBill("Net total=200.00", "VAT 20%=40.00", "Total=271.17", "\n\n\n\n\n\n\n\n\n\n", "Ours   240.00", "Left over=31.17")
	l := lesson.Lesson{ID: "1", Reading: first, Read: map[string]string{"gross_total": "271.17"}, Labels: map[string]string{
		"seller_name": "Mara Lindqvist", "invoice_number": "W-0417", "invoice_date": "2026-03-14", "currency": "EUR",
		"net_total": "200.00", "tax_total": "40.00", "gross_total": "240.00", "due_total": "271.17",
	}}
	m := lesson.NewMemory(fixturetest.Type(t, "invoice"), []lesson.Lesson{l})
	wantOutcome(t, "no arrears", m, traderBill("Net total=300.00", "VAT 20%=60.00", "Total=360.00"), "gross_total=360.00", true)
}

func TestSoleTraderWithUnlabelledTotal(t *testing.T) {
	t.Parallel()
	const head = "Work done                                                  Amount"
	m := confirmBill(t, traderBill(head, "Drawings   8 h x 50=400.00", "", "=400.00"), "gross_total=400.00")
	wantOutcome(t, "more items", m, traderBill(head, "Survey   3 h x 50=150.00", "Models   9 h x 60=540.00", "Prints   4 x 5=20.00", "", "=710.00"),
		"gross_total=710.00", true)
	wantOutcome(t, "unpriced amount", m, traderBill(head, "Survey   3 h x 50=150.00", "Left over=400.00", "", "=550.00"), "", false)
	wantOutcome(t, "amount below the total", m, traderBill(head, "Survey   3 h x 50=150.00", "", "=150.00", "Left over=400.00", "=550.00"), "", false)
}

func TestDoubtAboutAmountsLeavesNumberAccepted(t *testing.T) {
	t.Parallel()
	m := confirmBill(t, traderBill("Drawings=400.00", "Owing=400.00"), "gross_total=400.00")
	got := wantOutcome(t, "deduction", m, traderBill("Drawings=400.00", "Owing=400.00", "Holdback=90.00"), "", false)
	if number := fixturetest.Field(got.Fields, "invoice_number"); !number.Accepted {
		t.Errorf("%+v", number)
	}
}

func TestConfirmedAccountAmongSeveral(t *testing.T) {
	t.Parallel()
	bill := func(account string) doc.Reading {
		return traderBill("Drawings=400.00", "Owing=400.00", "", "IBAN "+account, "Dollar account GB82 WEST 1234 5698 7654 32")
	}
	const known, other = "DE89370400440532013000", "DE02120300000000202051"
	m := confirmBill(t, bill(known), "gross_total=400.00 iban="+known)
	wantOutcome(t, "confirmed account", m, bill(known), "iban="+known, true)
	wantOutcome(t, "another account", m, bill(other), "", false)
}

func TestOrdinaryWordingIsNoNewPaymentPhrase(t *testing.T) {
	t.Parallel()
	const usual = "Ignore this if you have already paid"
	bill := func(notes ...string) doc.Reading {
		return traderBill(append([]string{"Drawings=400.00", "Owing=400.00", "\n\n\n"}, notes...)...)
	}
	m := confirmBill(t, bill(usual), "gross_total=400.00 due_total=400.00")
	for name, c := range map[string]struct {
		notes    []string
		finishes bool
	}{
		"repeated":               {[]string{usual, usual}, true},
		"gone":                   {nil, true},
		"deposit without amount": {[]string{usual, "New customers need no deposit from May"}, true},
		"deposit with amount":    {[]string{usual, "We have set off your deposit of 100.00"}, false},
		"another sentence":       {[]string{"This invoice was already paid", usual}, false},
		"stamp":                  {[]string{usual, "PAID"}, false},
	} {
		wantOutcome(t, name, m, bill(c.notes...), "", c.finishes)
	}
}

// scanned returns reading as OCR reads it from a skewed, shrunken and shifted scan. confidences is by word.
func scanned(reading doc.Reading, confidences map[string]float64) doc.Reading {
	const scale, slope, shift = 0.93, 0.02, 45
	p := &reading.Pages[0]
	p.Source = doc.FromOCR
	for i := range p.Words {
		w := &p.Words[i]
		x, y := float64(w.Box[0]+w.Box[2])/2, float64(w.Box[1]+w.Box[3])/2
		at := func(v int, by float64) int { return int(math.Round(scale*(float64(v)+by))) + shift }
		w.Box = doc.Box{at(w.Box[0], -slope*y), at(w.Box[1], slope*x), at(w.Box[2], -slope*y), at(w.Box[3], slope*x)}
		if w.Confidence = 0.99; confidences[w.Text] > 0 {
			w.Confidence = confidences[w.Text]
		}
		w.Text = strings.NewReplacer("Kiln", "Kiin", "Lane", "Larie").Replace(w.Text)
	}
	return reading
}

func TestTemplateReadsScan(t *testing.T) {
	t.Parallel()
	bill := func(item, total string) doc.Reading { return traderBill("Drawings="+item, "", "Owing="+total) }
	m := confirmBill(t, bill("400.00", "400.00"), "gross_total=400.00")
	wantOutcome(t, "clear", m, scanned(bill("650.00", "650.00"), nil), "invoice_number=W-0417 gross_total=650.00", true)
	for name, reading := range map[string]doc.Reading{
		"poorly read number": scanned(bill("650.00", "650.00"), map[string]float64{"W-0417": 0.7}),
		"poorly read total":  scanned(bill("650.00", "650.00"), map[string]float64{"650.00": 0.7}),
		"misread total":      scanned(bill("650.00", "850.00"), nil),
	} {
		wantOutcome(t, name, m, reading, "", false)
	}
}

func TestConfirmedLayoutSettlesType(t *testing.T) {
	t.Parallel()
	bill := func(heading string) doc.Reading {
		reading := traderBill("Drawings=400.00", "Owing=400.00")
		for i, w := range reading.Pages[0].Words {
			if w.Text == "Invoice" {
				reading.Pages[0].Words[i].Text = "Penning"
			}
		}
		reading.Pages[0].Words[0].Text, reading.Pages[0].Words[0].Box[1] = heading, 20
		return reading
	}
	typeOf := func(m *lesson.Memory, reading doc.Reading) (string, bool) {
		q := Question{Types: types.Shipped(), Knowledge: Known{"invoice": {Memory: m}}}
		out, err := New(Config{OCR: noOCR{}}).Answer(WordsFromPages(reading), q)
		if err != nil {
			t.Fatal(err)
		}
		return out.Result.Type, out.Result.Route == doc.RouteLocal
	}
	if name, _ := typeOf(nil, bill("Reckoning")); name == "invoice" {
		t.Fatal("the fixture no longer misleads the classifier")
	}
	m := confirmBill(t, bill("Reckoning"), "gross_total=400.00")
	if name, finishes := typeOf(m, bill("Reckoning")); name != "invoice" || !finishes {
		t.Errorf("same heading: type %s, finishes: %v", name, finishes)
	}
	if name, _ := typeOf(m, bill("Forecast")); name == "invoice" {
		t.Error("another heading is taken for an invoice")
	}
}

func TestDateInSeparateParts(t *testing.T) {
	t.Parallel()
	bill := func(date string) doc.Reading {
		return printedFrom(doc.FromText, strings.Replace(traderHead, "14.03.2026", date, 1)+"Drawings     400.00 EUR\nOwing        400.00 EUR")
	}
	for first, next := range map[string]string{"14     03     2026": "2      11     2026", "March 13, 14 /2026": "November 1, 2 /2026"} {
		wantOutcome(t, first, confirmBill(t, bill(first), "gross_total=400.00"), bill(next), "invoice_date=2026-11-02", true)
	}
}

func TestConfirmedLaterPageSettlesSplit(t *testing.T) {
	t.Parallel()
	const timesheet = "Marsh Staffing Ltd\n4 King Street, York YO1 6BB\n\nDear Sir or Madam,\n\nPerson         Activity        Begun       Ended       Hours worked\nMara           %s        09:00       17:00       8\n\nApproved by the site manager"
	invoice := func(number string) string {
		return strings.Replace(traderHead, "W-0417", number, 1) + "Drawings     400.00 EUR\nOwing        400.00 EUR"
	}
	file := func(second string) doc.Reading {
		reading := fixturetest.Pages(invoice("W-0417"), second)
		reading.Pages[0].Source, reading.Pages[1].Source = doc.FromText, doc.FromText
		return reading
	}
	attached := file(fmt.Sprintf(timesheet, "Drawings"))
	later := file(fmt.Sprintf(timesheet, "Surveyor"))
	for name, c := range map[string]struct {
		confirmed, next doc.Reading
		settled         bool
	}{
		"same attachment":          {attached, later, true},
		"never attached before":    {file(""), later, false},
		"another attachment":       {attached, file("Receipt\n\nNorth car park, level three, paid at the barrier"), false},
		"appended invoice":         {attached, file(invoice("W-0418")), false},
		"invoice in place of copy": {file(invoice("W-0417")), file(invoice("W-0418")), false},
		"attachment is an invoice": {attached, file("Credit note\n\n" + fmt.Sprintf(timesheet, "Surveyor") + "\n\nCredit note No: 77120\nTotal        95.00 EUR"), false},
	} {
		q := Question{Type: "invoice", Types: types.Shipped(), Knowledge: Known{"invoice": {Memory: confirmBill(t, c.confirmed, "gross_total=400.00")}}}
		plan := Input{Question: q}.findDocuments(c.next.Pages, nil)
		if isSettled := plan.Whole() && len(plan.Proposed) == 0; isSettled != c.settled {
			t.Errorf("%s: %+v", name, plan)
		}
	}
}

func TestConfirmationSettlesUnknownDeduction(t *testing.T) {
	t.Parallel()
	record := outcomes.OpenByName(t)
	bill := func(item, off, rest string) doc.Reading {
		return traderBill("Drawings="+item, "", "Total="+item, "Broker's share=-"+off, "Amount due="+rest)
	}
	first, next := bill("400.00", "60.00", "340.00"), bill("600.00", "90.00", "510.00")
	total := fixturetest.Field(wantOutcome(t, "first", nil, first, "", false).Fields, "gross_total")
	record.Check(t, "first", outcomes.DescribeField(&total, "340.00"))
	if total.Accepted && total.Value != "340.00" {
		t.Errorf("%+v", total)
	}
	wantOutcome(t, "reduction", confirmBill(t, first, "gross_total=340.00 due_total=340.00"), next, "gross_total=510.00 due_total=510.00", true)
	wantOutcome(t, "payment", confirmBill(t, first, "gross_total=400.00 due_total=340.00"), next, "gross_total=600.00 due_total=510.00", true)
}

func TestUnprintedCurrencyNeedsTwoConfirmations(t *testing.T) {
	t.Parallel()
	bill := printedFrom(doc.FromText, traderHead+"Drawings     400.00\nOwing        400.00\n\n\nWe also have a USD account\nUnited Kingdom, Tel +44 1632 960481")
	const values = "gross_total=400.00 currency=GBP"
	wantOutcome(t, "once", confirmBill(t, bill, values), bill, "", false)
	wantOutcome(t, "twice", confirmBills(t, []doc.Reading{bill, bill}, values, values), bill, values, true)
}
