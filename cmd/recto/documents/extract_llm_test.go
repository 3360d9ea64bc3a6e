package documents

import (
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// startModel starts a test server that knows the values of scannedInvoice, and returns it with the flags that select it.
func startModel(t *testing.T) (*llmtest.Server, []string) {
	t.Helper()
	model := llmtest.New(llmtest.Config{Key: "secret", Labels: llmtest.Labels{"scan": {
		"seller_name": "Quillmere Packaging Ltd", "invoice_number": "INV-48213", "invoice_date": "2025-05-14", "currency": "EUR",
		"net_total": "423.00", "tax_total": "97.29", "gross_total": "520.29", "iban": "IE56QUMB99817241736258",
	}}})
	server := httptest.NewServer(model)
	t.Cleanup(server.Close)
	return model, []string{"extract", "--llm-endpoint", server.URL}
}

const scannedInvoice = "../../../packaging/samples/invoice-scanned.pdf"

func TestExtractSendsNothingWithoutConsent(t *testing.T) {
	model, args := startModel(t)
	for _, c := range []struct {
		key, flags string
		code       int
		want       string
	}{
		{"secret", "", cli.ExitUsage, "add --llm"},
		{"secret", "--llm openai", cli.ExitUsage, "without your consent"},
		{"secret", "--llm openai --llm-send page", cli.ExitUsage, "without your consent"},
		{"secret", "--llm openai --llm-send unredacted --password x", cli.ExitUsage, "never sent"},
		{"secret", "--llm openai --llm-send unredacted --llm-prices 1", cli.ExitUsage, "two amounts"},
		{"", "--llm openai --llm-send unredacted", cli.ExitFailed, "set RECTO_LLM_KEY"},
		{"mistyped", "--llm openai --llm-send unredacted", cli.ExitFailed, "rejected the API key"},
	} {
		setOpenAIEnvironment(t, "", "")
		t.Setenv(llmKeyVariable, c.key)
		if code, out := runCommand(append(append(args, scannedInvoice), strings.Fields(c.flags)...)...); code != c.code || !strings.Contains(out, c.want) {
			t.Errorf("%s: exit code %d, want %d and %q in:\n%s", c.flags, code, c.code, c.want, out)
		}
	}
	if n := len(model.Requests()); n > 0 {
		t.Errorf("the model received %d requests", n)
	}
}

func TestExtractWithModel(t *testing.T) {
	testenv.Slow(t)
	keyFile, temporary := filepath.Join(t.TempDir(), "key"), t.TempDir()
	if err := os.WriteFile(keyFile, []byte("secret\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv("TMPDIR", temporary)
	for _, c := range []struct {
		send     string
		faults   []llmtest.Fault
		requests int
		code     int
		want     string
	}{
		{"images", nil, 1, cli.ExitOK, "confirmed by an LLM"},
		{"unredacted", []llmtest.Fault{llmtest.NoQuota, llmtest.NoQuota}, 2, cli.ExitFailed, "1 request to the model failed"},
	} {
		model, args := startModel(t)
		model.QueueFaults(c.faults...)
		code, out := runCommand(append(args, "--llm", "openai", "--llm-send", c.send, "--llm-key-file", keyFile, scannedInvoice)...)
		requests := model.Requests()
		if code != c.code || !strings.Contains(out, c.want) || !strings.Contains(out, "gross_total") || len(requests) != c.requests {
			t.Fatalf("%s: %d requests and exit code %d, want %d, %d and %q in:\n%s", c.send, len(requests), code, c.requests, c.code, c.want, out)
		}
		if hasImage := strings.Contains(string(requests[c.requests-1].Body), "data:image/"); hasImage != (c.send == "images") {
			t.Errorf("%s: the request has an image: %t", c.send, hasImage)
		}
	}
	if left, _ := filepath.Glob(filepath.Join(temporary, "recto-llm-*")); len(left) > 0 {
		t.Errorf("temporary files remain: %q", left)
	}
}

func TestExtractWaitsForTheRateLimit(t *testing.T) {
	testenv.Slow(t)
	t.Setenv(llmKeyVariable, "secret")
	dir := t.TempDir()
	schema, file := filepath.Join(dir, "schema.json"), filepath.Join(dir, "letter.txt")
	for path, content := range map[string]string{schema: `{"type":"object","properties":{"seller_name":{"type":"string"}}}`, file: "Greetings from Quillmere Packaging Ltd\n"} {
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	model, args := startModel(t)
	model.QueueFaults(llmtest.Busy, llmtest.Busy, llmtest.Busy)
	code, out := runCommand(append(args, "--llm", "openai", "--llm-send", "unredacted", "--schema", schema, file)...)
	if code != cli.ExitOK || !strings.Contains(out, "rate limit (0 of 1 done)") || !strings.Contains(out, "Quillmere Packaging Ltd") {
		t.Errorf("exit code %d:\n%s", code, out)
	}
}
