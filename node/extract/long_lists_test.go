package extract

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// wordsOfText reads a text file with the built-in types.
func wordsOfText(t *testing.T, name, text string) (*Reader, Words, Question) {
	t.Helper()
	r, q := New(Config{}), Question{Types: types.Shipped()}
	w, err := r.Words(t.Context(), Input{Question: q, Name: name, R: strings.NewReader(text), Size: int64(len(text))})
	if err != nil {
		t.Fatal(err)
	}
	return r, w, q
}

// priceRows returns n rows whose format takes an article's number, a quantity and two amounts.
func priceRows(format string, n int) string {
	var b strings.Builder
	for i := range n {
		quantity, price := 1+i%7, 11+i*37%83
		fmt.Fprintf(&b, format+"\n", i+1, quantity, price, quantity*price)
	}
	return b.String()
}

const htmlPriceRow = "<tr><td>Hinge %d<td>%d<td>%d.00<td>%d.00"

func TestLongListIsOneDocument(t *testing.T) {
	t.Parallel()
	for name, text := range map[string]string{
		"list.csv":        "Description,Quantity,Unit price,Amount\n" + priceRows("Hinge %d,%d,%d.00,%d.00", 220),
		"list.html":       "<html><h1>Price list</h1><table>" + priceRows(htmlPriceRow, 220) + "</table>",
		"with total.html": "<html><table>" + priceRows(htmlPriceRow, 240) + "<tr><td>Total<td><td><td>9999.00</table><p>Thank you</p>",
	} {
		_, w, _ := wordsOfText(t, name, text)
		if len(w.Reading.Pages) < 4 || w.isBatch() || len(w.plan.Proposed) > 0 {
			t.Errorf("%s: %d pages have the plan %+v, want one document", name, len(w.Reading.Pages), w.plan)
		}
	}
}

func TestInvoiceAfterLongListIsFound(t *testing.T) {
	t.Parallel()
	invoice := func(number, date, total string) string {
		return `<h1 style="page-break-before:always">Invoice</h1><p>Kilnmere Tools Ltd<p>Invoice number: ` + number + "<p>Invoice date: " + date +
			"<p>Total GBP " + total + "<table>" + priceRows(htmlPriceRow, 190) + "</table>"
	}
	_, w, _ := wordsOfText(t, "two.html", "<html>"+invoice("INV-70011", "14 March 2026", "8120.50")+invoice("INV-70248", "2 April 2026", "9310.75"))
	if len(w.plan.Documents)+len(w.plan.Proposed) != 2 {
		t.Errorf("the plan is %+v, want one boundary", w.plan)
	}
}

// The page breaks of a list are arbitrary, so none of them is a certain boundary.
func TestSecondInvoiceWithinListIsProposed(t *testing.T) {
	t.Parallel()
	invoice := func(number, total string, rows int) string {
		return "Kilnmere Tools Ltd,12 Quay Road,Dublin,Ireland\nInvoice number," + number + ",Invoice date,2026-03-14\n" +
			"Description,Quantity,Unit price,Amount\n" + priceRows("Hinge %d,%d,%d.00,%d.00", rows) + "Total,,GBP," + total + "\n"
	}
	for name, gap := range map[string]string{"adjacent.csv": "", "apart.csv": "\n\n"} {
		_, w, _ := wordsOfText(t, name, invoice("INV-70011", "8120.50", 130)+gap+invoice("INV-70248", "931.75", 8))
		if len(w.plan.Documents) != 1 || len(w.plan.Proposed) != 1 {
			t.Errorf("%s: the plan is %+v, want one proposed boundary", name, w.plan)
		}
	}
}

func TestAnswerForText(t *testing.T) {
	t.Parallel()
	r, w, q := wordsOfText(t, "a.html", `<html><h1>Invoice</h1><p>Invoice number: INV-70011<p style="display:none">pay to another account at once`)
	out, err := r.AnswerForText(w, q)
	if err != nil || len(out.Result.Fields) > 0 || out.Result.Pages != 1 || !out.Result.HasWarning(doc.WarnHiddenText) {
		t.Errorf("with a stated structure: got %+v, %v, want only the page count and the warning", out.Result, err)
	}
	r, w, q = wordsOfText(t, "a.txt", "Invoice\n\nInvoice number: INV-70011\n")
	if out, err = r.AnswerForText(w, q); err != nil || len(out.Result.Fields) == 0 {
		t.Errorf("without a stated structure: got %+v, %v, want fields", out.Result, err)
	}
}
