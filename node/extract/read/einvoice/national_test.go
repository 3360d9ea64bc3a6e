package einvoice

import (
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/charmap"

	"github.com/recto-edge/recto/node/doc"
)

// edited returns a fixture in which each pair of old and new text has been replaced.
func edited(t testing.TB, format string, pairs ...string) []byte {
	t.Helper()
	s := string(fixture(t, format+".xml"))
	for pair := range slices.Chunk(pairs, 2) {
		if !strings.Contains(s, pair[0]) {
			t.Fatalf("%s.xml does not contain %q", format, pair[0])
		}
		s = strings.ReplaceAll(s, pair[0], pair[1])
	}
	return []byte(s)
}

const (
	italianWithholding = "<DatiRitenuta><ImportoRitenuta>240.00</ImportoRitenuta></DatiRitenuta><DatiBollo><ImportoBollo>2.00</ImportoBollo></DatiBollo></DatiGeneraliDocumento>"
	italianFund        = "<DatiCassaPrevidenziale><TipoCassa>TC07</TipoCassa><ImportoContributoCassa>238.00</ImportoContributoCassa></DatiCassaPrevidenziale></DatiGeneraliDocumento>"
	italianPayment     = "<DatiPagamento><DettaglioPagamento><DataScadenzaPagamento>2026-12-09</DataScadenzaPagamento><ImportoPagamento>1226.00</ImportoPagamento>" +
		"<IBAN>IT60X0542811101000000123456</IBAN></DettaglioPagamento></DatiPagamento></FatturaElettronicaBody>"
)

func TestNationalFormats(t *testing.T) {
	tests := []struct {
		name, format string
		edits        []string
		want         string // name=value pairs, separated by semicolons
		warning      string
	}{
		{"invoice", "ksef", []string{"</Fa>", "<Platnosc><RachunekBankowy><NrRB>61109010140000071219812874</NrRB></RachunekBankowy></Platnosc></Fa>"},
			"type_code=380;seller_vat_id=PL9999999999;net_total=1200.00;tax_total=276.00;taxes.0.rate=23;iban=PL61109010140000071219812874", ""},
		{"reduction", "ksef", []string{">VAT<", ">KOR<", "<P_13_1>", "<P_13_1>-", "<P_14_1>", "<P_14_1>-", "<P_15>", "<P_15>-", "</P_12>", "</P_12><StanPrzed>1</StanPrzed>"},
			"type_code=381;gross_total=-1476.00;line_items.0.line_total=-1200.00;line_items.0.quantity=-1", ""},
		{"increase", "ksef", []string{">VAT<", ">KOR<"}, "type_code=383;gross_total=1476.00", ""},
		{"withholding and stamp duty", "fatturapa", []string{"</DatiGeneraliDocumento>", italianWithholding, "1464.00", "1466.00", "</FatturaElettronicaBody>", italianPayment},
			"seller_vat_id=IT01234567897;gross_adjustment=2.00;due_adjustment=-240.00;due_date=2026-12-09;iban=IT60X0542811101000000123456", ""},
		{"unexplained total", "fatturapa", []string{"</DatiGeneraliDocumento>", italianWithholding, "1464.00", "1467.00"}, "gross_adjustment=", "does not add up"},
		{"credit note without total", "fatturapa", []string{"TD01", "TD04", "<ImportoTotaleDocumento>1464.00</ImportoTotaleDocumento>", ""}, "type_code=381;gross_total=1464.00", ""},
		{"issued by the buyer", "fatturapa", []string{"TD01", "TD17"}, "type_code=389", "special document"},
		{"discount as a percentage", "fatturapa", []string{"</DatiGeneraliDocumento>", "<ScontoMaggiorazione><Tipo>SC</Tipo><Percentuale>10.00</Percentuale></ScontoMaggiorazione></DatiGeneraliDocumento>", "1464.00", "1317.60"},
			"gross_adjustment=-146.40", ""},
		{"agents' pension fund", "fatturapa", []string{"</DatiGeneraliDocumento>", italianFund, "</FatturaElettronicaBody>", italianPayment}, "gross_adjustment=;due_adjustment=-238.00", ""},
		{"total rounded by a cent", "ksef", []string{"<P_15>1476.00", "<P_15>1476.01"}, "gross_adjustment=0.01", ""},
		{"total off by two cents", "ksef", []string{"<P_15>1476.00", "<P_15>1476.02"}, "gross_adjustment=", "does not add up"},
		{"import duty in the prices", "nfe", []string{"<vNF>", "<vII>60.00</vII><vNF>"}, "tax_total=60.00;gross_adjustment=-60.00", ""},
		{"withholding", "facturae", []string{"Withheld>0.00", "Withheld>180.00", "1452.00", "1272.00"},
			"seller_vat_id=ESB99999997;seller_country=ES;gross_total=1272.00;gross_adjustment=-180.00;line_items.0.tax_rate=21", ""},
		{"replacement", "facturae", []string{"OO</InvoiceClass>", "OR</InvoiceClass><Corrective><InvoiceNumber>7</InvoiceNumber><CorrectionMethod>01</CorrectionMethod></Corrective>"},
			"type_code=384;preceding_invoice=7;invoice_number=2026041", ""},
		{"credit note without tax amount", "ebinterface", []string{`"Invoice"`, `"CreditMemo"`, "<TaxAmount>240.00</TaxAmount>", ""},
			"type_code=381;buyer_vat_id=;seller_country=AT;tax_total=240.00;line_items.0.unit=C62", ""},
		{"credit note with withholding", "cfdi", []string{`="I"`, `="E"`, "1392.00", "1272.00", "TotalImpuestosT", `TotalImpuestosRetenidos="120.00" TotalImpuestosT`},
			"type_code=381;seller_tax_no=AAA010101AAA;taxes.0.rate=16;line_items.0.tax_rate=16;gross_adjustment=-120.00", ""},
		{"added tax", "nfe", []string{"<vNF>1200.00", "<vST>0.00</vST><vIPI>60.00</vIPI><vNF>1260.00"},
			"invoice_number=9041;currency=BRL;net_total=1200.00;tax_total=60.00;included_tax_total=216.00;taxes.0.tax_type=IPI", ""},
		{"denied", "nfe", []string{"<cStat>100", "<cStat>302"}, "gross_total=1200.00", "special document"},
	}
	for _, test := range tests {
		t.Run(test.format+" "+test.name, func(t *testing.T) {
			fields, _, warnings, err := parseBytes(edited(t, test.format, test.edits...))
			if err != nil {
				t.Fatal(err)
			}
			got := flat(fields)
			for pair := range strings.SplitSeq(test.want, ";") {
				if name, want, _ := strings.Cut(pair, "="); got[name] != want {
					t.Errorf("%s = %q, want %q", name, got[name], want)
				}
			}
			if all := strings.Join(warnings, "\n"); !strings.Contains(all, test.warning) || test.warning == "" && all != "" {
				t.Errorf("warnings = %q, want %q", warnings, test.warning)
			}
			if review := cellOf(fields, "invoice_number").Confidence < 1; review != (test.warning == "special document") {
				t.Errorf("sent to review = %t", review)
			}
		})
	}
}

func TestNationalRefusals(t *testing.T) {
	for _, test := range [][4]string{
		{"fatturapa", "</FatturaElettronicaBody>", "</FatturaElettronicaBody><FatturaElettronicaBody/>", "holds 2 invoices"},
		{"facturae", "</Invoices>", "<Invoice/></Invoices>", "holds 2 invoices"},
		{"nfe", "</NFe>", "</NFe><NFe><infNFe/></NFe>", "holds 2 invoices"},
		{"nfe", "nfeProc", "procEventoNFe", "NF-e file is not an invoice"},
		{"cfdi", `="I"`, `="P"`, "CFDI file is not an invoice"},
		{"cfdi", `="I"`, `="N"`, "CFDI file is not an invoice"},
	} {
		_, _, _, err := parseBytes(edited(t, test[0], test[1], test[2]))
		if doc.DetailOf(err) != doc.DetailUnsupported || !strings.Contains(err.Error(), test[3]) {
			t.Errorf("%s with %s: got %v, want %q", test[0], test[2], err, test[3])
		}
	}
}

func TestNationalLegacyEncodings(t *testing.T) {
	for _, label := range []string{"ISO-8859-1", "windows-1252", "Cp1252"} {
		src, err := charmap.Windows1252.NewEncoder().Bytes(edited(t, "nfe", "UTF-8", label))
		if err != nil {
			t.Fatal(err)
		}
		if fields, _, _, err := parseBytes(src); flat(fields)["seller_name"] != "Garça Equipamentos Ltda" {
			t.Errorf("%s: got %q, %v", label, flat(fields)["seller_name"], err)
		}
	}
}

func FuzzNational(f *testing.F) {
	for _, name := range []string{"ksef", "fatturapa", "facturae", "ebinterface", "cfdi", "nfe"} {
		f.Add(fixture(f, name+".xml"))
	}
	f.Fuzz(func(t *testing.T, src []byte) {
		if _, _, _, err := parseBytes(src); err != nil && doc.CodeOf(err) != doc.Invalid {
			t.Errorf("not a coded error: %v", err)
		}
	})
}
