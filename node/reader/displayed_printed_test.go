package reader_test

import (
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/reader"
)

var shippedModels = sync.OnceValues(func() (extract.Knowledge, error) { return reader.LoadKnowledge("") })

// readDocuments returns the result of each document in a file.
func readDocuments(t *testing.T, r *reader.Reader, path string) (results []*doc.Result) {
	t.Helper()
	known, err := shippedModels()
	if err != nil {
		t.Fatal(err)
	}
	in := input(nil)
	in.Knowledge = known
	for _, out := range r.File(t.Context(), in, path, reader.FileOptions{}) {
		if out.Error != nil {
			t.Errorf("%s: %v", path, out.Error)
		} else if len(out.Fields) > 0 {
			results = append(results, out.Result)
		}
	}
	return results
}

// convertByLibreOffice saves each file in another format, beside the first.
func convertByLibreOffice(t *testing.T, format string, paths []string) {
	t.Helper()
	folder := filepath.Dir(paths[0])
	flags := []string{"-env:UserInstallation=file://" + folder + "/profile", "--headless", "--convert-to", format}
	command := exec.CommandContext(t.Context(), testenv.Program(t, "soffice"), append(flags, paths...)...)
	command.Dir, command.Env = folder, append(os.Environ(), "LC_ALL=C.UTF-8")
	if out, err := command.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
}

// compareWithPDF counts in outcomes how each value of a file relates to that of its PDF. A difference is an error,
// unless the file has a warning about missing content or unexplained amounts, or has the true value.
func compareWithPDF(t *testing.T, name string, got, printed []*doc.Result, want []generatedInvoice, outcomes map[string]int) {
	t.Helper()
	if len(got) != len(want) || len(printed) != len(want) {
		t.Errorf("%s: %d documents, and %d in its PDF, want %d", name, len(got), len(printed), len(want))
		return
	}
	for i, res := range got {
		if res.HasHold(doc.HoldCancelled) != want[i].isCancelled && !res.HasHold(doc.HoldIncomplete) {
			t.Errorf("%s: the holds are %v, and cancelled is %t", name, res.Holds, want[i].isCancelled)
		}
		own, pdf := comparedValues(res, want[i]), comparedValues(printed[i], want[i])
		for _, field := range slices.Sorted(maps.Keys(own)) {
			switch {
			case own[field]+pdf[field] == "":
				outcomes["no "+field+" in either"]++
			case own[field] == pdf[field]:
				outcomes["same"]++
			case own[field] == want[i].truth[field]:
				outcomes["right, unlike the PDF"]++
				t.Logf("%s: %s is %q, but %q in its PDF", name, field, own[field], pdf[field])
			case res.HasHold(doc.HoldIncomplete), res.HasHold(doc.HoldFinalCheck):
				outcomes["different, with a warning"]++
			default:
				t.Errorf("%s: %s is %q, but %q in its PDF", name, field, own[field], pdf[field])
			}
		}
	}
}

// comparedValues returns the currency of res, the amounts of its line items, and the other fields that v states.
func comparedValues(res *doc.Result, v generatedInvoice) map[string]string {
	values := map[string]string{}
	for _, name := range append(slices.Collect(maps.Keys(v.truth)), "currency") {
		values[name] = strings.Join(res.Values(name), " ")
	}
	if items := res.Field("line_items"); items != nil {
		cells := doc.Result{Fields: slices.Concat(items.Rows...)}
		values["line_items"] = strings.Join(cells.Values("line_total"), " ")
	}
	return values
}

func TestDisplayed_InvoicesAsTheirPDF(t *testing.T) {
	if os.Getenv("RECTO_DISPLAYED") == "" {
		t.Skip("runs in make soak NAME=displayed")
	}
	const wordFiles = 12
	random, folder, r := testenv.Rand(t, 5, 6), t.ArtifactDir(), openReader(t)
	var paths, notes []string
	var invoices [][]generatedInvoice
	for i := range len(amountFormats) + wordFiles {
		own := generateInvoices(random)
		name, note, file := fmt.Sprint(i, ".docx"), "", writeWordInvoices(t, own)
		if i < len(amountFormats) {
			date := dateFormats[random.IntN(len(dateFormats))]
			name, note = fmt.Sprint(i, ".xlsx"), fmt.Sprintf(" (%s, %s)", amountFormats[i], date)
			file = writeExcelInvoices(t, own, amountFormats[i], date, random.IntN(2) == 0)
		}
		paths, notes, invoices = append(paths, filepath.Join(folder, name)), append(notes, note), append(invoices, own)
		if err := os.WriteFile(paths[i], file, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	convertByLibreOffice(t, "pdf", paths)
	convertByLibreOffice(t, "xls", paths[:len(amountFormats)])
	convertByLibreOffice(t, "ods", paths[:len(amountFormats)])
	convertByLibreOffice(t, "odt", paths[len(amountFormats):])
	outcomes, saved := map[string]int{}, map[string][]string{".xlsx": {".xlsx", ".xls", ".ods"}, ".docx": {".docx", ".odt"}}
	for i, path := range paths {
		stem := strings.TrimSuffix(path, filepath.Ext(path))
		printed := readDocuments(t, r, stem+".pdf")
		for _, extension := range saved[filepath.Ext(path)] {
			name := fmt.Sprint(i, extension, notes[i])
			compareWithPDF(t, name, readDocuments(t, r, stem+extension), printed, invoices[i], outcomes)
		}
	}
	t.Logf("values: %v", outcomes)
}

func TestWorkbookGivesWhatItDisplays(t *testing.T) {
	t.Parallel()
	r := openReader(t)
	for _, c := range []struct{ file, field, want string }{
		{"footer.xlsx", "iban", "GB90DEMO20202055667788"},
		{"text-box.xlsx", "due_total", "468.00"},
		{"two-sheets.xlsx", "invoice_number", "AJ-2041 AJ-2042"},
		{"two-sheets.xlsx", "gross_total", "768.00 1176.00"},
	} {
		var got []string
		for _, res := range readDocuments(t, r, "testdata/displayed/"+c.file) {
			got = append(got, res.Values(c.field)...)
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: %s is %q, want %s", c.file, c.field, got, c.want)
		}
	}
	res := readDocuments(t, r, "testdata/displayed/uncalculated.xlsx")[0]
	if total := res.Field("gross_total"); total != nil && !accept.Has(*total, accept.UnreliablePage) {
		t.Errorf("the total %s has no doubt, although its formula has no result", total.Value)
	}
}
