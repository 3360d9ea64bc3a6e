package templates

import (
	"bytes"
	"context"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// specs returns fields from words such as "gross_total:money".
func specs(words string) (out []doc.FieldSpec) {
	for word := range strings.FieldsSeq(words) {
		name, kind, _ := strings.Cut(word, ":")
		out = append(out, doc.FieldSpec{Name: name, Type: doc.FieldType(kind)})
	}
	return out
}

// fixture is a Service with its types and documents.
type fixture struct {
	*Service
	t       *testing.T
	types   typeList
	records recordList
	list    *masterdata.MasterData
	bills   doc.Bills
}

func newFixture(t *testing.T, records ...doc.Record) *fixture {
	t.Helper()
	f := &fixture{t: t, records: records, types: typeList{{
		Name: "ticket", Title: "Weighbridge ticket",
		Fields: append(specs("vehicle:text weighed_on:date load:number"), doc.FieldSpec{Name: "axles", Type: doc.Table, Columns: specs("weight:number")}),
	}, {
		Name: doc.TypeBooked, Title: "Invoice",
		Fields: append(specs("invoice_number:text type_code:text seller_name:text invoice_date:date due_date:date payment_reference:text "+
			"net_total:money tax_total:money gross_total:money"), doc.FieldSpec{Name: "line_items", Type: doc.Table, Columns: specs("description:text line_total:money")}),
	}}}
	f.Service = New(Config{
		State: settingtest.New(), Types: &f.types, Documents: &f.records, MasterData: func() *masterdata.MasterData { return f.list },
		DisplayName: func(principal string) string { return strings.ToUpper(strings.TrimPrefix(principal, "user:")) },
	})
	return f
}

type typeList []doc.Type

func (l *typeList) List(context.Context) ([]doc.Type, error) { return *l, nil }

func (l *typeList) Get(_ context.Context, name string) (doc.Type, error) {
	if i := slices.IndexFunc(*l, func(t doc.Type) bool { return t.Name == name }); i >= 0 {
		return (*l)[i], nil
	}
	return doc.Type{}, doc.Errorf(doc.NotFound, "no type")
}

// recordList lists one document on each page.
type recordList []doc.Record

func (l *recordList) List(_ context.Context, q doc.Query) (list doc.List, _ error) {
	i, _ := strconv.Atoi(q.Cursor)
	if i < len(*l) && (q.Type == "" || (*l)[i].Kind() == q.Type) && (q.State == "" || q.State == (*l)[i].State) {
		list.Documents = []doc.Summary{{ID: (*l)[i].ID, Type: (*l)[i].Kind()}}
	}
	if i+1 < len(*l) {
		list.Next = strconv.Itoa(i + 1)
	}
	return list, nil
}

func (l *recordList) Select(context.Context, doc.Query, doc.ID, int) ([]doc.Record, doc.ID, error) {
	return (*l)[:min(len(*l), 1)], "", nil
}

func (l *recordList) Get(_ context.Context, id doc.ID) (doc.Record, error) {
	return (*l)[slices.IndexFunc(*l, func(r doc.Record) bool { return r.ID == id })], nil
}

func untranslated(_, word string) string { return word }

// record returns a done document. Each of values is "name=value", or "table:column=value,column=value" for a table row.
// The first value of a name applies.
func record(id doc.ID, docType string, values ...string) doc.Record {
	r := doc.Record{Arrival: doc.Arrival{ID: id, Name: string(id) + ".pdf"}, State: doc.StateDone, Result: &doc.Result{Type: docType}}
	for _, text := range values {
		name, value, _ := strings.Cut(text, "=")
		table, _, isRow := strings.Cut(name, ":")
		if r.Result.Field(table) == nil {
			r.Result.Fields = append(r.Result.Fields, doc.Field{Name: table, Value: value, Accepted: true})
		}
		if isRow {
			f := r.Result.Field(table)
			f.Value, f.Rows = "", append(f.Rows, record("", "", strings.Split(text[len(table)+1:], ",")...).Result.Fields)
		}
	}
	return r
}

// invoice returns an invoice of 100.00 plus 20.00 tax, unless values say otherwise.
func invoice(id doc.ID, values ...string) doc.Record {
	return record(id, doc.TypeBooked, append(values, "invoice_number=No-"+string(id), "seller_name=Kranich", "invoice_date=2026-11-09",
		"currency=GBP", "net_total=100.00", "tax_total=20.00", "gross_total=120.00")...)
}

func (f *fixture) builtIn(id string) accounting.ExportTemplate {
	f.t.Helper()
	t, err := f.Find(f.t.Context(), id, "", untranslated)
	if err != nil {
		f.t.Fatal(err)
	}
	return t
}

func (f *fixture) download(t accounting.ExportTemplate) *Download {
	f.t.Helper()
	x, err := f.Prepare(f.t.Context(), t, untranslated)
	if err != nil {
		f.t.Fatal(err)
	}
	d, err := f.NewDownload(x, doc.Export{Bills: f.bills})
	if err != nil {
		f.t.Fatal(err)
	}
	return d
}

// file returns the file of t, and its omissions as "ID:reason".
func (f *fixture) file(t accounting.ExportTemplate) (content, omitted string) {
	f.t.Helper()
	var out bytes.Buffer
	d := f.download(t)
	if err := d.Write(f.t.Context(), &out, true); err != nil {
		f.t.Fatal(err)
	}
	report, err := d.Report(f.t.Context())
	if err != nil {
		f.t.Fatal(err)
	}
	for _, o := range report.Omitted {
		omitted += " " + string(o.ID) + ":" + o.Reason
	}
	return out.String(), strings.TrimSpace(omitted)
}

// csvOf returns a CSV template for invoices without headings.
func csvOf(rows accounting.TemplateRows, sources ...string) accounting.ExportTemplate {
	return accounting.ExportTemplate{Name: "Test", Type: doc.TypeBooked, Format: doc.ExportCSV, Rows: rows, NoHeadings: true, Columns: columnsOf(sources)}
}
