package ui_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
)

const previewed = `document.querySelector('[data-preview-status=current]') !== null`

func instructs(text string) string {
	return fmt.Sprintf(`document.querySelector('.instruction').textContent.includes(%q)`, text)
}

// withDerivedDue makes the amounts of the sample invoice add up, with an amount due that is not printed.
func withDerivedDue(r *doc.Result, _ []doc.Page) {
	r.Fields = slices.Clone(r.Fields)
	r.Field("allowance_total").Value = "6.00"
	*r.Field("due_total") = doc.Field{
		Name: "due_total", Type: doc.Money, Value: "153.51", Currency: "EUR", Method: "derived", Source: doc.FromText,
		Accepted: true, Confidence: 0.99,
	}
}

// approvePayment approves the open invoice, and returns its stored instruction.
func (c *clerk) approvePayment() doc.PaymentInstruction {
	c.t.Helper()
	id := c.current()
	c.approve(id)
	c.until("it is saved", saved)
	rec, err := records{documents{c.site}}.Get(c.t.Context(), id)
	if err != nil || rec.State != doc.StateDone {
		c.t.Fatalf("the document is %s for %v: %v", rec.State, rec.ReviewReasons, err)
	}
	return payment.Of(rec.Result)
}

func TestCalculation_ShowsWhatIsStored(t *testing.T) {
	t.Parallel()
	const domestic = "12-34-56 11112222"
	_, c := openDesk(t, withDerivedDue, func(r *doc.Result, _ []doc.Page) { r.OtherAccounts = []string{domestic} })
	id := c.current()
	c.until("the calculation has all amounts", instructs("153.51")+
		` && [...document.querySelectorAll('[data-item][data-kind=money]')].every((row) => row.closest('.calculation'))`)
	c.pressAndRelease(`[data-add-amount] summary`)
	c.pressAndRelease(`[data-add-amount] [data-to=prepaid_total]`)
	c.key("type the deposit", "53.51")
	c.until("the rest is to be paid", instructs("100.00")+` && document.activeElement === `+entry("prepaid_total"))
	c.pressAndRelease(`[data-payee-field=account_number]`)
	c.until("the chosen account is the payee's", instructs(domestic))
	c.shot("calculation")
	c.do("focus the method", chromedp.Focus(chromedp.CSS(`[data-item=payment_method] select`)))
	c.key("choose a direct debit", "d")
	c.until("nothing is to be transferred", instructs("do not transfer"))
	if got := c.approvePayment(); got.Amount != "100.00" || got.Method != doc.PayByDirectDebit || got.Account != domestic {
		t.Errorf("stored %+v", got)
	}
	c.open("/documents/" + string(id))
	c.until("the document page has the instruction", instructs("100.00")+` && `+instructs("do not transfer"))
	c.shot("calculation-finished")
}

func TestCalculation_LooseAmountGetsARole(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t, withDerivedDue, func(r *doc.Result, _ []doc.Page) {
		r.LooseAmounts = []doc.LooseAmount{{Amount: "50.00", Text: "We received 50.00", Page: 1, Box: doc.Box{90, 20, 160, 40}}}
	})
	c.until("the amount is highlighted", `document.querySelector('.box.to-check.lit[data-field=a0]') !== null`)
	c.key("approve", "\r", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	c.until("a role is required", `document.querySelector('[data-ask]').textContent.includes('highlighted amount')`)
	c.key("choose a retention", "4")
	c.until("the amount is retained", instructs("103.51")+` && `+entry("retention_total")+`.value === '50.00'`)
	c.pressAndRelease(`[data-loose] [value=note]`)
	c.until("the amount does not count", instructs("153.51")+` && `+entry("retention_total")+`.value === ''`)
	c.pressAndRelease(`[data-loose] [value=payment]`)
	c.until("the amount is paid", instructs("103.51"))
	c.open("/review/" + string(c.current()))
	c.until("the role survives a reload", instructs("103.51")+` && `+entry("prepaid_total")+`.checkVisibility()`)
	c.settle()
	if got := c.approvePayment(); got.Amount != "103.51" {
		t.Errorf("stored %+v", got)
	}
}

func TestCalculation_ReportsThatItIsOutdated(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t, withDerivedDue)
	c.do("disconnect", chromedp.Evaluate[chromedp.Void](`{
		window.connected = window.fetch;
		window.fetch = () => Promise.reject(new TypeError('disconnected'));
		document.querySelector('[data-to=prepaid_total]').click();
	}`))
	c.key("type a deposit", "3.51")
	c.until("the screen warns", `document.querySelector('[data-preview-problem]').textContent.includes('not up to date')`)
	c.do("reconnect", chromedp.Evaluate[chromedp.Void](`void (window.fetch = window.connected)`))
	c.until("the calculation catches up", previewed+` && `+instructs("150.00"))
}

// withOpenAmounts makes the four main amounts the only unverified values of the sample invoice.
func withOpenAmounts(r *doc.Result, _ []doc.Page) {
	for i, f := range r.Fields {
		r.Fields[i].Accepted = !slices.Contains([]string{"net_total", "tax_total", "gross_total", "due_total"}, f.Name)
		r.Fields[i].Checks, r.Fields[i].FailedChecks, r.Fields[i].Evidence = nil, nil, nil
	}
}

func openAmounts(n int) string {
	return fmt.Sprintf(`document.querySelectorAll('[data-amounts] [data-check]:not([data-seen])').length === %d`, n)
}

func TestCalculation_IsOneQuestion(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t, withDerivedDue, withOpenAmounts)
	c.until("four amounts are open", openAmounts(4)+` && document.activeElement === `+entry("net_total"))
	c.shot("calculation-question")
	c.key("confirm the amounts", "\r")
	c.until("only the approval is left", openAmounts(0)+` && document.activeElement.matches('[data-approve]')`)
	c.approve(c.current())
	c.settle()
	c.key("correct the net total", "130\r")
	c.until("a correction confirms no other amount", openAmounts(3)+` && document.activeElement === `+entry("tax_total"))
}

func TestCalculation_OneKeyAnswersAllLooseAmounts(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t, withDerivedDue, withOpenAmounts, func(r *doc.Result, _ []doc.Page) {
		r.Field("net_total").Accepted, r.Field("tax_total").Accepted = true, true // the question then fits the window
		r.LooseAmounts = []doc.LooseAmount{
			{Amount: "50.00", Text: "Insured for 50.00", Page: 1, Box: doc.Box{90, 20, 160, 40}},
			{Amount: "12.00", Text: "Points worth 12.00", Page: 1, Box: doc.Box{90, 60, 160, 80}},
		}
	})
	c.shot("calculation-question-roles")
	c.key("try to skip the roles", "\r")
	c.until("Enter gives no role", openAmounts(4)+` && !document.querySelector('[data-ask]').hidden`)
	c.key("keep the calculation", "0")
	c.until("only the approval is left", openAmounts(0)+` && document.activeElement.matches('[data-approve]')`)
	if got := c.approvePayment(); got.Amount != "153.51" {
		t.Errorf("stored %+v", got)
	}
}

func TestCalculation_SettlementNeedsAChoice(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t, withDerivedDue, func(r *doc.Result, _ []doc.Page) {
		r.AddWarnings(doc.NewWarning(doc.WarnPaymentUnconfirmed, "153.51"))
		r.DescribeHolds(func(h *doc.ReviewHold) {
			h.Field, h.Page, h.Box, h.Quote = payment.FieldMethod, 1, r.Field("gross_total").Box, "Do not pay."
		})
	})
	c.until("nothing is preset", instructs("How is this invoice settled?")+` && `+entry(payment.FieldMethod)+`.value === ''`)
	for range 2 {
		c.key("approve", "\r", chromedp.KeyModifiers(chromedp.ModifierCtrl))
		c.until("a choice is required", `document.querySelector('[data-ask]').textContent.includes('Choose how')`)
	}
	c.shot("settlement")
	c.key("choose a bank transfer", "b")
	c.until("the choice is shown", instructs("153.51")+` && `+instructs("chosen by a reviewer"))
	if got := c.approvePayment(); got.Method != doc.PayByTransfer || got.MethodBasis != doc.MethodReviewed {
		t.Errorf("stored %+v", got)
	}
}

func TestCalculation_KeyAnswersOnlyWhatIsOnTheScreen(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t, withDerivedDue, withOpenAmounts, func(r *doc.Result, _ []doc.Page) {
		r.LooseAmounts = nil
		for i := range 12 {
			box := doc.Box{90, 30 * i, 160, 30*i + 20}
			r.LooseAmounts = append(r.LooseAmounts, doc.LooseAmount{Amount: "5.00", Text: "Points 5.00", Page: 1, Box: box})
		}
	})
	c.key("keep the calculation", "0")
	c.until("the next amounts are shown", `document.querySelectorAll('[data-loose][data-seen]').length > 1 &&
		document.activeElement.matches('[data-loose]:not([data-seen])') && !document.querySelector('[data-item][data-seen]')`)
	c.pressAndRelease(`[data-confirm-amounts]`)
	c.until("the button below them confirms all", openAmounts(0))
}
