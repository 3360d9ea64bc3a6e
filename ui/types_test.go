package ui_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/internal/extract/find/fields"
	"github.com/recto-edge/recto/node/doc"
)

// drafts reads documents with types that nobody stored: what was read of the fields
// that the type has.
type drafts struct{ *site }

func (d drafts) ExtractWithType(_ context.Context, r doc.Record, t doc.Type) (doc.Result, error) {
	out := doc.Result{Type: t.Name}
	if r.Result.Type == "generic" { // its words are there, and nothing was read of them
		out.Fields = fields.Pick(doc.Reading{Pages: d.pages[r.ID]}, t)
		return out, nil
	}
	for _, f := range r.Result.Fields {
		if _, ok := t.Field(f.Name); ok {
			out.Fields = append(out.Fields, f)
		}
	}
	return out, nil
}

// A changed type is tried on the documents that are there, stored, and put back.
func TestATypeIsChangedInTheBrowser(t *testing.T) {
	t.Parallel()
	browser := openBrowser(t)
	s := openSite(t, true)
	b := openTab(t, browser, s)
	b.signIn()
	b.size(1440, 900)
	b.open("/types/receipt")
	b.shot("type")
	b.do("change it", chromedp.Click(chromedp.CSS(`[href="/types/receipt/edit"]`)), chromedp.WaitReady(chromedp.CSS(`html[data-started] .type-form`)))
	before, err := s.types.Get(t.Context(), "receipt")
	if err != nil {
		t.Fatal(err)
	}
	b.shot("type-edit")
	b.do("try it as it is", chromedp.Click(chromedp.CSS(`.form-foot .primary`)), chromedp.WaitReady(chromedp.CSS(`html[data-started] .scores`)))
	if text := eval[string](b, `document.querySelector('.scores').textContent`); !strings.Contains(text, "1 same") || !strings.Contains(text, "0 worse") {
		t.Errorf("the same type is judged %q", text)
	}
	b.do("save it as it is", chromedp.Click(chromedp.CSS(`.form-foot [value=save]`)), chromedp.WaitReady(chromedp.CSS(`html[data-started] .specs`)))
	if same, err := s.types.Get(t.Context(), "receipt"); err != nil || same.Revision() != before.Revision() {
		t.Errorf("the form changed what nobody touched: %+v, %v", same, err)
	}

	b.open("/types/receipt/edit")
	b.do("remove the total", chromedp.Click(chromedp.CSS(`[aria-label="Remove Total"]`)), chromedp.WaitReady(chromedp.CSS(`html[data-started] .type-form`)))
	b.until("the total is gone", `!document.querySelector('[aria-label="Remove Total"]') && document.documentElement.dataset.started === ''`)
	b.do("without a total the sums cannot hold", chromedp.Click(chromedp.CSS(`.form-foot .primary`)), chromedp.WaitReady(chromedp.CSS(`html[data-started] .notice.bad`)))
	b.expect("400")
	b.do("take the checks out, add a field", chromedp.Evaluate[chromedp.Void](`document.querySelector("[name=checks]").value = ""`), chromedp.SendKeys(chromedp.CSS(`[placeholder="Add a field"]`), "Größe des Tisches\r"), chromedp.WaitReady(chromedp.CSS(`html[data-started] .scores`)))
	b.shot("type-tried")
	if text := eval[string](b, `document.querySelector('.scores').textContent`); !strings.Contains(text, "1 worse") {
		t.Errorf("without the total it is judged %q", text)
	}
	b.do("save", chromedp.Click(chromedp.CSS(`.form-foot [value=save]`)), chromedp.WaitReady(chromedp.CSS(`html[data-started] .specs`)))
	now, err := s.types.Get(t.Context(), "receipt")
	if err != nil {
		t.Fatal(err)
	}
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
	browser := openBrowser(t)
	s := openSite(t, true)
	b := openTab(t, browser, s)
	b.signIn()
	b.size(1440, 900)
	b.open("/new-type?from=" + string(s.ids["apex-invoice-00789.pdf"]))
	b.until("the page and its words are there", `document.querySelector('.example[data-ready] svg').hasAttribute('viewBox') && document.querySelector('.example img').naturalWidth > 0`)
	page := s.pages[s.ids["apex-invoice-00789.pdf"]][0]
	var word doc.Word
	for _, w := range page.Words {
		if w.Text == "October" {
			word = w
			break
		}
	}
	b.do("click a date", chromedp.Evaluate[chromedp.Void](fmt.Sprintf(`{
		const svg = document.querySelector('.example svg'), box = svg.getBoundingClientRect();
		svg.dispatchEvent(new MouseEvent('click', { bubbles: true, clientX: box.left + %d * box.width / %d, clientY: box.top + %d * box.height / %d }));
	}`, (word.Box[0]+word.Box[2])/2, page.Width, (word.Box[1]+word.Box[3])/2, page.Height)))
	if kind := eval[string](b, `document.querySelector('[name="f.0.kind"]').value`); kind != "date" {
		t.Errorf("%q is taken for a %s", word.Text, kind)
	}
	if label := eval[string](b, `document.querySelector('[name="f.0.labels"]').value`); label == "" {
		t.Error("no words lead to it")
	}
	b.shot("type-example")
	b.do("try it", chromedp.Evaluate[chromedp.Void](`document.querySelector("[name=title]").value = ""`), chromedp.SendKeys(chromedp.CSS(`[name=title]`), "Bill\r"), chromedp.WaitReady(chromedp.CSS(`html[data-started] .trial-read`)))
	b.do("save it", chromedp.Click(chromedp.CSS(`.form-foot [value=save]`)), chromedp.WaitReady(chromedp.CSS(`html[data-started] [data-doc]`)))
	if made, err := s.types.Get(t.Context(), "bill"); err != nil || len(made.Fields) != 1 || made.Fields[0].Type != doc.Date {
		t.Errorf("stored %+v, %v", made, err)
	}
}
