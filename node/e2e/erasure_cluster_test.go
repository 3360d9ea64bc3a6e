package e2e_test

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// TestErasure_OnThreeNodes runs its parts on one cluster, because forming a cluster takes longer than they do.
func TestErasure_OnThreeNodes(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := nodetest.Start(t, 3)
	checkErasureRequests(t, s)
	checkAutomaticErasure(t, s)
	checkErasureDuringLLMRequest(t, s)
}

// submitToAll submits n invoices to the nodes in turn, and waits until every node shows their results.
func submitToAll(t *testing.T, s *nodetest.Site, prefix string, n int) []doc.ID {
	t.Helper()
	ids := make([]doc.ID, n)
	for i := range ids {
		ids[i] = submit(t, s.Members[i%len(s.Members)], fmt.Sprint(prefix, i)).ID
	}
	readEverywhere(t, s, ids...)
	return ids
}

// checkErasedAndAudited requires that every node shows the documents as erased and stores nothing of them but their
// tombstones, and that each erasure is audited once, as a success.
func checkErasedAndAudited(t *testing.T, s *nodetest.Site, ids ...doc.ID) {
	t.Helper()
	events, _, err := s.Members[0].AuditEvents(t.Context(), url.Values{"action": {"document.erase"}, "limit": {"10000"}})
	if err != nil {
		t.Fatal(err)
	}
	statuses := map[doc.ID][]int{}
	for _, event := range events {
		statuses[event.Document] = append(statuses[event.Document], event.Status)
	}
	for _, id := range ids {
		if got := statuses[id]; len(got) != 1 || got[0] != http.StatusOK {
			t.Errorf("the erasure of %s is audited with the statuses %v", id, got)
		}
		for _, m := range s.Members {
			s.Until(m.Name+" has only the tombstone of "+string(id), func(ctx context.Context) bool {
				r, err := m.Get(ctx, id)
				return err == nil && r.State == doc.StateErased && len(objectsBesideTombstone(t, m, r)) == 0
			})
		}
	}
}

// objectsBesideTombstone returns the files in a node's blob store that belong to an erased document.
func objectsBesideTombstone(t *testing.T, m *nodetest.Member, tombstone doc.Record) (found []string) {
	t.Helper()
	id, number := string(tombstone.ID), fmt.Sprintf("%010d-", tombstone.Revision)
	for _, pattern := range []string{"originals/*/" + tombstone.SHA256, "intake/*/" + id + "-*", "*/" + id + "/*"} {
		paths, err := filepath.Glob(filepath.Join(m.Data, "blobs", pattern))
		if err != nil {
			t.Fatal(err)
		}
		for _, path := range paths {
			if isTombstone, _ := filepath.Match(number+"*", filepath.Base(path)); !isTombstone {
				found = append(found, path)
			}
		}
	}
	return found
}

// checkErasureRequests erases documents through all nodes. Each request races with the archiver.
func checkErasureRequests(t *testing.T, s *nodetest.Site) {
	ids := submitToAll(t, s, "request-", 30)
	for i, id := range ids {
		if _, err := s.Members[i%len(s.Members)].EraseWithChoice(t.Context(), id, doc.KeepRelated); err != nil {
			t.Errorf("erase %s: %v", id, err)
		}
	}
	checkErasedAndAudited(t, s, ids...)
}

// checkAutomaticErasure requires that one run erases all RECTO_EXPIRED documents (default 12), except one under legal hold.
func checkAutomaticErasure(t *testing.T, s *nodetest.Site) {
	expired := 12
	if n, err := strconv.Atoi(os.Getenv("RECTO_EXPIRED")); err == nil {
		expired = n
	}
	ids, m := submitToAll(t, s, "expired-", expired+1), s.Members[0]
	if err := m.Hold(t.Context(), ids[0], "lawsuit"); err != nil {
		t.Fatal(err)
	}
	if err := m.SetRetention(t.Context(), doc.Retention{Rules: []doc.RetentionRule{{Type: "*", Years: 1, Erase: true}}}); err != nil {
		t.Fatal(err)
	}
	start := time.Now()
	if erased, err := m.Node().EraseExpired(t.Context(), start.AddDate(3, 0, 0)); erased != expired || err != nil {
		t.Fatalf("one run erased %d of %d expired documents: %v", erased, expired, err)
	}
	t.Logf("one run erased %d documents in %s", expired, time.Since(start))
	checkErasedAndAudited(t, s, ids[1:]...)
	readEverywhere(t, s, ids[0])
	if err := m.SetRetention(t.Context(), doc.Retention{}); err != nil {
		t.Fatal(err)
	}
}

// checkErasureDuringLLMRequest erases a document on another node while a model reads it. The response must be neither
// in the store nor in a later backup.
func checkErasureDuringLLMRequest(t *testing.T, s *nodetest.Site) {
	const supplier = "Tarnwick Chandlery"
	content, labels := chandlerInvoice(supplier, 0)
	received, respond := startHeldModel(t, s.Members[0], llmtest.Labels{supplier: labels})
	receipt, err := s.Members[0].Submit(t.Context(), "invoice.pdf", bytes.NewReader(content), int64(len(content)), client.SubmitOptions{})
	if err != nil {
		t.Fatal(err)
	}
	s.Until("the model has received the request", func(context.Context) bool { return len(received) > 0 })
	reader := senderOfRequest(t, s, receipt.ID)
	other := s.Members[(slices.Index(s.Members, reader)+1)%len(s.Members)]
	s.Until("the erasure does not conflict with a newer revision", func(ctx context.Context) bool {
		r, err := other.Get(ctx, receipt.ID)
		return err == nil && r.State == doc.StateReading
	})
	tombstone, err := other.EraseWithChoice(t.Context(), receipt.ID, doc.KeepRelated)
	if err != nil {
		t.Fatal(err)
	}
	checkErasedAndAudited(t, s, receipt.ID)
	respond()
	reader.Stop() // waits until the node has handled the response
	for _, m := range s.Members {
		if left := objectsBesideTombstone(t, m, tombstone); len(left) > 0 {
			t.Errorf("%s stores %v", m.Name, left)
		}
	}
	backup, err := readDownload(other.Backup(t.Context()))
	if err != nil || !bytes.Contains(backup, []byte(receipt.ID)) {
		t.Fatalf("the backup lacks the tombstone: %v", err)
	}
	for _, value := range []string{supplier, labels["invoice_number"]} {
		if bytes.Contains(backup, []byte(value)) {
			t.Errorf("the backup contains %q", value)
		}
	}
}

// senderOfRequest returns the node that sent the only LLM request about a document.
func senderOfRequest(t *testing.T, s *nodetest.Site, id doc.ID) *nodetest.Member {
	t.Helper()
	entries, err := s.Members[0].EgressEntries(t.Context(), id, 10)
	if err != nil || len(entries) != 1 {
		t.Fatalf("the egress log has %d entries, want 1: %v", len(entries), err)
	}
	sender, _, _ := doc.ParseEgressEntryID(entries[0].ID)
	i := slices.IndexFunc(s.Members, func(m *nodetest.Member) bool {
		v, err := m.Cluster(t.Context())
		return err == nil && v.Self == sender
	})
	if i < 0 {
		t.Fatalf("no node has the ID %s", sender)
	}
	return s.Members[i]
}

// startHeldModel sets up a second reader that reports each request on received, and responds only after respond is called.
func startHeldModel(t *testing.T, m *nodetest.Member, labels llmtest.Labels) (received chan struct{}, respond func()) {
	t.Helper()
	model, released := llmtest.New(llmtest.Config{Labels: labels}), make(chan struct{})
	received, respond = make(chan struct{}, 100), sync.OnceFunc(func() { close(released) })
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost {
			received <- struct{}{}
			<-released
		}
		model.ServeHTTP(w, r)
	}))
	t.Cleanup(func() { respond(); server.Close() })
	_, err := m.SetLLMSettings(t.Context(), doc.LLMSettings{
		Providers: []doc.Provider{{
			Name: "large", Kind: doc.ProviderCompatible, URL: server.URL + "/v1", Model: "gpt-4o", On: true, Confirms: true,
			Abilities: doc.ModelCapabilities{Schema: true}, Prices: &doc.Prices{In: 2_500_000, Out: 10_000_000},
		}},
		Policy: doc.EgressPolicy{Rules: []doc.EgressRule{{Allow: doc.CloudPage}}}, Currency: "USD", KeepBodiesDays: 30,
		Caps: doc.SpendingLimits{{Per: doc.CapMonth, Micros: 5_000_000}},
	})
	if err != nil {
		t.Fatal(err)
	}
	return received, respond
}
