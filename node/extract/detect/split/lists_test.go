package split

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestHasOnlyRecords(t *testing.T) {
	t.Parallel()
	const header, record = "Description,Quantity,Amount", "Hinge,2,12.00"
	for name, c := range map[string]struct {
		rows       []string
		headerRows int
		want       bool
	}{
		"records":           {[]string{record, record}, 0, true},
		"a repeated header": {[]string{header, record, record}, 1, true},
		"another header":    {[]string{header, record, header, record}, 1, false},
		"a total":           {[]string{record, "Total,,12.00"}, 0, false},
	} {
		table := doc.Block{Kind: doc.BlockTable, HeaderRows: c.headerRows}
		for _, line := range c.rows {
			var row []doc.BlockCell
			for text := range strings.SplitSeq(line, ",") {
				row = append(row, doc.BlockCell{Text: text})
			}
			table.Rows = append(table.Rows, row)
		}
		if got := hasOnlyRecords(doc.Page{Blocks: []doc.Block{table}}); got != c.want {
			t.Errorf("%s: got %t, want %t", name, got, c.want)
		}
	}
}
