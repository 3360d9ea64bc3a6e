package e2e_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// TestFileIsCutByAPerson: a file that was taken for one document is cut, each part is read as a document
// of its own, and all of it is taken back. Who did it is written down.
func TestFileIsCutByAPerson(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	p := newProcess(t)
	p.start()
	p.ready()
	receipt, ok := p.upload("stack.pdf?split=never", batchPDF(shopInvoice("RE-2001", "119.00"), shopInvoice("RE-2002", "238.00")))
	if !ok {
		t.Fatal("the file was not accepted")
	}
	p.settled(1)
	cut := func(body string) doc.Record {
		t.Helper()
		code, answer, err := p.call(http.MethodPost, "/api/v1/documents/"+string(receipt.ID)+"/split", strings.NewReader(body))
		if err != nil || code != http.StatusOK {
			t.Fatalf("%s: %d %s %v", body, code, answer, err)
		}
		var now doc.Record
		p.until("the file is read again", func() bool { now = p.record(receipt.ID); return now.State.Settled() })
		return now
	}
	now := cut(`{"documents": [{"pages": [1], "confidence": 1}, {"pages": [2], "confidence": 1}]}`)
	if len(now.Children) != 2 {
		t.Fatalf("the file has children %v: %+v", now.Children, now.Result)
	}
	p.settled(3)
	children := now.Children
	for i, number := range []string{"RE-2001", "RE-2002"} {
		if child := p.record(children[i]); fieldValue(child, "invoice_number") != number || child.Parent != receipt.ID {
			t.Errorf("document %d has number %q, want %q", i, fieldValue(child, "invoice_number"), number)
		}
	}
	if now = cut(`{"undo": true}`); len(now.Children) != 0 || now.Result.Pages != 2 || now.Result.Split != nil && len(now.Result.Split.Documents) > 0 {
		t.Errorf("taken back it has %v: %+v", now.Children, now.Result.Split)
	}
	if child := p.record(children[0]); child.State != doc.StateFailed {
		t.Errorf("a document that is none any more is %s", child.State)
	}
	code, body, err := p.call(http.MethodGet, "/api/v1/audit?action=document.cut&document="+string(receipt.ID), nil)
	var trail struct{ Deeds []doc.AuditEvent }
	if err != nil || code != http.StatusOK || json.Unmarshal(body, &trail) != nil || len(trail.Deeds) != 2 || trail.Deeds[0].Name == "" || trail.Deeds[0].Status != http.StatusOK {
		t.Errorf("who cut it: %d %s %v", code, body, err)
	}
	if revisions := fmt.Sprint(now.Revision); revisions == "3" {
		t.Errorf("the history has %s revisions only", revisions)
	}
}
