package datev

import (
	"context"
	"encoding/csv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/result/booking"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

type shelf []doc.Record

func (s shelf) Select(_ context.Context, q doc.Query, _ doc.ID, _ int) (out []doc.Record, _ doc.ID, _ error) {
	for _, r := range s {
		if q.Match(r.Result.Facts()) && q.Type == r.Result.Type && q.State == r.State {
			out = append(out, r)
		}
	}
	return out, "", nil
}

func invoice(vendor, number, date, net, tax, gross string, more ...doc.Field) doc.Record {
	r := doc.Record{State: doc.StateDone, Result: &doc.Result{Type: "invoice"}}
	r.ID = "00000000000000000000000001"
	for _, f := range [][2]string{{"seller_name", vendor}, {"invoice_number", number}, {"invoice_date", date}, {"net_total", net}, {"tax_total", tax}, {"gross_total", gross}, {"currency", "EUR"}} {
		r.Result.Fields = append(r.Result.Fields, doc.Field{Name: f[0], Value: f[1]})
	}
	r.Result.Fields = append(r.Result.Fields, more...)
	return r
}

func TestBatch(t *testing.T) {
	t.Parallel()
	taxes := doc.Field{Name: "taxes", Rows: [][]doc.Field{
		{{Name: "rate", Value: "19"}, {Name: "basis", Value: "100.00"}, {Name: "amount", Value: "19.00"}},
		{{Name: "rate", Value: "7.00"}, {Name: "basis", Value: "10.00"}, {Name: "amount", Value: "0.70"}},
	}}
	docs := shelf{
		invoice("Müller € Söhne", "R 1/26", "2026-11-23", "110.00", "19.70", "129.70", taxes, doc.Field{Name: "delivery_date", Value: "2026-11-20"}),
		invoice("Apex", "7", "2026-02-01", "100.00", "19.00", "119.00", doc.Field{Name: "type_code", Value: "381"}),
		invoice("Apex", "6", "2025-12-31", "1.00", "0.19", "1.19"),
	}
	set := doc.Datev{Consultant: 1001, Client: 1, Year: "2026-01-01", Expense: "3400", Vendors: []doc.DatevVendor{{Name: "müller € söhne", Account: "70001"}}}
	if _, err := Batch(t.Context(), docs, doc.Query{}, set); doc.CodeOf(err) != doc.Invalid || !strings.Contains(err.Error(), "no account for Apex") {
		t.Errorf("a vendor without account: %v", err)
	}
	set.Vendors = append(set.Vendors, doc.DatevVendor{Name: "Apex", Account: "70002", Expense: "4930"})
	raw, err := Batch(t.Context(), docs, doc.Query{}, set)
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(string(raw), "\r\n")
	if want := `"EXTF";700;21;"Buchungsstapel";13;20261231000000000;;"RE";"";"";1001;1;20260101;4;20260101;20261231;`; !strings.HasPrefix(lines[0], want) || strings.Count(lines[0], ";") != 30 {
		t.Errorf("head %s", lines[0])
	}
	r := csv.NewReader(strings.NewReader(strings.Join(lines[1:], "\n")))
	r.Comma, r.FieldsPerRecord = ';', columnCount
	rows, err := r.ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	var got [][]string
	for _, row := range rows[1:] {
		got = append(got, append(row[:3:3], row[6], row[7], row[8], row[9], row[10], row[13]))
	}
	want := [][]string{
		{"119,00", "H", "EUR", "70001", "3400", "9", "2311", "R1/26", "M\xfcller \x80 S\xf6hne"},
		{"10,70", "H", "EUR", "70001", "3400", "8", "2311", "R1/26", "M\xfcller \x80 S\xf6hne"},
		{"119,00", "S", "EUR", "70002", "4930", "9", "0102", "7", "Apex"},
	}
	if d := cmp.Diff(want, got); d != "" {
		t.Error(d)
	}
	if rows[1][114] != "" || rows[1][115] != "" {
		t.Errorf("a date of supply that nobody asked for: %q", rows[1][114:116])
	}
	set.Delivered = true
	if raw, err = Batch(t.Context(), docs, doc.Query{}, set); err != nil || !strings.Contains(string(raw), ";0;20112026;20112026;") {
		t.Errorf("DATEV takes no date of supply without a tax period: %s, %v", raw, err)
	}
	if rows[0][9] != "Belegdatum" || rows[0][113] != "Festschreibung" || rows[0][114] != "Leistungsdatum" || rows[0][116] != "F\xe4lligkeit" {
		t.Errorf("columns %q", rows[0])
	}
}

// What a bookkeeper said stays: accounts by supplier, and that accounts know their tax.
func TestSettings(t *testing.T) {
	t.Parallel()
	s := Settings{State: settingtest.New()}
	if err := s.Change(t.Context(), func(set *doc.Datev) { set.Consultant = 1001 }); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("half of it: %v", err)
	}
	for range 2 { // saying it again changes nothing
		if err := s.Change(t.Context(), func(set *doc.Datev) {
			set.Consultant, set.Client, set.Year, set.Expense, set.Keys = 1001, 1, "2025-07-01", "3400", map[string]string{}
			SetVendor(set, doc.DatevVendor{Name: "Apex", Account: "70002"})
		}); err != nil {
			t.Fatal(err)
		}
	}
	set, err := s.Load()
	if err != nil || set.Keys == nil || len(set.Vendors) != 1 {
		t.Errorf("%v: %+v", err, set)
	}
	for month, want := range map[string]string{"2026-06": "2025-07-01", "2026-07": "2026-07-01", "2027-01": "2026-07-01"} {
		day, err := time.Parse("2006-01", month)
		if got := ForFinancialYear(set, day); err != nil || got.Year != want {
			t.Errorf("%s is in the year from %s, want %s", month, got.Year, want)
		}
	}
	docs := shelf{
		invoice("Apex", "7", "2025-11-01", "100.00", "19.00", "119.00"), invoice("Birch", "8", "2025-11-02", "100.00", "19.00", "119.00"),
		invoice("Apex", "9", "2025-11-03", "1.00", "0.19", ""),
	}
	n, left, err := Preview(t.Context(), docs, doc.Query{}, set)
	if err != nil || n != 1 || len(left) != 2 || left[0].Why != NoAccount || left[0].Vendor != "Birch" || left[1].Why != booking.NoAmount {
		t.Errorf("%d, %+v, %v", n, left, err)
	}
}

func TestTextIsNoFormula(t *testing.T) {
	t.Parallel()
	for _, start := range []string{"=", "+", "-", "@", " \x00="} {
		vendor := start + "1+1 GmbH" + strings.Repeat("x", 60)
		set := doc.Datev{Consultant: 1001, Client: 1, Year: "2026-01-01", Expense: "3400", Vendors: []doc.DatevVendor{{Name: vendor, Account: "70001"}}}
		raw, err := Batch(t.Context(), shelf{invoice(vendor, start+"7-1", "2026-02-01", "100.00", "19.00", "119.00")}, doc.Query{}, set)
		if err != nil {
			t.Fatal(err)
		}
		row := strings.Split(strings.Split(string(raw), "\r\n")[2], ";")
		if text := strings.Trim(row[colText], `"`); row[colNumber] != `"7-1"` || !strings.HasPrefix(text, "'"+start[len(start)-1:]+"1+1 GmbH") || len(text) != 60 {
			t.Errorf("%q: number %s, text %s", start, row[colNumber], row[colText])
		}
	}
}
