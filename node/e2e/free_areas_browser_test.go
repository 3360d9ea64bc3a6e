package e2e_test

import (
	"encoding/json"
	"net/http"
	"os"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
	"github.com/recto-edge/recto/node/extract/learned/induction/seriestest"
)

// A clerk frees an area in review, and undoes and repeats the choice on the type's page.
func TestFreeArea_InTheBrowser(t *testing.T) {
	t.Parallel()
	c := &clerk{tab: openTab(t, deadline.Journey)}
	axe, err := os.ReadFile(axeScript)
	testenv.Require(t, "axe-core", err)
	p, series, screen := startedProcess(t), seriestest.Simple[1], tableEditor{c.tab}
	c.p, c.site = p, "http://"+p.addr
	c.signUp(p, c.site)
	p.ask(http.MethodPut, "/api/v1/types/"+areaType+"/schema", series.Schema, http.StatusOK, nil)
	for n := 1; n <= 2; n++ {
		d := series.Document(1, n)
		body, _ := json.Marshal(doc.Correction{Approve: true, Fields: fieldsOfSeries(d)})
		p.review(p.deliver(d.Key+".pdf", areaType, d.PDF()).ID, string(body))
	}
	deliverRemark := func(n int) doc.Record {
		return p.deliver("remark.pdf", areaType, withRemark(series.Document(1, 3+n), n).PDF())
	}
	held := deliverRemark(0)

	const offer = `document.querySelector('[data-area]').innerText`
	c.do("open the document outside the queue", browser.Navigate(c.site+"/documents/"+string(held.ID)))
	c.current()
	c.until("the area is shown, and offered once", `document.querySelectorAll('[data-area]').length === 1 && document.querySelector('.box.area.lit')
		&& /Other notices inside the area will not.\s+Text here may vary$/.test(`+offer+`)`)
	screen.audit(axe, "area-offer")
	c.do("confirm the change, and go back", chromedp.KeyEvent("\r"), chromedp.Focus(chromedp.CSS(`[data-hold]`)))
	c.until("Enter has not freed the area", `document.querySelector('[data-hold][data-seen] [data-area]:not([data-free], [aria-busy])')`)
	c.do("free the area by keyboard", chromedp.KeyEvent(kb.Tab+"\r"))
	c.until("the area is free, and Enter would continue", offer+`.endsWith('Undo choice') && document.activeElement.matches('[data-hold]')`)
	if !await[bool](c.tab, `fetch(location.href, { headers: { Accept: 'text/html' } }).then((r) => r.text()).then((page) => / data-free>/.test(page))`) {
		t.Error("a newly loaded page offers the free area again")
	}
	c.do("undo with the mouse", chromedp.Click(chromedp.CSS(`[data-toggle-area]`)))
	c.until("the area is offered again", offer+`.endsWith('Text here may vary')`)
	c.approve(held.ID)
	c.until("the approval is saved", `!document.querySelector('[data-desk]') && document.documentElement.dataset.started !== undefined`)
	if rec := p.record(held.ID); rec.State != doc.StateDone || rec.Review == nil {
		t.Errorf("the approved document is %s, with the review %+v", rec.State, rec.Review)
	}

	const areas = `document.querySelector('.learned-layout page-crop').isDrawn && document.querySelector('.layout-areas').innerText`
	c.do("open the layouts", chromedp.EmulateViewport(390, 844), browser.Navigate(c.site+"/types/"+areaType+"?tab=layouts"),
		chromedp.ScrollIntoView(chromedp.CSS(`.layout-areas`)))
	c.until("the area is listed with its image", areas+`.includes('1 review')`)
	screen.audit(axe, "areas-changing")
	c.do("free the area", chromedp.Click(chromedp.CSS(`.layout-areas button`)))
	c.until("the area is listed as free", `document.querySelector('.layout-areas').innerText.includes('Freed by anna')`)
	screen.audit(axe, "areas-free")
	if rec := deliverRemark(1); rec.State != doc.StateDone {
		t.Errorf("with the free area, another remark is %s: %s", rec.State, describeHolds(rec))
	}
	c.do("undo the choice", chromedp.Click(chromedp.CSS(`.layout-areas button`)))
	c.until("the area is offered again", `document.querySelector('.layout-areas').innerText.includes('Text here may vary')`)
	if rec := deliverRemark(2); rec.State != doc.StateReview {
		t.Errorf("after the undo, another remark is %s", rec.State)
	}
	c.do("open the audit log", browser.Navigate(c.site+"/audit"))
	expectTexts(t, "the audit log", eval[string](c.tab, `document.querySelector('.audit-events').textContent`),
		"Allowed the text in an area of a layout to vary", "Undid a free area of a layout")
}
