package e2e_test

import (
	"fmt"
	"net/http"
	"slices"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/extract/learned/induction/seriestest"
)

const inspectionType = `{"name":"inspection","title":"Inspection","keywords":["vehicle inspection report"],"fields":[
	{"name":"report","title":"Report","type":"identifier","labels":["Report no"]},
	{"name":"driver","title":"Driver","type":"text","labels":["Driver"]}]}`

var inspectionDepots = []string{"Eastfield", "Northgate", "Southmead", "Westbury", "Highcliff", "Lowmoor", "Oakridge"}

// inspections is an editor on a node that has approved the layout of the type inspection.
type inspections struct {
	typeEditor
	ids []doc.ID
}

func openInspections(t *testing.T) *inspections {
	e := &inspections{typeEditor: openTypeEditor(t)}
	e.p.ask(http.MethodPut, "/api/v1/types/inspection", inspectionType, http.StatusOK, nil)
	for range 2 {
		e.p.review(e.add("").ID, `{"approve":true}`)
	}
	return e
}

// add uploads the next report, whose depot has no label.
func (e *inspections) add(remark string) doc.Record {
	n := len(e.ids)
	text := fmt.Sprintf("Vehicle inspection report\n\n\n\n%s\n\n\nReport no:    VR-52%d\nDriver:       Ines Marlowe\n\n"+
		"Keep this form for two years.\n\n%s", inspectionDepots[n], n, remark)
	receipt, _ := e.p.upload(inspectionDepots[n]+".pdf", seriestest.Document{Pages: []string{text}}.PDF())
	e.ids = append(e.ids, receipt.ID)
	e.p.until("the report is read", func() bool { return e.p.record(receipt.ID).State.Settled() })
	return e.p.record(receipt.ID)
}

func (e typeEditor) openPage(path string) {
	e.t.Helper()
	e.do("open "+path, browser.Navigate(e.site+path), chromedp.WaitReady(chromedp.CSS("[data-started]")))
}

// clickWord clicks a word on the page in the editor.
func (e typeEditor) clickWord(word string) {
	e.t.Helper()
	eval[bool](e.tab, fmt.Sprintf(`((svg) => {
		const { box } = JSON.parse(svg.dataset.words).words.find((word) => word.text === %q);
		const { x, y } = new DOMPoint(box[0] + 5, (box[1] + box[3]) / 2).matrixTransform(svg.getScreenCTM());
		return svg.dispatchEvent(new MouseEvent('click', { bubbles: true, clientX: x, clientY: y }));
	})(document.querySelector('.editor-page svg'))`, word))
}

func (e typeEditor) openEditor() {
	e.t.Helper()
	e.openPage("/types/inspection/edit")
	e.until("a document is shown", `document.querySelector('[data-has-document]:not([data-busy]) .editor-page')`)
}

func (e typeEditor) updateDocuments() {
	e.t.Helper()
	e.click("[data-do=update]")
	e.until("the documents are up to date", `!document.querySelector('[data-updated]').hidden`)
}

// showDepot clicks the depot of the newest report, saves the type and updates its documents.
func (e *inspections) showDepot() {
	e.t.Helper()
	e.click("[data-field=depot] [data-do=point]")
	e.clickWord(inspectionDepots[len(e.ids)-1])
	e.until("the editor promises to learn the place", `document.querySelector('[data-field=depot] [data-missed] + .quiet-text')`)
	e.waitUntilIdle()
	e.save()
	e.updateDocuments()
}

func (e *inspections) expectDepots() {
	e.t.Helper()
	for n, id := range e.ids {
		r := e.p.record(id)
		if f := r.Result.Field("depot"); f == nil || f.Value != inspectionDepots[n] || f.IsVerified() {
			e.t.Errorf("%s has the depot %+v, want it unverified", r.Name, f)
		}
	}
}

// A click on a finished document gives old and new documents the value. Restoring the earlier version removes it again.
func TestTypeEditor_ClickOnAFinishedDocumentTeaches(t *testing.T) {
	t.Parallel()
	e := openInspections(t)
	clicked := e.add("")
	if clicked.State != doc.StateDone {
		t.Fatalf("the third report is %s: %s", clicked.State, describeHolds(clicked))
	}
	e.openEditor()
	e.addFields("Depot")
	e.showDepot()
	e.add("")
	e.expectDepots()
	if r := e.p.record(clicked.ID); r.Review != nil || r.State != doc.StateDone {
		t.Errorf("the clicked document is %s, with the review %+v", r.State, r.Review)
	}
	e.p.kill()
	e.p.start()
	e.p.ready()
	e.add("")
	e.expectDepots()

	e.openPage("/types/inspection?tab=fields")
	e.do("restore the first version", chromedp.Click(chromedp.CSS(`.folk form button`)), chromedp.WaitReady(chromedp.CSS("#restore")))
	e.enter(`[name="loss.depot"]`, "-")
	for _, id := range e.ids { // the node would update unclaimed waiting documents by itself
		e.p.ask(http.MethodPut, documentPath(id)+"/claim", "", http.StatusOK, nil)
	}
	e.do("confirm", chromedp.Click(chromedp.CSS(`#restore + form .primary`)), chromedp.WaitReady(chromedp.CSS("[data-outdated]")))
	e.expect("[data-outdated]", "5 documents were read with an earlier version")
	e.shot("type-restored")
	e.do("follow the notice", chromedp.Click(chromedp.CSS("[data-outdated] a")), chromedp.WaitReady(chromedp.CSS("[data-has-document]")))
	e.waitUntilIdle()
	e.updateDocuments()
	e.openPage("/documents/" + string(clicked.ID))
	e.expect(".history", "removed or changed these values", "Depot")
	e.expect(".history del", "Southmead")
	eval[bool](e.tab, `!document.querySelector('.history').scrollIntoView()`)
	e.shot("removed-value")
}

// A click teaches a field that is already saved, from a document that waits because of new text. That text stays new until
// the document is approved, for which the grid quotes it.
func TestTypeEditor_ClickOnAHeldDocumentApprovesNothing(t *testing.T) {
	t.Parallel()
	const remark = "The brakes were replaced last week."
	e := openInspections(t)
	held := e.add(remark)
	e.openEditor()
	e.addFields("Depot")
	e.save()
	e.updateDocuments()
	e.openEditor()
	e.showDepot()
	next := e.add(remark)
	e.expectDepots()
	for _, id := range []doc.ID{held.ID, next.ID} {
		if r := e.p.record(id); r.Review != nil || !r.HasReason(doc.ReasonLayoutChanged) {
			t.Fatalf("%s is %s, with the review %+v", r.Name, r.State, r.Review)
		}
	}

	e.openPage("/types/inspection?state=review")
	e.expect("[data-change] mark", "brakes were replaced")
	e.until("both rows are ticked", `document.querySelectorAll('.doc-grid :checked').length === 2`)
	e.shot("grid-change")
	e.do("approve", chromedp.Click(chromedp.CSS("#grid-approval button")), chromedp.WaitReady(chromedp.CSS("[data-bulk-result]")))
	if !e.p.record(held.ID).IsApproved() {
		t.Errorf("the grid did not approve the document: %s", eval[string](e.tab, `document.querySelector('[data-bulk-result]').textContent`))
	}
}

func TestTypePage_DeletesAnUnusedType(t *testing.T) {
	t.Parallel()
	e := openInspections(t)
	e.p.ask(http.MethodPut, "/api/v1/retention", `{"rules":[{"type":"inspection","years":10}]}`, http.StatusNoContent, nil)
	ask := func() {
		e.openPage("/types/inspection?tab=fields")
		e.do("choose to delete", chromedp.Click(chromedp.CSS("[data-delete-type]")), chromedp.WaitReady(chromedp.CSS("[data-deletion]")))
	}
	ask()
	e.expect("[data-deletion]", "Stored documents: 2", "Retention rule")
	e.shot("type-in-use")
	e.p.ask(http.MethodPut, "/api/v1/retention", `{"rules":[]}`, http.StatusNoContent, nil)
	for _, id := range e.ids {
		e.p.ask(http.MethodDelete, "/api/v1/documents/"+string(id)+"?related=keep", "", http.StatusOK, nil)
	}
	ask()
	e.shot("type-deletion")
	e.do("delete", chromedp.Click(chromedp.CSS("[data-deletion] .danger")), chromedp.WaitReady(chromedp.CSS(".type-card")))
	e.p.ask(http.MethodGet, "/api/v1/types/inspection", "", http.StatusNotFound, nil)
	var audit struct{ Deeds []doc.AuditEvent }
	e.p.ask(http.MethodGet, "/api/v1/audit/entries?action=type.delete", "", http.StatusOK, &audit)
	if !slices.ContainsFunc(audit.Deeds, func(d doc.AuditEvent) bool { return d.About == "inspection" }) {
		t.Errorf("the audit log has %+v", audit.Deeds)
	}
}
