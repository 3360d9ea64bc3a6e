package batches

import (
	"context"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/export/templates"
)

func (fakeTypes) List(context.Context) ([]doc.Type, error) { return nil, nil }

func untranslated(_, word string) string { return word }

// saveTemplate stores a CSV template with a unique invoice number, and returns the request for a batch with it.
func (f fixture) saveTemplate(id, name, destination, heading string) accounting.BatchRequest {
	f.t.Helper()
	f.cfg.Templates = templates.New(templates.Config{State: f.state, Types: fakeTypes{}})
	f.cfg.Translator = func(string) export.Translator { return untranslated }
	saved, err := f.cfg.Templates.Save(f.t.Context(), id, accounting.ExportTemplate{
		Name: name, Type: doc.TypeBooked, Format: doc.ExportCSV, Destination: destination,
		Columns: []accounting.TemplateColumn{{Heading: heading, Source: "field.invoice_number", Unique: true}},
	}, untranslated)
	if err != nil {
		f.t.Fatal(err)
	}
	return accounting.BatchRequest{Template: saved.ID}
}

func TestBatchKeepsItsTemplate(t *testing.T) {
	t.Parallel()
	f := newFixture(t, invoice("a", "1.00"), invoice("b", "2.00", "seller_name=Brise", "invoice_number=No-a"), invoice("c", "3.00", "invoice_number="))
	req := f.saveTemplate("", "Ledger", "", "Number")
	stale, err := f.Preview(t.Context(), doc.Query{}, req)
	if err != nil {
		t.Fatal(err)
	}
	if b := f.create(req); summarise(b.Invoices, b.Omitted, nil) != "a b:repeated_value c:missing_value" || b.FileName != "Ledger-0001.csv" || b.Format != doc.ExportCSV {
		t.Errorf("the first batch is %+v", b)
	}
	if stale, err = f.Preview(t.Context(), doc.Query{}, req); err != nil || summarise(stale.Invoices, nil, nil) != "b" {
		t.Fatalf("the next batch has %+v: %v", stale.Invoices, err)
	}
	f.saveTemplate(req.Template, "Renamed", "", "Other")
	req.Expect = stale.Digest
	if _, err := f.Create(t.Context(), doc.Query{}, req, "user:anna"); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("a batch was created although the template changed after the preview: %v", err)
	}
	if err := f.cfg.Templates.Delete(t.Context(), req.Template, untranslated); err != nil {
		t.Fatal(err)
	}
	if file, err := f.otherNode().file(t.Context(), 1); err != nil || file != "Number\nNo-a\n" {
		t.Errorf("the second download is %q: %v", file, err)
	}
	b, err := f.otherNode().Get(t.Context(), 1)
	if err != nil || b.TemplateName != "Ledger" || b.TemplateDefinition.Columns[0].Heading != "Number" || b.Omitted[1].Column != "Number" || b.Omitted[1].Message == "" {
		t.Errorf("the stored batch is %+v: %v", b, err)
	}
}

func TestTemplatesShareMarks(t *testing.T) {
	t.Parallel()
	f := newFixture(t, invoice("a", "1.00"))
	expect := func(what string, req accounting.BatchRequest, invoices int) {
		t.Helper()
		if p, err := f.Preview(t.Context(), doc.Query{}, req); err != nil || len(p.Invoices) != invoices {
			t.Errorf("%s: got %d invoices, want %d: %v", what, len(p.Invoices), invoices, err)
		}
	}
	xero := f.saveTemplate("", "First", "Xero", "No")
	f.create(xero)
	expect("a copy", f.saveTemplate("", "Copy", "xero", "No"), 0)
	expect("the same template with another destination", f.saveTemplate(xero.Template, "First", "Sage", "No"), 0)
	expect("another destination", f.saveTemplate("", "Third", "QuickBooks", "No"), 1)
	expect("plain CSV", newCSV, 1)
	f.create(newCSV)
	expect("no destination after plain CSV", f.saveTemplate("", "Fourth", "", "No"), 0)

	f.docs.put(inState(invoice("a", "1.00"), doc.StateErased), invoice("z", "1.00", "invoice_number=No-a"))
	expect("an exported invoice in another document", xero, 0)
}
