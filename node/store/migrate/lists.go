package migrate

import (
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/extract/core/celltype"
)

// ListSchema returns the types and values of a reference list that 0.16.0 stored, which has only the text of its cells.
// That text does not show which cells a workbook stored as numbers, so a cell with two readings stays unreadable.
func ListSchema(columns []string, keyColumn string, rows [][]string) reflist.Schema {
	schema := reflist.Schema{Columns: make([]reflist.Column, len(columns)), Omitted: []string{keyColumn}}
	for k := range columns {
		cells := make([]string, len(rows))
		for i, row := range rows {
			if k < len(row) {
				cells[i] = row[k]
			}
		}
		schema.Columns[k], _ = celltype.Decide(celltype.Input{Cells: cells, IsFileLost: true})
	}
	return schema
}
