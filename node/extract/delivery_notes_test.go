package extract_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func TestDeliveredQuantities(t *testing.T) {
	t.Parallel()
	const head = "Calder Fixings Ltd\n\nDELIVERY NOTE\n\nDelivery note no   DN-70412\nDate               16 April 2026\n\n"
	const plain = "Item code   Description      Quantity\nCF-210      Coach screws     25\nCF-884      Joist hangers    10\n"
	for name, c := range map[string]struct {
		table      string
		want       []string
		isAccepted bool
	}{
		"one column":           {plain, []string{"25", "10"}, true},
		"ordered and shipped":  {"Description    Order Qty   Ship Qty   B/O\nPost bases     8           0          8", []string{"0"}, true},
		"beside quantity":      {"Description    Quantity    Delivered\nPost bases     8           3", []string{"3"}, false},
		"a table to follow":    {plain + "\nTo follow:\nItem code   Description      Quantity\nCF-902      Post bases       8", []string{"25", "10"}, true},
		"a section to follow":  {plain + "Back ordered\nCF-902      Post bases       8", []string{"25", "10"}, false},
		"a remark":             {plain + "            5 to follow", []string{"25", "10"}, false},
		"only ordered":         {"SKU    Description    Qty ordered\nB-7    Post bases     8", []string{"8"}, false},
		"an unknown column":    {"Description    Quantity    Loaded\nPost bases     8           3", []string{"8"}, false},
		"a row without figure": {plain + "CF-902      Post bases       n/a", []string{"25", "10", ""}, false},
		"a tall row":           {plain + "\n\n\n\nCF-902      Post bases       8", []string{"25", "10", "8"}, true},
		"a weight set apart": {
			"Description    Quantity    Unit\nPost bases     8           pcs\n\n\nGross weight   12          kg",
			[]string{"8", "12"}, false,
		},
		"a row far below": {plain + "\n\n\n\n\n\n\n\nCF-902      Post bases       8", []string{"25", "10"}, false},
	} {
		r := answerText(t, head+c.table)
		table := fixturetest.Field(r.Fields, "line_items")
		if got := columnValues(r, "line_items", "quantity"); r.Type != "delivery_note" || !slices.Equal(got, c.want) || table.Accepted != c.isAccepted {
			t.Errorf("%s: type %s, quantities %q, want %q; table %+v", name, r.Type, got, c.want, table.Checks)
		}
		if isReported := strings.Contains(fmt.Sprint(r.Warnings), "CF-902"); name == "a row far below" && !isReported {
			t.Errorf("%s: no warning quotes the row: %v", name, r.Warnings)
		}
		if !c.isAccepted && r.Route != "review" {
			t.Errorf("%s: the note finishes with unverified quantities", name)
		}
	}
}
