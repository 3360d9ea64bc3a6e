package e2e_test

import (
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
)

func TestOneResult_Cases(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const form = "Vehicle Inspection Report\n\nFleet code: F520\nDriver: Ines Marlowe\nDepot: Eastfield\n"
	plain := textInvoice("Pellam Outdoor Ltd", "Invoice", "GBP ", "", 30, 0)
	debit := textInvoice("Tarnwick Glazing Ltd", "Invoice", "GBP ", "This invoice will be collected by direct debit.", 36, 0)
	s := startResultSite(t)
	s.command("", "suppliers", "payments", "on")
	for i, first := range []string{
		textInvoice("Pellam Outdoor Ltd", "Invoice", "GBP ", "", 29, 0),
		textInvoice("Tarnwick Glazing Ltd", "Invoice", "GBP ", "This invoice will be collected by direct debit.", 35, 0),
	} {
		s.command("", "review", s.put(fmt.Sprint("first", i, ".txt"), first, "").text("id"), "--approve")
	}

	for route, got := range map[string]plainJSON{
		"/extract with a type": s.extract(debit, "invoice", ""), "/extract without a type": s.extract(debit, "", ""), "an upload": s.put("debit.txt", debit, ""),
	} {
		data, _ := got["data"].(map[string]any)
		if _, isText := data["gross_total"].(string); isText || got.text("data", "gross_total") != "492.00" || got.text("data_currency") != "GBP" ||
			got.text("payment", "amount") != "492.00" || got.text("payment", "method") != "direct_debit" || got.text("verdict") != "accepted" {
			t.Errorf("%s has %s", route, got.sharedMembers())
		}
	}
	for _, typeName := range []string{"generic", ""} {
		if got := s.extract(form, typeName, ""); got.text("data", "depot") != "Eastfield" {
			t.Errorf("an unknown document with the type %q has %v", typeName, got)
		}
		status, raw := s.postFile("/extract?strict=true", "Nothing here is labelled.\n", typeName)
		if got := decodePlain[plainJSON](t, raw); status != http.StatusUnprocessableEntity || got.text("complete") != "false" || got.text("verdict") != "incomplete" {
			t.Errorf("an empty result with the type %q has the status %d: %s", typeName, status, raw)
		}
	}

	status, raw := s.postFile("/documents?wait=120s&view=short", plain, "")
	if got := decodePlain[[]plainJSON](t, raw); status != http.StatusOK || len(raw) >= 2000 || got[0].text("data", "gross_total") != "420.00" {
		t.Errorf("the short view has the status %d and %d bytes: %s", status, len(raw), raw)
	}
	path := s.write("plain.txt", plain)
	for _, args := range [][]string{{"extract", "--short", path}, {"submit", "--wait", "--short", path}} {
		amount := map[string]string{"submit": "420.00"}[args[0]] // without a node, nobody has read the wording
		if got := s.runJSON(args...); got.text("verdict") != "accepted" || got.text("payment", "amount") != amount || got["fields"] != nil || got["result"] != nil {
			t.Errorf("recto %v prints %v", args, got)
		}
	}
	for name, c := range map[string]struct {
		content string
		code    int
	}{
		"accepted":   {plain, 0},
		"unverified": {textInvoice("Brindle Supplies Inc.", "Invoice", "$", "", 30, 0), 3},
		"doubtful":   {textInvoice("Pellam Outdoor Ltd", "Invoice", "GBP ", "", 30, 7), 3},
		"incomplete": {"Nothing here is labelled.\n", 3},
	} {
		cmd := s.newCommand("extract", "--strict", "--short", s.write(name+".txt", c.content))
		out, _ := cmd.Output() // the exit code is checked
		if got := decodePlain[plainJSON](t, out); got.text("verdict") != name || cmd.ProcessState.ExitCode() != c.code {
			t.Errorf("--strict exits with %d for %s, want %d and the verdict %s", cmd.ProcessState.ExitCode(), out, c.code, name)
		}
	}
	if got := s.runJSON("extract", "--format", "json", path); !strings.Contains(got.text("error"), "use --json") {
		t.Errorf("--format json gives %v", got)
	}
	if got := s.put("other.txt", form, "&view=tiny"); got.text("error", "code") != "invalid" || !strings.Contains(got.text("error", "message"), "short") {
		t.Errorf("an unknown view gives %v", got)
	}
	credit := s.put("credit.txt", textInvoice("Marrable Kitchens Ltd", "Credit note", "GBP ", "", 30, 0), "&view=short")
	if credit.text("payment", "amount") != "-420.00" || !strings.Contains(credit.text("warnings"), "credit note") {
		t.Errorf("a credit note has %v", credit)
	}

	batch, err := os.ReadFile("testdata/two-invoices-linearised.pdf")
	s.must(err)
	if got := s.extract(string(batch), "", ""); !strings.Contains(got.text("doubts"), "possible_split") {
		t.Errorf("two invoices in one file have the doubts %s", got.text("doubts"))
	}
	if got := s.put("batch.pdf", string(batch), "&view=short"); got["children"] == nil || got.sharedMembers() != (plainJSON{}).sharedMembers() {
		t.Errorf("a batch has %v", got)
	}

	scoped, device := s, s
	scoped.key = s.runJSON("keys", "add", "scoped", "--role", "integration", "--types", "invoice", "--json").text("secret")
	device.key = s.runJSON("keys", "add", "device", "--role", "station", "--json").text("secret")
	if got := scoped.extract(textInvoice("Pellam Outdoor Ltd", "Invoice", "GBP ", "", 31, 0), "", ""); got.text("verdict") != "accepted" {
		t.Errorf("a type within the scope gives %v", got)
	}
	if got := scoped.extract(form, "", ""); got.text("error", "code") != "forbidden" || len(got) != 1 {
		t.Errorf("a type outside the scope gives %v", got)
	}
	if got := scoped.get("/documents/" + s.put("form.txt", form, "").text("id") + "?view=short"); got.text("error", "code") != "not_found" {
		t.Errorf("a document outside the scope gives %v", got)
	}
	if _, raw := device.postFile("/documents?view=short", plain, ""); !strings.Contains(string(raw), `"duplicate":true`) || strings.Contains(string(raw), "420.00") {
		t.Errorf("a key that may only upload gets %s", raw)
	}
}
