package templates

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestWorkbookHasTheCurrencyOfEachAmount(t *testing.T) {
	t.Parallel()
	r := record("a", "report", "fee=105.20", "parts:price=17.50")
	r.Result.Field("fee").Currency, r.Result.Field("parts").Rows[0][0].Currency = "USD", "EUR"
	s := newFixture(t, r)
	parts := doc.FieldSpec{Name: "parts", Type: doc.Table, Columns: specs("price:money")}
	s.types = append(s.types, doc.Type{Name: "report", Title: "Report", Fields: append(specs("fee:money"), parts)})
	f, err := s.NewWorkbook(t.Context(), doc.Export{Format: doc.ExportXLSX, Query: doc.Query{Type: "report"}}, german)
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	if err := f.Write(t.Context(), &out); err != nil {
		t.Fatal(err)
	}
	book, err := zip.NewReader(bytes.NewReader(out.Bytes()), int64(out.Len()))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		sheet, currency string
		cells           int
	}{{"sheet1", "USD", 1}, {"sheet2", "EUR", 1}} {
		sheet, err := fs.ReadFile(book, "xl/worksheets/"+c.sheet+"-1.xml")
		if got := strings.Count(string(sheet), c.currency); err != nil || got != c.cells {
			t.Errorf("%s has %d cells with %s (%v), want %d", c.sheet, got, c.currency, err, c.cells)
		}
	}
}

func TestWorkbookHasEachUnitBesideItsValue(t *testing.T) {
	t.Parallel()
	parts := doc.FieldSpec{Name: "parts", Type: doc.Table, Columns: specs("length:number price:money note:text")}
	typ := doc.Type{Name: "report", Fields: append(specs("weight:number fee:money site:text"), parts)}
	for i, want := range [][]string{
		{fieldPrefix + "weight", unitPrefix + "weight", fieldPrefix + "fee", unitPrefix + "fee", fieldPrefix + "site", "document.status"},
		{rowPrefix + "length", rowUnitPrefix + "length", rowPrefix + "price", rowUnitPrefix + "price", rowPrefix + "note"},
	} {
		var sources []string
		for _, c := range readableTemplates(typ, german, true)[i].Columns {
			sources = append(sources, c.Source)
		}
		if got := strings.Join(sources, " "); !strings.Contains(got, strings.Join(want, " ")) {
			t.Errorf("sheet %d has the columns %s, want %v in a row", i+1, got, want)
		}
	}
}
