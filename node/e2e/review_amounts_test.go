package e2e_test

import (
	"os"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// approveAnyway presses Approve until the screen has made all its remarks and sends the approval.
func (c reviewScreen) approveAnyway() {
	c.t.Helper()
	c.expect("the approval is sent", `((desk) => {
		for (const box of desk?.querySelectorAll('[name=acknowledge]:not(:checked), [data-loose]:not(:has(:checked)) [value=note]') ?? []) box.click();
		desk?.querySelector('[data-approve]').click();
		return !desk || 'decidedNow' in desk.dataset;
	})(document.querySelector('[data-desk]'))`)
}

func TestAmounts_PreviewAgreesWithTheApproval(t *testing.T) {
	t.Parallel()
	c := openReviewScreen(t, "reviewer")
	s := c.site
	edit := func(number string, net int) doc.Record {
		r := s.finish(testInvoice{number: number, net: net})
		c.open("/review/", r.ID)
		return r
	}
	r := edit("P-1", 100)
	c.enter("net_total", "109")
	c.enter("tax_total", "10")
	c.shows(`[data-tax-conflict]`, "does not match the tax rates")
	c.approveAnyway()
	c.stored(r.ID, "the approval is questioned", func(r doc.Record) bool {
		return len(r.OpenHolds()) == 1 && r.OpenHolds()[0].Code == doc.HoldTotalsConflict
	})
	c.shows(`[data-ask]`, "no longer add up")

	r = edit("P-2", 200)
	c.enter("due_total", "238.20")
	c.shows(instructionLine, "238.20")
	c.shows(`.calculation-line[data-role=rounding]`, "0.20")
	if eval[bool](c.tab, `document.querySelector('[data-sum-check]') !== null`) {
		t.Error("the difference is shown both as rounding and as a wrong sum")
	}
	c.approveAnyway()
	c.stored(r.ID, "the rounded amount is to be paid", func(r doc.Record) bool { return isDone(r) && r.Result.Payment.Amount == "238.20" })
}

// The tax of this invoice is read from one of many small lines, whose rate has no row that a reviewer could correct.
func TestAmounts_MisreadRateRefusesNothing(t *testing.T) {
	t.Parallel()
	file, err := os.ReadFile(testenv.Data(t, "real_invoices_english", "misc", "files", "en-2a9ad.pdf"))
	if err != nil {
		t.Fatal(err)
	}
	c := openReviewScreen(t, "reviewer")
	r := c.site.upload("utility.pdf", file)
	c.open("/documents/", r.ID)
	c.enter("net_total", "107.03")
	c.enter("tax_total", "10.67")
	c.enter("payment_method", "d")
	c.shows(instructionLine, "117.70")
	c.expect("the preview is current", `document.querySelector('[data-preview-status=current]') && !document.querySelector('[data-tax-conflict]')`)
	c.shot("misread-rate")
	c.approveAnyway()
	r = c.stored(r.ID, "the approval is stored", func(r doc.Record) bool { return r.Review != nil })
	if facts := r.Result.Facts(); !isDone(r) || facts.Net != "107.03" || facts.Tax != "10.67" || facts.Gross != "117.70" {
		t.Errorf("the invoice is %s for %v, with %+v", r.State, r.ReviewReasons, facts)
	}
}
