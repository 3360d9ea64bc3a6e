package documents

import (
	"encoding/json"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/embedded/testenv"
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
		{"a.md b.xml", cli.ExitOK, a + b, ""},
		{"blank.txt b.xml", int(exitIncomplete), `{"rent":5,"pets":null}` + "\n" + b, "blank.txt: /leaseNumber: the required value was not found"},
		{"junk.bin missing.pdf b.xml", cli.ExitFailed, "null\nnull\n" + b, "junk.bin: cannot be read"},
		{"in", cli.ExitFailed, "null\n" + strings.Replace(b, "L-18", "L-2", 1), "in/a.txt: skipped"},
		{"--type invoice a.md", cli.ExitUsage, "", "cannot be combined"},
	} {
		code, stdout, stderr := runWithSchema(c.args)
		if code != c.code || strings.ReplaceAll(stdout, ".00", "") != c.stdout || !strings.Contains(stderr, c.stderr) || c.stderr == "" && stderr != "" {
			t.Errorf("%s: exit code %d, output:\n%s\nnotes:\n%s", c.args, code, stdout, stderr)
		}
	}
	var got schemaResult
	_, stdout, _ := runWithSchema("--json a.md")
	if err := json.Unmarshal([]byte(stdout), &got); err != nil || got.File != "a.md" || got.Values["/rent"].Page != 1 || got.Values["/rent"].Box == nil {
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
