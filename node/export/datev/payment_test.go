package datev

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/result/booking"
)

func TestPaymentInstruction(t *testing.T) {
	t.Parallel()
	settings := monthSettings()
	settings.Keys = map[string]string{"19": "9", "AE": "94"}
	for _, c := range []struct{ tax, entered, want string }{
		{"19 100.00 19.00 S", "payment_method=transfer", "119,00 9"},
		{"19 100.00 19.00 S", "payment_method=direct_debit", "119,00 9 1 Lastschrift 119,00"},
		{"19 100.00 19.00 S", "payment_method=none", "119,00 9 1 Bereits gezahlt 119,00 Zahlbetrag 0,00"},
		{"19 100.00 19.00 S", "prepaid_total=50.00", "119,00 9 1 Bereits gezahlt 50,00 Zahlbetrag 69,00"},
		{"0 100.00 0.00 E", "tax_treatment=reverse_charge", "100,00 94"},
		{"0 100.00 0.00 AE", "tax_treatment=standard", "100,00"},
		{"19 100.00 19.00 S", "tax_treatment=reverse_charge", string(booking.TaxedReverseCharge)},
	} {
		r := eInvoice("1", "380", []string{c.tax}, c.entered)
		name, _, _ := strings.Cut(c.entered, "=")
		r.Result.Field(name).Source = doc.FromPerson
		rows, left := exportRows(t, shelf{r}, doc.Query{}, settings)
		cells := []string{string(left["1"])}
		for _, row := range rows {
			cells = append(append(cells, row[colAmount], row[colKey], row[colBlocked]), row[colInfo+2:colInfo+6]...)
		}
		if got := strings.Join(strings.Fields(strings.Join(cells, " ")), " "); got != c.want {
			t.Errorf("%s: got %q, want %q", c.entered, got, c.want)
		}
	}
}

func TestAdditionalInformationNamesTheBasisOfTheMethod(t *testing.T) {
	t.Parallel()
	chosen := eInvoice("1", "380", at19(100), "payment_method=none")
	chosen.Result.Field("payment_method").Source = doc.FromPerson
	column := slices.Index(columnNames(), "Zusatzinformation - Art 1")
	for want, r := range map[string]doc.Record{
		"Zahlweg Überweisung (unterstellt)":                  eInvoice("1", "380", at19(100)),
		"Zahlweg Lastschrift (laut Rechnung)":                eInvoice("1", "380", at19(100), "payment_means_code=59"),
		"Zahlweg Nichts zu zahlen (bei der Prüfung gewählt)": chosen,
		" ": eInvoice("1", "381", at19(100)),
	} {
		rows, left := exportRows(t, shelf{r}, doc.Query{}, monthSettings())
		if len(rows) != 1 || strings.Join(rows[0][column:column+2], " ") != toWindows1252(want) {
			t.Errorf("got %q without %v, want %q", rows, left, want)
		}
	}
}

func TestInvoicedDepositIsNotBookedTwice(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		label      string
		earlierNet int
		want       booking.Reason
	}{
		{"Anzahlung", 300, ""},
		{"Anzahlung", 100, booking.DepositDeducted},
		{"abzüglich Abschlagsrechnung", 300, booking.DepositDeducted},
		{"Paid on invoice 4711", 300, booking.DepositDeducted},
		{"Paid on invoice R-2", 300, ""},
	} {
		final := eInvoice("R-2", "380", at19(1000), "prepaid_total=119.00")
		final.Result.Totals = []doc.TotalLine{{Role: doc.TotalPayment, Amount: "-119.00", Label: c.label}}
		_, left := exportRows(t, shelf{eInvoice("R-1", "380", at19(c.earlierNet)), final}, doc.Query{}, monthSettings())
		if left["R-1"] != "" || left["R-2"] != c.want {
			t.Errorf("%s after an invoice of %d: left out %v, want %q", c.label, c.earlierNet, left, c.want)
		}
	}
}

func TestUnverifiedVATIDChoosesNoOtherCreditor(t *testing.T) {
	t.Parallel()
	settings := monthSettings()
	settings.Vendors[0].TaxID = "DE999812346"
	for isVerified, want := range map[bool]string{true: "70001", false: "70002"} {
		r := eInvoice("1", "380", at19(100), "seller_name=Reiger")
		r.Result.Field("seller_vat_id").Accepted = isVerified
		if rows, left := exportRows(t, shelf{r}, doc.Query{}, settings); len(rows) != 1 || rows[0][colAccount] != want {
			t.Errorf("verified %v: got %q without %v, want the account %s", isVerified, rows, left, want)
		}
	}
}
