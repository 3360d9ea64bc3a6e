package templates

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
)

func TestPreviewAndFileHaveTheSameDocuments(t *testing.T) {
	t.Parallel()
	inState := func(id doc.ID, state doc.State) doc.Record {
		r := invoice(id)
		r.State = state
		return r
	}
	rejected := inState("rejected", doc.StateFailed)
	rejected.Reason = &doc.Error{Detail: doc.DetailRejected}
	erased := doc.Record{Arrival: doc.Arrival{ID: "erased"}, State: doc.StateErased}
	f := newFixture(t, inState("waiting", doc.StateReview), rejected, inState("reading", doc.StateReading), erased, invoice("done"))
	template := csvOf("", "document.id")
	template.Columns[0].Required = true
	for name, c := range map[string]struct {
		selection  doc.Export
		want       string
		unreviewed int
	}{
		"list":               {doc.Export{}, "done", 1},
		"list, unreviewed":   {doc.Export{Unreviewed: true}, "waiting done", 0},
		"filter by state":    {doc.Export{Query: doc.Query{State: doc.StateReview}}, "waiting", 0},
		"ticked":             {doc.Export{IDs: []doc.ID{"waiting", "rejected", "done"}}, "done", 1},
		"ticked, unreviewed": {doc.Export{IDs: []doc.ID{"waiting", "rejected"}, Unreviewed: true}, "waiting", 0},
	} {
		d := f.download(template)
		d, err := f.NewDownload(d.Renderer, c.selection)
		if err != nil {
			t.Fatal(err)
		}
		if err := d.CheckComplete(t.Context()); err != nil {
			t.Errorf("%s: unfinished documents fail the download: %v", name, err)
		}
		var file strings.Builder
		if err := d.Write(t.Context(), &file, false); err != nil || strings.Join(strings.Fields(file.String()), " ") != c.want {
			t.Errorf("%s: the file is %q, want %q: %v", name, file.String(), c.want, err)
		}
		if p, err := d.Preview(t.Context()); err != nil || strings.Join(slices.Concat(p.Rows...), " ") != c.want {
			t.Errorf("%s: the preview is %q, want %q: %v", name, p.Rows, c.want, err)
		}
		if report, err := d.Report(t.Context()); err != nil || report.UnreviewedCount != c.unreviewed {
			t.Errorf("%s: the report is %+v: %v", name, report, err)
		}
	}
	if _, err := f.NewDownload(f.download(f.builtIn("xero")).Renderer, doc.Export{Unreviewed: true}); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("bill lines of unreviewed invoices: %v", err)
	}
}

func TestPreviewLooksPastTheInbox(t *testing.T) {
	t.Parallel()
	waiting := invoice("waiting")
	waiting.State = doc.StateReview
	f := newFixture(t, append(slices.Repeat([]doc.Record{waiting}, previewExamined), invoice("done"))...)
	if p, err := f.download(csvOf("", "document.id")).Preview(t.Context()); err != nil || len(p.Rows) != 1 {
		t.Errorf("the preview is %+v: %v", p, err)
	}
}

func TestColumnsFollowTheRows(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	template := csvOf("", "field.seller_name", "document.file")
	change := func(rows accounting.TemplateRows, table, want string) {
		t.Helper()
		template.Rows, template.Table = rows, table
		columns, err := f.ColumnsForRows(t.Context(), template, untranslated)
		var got []string
		for _, c := range columns {
			got = append(got, c.Source)
		}
		if template.Columns = columns; err != nil || strings.Join(got, " ") != want {
			t.Fatalf("%s: got %q, want %q: %v", rows, got, want, err)
		}
	}
	change(accounting.RowsTable, "line_items", "field.seller_name row.description signed_row.line_total document.file")
	template.Columns[2].Source = "row.line_total"
	change(accounting.RowsTable, "line_items", "field.seller_name row.description row.line_total document.file")
	change(accounting.RowsTaxRates, "", "field.seller_name line.description line.net line.tax_rate line.tax document.file")
	template.Columns[2].Heading = "Net"
	change(accounting.RowsDocument, "", "field.seller_name line.net document.file")
}

func TestDownloadsLeaveOutReplacedInvoices(t *testing.T) {
	t.Parallel()
	correction := func(values ...string) doc.Record {
		return invoice("b", append(values, "type_code=384", "preceding_invoice=No-a", "net_total=50.00", "tax_total=10.00", "gross_total=60.00")...)
	}
	waiting := correction()
	waiting.State = doc.StateReview
	for name, c := range map[string]struct {
		correction    doc.Record
		posted, sheet string // the omissions
	}{
		"replaced":          {correction(), "a:replaced", "a:replaced"},
		"same number":       {correction("invoice_number=No-a"), "a:replaced", "a:replaced"},
		"another original":  {correction("preceding_invoice=No-z"), "b:correction", ""},
		"not approved":      {waiting, "b:waiting", "b:waiting"},
		"refused by a rule": {correction("invoice_date="), "b:missing_value", "a:replaced"},
	} {
		f := newFixture(t, invoice("a"), c.correction)
		for id, want := range map[string]string{"xero": c.posted, "quickbooks": c.posted, "default": c.sheet} {
			d := f.download(f.builtIn(id))
			if _, omitted := f.file(d.Template); omitted != want {
				t.Errorf("%s, %s: left out %q, want %q", name, id, omitted, want)
			}
			p, err := d.Preview(t.Context())
			if want == "a:replaced" && (err != nil || len(p.Rows) != 1 || len(p.Omitted) != 1 || d.CheckComplete(t.Context()) != nil) {
				t.Errorf("%s, %s: the download fails, or its preview is %+v: %v", name, id, p, err)
			}
		}
	}
}

func TestPaymentColumns(t *testing.T) {
	t.Parallel()
	otherAccount := invoice("c", "type_code=381")
	otherAccount.Result.OtherAccounts = []string{"CZ6508000000192000145399"}
	f := newFixture(t, invoice("a", "iban=DE02120300000000202051", "due_total=0.00"), invoice("b", "account_number=19/0800", "prepaid_total=20.00"),
		otherAccount, invoice("d", "withholding_total=15.00"), invoice("e", "previous_balance=50.00", "due_total=170.00"))
	columns := f.builtIn("default").Columns
	columns = columns[:len(columns)-len(instructionSources)-2]
	file, _ := f.file(csvOf("", columns[len(columns)-2].Source, columns[len(columns)-1].Source))
	if want := "0.00,DE02120300000000202051\n100.00,19/0800\n-120.00,CZ6508000000192000145399\n105.00,\n120.00,\n"; file != want {
		t.Errorf("got %q, want %q", file, want)
	}
}

func TestNoFallbackPaysADebitOrAnUnverifiedAmount(t *testing.T) {
	t.Parallel()
	unverified := invoice("b", "prepaid_total=20.00")
	unverified.Result.Field("prepaid_total").Accepted = false
	template := csvOf("", append([]string{amountDueSource}, instructionSources...)...)
	template.Columns[0].Fallback = "field.gross_total"
	file, _ := newFixture(t, invoice("a", "payment_method=direct_debit"), unverified).file(template)
	if want := ",direct_debit,120.00,standard,\n,transfer,,standard,amount\n"; file != want {
		t.Errorf("got %q, want %q", file, want)
	}
}

func TestBillsShowSeriesAndWithheldTax(t *testing.T) {
	t.Parallel()
	f := newFixture(t, invoice("a", "invoice_number=100", "invoice_series=A", "withholding_total=15.00"),
		invoice("b", "invoice_number=100", "invoice_series=B"), invoice("c", "invoice_number="+strings.Repeat("7", 22)), invoice("d", "gross_total=120.005"))
	file, omitted := f.file(f.builtIn("quickbooks"))
	f.bills = doc.BillsManual
	manual, _ := f.file(f.builtIn("quickbooks"))
	if !strings.Contains(manual, `"Kranich A-100 (method_assumed, withheld 15.00, payable 105.00)",120.00`) || !strings.Contains(file, "\nB-100,") ||
		omitted != "a:manual c:too_long d:precision" {
		t.Errorf("got %s without %q, and %s", file, omitted, manual)
	}
}
