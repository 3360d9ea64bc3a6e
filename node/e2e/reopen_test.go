package e2e_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestReopen_WithdrawsTheFilesUntilAnApproval(t *testing.T) {
	t.Parallel()
	p, dir := newProcess(t), t.TempDir()
	p.start()
	p.ready()
	importPatients := func(keys ...string) {
		p.ask(http.MethodPut, "/api/v1/lists/patients?name=list.csv&force=true", "key,note\n"+strings.Join(keys, ",x\n")+",x\n", http.StatusOK, nil)
	}
	importPatients("P-101", "P-102")
	p.addType(`{"name": "referral", "title": "Referral", "kind": "general", "review": "never",
		"fields": [{"name": "number", "type": "identifier", "labels": ["number"]}, {"name": "patient", "type": "identifier", "labels": ["patient"]}],
		"rules": [{"check": "patient in patients", "message": "This patient is unknown."}]}`)
	p.command("", "connect", "filing", "add", "dms", dir, "--type", "referral", "--name", filedReferralPattern)
	id := p.deliver("scan.pdf", "referral", filedReferralPDF(1)).ID
	expect := func(step string, state doc.State, patient string) {
		t.Helper()
		var files []string
		if state == doc.StateDone {
			files = filesOfStems(patient + "/R-1001")
		}
		p.until(step+" has ended", func() bool { return p.record(id).State.Settled() })
		if r := p.record(id); r.State != state || r.Result.Field("patient").Value != patient {
			t.Fatalf("after %s, the document is %s for %v, with the patient %s", step, r.State, r.ReviewReasons, r.Result.Field("patient").Value)
		}
		p.until(fmt.Sprint("after ", step, ", the folder has ", files), func() bool {
			isNotice := func(name string) bool { return strings.HasPrefix(name, "recto-notices") }
			return slices.Equal(slices.DeleteFunc(filedNames(dir), isNotice), files)
		})
	}
	expect("processing", doc.StateDone, "P-101")
	p.review(id, referralApproval("P-102", "R-1001"))
	expect("the correction", doc.StateDone, "P-102")

	for range 2 {
		p.ask(http.MethodPost, documentPath(id)+"/reopen", `{}`, http.StatusOK, nil)
		expect("reopening", doc.StateReview, "P-102")
	}
	for _, keys := range [][]string{{"P-101"}, {"P-101", "P-102"}} {
		importPatients(keys...)
		p.until("the rule is checked again", func() bool { return p.record(id).HasReason(doc.ReasonRuleFailed) == (len(keys) == 1) })
		expect("an import", doc.StateReview, "P-102")
	}
	p.ask(http.MethodPost, documentPath(id)+"/retry", `{}`, http.StatusAccepted, nil)
	expect("reprocessing", doc.StateReview, "P-102")
	p.command("", "review", string(id), "--approve")
	expect("the approval", doc.StateDone, "P-102")

	p.review(id, referralApproval("P-101", "R-1001"))
	for range 2 {
		p.command("", "review", string(id), "--undo")
		expect("the undo", doc.StateDone, "P-102")
	}
	p.command("", "review", string(id), "--reopen")
	expect("the command", doc.StateReview, "P-102")
}
