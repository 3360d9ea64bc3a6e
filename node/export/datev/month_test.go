package datev

import (
	"encoding/csv"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/result/booking"
)

const (
	north = "Hafenbau Nord AG"
	south = "Hafenbau Süd GmbH"
)

// eInvoice returns a done e-invoice from Kranich to the company north, with the fields that extraction yields. Its
// ID is its number. Each of taxes is "rate basis amount category", and each of fields is "name=value".
func eInvoice(number, code string, taxes []string, fields ...string) doc.Record {
	table := doc.Field{Name: "taxes"}
	var net, tax int64
	for _, line := range taxes {
		v := strings.Fields(line)
		table.Rows = append(table.Rows, []doc.Field{{Name: "rate", Value: v[0]}, {Name: "basis", Value: v[1]}, {Name: "amount", Value: v[2]}, {Name: "category", Value: v[3]}})
		basis, _ := doc.Cents(v[1])
		amount, _ := doc.Cents(v[2])
		net, tax = net+basis, tax+amount
	}
	decimal := func(cents int64) string { return fmt.Sprintf("%.2f", float64(cents)/100) }
	r := doc.Record{State: doc.StateDone, Result: &doc.Result{Type: "invoice", Company: north, Fields: []doc.Field{table}}}
	r.ID = doc.ID(number)
	for _, pair := range append([]string{
		"invoice_number=" + number, "type_code=" + code, "invoice_date=2026-11-09", "currency=EUR", "seller_name=Kranich", "seller_vat_id=DE999812346",
		"buyer_name=" + north, "buyer_vat_id=DE999900016", "net_total=" + decimal(net), "tax_total=" + decimal(tax), "gross_total=" + decimal(net+tax),
	}, fields...) {
		name, value, _ := strings.Cut(pair, "=")
		if f := r.Result.Field(name); f != nil {
			f.Value = value
			continue
		}
		r.Result.Fields = append(r.Result.Fields, doc.Field{Name: name, Value: value, Source: doc.FromXML, Accepted: true})
	}
	return r
}

// at19 returns a tax table with a net amount of the given euros at 19 %.
func at19(euros int) []string {
	return []string{fmt.Sprintf("19 %d.00 %.2f S", euros, float64(euros)*0.19)}
}

// addressedTo returns r with another buyer. company is the organisation's company that extraction recognised.
func addressedTo(r doc.Record, company, name, vatID string) doc.Record {
	r.Result.Company, r.Result.Field("buyer_name").Value, r.Result.Field("buyer_vat_id").Value = company, name, vatID
	return r
}

func monthSettings() doc.Datev {
	return doc.Datev{Consultant: 1001, Client: 1, Year: "2026-01-01", Expense: "4930", Skip: true, Vendors: []doc.DatevVendor{
		{Name: "Kranich", Account: "70001"}, {Name: "Reiger", Account: "70002"}, {Name: "Pelican", Account: "70003"},
	}}
}

// exportRows returns the rows of a batch and the reasons for the invoices that it leaves out.
func exportRows(t *testing.T, docs shelf, q doc.Query, set doc.Datev) (rows [][]string, left map[doc.ID]booking.Reason) {
	t.Helper()
	raw, err := Batch(t.Context(), docs, q, set)
	if err != nil {
		t.Fatal(err)
	}
	r := csv.NewReader(strings.NewReader(string(raw)))
	r.Comma, r.FieldsPerRecord = ';', -1
	if rows, err = r.ReadAll(); err != nil {
		t.Fatal(err)
	}
	n, skipped, err := Preview(t.Context(), docs, q, set)
	if err != nil || n != len(rows)-2 {
		t.Fatalf("the preview has %d bookings, the file %d: %v", n, len(rows)-2, err)
	}
	left = map[doc.ID]booking.Reason{}
	for _, s := range skipped {
		if left[s.Document] = s.Why; strings.HasSuffix(s.String(), " ") {
			t.Errorf("the reason %q has no text", s.Why)
		}
	}
	return rows[2:], left
}

// outcomes returns, for each document, its reason or its bookings as "amount side key".
func outcomes(t *testing.T, set doc.Datev, docs ...doc.Record) []string {
	t.Helper()
	rows, left := exportRows(t, docs, doc.Query{State: docs[0].State}, set)
	var out []string
	for _, d := range docs {
		text := string(left[d.ID])
		for _, row := range rows {
			if row[colContent] == string(d.ID) {
				text += row[colAmount] + " " + row[colSide] + " " + row[colKey] + ";"
			}
		}
		out = append(out, text)
	}
	return out
}

func expect(t *testing.T, name string, got []string, want ...string) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("%s: got %q, want %q", name, got, want)
	}
}

// monthItem is a document of mixedMonth with its expected outcome when the month is exported in one batch.
type monthItem struct {
	record  doc.Record
	account string
	owed    int64 // what the document adds to the debt, in cents
	why     booking.Reason
}

// mixedMonth returns a month with documents of every kind, and the settings to export it with.
func mixedMonth() ([]monthItem, doc.Datev) {
	reiger, pelican := []string{"seller_name=Reiger", "seller_vat_id=NL999999990B01"}, []string{"seller_name=Pelican", "seller_vat_id=CY99990001X"}
	month := []monthItem{
		{eInvoice("R1", "380", at19(6250)), "70001", 743750, ""},
		{eInvoice("R2", "380", []string{"19 100.00 19.00 S", "7 50.00 3.50 S"}), "70001", 17250, ""},
		{eInvoice("R3", "381", at19(6260)), "70001", -744940, ""},
		{eInvoice("R4", "384", at19(-200)), "70001", -23800, ""},
		{eInvoice("R5", "384", at19(6300)), "70001", -749700, booking.Correction}, // a Rechnungskorrektur without a minus
		{eInvoice("R6", "380", at19(6310)), "70001", 0, booking.Replaced},
		{eInvoice("R7", "384", at19(6320), "preceding_invoice=R6"), "70001", 752080, ""},
		{eInvoice("R8", "384", at19(110), "preceding_invoice=October"), "70001", 1190, booking.Correction},
		{eInvoice("R9", "386", at19(1000)), "70001", 119000, ""},
		{eInvoice("R10", "380", at19(3000), "prepaid_total=1190.00", "preceding_invoice=R9"), "70001", 238000, booking.DepositDeducted},
		{eInvoice("R11", "380", at19(1000), "prepaid_total=1190.00"), "70001", 0, booking.DepositDeducted},
		{eInvoice("R12", "325", at19(6350)), "70001", 0, booking.NotPayable},
		{eInvoice("R13", "935", at19(50)), "70001", 0, booking.NotPayable},
		{addressedTo(eInvoice("R14", "380", at19(6360)), "", "Bäckerei Morgenrot KG", "DE999643214"), "70001", 0, OtherCompany},
		{addressedTo(eInvoice("R15", "380", at19(6500)), south, south, "DE999121210"), "70001", 0, SisterCompany},
		{eInvoice("R16", "380", []string{"0 6370.00 0.00 AE"}, reiger...), "70002", 637000, ""},
		{eInvoice("R17", "380", []string{"0 6380.00 0.00 K"}, reiger...), "70002", 638000, ReverseCharge},
		{eInvoice("R18", "380", []string{"0 80.00 0.00 Z"}, reiger...), "70002", 8000, ForeignUntaxed},
		{eInvoice("R19", "380", at19(6390), pelican...), "70003", 760410, ForeignTax},
		{eInvoice("R20", "380", at19(100), "seller_name=Pelican", "seller_country=CY", "prepaid_total=119.00"), "70003", 11900, ""},
		{eInvoice("R21", "380", []string{"20 100.00 20.00 S"}), "70001", 12000, NoTaxKey},
	}
	set := monthSettings()
	set.Company, set.Keys = north, map[string]string{"19": "9", "7": "8", "AE": "94"}
	return month, set
}

// balances returns the balance of each supplier account in rows, in cents.
func balances(rows [][]string) map[string]int64 {
	sums := map[string]int64{}
	for _, row := range rows {
		cents, _ := doc.Cents(strings.Replace(row[colAmount], ",", ".", 1))
		if row[colSide] == "S" {
			cents = -cents
		}
		sums[row[colAccount]] += cents
	}
	return sums
}

// Each supplier's balance is what is owed, less what is owed on the invoices that are listed as left out.
func TestMonthBalances(t *testing.T) {
	t.Parallel()
	month, set := mixedMonth()
	for seed := range uint64(20) {
		testenv.Rand(t, seed, 0).Shuffle(len(month), func(i, j int) { month[i], month[j] = month[j], month[i] })
		var docs shelf
		for _, m := range month {
			docs = append(docs, m.record)
		}
		rows, left := exportRows(t, docs, doc.Query{}, set)
		got, want := balances(rows), map[string]int64{}
		for _, m := range month {
			if left[m.record.ID] != m.why {
				t.Fatalf("%s has the reason %q, want %q", m.record.ID, left[m.record.ID], m.why)
			}
			if left[m.record.ID] == "" {
				want[m.account] += m.owed
			}
		}
		if d := cmp.Diff(want, got); d != "" {
			t.Fatal(d)
		}
	}
}

func TestCorrectionOfRefundedInvoice(t *testing.T) {
	t.Parallel()
	expect(t, "refunded in full", outcomes(t, monthSettings(),
		eInvoice("A", "380", at19(100)), eInvoice("B", "381", at19(100)), eInvoice("C", "384", at19(200), "preceding_invoice=A"),
	), "119,00 H 9;", "119,00 S 9;", "correction")
	expect(t, "corrected twice", outcomes(t, monthSettings(),
		eInvoice("A", "380", at19(100)), eInvoice("B", "384", at19(300), "preceding_invoice=A"), eInvoice("C", "384", at19(200), "preceding_invoice=A"),
	), "119,00 H 9;", "correction", "correction")
}

func TestRejectedAndDuplicates(t *testing.T) {
	t.Parallel()
	first, second := eInvoice("A", "380", at19(100)), eInvoice("B", "380", at19(100), "invoice_number=A")
	expect(t, "the same invoice twice", outcomes(t, monthSettings(), first, second), "119,00 H 9;", "duplicate")
	first.State, first.Reason = doc.StateFailed, &doc.Error{Detail: doc.DetailRejected}
	expect(t, "rejected", outcomes(t, monthSettings(), first), "rejected")
	first.Reason = &doc.Error{Detail: doc.DetailDamaged}
	expect(t, "unreadable", outcomes(t, monthSettings(), first), "failed")
}

func TestAutomaticAccounts(t *testing.T) {
	t.Parallel()
	standard, reduced := eInvoice("A", "380", at19(100)), eInvoice("B", "380", []string{"7 100.00 7.00 S"})
	both := eInvoice("C", "380", []string{"19 100.00 19.00 S", "7 50.00 3.50 S"})
	set := monthSettings()
	set.Expense, set.Keys = "3400", map[string]string{}
	expect(t, "3400", outcomes(t, set, standard, both, eInvoice("D", "380", []string{"0 10.00 0.00 E"})), "119,00 H ;", "account_rate", "account_rate")
	expect(t, "3400 with 7 % alone", outcomes(t, set, reduced), "account_rate")
	set.Expense = "3300"
	expect(t, "3300", outcomes(t, set, standard, reduced), "account_rate", "107,00 H ;")
	set.Expense = "3123"
	expect(t, "an unlisted account", outcomes(t, set, standard, reduced, both), "119,00 H ;", "account_rate", "account_rate")
	set.Keys = map[string]string{"19": "", "7": ""}
	expect(t, "no input tax", outcomes(t, set, both), "119,00 H ;53,50 H ;")
}

func TestCompanies(t *testing.T) {
	t.Parallel()
	docs := shelf{eInvoice("A", "380", at19(100)), addressedTo(eInvoice("B", "380", at19(200)), south, south, "DE999121210")}
	set := monthSettings()
	if _, err := Batch(t.Context(), docs, doc.Query{}, set); doc.CodeOf(err) != doc.Invalid || !strings.Contains(err.Error(), north+", "+south) {
		t.Errorf("two companies in one batch: %v", err)
	}
	approved := addressedTo(eInvoice("C", "380", at19(300)), "", "Morgenrot KG", "")
	approved.Safeguards = &doc.Safeguards{Acknowledged: []doc.Acknowledgement{{Code: doc.ReasonOtherCompany, Value: "Morgenrot KG"}}}
	expect(t, "approved for a stranger", outcomes(t, set, approved), "other_company")
	set.Company, set.Skip = "hafenbau süd gmbh", false
	expect(t, "one company chosen", outcomes(t, set, docs...), "sister_company", "238,00 H 9;")
	set.Company = "Hafenbau Sued"
	if _, err := Batch(t.Context(), docs, doc.Query{}, set); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("a misspelt company: %v", err)
	}
}

func TestRememberedBuyerCountsForItsCompany(t *testing.T) {
	t.Parallel()
	const buyer = "Morgenrot KG"
	remembered := addressedTo(eInvoice("B", "380", at19(200)), "", buyer, "DE999643214")
	remembered.Safeguards = &doc.Safeguards{Acknowledged: []doc.Acknowledgement{{Code: doc.ReasonOtherCompany, Value: buyer, Company: north}}}
	set := monthSettings()
	expect(t, "no company chosen", outcomes(t, set, eInvoice("A", "380", at19(100)), remembered), "119,00 H 9;", "238,00 H 9;")
	for company, want := range map[string]string{north: "238,00 H 9;", south: "sister_company", buyer: "sister_company"} {
		set.Company = company
		expect(t, company, outcomes(t, set, remembered), want)
	}
}

func TestCreditorRange(t *testing.T) {
	t.Parallel()
	set := monthSettings()
	set.Vendors = nil
	for number, want := range map[string]string{"70011": "119,00 H 9;", "99999": "119,00 H 9;", "10000": "account", "700011": "account", "7001A": "account"} {
		r := eInvoice("A", "380", at19(100))
		r.Result.Supplier = &doc.Supplier{Name: "Kranich", Number: number}
		expect(t, number, outcomes(t, set, r), want)
	}
}

func TestTransliteration(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{
		"Żuraw Łódź": "Zuraw L\xf3dz", "Mu\u0308ller Škoda": "M\xfcller \x8akoda", "Țară Işık": "Tara Isik", "Жерав ООД": "Zherav OOD", "Δέλτα": "Delta", "＝1": "'=1", "鶴": "?",
	} {
		if got := quoted(name, 60); got != `"`+want+`"` {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}
