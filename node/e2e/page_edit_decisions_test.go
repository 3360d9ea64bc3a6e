package e2e_test

import (
	"bytes"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/changes"
	"github.com/recto-edge/recto/node/review/decision"
)

func waitsForDecision(r doc.Record) bool {
	return r.State == doc.StateReview && slices.ContainsFunc(r.OpenHolds(), decision.IsEarlierDecision)
}

// testDecisions decides about a source before a join, and about a joined document before its undo.
func (s *editSite) testDecisions() {
	admin := s.key("admin", "")
	for i, c := range []struct {
		path, body string
		isKept     bool
	}{
		{"/review", `{"approve":true,"fields":{"payment_method":"none"}}`, true}, {"/reject", `{"reason":"not_ours"}`, true},
		{"/reopen", `{}`, true}, {"/reject", `{"reason":"incomplete"}`, false}, {"/review", `{"approve":true}`, false},
	} {
		decide := func(id doc.ID) {
			s.must(admin, "POST", documentPath(id)+c.path, c.body)
		}
		decided := testInvoice{number: fmt.Sprint("DECIDED-", i), net: 1000 + 10*i}
		undone := testInvoice{number: fmt.Sprint("UNDONE-", i), net: 1100 + 10*i}
		if strings.Contains(c.body, "payment_method") { // the supplier's later invoices would ask about their settlement
			decided.seller, decided.vatID, decided.iban = "Quellmoor Beschlag GmbH", "DE999700119", germanIBAN(7001)
			undone.seller, undone.vatID, undone.iban = "Tannrieth Seilerei GmbH", "DE999700225", germanIBAN(7002)
		}
		a := s.finish(decided)
		decide(a.ID)
		joined := s.join(a.ID, s.file(s.notePage()).ID)
		if waitsForDecision(joined) != c.isKept {
			s.t.Errorf("%s %s, then a join: %s with %s", c.path, c.body, joined.State, describeHolds(joined))
		}
		if s.made(s.tryUndo(a.ID)); c.isKept && c.path != "/review" && s.processed(a.ID).State == doc.StateDone {
			s.t.Errorf("%s %s, then a join and its undo: the source is done", c.path, c.body)
		}

		a, note := s.finish(undone), s.approve(s.file(s.notePage()).ID)
		joined = s.approve(s.join(a.ID, note.ID).ID)
		decide(joined.ID)
		s.made(s.tryUndo(joined.ID))
		for _, r := range []doc.Record{s.processed(a.ID), s.processed(note.ID)} {
			if waitsForDecision(r) != c.isKept {
				s.t.Errorf("%s %s, then an undo: the %s is %s with %s", c.path, c.body, r.Kind(), r.State, describeHolds(r))
			}
		}
		if page := s.must(admin, "GET", documentPath(a.ID), ""); c.isKept && !strings.Contains(page, `"quote":"`+string(joined.ID)) {
			s.t.Errorf("%s %s, then an undo: the hold does not name the joined document", c.path, c.body)
		}
		if r := s.approve(a.ID); r.State != doc.StateDone {
			s.t.Errorf("after its approval, the source is %s: %v", r.State, r.ReviewReasons)
		}
	}
}

// testSharedParts edits batches that have a part in common.
func (s *editSite) testSharedParts() {
	batch := func(first, second string) (doc.Record, []doc.Record) {
		file := s.upload("batch.pdf", batchPDF(first, printed(s.t, ""), second))
		return file, s.made(file, nil)
	}
	x, y := s.notePage(), s.notePage()
	first, parts := batch(x, y)
	s.made(s.tryCut(first.ID, 3, []int{1}))
	second, again := batch(s.notePage(), y)
	if again[1].ID != parts[1].ID || again[1].Replaced {
		s.t.Fatalf("the dropped part %s arrives again as %s, and is %s", parts[1].ID, again[1].ID, again[1].State)
	}
	third, _ := batch(s.notePage(), y)
	s.made(s.tryCut(second.ID, 3, []int{1}))
	if r := s.processed(parts[1].ID); r.Replaced || r.Parent != third.ID {
		s.t.Errorf("after one batch has dropped the shared part, it is %s in %s", r.State, r.Parent)
	}
	fourth, _ := batch(s.notePage(), y)
	if s.join(s.file(s.notePage()).ID, fourth.ID); s.processed(parts[1].ID).Replaced {
		s.t.Error("a join of one batch has taken the part of another")
	}
}

func (s *editSite) testErasedSource() {
	a, note := s.file(s.notePage()), s.file(s.notePage())
	joined := s.join(a.ID, note.ID)
	_, err := s.admin.EraseWithChoice(s.t.Context(), note.ID, doc.KeepRelated)
	s.check(err)
	s.refused(s.tryCut(joined.ID, 0, []int{1}, []int{2}))
	if r := s.made(s.tryCut(joined.ID, 2, []int{1}))[0]; r.Result.Pages != 1 {
		s.t.Errorf("without the erased page, %d pages are left", r.Result.Pages)
	}
	s.refused(s.tryUndo(joined.ID))
}

func (s *editSite) testDeliveries() {
	submit := func(page string, options client.SubmitOptions) doc.ID {
		content := pdfOfPages(page)
		receipt, err := s.admin.Submit(s.t.Context(), "scan.pdf", bytes.NewReader(content), int64(len(content)), options)
		s.check(err)
		return s.processed(receipt.ID).ID
	}
	reader := s.key("reader", "invoice")
	contract := func(number string) doc.ID {
		return submit(testInvoice{number: number}.page(), client.SubmitOptions{Type: "contract", Reference: "PO-1"})
	}
	kept := s.join(s.file(s.notePage()).ID, contract("TYPED-1"))
	if kept.Kind() != "contract" || kept.Reference != "PO-1" {
		s.t.Errorf("the joined document is a %s with the reference %q", kept.Kind(), kept.Reference)
	}
	mixed := s.join(submit(testInvoice{number: "TYPED-2"}.page(), client.SubmitOptions{Reference: "PO-2"}), contract("TYPED-3"))
	if mixed.State != doc.StateReview || !slices.ContainsFunc(mixed.OpenHolds(), func(h doc.ReviewHold) bool { return h.Text == decision.OtherReference.Text }) {
		s.t.Errorf("with two references, it is %s with %s", mixed.State, describeHolds(mixed))
	}
	for _, r := range []doc.Record{kept, mixed} {
		if status, _ := s.send(reader, "GET", documentPath(r.ID), ""); status != http.StatusNotFound {
			s.t.Errorf("a key for invoices gets the status %d for a %s with a contract's page", status, r.Kind())
		}
	}
	if r := s.join(s.finish(testInvoice{number: "TYPED-4", net: 1200}).ID, s.file(s.notePage()).ID); slices.ContainsFunc(r.OpenHolds(), decision.IsInherited) {
		s.t.Errorf("a page of unknown type causes %s", describeHolds(r))
	}
}

func (s *editSite) testFeedWithdrawsSources() {
	a, b := s.file(s.notePage()), s.file(s.notePage())
	feed, err := s.admin.Changes(s.t.Context(), changes.Query{Since: changes.Now})
	s.check(err)
	s.join(a.ID, b.ID)
	feed, err = s.admin.Changes(s.t.Context(), changes.Query{Since: feed.Next})
	s.check(err)
	if !slices.ContainsFunc(feed.Changes, func(c changes.DocumentChange) bool { return c.ID == b.ID && c.State != doc.StateErased && c.Withdrawn }) {
		s.t.Errorf("the feed does not withdraw the source: %+v", feed.Changes)
	}
}

func (s *editSite) testUndoStepsBack() {
	file := s.file(s.notePage(), s.notePage(), s.notePage())
	first := s.made(s.tryCut(file.ID, 0, []int{2, 1, 3}))[0]
	s.made(s.tryCut(file.ID, 0, []int{1, 3, 2}))
	if parts := s.made(s.tryUndo(file.ID)); len(parts) != 1 || parts[0].ID != first.ID {
		s.t.Errorf("the first undo yields %d other documents", len(parts))
	}
	if parts := s.made(s.tryUndo(file.ID)); len(parts) > 0 {
		s.t.Error("the second undo does not restore the file")
	}
	s.refused(s.tryUndo(file.ID))
}
