package documents

import (
	"regexp"
	"strings"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/reader"
)

func runExtractOn(t *testing.T, text string, flags ...string) string {
	t.Helper()
	var out strings.Builder
	args := append(append([]string{"extract"}, flags...), writeTemporary(t, "invoice.txt", text))
	cli.Run([]cli.Group{{Commands: []cli.Command{Extract}}}, cli.Session{Out: &out, Err: &out}, args)
	return out.String()
}

func TestVerdictSuggestsRemediesThatWork(t *testing.T) {
	testenv.Slow(t)
	const body = "\n\nInvoice number: 1001\nDate: 15 March 2026\n\nLogo design      1   500.00   500.00\n" +
		"Business cards   2    50.00   100.00\n\nSubtotal: £600.00\nTax 20%: £120.00\nTotal: £720.00\n"
	const fromTo = "INVOICE\n\nFrom: Acme Design Ltd\nTo: Globex Corporation" + body
	dollars := strings.ReplaceAll(fromTo, "£", "$")
	if out := runExtractOn(t, fromTo); !strings.Contains(out, "no review needed") || !strings.Contains(out, "Globex") {
		t.Errorf("From and To do not settle the parties:\n%s", out)
	}
	for name, text := range map[string]string{
		"seller":      "INVOICE\n\nMarlow Studio" + body,
		"shared sign": dollars,
		"no currency": strings.ReplaceAll(fromTo, "£", ""),
		"sign in a sentence": "Invoice #42\nAcme Inc.\nDate: 2026-01-15\nBill to: Example Corp\n\n" +
			"Consulting, 10 hours at $100: $1,000.00\n\nTotal: $1,000.00\n",
	} {
		verdict := runExtractOn(t, text)
		var flags []string
		if m := regexp.MustCompile(`--site FILE: (.*)`).FindStringSubmatch(verdict); m != nil {
			flags = append(flags, "--site", writeTemporary(t, "site.json", strings.ReplaceAll(m[1], "…", "Globex Corporation")))
		}
		if m := regexp.MustCompile(`--suppliers FILE: .* "(.*)", and (".*")`).FindStringSubmatch(verdict); m != nil {
			flags = append(flags, "--suppliers", writeTemporary(t, "suppliers.csv", m[1]+"\n"+m[2]+"\n"))
		}
		if after := runExtractOn(t, text, flags...); flags == nil || !strings.Contains(after, "no review needed") {
			t.Errorf("%s: following\n%sleads to\n%s", name, verdict, after)
		}
	}
	ambiguous := strings.ReplaceAll(dollars, "15 March 2026", "03/04/2026")
	if out := runExtractOn(t, ambiguous); !strings.Contains(out, "invoice_date is unverified") || strings.Count(out, "--site") != 1 {
		t.Errorf("want --site only for the currency, because the buyer's country does not settle this date:\n%s", out)
	}
	site := writeTemporary(t, "site.json", `{"companies": [{"name": "Globex Corporation", "country": "DE"}]}`)
	if out := runExtractOn(t, dollars, "--site", site); strings.Contains(out, "--site") {
		t.Errorf("a remedy that was followed is suggested again:\n%s", out)
	}
}

// The adviser extracts the words of a scan again, although it has no OCR engine.
func TestAdviceOnAScan(t *testing.T) {
	known, err := jsonschema.LoadTypes("")
	if err != nil {
		t.Fatal(err)
	}
	page := doc.Page{Number: 1, Width: 800, Height: 1100, Source: doc.FromOCR}
	scan := reader.FileResult{Result: &doc.Result{Type: "invoice"}, Reading: &doc.Reading{Pages: []doc.Page{page}}}
	date := doc.FieldSpec{Name: "invoice_date", Type: doc.Date}
	scan.Fields = []doc.Field{{Name: date.Name, Type: date.Type, Value: "2026-03-04"}}
	if advice := newAdviser(known, reader.MasterDataFiles{}).advise(scan, date); advice != "" {
		t.Errorf("no master data settles a date that is not on the page, but the advice is %q", advice)
	}
}
