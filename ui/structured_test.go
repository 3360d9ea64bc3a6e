package ui_test

import (
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// A structured value is edited as indented JSON. Values that the reviewer leaves alone keep their line breaks and digits.
func TestReview_StructuredValue(t *testing.T) {
	t.Parallel()
	browser.Find(t)
	s := openSite(t, true)
	typ, err := jsonschema.Convert([]byte(`{"title":"Lease","properties":{"fees":{"type":"object"},"note":{"type":"string"},
		"rooms":{"items":{"properties":{"name":{"type":"string"},"tags":{"type":"array"}}}}}}`), "")
	if err == nil {
		err = s.types.Put(t.Context(), typ, "test")
	}
	if err != nil {
		t.Fatal(err)
	}
	read := func(name, value string) doc.Field {
		return doc.Field{Name: name, Value: value, Type: doc.Text, Source: doc.FromLLMLocal}
	}
	id := s.put("lease.pdf", doc.StateReview, nil, &doc.Result{Type: typ.Name, TypeConfidence: 1, Pages: 1, Fields: []doc.Field{
		read("fees", `{"a, b":[1.50],"id":12345678901234567890}`), read("note", "two\nlines"),
		{Name: "rooms", Type: doc.Table, Rows: [][]doc.Field{{read("name", "Hall"), read("tags", `["x"]`)}}},
	}}, time.Now().UTC())
	s.pages[id] = []doc.Page{printed([]any{150, "Lease"})}
	b := openTab(t, s)
	b.signIn()
	b.size(1440, 900)
	b.open("/documents/" + string(id))
	const entry = `document.querySelector('[data-item=fees] textarea')`
	b.until("the JSON is indented", entry+`?.value === '{\n  "a, b": [\n    1.50\n  ],\n  "id": 12345678901234567890\n}'`)
	b.shot("review-structured")
	replace := func(old, text string) {
		b.do("edit the JSON", chromedp.Evaluate[chromedp.Void](entry+`.value = `+entry+`.value.replace('`+old+`', '`+text+`'); void `+
			entry+`.dispatchEvent(new Event('input', {bubbles: true}))`))
	}
	replace("1.50", "2.50,")
	b.until("invalid JSON is refused", `document.querySelector('[data-item=fees].refused')?.innerText.includes('valid JSON') === true`)
	replace("2.50,", "2.50")
	b.do("load the module", chromedp.Evaluate[chromedp.Void](`void import(document.querySelector('script[type=module]').src.replace('app.js', 'review/rows.js')).then((m) => { window.rows = m; })`))
	b.until("the module is loaded", `window.rows !== undefined`)
	const want = `{"fees":"{\"a, b\":[2.50],\"id\":12345678901234567890}"}`
	if got := eval[string](b, `JSON.stringify(rows.correction(document.querySelector('[data-desk]')).fields)`); got != want {
		t.Errorf("the correction is %s, want %s", got, want)
	}
}
