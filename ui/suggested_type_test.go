package ui_test

import (
	"context"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/internal/extract/find/forms"
	"github.com/recto-edge/recto/node/doc"
)

func (s *site) suggestType(_ context.Context, t doc.Type, example doc.ID) (doc.Type, error) {
	if len(t.Fields) > 0 || !s.suggests.Load() {
		return t, nil
	}
	return forms.SuggestType(doc.Reading{Pages: s.pages[example]}), nil
}

// openSuggestedType opens the type editor with an example that has a weight of 13,440 kg.
func openSuggestedType(t *testing.T, page doc.Page) (*site, *tab) {
	t.Helper()
	browser, s := openBrowser(t), openSite(t, true)
	s.suggests.Store(true)
	id := s.put("weighed.pdf", doc.StateReview, nil, &doc.Result{Type: "generic", Pages: 1}, time.Now().UTC())
	s.pages[id] = []doc.Page{page}
	b := openTab(t, browser, s)
	b.signIn()
	b.size(1440, 900)
	b.open("/new-type?from=" + string(id))
	b.until("the fields are suggested", `!!document.querySelector('[data-ready]') && document.querySelector('.trial-read').textContent.includes('13440 kg')`)
	return s, b
}

// Removing and renaming suggested fields needs no further test, and the fields become the columns of the list.
func TestSuggestedType_IsSavedAndListed(t *testing.T) {
	t.Parallel()
	s, b := openSuggestedType(t, weighing("WB-20871", "13,440 kg", "yes", "Net weight", "Ada Quinn"))
	b.do("remove the date", chromedp.Click(chromedp.CSS(`[name="f.3.needed"]`)), chromedp.Click(chromedp.CSS(`[value="drop:1"]`)))
	b.until("the preview is renewed", `!!document.querySelector('[data-ready]') && !document.querySelector('.trial-read').textContent.includes('2026')`)
	b.do("untick the driver, rename a field and save", chromedp.Click(chromedp.CSS(`[name=keep][value="2"]`)), chromedp.SetValue(chromedp.CSS(`[name="f.1.title"]`), "Load"),
		chromedp.Click(chromedp.CSS(`.form-foot [value=save]`)), chromedp.WaitReady(chromedp.CSS(`html[data-started] [data-doc]`)))
	s.mu.Lock()
	s.put("next.pdf", doc.StateReview, nil, &doc.Result{Type: "weighing_ticket", Pages: 1, Fields: []doc.Field{
		{Name: "ticket_number", Type: doc.Identifier, Value: "WB-7"}, {Name: "load", Type: doc.Number, Value: "120", Unit: "kg"},
	}}, time.Now().UTC().Add(time.Hour))
	s.mu.Unlock()
	b.open("/documents")
	const firstRow = `[...document.querySelectorAll('.documents tbody tr:first-child :is(.col-vendor strong, .col-number)')].map((cell) => cell.textContent).join('|')`
	if got, want := eval[string](b, firstRow), "next.pdf|WB-7"; got != want {
		t.Errorf("the unfiltered list shows %q, want %q", got, want)
	}
	b.open("/documents?type=weighing_ticket")
	got := eval[string](b, `[...document.querySelectorAll('.documents tr:first-child :is(.col-field, .col-due)')].map((cell) => cell.textContent).join('|')`)
	if want := "Ticket number|Load|WB-7|120 kg"; got != want {
		t.Errorf("the list shows %q, want %q", got, want)
	}
}
