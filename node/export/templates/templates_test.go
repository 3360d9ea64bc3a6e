package templates

import (
	"archive/zip"
	"io/fs"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/result/derive"
	"github.com/recto-edge/recto/node/store/setting"
)

func TestFormatsAndFormulas(t *testing.T) {
	t.Parallel()
	r := invoice("a", "type_code=381", "gross_total=1234567.5", "seller_name==HYPERLINK(1)", "due_date=@soon", "net_total=+1;2")
	r.Reference, r.Metadata, r.Review = "-7", doc.NewMetadata(map[string]string{"centre": "0400"}), &doc.Review{By: "user:anna"}
	f := newFixture(t, r)
	template := csvOf("", "field.seller_name", "field.invoice_date", "field.due_date", "signed.gross_total", "field.net_total",
		"document.reference", "metadata.centre", "document.approved_by")
	template.Columns = append(template.Columns, accounting.TemplateColumn{Heading: "=1+1", Value: "=2+2"},
		accounting.TemplateColumn{Source: "field.payment_reference", Value: "none"})
	template.NoHeadings, template.BOM, template.Separator, template.DateFormat, template.NumberFormat = false, true, ";", "D.M.YY", "1.234,56"
	want := "\uFEFFseller_name;invoice_date;due_date;gross_total;net_total;document_reference;centre;document_approved_by;'=1+1;payment_reference\n" +
		"'=HYPERLINK(1);9.11.26;'@soon;-1.234.567,50;\"'+1;2\";'-7;0400;ANNA;'=2+2;none\n"
	if file, _ := f.file(template); file != want {
		t.Errorf("got %q, want %q", file, want)
	}

	template.Format = doc.ExportXLSX
	file, _ := f.file(template)
	book, err := zip.NewReader(strings.NewReader(file), int64(len(file)))
	if err != nil {
		t.Fatal(err)
	}
	for name, parts := range map[string][]string{
		"xl/styles.xml": {`formatCode="d\.m\.yy"`},
		"xl/worksheets/sheet1-1.xml": {
			`<c r="B2" s="1"><v>46335</v>`, `<c r="D2" s="3"><v>-1234567.5</v>`, `>=1+1</t>`, `>=2+2</t>`, `>0400</t>`, `>=HYPERLINK(1)</t>`,
		},
	} {
		content, err := fs.ReadFile(book, name)
		for _, part := range parts {
			if err != nil || !strings.Contains(string(content), part) {
				t.Errorf("%s lacks %s: %s, %v", name, part, content, err)
			}
		}
	}
}

func TestDefaultsOfAnyType(t *testing.T) {
	t.Parallel()
	f := newFixture(t, record("a", "ticket", "vehicle=HH-1", "load=1200", "axles:weight=500", "axles:weight=700"), record("b", "ticket", "vehicle=HH-2"), invoice("c"))
	f.records[0].Result.Field("axles").Rows[0][0].Unit = "kg"
	all, err := f.List(t.Context(), untranslated)
	if err != nil || all[0].ID != "default-invoice" {
		t.Fatalf("the default for invoices is not first in %+v: %v", all, err)
	}
	for _, template := range all {
		f.download(template) // valid, although the fixture's invoice type lacks many fields
	}
	rows := f.builtIn("default-ticket-axles")
	rows.Format, rows.NoHeadings = doc.ExportCSV, true
	if file, omitted := f.file(rows); file != "HH-1,,1200,500,done,a.pdf,kg,,,,\nHH-1,,1200,700,done,a.pdf,,,,,\nHH-2,,,,done,b.pdf,,,,,\n" || omitted != "" {
		t.Errorf("got %q without %q", file, omitted)
	}
}

func TestSupplierColumns(t *testing.T) {
	t.Parallel()
	f := newFixture(t, invoice("a"), invoice("b", "seller_name=Brise GmbH"), invoice("c", "seller_name=Unknown Ltd"))
	expense := "429"
	f.list = masterdata.New(nil, []masterdata.Supplier{
		{Number: "S-1", Identity: masterdata.Identity{Name: "Kranich"}, DaysToPay: 30, ExpenseAccount: &expense},
		{Number: "S-2", Identity: masterdata.Identity{Name: "Brise GmbH"}},
	})
	settings := doc.Datev{Vendors: []doc.DatevVendor{{Name: "Brise GmbH", Account: "70002", Expense: "4930"}}}
	if err := setting.New[doc.Datev](f.cfg.State, "datev", "settings").Set(t.Context(), settings); err != nil {
		t.Fatal(err)
	}
	template := csvOf("", "supplier.number", "supplier.creditor_account", "supplier.expense_account", "supplier.due_date")
	if file, _ := f.file(template); file != "S-1,S-1,429,2026-12-09\nS-2,70002,4930,2026-11-09\n,,,2026-11-09\n" {
		t.Errorf("got %q", file)
	}
	limited := accessscope.NewContext(t.Context(), accessscope.Scope{Types: []string{"ticket"}})
	if _, err := f.Prepare(limited, template, untranslated); doc.CodeOf(err) != doc.Forbidden {
		t.Errorf("a user without access to invoices can read the supplier list: %v", err)
	}
	if all, err := f.List(limited, untranslated); err != nil || slices.ContainsFunc(all, func(t accounting.ExportTemplate) bool { return t.Type != "ticket" }) {
		t.Errorf("a user with access to tickets gets %+v: %v", all, err)
	}
}

func TestUnverifiedValues(t *testing.T) {
	t.Parallel()
	r := invoice("a")
	r.Result.Field("seller_name").Accepted, r.Result.Field("invoice_date").Accepted = false, false
	r.Review = &doc.Review{Type: doc.TypeBooked, Verified: map[string]string{"seller_name": "Kranich"}}
	f := newFixture(t, derive.ForExport(nil, r)) // as export.Source returns it
	d := f.download(csvOf("", "field.seller_name", "field.invoice_date", "document.unverified"))
	d.acceptedOnly = true
	var file strings.Builder
	if err := d.Write(t.Context(), &file, false); err != nil || file.String() != "Kranich,,invoice_date\n" {
		t.Errorf("got %q: %v", file.String(), err)
	}
}

func TestStoredTemplates(t *testing.T) {
	t.Parallel()
	f, ctx := newFixture(t), t.Context()
	template := csvOf("", "field.vehicle")
	template.Name, template.Type = "Yard / Müller & Söhne", "ticket"
	saved, err := f.Save(ctx, "", template, untranslated)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := f.Save(ctx, "", template, untranslated); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("a second template with the same name: %v", err)
	}
	if _, err := f.Save(ctx, "xero", csvOf("", "document.id"), untranslated); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("replacing a built-in template: %v", err)
	}
	if x, err := f.Open(ctx, "yard / müller & söhne", "", untranslated); err != nil || x.Template.ID != saved.ID || FileStem(saved) != "Yard-Müller-Söhne" {
		t.Errorf("open by name: %v", err)
	}
	f.types[0].Fields = f.types[0].Fields[1:]
	if _, err := f.Open(ctx, saved.ID, "", untranslated); doc.CodeOf(err) != doc.Invalid || !strings.Contains(err.Error(), "uses field.vehicle, which the type ticket does not have") {
		t.Errorf("after the field was removed: %v", err)
	}
	if err := f.Delete(ctx, saved.ID, untranslated); err != nil {
		t.Fatal(err)
	}
	if _, err := f.Save(ctx, saved.ID, csvOf("", "document.id"), untranslated); doc.CodeOf(err) != doc.NotFound {
		t.Errorf("replacing a deleted template: %v", err)
	}
}

func TestInvalidTemplates(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	for want, change := range map[string]func(*accounting.ExportTemplate){
		"enter a name":             func(t *accounting.ExportTemplate) { t.Name = " " },
		"use csv or xlsx":          func(t *accounting.ExportTemplate) { t.Format = doc.ExportParquet },
		"between 1 and":            func(t *accounting.ExportTemplate) { t.Columns = nil },
		"not a date format":        func(t *accounting.ExportTemplate) { t.DateFormat = "DD.DD.YYYY" },
		"unknown number format":    func(t *accounting.ExportTemplate) { t.NumberFormat = "1" },
		"unknown separator":        func(t *accounting.ExportTemplate) { t.Separator = `"` },
		"needs a heading":          func(t *accounting.ExportTemplate) { t.NoHeadings, t.Columns[0].Source = false, "" },
		"which does not exist":     func(t *accounting.ExportTemplate) { t.Type = "gone" },
		"uses the table":           func(t *accounting.ExportTemplate) { t.Table = "seller_name" },
		"invalid rows":             func(t *accounting.ExportTemplate) { t.Rows = "lines" },
		"only invoices":            func(t *accounting.ExportTemplate) { t.Type, t.Rows = "ticket", accounting.RowsBillLines },
		"which its rows do not":    func(t *accounting.ExportTemplate) { t.Columns[0].Fallback = "line.net" },
		"invalid tax code":         func(t *accounting.ExportTemplate) { t.TaxCodes = map[string]string{"high": "x"} },
		"must each be one line of": func(t *accounting.ExportTemplate) { t.Columns[0].Heading = "a\nb" },
	} {
		template := csvOf("", "document.id")
		change(&template)
		if _, err := f.Save(t.Context(), "", template, untranslated); doc.CodeOf(err) != doc.Invalid || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestUnitsAreExportedAsPrinted(t *testing.T) {
	t.Parallel()
	typ := doc.Type{Name: "order", Fields: []doc.FieldSpec{{Name: "items", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "unit", Type: doc.Text}}}}}
	translate := func(_, word string) string { return strings.Replace(word, "unit_HUR", "Stunde", 1) }
	c := &catalogue{translate: translate}
	c.addTable(typ.Fields[0])
	if got := tableSources(typ, typ.Fields[0]); !slices.Equal(got, []string{printedUnitSource}) {
		t.Errorf("the built-in template has %q", got)
	}
	if got := readableTemplates(typ, translate, false)[1].Columns[3].Source; got != printedUnitSource {
		t.Errorf("the readable workbook has %s", got)
	}
	printed, _ := c.find(printedUnitSource)
	code, _ := c.find("row.unit")
	for want, cell := range map[string]doc.Field{
		"Stk": {Value: "C62", Raw: "4 Stk"}, "": {Value: "C62"}, "Stunde": {Value: "HUR", Source: doc.FromXML}, "KGM": {Value: "KGM", Source: doc.FromXML},
	} {
		cell.Name = "unit"
		row := &rowData{documentData: &documentData{}, cells: []doc.Field{cell}}
		if got, _ := printed.read(row); got != want {
			t.Errorf("%+v is exported as %q, want %q", cell, got, want)
		}
		if got, _ := code.read(row); got != cell.Value {
			t.Errorf("row.unit is %q, want the code %s", got, cell.Value)
		}
	}
}
