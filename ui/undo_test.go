package ui_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review"
)

// tick selects exactly the given documents in the list.
func (b *tab) tick(ids ...doc.ID) {
	b.t.Helper()
	b.do("clear the selection", chromedp.Evaluate[chromedp.Void](`document.querySelectorAll('[data-tick]:checked').forEach((box) => box.click())`))
	for _, id := range ids {
		b.until("select a document", fmt.Sprintf(`(() => {
			const box = document.querySelector('[data-tick][value=%q]');
			if (box && !box.checked) box.click();
			return Boolean(box);
		})()`, id))
	}
}

// Undo applies to the last action, whether on one document or on several, and never to an earlier one.
func TestUndoFollowsBulkActions(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t)
	latest := func(id doc.ID) doc.Record {
		s.mu.Lock()
		defer s.mu.Unlock()
		return s.last(id)
	}
	single := c.current()
	c.approve(single)
	c.until("it is saved", saved)

	// Three invoices wait because every document is reviewed, and one of them is a copy.
	var ids []doc.ID
	s.mu.Lock()
	for i := 0; len(ids) < 3; i++ {
		id := s.ids[fmt.Sprintf("scan-%03d.pdf", i)]
		last := &s.records[id][len(s.records[id])-1]
		if last.State != doc.StateDone || last.Review != nil || id.Sampled() {
			continue
		}
		result := doc.Result{Type: "invoice", Pages: 1, Fields: slices.Clone(last.Result.Fields)}
		for k := range result.Fields {
			result.Fields[k].Accepted = true
		}
		if result.AddHolds(doc.ReviewHold{Code: doc.HoldReviewAll}); len(ids) == 2 {
			result.AddWarnings(doc.NewWarning(doc.WarnInvoiceCopy))
		}
		last.State, last.Result, ids = doc.StateReview, &result, append(ids, id)
	}
	s.mu.Unlock()
	const outcome = `document.querySelector('[data-many-outcome]').textContent`
	c.open("/documents")
	c.tick(ids...)
	c.bulkAction("/many/approve")
	c.untilBulkOutcome("2 documents approved")
	c.until("the copy is skipped with its reason", outcome+`.includes('This invoice calls itself a copy')`)
	c.shot("many-undo")
	if _, err := s.desk().Tag(t.Context(), ids[1], review.ActionRequest{By: "user:ben"}, []string{"paid"}, nil); err != nil {
		t.Fatal(err)
	}

	c.open("/review")
	c.do("undo in the inbox", chromedp.Click(chromedp.CSS(`[data-list-undo]`)))
	c.untilBulkOutcome("Approval undone for 1 document")
	c.until("it names the other document", outcome+`.includes('has since been changed by ben') && document.querySelector('[data-list-undo]').hidden`)
	c.shot("many-undone")
	if r := latest(ids[0]); r.State != doc.StateReview || len(r.OpenHolds()) != 1 || latest(ids[1]).State != doc.StateDone {
		t.Errorf("the first invoice is %s with the holds %v, and the second %s", r.State, r.OpenHolds(), latest(ids[1]).State)
	}

	tag := func(name string) {
		c.tick(ids[0], ids[2])
		c.bulkAction("/many/mark")
		c.do("type a tag", chromedp.SendKeys(chromedp.CSS(`dialog[open] [name=tag]`), name+"\r"))
		c.untilBulkOutcome("2 documents tagged")
	}
	c.open("/documents")
	tag("rent")
	c.do("undo in the message", chromedp.Click(chromedp.CSS(`[data-bulk-undo] button`)))
	c.untilBulkOutcome("Tagging undone for 2 documents")
	tag("lease")
	c.key("undo by key", "z", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	c.untilBulkOutcome("Tagging undone for 2 documents")
	if tags := latest(ids[2]).Tags; len(tags) > 0 {
		t.Errorf("the tags %v remain", tags)
	}

	tag("kept")
	c.tick(ids[1])
	c.bulkAction("/many/read")
	c.untilBulkOutcome("1 document is being reprocessed")
	c.key("undo by key", "z", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	c.open("/review")
	c.until("nothing can be undone", `document.querySelector('[data-list-undo]').hidden`)
	if len(latest(ids[0]).Tags) != 1 || latest(single).State != doc.StateDone {
		t.Errorf("an earlier action was undone: tags %v, and the first approval is %s", latest(ids[0]).Tags, latest(single).State)
	}
}
