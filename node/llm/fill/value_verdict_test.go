package fill_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

func TestVerdict_OnAPaidInvoice(t *testing.T) {
	t.Parallel()
	card := []string{"Paid in full by Visa card on 14 March 2026. Thank you."}
	settled := []string{"| | Payment received | -120.00", "| | Balance due | 0.00"}
	part := []string{"| | Deposit paid | -50.00", "| | Balance due | 70.00"}
	debit := []string{"The amount will be collected by direct debit."}
	for _, c := range []struct {
		title, property string
		notes           []string
		answer          int
		stops           bool
	}{
		{"Invoice to pay", "total", nil, 120, false},
		{"Invoice to pay", "total", []string{"PAID"}, 120, true},
		{"InvoiceToPay", "total", card, 120, true},
		{"Facture à payer", "total", settled, 120, true},
		{`Invoice","description":"Bills that we have to pay`, "total", part, 120, true},
		{"Invoice", "total", settled, 120, true},
		{"Invoice", "amount_to_pay", nil, 120, false},
		{"Invoice", "amount_to_pay", card, 120, true},
		{"Invoice", "amount_to_pay", settled, 120, true},
		{"Invoice", "balance", part, 120, true},
		{"Invoice to pay", "amount_to_pay", part, 70, false},
		{"Invoice to pay", "total", debit, 120, true},
		{"Invoice", "amount_to_pay", debit, 120, false},
		{"Invoice", "total", debit, 120, true},
	} {
		d := withSchema(t, numberSchema(c.title, c.property, ""), slices.Concat(firstInvoice, c.notes))
		got := judge(t, d, object{c.property: c.answer})
		if (len(got.Doubts) > 0) != c.stops {
			t.Errorf("%+v: got the doubts %+v", c, got.Doubts)
		}
		if slices.Contains(got.Warnings, doc.NewWarning(doc.WarnDebitMentioned).Text) != (slices.Equal(c.notes, debit) && !c.stops) {
			t.Errorf("%+v: got the warnings %q", c, got.Warnings)
		}
	}
}

func TestStatus_ExactLabelOutranksAQualifiedLabel(t *testing.T) {
	t.Parallel()
	for _, separator := range []string{": GBP ", ": | "} {
		page := []string{"Lease", "Previous monthly rent" + separator + "1,300.00", "Monthly rent" + separator + "1,450.00"}
		d := withSchema(t, numberSchema("Lease", "monthly_rent", ""), page)
		for answer, want := range map[int]string{1450: "confirmed []", 1300: "disputed [label-differs]"} {
			got := readOverHTTP(t, d, doc.AllPages, func(string) object { return object{"monthly_rent": answer} })
			if status := describe(*got.Field("monthly_rent")); status != want {
				t.Errorf("%d after %q is %s, want %s", answer, separator, status, want)
			}
		}
		d = withSchema(t, schemaWith(`"monthly_rent":{"type":"number","description":"in the previous year"}`), page)
		expectDoubts(t, "described", judge(t, d, object{"monthly_rent": 1300}), "", "")
	}
}

func TestStatus_OfATextWithAnUnrelatedPassage(t *testing.T) {
	t.Parallel()
	page := []string{"Lease agreement", "The flat is in Berlin", "Her parents stand surety"}
	for _, c := range []struct {
		description string
		answer      cited
		want        doc.ValueStatus
		isUnchecked bool
	}{
		{"", cited{page[0], "Not specified"}, doc.ValueNotOnPage, false},
		{"", cited{page[0], "N/A"}, doc.ValueNotOnPage, false},
		{"", cited{page[2], "The tenant's parents"}, doc.ValueDerived, false},
		{"", cited{page[1], "Germany"}, doc.ValueDerived, false},
		{"the kind of guarantor", cited{page[2], "family"}, doc.ValueDerived, true},
	} {
		d := withSchema(t, schemaWith(`"guarantor":{"type":"string","description":"`+c.description+`"}`), page)
		got := readOverHTTP(t, d, doc.AllPages, func(string) object { return object{"guarantor": c.answer} })
		if f := *got.Field("guarantor"); accept.StatusOf(f) != c.want || accept.IsUnchecked(f) != c.isUnchecked {
			t.Errorf("%v is %s", c.answer, outcomeOf(f))
		}
	}
}
