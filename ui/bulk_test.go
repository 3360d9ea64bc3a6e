package ui_test

import (
	"context"
	"io"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/api/bulk"
	"github.com/recto-edge/recto/node/doc"
)

// manyReviews erases as tests of lists expect it, and reviews as the desk does.
type manyReviews struct {
	erasing
	reviews
}

func (m manyReviews) Review(ctx context.Context, id doc.ID, c doc.Correction, by string) (doc.Record, error) {
	return m.reviews.Review(ctx, id, c, by)
}

func (m manyReviews) Compare(ctx context.Context, id doc.ID, models []string) (doc.Comparison, error) {
	return m.reviews.Compare(ctx, id, models)
}

func (m manyReviews) Erase(ctx context.Context, id doc.ID, by string) (doc.Record, error) {
	return m.erasing.Erase(ctx, id, by)
}

func (s *site) many() bulk.Ports {
	return bulk.Ports{
		Documents: documents{s}, Reviews: manyReviews{erasing{s}, reviews{s.desk().Service}}, Types: s.types, People: s.auth.ListUsers,
		Desk: s.desk().Service,
		Export: func(_ context.Context, ask doc.Export, _ func(string, string) string) (doc.File, func(context.Context, io.Writer) error, error) {
			s.mu.Lock()
			defer s.mu.Unlock()
			s.exported = append(s.exported, ask) // a browser asks for it
			return doc.File{Name: "documents.xlsx", Media: "application/octet-stream"}, func(_ context.Context, w io.Writer) error { _, err := io.WriteString(w, "a file"); return err }, nil
		},
	}
}

// What waits is handed on, approved where nothing is open, and read as another type, many at once.
func TestMany_OfWhatWaits(t *testing.T) {
	t.Parallel()
	s := openSite(t, true)
	b := openTab(t, openBrowser(t), s)
	b.signIn()
	b.size(1440, 900)
	tick := func() {
		t.Helper()
		b.open("/documents?state=review")
		b.do("tick two", chromedp.Click(chromedp.CSS(`tbody tr:nth-child(2) [data-tick]`)), chromedp.Click(chromedp.CSS(`tbody tr:nth-child(3) [data-tick]`)))
		b.until("the bar counts", `document.querySelector('[data-many-count]').textContent === '2 selected'`)
	}
	done := chromedp.WaitReady(chromedp.CSS(`html[data-started] [href="/documents"].primary`))
	tick()
	b.do("hand on", chromedp.Click(chromedp.CSS(`[formaction="/many/to"]`)), chromedp.WaitReady(chromedp.CSS(`[action="/many/assign"] select`)))
	b.shot("many-assign")
	b.do("to anna", chromedp.Click(chromedp.CSS(`[action="/many/assign"] .primary`)), done)
	if said := eval[string](b, `document.querySelector('h1').textContent`); said != "2 documents assigned" {
		t.Errorf("handed on: %q", said)
	}
	tick()
	b.do("approve what is sure", chromedp.Click(chromedp.CSS(`[formaction="/many/approve"]`)), done)
	b.shot("many-approved")
	if refused := eval[int](b, `document.querySelectorAll('.plain-list li').length`); refused != 2 { // both have values in doubt
		t.Errorf("%d were refused", refused)
	}
	tick()
	b.do("another type", chromedp.Click(chromedp.CSS(`[formaction="/many/as"]`)), chromedp.WaitReady(chromedp.CSS(`[action="/many/read"] [value=contract]`)))
	b.shot("many-type")
	b.do("a contract", chromedp.Evaluate[chromedp.Void](`void (document.querySelector('[name=type]').value = 'contract')`), chromedp.Click(chromedp.CSS(`[action="/many/read"] .primary`)), done)
	s.mu.Lock()
	defer s.mu.Unlock()
	if n := len(s.retries); n != 2 {
		t.Errorf("%d were read again", n)
	}
}

// A list that somebody needs again is kept under a name, in three steps, and goes with one.
func TestViewsAreKept(t *testing.T) {
	t.Parallel()
	_, b := signedIn(t)
	b.open("/documents?state=review&order=amount")
	b.do("keep it", chromedp.Click(chromedp.CSS(`.kept summary`)), chromedp.SendKeys(chromedp.CSS(`.kept [name=name]`), "Largest first\r"))
	shown := `document.documentElement.dataset.started !== undefined && document.querySelector('.kept [aria-current]')?.textContent === 'Largest first'`
	b.until("it is in view", shown+` && document.querySelector('[name=state]').value === 'review'`)
	b.shot("views")
	b.open("/documents")
	b.do("open it again", chromedp.Click(chromedp.CSS(`.kept a`)))
	b.until("the same list", shown+` && document.querySelector('[name=state]').value === 'review' && document.querySelector('[name=order]').value === 'amount'`)
	b.do("remove it", chromedp.Click(chromedp.CSS(`.kept [action="/views/remove"] button`)))
	b.until("it is gone", `document.documentElement.dataset.started !== undefined && location.search === '' && !document.querySelector('.kept a')`)
}
