package e2e_test

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

// upgradedNode runs the current code on the data folder of a release. The exported fields are the manifest that
// testdata/releases/record.py wrote.
type upgradedNode struct {
	*process
	User, Password, Key string
	Documents           map[string]doc.ID // by file name
	Responses           map[string]any    // by API path
	Files               map[string]string // SHA-256 by API path
	AuditEvents         []any             `json:"audit_events"` // newest first
}

// TestUpgrade opens the data folder of each release, and checks that it is whole and that work continues.
func TestUpgrade(t *testing.T) {
	t.Parallel()
	forEachRelease(t, func(t *testing.T, n upgradedNode) {
		n.start()
		n.ready()
		n.checkAuditLog()
		n.checkContents()
		n.checkCredentials()
		n.checkWebhooks()
		n.checkWorkContinues()
		n.checkSchemaAndDeferredReview()
		n.checkModelJobAndLessons()
		n.checkPaymentAnswers()
		n.checkSettlementAndFreeArea()
	})
}

// TestUpgrade_Rebuild checks that the archived records of each release suffice to recreate its log and index.
func TestUpgrade_Rebuild(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	forEachRelease(t, func(t *testing.T, n upgradedNode) {
		bin, err := launch.Binary()
		if err != nil {
			t.Fatal(err)
		}
		n.configure(fmt.Sprintf("data = %q\nlisten = %q\n[cluster]\nlisten = %q\n", n.data, n.addr, n.peer))
		if out, err := exec.Command(bin, "rebuild", "--config", n.conf).CombinedOutput(); err != nil {
			t.Fatalf("rebuild: %v\n%s", err, out)
		}
		n.start()
		n.ready()
		n.checkContents()
		n.checkWorkContinues()
		n.checkSchemaAndDeferredReview()
		n.checkModelJobAndLessons()
		n.checkPaymentAnswers()
		n.checkSettlementAndFreeArea()
	})
}

// forEachRelease runs test on a copy of each release's folder. The node is not started yet.
func forEachRelease(t *testing.T, test func(*testing.T, upgradedNode)) {
	t.Helper()
	archives, err := filepath.Glob("testdata/releases/*.tar.gz")
	if err != nil || len(archives) == 0 {
		t.Fatalf("found no data folder of a release: %v", err)
	}
	for _, archive := range archives {
		t.Run(strings.TrimSuffix(filepath.Base(archive), ".tar.gz"), func(t *testing.T) {
			n := upgradedNode{process: newProcess(t)}
			if out, err := exec.Command(testenv.Tool(t, "tar"), "-xzof", archive, "-C", filepath.Dir(n.data)).CombinedOutput(); err != nil {
				t.Fatalf("unpack %s: %v\n%s", archive, err, out)
			}
			if err := json.Unmarshal(n.archived("manifest.json"), &n); err != nil {
				t.Fatal(err)
			}
			test(t, n)
		})
	}
}

// archived returns a file that lies beside the data folder in the release's archive.
func (n upgradedNode) archived(name string) []byte {
	n.t.Helper()
	content, err := os.ReadFile(filepath.Join(filepath.Dir(n.data), name))
	if err != nil {
		n.t.Fatal(err)
	}
	return content
}

// checkContents compares the documents, their revisions and files, and the settings with what the release served.
func (n upgradedNode) checkContents() {
	for path, want := range n.Responses {
		var got any
		n.ask(http.MethodGet, "/api/v1/"+path, "", http.StatusOK, &got)
		for name, id := range n.Documents {
			path = strings.ReplaceAll(path, string(id), name)
		}
		for _, loss := range findLosses(path, want, got) {
			n.t.Error(loss)
		}
	}
	for path, want := range n.Files {
		status, content, err := n.call(http.MethodGet, "/api/v1/"+path, nil)
		if got := fmt.Sprintf("%x", sha256.Sum256(content)); err != nil || got != want {
			n.t.Errorf("%s: status %d, error %v, SHA-256 %s; want %s", path, status, err, got, want)
		}
	}
	n.until("a word on a page is found", func() bool {
		var found doc.List
		n.ask(http.MethodGet, "/api/v1/documents?q=Wartung", "", http.StatusOK, &found)
		return len(found.Documents) == 1 && found.Documents[0].ID == n.Documents["review-possible-split.pdf"]
	})
}

// volatileMembers names the JSON members that depend on the time of the request.
var volatileMembers = []string{"used_at", "outlook"}

// rewordedDoubts maps the former messages of derived doubts to today's.
var rewordedDoubts = map[string]string{
	"the value is guessed from a similar label": "the value is guessed from a similar label or from its context",
}

// isSupersededDue reports whether a release up to 0.11.0 served want as the accepted amount due of an invoice whose total
// was corrected from 840 to 480, and got keeps that value as unverified, as exports do.
func isSupersededDue(path string, want, got map[string]any) bool {
	return strings.Contains(path, "done-corrected-840-to-480.pdf") && want["name"] == "due_total" && want["value"] == "840.00" &&
		want["accepted"] == true && got["value"] == "840.00" && got["accepted"] == false
}

// dropSupersededMembers removes from want, a document as a release up to 0.15.0 served it, the amount to pay unless the
// document is done, the doubts that today leave the verdict alone, and the verdict that only those doubts had caused.
func dropSupersededMembers(want map[string]any) {
	if state, ok := want["state"]; ok && state != "done" {
		result, _ := want["result"].(map[string]any)
		for _, owner := range []map[string]any{want, result} {
			if instruction, ok := owner["payment"].(map[string]any); ok {
				delete(instruction, "amount")
				delete(instruction, "unverified")
			}
		}
	}
	doubts, hasDoubts := want["data_doubts"].([]any)
	want["data_doubts"] = slices.DeleteFunc(doubts, func(entry any) bool {
		doubt := plainJSON(entry.(map[string]any))
		return doubt.text("code") == "outdated" || strings.HasPrefix(doubt.text("pointer"), "/line_items") ||
			doubt.text("pointer") == "/prepaid_total" && plainJSON(want).text("payment", "method_basis") == "reviewed"
	})
	if len(want["data_doubts"].([]any)) == 0 {
		if delete(want, "data_doubts"); hasDoubts && want["verdict"] == "doubtful" {
			want["verdict"] = map[bool]string{true: "accepted", false: "unverified"}[want["state"] == "done"]
		}
	}
}

// findLosses describes each part of the JSON value want that got lacks or has changed. Objects may gain members.
func findLosses(path string, want, got any) (losses []string) {
	switch want := want.(type) {
	case map[string]any:
		if got, ok := got.(map[string]any); ok {
			dropSupersededMembers(want)
			if want["state"] == "erased" && got["role"] == "replaced" { // 0.15.0 listed a replaced document as erased
				want["state"] = "failed"
			}
			for name, member := range want {
				isCorrected := isSupersededDue(path, want, got) && slices.Contains([]string{"accepted", "decided_by", "evidence"}, name)
				if !slices.Contains(volatileMembers, name) && !isCorrected {
					losses = append(losses, findLosses(path+"."+name, member, got[name])...)
				}
			}
			return losses
		}
	case []any:
		if got, ok := got.([]any); ok && len(got) == len(want) {
			for i := range want {
				losses = append(losses, findLosses(fmt.Sprintf("%s[%d]", path, i), want[i], got[i])...)
			}
			return losses
		}
	case string:
		if reworded, ok := rewordedDoubts[want]; want == got || ok && reworded == got {
			return nil
		}
	default:
		if want == got {
			return nil
		}
	}
	return []string{fmt.Sprintf("%s is %.400s, but the release had %.400s", path, fmt.Sprint(got), fmt.Sprint(want))}
}

// checkAuditLog checks that the audit log verifies, and still has the events of the release.
func (n upgradedNode) checkAuditLog() {
	var check doc.AuditLogCheck
	if n.ask(http.MethodGet, "/api/v1/audit/check", "", http.StatusOK, &check); len(check.Problems) > 0 {
		n.t.Errorf("the audit log does not verify: %+v", check)
	}
	var log struct {
		Events []any `json:"deeds"`
	}
	n.ask(http.MethodGet, "/api/v1/audit?limit=500", "", http.StatusOK, &log)
	for _, want := range n.AuditEvents {
		if !slices.ContainsFunc(log.Events, func(got any) bool { return len(findLosses("", want, got)) == 0 }) {
			n.t.Errorf("the audit log lacks %v", want)
		}
	}
}

// checkCredentials checks that the user can sign in, and that the API key works within its access scope only.
func (n upgradedNode) checkCredentials() {
	login := fmt.Sprintf(`{"name":%q,"password":%q}`, n.User, n.Password)
	response, err := n.http.Post("http://"+n.addr+"/api/v1/login", "application/json", strings.NewReader(login))
	if err != nil {
		n.t.Fatal(err)
	}
	if response.Body.Close(); response.StatusCode != http.StatusOK {
		n.t.Errorf("%s cannot sign in: %s", n.User, response.Status)
	}
	erp, err := client.New("http://"+n.addr, n.Key, client.TLS{})
	if err != nil {
		n.t.Fatal(err)
	}
	defer erp.Close()
	if _, err := erp.Get(n.t.Context(), n.Documents["done-corrected.pdf"]); err != nil {
		n.t.Errorf("the API key cannot read an invoice: %v", err)
	}
	if _, err := erp.Get(n.t.Context(), n.Documents["done-ticket-13.pdf"]); doc.CodeOf(err) != doc.NotFound {
		n.t.Errorf("reading a ticket with the API key for invoices gives the error %v, want NotFound", err)
	}
}

// checkWebhooks checks that every webhook sends withdrawals, except the one that has declined them.
func (n upgradedNode) checkWebhooks() {
	var webhooks []doc.Webhook
	n.ask(http.MethodGet, "/api/v1/webhooks", "", http.StatusOK, &webhooks)
	for _, w := range webhooks {
		if w.Withdrawals == nil || *w.Withdrawals != (w.Name != "archive") {
			n.t.Errorf("the webhook %s has the wrong setting for withdrawals: %+v", w.Name, w)
		}
	}
}

// checkWorkContinues checks that the stored layouts, invoices, legal holds and review reasons still take effect.
func (n upgradedNode) checkWorkContinues() {
	if r := n.deliver("next-ticket.pdf", "ticket", n.archived("next-ticket.pdf")); r.State != doc.StateDone {
		n.t.Errorf("a ticket of the confirmed layout is %s with the reasons %v, want done", r.State, r.ReviewReasons)
	}
	if r := n.deliver("repeated-invoice.pdf", "invoice", n.archived("repeated-invoice.pdf")); !r.HasReason(doc.ReasonDuplicate) {
		n.t.Errorf("a repeated invoice is %s with the reasons %v, want a duplicate", r.State, r.ReviewReasons)
	}
	for _, name := range []string{"done-legal-hold.pdf", "done-ticket-13.pdf"} { // tickets have a retention period
		n.ask(http.MethodDelete, "/api/v1/documents/"+string(n.Documents[name]), "", http.StatusConflict, nil)
	}
	for name, approval := range map[string]string{
		"review-unverified.pdf":     `{"approve":true,"fields":{"gross_total":"476.00","due_total":"476.00","tax_total":"76.00"}}`,
		"review-possible-split.pdf": `{"approve":true}`,
		"review-copy.pdf":           `{"approve":true}`,
		"review-layout-change.pdf":  `{"approve":true}`,
	} {
		if r := n.review(n.Documents[name], approval); r.State != doc.StateDone {
			n.t.Errorf("after its approval, %s is %s with the reasons %v", name, r.State, r.ReviewReasons)
		}
	}
}

// checkSchemaAndDeferredReview checks that a stored JSON Schema still shapes corrections, and that a deferred review
// can be completed. The folder of 0.10.0 has neither.
func (n upgradedNode) checkSchemaAndDeferredReview() {
	lease, recorded := n.Documents["review-lease.txt"]
	if !recorded {
		return
	}
	var data any
	if err := json.Unmarshal(n.review(lease, `{"approve":true,"fields":{"rent":"900"}}`).Data, &data); err != nil {
		n.t.Fatalf("the corrected lease has no data: %v", err)
	}
	for _, loss := range findLosses("data", map[string]any{"rent": 900.0, "petsAllowed": false, "keys": map[string]any{"door": 2.0}}, data) {
		n.t.Error(loss)
	}
	ticket := n.Documents["done-ticket-deferred.pdf"]
	if r := n.record(ticket); !r.IsReviewDeferred() {
		n.t.Error("the ticket that was delivered before its review has lost that mark")
	}
	if r := n.review(ticket, `{"approve":true}`); r.IsReviewDeferred() {
		n.t.Error("after its approval, the ticket is still marked as delivered before its review")
	}
}

// checkModelJobAndLessons checks that the job of a document that waited for a model runs, and that a layout which a model
// taught and a dismissed doubt still take effect. The folders before 0.12.0 have none of these.
func (n upgradedNode) checkModelJobAndLessons() {
	waiting, recorded := n.Documents["reading-awaits-model.txt"]
	if !recorded {
		return
	}
	n.until("the waiting document goes on without its model, which is off", func() bool { return n.record(waiting).State == doc.StateReview })
	permit := n.deliver("next-permit.pdf", "permit", n.archived("next-permit.pdf"))
	if want := `{"number":"PP-4359","fee":79.5}`; permit.State != doc.StateDone || string(permit.Data) != want {
		n.t.Errorf("a permit of the learned layout is %s with the data %s, want done with %s", permit.State, permit.Data, want)
	}
	if r := n.deliver("next-dismissed-doubt.pdf", "invoice", n.archived("next-dismissed-doubt.pdf")); r.State != doc.StateDone {
		n.t.Errorf("an invoice with a dismissed doubt is %s with the reasons %v, want done", r.State, r.ReviewReasons)
	}
}

// checkPaymentAnswers checks that a supplier's chosen account and harmless amount still take effect. The folders before
// 0.14.0 have neither.
func (n upgradedNode) checkPaymentAnswers() {
	if _, recorded := n.Documents["done-after-payment-answers.pdf"]; !recorded {
		return
	}
	r := n.deliver("next-payment-answers.pdf", "invoice", n.archived("next-payment-answers.pdf"))
	if r.State != doc.StateDone {
		n.t.Fatalf("an invoice whose questions were answered is %s with the reasons %v, want done", r.State, r.ReviewReasons)
	}
	if pay := r.Result.Payment; pay == nil || pay.Amount != "476.00" || pay.Account != "DE02100500000054540402" {
		n.t.Errorf("the payment instruction is %+v, want 476.00 to the chosen account", pay)
	}
}

// checkSettlementAndFreeArea checks that a supplier's answer about settlement and a layout's free area still take
// effect. The folders before 0.15.0 have neither.
func (n upgradedNode) checkSettlementAndFreeArea() {
	if _, recorded := n.Documents["done-after-settlement-answer.pdf"]; !recorded {
		return
	}
	r := n.deliver("next-settlement-answer.pdf", "invoice", n.archived("next-settlement-answer.pdf"))
	if pay := r.Result.Payment; r.State != doc.StateDone || pay == nil || pay.Method != "none" {
		n.t.Errorf("an invoice whose settlement was answered is %s with the instruction %+v, want done with nothing to pay", r.State, pay)
	}
	r = n.deliver("next-free-area.pdf", "ticket", n.archived("next-free-area.pdf"))
	if r.State != doc.StateDone || r.IsReviewDeferred() {
		n.t.Errorf("a ticket with other text in a free area is %s with the holds %v, want done without a later review", r.State, r.Result.Holds)
	}
}
