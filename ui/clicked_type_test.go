package ui_test

import (
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
)

// A click sets a field's format and whole label. Saving stops once to report a clicked value that its label does not find.
func TestClickedValues_AreVerifiedBeforeSaving(t *testing.T) {
	t.Parallel()
	browser, s := openBrowser(t), openSite(t, true)
	page := printed(
		[]any{150, "Price circular"},
		[]any{150, "Account", 700, "3000055479"},
		[]any{150, "Net due on", 400, "28/05/2021", 700, "538,27"},
		[]any{150, "Pune Depot", 700, "318,400", 1000, "207,100"},
	)
	page.Ticks = []doc.Tick{{Box: doc.Box{620, 240, 646, 266}, On: true}} // the corner of a frame
	id := s.put("prices.pdf", doc.StateReview, nil, &doc.Result{Type: "generic", Pages: 1}, time.Now().UTC())
	s.pages[id] = []doc.Page{page}
	b := openTab(t, browser, s)
	b.signIn()
	b.size(1440, 900)
	b.open("/documents/" + string(id))
	b.do("start beside the type", chromedp.Click(chromedp.CSS(`[data-type-choice] [data-new-type]`)), chromedp.WaitReady(chromedp.CSS(`[data-examples][data-ready]`)))
	clickWord(b, page, "3000055479")
	b.do("choose another format", chromedp.SetValue(chromedp.CSS(`[name="f.0.kind"]`), "text"), chromedp.Click(chromedp.CSS(`.form-foot [value=try]`)),
		chromedp.WaitReady(chromedp.CSS(`html:has(.trial-read) [data-ready]`)))
	for _, word := range []string{"3000055479", "538,27", "318,400", "207,100"} {
		clickWord(b, page, word)
	}
	b.do("save", chromedp.Click(chromedp.CSS(`.form-foot [value=save]`)), chromedp.WaitReady(chromedp.CSS(`html:has([data-missed]) [data-ready]`)))
	if got := eval[string](b, `[...document.querySelectorAll('[data-clicked]')].map((one) => one.textContent).join()`); got != "You clicked “207,100”." {
		t.Errorf("reported as missed: %s; the preview: %s", got, eval[string](b, `document.querySelector(".trial-read").innerText`))
	}
	b.do("save anyway", chromedp.Click(chromedp.CSS(`.form-foot [value=save]`)), chromedp.WaitReady(chromedp.CSS(`html[data-started] [data-doc]`)))
	made, err := s.types.Get(t.Context(), "price_circular")
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]doc.FieldType{"account": doc.Identifier, "net_due_on": doc.Money, "pune_depot": doc.Number, "pune_depot_2": doc.Number} {
		if f, _ := made.Field(name); f.Type != want {
			t.Errorf("%s is %+v, want the format %s", name, f, want)
		}
	}

	// The review starts with the missed value, as a correction with its place.
	rec, err := documents{s}.Get(t.Context(), id)
	if err != nil {
		t.Fatal(err)
	}
	rec.Result = &doc.Result{Pages: 1} // a queued record has none
	result, err := drafts{s}.ExtractWithType(t.Context(), rec, made)
	if err != nil {
		t.Fatal(err)
	}
	s.move(id, doc.StateReading, nil)
	s.move(id, doc.StateReview, &result)
	b.until("the clicked value is filled in", `document.querySelector('[data-item=pune_depot_2].changed input')?.value.replace(/\D/g, '') === '207100'`)
	b.do("load the module", chromedp.Evaluate[chromedp.Void](`void import(document.querySelector('script[type=module]').src.replace('app.js', 'review/rows.js')).then((m) => { window.rows = m; })`))
	b.until("the module is loaded", `window.rows !== undefined`)
	const want = `{"fields":{"pune_depot_2":"207100"},"values":{},"places":{"pune_depot_2":[{"page":1,"box":[1000,420,1091,446]}]},"seen":["pune_depot_2"]}`
	if got := eval[string](b, `JSON.stringify(rows.correction(document.querySelector('[data-desk]')))`); got != want {
		t.Errorf("the correction is %s, want %s", got, want)
	}
}

// Clicks find labels before colons that stand apart and leave the window in place. Each named row is followed by an empty row.
func TestTypeEditor_AddsClickedAndTypedFields(t *testing.T) {
	t.Parallel()
	browser, s := openBrowser(t), openSite(t, true)
	page := printed(
		[]any{150, "Test request"},
		[]any{150, "Project no.", 500, ":", 560, "100"},
		[]any{150, "Serial #:", 560, "464"},
		[]any{150, "Welds", 500, ":", 560, "12"},
		[]any{150, "01/03/2026 a 07/03/2026"},
	)
	id := s.put("request.pdf", doc.StateReview, nil, &doc.Result{Type: "generic", Pages: 1}, time.Now().UTC())
	s.pages[id] = []doc.Page{page}
	b := openTab(t, browser, s)
	b.signIn()
	b.size(1000, 600) // the fields are below the page image
	b.open("/new-type?from=" + string(id))
	b.until("the example is loaded", `!!document.querySelector('[data-ready]')`)
	for _, word := range []string{"100", "464", "12", "07/03/2026"} {
		clickWord(b, page, word)
	}
	if y := eval[float64](b, `window.scrollY`); y != 0 {
		t.Errorf("the clicks scrolled the window to %v", y)
	}
	b.do("type two fields", chromedp.SetValue(chromedp.CSS(`[name="f.4.kind"]`), "date"), chromedp.SendKeys(chromedp.CSS(`[name="f.4.title"]`), "Due"),
		chromedp.SendKeys(chromedp.CSS(`[name="f.5.title"]`), "Site"))
	const rows = `[...document.querySelectorAll('.field-edit')].map((row) => row.querySelector('[name$=".title"]').value + ':' + row.querySelector('select').value).join()`
	const want = "Project no:identifier,Serial:identifier,Welds:number,Field 4:date,Due:date,Site:text,:text"
	if got := eval[string](b, rows); got != want {
		t.Errorf("the rows are %q, want %q", got, want)
	}
	b.do("test", chromedp.Click(chromedp.CSS(`.form-foot [value=try]`)), chromedp.WaitReady(chromedp.CSS(`html:has(.trial-read) [data-ready]`)))
	if got := eval[string](b, rows); got != want {
		t.Errorf("after the test, the rows are %q, want %q", got, want)
	}
}
