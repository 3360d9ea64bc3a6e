package einvoice

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

const (
	ciiHead = `<CrossIndustryInvoice xmlns="urn:un:unece:uncefact:data:standard:CrossIndustryInvoice:100"><ExchangedDocument><ID>R1</ID><IssueDateTime><DateTimeString format="102">20251014</DateTimeString></IssueDateTime></ExchangedDocument><SupplyChainTradeTransaction><ApplicableHeaderTradeSettlement><InvoiceCurrencyCode>EUR</InvoiceCurrencyCode>`
	ciiFoot = `</ApplicableHeaderTradeSettlement></SupplyChainTradeTransaction></CrossIndustryInvoice>`
	ublHead = `<Invoice xmlns="urn:oasis:names:specification:ubl:schema:xsd:Invoice-2"><ID>R1</ID><IssueDate>2025-10-14</IssueDate><DocumentCurrencyCode>EUR</DocumentCurrencyCode>`
)

// TestDueDate: the last day of a cash discount is not the day by which all is to be paid.
func TestDueDate(t *testing.T) {
	t.Parallel()
	cii := func(text, day, discount string) string {
		return `<SpecifiedTradePaymentTerms><Description>` + text + `</Description><DueDateDateTime><DateTimeString format="102">` + day + `</DateTimeString></DueDateDateTime>` + discount + `</SpecifiedTradePaymentTerms>`
	}
	const less = `<ApplicableTradePaymentDiscountTerms><CalculationPercent>3</CalculationPercent></ApplicableTradePaymentDiscountTerms>`
	for name, c := range map[string]struct {
		xml, want string
		sure      bool
	}{
		"discount first":        {ciiHead + cii("10 Tage 3 %", "20251024", less) + cii("30 Tage netto", "20251113", "") + ciiFoot, "2025-11-13", true},
		"discount last":         {ciiHead + cii("30 Tage netto", "20251113", "") + cii("10 Tage 3 %", "20251024", less) + ciiFoot, "2025-11-13", true},
		"two, in the text":      {ciiHead + cii("#SKONTO#TAGE=8#PROZENT=3.00#", "20251022", "") + cii("#SKONTO#TAGE=14#PROZENT=2.00#", "20251028", "") + cii("", "20251113", "") + ciiFoot, "2025-11-13", true},
		"both in one":           {ciiHead + cii("#SKONTO#TAGE=10#PROZENT=3.00#", "20251113", "") + ciiFoot, "2025-11-13", true},
		"the discount's alone":  {ciiHead + cii("#SKONTO#TAGE=10#PROZENT=3.00#", "20251024", "") + ciiFoot, "2025-10-24", false},
		"of UBL":                {ublHead + `<PaymentTerms><SettlementDiscountPercent>2</SettlementDiscountPercent><PaymentDueDate>2025-10-24</PaymentDueDate></PaymentTerms><PaymentTerms><PaymentDueDate>2025-11-13</PaymentDueDate></PaymentTerms></Invoice>`, "2025-11-13", true},
		"of UBL, for the whole": {ublHead + `<DueDate>2025-11-13</DueDate><PaymentTerms><Note>#SKONTO#TAGE=10#PROZENT=3.00#</Note></PaymentTerms></Invoice>`, "2025-11-13", true},
	} {
		fields, _, _, err := parseBytes([]byte(c.xml))
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if f := find(fields, "due_date"); f == nil || f.Value != c.want || (f.Confidence == 1) != c.sure {
			t.Errorf("%s: %+v, want %s, sure %v", name, f, c.want, c.sure)
		}
	}
}

// TestAmountsAsPrinted: some programs write amounts as they print them, and name those of another currency first.
func TestAmountsAsPrinted(t *testing.T) {
	t.Parallel()
	for raw, want := range map[string]string{"1.234,56": "1234.56", "1234,5": "1234.50", "1,234.56": "1234.56", "100,00": "100.00", "1,234": "", "1,2,3": "", "12.34,56": ""} {
		got, ok := canonical(doc.Money, raw, 2)
		if ok != (want != "") || ok && got != want {
			t.Errorf("%q: %q, %v, want %q", raw, got, ok, want)
		}
	}
	fields, _, _, err := parseBytes([]byte(ublHead + `<LegalMonetaryTotal><PayableAmount currencyID="USD">130.00</PayableAmount><PayableAmount currencyID="EUR">119.00</PayableAmount></LegalMonetaryTotal></Invoice>`))
	if f := find(fields, "due_total"); err != nil || f == nil || f.Value != "119.00" {
		t.Errorf("%+v, %v", f, err)
	}
}

// A guessed encoding is reported, which keeps the values that depend on it from being accepted.
func TestCodePageThatIsNotNamed(t *testing.T) {
	t.Parallel()
	for note, sure := range map[string]bool{"Müller": true, "M\xfcller": false, "Plze\xf2": false} {
		fields, _, warnings, err := parseBytes([]byte(strings.Replace(ublHead, "<ID>R1</ID>", "<ID>R1</ID><Note>"+note+"</Note>", 1) + `</Invoice>`))
		if f := find(fields, "notes"); err != nil || f == nil || len(warnings) == 0 != sure {
			t.Errorf("%q: %+v, %q, %v", note, f, warnings, err)
		}
	}
}

// TestWindowsCodePage: a file that says it is UTF-8, or nothing, and is of the Windows code page.
func TestWindowsCodePage(t *testing.T) {
	t.Parallel()
	for _, head := range []string{"", `<?xml version="1.0" encoding="UTF-8"?>`} {
		xml := head + strings.Replace(ublHead, "<ID>R1</ID>", "<ID>R1</ID><Note>M\xf6bel \x80</Note>", 1) + `</Invoice>`
		fields, _, _, err := parseBytes([]byte(xml))
		if f := find(fields, "notes"); err != nil || f == nil || f.Value != "Möbel €" {
			t.Errorf("%q: %+v, %v", head, f, err)
		}
	}
}
