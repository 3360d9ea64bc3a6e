package documents

import (
	"encoding/json"
	"fmt"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// enterLeaseFolder changes to a folder with a schema and some documents.
func enterLeaseFolder(t *testing.T) {
	t.Helper()
	t.Chdir(t.TempDir())
	for name, content := range map[string]string{
		"schema.json": `{"type": "object", "required": ["leaseNumber"], "properties": {"leaseNumber": {"type": "string"},
			"rent": {"type": ["number", "null"]}, "pets": {"type": ["boolean", "null"]}}}`,
		"a.md":         "# Lease\n\n**Lease number:** L-17\n\nRent: 950.00\n\nThe tenant may keep a cat.\n",
		"b.xml":        "<lease><leaseNumber>L-18</leaseNumber></lease>",
		"blank.txt":    "Rent: 5.00\n",
		"junk.bin":     "\x00\x01\x02",
		"in/a.bin":     "\x00\x01\x02",
		"in/a.txt":     "Lease number: L-1\n",
		"in/other.txt": "Lease number: L-2\n",
	} {
		if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// runWithSchema runs "recto extract --schema" with further arguments.
func runWithSchema(args string) (code int, stdout, stderr string) {
	var out, notes strings.Builder
	code = cli.Run([]cli.Group{{Commands: []cli.Command{Extract}}}, cli.Session{Out: &out, Err: &notes}, strings.Fields("extract --schema schema.json "+args))
	return code, out.String(), notes.String()
}

func TestExtractWithSchema(t *testing.T) {
	enterLeaseFolder(t)
	const a, b = `{"leaseNumber":"L-17","rent":950,"pets":null}` + "\n", `{"leaseNumber":"L-18","rent":null,"pets":null}` + "\n"
	for _, c := range []struct {
		args           string
		code           int
		stdout, stderr string
	}{
		{"a.md b.xml", cli.ExitOK, a + b, "a.md: 2 values: 2 printed\na.md: not found: /pets\n"},
		{"--strict a.md", cli.ExitOK, a, "/pets\nA language model would read more"},
		{"blank.txt b.xml", int(exitUnusable), `{"rent":5,"pets":null}` + "\n" + b, "blank.txt: /leaseNumber: the required value was not found"},
		{"junk.bin missing.pdf b.xml", cli.ExitFailed, "null\nnull\n" + b, "junk.bin: cannot be read"},
		{"in", cli.ExitFailed, "null\n" + strings.Replace(b, "L-18", "L-2", 1), "in/a.txt: skipped"},
		{"--type invoice a.md", cli.ExitUsage, "", "cannot be combined"},
	} {
		code, stdout, stderr := runWithSchema(c.args)
		if code != c.code || strings.ReplaceAll(stdout, ".00", "") != c.stdout || !strings.Contains(stderr, c.stderr) || strings.Count(stderr, "would read more") > 1 {
			t.Errorf("%s: exit code %d, output:\n%s\nnotes:\n%s", c.args, code, stdout, stderr)
		}
	}
	var got schemaResult
	_, stdout, _ := runWithSchema("--json a.md")
	if err := json.Unmarshal([]byte(stdout), &got); err != nil || got.File != "a.md" || got.Values["/rent"].Page != 1 || got.Values["/rent"].Box == nil ||
		got.Values["/rent"].Status != doc.ValuePrinted || !slices.Equal(got.NotFound, []string{"/pets"}) {
		t.Errorf("--json: %s, %v", stdout, err)
	}
}

func TestExtractWithSchemaAsksTheModel(t *testing.T) {
	testenv.Slow(t)
	enterLeaseFolder(t)
	setOpenAIEnvironment(t, "secret", "")
	for _, flags := range []string{
		"--llm openai --llm-send unredacted", "--llm compatible --llm-model big --llm-send redacted", "--llm lan --llm-model big",
	} {
		config := llmtest.Config{Labels: llmtest.Labels{"a": {
			"lease_number": "L-17", "rent": "950", "pets": "yes", "pets" + llmtest.LabelPrinted: "The tenant may keep a cat.",
		}}}
		if strings.Contains(flags, "big") {
			config.Models = []llmtest.Model{{ID: "big", Plain: true}}
		}
		server := httptest.NewServer(llmtest.New(config))
		code, stdout, stderr := runWithSchema(flags + " --llm-endpoint " + server.URL + " a.md")
		if server.Close(); code != cli.ExitOK || strings.ReplaceAll(stdout, ".00", "") != `{"leaseNumber":"L-17","rent":950,"pets":true}`+"\n" {
			t.Errorf("%s: exit code %d, output:\n%s\nnotes:\n%s", flags, code, stdout, stderr)
		}
	}
}

// enterFolderWith changes to a folder with a schema and the document in.txt.
func enterFolderWith(t *testing.T, schema, document string) {
	t.Helper()
	t.Chdir(t.TempDir())
	for name, content := range map[string]string{"schema.json": schema, "in.txt": document} {
		if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

func TestExtractWithSchemaReportsWrongAnswers(t *testing.T) {
	enterFolderWith(t, `{"properties": {"deposit": {"type": "number"},
		"rows": {"items": {"properties": {"item": {"type": "string"}, "debit": {"type": "number"}}}}}}`,
		"The tenant pays 1450.00 as security.\n\nPosting         Charged\nHarbour dues    6631.59\nFuel            7878.20\nCrew wages      8438.20\n")
	setOpenAIEnvironment(t, "secret", "")
	const rows = `{"item": "Harbour dues", "debit": 6631.59}, {"item": "Fuel", "debit": 7878.2}, {"item": "Crew wages", "debit": 8438.2}`
	for _, c := range []struct{ deposit, rows, doubt string }{
		{"1450", rows, ""},
		{"2350", rows, "/deposit"},
		{"1450", strings.Replace(rows, "7878.2", "7777.15", 1), "/rows/1/debit"},
	} {
		server := httptest.NewServer(llmtest.New(llmtest.Config{Respond: func(string) string {
			return fmt.Sprintf(`{"fields": {"deposit": %s, "rows": [%s]}, "passages": []}`, c.deposit, c.rows)
		}}))
		code, stdout, stderr := runWithSchema("--strict --json --llm openai --llm-send unredacted --llm-endpoint " + server.URL + " in.txt")
		server.Close()
		var got schemaResult
		if err := json.Unmarshal([]byte(stdout), &got); err != nil || got.Extraction == nil {
			t.Fatalf("%s%s: %v", stdout, stderr, err)
		}
		if isDoubted := c.doubt != ""; !got.Complete || (code == int(exitUnusable)) != isDoubted || strings.Contains(stderr, "doubt: "+c.doubt) != isDoubted ||
			got.Values[c.doubt].Evidence != "" || strings.Contains(stderr, "would read more") {
			t.Errorf("%q: exit code %d, output:\n%s\nnotes:\n%s", c.doubt, code, stdout, stderr)
		}
	}
}

func TestExtractWithSchemaIsSilentOnlyAboutAPlainInvoice(t *testing.T) {
	const invoice = "# Invoice\n\nMarrowgate Fixings Ltd\n\nInvoice number: MF-2041\n\nInvoice date: 14 October 2026\n\n" +
		"Subtotal: 400.00 GBP\n\nVAT 20 %: 80.00 GBP\n\nTotal: 480.00 GBP\n"
	const schema = `{"title": "Invoice", "properties": {"invoiceNumber": {"type": "string"}, "total": {"type": "number"}}}`
	enterFolderWith(t, schema, invoice)
	if code, stdout, stderr := runWithSchema("--strict in.txt"); code != cli.ExitOK || stderr != "" {
		t.Errorf("a plain invoice: exit code %d, output:\n%s\nnotes:\n%s", code, stdout, stderr)
	}
	enterFolderWith(t, schema, invoice+"\nThis invoice has been cancelled.\n")
	for args, want := range map[string]int{"in.txt": int(exitUnusable), "--strict in.txt": int(exitUnusable), "--accept-doubts in.txt": cli.ExitOK} {
		if code, stdout, stderr := runWithSchema(args); code != want || !strings.Contains(stdout, "MF-2041") ||
			!strings.Contains(stderr, "doubt: The document is marked as cancelled") {
			t.Errorf("%s: exit code %d, notes:\n%s", args, code, stderr)
		}
	}
}

func TestExtractStrictFailsForAMissingPageWhateverTheModelSays(t *testing.T) {
	setOpenAIEnvironment(t, "secret", "")
	server := httptest.NewServer(llmtest.New(llmtest.Config{Respond: func(string) string { return `{"fields": {"deposit": 1450}, "passages": []}` }}))
	defer server.Close()
	for footer, want := range map[string]int{"Page 1 of 1": 0, "Page 1 of 2": int(exitUnusable)} {
		enterFolderWith(t, `{"properties": {"deposit": {"type": "number"}}}`, "The tenant pays 1450.00 as security.\n\n"+footer+"\n")
		code, stdout, stderr := runWithSchema("--strict --llm openai --llm-send unredacted --llm-endpoint " + server.URL + " in.txt")
		if code != want || strings.Contains(stderr, "scan page 2 of 2 again") != (want != 0) {
			t.Errorf("%s: exit code %d, output:\n%s\nnotes:\n%s", footer, code, stdout, stderr)
		}
	}
}
