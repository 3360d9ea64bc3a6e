package postgres

import (
	"context"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// Each document type has a view, whatever it is called, which keeps its columns while the
// type changes, and what people built on it.
func TestTypes_HaveViews(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	s := at(t, db(t).DSN(name))
	types := []doc.Type{
		{Name: "invoice", Fields: []doc.FieldSpec{{Name: "seller_name", Type: doc.Name}, {Name: "gross_total", Type: doc.Money}, {Name: "invoice_date", Type: doc.Date}, {Name: "line_items", Type: doc.Table}}},
		{Name: "headers", Fields: []doc.FieldSpec{{Name: "select", Type: doc.Text}, {Name: strings.Repeat("x", 63), Type: doc.Text}}},
		{Name: "pg_" + strings.Repeat("y", 60), OpenKeys: true},
		{Name: "receipt", Fields: []doc.FieldSpec{{Name: "f0", Type: doc.Number, Repeated: true}, {Name: "f1", Type: doc.Number}}},
	}
	s.cfg.Types = func(context.Context) ([]doc.Type, error) { return types, nil }
	write(t, s, samples(t)...)
	weighed := numbered(t, 1, 2)
	weighed.Result.Fields[1].Unit = "kg"
	weighed.Result.Fields = append(weighed.Result.Fields, doc.Field{Name: "loads", Type: doc.Table, Rows: [][]doc.Field{{{Name: "quantity", Value: "3", Unit: "t"}}}})
	write(t, s, revs(weighed)...)
	s.syncTypeViews(t.Context())
	if err := s.db.Load().views.err; err != nil {
		t.Fatal(err)
	}
	same(t, name, "SELECT seller_name, gross_total, invoice_date, jsonb_array_length(line_items) > 0, _checked FROM recto_types.invoice WHERE _file LIKE '%/e-invoice.pdf'", "Farnwerk Garten GmbH 646.70 2025-03-18 t t")
	same(t, name, "SELECT f0, f1 + 1 FROM recto_types.receipt WHERE _document = '"+string(numbered(t, 1, 1).ID)+"'", "2 3")
	same(t, name, "SELECT f0_unit, f1_unit FROM recto_types.receipt WHERE _document = '"+string(weighed.ID)+"'", "- kg")
	same(t, name, `SELECT unit, cells->>'quantity_unit' FROM recto.items WHERE "table" = 'loads'`, "t t")
	same(t, name, `SELECT count("select") FROM recto_types.headers`, "0")

	db(t).Exec(t, name, "CREATE VIEW public.mine AS SELECT sum(gross_total) AS total FROM recto_types.invoice")
	types[0].Fields = []doc.FieldSpec{{Name: "number", Type: doc.Text}, {Name: "gross_total", Type: doc.Text}, {Name: "seller_name", Type: doc.Name}}
	s.syncTypeViews(t.Context())
	if err := s.db.Load().views.err; err != nil {
		t.Fatal(err)
	}
	same(t, name, "SELECT string_agg(attname, ' ' ORDER BY attnum) FROM pg_attribute WHERE attrelid = 'recto_types.invoice'::regclass AND attnum > 5", "seller_name gross_total invoice_date line_items number gross_total_text")
	same(t, name, "SELECT seller_name, gross_total, gross_total_text FROM recto_types.invoice WHERE _file LIKE '%/e-invoice.pdf'", "Farnwerk Garten GmbH - 646.70")
	same(t, name, "SELECT count(*) FROM public.mine", "1")
}
