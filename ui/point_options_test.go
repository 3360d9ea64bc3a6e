package ui_test

import (
	"slices"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

func TestReview_OptionTakesAPlaceAndKeepsItsValue(t *testing.T) {
	t.Parallel()
	browser.Find(t)
	s := openSite(t, true)
	typ, err := jsonschema.Convert([]byte(`{"title":"Inspection","properties":{"sealed":{"type":"boolean"},
		"outcome":{"type":"string","enum":["passed","failed"]},"insured":{"type":"boolean"}}}`), "")
	if err == nil {
		err = s.types.Put(t.Context(), typ, "test")
	}
	if err != nil {
		t.Fatal(err)
	}
	id := s.put("inspection.pdf", doc.StateReview, nil, &doc.Result{Type: typ.Name, TypeConfidence: 1, Pages: 1, Fields: []doc.Field{
		{Name: "sealed", Value: "yes", Type: doc.YesNo, Source: doc.FromLLMLocal},
		{Name: "insured", Value: "no", Type: doc.YesNo, Source: doc.FromLLMLocal},
	}}, time.Now().UTC())
	page := printed([]any{150, "Inspection"}, []any{190, "Closed"}, []any{150, "Nothing failed"})
	page.Ticks = []doc.Tick{{Box: doc.Box{150, 240, 176, 266}, On: true}}
	page.Width, page.Height = 1191, 1684 // of the test site's page image
	s.pages[id] = []doc.Page{page}
	c := &clerk{tab: openTab(t, s), words: page.Words}
	c.signIn()
	c.size(1440, 900)
	c.open("/documents/" + string(id))
	c.settle()
	shows := func(field, text string) {
		t.Helper()
		c.until(field+" shows "+text, `document.querySelector('[data-item=`+field+`] [data-passage]')?.innerText.includes('`+text+`') === true`)
	}
	shows("sealed", "Click the text")
	c.do("focus the boolean", chromedp.Focus(chromedp.CSS(`[data-item=sealed] [data-entry]`)))
	c.key("select by keyboard", kb.F2)
	shows("sealed", "means “yes”")
	c.key("go to the box", kb.ArrowRight)
	c.do("focus the option", chromedp.Focus(chromedp.CSS(`[data-item=outcome] [data-entry]`)))
	c.key("choose the first option", kb.ArrowDown)
	shows("outcome", "Click the text")
	c.word("failed")
	shows("outcome", "means “passed”")
	shows("insured", "Click the text") // and is skipped
	c.shot("review-options")
	c.key("approve", "\r", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	c.until("the document is finished", `document.querySelector('[data-approve]') === null`)
	rec, err := records{documents{s}}.Get(t.Context(), id)
	if err != nil || rec.Review == nil {
		t.Fatalf("no review is stored: %v", err)
	}
	var got []string
	for _, f := range rec.Result.Fields {
		if len(rec.Review.Places[f.Name]) > 0 {
			got = append(got, f.Value+" at "+f.Raw)
		}
	}
	if want := []string{"yes at ☒", "passed at failed"}; !slices.Equal(got, want) {
		t.Errorf("stored %q, want %q", got, want)
	}
}
