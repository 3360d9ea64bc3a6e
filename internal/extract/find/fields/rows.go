package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// dropSharedRows removes duplicates when one printed row was extracted into several table fields of fs. The row
// stays in the table that recognised the most cells in it. Duplicates arise when tables have the same headings, as
// earnings and deductions on a payslip do.
func dropSharedRows(fs []doc.Field) {
	type place struct {
		page int
		box  doc.Box
	}
	at := func(row []doc.Field) (place, bool) {
		if len(row) == 0 || row[0].Box == nil {
			return place{}, false
		}
		return place{row[0].Page, *row[0].Box}, true
	}
	maxCells := map[place]int{}
	for _, f := range fs {
		for _, row := range f.Rows {
			if p, ok := at(row); ok {
				maxCells[p] = max(maxCells[p], len(row))
			}
		}
	}
	for i := range fs {
		fs[i].Rows = slices.DeleteFunc(fs[i].Rows, func(row []doc.Field) bool {
			p, ok := at(row)
			return ok && len(row) < maxCells[p]
		})
	}
}
