package derive_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/datev"
	"github.com/recto-edge/recto/node/export/ubl"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/review"
)

var approval = doc.Correction{Approve: true}

// afterTax returns an invoice with 400.00 plus 20 % tax, followed by lines such as "Total | 480.00".
func afterTax(lines ...string) []string {
	all := invoice("Invoice", "| | Subtotal | 400.00 EUR", "| | VAT 20% | 80.00 EUR")
	for _, line := range lines {
		all = append(all, "| | "+line+" EUR")
	}
	return all
}

// ubl returns the UBL file of the document, or the reason why there is none.
func (f *fixture) ubl() string {
	xml, err := ubl.Write(f.latest())
	if err != nil {
		return err.Error()
	}
	return string(xml)
}

// expectQuestion checks that the document waits with a question about field, or that it is done if field is empty.
func (f *fixture) expectQuestion(when, field string) {
	f.t.Helper()
	r := f.latest()
	isAsked := slices.ContainsFunc(r.OpenHolds(), func(h doc.ReviewHold) bool {
		return h.Code == doc.HoldTotalsConflict && h.Field == field
	})
	if isAsked == (field == "") || (r.State == doc.StateDone) != (field == "") {
		f.t.Fatalf("%s: state %s with the holds %+v, want a question about %q", when, r.State, r.OpenHolds(), field)
	}
}

func TestDeductionsAreBookedAsWhatTheyAre(t *testing.T) {
	t.Parallel()
	plain := afterTax("Total | 480.00")
	for name, c := range map[string]struct {
		lines                         []string
		entered, total, inBill, inUBL string
	}{
		"withholding":           {afterTax("Total | 480.00", "Tax withheld 15% | -60.00", "Amount due | 420.00"), "", "480.00", "withheld 60.00", "60.00 of withheld tax"},
		"withholding in total":  {afterTax("Withholding tax 15% | -60.00", "Total | 420.00"), "", "480.00", "withheld 60.00", "60.00 of withheld tax"},
		"retention":             {afterTax("Total | 480.00", "Retention | -60.00", "Amount due | 420.00"), "", "480.00", "retained 60.00", "deducts a retention"},
		"discount":              {afterTax("Discount | -60.00", "Total | 420.00"), "", "420.00", "discount_after_tax", "Discount after tax"},
		"entered withholding":   {plain, "withholding_total=60.00", "480.00", "withheld 60.00", "60.00 of withheld tax"},
		"entered retention":     {plain, "retention_total=-60.00", "480.00", "retained 60.00", "deducts a retention"},
		"entered credit":        {plain, "credit_total=60.00", "480.00", "credit 60.00", "a credit of 60.00"},
		"entered discount":      {plain, "discount_after_tax=60.00 gross_total=420.00", "420.00", "discount_after_tax", "Discount after tax"},
		"entered, and in total": {afterTax("Total | 420.00"), "withholding_total=60.00", "480.00", "withheld 60.00", "60.00 of withheld tax"},
		"another role": {
			afterTax("Total | 480.00", "Deposit paid | -60.00", "Amount due | 420.00"),
			"prepaid_total= credit_total=60.00", "480.00", "credit 60.00", "a credit of 60.00",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t, doc.TypeBooked, c.lines)
			f.correct(approval, c.entered)
			for _, when := range []string{"approved", "reprocessed"} {
				f.expectQuestion(when, "")
				f.expect(when, "net_total=400.00 tax_total=80.00 prepaid_total= due_total=420.00")
				rows, bill := f.templateRows("xero"), ""
				for _, row := range rows {
					bill += row["Description"]
				}
				booked, total := f.booked(), cents(c.total)
				if booked["Xero"] != total || booked["QuickBooks"] != total || !strings.Contains(bill, c.inBill) {
					t.Errorf("%s: booked %v as %v", when, booked, rows)
				}
				for format, due := range f.payable() {
					if due != "420.00" {
						t.Errorf("%s: %s pays %s", when, format, due)
					}
				}
				if got := f.ubl(); !strings.Contains(got, c.inUBL) {
					t.Errorf("%s: UBL lacks %q: %s", when, c.inUBL, got)
				}
				if diff := cmp.Diff(totals.Of(f.latest().Result).Lines, f.latest().Result.Totals); diff != "" {
					t.Errorf("%s: the stored lines are stale:\n%s", when, diff)
				}
				f.reprocess()
			}
		})
	}
}

func TestDeductionsOnAnAutomaticDATEVAccount(t *testing.T) {
	t.Parallel()
	f := newFixture(t, doc.TypeBooked, repeated("476,00"))
	f.correct(approval, "discount_after_tax=26,00 gross_total=450,00 retention_total=50,00")
	file, err := datev.Batch(t.Context(), f.source(), doc.Query{}, doc.Datev{
		Consultant: 1001, Client: 1, Year: "2026-01-01", Expense: "3400", Keys: map[string]string{},
		Vendors: []doc.DatevVendor{{Name: "Kanarien Werkzeuge KG", Account: "70001"}},
	})
	f.check(err)
	for _, want := range []string{
		`476,00;"H"`, `26,00;"S";"EUR";;;;70001;3400;"40"`, `"Sicherheitseinbehalt";"50,00";"Zahlbetrag";"400,00"`,
	} {
		if !strings.Contains(string(file), want) {
			t.Errorf("the file lacks %s:\n%s", want, file)
		}
	}
}

func TestRepeatedTotalWithoutTaxFollows(t *testing.T) {
	t.Parallel()
	for _, total := range []string{"900.00", "1100.00"} {
		f := newFixture(t, doc.TypeBooked, invoice("Invoice", "| | Total due | 1,000.00 EUR"))
		f.correct(approval, "gross_total="+total)
		f.expect("corrected", "due_total="+total)
		if formats := f.expectExports("corrected", total, total); len(formats) != 7 || strings.Contains(f.ubl(), "Prepaid") {
			t.Errorf("the invoice is in %v, and in UBL as %s", formats, f.ubl())
		}
	}
}

func TestTotalRaisedToNetPlusTaxIsAlsoDue(t *testing.T) {
	t.Parallel()
	f := newFixture(t, doc.TypeBooked, repeated("462,00")) // the difference is also the house number
	f.correct(approval, "gross_total=476.00")
	for _, when := range []string{"approved", "reprocessed"} {
		f.expectQuestion(when, "")
		f.expect(when, "due_total=476.00")
		f.reprocess()
	}
}

func TestConflictIsAskedOnce(t *testing.T) {
	t.Parallel()
	const raised = "net_total=500.00 tax_total=100.00 gross_total=600.00"
	for name, c := range map[string]struct{ entered, field, answer, inUBL string }{
		"amount due corrected": {raised, "due_total", "due_total=600.00", ">600.00</cbc:PayableAmount>"},
		"payment entered":      {raised, "due_total", "prepaid_total=120.00", ">120.00</cbc:PrepaidAmount>"},
		"amount due approved":  {raised, "due_total", "", "does not follow from its total"},
		"tax approved":         {"tax_total=28.00 gross_total=428.00 due_total=428.00", "tax_total", "", "which tax rates"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t, doc.TypeBooked, withOwnDue("480.00"))
			f.correct(approval, c.entered)
			f.expectQuestion("corrected", c.field)
			f.reprocess()
			f.expectQuestion("reprocessed", c.field)
			f.correct(approval, c.answer)
			f.expectQuestion("answered", "")
			f.reprocess()
			f.expectQuestion("answered and reprocessed", "")
			if got := f.ubl(); !strings.Contains(got, c.inUBL) {
				t.Errorf("UBL lacks %q: %s", c.inUBL, got)
			}
		})
	}
}

func TestTaxesByRateFollowACorrection(t *testing.T) {
	t.Parallel()
	f := newFixture(t, doc.TypeBooked, taxed("Invoice", "480.00"))
	f.correct(approval, "net_total=700.00 tax_total=140.00 gross_total=840.00")
	rows := f.templateRows("default-invoice-taxes")
	if len(rows) != 1 || rows[0]["basis"] != "700.00" || rows[0]["amount"] != "140.00" {
		t.Errorf("taxes by rate: %v", rows)
	}
	if listed, _ := totals.ListedTax(f.latest().Result); listed != 14000 || f.plainRow()["line_total"] != "700.00" {
		t.Errorf("the stored table has the tax %d, and the CSV file %v", listed, f.plainRow())
	}
	f.undo()
	if diff := cmp.Diff(f.extracted.Totals, f.latest().Result.Totals); diff != "" {
		t.Errorf("the calculation after an undo:\n%s", diff)
	}
}

func TestUnverifiedAmountsAreMarkedOrOmitted(t *testing.T) {
	t.Parallel()
	f := newFixture(t, doc.TypeBooked, taxed("Invoice", "480.00"))
	f.correct(approval, "")
	r := f.latest().Result
	r.Field("taxes").Accepted, r.Field("gross_total").Accepted = false, false
	if row := f.templateRows("default-invoice-taxes")[0]; !strings.Contains(row["in_doubt"], "amount") {
		t.Errorf("the row is not marked: %v", row)
	}
	if len(r.Totals) == 0 || r.WithoutUnverified().Totals != nil {
		t.Errorf("the calculation %v is missing, or reveals an unverified amount", r.Totals)
	}
}

func TestMissingRateIsEnteredNotInvented(t *testing.T) {
	t.Parallel()
	lines := invoice("Invoice", "| | Subtotal | 400.00 EUR", "| | VAT | 80.00 EUR", "| | Total | 480.00 EUR")
	f := newFixture(t, doc.TypeBooked, lines)
	if f.correct(approval, ""); !strings.Contains(f.ubl(), "enter each rate") {
		t.Errorf("without a rate: %s", f.ubl())
	}
	f.correct(doc.Correction{Approve: true, Rows: map[string][]map[string]string{"taxes": {{"rate": "20"}}}}, "")
	f.expectQuestion("entered", "")
	if formats := f.expectExports("entered", "480.00", "480.00"); len(formats) != 7 {
		t.Errorf("with the rate, the invoice is only in %v", formats)
	}
}

func TestCorrectedTaxOfTwoRatesIsAskedAbout(t *testing.T) {
	t.Parallel()
	f := newFixture(t, doc.TypeBooked, invoice("Invoice",
		"| | Net | 4,362.46 EUR", "| | VAT @ 20% | 659.72 EUR", "| | VAT @ 5% | 53.19 EUR", "| | Total | 5,075.37 EUR"))
	f.correct(approval, "net_total=4032.60 tax_total=646.94 gross_total=4679.54")
	f.expectQuestion("corrected", "tax_total")
	f.correct(doc.Correction{Approve: true, Rows: map[string][]map[string]string{"taxes": {
		{"rate": "20", "basis": "2968.73", "amount": "593.75"}, {"rate": "5", "basis": "1063.87", "amount": "53.19"},
	}}}, "")
	if f.expectQuestion("answered", ""); !strings.Contains(f.ubl(), ">593.75<") {
		t.Errorf("UBL lacks the entered tax: %s", f.ubl())
	}
}

func TestEnteredChargeAfterTaxIsBooked(t *testing.T) {
	t.Parallel()
	f := newFixture(t, doc.TypeBooked, afterTax("Total | 500.00"))
	f.correct(approval, "charge_total=20.00")
	f.expect("entered", "net_total=400.00 line_total=400.00")
	for _, sum := range review.Sums(fixturetest.Type(t, doc.TypeBooked), *f.latest().Result) {
		if sum.Wrong {
			t.Errorf("the terms of %s add up to %s, want %s", sum.Total.Field.Name, sum.Comes, sum.Total.Value)
		}
	}
	if formats := f.expectExports("entered", "500.00", "500.00"); len(formats) != 7 {
		t.Errorf("the invoice is only in %v", formats)
	}
}

func TestRaisedTotalWithTheSameTaxIsAskedAbout(t *testing.T) {
	t.Parallel()
	f := newFixture(t, doc.TypeBooked, afterTax("Total | 480.00"))
	f.correct(approval, "net_total=500.00 gross_total=580.00")
	f.expectQuestion("corrected", "tax_total")
	f.correct(approval, "")
	f.expectQuestion("confirmed", "")
}
