package typedraft

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/rules/forms"
	"github.com/recto-edge/recto/node/extract/structure"
)

func stockReport(town, month, batch, remark string) Example {
	return exampleOf(typeset(
		textLine{0, 44, "Stock Report " + town}, textLine{60, 22, "Batch:|" + batch}, textLine{30, 22, "Keeper:|Ann Lee"},
		textLine{30, 22, "Route via " + town + ":|North"}, textLine{30, 22, "Remark:|" + remark},
		textLine{90, 22, "Article|Shelf|Volume " + month + " 2026"},
		textLine{24, 22, "Relay|4|7.50"}, textLine{24, 22, "Cable|5|2.25"}, textLine{24, 22, "Filter|6|4.00"},
	))
}

func TestProposeTakesVaryingTextForAValue(t *testing.T) {
	t.Parallel()
	proposed := must(Propose(
		stockReport("Leeds", "March", "17", ""), exampleOf(boxedForm()),
		stockReport("Derby", "April", "18B", "Damp"), stockReport("Truro", "June", "19", "Recounted"),
	))
	const want = "Batch=identifier, Keeper=text, Remark=text, Line items=table{Article=text, Shelf=number, Volume=number}"
	if got := outline(must(Rows(proposed))); got != want || proposed.Title != "Stock Report" {
		t.Errorf("%q with %s, want %s", proposed.Title, got, want)
	}
	for _, varying := range []string{"leeds", "march", "2026"} {
		if stored := string(must(json.Marshal(proposed))); strings.Contains(strings.ToLower(stored), varying) {
			t.Errorf("the type has %q: %s", varying, stored)
		}
	}
}

func TestProposeTakesAChangingDateAndNoSlogan(t *testing.T) {
	t.Parallel()
	priceList := func(date string) Example {
		return exampleOf(typeset(
			textLine{0, 44, "Price List"}, textLine{60, 22, "All prices are valid from " + date},
			textLine{60, 22, "These terms were agreed on 2 May 2019"}, textLine{60, 22, "Our motto:|Quality that you can trust"},
			textLine{30, 22, "Keeper:|Ann Lee"},
		))
	}
	proposed := must(Propose(priceList("14 March 2026"), priceList("21 March 2026"), priceList("28 March 2026")))
	if got, want := outline(must(Rows(proposed))), "Are valid from=date, Keeper=text"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestProposeReadsCheckboxes(t *testing.T) {
	t.Parallel()
	reading := typeset(
		textLine{0, 44, "Work Order"}, textLine{60, 22, "Job:|J-17"}, textLine{60, 22, "Priority:|☐ Low ☒ Normal ☐ Very urgent"},
		textLine{60, 22, "Insured:|☐ Yes ☒ No"}, textLine{60, 22, "Trade:|☐ Roofing"}, textLine{14, 22, "|☒ Plumbing"},
	)
	page := &reading.Pages[0]
	page.Words = slices.DeleteFunc(page.Words, func(w doc.Word) bool { // the boxes of the first group are drawn
		isDrawn := w.Line == 2 && strings.ContainsAny(w.Text, "☐☒")
		if isDrawn {
			page.Ticks = append(page.Ticks, doc.Tick{Box: doc.Box{w.Box[2] - 16, w.Box[1] + 3, w.Box[2], w.Box[3] - 3}, On: w.Text == "☒"})
		}
		return isDrawn
	})
	ex := exampleOf(reading)
	proposed := must(Propose(ex))
	var got []string
	for _, r := range must(Rows(proposed)) {
		got = append(got, r.Kind+":"+strings.Join(r.Options, "/"))
	}
	if want := []string{"identifier:", "choice:Low/Normal/Very urgent", "yes_no:", "choice:Roofing/Plumbing"}; !slices.Equal(got, want) {
		t.Errorf("got %q with %q, want %q", got, valuesOf(proposed, ex), want)
	}
}

func TestRuledBoxesAreNotATable(t *testing.T) {
	t.Parallel()
	_, pairs := forms.Outline(boxedForm())
	table := &structure.Table{Columns: []structure.Column{{Headings: []string{"Report"}}, {Headings: []string{"Visit"}}}}
	for _, texts := range [][2]string{
		{"Certificate number CC-0412", "Customer Oakfield Dairies"}, {"Serial number SN-88213", "Calibrated by Helen Marsh"},
	} {
		cells := make([]structure.TableCell, 2)
		cells[0].Text, cells[1].Text = texts[0], texts[1]
		table.Rows = append(table.Rows, structure.Row{Cells: cells})
	}
	if kept := dataTables([]*structure.Table{table}, pairs); len(kept) > 0 {
		t.Error("the boxes are taken for a table")
	}
}

func TestAnAmountNeedsACurrency(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ page, label, printed, want string }{
		{"Prices in GBP", "Labour hours", "4.50", "number"},
		{"Time sheet", "Total", "4.50", "number"},
		{"Prices in GBP", "Total", "4.50", "money"},
		{"Report", "Parts (GBP)", "4.50", "money"},
		{"Report", "Parts", "£4.50", "money"},
		{"Report", "Parts", "4,50 EUR", "money"},
	} {
		if got := exampleOf(fixturetest.Columns(c.page)).kindOf(c.label, []string{c.printed}); got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}
