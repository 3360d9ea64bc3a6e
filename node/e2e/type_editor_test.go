package e2e_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// typeEditor operates the page that tries, creates and edits a type.
type typeEditor struct{ *clerk }

// openTypeEditor starts an empty node, and follows the navigation to the editor.
func openTypeEditor(t *testing.T) typeEditor {
	t.Helper()
	b, p := openTab(t, deadline.Journey), newProcess(t)
	p.start()
	p.ready()
	e := typeEditor{&clerk{b, p, "http://" + p.addr}}
	b.signUp(p, e.site)
	e.do("open the types", chromedp.Click(chromedp.CSS(`.nav [href="/types"]`)), chromedp.WaitReady(chromedp.CSS(".type-card")))
	e.click(`main [href="/new-type"]`)
	return e
}

func (e typeEditor) waitUntilIdle() {
	e.t.Helper()
	e.until("the editor is idle", `document.querySelector('[data-started] [data-type-editor]:not([data-busy])')`)
}

// click activates a control by keyboard, and waits for the response.
func (e typeEditor) click(selector string) {
	e.t.Helper()
	control := chromedp.CSS(selector)
	e.do("activate "+selector, chromedp.WaitVisible(control), chromedp.Focus(control), chromedp.KeyEvent("\r"))
	e.waitUntilIdle()
}

// enter replaces the value of a control, as pasting does.
func (e typeEditor) enter(selector, value string) {
	e.t.Helper()
	eval[bool](e.tab, fmt.Sprintf(`Object.assign(document.querySelector(%q), { value: %q })
		.dispatchEvent(new Event('input', { bubbles: true }))`, selector, value))
}

func (e typeEditor) addFields(names string) {
	e.t.Helper()
	e.enter("#add-fields", names)
	e.click("#add-fields")
}

// expect checks that the value or the text of an element contains each of wanted.
func (e typeEditor) expect(selector string, wanted ...string) {
	e.t.Helper()
	const script = `((e) => e?.value || e?.textContent || '')(document.querySelector(%q))`
	got := eval[string](e.tab, fmt.Sprintf(script, selector))
	for _, want := range wanted {
		if !strings.Contains(got, want) {
			e.shot("failed")
			e.t.Fatalf("%s has %q, want %q; error: %s", selector, got, want,
				eval[string](e.tab, fmt.Sprintf(script, "[data-part=error]")))
		}
	}
}

func (e typeEditor) save() {
	e.t.Helper()
	e.click("#save")
	e.expect("[data-part=saved]", "Document type saved")
}

// saveAndUpload saves a new type with its chosen files, and waits for the type's page.
func (e typeEditor) saveAndUpload() {
	e.t.Helper()
	e.do("save the type", chromedp.Click(chromedp.CSS("#save")), chromedp.WaitReady(chromedp.CSS("[data-started] .type-page")))
}

func (e typeEditor) storedType(name string) (t doc.Type) {
	e.t.Helper()
	e.p.ask(http.MethodGet, "/api/v1/types/"+name, "", http.StatusOK, &t)
	return t
}

// setUpModel enables a model outside the page, and returns to the page.
func (e typeEditor) setUpModel(labels llmtest.Labels) *llmtest.Server {
	e.t.Helper()
	e.expect(`.without-model[target=_blank]`, "Set up a language model")
	model := llmtest.New(llmtest.Config{Labels: labels})
	server := httptest.NewServer(model)
	e.t.Cleanup(server.Close)
	e.put("/api/v1/llm", secondReaderSettings(server.URL, false))
	eval[bool](e.tab, `dispatchEvent(new Event('focus'))`)
	e.until("the page offers the model", `document.querySelector('[data-has-model]')`)
	return model
}

func (e typeEditor) put(path string, value any) {
	e.t.Helper()
	body, err := json.Marshal(value)
	if err != nil {
		e.t.Fatal(err)
	}
	e.p.ask(http.MethodPut, path, string(body), http.StatusOK, nil)
}

func TestTypeEditor_TriesTheSample(t *testing.T) {
	t.Parallel()
	e := openTypeEditor(t)
	e.click("[data-do=sample]")
	e.expect("#result", `"tenant": "Example Bakery Ltd"`, `"start_date": "2027-01-01"`, `"monthly_rent": 1850`,
		`"parking_included": true`, `"annual_rent": 23550`)
	e.expect("[data-model-use]", "No language model")
	e.do("move to a field", chromedp.Focus(chromedp.CSS(`[data-field=landlord] input`)))
	e.until("its box is marked on the page", `document.querySelector('rect.current[data-value=".landlord"]') &&
		document.querySelector('.editor-page img').naturalWidth > 0`)

	model := e.setUpModel(llmtest.Labels{"lease": {"tenant": "Example Bakery Ltd", "guarantor": "<b>Nobody</b>"}})
	e.click("[data-do=clear]")
	e.expect("[data-progress]", "out of date")
	e.addFields("1. Tenant\n2. Deposit\n3. Guarantor\n4. Pet policy")
	e.expect("[data-field=deposit] select", "money")
	if n := len(model.Requests()); n > 0 {
		t.Errorf("editing sent %d requests to the model", n)
	}
	e.click("[data-do=askModel]")
	e.shot("editor-model")
	e.expect("[data-model-use=read]", "Requests: 1.", "USD")
	e.expect(".def-value[data-status=not_on_page]", "<b>Nobody</b>")
	e.expect("[data-doubts]", "Guarantor")
	e.expect("[data-field=pet_policy] .def-value", "Not found")
	if stored := e.p.all(); len(stored) > 0 {
		t.Errorf("the page has stored %d documents", len(stored))
	}

	e.reads("de", e.site)
	e.do("open the former address on a phone", chromedp.EmulateViewport(390, 800), browser.Navigate(e.site+"/try"))
	e.click("[data-started] [data-do=sample]")
	e.expect("[data-model-use]", "kein Sprachmodell")
	if eval[bool](e.tab, `document.documentElement.scrollWidth > document.documentElement.clientWidth`) {
		t.Error("the page is wider than a phone")
	}
}

func TestTypeEditor_ReportsRedactionInPreviewAndDraft(t *testing.T) {
	t.Parallel()
	e := openTypeEditor(t)
	e.click("[data-do=sample]")
	e.setUpModel(llmtest.Labels{"lease": {"tenant": "Example Bakery Ltd", "monthly_rent": "1850"}})
	e.click("[data-do=askModel]")
	if eval[bool](e.tab, `!!document.querySelector('[data-redacted]')`) {
		t.Error("the page reports a redaction, although the policy allows whole pages")
	}

	var status doc.LLMStatus
	e.p.ask(http.MethodGet, "/api/v1/llm", "", http.StatusOK, &status)
	status.Settings.Policy.Rules[0].Allow = doc.CloudMasked
	e.put("/api/v1/llm", status.Settings)
	e.click("[data-do=askModel]")
	e.shot("editor-redacted")
	e.expect("[data-redacted]", "Redaction withheld")

	e.enter("#describe", "tenant, monthly rent")
	e.click("[data-do=draft]")
	e.expect("[data-drafted]", "Redaction withheld")
	e.expect("#result", `"tenant": "Example Bakery Ltd"`, `"monthly_rent"`)
}

func TestTypeEditor_NamesGetTheirKindsFromADroppedDocument(t *testing.T) {
	t.Parallel()
	e := openTypeEditor(t)
	e.addFields("amount due, pay method, issued")
	e.enter("[data-field=issued] select", "text")
	eval[bool](e.tab, `(() => {
		const dataTransfer = new DataTransfer();
		const text = 'Amount due: $184.20\nPay method: Cheque\nIssued: 15 January 2027\n';
		dataTransfer.items.add(new File([text], "Bob's <i>.txt"));
		return dispatchEvent(new DragEvent('drop', { dataTransfer, cancelable: true }));
	})()`)
	e.until("the document is shown", `document.querySelector('[data-has-document]')`)
	e.expect("#result", `"amount_due": 184.2`, `"pay_method": "Cheque"`, `"issued": "15 January 2027"`)
	if name := eval[string](e.tab, `document.querySelector('#source :checked').text`); name != "Bob's <i>.txt" {
		t.Errorf("the document is shown as %q", name)
	}
}

func TestTypeEditor_SavesToOneType(t *testing.T) {
	t.Parallel()
	e := openTypeEditor(t)
	e.click("#tab-schema")
	e.enter("#schema-text", `{"type": "object", "properties": {"load": {"type": "weight"}}}`)
	e.click("#tab-fields")
	e.expect("[data-part=error]", "property load of")
	e.expect("#schema:not([hidden]) textarea", "weight")
	e.enter("#schema-text", `{"title": "Invoice", "properties": {"ourRef": {"type": "string", "x-id": 12345678901234567890}}}`)
	e.click("#tab-fields")
	e.enter("[data-field=our_ref] [name=description]", "At the top")
	e.click("#save")
	e.expect("[data-part=error]", "choose another title")
	e.enter("#title", "Freight invoice")
	e.enter("#instructions", "Use <our> reference.")
	e.save()
	e.expect("[data-part=saved]", "never detected")
	saved := e.storedType("freight_invoice")
	if f := saved.Fields[0]; f.Pointer != "/ourRef" || f.Description != "At the top" || !saved.OnRequest ||
		saved.Instructions != "Use <our> reference." ||
		!strings.Contains(string(saved.Schema), "12345678901234567890") || e.storedType("invoice").Schema != nil {
		t.Errorf("saved %+v", saved)
	}

	saved.Title = "Changed by a colleague"
	e.put("/api/v1/types/freight_invoice", saved)
	e.addFields("Carrier")
	e.click("#save")
	e.expect("[data-part=error]", "someone has changed it")
	if now := e.storedType(saved.Name); now.Title != saved.Title {
		t.Errorf("the colleague's change is lost: %+v", now)
	}
	e.click("[data-part=error] [data-do=save]")
	if now := e.storedType(saved.Name); len(now.Fields) != 2 || now.Instructions != saved.Instructions {
		t.Errorf("after overwriting, the type is %+v", now)
	}
}

func TestTypeEditor_SavesTranslatedTypesUnchanged(t *testing.T) {
	t.Parallel()
	e := openTypeEditor(t)
	e.reads("fr", e.site)
	var all []doc.Type
	e.p.ask(http.MethodGet, "/api/v1/types", "", http.StatusOK, &all)
	for _, before := range all {
		e.do("open "+before.Name, browser.Navigate(e.site+"/types/"+before.Name+"/edit"))
		e.waitUntilIdle()
		e.enter("#add-fields", "") // the rows are sent as if they were edited
		e.click("#save")
		e.expect("[data-part=saved]", "enregistré")
		if e.storedType(before.Name).Revision() != before.Revision() {
			t.Errorf("saving has changed the type %s", before.Name)
		}
	}
}

func TestTypeEditor_AReviewerTriesButCannotSave(t *testing.T) {
	t.Parallel()
	e := openTypeEditor(t)
	hidden := e.p.deliver("invoice.xml", "invoice", invoiceXML("A-1"))
	const account = `"name":"dora","password":"correct horse battery"`
	e.p.ask(http.MethodPost, "/api/v1/users", `{`+account+`,"role":"reviewer"}`, http.StatusCreated, nil)
	e.p.ask(http.MethodPut, "/api/v1/users/dora/scope", `{"types":["contract"]}`, http.StatusNoContent, nil)
	post := func(path, body string) int {
		return await[int](e.tab, fmt.Sprintf(`fetch(%q, { method: 'POST', body: %q,
			headers: { 'Content-Type': 'application/json' } }).then((r) => r.status)`, path, body))
	}
	post("/api/v1/login", `{`+account+`}`)
	e.do("open the editor", browser.Navigate(e.site+"/new-type"))
	e.click("[data-started] [data-do=sample]")
	e.expect("h1", "Try a document")
	e.expect("#result", "Example Bakery Ltd")
	if eval[bool](e.tab, fmt.Sprintf(`!!document.querySelector('#save, [value="%s"]')`, hidden.ID)) {
		t.Error("the page offers saving, or a document outside the access scope")
	}
	if status := post("/new-type", `{}`); status != http.StatusForbidden {
		t.Errorf("saving has the status %d", status)
	}
	if status := post("/new-type/preview", fmt.Sprintf(`{"document":%q}`, hidden.ID)); status != http.StatusNotFound {
		t.Errorf("the preview of a hidden document has the status %d", status)
	}
}
