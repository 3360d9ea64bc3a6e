package ui_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

// putForms adds a type and n waiting forms, the newest first. The print of the sample invoice stands in for their entries.
func (s *site) putForms(n int) (ids []doc.ID) {
	s.t.Helper()
	slip := doc.Type{Name: "slip", Title: "Slip", Fields: []doc.FieldSpec{
		{Name: "place", Type: doc.Text}, {Name: "count", Type: doc.Number}, {Name: "weight", Type: doc.Number, Optional: true},
		{Name: "loads", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "crates", Type: doc.Number}}},
	}}
	if err := s.types.Put(s.t.Context(), slip, "user:anna"); err != nil {
		s.t.Fatal(err)
	}
	slip, err := s.types.Get(s.t.Context(), slip.Name)
	if err != nil {
		s.t.Fatal(err)
	}
	entry := func(name, value string, y int, failed ...string) doc.Field {
		return doc.Field{
			Name: name, Type: doc.Number, Value: value, Source: doc.FromOCR, Page: 1, Box: &doc.Box{280, y, 380, y + 23},
			Handwritten: value != "", FailedChecks: failed,
		}
	}
	pages := load(s.t, "invoice").Pages
	s.mu.Lock()
	defer s.mu.Unlock()
	for i := range n {
		place := entry("place", "Norwich", 332)
		place.Type, place.Accepted = doc.Text, true
		result := &doc.Result{Type: slip.Name, TypeRevision: slip.Revision(), TypeConfidence: 1, Pages: len(pages), Fields: []doc.Field{
			place, entry("count", "718570", 392, doc.CheckNotStruck), entry("weight", "", 482, doc.CheckEntryRead),
			{Name: "loads", Type: doc.Table, Handwritten: true, Rows: [][]doc.Field{{entry("crates", "3", 542)}}},
		}}
		id := s.put(fmt.Sprintf("slip-%d.jpg", i), doc.StateReview, nil, result, time.Now().UTC().Add(-time.Duration(i)*time.Minute))
		s.pages[id], ids = pages, append(ids, id)
	}
	return ids
}

func TestHandwriting_ReviewShowsEachEntryBesideItsInput(t *testing.T) {
	t.Parallel()
	browser.Find(t)
	s := openSite(t, true)
	id := s.putForms(1)[0]
	c := &clerk{tab: openTab(t, s)}
	c.enter()
	c.size(1440, 900)
	c.open("/documents/" + string(id))
	c.until("each value has its image, and handwriting its mark", `[...document.querySelectorAll('[data-item]')].map((row) =>
		[row.dataset.item, row.querySelector('.crop image').checkVisibility(), row.querySelectorAll('.handwritten').length]).join(' ')
		=== 'count,true,1 weight,true,0 place,true,1'`)
	c.until("the image has room for a correction beside and below the number", `(({ x, y, width, height }) =>
		x + width >= 380 + 3 * 23 && y + height >= 415 + 23)(document.querySelector('[data-item=count] .crop').viewBox.baseVal)`)
	c.until("the doubts are explained", `/struck out.*could not read it/s.test(document.querySelector('.checks').innerText)`)
	c.settle()
	c.key("correct the struck-out number", "570\r")
	c.key("enter the optional value that OCR could not read", "12\r")
	c.key("open the table", kb.F4)
	c.until("the focused cell has its image", `document.querySelector('.cell-images .lit page-crop').isDrawn`)
	c.key("close the table", kb.F4)
	c.key("confirm the table, and approve", "\r\r")
	c.until("the finished document marks its handwriting", `!document.querySelector('[data-desk]') && document.querySelector('.value-row .handwritten')`)
	s.mu.Lock()
	defer s.mu.Unlock()
	if got := s.last(id).Result; got.Field("count").Value != "570" || got.Field("weight").Value != "12" {
		t.Errorf("the fields are %+v", got.Fields)
	}
}

func TestHandwriting_GridTicksNoDoubtUnseen(t *testing.T) {
	t.Parallel()
	browser.Find(t)
	s := openSite(t, true)
	ids := s.putForms(25)
	s.mu.Lock()
	s.images[ids[1]] = []string{"README.md"} // not an image
	s.last(ids[0]).Result.PageAccount = []doc.PageEntry{{Page: 1, Role: doc.PageSeparator}, {Page: 2, Role: doc.PageContent}}
	s.mu.Unlock()
	c := &clerk{tab: openTab(t, s)}
	c.enter()
	c.size(1440, 1200)
	c.open("/types/slip")
	const rows = `[...document.querySelectorAll('[data-document]')]`
	c.until("the first row has its images, and the second says that they failed",
		`[...`+rows+`[0].querySelectorAll('page-crop')].filter((crop) => crop.isDrawn).length === 4 && `+rows+`[1].innerText.includes('could not be loaded')`)
	if n := eval[int](c.tab, `performance.getEntriesByType('resource').filter((r) => r.name.endsWith('.jpg')).length`); n > 10 {
		t.Errorf("%d page images were requested, want only one for each row near the viewport", n)
	}
	c.do("select the table of the first row", chromedp.Focus(chromedp.CSS(`[data-document] td[data-name=loads]`)))
	c.until("the pane skips the separator sheet", `document.querySelector('.grid-view image').getAttribute('href').endsWith('/2.jpg')`)

	left, right := strings.Repeat(kb.ArrowLeft, 2), strings.Repeat(kb.ArrowRight, 2)
	c.key("select one doubt of the first row, and both of the second, whose images are missing", kb.ArrowLeft+kb.PageDown+kb.ArrowLeft)
	c.key("select both doubts of the third row", kb.PageDown+right)
	const ticked = rows + `.flatMap((row, i) => (row.querySelector(':checked') ? [i] : [])).join()`
	c.until("only the third row is ticked", ticked+` === '2'`)
	c.key("select the remaining doubt of the first row", kb.PageUp+kb.PageUp+left)
	c.until("the first row is ticked too", ticked+` === '0,2'`)
	c.key("correct the struck-out number", "570\r")
	c.until("the corrected row is ticked again, and still has the unread entry",
		rows+`[0].querySelector('[data-name=count] data').value === '570' && `+rows+`[0].innerText.includes('could not be read') && `+ticked+` === '0,2'`)
}
