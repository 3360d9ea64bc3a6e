package ui_test

import (
	"slices"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
)

// A click sets a field's format and whole label. A clicked value that its label does not find is saved as a place.
func TestClickedValues_BecomePlaces(t *testing.T) {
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

	if want := []doc.FieldPlace{{Field: "pune_depot_2", Document: id, Page: 1, Box: doc.Box{1000, 420, 1125, 446}}}; !slices.Equal(made.Places, want) {
		t.Errorf("the places are %+v, want %+v", made.Places, want)
	}
}

// A click takes the whole entry, and proposes a format only if all of the entry has it.
func TestTypeEditor_ClickTakesTheWholeValue(t *testing.T) {
	t.Parallel()
	page := printed(
		[]any{150, "Delivery slip"},
		[]any{150, "Site:", 500, "12 Dock Road"},
		[]any{150, "Office", 500, "7 rue Haute"},
		[]any{150, "Depot:", 500, "Hauptweg 45, 8001 Bern"},
		[]any{150, "Yard:", 500, "Lindenweg 23"},
		[]any{150, "Store:", 500, "88 Broadway"},
		[]any{150, "Weight:", 500, "310 kg"},
		[]any{150, "Pallets: 64 Colour: red"},
	)
	_, e, _ := openTypeEditor(t, page)
	if got := eval[string](e.tab, `document.querySelector('[data-field=site]')?.dataset.kind ?? ''`); got == "number" {
		t.Error("the address is proposed as a number")
	}
	e.activate(`[data-do=clear]`)
	for _, word := range []string{"Dock", "7", "8001", "23", "88", "310", "64"} {
		clickWord(e.tab, page, word)
	}
	e.expectRows(rowValue, "Site=12 Dock Road|Office=7 rue Haute|Depot=Hauptweg 45, 8001 Bern|Yard=Lindenweg 23|Store=88 Broadway|Weight=310 kg|Pallets=64")
	e.expectRows(rowFormat, "Site:text|Office:text|Depot:text|Yard:text|Store:text|Weight:number|Pallets:number")
}

// The editor says before saving that a click cannot teach its field.
func TestTypeEditor_WarnsAboutAClickThatTeachesNothing(t *testing.T) {
	t.Parallel()
	page := printed([]any{150, "Delivery slip"}, []any{150, "Driver:", 500, "Ada Quinn"}, []any{150, "Site:", 500, "12 Dock Road"})
	s, e, _ := openTypeEditor(t, page)
	e.activate(`[data-do=clear]`)
	clickWord(e.tab, page, "Dock")
	e.setValue(`.def-row [name=kind]`, "date")
	e.activate("#save")
	e.until("the editor warns", `document.querySelector('[data-part=error]').textContent.includes('in the field’s format')`)
	if s.types.Has("delivery_slip") {
		t.Fatal("the type is saved")
	}
	e.activate("[data-anyway]")
	e.until("the type is saved", `!!document.querySelector('[data-part=saved] .notice')`)
	if made, err := s.types.Get(t.Context(), "delivery_slip"); err != nil || len(made.Places) > 0 {
		t.Errorf("the type is %+v, error %v", made, err)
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

func TestTypeEditor_RefusesTwoFieldsWithOneName(t *testing.T) {
	t.Parallel()
	s, e, _ := openTypeEditor(t, printed([]any{150, "Delivery slip"}, []any{150, "Driver:", 500, "Ada Quinn"}))
	e.activate(`[data-do=clear]`)
	e.addFields("Driver, Site")
	e.setValue(`[data-field=site] [name=name]`, "driver")
	e.activate("#save")
	e.until("the field has the error", `!!document.querySelector('[data-field=site]:has([aria-invalid]:focus) #name-error')`)
	e.expect("400")
	e.setValue(`[data-field=site] [name=name]`, "Yard")
	if made := e.save(s, "delivery_slip"); len(made.Fields) != 2 {
		t.Errorf("the type is %+v", made)
	}
}

// A click takes no neighbouring value for a label. It stores the place of the whole entry instead.
func TestTypeEditor_ClickTakesNoValueForALabel(t *testing.T) {
	t.Parallel()
	page := printed(
		[]any{150, "Hire slip"},
		[]any{150, "Marlowe Plant", 900, "Anna Berger"},
		[]any{150, "Quay House", 900, "12 Dock Road"},
		[]any{150, "Leeds", 900, "Hull HU1 1UZ"},
		[]any{150, "Makita 18 V drill set"},
		[]any{150, "Summer Fair 14 June 2026"},
		[]any{150, "Ines Holt"},
		[]any{150, "Eastfield"},
		[]any{150, "Due date 15 July 2026"},
		[]any{150, "Bay 4 North"},
	)
	for i, w := range page.Words { // the lines of a block stand close together
		if shift := map[int]int{2: 54, 3: 108, 7: 54}[w.Line]; shift > 0 {
			page.Words[i].Box[1], page.Words[i].Box[3] = w.Box[1]-shift, w.Box[3]-shift
		}
	}
	s, e, _ := openTypeEditor(t, page)
	e.activate(`[data-do=clear]`)
	e.addFields("Street, Tool, Opening, Depot, Return, Loading bay")
	for _, click := range [][2]string{
		{"street", "Dock"}, {"tool", "18"}, {"opening", "June"}, {"depot", "Eastfield"}, {"return", "July"}, {"loading_bay", "4"},
	} {
		e.activate(`[data-field=` + click[0] + `] [data-do=point]`)
		clickWord(e.tab, page, click[1])
	}
	e.expectRows(rowValue, "Street=12 Dock Road|Tool=Makita 18 V drill set|Opening=14 June 2026|Depot=Eastfield|Return=2026-07-15|Loading bay=4 North")
	e.expectRows(`'=' + (row.querySelector('.def-labels')?.textContent ?? '')`, "Street=|Tool=|Opening=|Depot=|Return=Label: Due date|Loading bay=Label: Bay")
	made := e.save(s, "hire_slip")
	for _, name := range []string{"street", "tool", "opening", "depot"} {
		if f, _ := made.Field(name); len(f.Labels) > 1 || len(made.PlacesOf(name)) != 1 {
			t.Errorf("%s has the labels %q and the places %v", name, f.Labels, made.PlacesOf(name))
		}
	}
}

// A click keeps a label without a colon that is in smaller print above the value, or heads one of two columns of figures.
func TestTypeEditor_ClickTakesALabelFromAbove(t *testing.T) {
	t.Parallel()
	page := printed(
		[]any{150, "Hire slip"}, []any{150, "Slip no:", 500, "HS-700"}, []any{150, "Foreman"}, []any{150, "Ada Quinn"},
		[]any{150, "Season", 700, "Annual rent"}, []any{150, "2027", 700, "22,200.00"},
	)
	for i, w := range page.Words {
		if w.Text == "Foreman" {
			page.Words[i].Box[1], page.Words[i].Box[3] = w.Box[1]+62, w.Box[3]+54
		}
	}
	_, e, _ := openTypeEditor(t, page)
	e.activate(`[data-do=clear]`)
	clickWord(e.tab, page, "Ada")
	clickWord(e.tab, page, "22,200.00")
	e.expectRows(rowValue, "Foreman=Ada Quinn|Annual rent=22,200.00")
}

// A label that reads more than the clicked line does not settle the click.
func TestTypeEditor_StoresAPlaceIfTheLabelReadsMore(t *testing.T) {
	t.Parallel()
	page := printed(
		[]any{150, "Hire slip"}, []any{150, "Slip no:", 500, "HS-700"},
		[]any{150, "Hirer:"}, []any{150, "Anna Berger"}, []any{150, "Dock Road"},
	)
	for i, w := range page.Words {
		shift := 54 * max(0, w.Line-2)
		page.Words[i].Box[1], page.Words[i].Box[3] = w.Box[1]-shift, w.Box[3]-shift
	}
	s, e, _ := openTypeEditor(t, page)
	e.activate(`[data-do=clear]`)
	clickWord(e.tab, page, "Anna")
	if made := e.save(s, "hire_slip"); len(made.PlacesOf("hirer")) != 1 {
		t.Errorf("the type is %+v", made)
	}
}
