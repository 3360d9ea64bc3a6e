package reader

import (
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// Folders of the fixtures.
const (
	accountingFiles = "testdata/accounting/"
	mailFiles       = "../extract/read/decode/testdata/mail/"
	listFiles       = "../review/suppliers/list/testdata/"
)

// describe returns the properties of a result as "name=value": its type, route and findings, each field's value,
// each accepted field, and the number of rows and first row of each table.
func describe(r *doc.Result) []string {
	out := []string{"type=" + r.Type, "route=" + string(r.Route)}
	for _, f := range r.Flags {
		out = append(out, "finding="+string(f.Code))
	}
	for _, f := range r.Fields {
		if f.Accepted {
			out = append(out, "accepted="+f.Name)
		}
		if len(f.Rows) == 0 {
			out = append(out, f.Name+"="+f.Value)
			continue
		}
		out = append(out, f.Name+"="+strconv.Itoa(len(f.Rows)))
		for _, cell := range f.Rows[0] {
			out = append(out, f.Name+"."+cell.Name+"="+cell.Value)
		}
	}
	return out
}

// TestAccountingFiles extracts whole files, and expects one of each file's documents to have the listed properties.
func TestAccountingFiles(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	r := openReader(t)
	known, err := LoadKnowledge("")
	if err != nil {
		t.Fatal(err)
	}
	const a, m = accountingFiles, mailFiles
	for _, c := range []struct{ file, types, list, want string }{
		{file: a + "statement-soll-haben.pdf", want: "type=bank_statement route=local transactions=60 closing_balance=20502.85"},
		{file: a + "statement-soll-haben.pdf", types: a + "types", want: "type=kontoauszug rows=60 closing=20502.85"},
		{file: a + "statement-opening-row.pdf", types: a + "types", want: "type=kontoauszug rows=60 opening=52000.00 rows.amount=-2067.87"},
		{file: a + "statement-no-year.pdf", types: a + "types", want: "type=kontoauszug rows=60 rows.day=2026-11-01"},
		{file: a + "note-stamped.pdf", want: "route=review finding=cancelled"},
		{file: a + "note-by-hand.png", want: "route=review finding=cancelled"},
		{file: a + "proforma-325.xml", want: "route=review"},
		{file: a + "rounded.xml", want: "route=local"},
		{file: a + "national-ksef.xml", want: "invoice_number=FV/41/2026 gross_total=1476.00 currency=PLN"},
		{file: a + "national-fatturapa.xml", want: "invoice_number=41/PA gross_total=1464.00 currency=EUR"},
		{file: a + "national-facturae.xml", want: "invoice_number=2026041 gross_total=1452.00 currency=EUR"},
		{file: a + "national-ebinterface.xml", want: "invoice_number=AR-26-41 gross_total=1440.00 currency=EUR"},
		{file: a + "national-cfdi.xml", want: "invoice_number=7041 gross_total=1392.00 currency=MXN"},
		{file: a + "national-nfe.xml", want: "invoice_number=9041 gross_total=1200.00 currency=BRL"},
		{file: a + "invoice-usual.pdf", list: "plain.csv", want: "route=local"},
		{file: a + "invoice-usual.pdf", list: "blocked.csv", want: "route=review"},
		{file: a + "invoice-former-account.pdf", list: "account-expired.csv", want: "route=review"},
		{file: a + "invoice-former-account.pdf", list: "account-former.csv", want: "route=review"},
		{file: m + "body-invoice.eml", want: "invoice_date=2026-11-09 accepted=invoice_date"},
		{file: m + "body-invoice-and-terms.eml", want: "invoice_number=KB-2026-4115 gross_total=464.10"},
		{file: m + "html-attached.eml", want: "invoice_number=KB-2026-4116 gross_total=476.00"},
		{file: m + "txt-attached-beside-pdf.eml", want: "invoice_number=KB-2026-4118 gross_total=499.80"},
		{file: m + "forwarded-body-invoice.eml", want: "invoice_number=KB-2026-4120 gross_total=523.60"},
		{file: m + "mbox-two.mbox", want: "invoice_number=KB-2026-4148 gross_total=856.80"},
		{file: m + "outlook.msg", want: "invoice_number=KB-2026-4717 gross_total=7627.90"},
		{file: m + "sideways-receipt-beside-pdf.eml", want: "total=12.40"},
	} {
		all, err := jsonschema.LoadTypes(c.types)
		if err != nil {
			t.Fatal(err)
		}
		in := extract.Input{Question: extract.Question{Types: all, Knowledge: known}}
		if c.list != "" {
			if in.Site, err = (MasterDataFiles{Suppliers: listFiles + c.list}).Open(nil); err != nil {
				t.Fatal(err)
			}
		}
		var got [][]string
		for _, d := range r.File(t.Context(), in, c.file, FileOptions{}) {
			if d.Error != nil {
				t.Fatalf("%s: %v", d.File, d.Error)
			}
			got = append(got, describe(d.Result))
		}
		if !slices.ContainsFunc(got, func(properties []string) bool {
			return !slices.ContainsFunc(strings.Fields(c.want), func(p string) bool { return !slices.Contains(properties, p) })
		}) {
			t.Errorf("%s %s: want %s, got %q", filepath.Base(c.file), c.list, c.want, got)
		}
	}
}
