package e2e_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// startDefaultSite is like startResultSite, but the organisation pays.
func startDefaultSite(t *testing.T) resultSite {
	t.Helper()
	s := startResultSite(t)
	for path, body := range map[string]string{"/suppliers/payments": `{"pays":true}`, "/suppliers/wording": "{}"} { // the latter for 0.16.0
		if status, raw := s.request(http.MethodPut, path, "application/json", body); status >= http.StatusInternalServerError {
			t.Fatalf("restore the default: %s", raw)
		}
	}
	return s
}

// mustSend sends a request with a JSON body, and returns the object in the response, if there is one.
func (s resultSite) mustSend(method, path string, body any) plainJSON {
	s.t.Helper()
	encoded, err := json.Marshal(body)
	s.must(err)
	status, raw := s.request(method, path, "application/json", string(encoded))
	if status >= http.StatusBadRequest {
		s.t.Fatalf("%s %s: %s", method, path, raw)
	}
	if len(raw) == 0 {
		return nil
	}
	return decodePlain[plainJSON](s.t, raw)
}

// putApproved uploads a file, and approves it if it waits.
func (s resultSite) putApproved(name, content string) plainJSON {
	s.t.Helper()
	d := s.put(name, content, "")
	if d.text("state") == "review" {
		d = s.mustSend(http.MethodPost, "/documents/"+d.text("id")+"/review", plainJSON{"approve": true})
	}
	return d
}

// withoutItems returns a textInvoice that describes its service in a sentence.
func withoutItems(invoice string) string {
	return regexp.MustCompile(`(?s)Description .*?\n\n`).ReplaceAllString(invoice, "For cleaning the windows in February, as agreed.\n\n")
}

func TestPaymentGate_ApprovalAnswersNoQuestion(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := startDefaultSite(t)
	for i, note := range []string{"Amount due    GBP 420.00\n\nPaid by card", "Payment method: Cash on delivery", "50% deposit received"} {
		id := s.put(fmt.Sprint(i, ".txt"), textInvoice(gateSuppliers[i], "Invoice", "GBP ", note, 30+i, 0), "").text("id")
		printed := s.command("", "review", id, "--approve")
		if d := s.get("/documents/" + id); d.text("state") != "review" || d.text("payment", "amount") != "" ||
			!strings.Contains(printed, "payment_method=METHOD") || !strings.Contains(d.text("data_doubts"), "payment_method") {
			t.Errorf("%q, approved: %s with %s, and the command prints:\n%s", note, d.text("state"), d.sharedMembers(), printed)
		}
		s.command("", "review", id, "payment_method=none", "--approve")
		if d := s.get("/documents/" + id); d.text("state") != "done" || d.text("verdict") != "accepted" || d.text("payment", "amount") != "0.00" {
			t.Errorf("%q, answered: %s with %s", note, d.text("state"), d.sharedMembers())
		}
	}
}

func TestPaymentGate_Outputs(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := startDefaultSite(t)
	delivered := s.addWebhookForAllStates()
	invoice := func(n int, note string) string { return textInvoice(gateSuppliers[0], "Invoice", "GBP ", note, n, 0) }
	const account = "IBAN: GB82 WEST 1234 5698 7654 32"
	kept, rejected := s.putApproved("kept.txt", invoice(30, account)), s.putApproved("rejected.txt", invoice(31, account))
	rejected = s.mustSend(http.MethodPost, "/documents/"+rejected.text("id")+"/reject", plainJSON{"reason": "other"})
	duplicate := s.put("duplicate.txt", invoice(30, account)+"\n\n", "")
	moved := s.put("moved.txt", invoice(32, "IBAN: GB29 NWBK 6016 1331 9268 19"), "")
	_, file := s.request(http.MethodGet, "/export?type=invoice", "", "")
	rows, err := parseCSV(file)
	if s.must(err); len(rows) != 4 || duplicate.text("state") != "review" || moved.text("state") != "review" {
		t.Fatalf("the duplicate is %s, the invoice with a new account is %s, and the export is:\n%s", duplicate.text("state"), moved.text("state"), file)
	}
	for _, row := range rows {
		if (row["transfer_amount"] == "420.00") != (row["document"] == kept.text("id")) || row["payment_amount"] != row["transfer_amount"] {
			t.Errorf("the export has %v", row)
		}
	}
	for _, d := range []plainJSON{kept, rejected, duplicate, moved} {
		if got := delivered(d.text("id"), d.text("revision")); (got.text("payment", "amount") != "") != (d.text("id") == kept.text("id")) {
			t.Errorf("the webhook has %s for %s", got.text("payment"), d.text("name"))
		}
	}
	if printed := s.command("", "review", duplicate.text("id"), "--approve"); !strings.Contains(printed, "proposed, not payable yet: 420.00 GBP") {
		t.Errorf("the reviewer does not see the proposal:\n%s", printed)
	}

	prose := s.putApproved("prose.txt", withoutItems(textInvoice(gateSuppliers[1], "Invoice", "GBP ", "", 35, 0)))
	if prose.text("state") != "done" || prose.text("verdict") != "accepted" {
		t.Errorf("an invoice without line items is %s with %s", prose.text("state"), prose.sharedMembers())
	}
	faulty := s.putApproved("faulty.txt", strings.Replace(textInvoice(gateSuppliers[2], "Invoice", "GBP ", "", 40, 0), "400.00", "410.00", 1))
	short := s.get("/documents/" + faulty.text("id") + "?view=short")
	if short.text("verdict") != "accepted" || short.text("data", "line_items") != "" || short.text("line_items_status") != "unbalanced" ||
		!strings.Contains(short.text("warnings"), "data has no line_items") || !strings.Contains(faulty.text("result", "fields"), "Sealed unit") {
		t.Errorf("an invoice whose rows do not add up has %v", short)
	}
}

func TestPaymentGate_ExtractCommand(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := resultSite{process: newProcess(t), folder: t.TempDir()}
	invoice := func(sign, note string) string { return textInvoice(gateSuppliers[0], "Invoice", sign, note, 30, 0) }
	schema := "--schema " + s.write("bill.json", `{"title":"Invoice","properties":{"invoice_number":{"type":"string"},"total":{"type":"number"},"amount_due":{"type":"number"}}}`)
	cancelled := invoice("GBP ", "This invoice has been cancelled.")
	for name, c := range map[string]struct {
		flags, content, verdict, amount string
		code                            int
	}{
		"plain":                  {"--strict", invoice("GBP ", ""), "accepted", "", 0},
		"without items":          {"--strict", withoutItems(invoice("GBP ", "")), "accepted", "", 0},
		"unverified":             {"", invoice("$", ""), "unverified", "", 0},
		"unverified, strict":     {"--strict", invoice("$", ""), "unverified", "", 3},
		"cancelled":              {"", cancelled, "doubtful", "", 3},
		"cancelled, accepted":    {"--accept-doubts", cancelled, "doubtful", "", 0},
		"cancelled, in a schema": {schema, cancelled, "doubtful", "", 3},
		"paid, in a schema":      {schema + " --strict", invoice("GBP ", "Paid by card"), "doubtful", "", 3},
		"empty":                  {"--accept-doubts", "Nothing here is labelled.\n", "incomplete", "", 3},
	} {
		cmd := s.newCommand(strings.Fields("extract --short " + c.flags + " " + s.write("in.txt", c.content))...)
		out, _ := cmd.Output() // the exit code is checked
		got := decodePlain[plainJSON](t, out)
		if cmd.ProcessState.ExitCode() != c.code || got.text("verdict") != c.verdict || got.text("payment", "amount") != c.amount {
			t.Errorf("%s: exit code %d with %s", name, cmd.ProcessState.ExitCode(), out)
		}
	}
}

// expectNoPayment requires that p, a node that lags, orders no payment for its only invoice, which it holds as done.
func expectNoPayment(t *testing.T, p *process) {
	t.Helper()
	path := "/api/v1/documents/" + string(p.all()[0].ID)
	var full doc.Record
	var short doc.ShortResult
	p.ask(http.MethodGet, path, "", http.StatusOK, &full)
	p.ask(http.MethodGet, path+"?view=short", "", http.StatusOK, &short)
	for _, instruction := range []*doc.PaymentInstruction{full.Payment, full.Result.Payment, short.Payment, p.all()[0].Payment} {
		if full.State != doc.StateDone || full.Verdict != doc.VerdictUnverified || short.Verdict != doc.VerdictUnverified || instruction.Amount != "" {
			t.Errorf("a node that lags responds with %s, %s and %+v", full.State, short.Verdict, instruction)
		}
	}
	_, file, err := p.call(http.MethodGet, "/api/v1/export?type=invoice", nil)
	if rows, _ := parseCSV(file); err != nil || len(rows) != 1 || rows[0]["transfer_amount"] != "" {
		t.Errorf("a node that lags exports %s, %v", file, err)
	}
	for _, path := range []string{path + "/ubl", "/api/v1/export?template=xero"} {
		if status, body, err := p.call(http.MethodGet, path, nil); err != nil || status != http.StatusServiceUnavailable {
			t.Errorf("a node that lags responds to %s with %d: %s, %v", path, status, body, err)
		}
	}
}
