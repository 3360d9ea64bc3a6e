package ui_test

import (
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
)

// fieldRows lists the title and format of each row in the type editor.
const fieldRows = `[...document.querySelectorAll('.field-edit')].map((row) => row.querySelector('[name$=".title"]').value + ':' + row.querySelector('select').value).join()`

// A click sets a field's format and whole label. A clicked value that its label does not find stays in the preview.
func TestClickedValues_ReachTheFirstReview(t *testing.T) {
	t.Parallel()
	browser, s := openBrowser(t), openSite(t, true)
	page := printed(
		[]any{150, "Price circular"},
		[]any{150, "Account", 700, "3000055479"},
		[]any{150, "Net due on", 400, "28/05/2021", 700, "538,27"},
		[]any{150, "Pune Depot", 700, "318,400", 1000, "207,100 kg"},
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
	b.do("test again", chromedp.Click(chromedp.CSS(`.form-foot [value=try]`)), chromedp.WaitReady(chromedp.CSS(`html:has([data-clicked]) [data-ready]`)))
	if got := eval[string](b, `[...document.querySelectorAll('[data-clicked]')].map((one) => one.textContent).join()`); got != "207,100 kg" {
		t.Errorf("reported as missed: %s; the preview: %s", got, eval[string](b, `document.querySelector(".trial-read").innerText`))
	}
	b.do("save", chromedp.Click(chromedp.CSS(`.form-foot [value=save]`)), chromedp.WaitReady(chromedp.CSS(`html[data-started] [data-doc]`)))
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
	const want = `{"fields":{"pune_depot_2":"207100"},"values":{},"places":{"pune_depot_2":[{"page":1,"box":[1000,420,1125,446]}]},"seen":["pune_depot_2"]}`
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
	const want = "Project no:identifier,Serial:identifier,Welds:number,Field 4:date,Due:date,Site:text,:text"
	if got := eval[string](b, fieldRows); got != want {
		t.Errorf("the rows are %q, want %q", got, want)
	}
	b.do("test", chromedp.Click(chromedp.CSS(`.form-foot [value=try]`)), chromedp.WaitReady(chromedp.CSS(`html:has(.trial-read) [data-ready]`)))
	if got := eval[string](b, fieldRows); got != want {
		t.Errorf("after the test, the rows are %q, want %q", got, want)
	}
}

// A click takes its format from the whole value, and its label from neither a currency nor a neighbouring table cell.
func TestTypeEditor_ProposesFormatAndLabel(t *testing.T) {
	t.Parallel()
	browser, s := openBrowser(t), openSite(t, true)
	page := printed(
		[]any{150, "Tax slip"},
		[]any{150, "Code", 500, "2500EQVQV", 900, "Distance", 1200, "146KM"},
		[]any{150, "Issued", 500, "22-May-2023"},
		[]any{150, "Total due", 500, "INR", 700, "1,41,434"},
		[]any{150, "Object", 500, "Description", 900, "Base (Rp)", 1200, "Total Fare"},
		[]any{150, "24-100", 500, "Crane rental", 900, "60.200.000", 1200, "Rs. 1026.10"},
	)
	id := s.put("slip.pdf", doc.StateReview, nil, &doc.Result{Type: "generic", Pages: 1}, time.Now().UTC())
	s.pages[id] = []doc.Page{page}
	b := openTab(t, browser, s)
	b.signIn()
	b.size(1440, 900)
	b.open("/new-type?from=" + string(id))
	b.until("the example is loaded", `!!document.querySelector('[data-ready]')`)
	for _, word := range []string{"2500EQVQV", "146KM", "22-May-2023", "1,41,434", "60.200.000", "1026.10"} {
		clickWord(b, page, word)
	}
	const want = "Code:identifier,Distance:number,Issued:date,Total due:money,Base (Rp):money,Total Fare:money,:text"
	if got := eval[string](b, fieldRows); got != want {
		t.Errorf("the rows are %q, want %q", got, want)
	}
}

// The preview follows clicks and checkboxes without a test, and a click does not reuse a field that has another value.
func TestTypeEditor_PreviewFollowsClicks(t *testing.T) {
	t.Parallel()
	page := printed(
		[]any{150, "Tax slip"},
		[]any{150, "Date:", 700, "31 January 2025"},
		[]any{150, "Driver:", 700, "Ada Quinn"},
		[]any{150, "Net weight:", 700, "13,440 kg"},
		[]any{150, "Date:", 700, "19 February 2025"},
	)
	s, b := openSuggestedType(t, page)
	expectPreview := func(want string) {
		t.Helper()
		got := eval[string](b, `[...document.querySelectorAll('.trial-read tbody tr')].filter((row) => row.querySelector(':checked'))
			.map((row) => [...row.cells].map((cell) => cell.textContent.trim()).join('=')).join('|')`)
		if got != want {
			t.Errorf("the preview shows %q, want %q", got, want)
		}
	}
	if !eval[bool](b, `document.querySelector('[name=keywords]').getBoundingClientRect().top < document.querySelector('.trial-read').getBoundingClientRect().top`) {
		t.Error("the keywords are below the preview")
	}
	b.do("untick all fields", chromedp.Click(chromedp.CSS(`[data-keep-all]`)))
	expectPreview("")
	clickWord(b, page, "13,440")
	clickWord(b, page, "February")
	expectPreview("Net weight=13,440 kg|Date=19 February 2025")
	b.do("tick the driver again", chromedp.Click(chromedp.CSS(`[name=keep][value="1"]`)))
	expectPreview("Driver=Ada Quinn|Net weight=13,440 kg|Date=19 February 2025")
	b.do("remove the weight", chromedp.Click(chromedp.CSS(`[value="drop:2"]`)), chromedp.WaitReady(chromedp.CSS(`html:has([data-clicked]) [data-ready]`)))
	const names = `[...document.querySelectorAll('[name$=".was"]')].map((input) => input.value).join()`
	if got := eval[string](b, names); got != "driver,date," {
		t.Errorf("the fields are %q", got)
	}
	b.do("save", chromedp.Click(chromedp.CSS(`.form-foot [value=save]`)), chromedp.WaitReady(chromedp.CSS(`html[data-started] [data-doc]`)))
	if made, err := s.types.Get(t.Context(), "tax_slip"); err != nil || len(made.Fields) != 2 {
		t.Errorf("the type is %+v, %v", made, err)
	}
}
