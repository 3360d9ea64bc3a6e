package final

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func textPages(text string) []doc.Page {
	pages := fixturetest.Pages(text).Pages
	pages[0].Source = doc.FromText
	return pages
}

// pageWith prints rows such as "Total=12.00", which semicolons separate, with the amounts in one column.
func pageWith(rows string) []doc.Page {
	var text strings.Builder
	for row := range strings.SplitSeq(rows, ";") {
		label, amount, _ := strings.Cut(row, "=")
		fmt.Fprintf(&text, "%-40s%16s\n", label, amount)
	}
	return textPages(text.String())
}

// acceptedAs returns the result of a reader that has accepted values such as "gross=15.00@£15": a field, its value, and
// the word from which it was read, if any.
func acceptedAs(t *testing.T, pages []doc.Page, values string) doc.Result {
	t.Helper()
	res := doc.Result{Type: types.Invoice}
	for entry := range strings.FieldsSeq(values) {
		name, rest, _ := strings.Cut(entry, "=")
		f := doc.Field{Name: name + "_total", Type: doc.Money, Source: doc.FromText,
			Method: accept.Derived, Confidence: 0.9}
		if f.Value, f.Raw, _ = strings.Cut(rest, "@"); name == currencyField {
			f.Name, f.Type = name, doc.Currency
		}
		for _, w := range pages[0].Words {
			if w.Text == f.Raw {
				f.Page, f.Box, f.Method = 1, &w.Box, "label"
			}
		}
		accept.Record(&f, accept.AmountConfirmed)
		res.Fields = append(res.Fields, f)
	}
	res.Fields = accept.Decide(fixturetest.Type(t, types.Invoice), res.Fields)
	return res
}

func TestCheck(t *testing.T) {
	t.Parallel()
	const taxed, net = "Net=1,000.00;VAT 19%=190.00;", "net=1000.00@1,000.00 "
	for _, c := range []struct {
		name, page, values string
		want               doc.WarningCode // of the first failure
	}{
		{"plain", taxed + "Total=1,190.00", net + "tax=190.00@190.00 gross=1190.00@1,190.00 due=1190.00", ""},
		{"spaced thousands", "Total=1 584,00", "gross=1584.00@584,00", ""},
		{"whole units", "Net=13;Tax=2;Total=15", "net=13.00@13 tax=2.00@2 gross=15.00@15", ""},
		{"after a date", "Pay by 2026-03-15 84.00", "gross=84.00@84.00", ""},
		{"calculated total", taxed, net + "tax=190.00@190.00 gross=1190.00", ""},
		{"included tax", "Total with 19% VAT=119.00", "net=100.00 tax=19.00 gross=119.00@119.00", ""},
		{"two taxes", "Net=1,000.00;GST 5%=50.00;PST 7%=70.00;Total=1,120.00",
			net + "tax=120.00 gross=1120.00@1,120.00", ""},
		{"start of a number", "15 March;Net=£13 20.00;VAT=£2 64.00;Total=£15 84.00",
			"net=13.00@£13 tax=2.00@£2 gross=15.00@£15 due=15.00", doc.WarnAmountNotPrinted},
		{"end of a number", "Total=1 584.00", "gross=584.00@584.00", doc.WarnAmountNotPrinted},
		{"credit read as the tax", "Total=2,000.00;Credit memo 118 for $140.00 including tax has been applied.",
			"net=1860.00 tax=140.00@$140.00 gross=2000.00@2,000.00", doc.WarnLooseAmount},
		{"thousands in the line above", "=13;Total=325,00", "gross=325.00@325,00", doc.WarnAmountNotPrinted},
		{"rest in the line below", "Total=13;=325,00", "gross=13.00@13", doc.WarnAmountNotPrinted},
		{"labelled number above", "Items=13;Total=325,00", "gross=325.00@325,00", ""},
		{"apostrophe", "Total=15'84.00", "gross=15.00@15'84.00", doc.WarnAmountNotPrinted},
		{"invisible digit", "Total=216.00", "gross=9216.00@216.00", doc.WarnAmountNotPrinted},
		{"invisible minus", "Total=216.00", "gross=-216.00@216.00", doc.WarnAmountNotPrinted},
		{"printed minus", "Total=216.00-", "gross=-216.00@216.00-", ""},
		{"invented amounts that add up", "Total=216.00", "net=100.00 tax=20.00 gross=120.00", doc.WarnAmountNotPrinted},
		{"withholding", taxed + "Xyz 15%=-150.00;Total=1,040.00",
			net + "tax=40.00 gross=1040.00@1,040.00", doc.WarnTaxRateMismatch},
		{"withholding without rates", "Net=1,000.00;VAT=190.00;Xyz=150.00;Total=1,040.00",
			net + "tax=40.00 gross=1040.00@1,040.00", doc.WarnLooseAmount},
		{"another rate", "Net=1,000.00;VAT 19%=160.00;Total=1,160.00",
			net + "tax=160.00@160.00 gross=1160.00@1,160.00", doc.WarnTaxRateMismatch},
		{"omitted line", taxed + "Xyz=33.00;Total=1,190.00",
			net + "tax=190.00@190.00 gross=1190.00@1,190.00", doc.WarnLooseAmount},
		{"deduction that the amount due ignores", taxed + "Total=1,190.00",
			net + "tax=190.00@190.00 gross=1190.00@1,190.00 withholding=190.00@190.00 due=1190.00",
			doc.WarnLooseAmount},
		{"calculated deduction that the amount due ignores", taxed + "Total=1,190.00",
			net + "tax=190.00@190.00 gross=1190.00@1,190.00 withholding=190.00 due=1190.00", doc.WarnCalculationGap},
		{"total with another sign", "Prices in GBP;Total=$90.00", "gross=90.00@$90.00 currency=GBP",
			doc.WarnCurrencyUnconfirmed},
		{"payment from a word", "Total=121.00;Pago",
			"gross=121.00@121.00 prepaid=121.00@121.00 due=0.00@Pago", doc.WarnPaymentUnconfirmed},
		{"printed payment", "Total=121.00;Card=-121.00", "gross=121.00@121.00 prepaid=121.00@-121.00 due=0.00", ""},
		{"printed balance", "Total=121.00;Due=0.00", "gross=121.00@121.00 prepaid=121.00 due=0.00@0.00", ""},
		{"currency from a place", "New Zealand;Total=$90.00", "gross=90.00@$90.00 currency=NZD",
			doc.WarnCurrencyUnconfirmed},
		{"stated currency", "Prices in NZD;Total=$90.00", "gross=90.00@$90.00 currency=NZD", ""},
		{"total in another currency", "Our EUR account;Total=90.00 CHF",
			"gross=90.00@90.00 currency=EUR", doc.WarnCurrencyUnconfirmed},
	} {
		pages := pageWith(c.page)
		failures := Check(fixturetest.Type(t, types.Invoice), acceptedAs(t, pages, c.values), pages)
		if got := append(failures, Failure{})[0].Warning; got.Code != c.want {
			t.Errorf("%s: got %q, want the code %q", c.name, got.Text, c.want)
		}
	}
}

func TestAmountMustBeTheNumberOfItsCell(t *testing.T) {
	t.Parallel()
	pages := pageWith("Total=1.584")
	pages[0].Words[1].Number = "1584"
	for amount, want := range map[string]int{"1584.00": 0, "1.58": 1} {
		if got := Check(fixturetest.Type(t, types.Invoice), acceptedAs(t, pages,
			"gross="+amount+"@1.584"), pages); len(got) != want {
			t.Errorf("%s: got %v, want %d failures", amount, got, want)
		}
	}
}

func TestApply(t *testing.T) {
	t.Parallel()
	invoiceType, pages := fixturetest.Type(t, types.Invoice), pageWith("Total=£15 84.00")
	res := acceptedAs(t, pages, "gross=15.00@£15")
	for range 2 { // neither a repetition nor a second reader with the same mistake changes the outcome
		Apply(invoiceType, &res, pages)
		if len(res.Holds) != 1 || len(res.Warnings) != 1 || res.Fields[0].Accepted {
			t.Fatalf("got %+v, want one hold and an unverified total", res)
		}
		accept.Record(&res.Fields[0], accept.ReadersAgree)
	}
	hold := res.Holds[0]
	if hold.Field != grossField || hold.Box == nil || !strings.Contains(hold.Text, "15.00") {
		t.Errorf("the hold does not name and locate the total: %+v", hold)
	}
	if hold.IsClearedBy(doc.ClearedByBulkApproval) || !hold.IsClearedBy(doc.ClearedByCorrection) {
		t.Error("a correction must clear the hold, and a bulk approval must not")
	}
	accept.Propose(&res.Fields[0], acceptedAs(t, pages, "gross=1584.00@£15").Fields[0])
	if Apply(invoiceType, &res, pages); len(res.Holds)+len(res.Warnings) > 0 || !res.Fields[0].Accepted {
		t.Errorf("the right amount is still held: %+v", res)
	}
}

func TestPricedItemExplainsTermOfNetTotal(t *testing.T) {
	t.Parallel()
	pages := pageWith("Xyz=5.00;Net=105.00;VAT=10.00;Total=115.00")
	box := &pages[0].Words[1].Box
	for name, c := range map[string]struct {
		price    string
		box      *doc.Box
		accepted bool
		failures int
	}{
		"priced item":      {"5", box, true, 0},
		"no price":         {"", box, true, 1},
		"another place":    {"5", &doc.Box{1, 1, 9, 9}, true, 1},
		"unverified table": {"5", box, false, 1},
	} {
		res := acceptedAs(t, pages, "net=105.00@105.00 tax=10.00@10.00 gross=115.00@115.00")
		row := []doc.Field{{Name: "unit_price", Value: c.price}, {Name: itemSumField, Value: "5.00", Page: 1, Box: c.box}}
		res.Fields = append(res.Fields, doc.Field{Name: itemsTable, Accepted: c.accepted, Rows: [][]doc.Field{row}})
		res.Totals = []doc.TotalLine{
			{Role: doc.TotalItems, Amount: "100.00"},
			{Role: doc.TotalUnknown, Amount: "5.00", Page: 1, Box: box},
			{Role: doc.TotalTax, Amount: "10.00"},
		}
		if got := Check(fixturetest.Type(t, types.Invoice), res, pages); len(got) != c.failures {
			t.Errorf("%s: got %v, want %d failures", name, got, c.failures)
		}
	}
}

func TestTaxMustBeTheLabelledOne(t *testing.T) {
	t.Parallel()
	const amounts = "net=950.00@950.00 gross=1045.00@1,045.00 "
	for _, c := range []struct {
		page, tax string
		isHeld    bool
	}{
		{"Xyz 10%=95.00;VAT 0%=0.00", "tax=95.00@95.00", true},
		{"VAT=0.00", "tax=95.00", true},
		{"VAT 10%=95.00;VAT 0%=0.00", "tax=95.00@95.00", false},
		{"Xyz 10%=95.00", "tax=95.00@95.00", false},
	} {
		pages := pageWith("Subtotal=950.00;" + c.page + ";Total=1,045.00")
		if got := Check(fixturetest.Type(t, types.Invoice), acceptedAs(t, pages, amounts+c.tax), pages); (len(got) > 0) != c.isHeld {
			t.Errorf("%s: got %v, want a failure: %t", c.page, got, c.isHeld)
		}
	}
}
