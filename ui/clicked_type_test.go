package ui_test

import (
	"slices"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
)

// A click sets a field's format and whole label. A clicked value that its label does not find stays in the preview.
func TestClickedValues_BecomeCorrections(t *testing.T) {
	t.Parallel()
	page := printed(
		[]any{150, "Price circular"},
		[]any{150, "Account", 700, "3000081726"},
		[]any{150, "Net due on", 400, "28/05/2021", 700, "538,27"},
		[]any{150, "Pune Depot", 700, "318,400", 1000, "207,100 kg"},
	)
	page.Ticks = []doc.Tick{{Box: doc.Box{620, 240, 646, 266}, On: true}} // the corner of a frame
	s, e, id := openTypeEditor(t, page)
	b := e.tab
	e.activate(`[data-do=clear]`)
	for _, word := range []string{"3000081726", "538,27", "318,400", "207,100"} {
		clickWord(b, page, word)
	}
	e.activate(`[data-do=preview]`)
	if got := eval[string](b, `[...document.querySelectorAll('[data-missed]')].map((one) => one.textContent).join()`); got != "207,100 kg" {
		t.Fatalf("reported as missed: %s; the result: %s", got, eval[string](b, `document.querySelector("#result").textContent`))
	}
	made := e.save(s, "price_circular")
	// The page has no currency, so 538,27 is not an amount.
	for name, want := range map[string]doc.FieldType{"account": doc.Identifier, "net_due_on": doc.Number, "pune_depot": doc.Number, "pune_depot_2": doc.Number} {
		if f, _ := made.Field(name); f.Type != want {
			t.Errorf("%s is %+v, want the format %s", name, f, want)
		}
	}

	// Once the document is read, each click is a correction with its place. The page has a decimal comma.
	rec, err := documents{s}.Get(t.Context(), id)
	if err != nil {
		t.Fatal(err)
	}
	result, err := s.reader().ExtractWithType(t.Context(), rec, made)
	if err != nil {
		t.Fatal(err)
	}
	s.move(id, doc.StateReading, nil)
	s.move(id, doc.StateReview, &result)
	b.until("the clicks are stored", `!document.querySelector('[data-progress]').textContent`)
	if rec, err = (documents{s}).Get(t.Context(), id); err != nil || rec.Review == nil {
		t.Fatalf("the document has no correction: %v", err)
	}
	place := doc.Place{Page: 1, Box: doc.Box{1000, 420, 1125, 446}}
	if r := rec.Review; r.Labels["pune_depot_2"] != "207.1" || !slices.Equal(r.Places["pune_depot_2"], []doc.Place{place}) || rec.IsApproved() {
		t.Errorf("the correction is %+v", r)
	}
}

// Clicks find labels before colons that stand apart and leave the window in place.
func TestTypeEditor_AddsClickedAndTypedFields(t *testing.T) {
	t.Parallel()
	page := printed(
		[]any{150, "Test request"},
		[]any{150, "Project no.", 500, ":", 560, "100"},
		[]any{150, "Serial #:", 560, "464"},
		[]any{150, "Welds", 500, ":", 560, "12"},
		[]any{150, "01/03/2026 a 07/03/2026"},
	)
	_, e, _ := openTypeEditor(t, page)
	b := e.tab
	e.activate(`[data-do=clear]`)
	b.size(900, 600) // the fields are below the page image
	b.do("scroll to the page", chromedp.Evaluate[chromedp.Void](`void scrollTo(0, 0)`))
	for _, word := range []string{"100", "464", "12", "07/03/2026"} {
		clickWord(b, page, word)
	}
	if y := eval[float64](b, `window.scrollY`); y != 0 {
		t.Errorf("the clicks scrolled the window to %v", y)
	}
	const clicked = "Project no:identifier|Serial:identifier|Welds:number|Field 4:date"
	e.expectRows(rowFormat, clicked)
	e.addFields("Due: date, Site")
	e.expectRows(rowFormat, clicked+"|Due:date|Site:text")
}

// A click takes its format from the whole value, and its label from neither a currency nor a neighbouring table cell.
func TestTypeEditor_ProposesFormatAndLabel(t *testing.T) {
	t.Parallel()
	page := printed(
		[]any{150, "Tax slip"},
		[]any{150, "Code", 500, "2500EQVQV", 900, "Distance", 1200, "146KM"},
		[]any{150, "Issued", 500, "22-May-2023", 900, "Hours", 1200, "4.50"},
		[]any{150, "Total due", 500, "INR", 700, "1,41,434"},
		[]any{150, "Object", 500, "Description", 900, "Base (Rp)", 1200, "Total Fare"},
		[]any{150, "24-100", 500, "Crane rental", 900, "60.200.000", 1200, "Rs. 1026.10"},
	)
	_, e, _ := openTypeEditor(t, page)
	b := e.tab
	e.activate(`[data-do=clear]`)
	for _, word := range []string{"2500EQVQV", "146KM", "22-May-2023", "4.50", "1,41,434", "60.200.000", "1026.10"} {
		clickWord(b, page, word)
	}
	e.expectRows(rowFormat, "Code:identifier|Distance:number|Issued:date|Hours:number|Total due:money|Base (Rp):money|Total Fare:money")
}

// A clicked value appears at once, and a click does not reuse a field that has another value.
func TestTypeEditor_PreviewFollowsClicks(t *testing.T) {
	t.Parallel()
	page := printed(
		[]any{150, "Tax slip"},
		[]any{150, "Date:", 700, "31 January 2025"},
		[]any{150, "Driver:", 700, "Ada Quinn"},
		[]any{150, "Net weight:", 700, "13,440 kg"},
		[]any{150, "Date:", 700, "19 February 2025"},
	)
	s, e, _ := openTypeEditor(t, page)
	e.activate(`[data-field=net_weight] [data-do=remove]`)
	for _, word := range []string{"Ada", "13,440", "February"} {
		clickWord(e.tab, page, word)
	}
	e.expectRows(rowValue, "Date=2025-01-31|Driver=Ada Quinn|Net weight=13,440 kg|Date 2=19 February 2025")
	if made := e.save(s, "tax_slip"); len(made.Fields) != 4 {
		t.Errorf("the type is %+v", made)
	}
}
