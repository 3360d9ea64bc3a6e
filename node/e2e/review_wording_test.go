package e2e_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/result/booking"
)

func TestWordingScreen_OneKeyForEachInvoice(t *testing.T) {
	t.Parallel()
	c := openReviewScreen(t, "admin")
	s := c.site
	upload := func(n int, note string) doc.Record {
		return s.upload(fmt.Sprint(n, ".pdf"), harbourInvoice(n, "Invoice number:", "|Please pay by bank transfer.", "|"+note))
	}
	pressEnter := func(id doc.ID) {
		t.Helper()
		c.expect("the question has the focus", fmt.Sprintf(`document.activeElement.closest('[data-doc="%s"] [data-wording]')`, id))
		c.settle()
		c.do("press Enter", chromedp.KeyEvent("\r"))
	}

	first := upload(1, "")
	c.open("/review/", first.ID)
	c.shows(`[data-wording=first_invoice]`, "Read the page")
	c.shows(`[data-wording] .instruction`, "119.00")
	c.shot("wording-first")
	c.approveAnyway()
	c.stored(first.ID, "the first invoice is done", isDone)
	c.expect("the queue has ended", `location.pathname === '/review'`)

	notes := []string{"Greetings from the harbour crew", "Our workshop moves soon", "Squared up at the counter"}
	var run []doc.ID
	for i, note := range notes {
		run = append(run, upload(i+2, note).ID)
	}
	s.must(s.person(s.key("admin", ""), "ben", "reviewer", ""), "POST", "/many/approve", "id="+string(run[0]))
	c.do("filter the inbox", browser.Navigate(s.url+"/review?reason=unread_wording"), chromedp.WaitReady(chromedp.CSS(`html[data-started]`)))
	c.click(`[action="/review"][method=post] button`)
	for i, id := range run {
		c.shows(`[data-wording] blockquote`, notes[i])
		c.shows(`[data-wording] .instruction`, fmt.Sprint(119*(i+2), ".00"))
		c.expect("the line is marked on the page", `document.querySelectorAll('.box.lit[data-field=wording]').length === 1`)
		if i == 2 {
			c.click(`[data-method=none]`)
			c.shows(`[data-wording] .instruction`, "Nothing to pay")
			c.shot("wording-later")
		}
		pressEnter(id)
		p := c.stored(id, "the invoice is done", isDone).Result.Payment
		if want := fmt.Sprint(119*(i+2), ".00"); i < 2 && p.TransferAmount() != want || i == 2 && p.Method != doc.PayNothing {
			t.Errorf("after %q, the payment is %+v", notes[i], p)
		}
	}
	c.expect("the queue has ended", `location.pathname === '/review'`)

	c.open("/review/", upload(5, "Spring catalogue enclosed").ID)
	c.do("follow the link", browser.Navigate(eval[string](c.tab, `document.querySelector('[data-wording] .hint a').href`)))
	c.click(`[name=pays][value=false]`)
	c.click(`[action="/settings/payments"] button`)
	c.shows(`main`, "The setting is saved")
	c.shot("wording-setting")
	if r := upload(6, "Autumn brochure follows"); !isDone(r) || !r.Result.Wording.IsUnread() {
		t.Errorf("with payments off, the invoice is %s with %+v", r.State, r.Result.Wording)
	}
	unasked := s.upload("account.pdf", testInvoice{number: "W-1", iban: germanIBAN(9)}.pdf())
	s.must(s.key("admin", ""), "POST", documentPath(unasked.ID)+"/reopen", "{}")
	c.open("/review/", unasked.ID)
	if eval[bool](c.tab, `document.querySelector('[data-wording], [data-answers=account]') !== null`) {
		t.Error("with payments off, the screen still asks a payment question")
	}
	c.shows(instructionLine, "No amount to pay")
	operator := s.person(s.key("admin", ""), "olga", "operator", "")
	if status, _ := s.send(operator, "POST", "/settings/payments", "pays=true"); status != http.StatusForbidden {
		t.Errorf("an operator's change of the setting has the status %d, want 403", status)
	}
}

func TestWordingScreen_OtherAmountCanBeBooked(t *testing.T) {
	t.Parallel()
	c := openReviewScreen(t, "admin")
	s := c.site
	r := s.upload("1.pdf", harbourInvoice(1, "Invoice number:", "|Please pay by bank transfer.", "|A part was squared up at the counter"))
	c.open("/review/", r.ID)
	c.enter("due_total", "100")
	c.shows(`[data-unexplained-due]`, "accounting exports will leave the invoice out")

	c.click(`[data-other-amount]`)
	c.click(`[data-add-amount][open] [data-to=credit_total]`)
	c.enter("credit_total", "19")
	c.expect("the credit explains the amount due",
		`document.querySelector('[data-preview-status=current]') && !document.querySelector('[data-unexplained-due]')`)
	c.approveAnyway()
	r = c.stored(r.ID, "the invoice is done", isDone)
	if r.Result.Payment.Amount != "100.00" || booking.HasUnexplainedDue(r) {
		t.Errorf("the invoice has %+v to pay, with the calculation %+v", r.Result.Payment, r.Result.Totals)
	}
}
