package ui_test

import (
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

func TestReview_ShowsAndCorrectsUnits(t *testing.T) {
	t.Parallel()
	browser.Find(t)
	s := openSite(t, true)
	ticket := doc.Type{Name: "ticket", Title: "Ticket", Fields: []doc.FieldSpec{
		{Name: "net", Type: doc.Number}, {Name: "tare", Type: doc.Number},
		{Name: "loads", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "weight", Type: doc.Number}}},
	}}
	if err := s.types.Put(t.Context(), ticket, "user:anna"); err != nil {
		t.Fatal(err)
	}
	number := func(name, value string) doc.Field {
		return doc.Field{Name: name, Type: doc.Number, Value: value, Unit: "t", Source: doc.FromText}
	}
	id := s.put("ticket.pdf", doc.StateReview, nil, &doc.Result{Type: ticket.Name, Pages: 1, Fields: []doc.Field{
		number("net", "7125"), number("tare", "9"),
		{Name: "loads", Type: doc.Table, Rows: [][]doc.Field{{number("weight", "3")}, {number("weight", "4")}}},
	}}, time.Now().UTC())
	s.pages[id] = []doc.Page{printed([]any{150, "Ticket"})}
	c := &clerk{tab: openTab(t, s)}
	c.signIn()
	c.size(1440, 900)
	c.open("/review/" + string(id))
	c.until("the screen has started", `document.documentElement.dataset.started !== undefined`)
	c.typeIn(`[data-item=net] input`, "7.125")
	c.typeIn(`[data-item=tare] input`, "9 kg")
	c.do("open the table", chromedp.Click(chromedp.CSS(`[data-open-table]`)))
	c.until("a cell shows its unit", `document.querySelector('[data-dock] tbody input').value === '3 t'`)
	c.typeIn(`[data-dock] tbody input`, "3 kg")
	c.do("load the modules", chromedp.Evaluate[chromedp.Void](`void Promise.all(['rows', 'grid'].map((name) =>
		import(document.querySelector('script[type=module]').src.replace('app.js', 'review/' + name + '.js')))).then((m) => { window.review = m; })`))
	c.until("they are loaded", `window.review !== undefined`)
	const want = `[{"net":"7.1250","tare":"9 kg"},[{"weight":"3 kg"},{"weight":"4"}]]`
	got := eval[string](c.tab, `JSON.stringify([review[0].correction(document.querySelector('[data-desk]')).fields,
		review[1].rowsOfTable(document.querySelector('[data-dock]'))])`)
	if got != want {
		t.Errorf("the correction is %s, want %s", got, want)
	}
}
