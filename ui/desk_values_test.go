package ui_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/recto-edge/recto/node/doc"
)

// entry is the value of a field on the desk.
func entry(field string) string {
	return fmt.Sprintf(`document.querySelector('[data-item=%s] [data-entry]')`, field)
}

// A sum that does not add up says with which figures. A click on one leads to it, and the sum is gone when it holds.
func TestReview_SaysTheSum(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t, func(r *doc.Result, _ []doc.Page) {
		r.Fields = slices.DeleteFunc(slices.Clone(r.Fields), func(f doc.Field) bool { return f.Name == "due_total" })
		f := r.Field("gross_total")
		f.Value, f.Accepted, f.FailedChecks = "154.59", false, []string{"sum"}
	})
	shown := `[...document.querySelectorAll('[data-sum-check]')].filter((s) => s.checkVisibility())`
	c.until("the figures are there", `(() => { const all = `+shown+`; return all.length === 1 && ['129.00', '24.51', '153.51', '154.59'].every((n) => all[0].textContent.includes(n)); })()`)
	c.until("the total says why", `document.querySelector('[data-item=gross_total] [data-failed]').checkVisibility()`)
	c.shot("sum")
	c.do("click the tax", chromedp.Click(chromedp.CSS(`[data-sum-check]:not([hidden]) [data-to=tax_total]`)))
	c.until("it has the focus, and is selected", `document.activeElement === `+entry("tax_total")+` && getSelection().toString() === '24.51'`)
	c.do("back to the total", chromedp.Click(chromedp.CSS(`[data-sum-check]:not([hidden]) [data-to=gross_total]`)))
	c.until("it has the focus", `document.activeElement === `+entry("gross_total"))
	c.key("type over it", "153.51")
	c.until("nothing is wrong any more", shown+`.length === 0 && !document.querySelector('[data-item=gross_total] [data-failed]')?.checkVisibility()`)
}

// A value that is neither verified nor required is marked in its group, also after the document's approval.
func TestReview_UnverifiedValueIsMarked(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t)
	const marked = `[...document.querySelectorAll('.sures [data-unverified]')].map((row) => row.dataset.item)`
	c.until("only that value is marked", marked+`.join() === 'buyer_vat_id'`)
	c.shot("unverified")
	first := c.current()
	c.approve(first)
	c.until("it is saved", saved)
	rec, err := records{documents{s}}.Get(t.Context(), first)
	if f := rec.Result.Field("buyer_vat_id"); err != nil || f.Accepted || f.Passed || f.Confidence == 1 {
		t.Errorf("%v: approved with the document, it is %+v", err, f)
	}
	c.open("/review/" + string(first))
	c.until("it is still marked", marked+`.includes('buyer_vat_id')`)
}

// A click into a value selects it, so that typing replaces it. A date is taken without the time beside it.
func TestReview_ClicksIntoValues(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t, func(_ *doc.Result, pages []doc.Page) {
		for i, w := range pages[0].Words {
			if w.Text == "TW-2025-00342" {
				pages[0].Words[i].Text = "10-Mar-18/22:23"
			}
		}
	})
	c.do("click into the buyer", chromedp.Click(chromedp.CSS(`[data-item=buyer_name] [data-entry]`)))
	c.key("type", "Toulouse")
	c.until("that replaced it", entry("buyer_name")+`.value === 'Toulouse'`)
	c.do("to the date", chromedp.Click(chromedp.CSS(`[data-item=invoice_date] [data-entry]`)))
	c.word("10-Mar-18/22:23")
	c.until("the day is taken", `/March 10, 2018|10 March 2018/.test(document.querySelector('[data-item=invoice_date] [data-understood]').textContent)`)
}

// "This is a …": the type is chosen on the page, which shows the document as that at once.
func TestReview_ChooseTheType(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t, func(r *doc.Result, _ []doc.Page) {
		r.SetWarnings([]doc.Warning{doc.NewWarning(doc.WarnTypeUncertain, "invoice", 60.0), doc.NewWarning(doc.WarnInvisibleWords, 280).OnPage(1)})
	})
	first := c.current()
	c.until("it says so, and no more", `document.querySelector('#type-doubt') && document.querySelectorAll('[data-panel] > .notice.warn:not([hidden])').length === 1 && document.querySelector('.about').textContent.includes('280')`)
	c.shot("type-in-doubt")
	c.do("choose", chromedp.Focus(chromedp.CSS(`#desk-type`)), chromedp.SetValue(chromedp.CSS(`#desk-type`), "receipt"))
	c.key("that is it", "\r")
	c.until("it is a receipt", `document.querySelector('#desk-type')?.value === 'receipt' && !document.querySelector('#type-doubt') && !document.querySelector('.waits')`)
	if rec, err := (records{documents{s}}).Get(t.Context(), first); err != nil || rec.Result.Type != "receipt" || c.current() != first {
		t.Errorf("%v: %s", err, rec.Result.Type)
	}
}

// The list of keys on the desk has the desk's own.
func TestReview_KeysOfItsOwn(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t)
	c.do("help", chromedp.Click(chromedp.CSS(`.desk [data-shortcuts]`)))
	c.until("it lists them", `document.querySelector('[data-shortcuts-dialog]').open && ['F2', 'F4', 'F8', 'Ctrl'].every((key) => [...document.querySelectorAll('.keys kbd')].some((k) => k.textContent === key))`)
	c.shot("desk-keys")
}

// Keys work while the pictures of a fresh document are still being drawn.
func TestReview_KeysBeforePictures(t *testing.T) {
	t.Parallel()
	s := openSite(t, true)
	s.mu.Lock()
	s.drawing = make(chan struct{})
	sample := load(t, "invoice")
	sample.Result.Pages = 5
	id := s.put("long.pdf", doc.StateReview, nil, &sample.Result, time.Now().UTC().Add(-900*24*time.Hour))
	s.pages[id], s.images[id] = sample.Pages, []string{"invoice-1.jpg", "invoice-2.jpg", "invoice-2.jpg", "invoice-2.jpg", "invoice-2.jpg"}
	s.mu.Unlock()
	c := &clerk{tab: openTab(t, s)}
	c.size(1440, 900)
	c.signIn()
	c.start()
	c.until("the document is there", fmt.Sprintf(`document.querySelector('[data-desk]')?.dataset.doc === %q && document.documentElement.dataset.started !== undefined`, id))
	c.settle()
	c.key("right", "\r")
	c.until("on to the next value, without a picture", `document.activeElement.closest('[data-item]')?.dataset.item === 'iban' && !document.querySelector('.sheet img').naturalWidth`)
	s.mu.Lock()
	close(s.drawing)
	s.drawing = nil
	s.mu.Unlock()
	c.until("then the pictures come", `[...document.querySelectorAll('.sheet img')].every((img) => img.naturalWidth > 0)`)
}

// While the node is away the page says why it stays, and counts each document once, however often somebody presses.
func TestReview_AwayIsSaid(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t)
	c.until("two are ready", fmt.Sprintf(`performance.getEntriesByType('resource').some((r) => r.name.endsWith('/pages/2.jpg') && !r.name.includes(%q))`, c.current()))
	total := eval[int](c.tab, `Number(document.querySelector('[data-desk]').dataset.left)`)
	c.do("the line is cut", chromedp.Evaluate[chromedp.Void](`void (() => { const ask = window.fetch; window.cut = true; window.fetch = (to, how) => (window.cut ? Promise.reject(new TypeError('cut')) : ask(to, how)); })()`))
	worked := map[doc.ID]bool{}
	for range 3 {
		c.until("an undecided document is shown", `document.querySelector('[data-desk]:not([data-decided-now])') !== null`)
		c.settle()
		worked[c.current()] = true
		c.do("approve, five times in a hurry", chromedp.Evaluate[chromedp.Void](`void (() => {
			for (let i = 0; i < 5; i++) document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', ctrlKey: true, bubbles: true, cancelable: true }));
		})()`))
	}
	c.until("it says why it stays, and what is not sent", `document.querySelector('[data-ask]').textContent.startsWith('Recto is not responding') && document.querySelector('[data-saved]').textContent.startsWith('3 changes not saved')`)
	c.shot("away")
	c.do("the line is back", chromedp.Evaluate[chromedp.Void](`void (window.cut = false)`))
	c.until("it goes on", fmt.Sprintf(`document.querySelector('[data-desk]:not(.waits)') && document.querySelector('[data-saved]').textContent === 'All saved' && document.querySelector('[data-left-count]').textContent === '%d to go'`, total-3))
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, d := range s.deeds {
		if strings.HasPrefix(d.Action, "document.") && d.Status >= 400 {
			t.Errorf("refused: %+v", d)
		}
	}
	if len(worked) != 3 {
		t.Errorf("%d documents were shown, want 3", len(worked))
	}
}

// A row that was deleted by mistake comes back with Ctrl+Z, and a new row gets the focus.
func TestReview_RowsComeBack(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t)
	rows := `[...document.querySelectorAll('[data-dock=line_items] tbody tr')].map((r) => [...r.querySelectorAll('[data-entry]')].map((e) => e.value).join()).join(';')`
	c.do("to the table", chromedp.Focus(chromedp.CSS(`[data-table=line_items]`)))
	c.key("open it", kb.F4)
	c.until("its first cell has the focus", `document.activeElement.closest('[data-cell]') !== null`)
	before := eval[string](c.tab, rows)
	c.key("remove a row", kb.Delete, chromedp.KeyModifiers(chromedp.ModifierCtrl))
	c.key("type", "x")
	c.until("changed", rows+` !== `+fmt.Sprintf("%q", before))
	c.key("undo typing", "z", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	c.key("undo removing", "z", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	c.until("all is there again, and nothing counts as changed", rows+` === `+fmt.Sprintf("%q", before)+` && !document.querySelector('[data-table=line_items]').matches('.changed')`)
	c.do("a new row", chromedp.Click(chromedp.CSS(`[data-dock=line_items] [data-add-row]`)))
	c.until("has the focus", `document.activeElement.closest('tr') === document.querySelector('[data-dock=line_items] tbody tr:last-child')`)
}

// What a person goes through, and what they put off, stays the same after undo.
func TestReview_UndoKeepsTheWay(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t)
	c.open("/review?type=invoice")
	c.do("only invoices", chromedp.Click(chromedp.CSS(`.inbox-start button`)))
	c.until("one is there", `document.querySelector('[data-desk]')?.dataset.filter === 'type=invoice' && document.documentElement.dataset.started !== undefined`)
	c.settle()
	put := c.current()
	c.do("later", chromedp.Click(chromedp.CSS(`[data-skip]`)))
	c.nextAfter(put)
	c.settle()
	first := c.current()
	c.approve(first)
	c.until("it is saved", saved)
	c.settle()
	c.key("undo", "z", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	c.until("the document is there again, on the same way", fmt.Sprintf(`document.documentElement.dataset.started !== undefined && document.querySelector('[data-desk]')?.dataset.doc === %q && document.querySelector('[data-desk]').dataset.filter === 'type=invoice'`, first))
	for range 2 {
		c.settle()
		now := c.current()
		c.approve(now)
		if c.current() == put {
			t.Fatal("what was put off comes before the others are done")
		}
	}
}

// The next document is ready with all of its pages.
func TestReview_NextPagesAreReady(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t)
	first := c.current()
	c.until("the second page of another document is there", fmt.Sprintf(`performance.getEntriesByType('resource').some((r) => r.name.endsWith('/pages/2.jpg') && !r.name.includes(%q))`, first))
	c.approve(first)
	c.until("it is shown at once", `[...document.querySelectorAll('.sheet img')].every((img) => img.src.startsWith('blob:') && img.naturalWidth > 0)`)
}

// A finished document that was changed by mistake is finished again after undo, with what it said before.
func TestReview_UndoOfAFinishedDocument(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t, func(r *doc.Result, _ []doc.Page) { // a document with a doubt would wait after the undo
		r.Fields = slices.DeleteFunc(slices.Clone(r.Fields), func(f doc.Field) bool { return len(f.FailedChecks) > 0 })
	})
	id := s.ids[invoiceName]
	c.open("/review/" + string(id))
	c.settle()
	c.do("to the buyer", chromedp.Click(chromedp.CSS(`[data-item=buyer_name] [data-entry]`)))
	c.key("type", "Rendsburg")
	c.approve(id)
	c.until("it is saved", saved)
	c.settle()
	c.key("undo", "z", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	c.until("it is there again", fmt.Sprintf(`document.documentElement.dataset.started !== undefined && document.querySelector('[data-desk]')?.dataset.doc === %q && %s.value === 'Fennimore Bakery Inc.'`, id, entry("buyer_name")))
	if rec, err := (records{documents{s}}).Get(t.Context(), id); err != nil || rec.State != doc.StateDone || rec.Review != nil {
		t.Errorf("%v: %s %+v", err, rec.State, rec.Review)
	}
}

// An amount due that is not printed follows the total on the screen, also after a reload, and is stored as shown.
func TestReview_AmountDueFollowsTheTotal(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t, func(r *doc.Result, _ []doc.Page) {
		r.Fields = slices.Clone(r.Fields)
		total, due := r.Field("gross_total"), r.Field("due_total")
		total.Value, total.Accepted, total.FailedChecks = "414.59", false, []string{"sum"}
		due.Value, due.Method, due.Source = "414.59", "derived", doc.FromText
	})
	enter := func(field, text string) {
		t.Helper()
		c.do("select "+field, chromedp.Evaluate[chromedp.Void](`void (`+entry(field)+`.focus(), `+entry(field)+`.select())`))
		c.key("type over it", text)
		c.until("the preview follows", previewed)
	}
	shows := func(amount string) string {
		return entry("due_total") + `.value.replace(',', '.') === '` + amount + `'`
	}
	approve := func(want string, source doc.Source, isQuestioned bool) {
		t.Helper()
		id := c.current()
		c.approve(id)
		c.until("it is saved", saved)
		rec, err := records{documents{s}}.Get(t.Context(), id)
		if err != nil {
			t.Fatal(err)
		}
		if rec.HasReason(doc.ReasonContradictedEntry) != isQuestioned || (rec.State == doc.StateDone) == isQuestioned {
			t.Errorf("the document is %s with %v", rec.State, rec.ReviewReasons)
		}
		if due := rec.Result.Field("due_total"); due.Value != want || due.Source != source {
			t.Errorf("the amount due is %s from %s, want %s from %s", due.Value, due.Source, want, source)
		}
		c.settle()
	}

	enter("gross_total", "150.00")
	c.until("the amount due follows", shows("150.00"))
	c.kept("150.00")
	c.open("/review/" + string(c.current()))
	c.until("it follows the restored total", shows("150.00"))
	c.settle()
	enter("gross_total", "153.51")
	c.until("it follows again, and all sums hold", shows("153.51")+` && !document.querySelector('[data-sum-check]:not([hidden])')`)
	approve("153.51", doc.FromText, false)

	enter("gross_total", "500.00")
	enter("due_total", "414.59")
	enter("gross_total", "600.00")
	c.until("a typed amount stays, and its sum fails", shows("414.59")+` && document.querySelector('[data-sum-check]:not([hidden]) [data-term=due_total]')`)
	approve("414.59", doc.FromPerson, true) // the total is on no page
}

// A reviewer adds a deduction from the calculation. A printed amount due that then differs is asked about.
func TestReview_DeductionIsEnteredFromTheCalculation(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t, func(r *doc.Result, _ []doc.Page) {
		r.Fields = slices.Clone(r.Fields)
		due := r.Field("due_total")
		due.Method, due.Source, due.Box = "label", doc.FromText, &doc.Box{10, 10, 60, 30}
		due.Value, r.Field("allowance_total").Value = "153.51", "6.00" // so that all sums hold
	})
	id := c.current()
	c.do("add a retention", chromedp.Evaluate[chromedp.Void](`void document.querySelector('.calculation [data-to=retention_total]').click()`))
	c.key("type its amount", "53.51")
	c.until("the sum fails", `!!document.querySelector('[data-sum-check]:not([hidden]) [data-term=retention_total]:not([hidden])')`)
	c.approve(id)
	c.until("the reviewer is notified", `document.body.innerText.includes('no longer add up')`)
	c.open("/review/" + string(id))
	c.until("the amount due is asked about, beside the calculation",
		`!!document.querySelector('[data-check][data-item=due_total]') && !!document.querySelector('.calculation [data-item=retention_total] [data-sign=−]')`)
	c.settle()
	c.do("select the amount due", chromedp.Evaluate[chromedp.Void](`void (`+entry("due_total")+`.focus(), `+entry("due_total")+`.select())`))
	c.key("type over it", "100.00")
	c.until("all sums hold", `!document.querySelector('[data-sum-check]:not([hidden])')`)
	c.approve(id)
	c.until("it is saved", saved)
	rec, err := records{documents{s}}.Get(t.Context(), id)
	if err != nil || rec.State != doc.StateDone || doc.JoinValues(rec.Result.Values("retention_total")) != "53.51" {
		t.Errorf("the document is %s: %v", rec.State, err)
	}
}

func TestReview_ChargeAfterTaxCountsTowardsTheTotal(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t, func(r *doc.Result, _ []doc.Page) {
		r.Fields = slices.Clone(r.Fields)
		r.Field("allowance_total").Value = "6.00" // so that the sum of the net total holds
	})
	enter := func(field, amount string) {
		c.do("select "+field, chromedp.Evaluate[chromedp.Void](
			`void (document.querySelector('[data-add-amount] [data-to=`+field+`]')?.click(), `+entry(field)+`.focus(), `+entry(field)+`.select())`))
		c.key("type its amount", amount)
	}
	const fails = `document.querySelector('[data-sum-check]:not([hidden]) [data-term=net_total]')`
	enter("gross_total", "173.51")
	c.until("the sum of the total fails", `!!`+fails)
	enter("charge_total", "20.00")
	c.until("the sums of the net total and the total hold", `!`+fails)
}
