package documents

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
)

// extractFiles writes files into the working folder, and runs "recto extract --json" with args.
func extractFiles(t *testing.T, files map[string]string, args ...string) (results []doc.Result, stderr string) {
	t.Helper()
	for name, content := range files {
		if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	var out, notes strings.Builder
	cli.Run([]cli.Group{{Commands: []cli.Command{Extract}}}, cli.Session{Out: &out, Err: &notes}, append([]string{"extract", "--json"}, args...))
	for line := range strings.Lines(out.String()) {
		var r doc.Result
		if err := json.Unmarshal([]byte(line), &r); err != nil {
			t.Fatal(err)
		}
		results = append(results, r)
	}
	return results, notes.String()
}

func TestExtractJudgesRulesWithDoubtsAndLists(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.Mkdir("types", 0o700); err != nil {
		t.Fatal(err)
	}
	const definition = `{"name": "referral", "title": "Referral", "kind": "general", "rules": [{"check": %q, "message": "Wrong."}], "fields": [
		{"name": "date", "type": "date", "labels": ["date of issue"]}, {"name": "patient", "type": "identifier", "labels": ["patient no"]},
		{"name": "name", "type": "name", "labels": ["patient name"]}, {"name": "born", "type": "date", "labels": ["date of birth"]},
		{"name": "since", "type": "date", "labels": ["insured since"]}, {"name": "fee", "type": "money", "labels": ["fee"]}]}`
	const form = "Referral\n\nDate of issue: 2026-12-22\nPatient no: 004711\nPatient name: Maeve Berg\nDate of birth: 1958-04-23\n" +
		"Insured since: 1968-01-31\nFee: 57.70 EUR\n"
	const dates = "Patient,Born\n004711,03/04/1958\n"
	for _, c := range []struct{ check, old, printed, list, flags, want, stderr string }{
		{check: "date - born < 6570", old: "1958-04-23", printed: "23.04.58", want: "born is in doubt"},
		{check: "since > born", old: "1968-01-31", printed: "31.01.68", want: "since is in doubt"},
		{check: `date >= "2026-04-01"`, old: "2026-12-22", printed: "02/11/2026", want: "date is in doubt"},
		{check: `date >= "2026-04-01"`, old: "2026-12-22", printed: "22/11/2026", want: "passes"},
		{check: `date >= "2026-04-01"`, old: "2026-12-22", printed: "22.11.26", want: "passes"},
		{check: `date >= "2026-01-01"`, old: "2026-12-22", printed: "02/11/2026", want: "passes"},
		{check: `date >= "2026-04-01"`, old: "2026-12-22", printed: "02.11.2026", want: "passes"},
		{check: `born > "1958-04-01"`, old: "1958-04-23\nInsured since: 1968-01-31", printed: "03/04/1958\nInsured since: 31/01/1968", want: "passes"},
		{check: "born == l[patient].born", old: "1958-04-23", printed: "03/04/1958", list: "Patient,Born\n004711,1958-04-03\n", want: "passes"},
		{check: "fee <= 500", old: "57.70", printed: "1\u2009257,70", want: "fails"},
		{check: "patient not in l", list: "Patient\n004717\n", want: "may be meant"},
		{check: "patient not in l and name == l2[patient].name", list: "Patient\n004799\n", flags: "--list l2=l2.csv", want: "passes"},
		{check: "born > l[patient].born", list: dates, want: "ambiguous", stderr: "list l: rules cannot read the column born as a date in these lines: 2."},
		{check: "born > l[patient].born", list: dates, flags: "--column-format l.born=day-first", want: "passes"},
		{check: "patient in l", list: "Patient,Name\n004711,Maeve\n0047", want: "refused", stderr: "--list l: there are fewer cells than headings in these lines: 3."},
		{check: "name not in l", list: "Name\nJ\xe2nis B\xe7rzi\xf2\xf0\n", want: "refused", stderr: "does not state its character encoding"},
		{check: "name not in l", list: "Name\nJ\xe2nis B\xe7rzi\xf2\xf0\n", flags: "--encoding windows-1257", old: "Maeve Berg", printed: "Jānis Bērziņš", want: "fails"},
	} {
		files := map[string]string{
			"types/referral.json": fmt.Sprintf(definition, c.check), "form.txt": "\ufeff" + strings.Replace(form, c.old, c.printed, 1),
			"l.csv": c.list, "l2.csv": "Patient,Name\n004711,Maeve Berg\n",
		}
		args := strings.Fields("--types types --type referral " + c.flags)
		if c.list != "" {
			args = append(args, "--list", "l=l.csv")
		}
		results, stderr := extractFiles(t, files, append(args, "form.txt")...)
		got := "refused"
		if len(results) == 1 && len(results[0].FailedRules) == 0 {
			got = "passes"
		} else if len(results) == 1 {
			got = "fails " + results[0].FailedRules[0].Cause
		}
		if !strings.Contains(got, c.want) || c.want == "fails" && got != "fails " || !strings.Contains(stderr, c.stderr) {
			t.Errorf("%s with %q: got %q, want %q\n%s", c.check, c.printed+c.list, got, c.want, stderr)
		}
	}
}

func TestExtractReadsEverySpaceInANumberAlike(t *testing.T) {
	t.Chdir(t.TempDir())
	const invoice = "Atelier Roux SARL\nFacture n° F-77\nDate : 14/12/2026\nTotal HT  11_666,77_€\nTVA 20_%  2_333,35_€\nTotal TTC  14_000,12_€"
	files, names := map[string]string{}, []string{}
	for _, space := range " \u00a0\u2007\u2009\u200a\u202f\u3000" {
		text := strings.ReplaceAll(invoice, "_", string(space))
		for extension, content := range map[string]string{
			"txt": text, "md": "# " + strings.ReplaceAll(text, "\n", "\n\n"), "html": "<html><p>" + strings.ReplaceAll(text, "\n", "<p>"),
			"eml":  "From: sales@example.com\r\nSubject: Invoice\r\nMIME-Version: 1.0\r\nContent-Type: text/plain; charset=utf-8\r\n\r\n" + text,
			"docx": wordFile(t, text), "xlsx": excelFile(t, text),
		} {
			name := fmt.Sprintf("%04x.%s", space, extension)
			files[name], names = content, append(names, name)
		}
	}
	results, stderr := extractFiles(t, files, names...)
	if len(results) != len(names) {
		t.Fatalf("got %d results for %d files:\n%s", len(results), len(names), stderr)
	}
	for i, r := range results {
		if got := r.Values("gross_total"); len(got) != 1 || got[0] != "14000.12" {
			t.Errorf("%s has the total %q", names[i], got)
		}
	}
}

// wordFile returns a .docx file with a paragraph for each line of text.
func wordFile(t *testing.T, text string) string {
	t.Helper()
	var out bytes.Buffer
	z := zip.NewWriter(&out)
	w, err := z.Create("word/document.xml")
	if err != nil {
		t.Fatal(err)
	}
	io.WriteString(w, `<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"><w:body><w:p><w:r><w:t>`+
		strings.ReplaceAll(text, "\n", "</w:t></w:r></w:p><w:p><w:r><w:t>")+"</w:t></w:r></w:p></w:body></w:document>")
	z.Close()
	return out.String()
}

// excelFile returns an .xlsx file with a row for each line of text, whose cells two spaces separate.
func excelFile(t *testing.T, text string) string {
	t.Helper()
	book := excelize.NewFile()
	book.SetColWidth("Sheet1", "A", "B", 36)
	for i, line := range strings.Split(text, "\n") {
		book.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), new(strings.Split(line, "  ")))
	}
	file, err := book.WriteToBuffer()
	if err != nil {
		t.Fatal(err)
	}
	return file.String()
}
