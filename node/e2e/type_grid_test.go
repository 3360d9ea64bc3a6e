package e2e_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

var servicePriorities = []string{"Low", "Normal", "Urgent"}

// serviceForm returns the nth document of a form with drawn tick boxes and a table.
func serviceForm(n int) []byte {
	lines := [][3]any{
		{60, 790, "Service report"}, {60, 740, "Report number:"}, {200, 740, fmt.Sprintf("SR-%d", 4100+n)},
		{60, 720, "Date:"}, {200, 720, fmt.Sprintf("%d March 2026", n+1)}, {60, 700, "Priority:"},
		{60, 650, "Part"}, {240, 650, "Description"}, {420, 650, "Quantity"},
	}
	drawing := fmt.Sprintf("%[1]d 699 m %[2]d 708 l %[1]d 708 m %[2]d 699 l S\n", 200+n%3*100, 209+n%3*100)
	for i, part := range []string{"Filter", "Drive belt", "Valve"} {
		drawing += fmt.Sprintf("%d 699 9 9 re S\n", 200+100*i)
		y := 630 - 18*i
		lines = append(lines, [3]any{214 + 100*i, 700, servicePriorities[i]},
			[3]any{60, y, fmt.Sprintf("P%d-%d", i, 700+n)}, [3]any{240, y, part}, [3]any{420, y, fmt.Sprint(1 + n + i)})
	}
	return pageWithDrawing(drawing, lines...)
}

// scrollThroughGrid is a JavaScript expression that brings each line of the grid on screen.
const scrollThroughGrid = `(async () => {
	for (const line of document.querySelectorAll('.doc-grid tr')) {
		line.scrollIntoView({ block: 'nearest' });
		await new Promise(requestAnimationFrame);
		await new Promise(requestAnimationFrame);
	}
	return true;
})()`

// Twelve forms go from an empty node to a workbook with six clicks: Types, New type, the files, Save type, the approval
// and the download.
func TestTypeGrid_ApprovesTwelveFormsAtOnce(t *testing.T) {
	t.Parallel()
	e, dir := openTypeEditor(t), t.TempDir()
	paths := make([]string, 12)
	for n := range paths {
		paths[n] = filepath.Join(dir, fmt.Sprintf("report-%d.pdf", n))
		if err := os.WriteFile(paths[n], serviceForm(n), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	e.do("choose the documents", chromedp.SetUploadFiles(chromedp.CSS("#files"), paths))
	e.until("the first is shown", `document.querySelector('.editor-page')`)
	e.waitUntilIdle()
	e.saveAndUpload()
	e.until("all documents wait in the grid", `document.querySelectorAll('.type-page [data-correctable]').length === 12`)
	e.until("the rows on screen are ticked", `document.querySelector('.doc-grid :checked')`)
	await[bool](e.tab, scrollThroughGrid)
	e.until("all rows are ticked", `!document.querySelector('.doc-grid [type=checkbox]:not(:checked)')`)
	e.shot("type-grid")
	ticked := eval[int](e.tab, `document.querySelectorAll('.doc-grid :checked').length`) // a spot check has no tick box
	e.do("approve", chromedp.Click(chromedp.CSS("#grid-approval button")))
	e.until("all documents are done", `document.querySelectorAll('.doc-grid [data-state=done]').length === 12 &&
		document.querySelector('[data-bulk-result]')`)
	e.expect("[data-bulk-result]", fmt.Sprintf("%d documents", ticked))
	e.expectInWorkbook("SR-%d", 4100, true)
	e.expectInWorkbook("P2-%d", 700, true)

	next, _ := e.p.upload("next.pdf", serviceForm(14))
	e.p.settled(13)
	if r := e.p.record(next.ID); r.State != doc.StateDone || fmt.Sprint(r.Result.Values("priority")) != "[Urgent]" {
		t.Errorf("the next form is %s with the reasons %v and the result %+v", r.State, r.ReviewReasons, r.Result)
	}
	e.approveOnlySeenRows()
}

// approveOnlySeenRows undoes the approval, corrects a cell by keyboard, and approves without scrolling.
func (e typeEditor) approveOnlySeenRows() {
	e.p.ask(http.MethodPut, "/api/v1/types/service_report/targets", `{"review":"all"}`, http.StatusOK, nil)
	e.do("undo", chromedp.Click(chromedp.CSS("[data-bulk-undo] button")))
	e.until("the approval is undone", `document.querySelector('[data-bulk-result]:not(:has(form))')`)
	e.do("open the waiting rows", browser.Navigate(e.site+"/types/service_report?state=review"))
	first := doc.ID(eval[string](e.tab, `document.querySelector('[data-document]').dataset.document`))
	last := doc.ID(eval[string](e.tab, `document.querySelector('[data-document]:last-child').dataset.document`))
	e.do("correct a cell of the first table", chromedp.Focus(chromedp.CSS("[data-started] .doc-grid")),
		chromedp.KeyEvent(kb.ArrowDown+kb.ArrowDown+kb.End+kb.F2+"99\r"))
	e.until("the corrected row is ticked", `document.querySelector('[data-document]:has(:checked) :focus [value="99"]')`)
	e.do("approve", chromedp.Click(chromedp.CSS("#grid-approval button")), chromedp.WaitReady(chromedp.CSS("[data-bulk-result]")))
	if seen, unseen := e.p.record(first).IsApproved(), e.p.record(last).IsApproved(); !seen || unseen {
		e.t.Errorf("approved: the row on screen %t, the row below the screen %t", seen, unseen)
	}
	var audit struct{ Deeds []doc.AuditEvent }
	e.p.ask(http.MethodGet, "/api/v1/audit/entries?action=document.review&document="+string(first), "", http.StatusOK, &audit)
	want := 3 // both approvals and the correction
	if e.p.record(first).Name == "next.pdf" {
		want = 2 // this form arrived after the first approval, and the undo reopened it
	}
	if len(audit.Deeds) != want {
		e.t.Errorf("the audit log has %+v, want %d events", audit.Deeds, want)
	}
}
