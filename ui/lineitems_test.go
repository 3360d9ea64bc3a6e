package ui_test

import (
	"fmt"
	"os"
	"slices"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/recto-edge/recto/node/doc"
)

const lineEditor = "[data-dock=line_items] "

// lineCell returns the selector of the input in a row, counted from 1, and a column of the line items.
func lineCell(row int, column string) string {
	return fmt.Sprintf(lineEditor+"tbody tr:nth-child(%d) [data-cell=%s] input", row, column)
}

// textIs returns a condition that an element has a text, whichever decimal separator the language uses.
func textIs(selector, want string) string {
	return fmt.Sprintf(`document.querySelector(%q).textContent.replaceAll(',', '.') === %q`, selector, want)
}

// openLineItems opens the editor on an invoice whose first row adds up (5 × 18 = 90.00), and whose second does not
// (2 × 15 ≠ 45.00). No other value causes a question.
func openLineItems(t *testing.T) (*site, *clerk) {
	t.Helper()
	s, c := openDesk(t, func(r *doc.Result, _ []doc.Page) {
		r.Fields = slices.DeleteFunc(slices.Clone(r.Fields), func(f doc.Field) bool { return len(f.FailedChecks) > 0 })
		for _, row := range r.Field("line_items").Rows {
			for i := range row {
				switch row[i].Checks = nil; {
				case row[i].Name == "unit":
					row[i].Value = "HUR"
				case row[i].Name == "unit_price" && row[i].Value == "19":
					row[i].Value = "18"
				}
			}
		}
	})
	c.do("go to the table", chromedp.Focus(chromedp.CSS(`[data-table=line_items]`)))
	c.key("open it", kb.F4)
	c.until("a cell has the focus", `document.activeElement.closest('[data-cell]') !== null`)
	return s, c
}

func (c *clerk) typeIn(selector, text string) {
	c.t.Helper()
	c.do("select "+selector, chromedp.Evaluate[chromedp.Void](fmt.Sprintf(`{ const entry = document.querySelector(%q); entry.focus(); entry.select(); }`, selector)))
	c.key("type "+text, text)
}

func TestLineItems_ChecksRowsAndAsksBeforeApproval(t *testing.T) {
	t.Parallel()
	s, c := openLineItems(t)
	first := c.current()
	c.until("the row is marked on the page, above the editor", `(() => {
		const mark = document.querySelector('.row-mark')?.getBoundingClientRect(), frame = document.querySelector('[data-sheets]').getBoundingClientRect();
		return Boolean(mark) && mark.top >= frame.top && mark.bottom <= frame.bottom && frame.bottom <= document.querySelector('[data-dock=line_items]').getBoundingClientRect().top + 1;
	})()`)
	c.until("units have names, and prices decimals", fmt.Sprintf(`document.querySelector(%q).value !== 'HUR' && /^18[.,]00$/.test(document.querySelector(%q).value)`, lineCell(1, "unit"), lineCell(1, "unit_price")))

	c.typeIn(lineCell(1, "quantity"), "50")
	c.until("the row is marked as wrong", `document.querySelector('`+lineEditor+`tbody tr').matches('.mismatch')`)
	c.do("use the suggested total", chromedp.Click(chromedp.CSS(lineEditor+"[data-fix-row]")))
	c.until("the row is right", `!document.querySelector('`+lineEditor+`tbody tr').matches('.mismatch')`)
	c.until("the footer shows the difference", textIs(lineEditor+"[data-target-total]", "135.00")+" && "+textIs(lineEditor+"[data-difference]", "+810.00"))
	for range 2 {
		c.do("undo", chromedp.Click(chromedp.CSS(lineEditor+"[data-undo-row]")))
	}
	c.until("the rows add up again", textIs(lineEditor+"[data-difference]", "0.00"))

	c.do("delete the second row", chromedp.Click(chromedp.CSS(lineEditor+"tbody tr:nth-child(2) [data-delete-row]")))
	c.key("approve", "\r", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	c.until("the screen asks", `/90[.,]00.*135[.,]00/.test(document.querySelector('[data-ask]').textContent)`)
	c.key("approve again", "\r", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	c.nextAfter(first)
	c.until("it is saved", saved)
	rec, err := records{documents{s}}.Get(t.Context(), first)
	if err != nil {
		t.Fatal(err)
	}
	if table := rec.Result.Field("line_items"); rec.State != doc.StateDone || len(table.Rows) != 1 || !slices.Contains(table.FailedChecks, "sum") {
		t.Errorf("the document is %s, with the table %+v", rec.State, table)
	}
}

// A row whose figures the reviewer did not change costs no keystroke, even if it does not add up.
func TestLineItems_UntouchedFiguresCauseNoQuestion(t *testing.T) {
	t.Parallel()
	_, c := openLineItems(t)
	first := c.current()
	c.typeIn(lineCell(2, "description"), "Filters")
	c.until("the row is marked as wrong", `document.querySelector('`+lineEditor+`tbody tr:nth-child(2)').matches('.mismatch')`)
	c.key("approve", "\r", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	c.nextAfter(first)
}

func TestLineItems_FitOnAPhone(t *testing.T) {
	t.Parallel()
	_, c := openLineItems(t)
	c.size(390, 844)
	c.do("insert a row", chromedp.Evaluate[chromedp.Void](`document.querySelector('`+lineEditor+`[data-insert-row]').click()`))
	c.until("the amounts and buttons are on the screen", fmt.Sprintf(`[%q, %q, %q, '[data-approve]'].every((selector) => {
		const element = document.querySelector(selector), at = element.getBoundingClientRect();
		return at.right <= 390 && at.width >= 28 && element.contains(document.elementFromPoint(at.x + at.width / 2, at.y + at.height / 2));
	})`, lineCell(3, "line_total"), lineEditor+"[data-delete-row]", lineEditor+"[data-difference]"))
}

// The browser applies the same rules to rows as the server.
func TestLineItems_RulesMatchTheServer(t *testing.T) {
	t.Parallel()
	cases, err := os.ReadFile("../node/review/testdata/rowchecks.json")
	if err != nil {
		t.Fatal(err)
	}
	c := openTab(t, openSite(t, false))
	c.open("/login")
	c.do("load the module", chromedp.Evaluate[chromedp.Void](`void import(document.querySelector('script[type=module]').src.replace('app.js', 'review/rowcheck.js')).then((module) => { window.rowcheck = module; })`))
	c.until("it is loaded", `window.rowcheck !== undefined`)
	if failed := eval[string](c, string(cases)+`.filter(({ rows, factors, wrong }) =>
		rowcheck.checkRows(rows, factors).flatMap((row, i) => (row?.wrong ? [i] : [])).join() !== wrong.join()).map(({ name }) => name).join('; ')`); failed != "" {
		t.Errorf("the browser differs in: %s", failed)
	}
}

func TestTaxTable_NamesCategoriesAndSavesTheirCodes(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t, func(r *doc.Result, _ []doc.Page) {
		isReplaced := func(f doc.Field) bool { return len(f.FailedChecks) > 0 || f.Name == "taxes" }
		row := []doc.Field{{Name: "category", Type: doc.Identifier, Value: "S"}}
		taxes := doc.Field{Name: "taxes", Type: doc.Table, Rows: [][]doc.Field{row, row}}
		r.Fields = append(slices.DeleteFunc(slices.Clone(r.Fields), isReplaced), taxes)
	})
	first := c.current()
	const cell = "[data-dock=taxes] tbody [data-cell=category] input"
	const nameOf = `document.querySelector('[data-codes-of=category] [data-code=%s]').value`
	c.do("go to the table", chromedp.Focus(chromedp.CSS(`[data-table=taxes]`)))
	c.key("open it", kb.F4)
	c.until("the category has its name", fmt.Sprintf(`document.querySelector(%q).value === `+nameOf, cell, "S"))
	c.typeIn(cell, eval[string](c.tab, fmt.Sprintf(nameOf, "O")))
	c.key("approve", "\r", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	c.nextAfter(first)
	c.until("it is saved", saved)
	rec, err := records{documents{s}}.Get(t.Context(), first)
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range []string{"O", "S"} {
		row := rec.Result.Field("taxes").Rows[i]
		if !slices.ContainsFunc(row, func(f doc.Field) bool { return f.Name == "category" && f.Value == want }) {
			t.Errorf("row %d is %+v, want the category %s", i+1, row, want)
		}
	}
}
