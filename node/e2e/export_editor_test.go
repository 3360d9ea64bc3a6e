package e2e_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// An admin gets from the document list to a file with chosen columns, and reorders a column by keyboard.
func TestExportTemplateEditor(t *testing.T) {
	t.Parallel()
	b := openTab(t, deadline.Journey)
	p := newProcess(t)
	p.keepsPaymentSetting = true
	p.start()
	p.ready()
	origin := "http://" + p.addr
	b.signUp(p, origin)
	id := p.deliver("done.xml", "invoice", invoiceXML("A-1")).ID
	const last = "[data-columns] > li:last-child "
	expectPreview := func(want string) {
		t.Helper()
		p.until("the preview has "+want, func() bool {
			return strings.Contains(eval[string](b, `[...document.querySelectorAll('[data-preview] :is(th, td)')].map((c) => c.textContent).join('|')`), want)
		})
	}
	choose := func(selector, value string) {
		t.Helper()
		eval[bool](b, fmt.Sprintf(`Object.assign(document.querySelector(%q), { value: %q }).dispatchEvent(new Event('input', { bubbles: true }))`, selector, value))
	}

	b.do("open the download", browser.Navigate(origin+"/documents"), chromedp.Click(chromedp.CSS(`a[href^="/download"]`)), chromedp.WaitVisible(chromedp.CSS(`.template-preview`)))
	b.shot("export-download")
	b.do("open the editor", chromedp.Click(chromedp.CSS(`a[href^="/export-templates/edit"]`)), chromedp.WaitReady(chromedp.CSS(`html[data-started] [data-template-editor]`)))
	expectPreview("Supplier|Invoice number|")
	b.shot("export-editor")
	b.do("move the second column up", chromedp.Focus(chromedp.CSS(`[data-columns] > li:nth-child(2) .column-up`)), chromedp.KeyEvent(kb.Enter))
	expectPreview("Invoice number|Supplier|")
	if !eval[bool](b, `document.activeElement.matches('li:first-child .column-up')`) {
		t.Error("the moved column has lost the focus")
	}
	b.do("add a constant", chromedp.Focus(chromedp.CSS(`button[value=add]`)), chromedp.KeyEvent(kb.Enter),
		chromedp.SendKeys(chromedp.CSS(last+"[name=heading]"), "Journal"), chromedp.SendKeys(chromedp.CSS(last+"[name=value]"), "=AP\r"))
	expectPreview("|=AP")
	choose("[name=format]", "csv")
	choose("[name=separator]", ";")
	choose("[name=rows]", "bill_lines")
	p.until("the columns of bill lines are added", func() bool {
		return eval[bool](b, `document.querySelector('[data-columns] [name=source] [value="line.net"]:checked') !== null`)
	})
	b.do("add a line amount", chromedp.Focus(chromedp.CSS(`button[value=add]`)), chromedp.KeyEvent(kb.Enter))
	choose(last+"[name=source]", "line.gross")
	expectPreview("Journal|Line description|Line amount before tax|Tax rate|Line tax|Line amount with tax")
	b.shot("export-editor-columns")
	b.do("save", chromedp.Click(chromedp.CSS(`.template-save .primary`)), chromedp.WaitVisible(chromedp.CSS(`a[download][href*="template="]`)))

	file := await[string](b, `fetch(document.querySelector('a[download]').href).then((r) => r.text())`)
	if !strings.HasPrefix(file, "Invoice number;Supplier;") || !strings.Contains(file, "\nA-1;") || !strings.Contains(file, ";'=AP;") {
		t.Errorf("the file is %q", file)
	}
	post := `fetch(%q, { method: 'POST', body: new URLSearchParams(%q) }).then((r) => r.text())`
	if got := await[string](b, fmt.Sprintf(post, "/many/download/file", "template=Invoice+(custom)&id="+string(id))); got != file {
		t.Errorf("the file of the ticked document is %q", got)
	}
	selected := func() string {
		b.do("open the download again", browser.Navigate(origin+"/download"), chromedp.WaitVisible(chromedp.CSS(`[data-template-choice]`)))
		return eval[string](b, `document.querySelector('[data-template-choice]').selectedOptions[0].textContent`)
	}
	if got := selected(); got != "Invoice (custom) (CSV)" {
		t.Errorf("the download selects %q, want the saved template", got)
	}
	await[string](b, fmt.Sprintf(post, "/export-templates", "name=Later&type=invoice&format=csv&source=&heading=Journal&value=AP"))
	if got := selected(); got != "Later (CSV)" {
		t.Errorf("the download selects %q, want the template that was saved last", got)
	}
	b.do("create a batch", browser.Navigate(origin+"/exports"), chromedp.Click(chromedp.CSS(`form[method=post][action="/exports"] button`)), chromedp.WaitVisible(chromedp.CSS(`a[href$="/1/file"]`)))
	var batch struct{ Template string }
	if p.ask(http.MethodGet, "/api/v1/export/batches/1", "", http.StatusOK, &batch); batch.Template != "default-invoice" {
		t.Errorf("the first batch has the template %q, want the readable default", batch.Template)
	}
}
