package ui_test

import (
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

// A changed type is previewed on a stored document, saved, and reverted.
func TestATypeIsChangedInTheBrowser(t *testing.T) {
	t.Parallel()
	browser.Find(t)
	s := openSite(t, true)
	b := openTab(t, s)
	b.signIn()
	b.size(1440, 900)
	b.open("/types/receipt")
	b.shot("type")
	e := typeEditor{b}
	e.activate(`[href="/types/receipt/edit"]`)
	e.waitForDocument()
	before, err := s.types.Get(t.Context(), "receipt")
	if err != nil {
		t.Fatal(err)
	}
	b.shot("type-edit")
	if same := e.save(s, "receipt"); same.Revision() != before.Revision() {
		t.Errorf("saving changed what nobody edited: %+v", same)
	}

	e.activate(`[data-field=total] [data-do=remove]`)
	e.activate("#save")
	b.until("the checks need the total", `document.querySelector('[data-part=error]').textContent.includes('total')`)
	b.expect("400")
	e.setValue("#checks", "")
	e.addFields("Größe des Tisches")
	b.shot("type-tried")
	now := e.save(s, "receipt")
	if _, ok := now.Field("groesse_des_tisches"); !ok || len(now.Fields) != len(before.Fields) {
		t.Errorf("stored %+v", now.Fields)
	}
	b.open("/types/receipt/changes")
	b.shot("type-changes")
	b.do("put it back", chromedp.Click(chromedp.CSS(`tr:last-child button`)))
	b.until("it is as shipped", `document.documentElement.dataset.started === '' && document.querySelector('tr:last-child .badge')`)
	if back, err := s.types.Get(t.Context(), "receipt"); err != nil || back.Revision() != before.Revision() {
		t.Errorf("put back: %+v, %v", back, err)
	}
}

// A click on a value of an example makes a field with the words that lead to it.
func TestATypeFromAnExample(t *testing.T) {
	t.Parallel()
	browser.Find(t)
	s := openSite(t, true)
	b := openTab(t, s)
	b.signIn()
	b.size(1440, 900)
	b.open("/new-type?from=" + string(s.ids[invoiceName]))
	e := typeEditor{b}
	e.waitForDocument()
	b.shot("type-example")
	e.activate(`[data-do=clear]`)
	clickWord(b, s.pages[s.ids[invoiceName]][0], "October")
	e.setValue("#title", "Bill")
	if made := e.save(s, "bill"); len(made.Fields) != 1 || made.Fields[0].Type != doc.Date || len(made.Fields[0].Labels) == 0 {
		t.Errorf("stored %+v", made)
	}
}
