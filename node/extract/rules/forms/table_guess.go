package forms

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// mapRemainingColumns guesses the meaning of printed table columns whose headings matched no label in the table's
// definition, spec. The leftmost column is taken to be a text column, like "Materials" in "Materials | Hours |
// Rate". If exactly one printed column and one defined column are then left, they are paired. It updates columns
// in place.
func mapRemainingColumns(spec doc.FieldSpec, columns []column) {
	isFree := func(c column) bool { return c.spec < 0 && !c.isExcluded }
	var unmapped []int // unmapped columns of spec
	for k := range spec.Columns {
		if !hasColumn(columns, k) {
			unmapped = append(unmapped, k)
		}
	}
	if i := bestTextColumn(spec, unmapped, columns[0].Heading()); i >= 0 && isFree(columns[0]) {
		columns[0].spec, columns[0].isGuessed = unmapped[i], true
		unmapped = slices.Delete(unmapped, i, i+1)
	}
	if len(unmapped) == 1 && !isUnitOfQuantity(spec, unmapped[0]) && countMapped(columns) == len(columns)-1 && slices.ContainsFunc(columns, isFree) {
		last := &columns[slices.IndexFunc(columns, isFree)]
		last.spec, last.isGuessed = unmapped[0], true
	}
	if !slices.ContainsFunc(columns, isFree) {
		mapOnlyQuantity(spec, columns)
	}
}

// bestTextColumn picks the text column of a table's definition that best fits a printed heading. unmapped lists
// the candidates, as indexes into spec.Columns. The winner is the column whose title and description share the
// most words with heading, or the first on a tie. The result is an index into unmapped, or -1 if no candidate is a
// text column.
func bestTextColumn(spec doc.FieldSpec, unmapped []int, heading string) int {
	best, maxShared := -1, -1
	for i, k := range unmapped {
		col := spec.Columns[k]
		if n := countMatching(significantWords(heading), significantWords(col.Title+" "+col.Description), sameStem); n > maxShared && isTextType(col.Type) && !isUnitOfQuantity(spec, k) {
			best, maxShared = i, n
		}
	}
	return best
}
