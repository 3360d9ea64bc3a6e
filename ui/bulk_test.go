package ui_test

import (
	"context"
	"io"
	"strconv"
	"testing"
	"time"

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

// retainedName is the name of a document that must not be erased.
const retainedName = "retained.pdf"

// partName is the name of a document whose pages are also in other documents.
const partName = "monday, pages 3-4.pdf"

func (s *site) many() bulk.Ports {
	return bulk.Ports{
		Documents: documents{s}, Reviews: manyReviews{erasing{s}, reviews{s.desk().Service}}, Types: s.types, People: s.auth.ListUsers,
		Desk: s.desk(),
		CheckErasure: func(_ context.Context, r doc.Record) error {
			if r.Name == retainedName {
				return doc.Errorf(doc.Conflict, "%s must be kept until %s", r.ID, "2036-12-31")
			}
			return nil
		},
		PreviewErasure: func(ctx context.Context, ids ...doc.ID) (doc.ErasurePreview, error) {
			r, err := documents{s}.Get(ctx, ids[0])
			if err != nil || r.Name != partName {
				return doc.ErasurePreview{}, err
			}
			return doc.ErasurePreview{SharesPagesWithHidden: 2, SharesPagesWith: []doc.RelatedDocument{
				{ID: "mail", Name: "scans.eml", Blocked: doc.Errorf(doc.Conflict, "%s must be kept until %s", "mail", "2036-12-31")},
				{ID: "batch", Name: "monday.pdf", OtherPages: 11, KeptPages: 9, RequestedBy: "user:ben"},
				{ID: "part", Name: "monday, page 3.pdf", Replaced: true},
			}}, nil
		},
		Export: func(_ context.Context, ask doc.Export, _ func(string, string) string) (doc.File, func(context.Context, io.Writer) error, error) {
			s.mu.Lock()
			defer s.mu.Unlock()
			s.exported = append(s.exported, ask) // a browser asks for it
			return doc.File{Name: "documents.xlsx", Media: "application/octet-stream"}, func(_ context.Context, w io.Writer) error { _, err := io.WriteString(w, "a file"); return err }, nil
		},
	}
}

// bulkAction presses a button of the bar of bulk actions.
func (b *tab) bulkAction(path string) {
	b.t.Helper()
	b.do("press "+path, chromedp.Click(chromedp.CSS(`[formaction="`+path+`"]`)))
}

// confirmBulkAction submits the dialog of a bulk action.
func (b *tab) confirmBulkAction() {
	b.t.Helper()
	b.do("confirm", chromedp.Click(chromedp.CSS(`dialog[open] [data-bulk-prompt] button`)))
}

// untilBulkOutcome waits until the list reports the outcome of a bulk action with the given heading.
func (b *tab) untilBulkOutcome(heading string) {
	b.t.Helper()
	b.until(heading, `document.querySelector('[data-many-outcome]:not([hidden]) h2')?.textContent === `+strconv.Quote(heading))
}

// Bulk actions prompt and report without leaving the list, and documents that were refused stay selected.
func TestBulkActionsWorkInPlace(t *testing.T) {
	t.Parallel()
	s, b := signedIn(t)
	b.size(1440, 900)
	b.open("/documents?state=review")
	b.do("mark this page", chromedp.Evaluate[chromedp.Void](`void (window.same = true)`))
	const twoSelected = `document.querySelector('[data-many-count]').textContent === '2 selected'`
	tick := func() {
		t.Helper()
		b.do("tick two", chromedp.Evaluate[chromedp.Void](`[...document.querySelectorAll('[data-tick]')].slice(1, 3).forEach((box) => box.click())`))
		b.until("the bar counts", twoSelected)
	}
	tick()
	b.bulkAction("/many/to")
	b.until("the dialog asks for the assignee", `document.activeElement.matches('dialog[open] [name=to]')`)
	b.shot("many-assign")
	b.confirmBulkAction()
	b.untilBulkOutcome("2 documents assigned")

	tick()
	b.bulkAction("/many/mark")
	b.do("type a tag", chromedp.SendKeys(chromedp.CSS(`dialog[open] [name=tag]`), "rent\r"))
	b.until("the rows show the tag", `document.querySelectorAll('.rows .tags').length === 2 && !document.querySelector('dialog[open]')`)

	tick()
	b.bulkAction("/many/approve")
	b.untilBulkOutcome("0 documents approved") // both have unverified values
	b.until("both are named and stay selected", `document.querySelectorAll('[data-refused]').length === 2 && `+twoSelected)
	b.shot("many-approved")

	b.bulkAction("/many/as")
	b.do("choose a type", chromedp.SetValue(chromedp.CSS(`dialog[open] [name=type]`), "contract"))
	b.confirmBulkAction()
	b.untilBulkOutcome("2 documents are being reprocessed")
	if !eval[bool](b, `window.same === true`) {
		t.Error("a bulk action left the page")
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.retries) != 2 || s.retries[0].Type != "contract" {
		t.Errorf("reprocessed with %+v, want two contracts", s.retries)
	}
}

// The prompt for erasing names the documents that must be retained, and does not offer to erase them.
func TestErasePromptNamesRetainedDocuments(t *testing.T) {
	t.Parallel()
	s, b := signedIn(t)
	s.mu.Lock()
	id := s.put(retainedName, doc.StateDone, nil, nil, time.Now().UTC())
	s.mu.Unlock()
	b.open("/documents?q=" + retainedName)
	b.do("tick it", chromedp.Click(chromedp.CSS(`[data-tick]`)))
	b.bulkAction("/many/ask")
	b.until("the dialog refuses", `document.querySelector('dialog[open] [data-refused="`+string(id)+`"]')?.textContent.includes('retained.pdf must be') &&
		!document.querySelector('dialog[open] :is(button, [name=id])')`)
	b.do("cancel", chromedp.Click(chromedp.CSS(`dialog[open] [data-cancel]`)))
	b.until("the list is as before", `!document.querySelector('dialog[open]') && location.search !== ''`)
}

// The prompt for erasing offers the other documents with the same pages, and selects none of them by itself.
func TestErasePromptOffersRelatedDocuments(t *testing.T) {
	t.Parallel()
	s, b := signedIn(t)
	s.mu.Lock()
	id := s.put(partName, doc.StateDone, nil, nil, time.Now().UTC())
	s.mu.Unlock()
	b.open("/documents?q=monday")
	b.tick(id)
	b.bulkAction("/many/ask")
	const submitted = `new FormData(document.querySelector('dialog[open] form')).getAll('id').join()`
	b.until("only the document is selected", `document.querySelector('dialog[open] [data-shared]') && `+submitted+` === '`+string(id)+`'`)
	b.do("select the batch", chromedp.Click(chromedp.CSS(`dialog[open] [data-shared] label`)))
	b.until("the batch is selected too", submitted+` === '`+string(id)+`,batch'`)
	b.until("both counts are shown", `/9 pages that remain.*2 pages that would be lost/s.test(document.querySelector('[data-shared]').textContent)`)
	b.shot("many-erase-related")
	if unnamed := b.unnamed(); len(unnamed) > 0 {
		t.Errorf("controls without a name: %v", unnamed)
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
