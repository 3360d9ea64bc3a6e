package einvoice

import (
	"bytes"
	"slices"
	"strings"
	"testing"
)

// changed is the UBL invoice of the fixtures with some of its text exchanged.
func changed(t *testing.T, pairs ...string) []byte {
	t.Helper()
	xml := fixture(t, "ubl_invoice.xml")
	for i := 0; i < len(pairs); i += 2 {
		if !bytes.Contains(xml, []byte(pairs[i])) {
			t.Fatalf("no %s in the fixture", pairs[i])
		}
		xml = bytes.ReplaceAll(xml, []byte(pairs[i]), []byte(pairs[i+1]))
	}
	return xml
}

// What the official rules call right is not called wrong.
func TestOfficialRules(t *testing.T) {
	const extension = "xrechnung_3.0#conformant#urn:xeinkauf.de:kosit:extension:xrechnung_3.0</cbc:CustomizationID>"
	const thirdParty = `<cac:PrepaidPayment><cbc:ID>Ticket</cbc:ID><cbc:PaidAmount currencyID="SEK">29.96</cbc:PaidAmount></cac:PrepaidPayment><cac:TaxTotal><cbc:TaxAmount currencyID="EUR">`
	for name, tc := range map[string]struct {
		xml     []byte
		field   string
		want    string
		rowWant string // check of the first line
	}{
		"third party payments of the extension are due, too": {xml: changed(t, "xrechnung_3.0</cbc:CustomizationID>", extension,
			`<cac:TaxTotal><cbc:TaxAmount currencyID="EUR">`, thirdParty, ">1008.00<", ">1037.96<"), field: "third_party_total", want: "29.96"},
		"elsewhere they were paid before": {xml: changed(t, `<cac:TaxTotal><cbc:TaxAmount currencyID="EUR">`, thirdParty), field: "third_party_total"},
		"Peppol writes NA for no order":   {xml: changed(t, ">PO-5<", ">NA<"), field: "order_reference"},
		"a creditor identifier is none of the seller": {xml: changed(t, "<cac:PartyName><cbc:Name>NordPaper",
			`<cac:PartyIdentification><cbc:ID schemeID="SEPA">SE97ZZZ1234567890</cbc:ID></cac:PartyIdentification><cac:PartyName><cbc:Name>NordPaper`), field: "seller_id"},
		"one behind it is": {xml: changed(t, "<cac:PartyName><cbc:Name>NordPaper",
			`<cac:PartyIdentification><cbc:ID schemeID="SEPA">SE97ZZZ1234567890</cbc:ID></cac:PartyIdentification><cac:PartyIdentification><cbc:ID>S-7</cbc:ID></cac:PartyIdentification><cac:PartyName><cbc:Name>NordPaper`),
			field: "seller_id", want: "S-7"},
		"a price was rounded before it was written": {xml: changed(t, ">200</cbc:InvoicedQuantity>", ">198</cbc:InvoicedQuantity>", ">51<", ">51.52<"), field: "currency", want: "SEK", rowWant: checkQuantity},
	} {
		t.Run(name, func(t *testing.T) {
			fields, _, warnings, err := parseBytes(tc.xml)
			if err != nil || len(warnings) > 0 {
				t.Fatalf("%q, %v", warnings, err)
			}
			if got := flat(fields)[tc.field]; got != tc.want {
				t.Errorf("%s = %q, want %q", tc.field, got, tc.want)
			}
			if line := cellOf(find(fields, "line_items").Rows[0], "line_total"); tc.rowWant != "" && !slices.Contains(line.Checks, tc.rowWant) {
				t.Errorf("line: %v, failed %v", line.Checks, line.FailedChecks)
			}
		})
	}
}

func TestRowsThatAreWrong(t *testing.T) {
	fields, _, _, err := parseBytes(changed(t, ">51<", ">52<"))
	if err != nil {
		t.Fatal(err)
	}
	if line := cellOf(find(fields, "line_items").Rows[0], "line_total"); !slices.Contains(line.FailedChecks, checkQuantity) {
		t.Errorf("line: %v, failed %v", line.Checks, line.FailedChecks)
	}
}

// Some currencies have thousandths, which are kept and counted.
func TestCurrencyWithThousandths(t *testing.T) {
	const space = `xmlns="urn:oasis:names:specification:ubl:schema:xsd:Invoice-2"`
	xml := `<Invoice ` + space + `><ID>1</ID><DocumentCurrencyCode>OMR</DocumentCurrencyCode><TaxTotal><TaxAmount currencyID="OMR">0.617</TaxAmount></TaxTotal>` +
		`<LegalMonetaryTotal><TaxExclusiveAmount>12.345</TaxExclusiveAmount><TaxInclusiveAmount>12.962</TaxInclusiveAmount><PayableAmount>12.962</PayableAmount></LegalMonetaryTotal></Invoice>`
	for _, currency := range []string{"OMR", "EUR"} {
		fields, _, warnings, err := parseBytes([]byte(strings.ReplaceAll(xml, "OMR", currency)))
		if err != nil {
			t.Fatal(err)
		}
		got := flat(fields)
		if want := map[string]string{"OMR": "12.345 0.617 12.962", "EUR": "12.35 0.62 12.96"}[currency]; strings.Join([]string{got["net_total"], got["tax_total"], got["gross_total"]}, " ") != want {
			t.Errorf("%s: %v; want %s", currency, got, want)
		}
		if len(warnings) > 0 != (currency == "EUR") {
			t.Errorf("%s: %q", currency, warnings)
		}
	}
}

func TestMarkedAsTest(t *testing.T) {
	for _, mark := range []string{"true", "1"} {
		xml := `<CrossIndustryInvoice xmlns="urn:un:unece:uncefact:data:standard:CrossIndustryInvoice:100"><ExchangedDocumentContext><TestIndicator><Indicator>` + mark +
			`</Indicator></TestIndicator></ExchangedDocumentContext></CrossIndustryInvoice>`
		if _, _, warnings, err := parseBytes([]byte(xml)); err != nil || len(warnings) != 1 || !strings.Contains(warnings[0], "test") {
			t.Errorf("%s: %q, %v", mark, warnings, err)
		}
	}
}
