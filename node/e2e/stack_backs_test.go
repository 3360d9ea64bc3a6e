package e2e_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
)

// describeSheets returns the pages of documents as in "F1 B2 | F2 B1", where F is the file fronts.
func describeSheets(fronts doc.ID, documents []doc.Record) string {
	var all []string
	for _, r := range documents {
		var pages []string
		for _, p := range r.Assembly.Sources {
			pages = append(pages, fmt.Sprint(map[bool]string{true: "F", false: "B"}[p.Document == fronts], p.Page))
		}
		all = append(all, strings.Join(pages, " "))
	}
	return strings.Join(all, " | ")
}

func expectDistinctNames(t *testing.T, documents []doc.Record) {
	t.Helper()
	names := map[string]bool{}
	for _, r := range documents {
		if names[r.Name] {
			t.Errorf("two documents are named %q", r.Name)
		}
		names[r.Name] = true
	}
}

func TestJoinBacks(t *testing.T) {
	t.Parallel()
	s := &editSite{controlledSite: newSiteWithoutPayments(t)}
	join := func(fronts doc.ID, order doc.JoinOrder, want string) []doc.Record {
		t.Helper()
		var backs []string
		for range s.processed(fronts).Result.Pages {
			backs = append(backs, s.notePage())
		}
		got := s.made(s.admin.Join(t.Context(), fronts, []doc.ID{s.file(backs...).ID}, order, client.EditOptions{}))
		if sheets := describeSheets(fronts, got); sheets != want {
			t.Fatalf("%s: got %s, want %s", order, sheets, want)
		}
		expectDistinctNames(t, got)
		return got
	}
	expectReplaced := func(want bool, documents ...doc.Record) {
		t.Helper()
		for _, r := range documents {
			if now := s.processed(r.ID); now.Replaced != want || now.Parent != r.Parent {
				t.Errorf("%s: replaced is %v, and its file is %s; want %v and %s", r.Name, now.Replaced, now.Parent, want, r.Parent)
			}
		}
	}

	automatic := s.upload("fronts.pdf", batchPDF(s.nextInvoice(), s.nextInvoice(), s.nextInvoice()))
	s.made(automatic, nil)
	join(automatic.ID, doc.JoinInterleaveReversed, "F1 B3 | F2 B2 | F3 B1")

	manual := s.file(s.nextInvoice(), s.notePage(), s.notePage(), s.nextInvoice())
	s.made(s.tryCut(manual.ID, 3, []int{4}, []int{2, 1}))
	if got := join(manual.ID, doc.JoinInterleave, "F4 B4 | F2 B2 B3 F1 B1"); got[1].State != doc.StateReview || got[1].Name != "scan, joined, pages 3-7.pdf" {
		t.Errorf("%q, which lacks a dropped page, is %s", got[1].Name, got[1].State)
	}

	// A reviewer has answered the question about one part, and corrected one of the new documents.
	nested := s.upload("fronts.pdf", batchPDF(slices.Concat(invoiceWithLetter(1), []string{printed(t, ""), s.nextInvoice()})...))
	parts := s.made(nested, nil)
	unanswered := join(nested.ID, doc.JoinInterleave, "F1 B1 F2 B2 B3 | F4 B4")
	if !unanswered[0].HasReason(doc.ReasonPossibleSplit) {
		t.Errorf("the join has ended the question about a boundary: %v", unanswered[0].ReviewReasons)
	}
	s.made(s.tryUndo(nested.ID))
	inner := s.made(s.tryCut(parts[0].ID, 0, []int{1}, []int{2}))
	_, err := s.admin.Review(t.Context(), inner[0].ID, doc.Correction{Fields: map[string]*string{"invoice_number": new("TG-1")}})
	s.check(err)
	joined := join(nested.ID, doc.JoinInterleaveReversed, "F1 B4 | F2 B3 B2 | F4 B1")
	expectReplaced(true, slices.Concat(parts, inner)...)
	if !slices.ContainsFunc(joined[0].OpenHolds(), func(h doc.ReviewHold) bool { return h.Quote == string(inner[0].ID) }) {
		t.Errorf("the correction was dropped without a hold: %+v", joined[0].OpenHolds())
	}
	s.made(s.tryUndo(joined[0].ID))
	expectReplaced(false, slices.Concat(parts, inner)...)
	expectReplaced(true, joined...)
	if got := fieldValue(s.processed(inner[0].ID), "invoice_number"); got != "TG-1" {
		t.Errorf("after the undo, the corrected number is %q", got)
	}

	// The back of the letter is dropped, so the new document may have the bytes of the old one.
	back := s.file(s.notePage())
	changed := s.made(s.admin.EditPages(t.Context(), nested.ID,
		[]doc.SplitDocument{{Pages: []int{1, 1}, From: []doc.ID{nested.ID, back.ID}}, {Pages: []int{2}}, {Pages: []int{4}}}, nil, client.EditOptions{}))
	if slices.ContainsFunc(changed, func(r doc.Record) bool { return r.Replaced }) || changed[2].ID != parts[1].ID {
		t.Errorf("the edit has made %+v", changed)
	}
	s.made(s.tryUndo(nested.ID))
	expectReplaced(false, slices.Concat(parts, inner)...)
}

func TestJoinBacks_InBrowserAndByCommand(t *testing.T) {
	t.Parallel()
	s := newEditorSession(t)
	fronts := s.submit("fronts.pdf", batchPDF(slices.Concat([]string{glazierInvoice(5)}, invoiceWithLetter(6))...))
	parts := s.documentsOf(fronts)
	s.open("/review/" + string(parts[1].ID))
	s.awaitQuestion(parts[1].ID)
	s.press("1")
	s.p.until("the question is answered", func() bool { return s.p.record(parts[1].ID).Cut != nil })
	before := s.documentsOf(fronts)
	s.waitFor(`document.readyState === 'complete' && !location.pathname.includes('` + string(parts[1].ID) + `')`) // the answer leads on

	s.open("/review/" + string(parts[0].ID) + "/pages")
	s.expectPages("A1 | A2 | A3")
	s.click(`[data-page="3"] [name=begin]`)
	s.click(`[data-save]`)
	s.waitFor(`document.querySelector('[data-problem=split_further]')`)
	s.expectPages("A1 | A2 | A3")
	s.click(`[data-save]`)
	s.savedDocument()
	if after := s.documentsOf(fronts); len(after) != 3 || after[2].ID != before[2].ID || after[2].Revision != before[2].Revision {
		t.Fatalf("saving the same arrangement has changed the documents: %+v", after)
	}

	backs := s.add("backs.pdf", reportPage("three", ""), reportPage("two", ""), reportPage("one", ""))
	s.open("/documents")
	s.click(`[data-tick][value="` + string(backs) + `"]`)
	s.click(`[data-tick][value="` + string(before[2].ID) + `"]`)
	s.click(`[data-join]`)
	s.expectPages("A1 B3 | A2 B2 | A3 B1")
	s.inspect("stack-backs")
	s.click(`[name=order][value="interleave.` + string(backs) + `"]`)
	s.expectPages("B1 A1 B2 A2 B3 A3")
	s.click(`[name=order][value="interleave.` + string(fronts) + `"]`)
	s.expectPages("A1 B1 | A2 B2 | A3 B3")
	s.click(`[data-save]`)
	s.savedDocument()
	if got, want := describeSheets(fronts, s.documentsOf(fronts)), "F1 B1 | F2 B2 | F3 B3"; got != want {
		t.Fatalf("got %s, want %s", got, want)
	}

	s.p.ask(http.MethodPost, documentPath(fronts)+"/split", `{"undo":true}`, http.StatusOK, nil)
	s.documentsOf(fronts)
	out := s.p.command("", "tools", "join", "--order", "interleave_reversed", string(fronts), string(backs))
	got, want := describeSheets(fronts, s.documentsOf(fronts)), "F1 B3 | F2 B2 | F3 B1"
	if got != want || !strings.Contains(out, "fronts, joined, pages 5-6.pdf") {
		t.Errorf("got %s, want %s; the command printed:\n%s", got, want, out)
	}
}

func TestPageEditor_ShowsNewerEditAndDroppedCorrections(t *testing.T) {
	t.Parallel()
	s := newEditorSession(t)
	id := s.add("post.pdf", glazierInvoice(1), reportPage("roof", ""), reportPage("walls", ""))
	s.p.ask(http.MethodPost, documentPath(id)+"/review", `{"fields":{"invoice_number":"TG-1"},"approve":true}`, http.StatusOK, nil)
	s.open("/review/" + string(id) + "/pages")
	s.waitFor(`document.querySelector('[data-corrected] a').textContent === 'post.pdf'`)
	s.click(`[data-page="2"] [name=begin]`)

	s.p.ask(http.MethodPost, documentPath(id)+"/split", `{"documents":[{"pages":[1,2]},{"pages":[3]}]}`, http.StatusOK, nil)
	parts := s.documentsOf(id)
	s.click(`[data-save]`)
	s.waitFor(`/because (?!worker)/i.test(document.querySelector('[data-problem=edited_meanwhile]').textContent)`)
	s.expectPages("A1 A2 | A3")
	s.inspect("stale")
	s.click(`[data-save]`)
	s.savedDocument()
	if got := pageCounts(s.documentsOf(id)); !slices.Equal(got, []int{2, 1}) {
		t.Errorf("the second click made documents of %v pages", got)
	}

	s.open("/documents/" + string(parts[0].ID))
	s.waitFor(`document.querySelector('[data-hold-source]').textContent === 'post.pdf' && !document.querySelector('[data-hold] mark')`)
	s.open("/documents/" + string(id))
	s.waitFor(`document.querySelector('[data-undo-pages]') && !document.querySelector('[form=document-action][value=reopen]')`)
	s.p.ask(http.MethodPost, documentPath(id)+"/reopen", `{}`, http.StatusConflict, nil)
}

func TestPageEditor_FollowsNumbersAcrossFiles(t *testing.T) {
	t.Parallel()
	s := newEditorSession(t)
	id := s.add("report.pdf", reportPage("roof", "Page 1 of 3"), reportPage("doors", "Page 3 of 3"))
	missing := s.add("rescan.pdf", reportPage("walls", "Page 2 of 3"))
	s.open("/review/" + string(id) + "/pages?join=" + string(missing))
	s.expectPages("A1 B1 A2")
	s.waitFor(`document.querySelector('[name=order][aria-pressed=true] .order-printed') && !document.querySelector('[data-orders] .warn')`)

	shuffled := s.add("shuffled.pdf", reportPage("a", ""), reportPage("b", ""), reportPage("c", ""), reportPage("d", ""))
	s.p.ask(http.MethodPost, documentPath(shuffled)+"/split", `{"documents":[{"pages":[1,3,4,2]}]}`, http.StatusOK, nil)
	if got := s.documentsOf(shuffled)[0].Name; got != "shuffled, pages 1-4.pdf" {
		t.Errorf("the sorted document is named %q", got)
	}
}
