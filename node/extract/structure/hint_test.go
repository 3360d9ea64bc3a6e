package structure_test

import (
	"testing"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/structure"
)

func TestFindHintedTables(t *testing.T) {
	t.Parallel()
	columns := map[string]structure.Expected{
		"Item":   {Name: "item", IsExact: true, HoldsText: true},
		"Code":   {Name: "code", IsExact: true},
		"Qty":    {Name: "quantity", IsExact: true, HoldsFigures: true},
		"Amount": {Name: "amount", IsExact: true, HoldsFigures: true},
	}
	hint := structure.HeadingHint{
		Match:      func(heading string) structure.Expected { return columns[heading] },
		MinColumns: 2,
		IsField:    func(text string) bool { return text == "Driver" },
	}
	for name, c := range map[string]struct{ pages, want string }{
		"within a form":  {"Depot|Leeds;Item|Qty;Bolts|2;Driver|Ann", "[Item|Qty];Bolts|2"},
		"other headings": {"Name|Role;Ann|Chair", ""},
		"single spaces": {
			"Item Qty Amount;Long bolts 2 14.25;Nuts 9 8.50", "[Item|Qty|Amount];Long bolts|2|14.25;Nuts|9|8.50",
		},
		"two lines for each entry": {
			"Item|Qty;Code|Amount;Bolts|2;B-1|14.25;Nuts|9;N-7|18.50",
			"[Item|Qty|Code|Amount];Bolts|2|B-1|14.25;Nuts|9|N-7|18.50",
		},
		"two lines with empty cells": {
			"Item|Code;Qty|Amount;Bolts|B-1;2|14.25;Freight;|9.00;Nuts|N-7;9|18.50",
			"[Item|Code|Qty|Amount];Bolts|B-1|2|14.25;Freight|||9.00;Nuts|N-7|9|18.50",
		},
		"wrapped text between two lines": {
			"Item|Code;Qty|Amount;Bolts|B-1;of steel;2|14.25;Nuts|N-7;9|18.50",
			"[Item|Code|Qty|Amount];Bolts of steel|B-1|2|14.25;Nuts|N-7|9|18.50",
		},
		"first row without figures": {"Item|Qty;Hinge|Sold out;Nuts|9", "[Item|Qty];Hinge|Sold out;Nuts|9"},
		"page break":                {"Item|Qty;Bolts|2;Nuts|9\fPins|4", "[Item|Qty];Bolts|2;Nuts|9;Pins|4"},
		"groups and a total": {
			"Item|Qty;STEEL;Bolts|2;BRASS;Nuts|9;Total|11", "[Item|Qty];STEEL>Bolts|2;BRASS>Nuts|9;=Total 11",
		},
	} {
		if got := describeSet(structure.FindHintedTables(layout.Arrange(printPages(c.pages)), hint)); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", name, got, c.want)
		}
	}
}
