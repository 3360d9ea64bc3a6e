package ui_test

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/recto-edge/recto/node/doc"
)

// "Why?" opens by key and by click, shows values as text, and takes neither the focus nor a tab stop.
func TestReview_ExplainsValues(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t, func(r *doc.Result, _ []doc.Page) {
		f := r.Field("gross_total")
		f.Value, f.Accepted, f.FailedChecks = "154.59", false, []string{"sum"}
		due := r.Field("due_total")
		due.Checks, due.FailedChecks, due.Alternatives = nil, nil, nil
		r.Field("buyer_name").Alternatives = []doc.Alternative{{Value: "<b>Eve</b>", Confidence: 0.1}}
	})
	c.until("every question shows its reason", `[...document.querySelectorAll('.check-row')].every(row => row.querySelector('.why')?.innerText)`)
	c.until("the amount due says what to check", `document.querySelector('[data-item=due_total] .why').innerText.endsWith('in full or in part.')`)
	const total, buyer = `document.querySelector('[data-item=gross_total] details')`, `document.querySelector('[data-item=buyer_name] details')`
	focused := `document.activeElement === ` + entry("gross_total")
	c.do("click the total", chromedp.Click(chromedp.CSS(`[data-item=gross_total] [data-entry]`)))
	c.key("ask why", kb.F1)
	c.until("the rule and the evidence are shown", total+`.open && /Unverified\. The value failed a check\..*does not add up/s.test(`+total+`.innerText)`)
	c.until("the total keeps the focus", focused)
	c.do("ask about the buyer", chromedp.Click(chromedp.CSS(`[data-item=buyer_name] summary`)))
	c.until("the other candidate is text", buyer+`.open && `+buyer+`.innerText.includes('<b>Eve</b>')`)
	c.until("the total still has the focus", focused)
	c.key("close the explanation", kb.F1)
	c.until("it is closed", `!`+total+`.open`)
	c.key("next value", kb.Tab)
	c.until("Tab skips the explanation", `!(`+focused+`) && !document.activeElement.closest('[data-explanation]')`)
	c.do("click the total again", chromedp.Click(chromedp.CSS(`[data-item=gross_total] [data-entry]`)))
	c.key("correct the total", "153.51")
	c.until("the explanation of the former value is gone", `!`+total+`.checkVisibility()`)
}
