package extract

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check/final"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

const (
	itemsHeader = "Description        Qty     Unit price          Amount\n"
	wallUnits   = "Wall unit           5       320.00           1,600.00\n"
	worktops    = "Worktop             5        80.00             400.00\n"
)

func invoiceWithTable(table string) doc.Reading {
	reading := fixturetest.Pages(`Dunstead Joinery Ltd                        Invoice
73 Kiln Road                                Invoice no.       77120
Derby DE21 4AW                              Invoice date      14.03.2026
VAT No. GB487842002

Bill to:
Harbour Works Ltd


` + table + `
                           Subtotal         £2,000.00
                           VAT 20%            £400.00
                           Total            £2,400.00`)
	reading.Pages[0].Source = doc.FromText
	return reading
}

func TestLineItemStatus(t *testing.T) {
	t.Parallel()
	invoice := fixturetest.Type(t, "invoice")
	strict := invoice
	strict.Needed = append(slices.Clone(invoice.Needed), "line_items")
	for name, c := range map[string]struct {
		table string
		want  doc.LineItemStatus
	}{
		"plain":       {itemsHeader + wallUnits + worktops, doc.LineItemsComplete},
		"with remark": {itemsHeader + wallUnits + "Colour: grey\n" + worktops, doc.LineItemsComplete},
		"no table":    {"", doc.LineItemsMissing},
		"row lost":    {itemsHeader + wallUnits, doc.LineItemsUnbalanced},
		"rows-column-dropped": {`Goods                      Cases                Value
Wall unit                      4             1,600.00
Worktop                        5               400.00
`, doc.LineItemsPartial},
	} {
		got := answerWithMemory(t, invoice, nil, invoiceWithTable(c.table))
		if got.LineItemStatus != c.want || got.Route == doc.RouteReview {
			t.Errorf("%s: status %q and route %s, want %q without review", name, got.LineItemStatus, got.Route, c.want)
		}
		out, err := New(Config{}).Answer(WordsFromPages(invoiceWithTable(c.table)), Question{Type: strict.Name, Types: []doc.Type{strict}})
		if err != nil || (out.Result.Route == doc.RouteReview) != c.want.IsIncomplete() {
			t.Errorf("%s: route %s, %v where complete rows are required", name, out.Result.Route, err)
		}
	}
}

// The check must notice the loss of any cell, whichever reader lost it, and must forget the loss once it is repaired.
func TestLineItemStatus_FollowsTheCells(t *testing.T) {
	t.Parallel()
	invoice, reading := fixturetest.Type(t, "invoice"), invoiceWithTable(itemsHeader+wallUnits+worktops)
	for _, column := range []string{"description", "quantity", "unit_price"} {
		res := answerWithMemory(t, invoice, nil, reading)
		row := res.Field("line_items").Rows[1]
		res.Field("line_items").Rows[1] = slices.DeleteFunc(slices.Clone(row), func(f doc.Field) bool { return f.Name == column })
		if final.Apply(invoice, &res, reading.Pages); res.LineItemStatus != doc.LineItemsPartial || res.Field("line_items").Accepted {
			t.Errorf("without %s: status %q, want partial and unverified rows", column, res.LineItemStatus)
		}
		res.Field("line_items").Rows[1] = row
		if final.Apply(invoice, &res, reading.Pages); res.LineItemStatus != doc.LineItemsComplete || !res.Field("line_items").Accepted {
			t.Errorf("with %s again: status %q, want complete and accepted rows", column, res.LineItemStatus)
		}
	}
}

func TestDescriptionsWrapAboveTheirFigures(t *testing.T) {
	t.Parallel()
	unit, top := strings.Replace(wallUnits, "Wall unit", "with door", 1), strings.Replace(worktops, "Worktop", "in teak", 1)
	for table, want := range map[string]string{
		"Wall unit\n" + unit + "Worktop\noiled and\n" + top: "Wall unit with door|Worktop oiled and in teak",
		"Wall unit\n" + unit + "and shelf\nWorktop\n" + top: "Wall unit with door and shelf|Worktop in teak",
	} {
		var got []string
		res := answerWithMemory(t, fixturetest.Type(t, "invoice"), nil, invoiceWithTable(itemsHeader+table))
		for _, row := range res.Field("line_items").Rows {
			got = append(got, fixturetest.Field(row, "description").Value)
		}
		if strings.Join(got, "|") != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// The lines are evenly spaced, so only the whole table shows where the figures stand beside a description.
func TestEvenlySpacedItems(t *testing.T) {
	t.Parallel()
	const long = "Wall unit in oak"
	for name, c := range map[string]struct {
		lines, want string // a line that ends with * has figures
		status      doc.LineItemStatus
	}{
		"top":              {long + "*|with two doors|Worktop*", long + " with two doors|Worktop", doc.LineItemsComplete},
		"top with detail":  {long + "*|Grey|Desk*", long + " Grey|Desk", doc.LineItemsComplete},
		"top or middle":    {"Worktop*|" + long + "|With two doors*|And shelf", "", doc.LineItemsPartial},
		"middle by case":   {"Worktop*|Unit|with doors*|and shelf", "Worktop|Unit with doors and shelf", doc.LineItemsComplete},
		"bottom by case":   {"Worktop*|" + long + "|with doors*", "Worktop|" + long + " with doors", doc.LineItemsComplete},
		"bottom":           {long + "|and a top in teak|Grey*|" + long + "|Red*", long + " and a top in teak Grey|" + long + " Red", doc.LineItemsComplete},
		"middle or bottom": {long + "|Grey*|" + long + "|White*", "", doc.LineItemsPartial},
		"free item":        {"Unit*|Handles             2                            FREE|Desk*", "Unit|Handles|Desk", doc.LineItemsComplete},
		"only the first":   {long + "|with doors*|Desk*", long + " with doors|Desk", doc.LineItemsComplete},
		"top or bottom":    {"Worktop*|" + long + "|Shelves*", "", doc.LineItemsPartial},
	} {
		table := []string{strings.TrimSpace(itemsHeader)}
		for line := range strings.SplitSeq(c.lines, "|") {
			if text, hasFigures := strings.CutSuffix(line, "*"); hasFigures {
				line = fmt.Sprintf("%-20s5       200.00           1,000.00", text)
			}
			table = append(table, line)
		}
		var got []string
		res := answerWithMemory(t, fixturetest.Type(t, "invoice"), nil, invoiceWithTable(strings.Join(table, "\n")+"\n"))
		for _, row := range res.Field("line_items").Rows {
			got = append(got, fixturetest.Field(row, "description").Value)
		}
		if f := res.Field("line_items"); c.want == "" && (f.Accepted || !slices.Equal(f.FailedChecks, []string{"clear-row-boundaries"})) {
			t.Errorf("%s: accepted %t with the failed checks %q", name, f.Accepted, f.FailedChecks)
		}
		if res.LineItemStatus != c.status || res.Route == doc.RouteReview || c.want != "" && strings.Join(got, "|") != c.want {
			t.Errorf("%s: %s rows %q with route %s, want %s rows %q", name, res.LineItemStatus, got, res.Route, c.status, c.want)
		}
	}
}

func TestSectionTitlesJoinNoItem(t *testing.T) {
	t.Parallel()
	items := strings.Repeat("Wall unit           5       100.00             500.00\n", 2)
	res := answerWithMemory(t, fixturetest.Type(t, "invoice"), nil, invoiceWithTable(itemsHeader+"Kitchen\n"+items+"Bathroom\n"+items))
	var got []string
	for _, row := range res.Field("line_items").Rows {
		got = append(got, fixturetest.Field(row, "description").Value)
	}
	if want := slices.Repeat([]string{"Wall unit"}, 4); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
