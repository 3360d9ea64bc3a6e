package e2e_test

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/doc/changes"
	"github.com/recto-edge/recto/node/doc/recovery"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// finishInvoice uploads an invoice, approves it if necessary, and returns it.
func (n restoreNode) finishInvoice(number string) doc.Record {
	n.t.Helper()
	r, err := n.Get(n.t.Context(), submitDoneInvoice(n.t, n.Member, number))
	n.must(err)
	return r
}

// correctOrder corrects the order reference of an invoice, and approves it.
func (n restoreNode) correctOrder(id doc.ID, value string) doc.Record {
	n.t.Helper()
	r, err := n.Review(n.t.Context(), id, doc.Correction{Approve: true, Fields: map[string]*string{"order_reference": &value}})
	if n.must(err); r.State != doc.StateDone {
		n.t.Fatalf("the approved invoice is %s: %v", r.State, r.ReviewReasons)
	}
	return r
}

// postTo sends a request for an action on a document.
func (n restoreNode) postTo(id doc.ID, action string, body map[string]string) {
	n.t.Helper()
	n.must(n.Call(n.t.Context(), http.MethodPost, "/api/v1/documents/"+string(id)+"/"+action, body, nil))
}

// withdrawingChanges returns the changes by which a finished invoice stops being one.
func (n restoreNode) withdrawingChanges() []func(doc.ID) {
	retype := func(id doc.ID) {
		n.postTo(id, "retry", map[string]string{"type": "receipt"})
		r, err := n.Wait(n.t.Context(), id, nil)
		if n.must(err); r.Kind() == "invoice" {
			n.t.Fatal("the type has not changed")
		}
	}
	erase := func(id doc.ID) {
		_, err := n.EraseWithChoice(n.t.Context(), id, doc.KeepRelated)
		n.must(err)
	}
	return []func(doc.ID){
		func(id doc.ID) { n.postTo(id, "reject", map[string]string{"reason": "not_ours"}) },
		func(id doc.ID) { n.postTo(id, "reopen", map[string]string{}) },
		erase, retype, func(id doc.ID) { retype(id); erase(id) },
	}
}

// finishPrinted uploads a printed invoice, which can get another type, and approves it if necessary.
func (n restoreNode) finishPrinted(i int) doc.Record {
	n.t.Helper()
	file := fmt.Sprintf("Tarnwick Glazing Ltd\n7 Kiln Yard, Leeds LS9 4ZZ\n\nInvoice\n\nInvoice number: TG-30%[1]d\nInvoice date: %[1]d April 2026\n\n"+
		"Subtotal   GBP %[2]d.00\nVAT 20%%    GBP %[3]d.00\nTotal      GBP %[4]d.00\n", i+1, 100*(i+1), 20*(i+1), 120*(i+1))
	receipt, err := n.Submit(n.t.Context(), "bill.txt", strings.NewReader(file), int64(len(file)), client.SubmitOptions{Type: "invoice"})
	n.must(err)
	r, err := n.Wait(n.t.Context(), receipt.ID, nil)
	if n.must(err); r.State == doc.StateDone {
		return r
	}
	return n.correctOrder(receipt.ID, "PO-1")
}

func TestManualReceiver_HoldsTheFinishedInvoices(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	n, erp, ctx := startRestoreNode(t), newManualReceiver(t), t.Context()
	erp.connectFolder(n.Data, "invoice")
	key, secret, err := n.CreateKey(ctx, "feed", "reader", time.Time{})
	n.must(err, n.SetKeyScope(ctx, key.ID, accessscope.Scope{Types: []string{"invoice"}}))
	access, err := node.LocalAccess(n.Data)
	n.must(err)
	poller, err := client.New(access.URL, secret, client.TLS{})
	n.must(err)
	defer poller.Close()

	kept, steps := n.finishInvoice("KEPT"), n.withdrawingChanges()
	for i, change := range steps {
		r := n.finishPrinted(i)
		erp.expectOnly(kept, r)
		change(r.ID)
		if _, isHeld := erp.expectFinished()[r.ID]; isHeld {
			t.Fatalf("change %d has left the invoice finished", i)
		}
	}

	// The same changes while the receiver is paused and the poller is away.
	var delivered []doc.Record
	for i := range steps {
		delivered = append(delivered, n.finishPrinted(len(steps)+i))
	}
	erp.expectOnly(append(delivered, kept)...)
	before, err := poller.Changes(ctx, changes.Query{Since: changes.Now})
	n.must(err, n.PauseWebhook(ctx, "erp", true))
	for i, change := range steps {
		change(delivered[i].ID)
	}
	kept = n.correctOrder(kept.ID, "PO-1181")
	n.must(n.PauseWebhook(ctx, "erp", false))
	if got := erp.expectOnly(kept)[kept.ID].Fields["order_reference"]; got != "PO-1181" {
		t.Errorf("the receiver has the order reference %q", got)
	}
	page, err := poller.Changes(ctx, changes.Query{Since: before.Next})
	n.must(err)
	for i, want := range []string{"failed false invoice", "review false invoice", "erased false ", "erased true ", "erased true "} {
		isWanted := func(c changes.DocumentChange) bool {
			return c.ID == delivered[i].ID && fmt.Sprint(c.State, " ", c.Withdrawn, " ", c.Type) == want
		}
		if !slices.ContainsFunc(page.Changes, isWanted) {
			t.Errorf("change %d: the feed lacks %q: %+v", i, want, page.Changes)
		}
	}

	n.must(n.Call(ctx, http.MethodDelete, "/api/v1/webhooks/erp/withdrawals", nil, nil))
	steps[0](kept.ID)
	later := n.finishInvoice("LATER")
	erp.expectOnly(kept, later)
	n.must(n.Call(ctx, http.MethodPut, "/api/v1/webhooks/erp/withdrawals", nil, nil))
	erp.expectOnly(later)
}

// post sends the receiver a message that is signed with secret at the given time, and returns the status.
func (r *manualReceiver) post(secret string, sent time.Time, body string) int {
	r.t.Helper()
	key, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(secret, "whsec_"))
	r.check(err)
	mac := hmac.New(sha256.New, key)
	fmt.Fprintf(mac, "test.%d.%s", sent.Unix(), body)
	req, err := http.NewRequestWithContext(r.t.Context(), http.MethodPost, "http://"+r.addr, strings.NewReader(body))
	r.check(err)
	req.Header.Set("Webhook-Id", "test")
	req.Header.Set("Webhook-Timestamp", strconv.FormatInt(sent.Unix(), 10))
	req.Header.Set("Webhook-Signature", "v1,"+base64.StdEncoding.EncodeToString(mac.Sum(nil)))
	res, err := http.DefaultClient.Do(req)
	r.check(err)
	r.check(res.Body.Close())
	return res.StatusCode
}

func TestManualReceiver_ChecksRepeatsAndRestores(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	n, erp := startRestoreNode(t), newManualReceiver(t)
	erp.connectFolder(n.Data)
	first, long := n.finishInvoice("FIRST"), n.finishInvoice("LONG")
	backup := n.backUp(nil)
	n.correctOrder(first.ID, "PO-1")
	erp.kill()
	for _, name := range []string{"buyer_name", "buyer_street", "seller_street", "seller_city", "buyer_city"} {
		var err error
		long, err = n.Review(t.Context(), long.ID, doc.Correction{Approve: true, Fields: map[string]*string{name: new("A" + strings.Repeat("<", 900))}})
		n.must(err)
	}
	erp.start()
	corrected := n.correctOrder(first.ID, "PO-1181")
	held := erp.expectOnly(corrected, long)[long.ID]
	if held.Complete || held.Payment == nil {
		t.Errorf("of a shortened message, the receiver has %+v", held)
	}

	withdrawal := func(r doc.Record) string {
		return fmt.Sprintf(`{"type": "document.withdrawn", "timestamp": %q, "data": {"document": %q, "revision": %d}}`,
			r.UpdatedAt.Format(time.RFC3339Nano), r.ID, r.Revision)
	}
	got := []int{
		erp.post("whsec_b3RoZXI=", time.Now(), withdrawal(corrected)), erp.post(erp.secret, time.Now().Add(-time.Hour), withdrawal(corrected)),
		erp.post(erp.secret, time.Now(), withdrawal(first)), erp.post(erp.secret, time.Now(), `{"type": "recto.test"}`),
	}
	if !slices.Equal(got, []int{401, 401, 204, 204}) || len(erp.documents()) != 2 {
		t.Errorf("a wrong signature, an old signature, a late repeat and a test get %v, and leave %d documents", got, len(erp.documents()))
	}

	n.Stop()
	successor := startRestoreNode(t)
	_, err := successor.restore(backup, recovery.RestoreOptions{})
	successor.must(err)
	_ = successor.RemoveWebhook(t.Context(), "erp") // if the restore has kept it
	erp.connectFolder(successor.Data)
	again := successor.correctOrder(first.ID, "PO-2292")
	if got := erp.expectOnly(again, long)[first.ID].Fields["order_reference"]; got != "PO-2292" || again.Revision >= corrected.Revision {
		t.Errorf("after the restore, revision %d follows %d, and the receiver has %q", again.Revision, corrected.Revision, got)
	}
}

// An erasure on one node reaches the receiver and the batch's file, although the leader fails in between.
func TestErasureOfAnExportedInvoice_OnThreeNodes(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	site, erp, ctx := nodetest.Start(t, 3), newManualReceiver(t), t.Context()
	founder, second := restoreNode{site.Members[0], site, t}, restoreNode{site.Members[1], site, t}
	erp.connectFolder(second.Data, "invoice")
	kept, erased := founder.finishInvoice("KEPT-4711"), founder.finishInvoice("ERASED-4712")
	formats := append([]doc.ExportFormat{}, doc.ExportFormats...)
	for _, format := range formats {
		_, err := founder.CreateBatch(ctx, doc.Query{}, accounting.BatchRequest{Format: format})
		founder.must(err)
	}
	erp.expectOnly(kept, erased)
	erp.kill()
	kept = second.correctOrder(kept.ID, "CORRECTED-LATER")
	_, err := second.EraseWithChoice(ctx, erased.ID, doc.KeepRelated)
	second.must(err)
	founder.Stop()
	erp.start()
	erp.expectOnly(kept)
	for _, m := range site.Running() {
		for i, format := range formats {
			site.Until(fmt.Sprintf("%s serves the %s file without the erased invoice", m.Name, format), func(ctx context.Context) bool {
				file, fileErr := readDownload(m.BatchFile(ctx, i+1))
				b, err := m.Batch(ctx, i+1)
				return fileErr == nil && err == nil && b.SHA256 == fmt.Sprintf("%x", sha256.Sum256(file)) &&
					slices.Equal(b.Totals, []accounting.Total{{Currency: "EUR", Amount: "11.90", Documents: 1}}) &&
					(format != doc.ExportCSV || bytes.Contains(file, []byte("KEPT-4711")) && !bytes.Contains(file, []byte("CORRECTED")))
			})
		}
	}
	for _, m := range site.Members {
		if found := filesContaining(t, m.Data+"/blobs", []string{"ERASED-4712"}); len(found) > 0 {
			t.Errorf("the erased invoice remains in %v", found)
		}
	}
}
