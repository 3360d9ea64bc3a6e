package e2e_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

const (
	leaseFile = "../../packaging/samples/lease/lease.pdf"
	shownJSON = `document.querySelector('.try-json [data-copy]')?.dataset.copy`
)

func TestTryPage(t *testing.T) {
	t.Parallel()
	b, p := openTab(t, 5*time.Minute), newProcess(t)
	p.start()
	p.ready()
	c := &clerk{b, p, "http://" + p.addr}
	b.signUp(p, c.site)
	b.shot("try-first-screen")
	b.do("open the page and the sample", chromedp.Click(chromedp.CSS(`.welcome a[href="/try"]`)), chromedp.WaitReady(chromedp.CSS(`html[data-started] [data-try]`)),
		chromedp.Click(chromedp.CSS(`[data-try-sample]`)), chromedp.WaitReady(chromedp.CSS(`html[data-started] .try-page img`)))
	b.shot("try-sample")
	c.checkSampleResult()
	c.enterSchema("Lease: tenant, start date, rent schedule (year, annual rent)", "[data-try-run]") // the manual's example
	c.until("the listed fields are shown", shownJSON+`?.includes('rent_schedule')`)
	if years := eval[string](b, `JSON.parse(`+shownJSON+`).rent_schedule.map(row => row.year).join()`); years != "2027,2028,2029" {
		t.Errorf("the rent schedule has the years %s", years)
	}
	c.tryWithModel()
	if stored := p.all(); len(stored) > 0 {
		t.Errorf("the page has stored %d documents", len(stored))
	}

	c.enterSchema(`{"properties": {"load": {"type": "weight"}}}`, "[data-try-run]")
	c.until("the error names the property", `document.querySelector('#result [role=alert]')?.textContent.includes('property load of')`)
	c.enterSchema(`{"properties": {"ref": {"type": "string"}}}`, "[data-try-save]")
	c.until("a title is requested", `document.querySelector('#result [role=alert]')?.textContent.includes('enter a title')`)
	c.enterSchema(`{"title": "Invoice", "properties": {"ourRef": {"type": "string", "description": "At the top"}}}`, "[data-try-run]")
	c.until("the result is shown", `document.querySelector('.try-head button') && !document.querySelector('[aria-busy]')`)
	b.do("save the type", chromedp.Click(chromedp.CSS(`.try-head button`)))
	c.until("the type's page is shown", `location.pathname === '/types/invoice_2' && document.body.innerText.includes('never detected')`)
	var saved, builtIn doc.Type
	p.ask(http.MethodGet, "/api/v1/types/invoice_2", "", http.StatusOK, &saved)
	p.ask(http.MethodGet, "/api/v1/types/invoice", "", http.StatusOK, &builtIn)
	if f := saved.Fields[0]; f.Pointer != "/ourRef" || f.Description != "At the top" || !saved.OnRequest || builtIn.Schema != nil {
		t.Errorf("saved %+v; the invoice has the schema %s", saved, builtIn.Schema)
	}

	b.reads("de", c.site)
	b.do("open the sample on a phone", chromedp.EmulateViewport(390, 800), chromedp.Navigate(c.site+"/try"),
		chromedp.Click(chromedp.CSS(`[data-try-sample]`)), chromedp.WaitReady(chromedp.CSS(`html[data-started] .try-page img`)))
	b.shot("try-phone")
	if eval[bool](b, `document.documentElement.scrollWidth > document.documentElement.clientWidth`) {
		t.Error("the page is wider than a phone")
	}
}

// checkSampleResult checks the values of the sample without a model, and that the keyboard leads from a value to its box.
func (c *clerk) checkSampleResult() {
	c.t.Helper()
	shown := eval[string](c.tab, shownJSON)
	for _, want := range []string{`"tenant": "Example Bakery Ltd"`, `"startDate": "2027-01-01"`, `"monthlyRent": 1850`, `"parkingIncluded": true`, `"year": 2029`} {
		if !strings.Contains(shown, want) {
			c.t.Errorf("the sample lacks %s:\n%s", want, shown)
		}
	}
	c.do("move to the second value", chromedp.Focus(chromedp.CSS(`.try-lines`)), chromedp.KeyEvent("\t\t"))
	c.until("its box is marked", `document.querySelector('rect.current title')?.textContent.startsWith('/landlord: ')`)
	c.until("the page is shown, and no model was asked", `document.querySelector('.try-page img').naturalWidth > 0 &&
		document.querySelector('[data-try-model]').textContent.startsWith('No language model')`)
}

// tryWithModel enables a model that invents one value, and drops a file with a list of fields.
func (c *clerk) tryWithModel() {
	c.t.Helper()
	model := llmtest.New(llmtest.Config{Labels: llmtest.Labels{"lease": {"tenant": "Example Bakery Ltd", "guarantor": "<b>Nobody</b>"}}})
	server := httptest.NewServer(model)
	c.t.Cleanup(server.Close)
	settings, err := json.Marshal(secondReaderSettings(server.URL, false))
	if err != nil {
		c.t.Fatal(err)
	}
	c.p.ask(http.MethodPut, "/api/v1/llm", string(settings), http.StatusOK, nil)
	path, err := filepath.Abs(leaseFile)
	if err != nil {
		c.t.Fatal(err)
	}
	c.do("choose a file", chromedp.Navigate(c.site+"/try"), chromedp.WaitReady(chromedp.CSS(`html[data-started]`)),
		chromedp.SetUploadFiles(chromedp.CSS(`[data-try] [name=file]`), []string{path}))
	eval[bool](c.tab, `(() => {
		const dataTransfer = new DataTransfer();
		dataTransfer.items.add(new File([document.querySelector('[data-try] [name=file]').files[0]], "Bob's <i>.pdf"));
		return dispatchEvent(new DragEvent('drop', { dataTransfer, cancelable: true }));
	})()`)
	c.until("the schema is requested", `document.activeElement.name === 'schema'`)
	c.shot("try-form")
	c.enterSchema("Lease: tenant, guarantor, pet policy", "[data-try-run]")
	c.until("the model's answer is shown", shownJSON+`?.includes('Nobody') && document.querySelector('[data-try-model]').textContent.includes('in 1 request')`)
	c.shot("try-model")
	for selector, want := range map[string]string{
		".try-line[data-status=not_on_page]": "<b>Nobody</b>",
		"[data-try-doubts]":                  "/guarantor", "[data-try-notes]": "/pet_policy",
		"#result h2": "Bob's <i>.pdf", "[data-command]": `-F 'file=@"Bob'\''s <i>.pdf"'`,
	} {
		if got := eval[string](c.tab, fmt.Sprintf(`document.querySelector(%q)?.textContent ?? ''`, selector)); !strings.Contains(got, want) {
			c.t.Errorf("%s has %q, want %q in it", selector, got, want)
		}
	}
}

// enterSchema replaces the text of the schema, and clicks a button.
func (c *clerk) enterSchema(text, button string) {
	c.t.Helper()
	c.do("enter "+text, chromedp.SetValue(chromedp.CSS(`[name=schema]`), text), chromedp.Click(chromedp.CSS(button)))
}
