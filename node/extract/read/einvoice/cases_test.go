package einvoice

import (
	"strings"
	"testing"
)

// specialCase is an edited fixture with the result that ParseFile must give.
type specialCase struct {
	name, file string
	edits      []string
	want       string // name=value pairs, separated by semicolons
	warning    string
	review     bool
}

func runCases(t *testing.T, cases []specialCase) {
	t.Helper()
	for _, c := range cases {
		t.Run(strings.TrimSpace(c.file+" "+c.name), func(t *testing.T) {
			fields, _, warnings, err := parseBytes(edited(t, c.file, c.edits...))
			if err != nil {
				t.Fatal(err)
			}
			got := flat(fields)
			for pair := range strings.SplitSeq(c.want, ";") {
				if name, want, _ := strings.Cut(pair, "="); got[name] != want {
					t.Errorf("%s = %q, want %q", name, got[name], want)
				}
			}
			if all := strings.Join(warnings, "\n"); !strings.Contains(all, c.warning) || c.warning == "" && all != "" {
				t.Errorf("warnings = %q, want %q", warnings, c.warning)
			}
			if review := cellOf(fields, "invoice_number").Confidence < 1; review != c.review {
				t.Errorf("sent to review = %t, want %t", review, c.review)
			}
		})
	}
}

func TestWithheldTaxes(t *testing.T) {
	const discount = "<ScontoMaggiorazione><Tipo>SC</Tipo><Importo>240.00</Importo></ScontoMaggiorazione><ImportoTotaleDocumento>"
	runCases(t, []specialCase{
		{file: "cases/it-withholding", want: "withholding_total=240.00;gross_withholding=;due_adjustment=-240.00"},
		{file: "cases/it-withholding-net-total", want: "gross_total=1224.00;gross_adjustment=-240.00;gross_withholding=240.00;due_adjustment="},
		{file: "cases/it-split-payment", want: "split_payment_total=264.00;gross_withholding=;due_adjustment=-264.00"},
		{name: "total after VAT", file: "cases/it-split-payment", edits: []string{"1464.00", "1200.00"}, want: "gross_withholding=264.00"},
		{name: "and an equal discount", file: "cases/it-withholding-net-total", want: "gross_withholding=0.00;due_adjustment=-240.00",
			edits: []string{"<ImportoTotaleDocumento>", discount, "<ImportoPagamento>1224.00", "<ImportoPagamento>984.00"}},
		{file: "cases/pl-deduction", want: "gross_total=1476.00;due_total=1466.00;due_adjustment=-10.00"},
	})
}

func TestReformTaxes(t *testing.T) {
	const file, total = "cases/br-2027-cbs", "<vNFTot>1286.59</vNFTot>"
	runCases(t, []specialCase{
		{name: "full rates", file: file, want: "gross_total=1286.59;tax_total=86.59;taxes.0.tax_type=IBS;taxes.1.amount=85.61"},
		{name: "2027 with IS", file: file, edits: []string{"2026-12", "2027-01", total, "<ISTot><vIS>10.00</vIS></ISTot><vNFTot>1296.59</vNFTot>"},
			want: "gross_total=1296.59;net_total=1200.00;tax_total=96.59;taxes.2.tax_type=IS"},
		{name: "2027 with small amounts", file: file, edits: []string{"2026-12", "2027-01", "85.61", "8.86", "1286.59", "1209.84"}, want: "gross_total=1209.84"},
		{name: "2027 in vNF", file: file, edits: []string{"2026-12", "2027-01", total, "", "<vNF>1200.00", "<vNF>1286.59"}, want: "gross_total=1286.59;tax_total=86.59"},
		{name: "2027 without vNFTot", file: file, edits: []string{"2026-12", "2027-01", total, ""}, want: "tax_total=86.59", warning: "computed 1286.59"},
		{name: "2027 without the taxes", file: "nfe", edits: []string{"2026-11", "2027-01"}, want: "gross_total=1200.00;tax_total=0.00"},
		{name: "2026 without vNFTot", file: file, edits: []string{total, ""}, want: "gross_total=1200.00;tax_total=0.00"},
		{name: "2026 with equal totals", file: file, edits: []string{"1286.59", "1200.00"}, want: "gross_total=1200.00;tax_total=0.00"},
		{name: "2026 with trial amounts in vNFTot", file: file, edits: []string{"85.61", "8.86", "1286.59", "1209.84"}, want: "gross_total=1200.00;tax_total=0.00"},
	})
}

func TestDocumentsWithoutFiscalValue(t *testing.T) {
	const test, unauthorised = "marked as a test", "lacks the tax authority's authorisation"
	runCases(t, []specialCase{
		{file: "cases/br-test-environment", want: "gross_total=700.00", warning: test, review: true},
		{name: "test protocol", file: "nfe", edits: []string{"<tpAmb>1", "<tpAmb>2"}, want: "currency=BRL", warning: test, review: true},
		{file: "cases/br-no-protocol", want: "gross_total=800.00", warning: unauthorised, review: true},
		{file: "cases/br-cstat-120", want: "gross_total=900.00"},
		{file: "cases/mx-unstamped", want: "fiscal_id=", warning: unauthorised, review: true},
		{name: "test stamp", file: "cfdi", edits: []string{" UUID=", ` RfcProvCertif="SPR190613I52" UUID=`}, want: "currency=MXN", warning: test, review: true},
		{file: "zugferd1", want: "currency=EUR", warning: test, review: true},
		{name: "Colombian test", file: "ubl_invoice", want: "currency=SEK", warning: test, review: true, edits: []string{
			"<cbc:IssueDate>", `<cbc:ProfileExecutionID>2</cbc:ProfileExecutionID><cbc:UUID schemeName="CUFE-SHA384">1</cbc:UUID><cbc:IssueDate>`,
		}},
	})
}

func TestPaymentDetails(t *testing.T) {
	const factor, seller = "ES7921000813610123456789", "ES9121000418450200051332"
	runCases(t, []specialCase{
		{file: "cases/es-factoring", want: "iban=" + factor + ";payee_name=Factor Ejemplo S.A.;due_date=2026-12-30"},
		{name: "seller's BIC", file: "cases/es-factoring", edits: []string{seller + "</IBAN>", seller + "</IBAN><BIC>CAIXESBBXXX</BIC>"}, want: "bic="},
		{name: "no account", file: "cases/es-factoring", edits: []string{"<IBAN>" + factor + "</IBAN>", ""}, want: "iban=" + seller, warning: "cesión", review: true},
		{file: "cases/es-series-a", want: "invoice_series=A;invoice_number=100"},
		{file: "cases/it-instalments", want: "due_date=2026-12-30;due_total=1464.00", warning: "3 instalments, the last on 2027-02-28"},
		{name: "on one date", file: "cases/it-instalments", edits: []string{"2027-02-28", "2026-12-30", "2027-01-31", "2026-12-30"}, want: "due_date=2026-12-30"},
		{file: "cases/pl-overpaid", want: "gross_total=1476.00;due_total=0.00;overpaid_total=524.00;due_date=", warning: "credit balance of 524.00"},
		{file: "cases/at-skonto", want: "due_total=1440.00;due_date=2026-12-09;cash_discount_date=2026-11-23;cash_discount_percent=2;cash_discount_amount=28.80"},
		{name: "in euros", file: "cases/pl-deduction", edits: []string{"PLN", "EUR", "<P_15>", "<P_14_1W>1186.80</P_14_1W><P_15>"},
			want: "tax_total=276.00;tax_currency=PLN;tax_total_in_tax_currency=1186.80"},
		{name: "self-billed, split payment", file: "cases/pl-deduction", edits: []string{"<P_17>2", "<P_17>1", "<P_18A>2", "<P_18A>1"},
			want: "type_code=389;payment_terms=Mechanizm podzielonej płatności;due_total=1466.00"},
		{name: "in dollars", file: "cfdi", edits: []string{`"MXN"`, `"USD" TipoCambio="17.25"`}, want: "exchange_rate=17.25"},
	})
}

func TestInstalmentsAreUnverified(t *testing.T) {
	term := func(date string) string {
		return "<PaymentTerms><Amount>50.00</Amount><PaymentDueDate>" + date + "</PaymentDueDate></PaymentTerms>"
	}
	for name, src := range map[string][]byte{
		"FatturaPA": fixture(t, "cases/it-instalments.xml"),
		"UBL":       []byte(ublHead + term("2027-01-30") + term("2026-12-30") + "</Invoice>"),
	} {
		fields, _, _, err := parseBytes(src)
		if f := find(fields, "due_date"); err != nil || f == nil || f.Value != "2026-12-30" || f.Confidence == 1 {
			t.Errorf("%s: due date %+v, error %v", name, f, err)
		}
	}
}
