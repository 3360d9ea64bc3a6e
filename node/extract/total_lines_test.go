package extract

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/outcomes"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// describeLines returns the role, amount and rate of each line. An asterisk marks a derived amount.
func describeLines(lines []doc.TotalLine) string {
	var out []string
	for _, l := range lines {
		text := string(l.Role) + " " + strings.TrimSuffix(l.Amount, ".00")
		if l.Derived {
			text += "*"
		}
		if l.Rate != "" {
			text += " at " + l.Rate
		}
		out = append(out, text)
	}
	return strings.Join(out, ", ")
}

func TestTotalLines(t *testing.T) {
	t.Parallel()
	const (
		taxed, taxedLines = "Subtotal=1,000.00;VAT 19%=190.00;", "items 1000, tax 190 at 19, "
		total, totalLines = taxed + "Total=1,190.00;", taxedLines + "result 1190, "
	)
	for name, c := range map[string]struct{ printed, lines, fields string }{
		"discount and shipping": {
			"Subtotal=1,000.00;Discount=100.00;Shipping=50.00;VAT 19%=180.50;Total=1,130.50",
			"items 1000, discount -100, charge 50, tax 180.50 at 19, result 1130.50", "net_total=950.00",
		},
		"untaxed shipping": {
			taxed + "Shipping=45.00;Total=1,235.00", taxedLines + "charge_after_tax 45, result 1235", "net_total=1045.00",
		},
		"discount after tax": {
			taxed + "Discount=-50.00;Total=1,140.00", taxedLines + "discount_after_tax -50, result 1140",
			"net_total=1000.00 discount_after_tax=50.00 allowance_total=",
		},
		"discount after the total": {
			total + "Discount=-50.00;Amount due=1,140.00", totalLines + "discount_after_tax -50, result 1140",
			"net_total=1000.00 discount_after_tax=50.00 prepaid_total=",
		},
		"withholding in the total": {
			taxed + "Withholding tax 15%=-150.00;Total=1,040.00",
			taxedLines + "result 1190*, withholding -150 at 15, result 1040", "tax_total=190.00 withholding_total=150.00",
		},
		"withholding after the total": {
			total + "Tax withheld 15%=-150.00;Amount due=1,040.00", totalLines + "withholding -150 at 15, result 1040",
			"withholding_total=150.00 prepaid_total=",
		},
		"retention, credit and payment": {
			total + "Retention 5%=-50.00;Credit applied=-40.00;Paid by credit card=-300.00;Amount due=800.00",
			totalLines + "retention -50 at 5, credit -40, payment -300, result 800",
			"retention_total=50.00 credit_total=40.00 prepaid_total=300.00",
		},
		"two rates": {
			"Subtotal=300.00;VAT 19% of 200.00=38.00;VAT 7% of 100.00=7.00;Total=345.00",
			"items 300, tax 38 at 19, tax 7 at 7, result 345", "tax_total=45.00",
		},
		"rounded coefficient": {
			"Subtotal=3,470.88;VAT=729.12;Total=4,200.00;|;The rate is 21 %\n",
			"items 3470.88, tax 729.12 at 21, result 4200", "tax_total=729.12",
		},
		"rounding": {
			"Subtotal=100.10;VAT 19%=19.02;Rounding=-0.12;Total=119.00",
			"items 100.10, tax 19.02 at 19, rounding -0.12, result 119", "gross_total=119.00",
		},
		"arrears": {
			total + "Previous balance=210.00;Amount due=1,400.00", totalLines + "arrears 210, result 1400", "previous_balance=210.00",
		},
		"credit note": {
			"Subtotal=-1,000.00;VAT 19%=-190.00;Total=-1,190.00", "items -1000, tax -190 at 19, result -1190", "withholding_total=",
		},
		"credit note with two rates": {
			"Subtotal=-300.00;VAT 19%=-38.00;VAT 7%=-7.00;Total VAT=-45.00;Total=-345.00",
			"items -300, tax -38 at 19, tax -7 at 7, result -345", "tax_total=-45.00",
		},
		"unknown deduction": {
			total + "Quota=-70.00;Amount due=1,120.00", totalLines + "unknown -70, result 1120", "due_total=1120.00",
		},
		"unknown deducted tax": {
			total + "Contractor tax=-70.00;Amount due=1,120.00", totalLines + "unknown -70, result 1120", "tax_total=190.00",
		},
		"requested deposit": {
			total + "Deposit required=300.00;Balance due=890.00", totalLines + "unknown -300, result 890", "",
		},
		"duty": {
			taxed + "Tourist tax=8.00;Total=1,198.00", taxedLines + "charge_after_tax 8, result 1198", "tax_total=190.00",
		},
		"two taxes and untaxed shipping": {
			"Subtotal=1,000.00;Shipping=25.00;State tax 6%=60.00;City tax 2%=20.00;Total=1,105.00",
			"items 1000, charge 25, tax 60 at 6, tax 20 at 2, result 1105", "tax_total=80.00",
		},
		"stray amount": {
			taxed + "Quota=70.00;Total=1,190.00", totalLines + "unexplained 70", "gross_total=1190.00",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			invoice, bill := fixturetest.Type(t, "invoice"), storageBill(strings.Split(c.printed, ";")...)
			memories := map[string]*lesson.Memory{"rules": nil}
			isExplained := !strings.Contains(c.lines, ", un")
			if isExplained {
				memories["template"] = lesson.NewMemory(invoice, []lesson.Lesson{approveUnchanged(t, bill)})
			}
			for reader, m := range memories {
				res := answerWithMemory(t, invoice, m, bill)
				if got := describeLines(res.Totals); got != c.lines {
					t.Errorf("%s: lines are %s, want %s", reader, got, c.lines)
				}
				for pair := range strings.FieldsSeq(c.fields) {
					if field, want, _ := strings.Cut(pair, "="); fixturetest.Field(res.Fields, field).Value != want {
						t.Errorf("%s: %s is %q, want %q", reader, field, fixturetest.Field(res.Fields, field).Value, want)
					}
				}
				for _, f := range res.Fields {
					if isExplained && f.Type == doc.Money && invoice.RequiresVerified(f.Name) && !f.Accepted {
						t.Errorf("%s: %s is unverified: %v", reader, f.Name, f.Evidence)
					}
				}
			}
		})
	}
}

func TestInferredPaymentIsDoubtedBesideNewText(t *testing.T) {
	t.Parallel()
	invoice := fixturetest.Type(t, "invoice")
	bill := func(note string) doc.Reading {
		return storageBill("Net total=100.00", "VAT 20%=20.00", "Gross total=120.00", "|", "Paid by card\n"+note+"\n")
	}
	m := learnApproval(t, bill(""))
	for _, note := range []string{"", "Please transfer the remaining 30.00 EUR.", "Your card was declined.", "Bounced"} {
		res := answerWithMemory(t, invoice, m, withText(bill(note), "77120", "77185", "14.03.2026", "14.04.2026"))
		if finishes := res.Route == doc.RouteLocal; finishes != (note == "") {
			t.Errorf("with the note %q, the route is %s and the holds are %v", note, res.Route, res.Holds)
		}
	}
}

func TestTaxesWithoutPrintedBases(t *testing.T) {
	t.Parallel()
	bill := storageBill("Subtotal=300.00", "VAT 19%=38.00", "VAT 7%=7.00", "Total=345.00")
	lines := answerWithMemory(t, fixturetest.Type(t, "invoice"), nil, bill).Totals
	if len(lines) != 4 || lines[1].Base != "200.00" || lines[2].Base != "100.00" {
		t.Fatalf("lines are %+v", lines)
	}
	if l := lines[2]; l.Label != "VAT 7%" || l.Page != 1 || l.Box == nil || l.Source != doc.FromText {
		t.Errorf("the second tax is %+v", l)
	}
}

func TestReviewedStrayAmountIsANote(t *testing.T) {
	t.Parallel()
	invoice := fixturetest.Type(t, "invoice")
	bill := storageBill("Subtotal=1,000.00", "VAT 19%=190.00", "Quota=70.00", "Total=1,190.00")
	m := lesson.NewMemory(invoice, []lesson.Lesson{approveUnchanged(t, bill)})
	for label, want := range map[string]string{"Quota": "note 70", "Bonus": "unexplained 70"} {
		got := describeLines(answerWithMemory(t, invoice, m, withText(bill, "Quota", label)).Totals)
		if !strings.HasSuffix(got, want) {
			t.Errorf("%s: lines are %s, want %s last", label, got, want)
		}
	}
}

func TestEnteredDeductionIsLearnedOnlyForItsLine(t *testing.T) {
	t.Parallel()
	invoice := fixturetest.Type(t, "invoice")
	bill := func(lines ...string) doc.Reading {
		return storageBill(append([]string{"Subtotal=1,000.00", "VAT 20%=200.00", "Total=1,200.00"}, lines...)...)
	}
	for _, sign := range []string{"-", ""} {
		l := approveUnchanged(t, bill("Quota="+sign+"200.00", "Amount due=1,000.00")) // as much as the VAT
		l.Read["prepaid_total"], l.Labels["prepaid_total"], l.Labels["withholding_total"] = "200.00", "", "200.00"
		m := lesson.NewMemory(invoice, []lesson.Lesson{l})
		for name, c := range map[string]struct {
			bill doc.Reading
			want string
		}{
			"another amount":   {bill("Quota="+sign+"120.00", "Amount due=1,080.00"), "120.00"},
			"no deduction":     {bill(), ""},
			"another supplier": {withText(bill(), "Fenwick", "Oakley", "Wharf", "Mill", "960", "123"), ""},
		} {
			fs := answerWithMemory(t, invoice, m, c.bill).Fields
			withheld, paid := fixturetest.Field(fs, "withholding_total").Value, fixturetest.Field(fs, "prepaid_total").Value
			if withheld != c.want || paid != "" {
				t.Errorf("%s, sign %q: withheld %q and paid %q, want only %q withheld", name, sign, withheld, paid, c.want)
			}
		}
	}
}

func TestCreditEnteredAsPaymentIsDeductedOnce(t *testing.T) {
	t.Parallel()
	invoice := fixturetest.Type(t, "invoice")
	bill := storageBill("Subtotal=1,000.00", "VAT 20%=200.00", "Total=1,200.00",
		"Credit applied=-70.00", "Amount due=1,130.00")
	l := approveUnchanged(t, bill)
	l.Read["credit_total"], l.Labels["credit_total"], l.Labels["prepaid_total"] = "70.00", "", "70.00"
	res := answerWithMemory(t, invoice, lesson.NewMemory(invoice, []lesson.Lesson{l}), bill)
	if got := describeLines(res.Totals); res.Field("credit_total") != nil || !strings.Contains(got, "payment -70") {
		t.Errorf("lines are %s, and the credit is %v", got, res.Field("credit_total"))
	}
}

func TestDutyDoesNotFinishAsTheTax(t *testing.T) {
	t.Parallel()
	record := outcomes.OpenByName(t)
	invoice := fixturetest.Type(t, "invoice")
	for _, label := range []string{"Imposta di bollo", "Tourist tax"} {
		bill := storageBill("Subtotal=1,000.00", label+"=2.00", "Total=1,002.00")
		fs := answerWithMemory(t, invoice, lesson.NewMemory(invoice, nil), bill).Fields
		record.Check(t, label, fmt.Sprintf("tax %q; total %s", fixturetest.Field(fs, "tax_total").Value, outcomes.DescribeField(new(fixturetest.Field(fs, "gross_total")), "1002.00")))
		if fixturetest.Field(fs, "tax_total").Value == "2.00" && fixturetest.Field(fs, "gross_total").Accepted {
			t.Errorf("%s is the tax of an accepted total", label)
		}
	}
}
