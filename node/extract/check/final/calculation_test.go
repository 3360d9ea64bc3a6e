package final

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func withCodes(pages []doc.Page, codes ...string) []doc.Page {
	for _, code := range codes {
		pages[0].Symbols = append(pages[0].Symbols, doc.Symbol{Text: code, Box: doc.Box{10, 900, 110, 1000}})
	}
	return pages
}

func spayd(amount string) string {
	return "SPD*1.0*ACC:CZ6508000000192000145399*AM:" + amount + "*CC:CZK"
}

func TestPaymentCodeDisputesAmountDue(t *testing.T) {
	t.Parallel()
	const donation = "BCD\n002\n1\nSCT\n\nBerghilfe\nDE89370400440532013000\nEUR20.00"
	for name, c := range map[string]struct {
		values   string
		codes    []string
		disputes bool
	}{
		"same amount":     {"due=500.40", []string{spayd("500.4")}, false},
		"less":            {"due=500.40", []string{spayd("400.00")}, true},
		"more":            {"", []string{spayd("600")}, true},
		"other cents":     {"due=500.40", []string{spayd("500.90")}, true},
		"ignored deposit": {"prepaid=100.00 due=400.40", []string{spayd("500.40")}, true},
		"rounded":         {"due=500.40", []string{spayd("500")}, false},
		"instalments":     {"due=500.40", []string{spayd("300.40"), spayd("200")}, false},
		"paid":            {"due=0.00", []string{spayd("500.40")}, false},
		"open amount":     {"due=500.40", []string{spayd("0.00"), spayd(""), spayd("1e9")}, false},
		"other currency":  {"due=500.40 currency=EUR", []string{spayd("12000")}, false},
		"other payee":     {"due=500.40 currency=EUR", []string{donation}, false},
	} {
		pages := withCodes(pageWith("Total=500.40"), c.codes...)
		failures := Check(fixturetest.Type(t, types.Invoice), acceptedAs(t, pages, "gross=500.40@500.40 "+c.values), pages)
		if slices.ContainsFunc(failures, func(f Failure) bool { return f.Warning.Code == doc.WarnPaymentCodeDiffers }) != c.disputes {
			t.Errorf("%s: got %+v", name, failures)
		}
	}
}

func TestPaymentCodeAndRounding(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		above, total, code string
		disputes           bool
	}{
		{"", "600.00", "599.50", true},
		{"", "600.00", "600.01", true},
		{"", "600.42", "600.43", true},
		{"", "600.42", "600.40", false},
		{"", "600.42", "601", false},
		{"Goods=599.50;Postage=0.50;", "600.00", "599.50", true},
		{"Sum=599.50;Rounding=0.50;", "600.00", "599.50", false},
		{"Sum=599.50;Rounding=0.50;", "600.00", "599.70", true},
	} {
		pages := withCodes(pageWith(c.above+"Total="+c.total), spayd(c.code))
		v := newInvoice(fixturetest.Type(t, types.Invoice), acceptedAs(t, pages, "gross="+c.total+"@"+c.total), pages)
		if got := v.checkPaymentCodes(); (len(got) > 0) != c.disputes {
			t.Errorf("%+v: got %+v", c, got)
		}
	}
}

func TestPaymentCodeDoesNotDisputeZeroTotal(t *testing.T) {
	t.Parallel()
	pages := withCodes(pageWith("Total=0.00"), spayd("4356"))
	if failures := Check(fixturetest.Type(t, types.Invoice), acceptedAs(t, pages, "gross=0.00@0.00 due=0.00"), pages); len(failures) > 0 {
		t.Errorf("got %+v", failures)
	}
}

func TestConfirmCalculation(t *testing.T) {
	t.Parallel()
	const page, values = "Net=100.00;VAT 19%=19.00;Total=119.00", "net=100.00@100.00 tax=19.00@19.00 gross=119.00@119.00 "
	invoice := fixturetest.Type(t, types.Invoice)
	for name, c := range map[string]struct {
		page, values, code string
		doubt              *accept.Reason
		want               bool
	}{
		"printed tax":       {page: page, values: values + "due=119.00", want: true},
		"payment code":      {"=119.00", "gross=119.00@119.00 due=119.00", spayd("119"), accept.WeakContext, true},
		"only the sum":      {page: "Total=119.00", values: "net=119.00 tax=0.00 gross=119.00@119.00 due=119.00"},
		"no context":        {page: page, values: values, doubt: accept.WeakContext},
		"failed check":      {page: page, values: values, doubt: accept.TemplateDisagrees},
		"hint despite code": {page, values + "due=119.00", spayd("119"), accept.PaymentHinted, false},
		"disputing code":    {page: page, values: values + "due=119.00", code: spayd("90")},
		"not all is due":    {page: page + ";Paid=50.00", values: values + "prepaid=50.00@50.00 due=69.00"},
		"loose amount":      {page: page + ";Xyz=50.00", values: values + "due=119.00"},
		"another rate":      {page: "Net=100.00;VAT 7%=19.00;Total=119.00", values: values},
	} {
		pages := withCodes(pageWith(c.page), c.code)
		res := acceptedAs(t, pages, c.values)
		for i, f := range res.Fields {
			if res.Fields[i] = accept.Unconfirm(f, 0.5); c.doubt != nil {
				accept.Record(&res.Fields[i], c.doubt)
			}
		}
		got := ConfirmCalculation(invoice, &res, pages)
		if got != c.want || slices.ContainsFunc(res.Fields, func(f doc.Field) bool { return f.Accepted != c.want }) {
			t.Errorf("%s: got %v with %+v", name, got, res.Fields)
		}
	}
}
