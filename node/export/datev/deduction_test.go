package datev

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/einvoice"
	"github.com/recto-edge/recto/node/result/booking"
	"github.com/recto-edge/recto/node/store/migrate"
	"github.com/recto-edge/recto/node/sys/charset"
)

// fixtureText returns an e-invoice fixture in which each pair of old and new text has been replaced.
func fixtureText(t *testing.T, name string, pairs ...string) string {
	t.Helper()
	raw, err := os.ReadFile("../../extract/read/einvoice/testdata/" + name + ".xml")
	if err != nil {
		t.Fatal(err)
	}
	s := string(raw)
	for pair := range slices.Chunk(pairs, 2) {
		if !strings.Contains(s, pair[0]) {
			t.Fatalf("%s.xml does not contain %q", name, pair[0])
		}
		s = strings.ReplaceAll(s, pair[0], pair[1])
	}
	return s
}

// parsedInvoice returns a done invoice with the accepted fields of an e-invoice, except those named in without.
func parsedInvoice(t *testing.T, xml string, without ...string) doc.Record {
	t.Helper()
	file, err := einvoice.ParseFile("", []byte(xml), charset.Hints{})
	if err != nil {
		t.Fatal(err)
	}
	fields := slices.DeleteFunc(file.Fields, func(f doc.Field) bool { return slices.Contains(without, f.Name) })
	for i := range fields {
		fields[i].Accepted = true
	}
	result := &doc.Result{Type: "invoice", Fields: fields}
	migrate.Result(result)
	return doc.Record{State: doc.StateDone, Result: result}
}

// ublWithholding returns a UBL invoice over 1,200.00 plus 264.00 VAT of the given category.
func ublWithholding(category, withholding, total, prepaid, due string) string {
	return `<Invoice xmlns="urn:oasis:names:specification:ubl:schema:xsd:Invoice-2"><ID>1</ID><InvoiceTypeCode>380</InvoiceTypeCode>` +
		`<DocumentCurrencyCode>EUR</DocumentCurrencyCode><TaxTotal><TaxAmount>264.00</TaxAmount><TaxSubtotal><TaxableAmount>1200.00</TaxableAmount>` +
		`<TaxAmount>264.00</TaxAmount><TaxCategory><ID>` + category + `</ID><Percent>22</Percent></TaxCategory></TaxSubtotal></TaxTotal>` +
		`<WithholdingTaxTotal><TaxAmount>` + withholding + `</TaxAmount></WithholdingTaxTotal><LegalMonetaryTotal>` +
		`<TaxExclusiveAmount>1200.00</TaxExclusiveAmount><TaxInclusiveAmount>` + total + `</TaxInclusiveAmount>` +
		`<PrepaidAmount>` + prepaid + `</PrepaidAmount><PayableAmount>` + due + `</PayableAmount></LegalMonetaryTotal></Invoice>`
}

// bookAlone returns the booked total of r, and the reason why an export of only r leaves it out.
func bookAlone(r doc.Record) (int64, booking.Reason) {
	var p booking.Planner
	p.Add(r, nil, false)
	return booking.Of(booking.NewInvoice(r.Result)).Total, p.Decide()[0].Why
}

func TestWithheldTaxIsNoDeposit(t *testing.T) {
	t.Parallel()
	const (
		before, after, split = "cases/it-withholding", "cases/it-withholding-net-total", "cases/it-split-payment"
		total                = "<ImportoTotaleDocumento>"
		stamp                = "<DatiBollo><ImportoBollo>2.00</ImportoBollo></DatiBollo>" + total
		discount             = "<ScontoMaggiorazione><Tipo>SC</Tipo><Importo>10.00</Importo></ScontoMaggiorazione>" + total
		partPayment          = "</Rozliczenie><Platnosc><ZaplataCzesciowa><KwotaZaplatyCzesciowej>500.00</KwotaZaplatyCzesciowej></ZaplataCzesciowa></Platnosc>"
		onAccount            = "<TotalPaymentsOnAccount>180.00</TotalPaymentsOnAccount><TotalExecutableAmount>1092.00"
	)
	spanish := []string{"Withheld>0.00", "Withheld>180.00", "1452.00", "1272.00"}
	mexican := []string{"1392.00", "1272.00", "TotalImpuestosT", `TotalImpuestosRetenidos="120.00" TotalImpuestosT`}
	for _, c := range []struct {
		name, xml string
		cents     int64
		why       booking.Reason
	}{
		{"total before withholding", fixtureText(t, before), 146400, ""},
		{"total after withholding", fixtureText(t, after), 146400, ""},
		{"with stamp duty", fixtureText(t, after, total, stamp, "1224.00", "1226.00"), 146600, ""},
		{"with a discount", fixtureText(t, after, total, discount, "1224.00", "1214.00"), 145400, ""},
		{"credit note", fixtureText(t, after, "TD01", "TD04"), -146400, ""},
		{"negative amounts", fixtureText(t, after, ">1224", ">-1224", ">1200", ">-1200", ">264", ">-264", ">240", ">-240"), -146400, ""},
		{"split payment", fixtureText(t, split), 146400, ""},
		{"total after split payment", fixtureText(t, split, "1464.00", "1200.00"), 146400, ""},
		{"total after both", fixtureText(t, after, "1224.00", "960.00", "</Imposta>", "</Imposta><EsigibilitaIVA>S</EsigibilitaIVA>"), 146400, ""},
		{"withholding and a lower payment", fixtureText(t, before, "1224.00", "724.00"), 146400, booking.DueDiffers},
		{"Facturae", fixtureText(t, "facturae", spanish...), 145200, ""},
		{"Facturae with an equal deposit", fixtureText(t, "facturae", append(spanish, "<TotalExecutableAmount>1272.00", onAccount)...), 145200, ""},
		{"CFDI", fixtureText(t, "cfdi", mexican...), 139200, ""},
		{"KSeF deduction", fixtureText(t, "cases/pl-deduction"), 147600, ""},
		{"KSeF overpaid", fixtureText(t, "cases/pl-overpaid"), 147600, ""},
		{"KSeF partly paid", fixtureText(t, "cases/pl-deduction", "1466.00", "966.00", "</Rozliczenie>", partPayment), 147600, ""},
		{"UBL before withholding", ublWithholding("S", "240.00", "1464.00", "", "1224.00"), 146400, ""},
		{"UBL after withholding", ublWithholding("S", "240.00", "1224.00", "", "1224.00"), 146400, ""},
		{"UBL withholding as a prepayment", ublWithholding("S", "240.00", "1464.00", "240.00", "1224.00"), 146400, ""},
		{"UBL split payment as a prepayment", ublWithholding("B", "", "1464.00", "264.00", "1200.00"), 146400, ""},
		{"UBL paid in full", ublWithholding("S", "240.00", "1464.00", "1224.00", "0.00"), 146400, ""},
		{"UBL with a deposit", ublWithholding("S", "240.00", "1464.00", "240.00", "984.00"), 146400, ""},
	} {
		records := map[string]doc.Record{"current": parsedInvoice(t, c.xml)}
		if !strings.HasPrefix(c.name, "UBL") { // 0.9.0 did not read these taxes from UBL
			records["0.9.0"] = parsedInvoice(t, c.xml, "gross_withholding", "split_payment_total")
		}
		for version, r := range records {
			cents, why := bookAlone(r)
			signed, _ := doc.Cents(booking.SignedTotal(r.Result))
			if cents != c.cents || signed != c.cents || why != c.why {
				t.Errorf("%s, %s: booked %d, signed %d, reason %q; want %d, %q", c.name, version, cents, signed, why, c.cents, c.why)
			}
		}
	}
}

func TestCorrectedTotalIsBookedAsEntered(t *testing.T) {
	t.Parallel()
	r := parsedInvoice(t, fixtureText(t, "cases/it-withholding-net-total"))
	r.Result.Field("gross_total").Value = "1464.00"
	if cents, why := bookAlone(r); cents != 146400 || why != "" {
		t.Errorf("booked %d, reason %q", cents, why)
	}
}

func TestWithheldTaxInDATEV(t *testing.T) {
	t.Parallel()
	net := eInvoice("1", "380", at19(1000), "gross_total=990.00", "withholding_total=200.00", "gross_adjustment=-200.00", "gross_withholding=200.00")
	rows, left := exportRows(t, shelf{net}, doc.Query{}, monthSettings())
	if len(rows) != 1 || rows[0][colAmount] != "1190,00" || rows[0][colKey] != "9" {
		t.Errorf("rows %q, left out %v", rows, left)
	}
}

// A supplier's deposit invoice makes an itemised deduction suspect, but not a withheld tax.
func TestDeductionsAfterDeposit(t *testing.T) {
	t.Parallel()
	_, left := exportRows(t, shelf{
		eInvoice("1", "386", at19(100)),
		eInvoice("2", "380", at19(1000), "due_total=1071.00", "due_adjustment=-119.00"),
		eInvoice("3", "380", at19(2000), "due_total=1980.00", "due_adjustment=-400.00", "withholding_total=400.00"),
	}, doc.Query{}, monthSettings())
	if len(left) != 1 || left["2"] != booking.DepositDeducted {
		t.Errorf("left out: %v", left)
	}
}

func TestCreditBalanceIsNoDeposit(t *testing.T) {
	t.Parallel()
	_, left := exportRows(t, shelf{
		eInvoice("1", "386", at19(100)),
		eInvoice("2", "380", at19(1000), "due_total=1071.00", "previous_balance=-119.00"),
	}, doc.Query{}, monthSettings())
	if len(left) != 0 {
		t.Errorf("left out: %v", left)
	}
}
