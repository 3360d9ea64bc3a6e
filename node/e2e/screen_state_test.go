package e2e_test

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

// These tests compare what the pages say with what the node stores. The cases of a test share a node.

func TestScreen_Drafts(t *testing.T) {
	t.Parallel()
	c := openReviewScreen(t, "admin")
	c.checkCancelledEntries()
	c.checkOutdatedDraft()
	c.checkTypedIdentifier()
}

func TestScreen_Decisions(t *testing.T) {
	t.Parallel()
	c := openReviewScreen(t, "admin")
	c.checkReopening()
	c.checkSaveIndicator()
	c.checkOverrulingWithCorrection()
}

func TestScreen_SettingsForms(t *testing.T) {
	t.Parallel()
	c := openReviewScreen(t, "admin")
	c.site.finish(testInvoice{number: "C-100"})
	c.checkLeavingForms()
	c.checkRetentionDialog()
}

// expectPrompts checks how often pages have asked before they were left, since the last call.
func (c reviewScreen) expectPrompts(when string, want int) {
	c.t.Helper()
	if got := browser.Prompts(c.ctx); got != want {
		c.t.Errorf("%s: the page has asked %d times before it was left, want %d", when, got, want)
	}
}

func (c reviewScreen) openPage(path string) {
	c.t.Helper()
	c.do("open "+path, browser.Navigate(c.site.url+path), chromedp.WaitReady(chromedp.CSS(`[data-started]`)))
}

// edit opens a finished document and chooses Edit values.
func (c reviewScreen) edit(id doc.ID) {
	c.t.Helper()
	c.openPage("/documents/" + string(id))
	c.click(`[data-edit]`)
	c.settle()
}

// saveBuyer changes only the buyer of the open document, saves it, and returns the stored result.
func (c reviewScreen) saveBuyer(id doc.ID, name string) *doc.Result {
	c.t.Helper()
	c.enter("buyer_city", name)
	c.click(`[data-approve]`)
	c.expect("the finished document is shown", `document.querySelector('[data-edit]')`)
	return c.stored(id, "the buyer is stored", func(r doc.Record) bool { return slices.Contains(r.Result.Values("buyer_city"), name) }).Result
}

func (c reviewScreen) checkCancelledEntries() {
	id := c.site.finish(testInvoice{number: "C-100", net: 110}).ID
	c.edit(id)
	c.enter("invoice_number", "C-999")
	c.click(`[data-cancel]`)
	c.expect("the finished document is shown", `document.querySelector('[data-edit]')`)
	c.edit(id)
	if got := c.saveBuyer(id, "Kassel").Facts().Number; got != "C-100" {
		c.t.Errorf("after cancelling, the stored number is %s", got)
	}
	c.expectPrompts("cancelling and saving", 0)

	c.edit(id)
	c.enter("invoice_number", "C-998")
	c.edit(id)
	c.expectPrompts("leaving an entry", 1)
	c.shows(`[data-draft]`, "Invoice number")
	c.click(`[data-discard-draft]`)
	c.expect("the stored number is shown", `document.querySelector('[data-item=invoice_number] [data-entry]').value === 'C-100'`)
	c.settle()
	if got := c.saveBuyer(id, "Kiel").Facts().Number; got != "C-100" {
		c.t.Errorf("after discarding the draft, the stored number is %s", got)
	}
}

func (c reviewScreen) checkOutdatedDraft() {
	id := c.site.finish(testInvoice{number: "D-100", net: 120}).ID
	_, err := c.site.admin.Reopen(c.t.Context(), id, 0)
	c.site.check(err)
	c.open("/review/", id)
	c.enter("due_date", "2031-03-17")
	c.click(`[data-skip]`)
	c.expect("the draft is shown again, or the queue has ended", `document.querySelector('[data-draft]:not([hidden]), [data-queue]')`)
	c.expectPrompts("choosing Later", 0)
	c.openPage("/documents")
	browser.Prompts(c.ctx)
	_, err = c.site.admin.Review(c.t.Context(), id, doc.Correction{Approve: true, Fields: map[string]*string{"due_date": new("2032-04-18")}})
	c.site.check(err)

	c.edit(id)
	c.shows(`[data-draft-conflict][open] h2`, "A program with an API key has changed")
	c.shows(`[data-draft-conflict][open] td:nth-of-type(1)`, "2032")
	c.shows(`[data-draft-conflict][open] td:nth-of-type(2)`, "2031")
	c.click(`[data-draft-conflict] [value=discard]`)
	if got := c.saveBuyer(id, "Kassel").Values("due_date"); !slices.Equal(got, []string{"2032-04-18"}) {
		c.t.Errorf("the stored due date is %v, want the colleague's", got)
	}
}

func (c reviewScreen) checkReopening() {
	id := c.site.finish(testInvoice{number: "E-100", net: 130}).ID
	c.edit(id)
	c.saveBuyer(id, "Kassel")
	expect := func(step string, state doc.State, city string) {
		c.t.Helper()
		c.expect("after "+step+", the page shows "+string(state), fmt.Sprintf(`document.querySelector('[data-status]')?.dataset.state === %q`, state))
		if r := c.site.processed(id); r.State != state || !slices.Equal(r.Result.Values("buyer_city"), []string{city}) {
			c.t.Fatalf("after %s, the document is %s with %v", step, r.State, r.Result.Values("buyer_city"))
		}
	}
	approve := func() {
		c.settle()
		c.click(`[data-approve]`)
		expect("the approval", doc.StateDone, "Kassel")
	}
	c.click(`[data-more] summary`)
	c.click(`[data-more] [value=reopen]`)
	expect("reopening", doc.StateReview, "Kassel")
	approve()

	c.site.must(c.site.key("admin", ""), "POST", documentPath(id)+"/reject", `{"reason":"other"}`)
	c.openPage("/documents/" + string(id))
	c.click(`.desk-foot > [value=reopen]`)
	expect("reopening the rejected document", doc.StateReview, "Kassel")
	approve()

	c.edit(id)
	c.saveBuyer(id, "Kiel")
	c.click(`[data-more] summary`)
	c.click(`[data-more] [name=undo]`)
	c.shows(`[data-panel]`, "Kassel")
	expect("the undo", doc.StateDone, "Kassel")

	c.openPage("/documents")
	c.click(fmt.Sprintf(`[data-tick][value=%q]`, id))
	c.click(`[formaction="/many/reopen"]`)
	c.shows(`[data-many-outcome]`, "1 document reopened")
	c.open("/documents/", id)
	expect("reopening in the list", doc.StateReview, "Kassel")
	approve()
	c.expectPrompts("reopening", 0)
}

func (c reviewScreen) checkTypedIdentifier() {
	id := c.site.finish(testInvoice{number: "F-100", net: 140}).ID
	for _, typed := range []string{"DF 2026 118", "DF 2026118"} { // the second equals the stored value
		c.edit(id)
		c.enter("invoice_number", typed)
		shown := eval[string](c.tab, `document.querySelector('[data-item=invoice_number] [data-understood]').innerText`)
		if stored := c.saveBuyer(id, "Kassel "+typed).Facts().Number; shown != "Stored as "+stored {
			c.t.Errorf("for %q, the screen says %q, and %q is stored", typed, shown, stored)
		}
	}
}

func (c reviewScreen) checkSaveIndicator() {
	id := c.site.finish(testInvoice{number: "G-100", net: 150}).ID
	before, err := c.site.admin.Reopen(c.t.Context(), id, 0)
	c.site.check(err)
	c.open("/review/", id)
	c.shows(`[data-saved]`, "All saved")
	c.enter("invoice_number", "###")
	c.shows(`[data-saved]`, "Draft, not saved")
	c.click(`[data-approve]`)
	c.shows(`[data-not-saved][open]`, "was not saved")
	c.shows(`[data-saved]`, "1 document not saved")
	if r := c.site.processed(id); r.Revision != before.Revision {
		c.t.Errorf("the refused approval has created revision %d", r.Revision)
	}
	c.click(`[data-not-saved] button`)
	c.shows(`[data-draft]`, "Invoice number")
	c.shows(`[data-saved]`, "1 document not saved")
	c.settle()
	c.click(`[data-discard-draft]`)
	c.shows(`[data-saved]`, "All saved")
	c.expect("the stored number is shown", `document.querySelector('[data-item=invoice_number] [data-entry]').value === 'G-100'`)
}

func (c reviewScreen) checkLeavingForms() {
	const tick = `#two [name=two]`
	leave := func(when string, prompts int, isStored bool) {
		c.t.Helper()
		c.openPage("/retention")
		c.expectPrompts(when, prompts)
		status, err := c.site.admin.Retention(c.t.Context())
		if isShown := eval[bool](c.tab, `document.querySelector('`+tick+`').checked`); err != nil || status.Two != isStored || isShown != isStored {
			c.t.Errorf("%s: the page shows %t, and %t is stored: %v", when, isShown, status.Two, err)
		}
	}
	leave("an unchanged page", 0, false)
	c.click(tick)
	leave("a changed form", 1, false)
	c.click(tick)
	c.click(tick)
	leave("a reverted change", 0, false)
	c.do("search", chromedp.SendKeys(chromedp.CSS(`#holds [name=q]`), "C-100"))
	leave("a search", 0, false)
	c.click(`.button[href="#period"]`)
	c.do("enter a period", chromedp.SendKeys(chromedp.CSS(`#period [name=years]`), "7"))
	c.click(`#period .form-acts [data-close-dialog]`)
	c.expect("cancelling has discarded the period", `document.querySelector('#period [name=years]').value === ''`)
	leave("a cancelled dialog", 0, false)
	c.click(tick)
	c.click(`#two button`)
	leave("a submitted form", 0, true)
}

func (c reviewScreen) checkRetentionDialog() {
	s, admin := c.site, c.site.key("admin", "")
	expectRules := func(want ...doc.RetentionRule) []doc.RetentionForecast {
		c.t.Helper()
		status, err := s.admin.Retention(c.t.Context())
		if err != nil || !slices.Equal(status.Rules, want) {
			c.t.Fatalf("the stored rules are %+v, %v; want %+v", status.Rules, err, want)
		}
		return status.Outlook
	}
	enter := func(name, value string) {
		c.do("enter "+name, chromedp.Evaluate[chromedp.Void](`void ((e) => { e.focus(); e.select(); })(document.querySelector('#period [name=`+name+`]'))`), chromedp.KeyEvent(value))
	}
	const save = `dialog[open] .primary`
	c.openPage("/retention")
	c.click(`.button[href="#period"]`)
	c.click(`#period [name=erase]`)
	c.click(save)
	c.shows(`#period[open] [role=alert]`, "automatic erasure needs a period")
	expectRules()
	s.await("the audit log has the refusal", func() bool {
		events, _, err := s.admin.AuditEvents(c.t.Context(), url.Values{"action": {"keeping.set"}})
		isChange := func(e doc.AuditEvent) bool { return e.Detail == "two" }
		return err == nil && len(slices.DeleteFunc(events, isChange)) > 0 && events[0].Status >= 400
	})

	invoices := doc.RetentionRule{Type: "invoice", Years: 10, Erase: true}
	s.must(admin, "PUT", "/api/v1/retention", `{"rules":[{"type":"invoice","years":10,"erase":true}]}`)
	c.openPage("/retention")
	c.click(`[data-period-of=invoice]`)
	c.expect("the dialog shows the rule", `((f) => f.type.value === 'invoice' && f.years.value === '10' && f.erase.checked)(document.querySelector('[data-period]').elements)`)
	c.shot("retention-rule")
	enter("years", "12")
	c.click(save)
	c.shows(`.plain-table`, "12 years")
	invoices.Years = 12
	expectRules(invoices)

	s.must(admin, "PUT", "/api/v1/retention", `{"rules":[{"type":"invoice","days":7,"erase":true}]}`)
	invoices.Years, invoices.Days = 0, 7
	c.openPage("/retention")
	c.click(`.button[href="#period"]`)
	enter("days", "3")
	c.click(`#period [name=erase]`)
	c.click(save)
	c.shows(`#change[open] [data-erased-count]`, "0 documents") // the invoices have their own rule
	c.expect("the page has started", `document.querySelector('[data-started]')`)
	c.click(save)
	c.shows(`[data-next-erasure="*"]`, "No stored document")
	next := expectRules(doc.RetentionRule{Type: "*", Days: 3, Erase: true}, invoices)[1].ErasedAt
	c.expect("the page shows the next erasure", fmt.Sprintf(`Date.parse(document.querySelector('[data-next-erasure=invoice] time').dateTime) / 1000 >> 0 === %d`, next.Unix()))
	for days, isErased := range map[int]bool{-1: false, 0: true} {
		c.openPage("/retention/preview?at=" + next.UTC().AddDate(0, 0, days).Format("2006-01-02"))
		if count := eval[string](c.tab, `document.querySelector('[data-erased-count]').dataset.erasedCount`); (count != "0") != isErased {
			c.t.Errorf("%d days from the next erasure, the preview has %s documents", days, count)
		}
	}
	browser.Prompts(c.ctx)
}

func (c reviewScreen) checkOverrulingWithCorrection() {
	s, admin := c.site, c.site.key("admin", "")
	const rules = `"rules":[{"check":"invoice_number == \"H-1\"","message":"The number is unknown."}]`
	s.must(admin, "PUT", "/api/v1/types/invoice", strings.Replace(s.must(admin, "GET", "/api/v1/types/invoice", ""), `"rules":[]`, rules, 1))
	id := s.uploadWaiting(testInvoice{number: "H-100", net: 160}, doc.ReasonRuleFailed).ID
	c.open("/documents/", id)
	c.enter("invoice_number", "H-200")
	c.do("enter a reason", chromedp.SendKeys(chromedp.CSS(`[data-overrule]`), "Agreed by phone"))
	c.open("/documents/", id)
	c.expect("the draft has the reason", `document.querySelector('[data-overrule]').value === 'Agreed by phone'`)
	c.click(`[data-approve]`)
	c.expect("the history has the reason", `document.querySelector('[data-edit]') && document.body.textContent.includes('Agreed by phone')`)
	r := c.stored(id, "the invoice is done", isDone)
	if o := r.Overrulings(); r.Result.Facts().Number != "H-200" || len(o) != 1 || o[0].Reason != "Agreed by phone" {
		c.t.Errorf("stored are the number %s and the overrulings %+v", r.Result.Facts().Number, o)
	}
}
