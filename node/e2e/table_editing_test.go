package e2e_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
	"github.com/recto-edge/recto/node/review"
)

// twoPageInvoice returns a supplier's nth invoice, and its line items as the buyer wants them: with the buyer's stock keys as
// article numbers, without the back orders, and with each refill as part of the item above it.
func twoPageInvoice(n int) (content []byte, want []string) {
	var pages [2]strings.Builder
	text := func(page, x, y int, s string) {
		fmt.Fprintf(&pages[page], "BT /F 10 Tf %d %d Td (%s) Tj ET\n", x, y, s)
	}
	for i, line := range []string{"Harbour Supplies Ltd", "4 Quay Street", "Whitby YO21 1DN", "VAT No GB123456789", "", "Bill to:", "Filey Tours Ltd", "9 Pier Road", "", "Invoice",
		fmt.Sprintf("Invoice No: HS-47%d", 10+n), fmt.Sprintf("Date: %d March 2026", 13+n)} {
		text(0, 50, 790-16*i, line)
	}
	y, net := [2]int{580, 760}, 0
	row := func(page int, cells ...string) {
		for k, x := range []int{50, 125, 200, 360, 410, 490} {
			text(page, x, y[page], cells[k])
		}
		y[page] -= 20
	}
	for i, name := range []string{"Mooring rope", "Boat hook", "Gas bottle", "Deck lamp", "Signal flag", "Air bottle", "Oar lock", "Bilge pump"} {
		page, quantity, price := i/4, 2+(i+n)%3, 500*(i+1)+100*n
		if i%4 == 0 {
			row(page, "Article no", "Stock key", "Description", "Qty", "Unit price", "Amount")
		}
		key, total := fmt.Sprintf("K-%d%d", 7+n, i), quantity*price
		if i == 1+n || i == 6 {
			row(page, fmt.Sprint("A-9", i), key, "Backorder "+name, fmt.Sprint(quantity), money(price), money(total))
			continue
		}
		row(page, fmt.Sprint("A-", 100*(n+1)+i), key, name, fmt.Sprint(quantity), money(price), money(total))
		if strings.HasSuffix(name, "bottle") {
			row(page, "A-500", "K-50", "Refill", "1", "5.00", "5.00")
			name, total = name+" Refill", total+500
		}
		net, want = net+total, append(want, key+"|"+name+"|"+money(total))
	}
	for i, line := range [][2]string{{"Subtotal", money(net)}, {"VAT 20%", money(net / 5)}, {"Total", money(net+net/5) + " GBP"}} {
		text(1, 410, y[1]-20-16*i, line[0])
		text(1, 490, y[1]-20-16*i, line[1])
	}
	return pdfOfPages(pages[0].String(), pages[1].String()), want
}

func lineItemsOf(r doc.Record) (out []string) {
	for _, row := range r.Result.Field("line_items").Rows {
		cells := doc.Result{Fields: row}
		out = append(out, strings.Join(slices.Concat(cells.Values("article_no"), cells.Values("description"), cells.Values("line_total")), "|"))
	}
	return out
}

// tableEditor operates the editor of the line items.
type tableEditor struct{ *tab }

const editorRows = `[data-dock=line_items] tbody tr`

func (e tableEditor) until(what, condition string) {
	e.t.Helper()
	for deadline := time.Now().Add(patience); !eval[bool](e.tab, "Boolean("+condition+")"); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			e.shot("failed")
			e.t.Fatalf("%s: timed out; the rows are %q", what, e.rows())
		}
	}
}

func (e tableEditor) rows() []string {
	return eval[[]string](e.tab, fmt.Sprintf(`[...document.querySelectorAll(%q)].map((row) =>
		['article_no', 'description', 'line_total'].map((name) => row.querySelector('[data-cell=' + name + '] input').value).join('|'))`, editorRows))
}

func (e tableEditor) untilRows(n int) {
	e.t.Helper()
	e.until(fmt.Sprint(n, " rows"), fmt.Sprintf(`document.querySelectorAll(%q).length === %d`, editorRows, n))
}

func (e tableEditor) click(selector string) {
	e.t.Helper()
	e.do("click "+selector, chromedp.Click(chromedp.CSS(selector)))
}

func (e tableEditor) press(key string, modifier chromedp.Modifier) {
	e.t.Helper()
	e.do("press "+key, chromedp.KeyEvent(key, chromedp.KeyModifiers(modifier)))
}

// inRow returns the selector of an element in a row, counted from 1.
func inRow(row int, selector string) string {
	return fmt.Sprintf("%s:nth-child(%d) %s", editorRows, row, selector)
}

// audit reports the accessibility violations of the screen as it is.
func (e tableEditor) audit(axe []byte, what string) {
	e.t.Helper()
	e.shot(what)
	eval[bool](e.tab, string(axe)+";true")
	for _, violation := range await[[]string](e.tab, axeRun) {
		e.t.Errorf("%s: %s", what, violation)
	}
	eval[bool](e.tab, `delete document.documentElement.dataset.theme`)
}

// A reviewer reassigns a column and merges and deletes rows of a table on two pages. The export has the result, and the
// supplier's next invoice needs no correction.
func TestTableEditor_CorrectionsAreExportedAndLearned(t *testing.T) {
	t.Parallel()
	e := tableEditor{openTab(t, deadline.Journey)}
	axe, err := os.ReadFile(axeScript)
	testenv.Require(t, "axe-core", err)
	p := newProcess(t)
	p.start()
	p.ready()
	e.signUp(p, "http://"+p.addr)
	content, want := twoPageInvoice(0)
	first := p.deliver("first.pdf", "invoice", content)
	open := func() {
		e.do("open the invoice", browser.Navigate(fmt.Sprintf("http://%s/review/%s", p.addr, first.ID)), chromedp.WaitReady(chromedp.CSS(`html[data-started]`)))
		e.do("go to the line items", chromedp.Focus(chromedp.CSS(`[data-table=line_items]`)))
		e.press(kb.F4, 0)
		e.until("the editor is open", `document.activeElement.closest('[data-cell]')`)
	}
	open()
	e.untilRows(10)
	extracted := e.rows()

	// By keyboard. Each step is undone.
	e.press(kb.ArrowDown, chromedp.ModifierShift)
	e.press(kb.ArrowDown, chromedp.ModifierShift)
	e.press(kb.Delete, chromedp.ModifierCtrl)
	e.untilRows(7)
	e.press("d", chromedp.ModifierCtrl)
	e.untilRows(10)
	if got := e.rows(); !slices.Equal(got, extracted) {
		t.Errorf("Find similar rows gave %q, want %q", got, extracted)
	}
	e.press(" ", chromedp.ModifierCtrl)
	e.press(kb.ArrowUp, chromedp.ModifierShift)
	e.press("m", chromedp.ModifierCtrl)
	e.untilRows(9)
	e.press(kb.ArrowRight, 0)
	e.press("k", chromedp.ModifierCtrl)
	e.until("the dialog is open", `document.activeElement.closest('dialog[open]')`)
	e.press(kb.ArrowUp, 0)
	e.press("\r", 0)
	e.until("the column is empty", `document.activeElement.closest('[data-cell=article_no]') && document.activeElement.value === ''`)
	e.press("k", chromedp.ModifierCtrl)
	e.until("the dialog is open again", `document.activeElement.closest('dialog[open]')`)
	e.press(kb.ArrowUp+kb.ArrowUp+"\r", 0)
	e.until("the column has changed places with the line totals", `/^\d+\.00$/.test(document.activeElement.value)`)
	for range 5 {
		e.press("z", chromedp.ModifierCtrl)
	}
	if got := e.rows(); !slices.Equal(got, extracted) {
		t.Fatalf("after undoing all steps: %q, want %q", got, extracted)
	}

	// By mouse.
	e.click(`[data-dock=line_items] th:nth-child(2) [data-reassign]`)
	e.until("the stock keys are offered", `document.activeElement.textContent.includes('Stock key K-70 · K-71')`)
	e.audit(axe, "reassign-column")
	// On a busy machine, the event of the dialog's previous closing arrives only now.
	eval[bool](e.tab, `document.querySelector('dialog[open]').dispatchEvent(new Event('close'))`)
	e.click("dialog[open] [data-choices=printed] button")
	e.until("the column has them", `document.activeElement.value?.startsWith('K-')`)
	e.click(inRow(2, "[data-select-row]"))
	e.click(inRow(9, "[data-select-row]"))
	e.audit(axe, "select-rows")
	e.click(`[data-dock=line_items] [data-delete-rows]`)
	for _, row := range []int{6, 2} {
		e.click(inRow(row, "[data-select-row]"))
		e.click(inRow(row+1, "[data-select-row]"))
		e.click(`[data-dock=line_items] [data-merge-rows]`)
	}
	open()
	e.untilRows(len(want))
	if got := e.rows(); !slices.Equal(got, want) {
		t.Fatalf("the draft has %q, want %q", got, want)
	}
	// For 300 ms after a document appears, the screen ignores an approval, which may be meant for the previous document.
	e.until("the screen accepts an approval", fmt.Sprintf(`performance.now() > %f + 300`, eval[float64](e.tab, `performance.now()`)))
	for range 4 { // the screen asks about the wording, unverified values and the merged amounts
		if e.press("\r", chromedp.ModifierCtrl); eval[bool](e.tab, `document.querySelector('[data-desk]:not([data-decided-now])') === null`) {
			break
		}
	}
	p.until("the audit log shows that the approval has been answered", func() bool {
		_, log, err := p.call(http.MethodGet, "/api/v1/audit?action=document.review&document="+string(first.ID), nil)
		return err == nil && strings.Contains(string(log), `"status":200`)
	})
	if last := p.record(first.ID).Result.Field("line_items").Rows[len(want)-1]; (&doc.Result{Fields: last}).Field("article_no").Page != 2 {
		t.Errorf("the last stock key is not on page 2: %+v", last)
	}
	_, export, err := p.call(http.MethodGet, "/api/v1/export?format=jsonl&type=invoice", nil)
	if err != nil || !strings.Contains(string(export), "K-77") || !strings.Contains(string(export), "Air bottle Refill") {
		t.Errorf("the export lacks the corrections (%v): %s", err, export)
	}

	_, log, err := p.call(http.MethodGet, "/api/v1/audit?action=document.review&document="+string(first.ID), nil)
	if err != nil || !strings.Contains(string(log), "line_items") {
		t.Errorf("the audit log does not name the table (%v): %s", err, log)
	}

	content, want = twoPageInvoice(2)
	next := p.deliver("next.pdf", "invoice", content)
	if got := lineItemsOf(next); !slices.Equal(got, want) {
		t.Errorf("the next invoice has %q, want %q", got, want)
	}

	// With an API key, and by values alone.
	var similar []review.SimilarRow
	example, _ := json.Marshal(review.SimilarRowsRequest{Table: "line_items", Rows: []map[string]review.TableCell{{
		"description": {Value: "Mooring rope"}, "quantity": {Value: "4"}, "unit_price": {Value: "7"}, "line_total": {Value: "28.00"},
	}}})
	path := "/api/v1/documents/" + string(next.ID)
	if p.ask(http.MethodPost, path+"/similar-rows", string(example), http.StatusOK, &similar); len(similar) != 9 || similar[8].Cells["description"].Value != "Bilge pump" {
		t.Errorf("similar rows: %+v", similar)
	}
	for _, body := range []string{`{"table":"gross_total","rows":[]}`, `{"table":"line_items","rows":[],"example":3}`, `{"table":"line_items","rows":[{"colour":{"value":"red"}}]}`,
		`{"table":"line_items","rows":[{"description":{"value":"Anchor","place":{"page":9,"box":[5,5,0,0]}}}]}`} {
		p.ask(http.MethodPost, path+"/similar-rows", body, http.StatusBadRequest, nil)
	}
}
