package office

import "regexp"

var (
	numberWithoutCents = regexp.MustCompile(`^\s*[-−]?\d+(?:[.,'’]\d{3})*(?:[.,]\d)?\s*$`)
	numberWithCents    = regexp.MustCompile(`\d[.,]\d\d\D*$`)
)

// restoreMarks decides what two raised digits after a bare number in a table mean. They are not cents if the column's
// other numbers have none. The digits stay beside the number as superscripts, so that its value is doubted.
func restoreMarks(blocks []Block) {
	for _, table := range blocks {
		undecided := map[int][]*Block{}
		visitCells(table, func(column int, cell []Block) {
			if restoreMarks(cell); len(cell) == 1 && cell[0].withMark != "" {
				undecided[column] = append(undecided[column], &cell[0])
			}
		})
		lacksCents := map[int]bool{}
		visitCells(table, func(column int, cell []Block) {
			switch {
			case undecided[column] == nil || len(cell) != 1 || cell[0].withMark != "":
			case numberWithCents.MatchString(cell[0].Text):
				delete(undecided, column)
			case numberWithoutCents.MatchString(cell[0].Text):
				lacksCents[column] = true
			}
		})
		for column := range lacksCents {
			for _, b := range undecided[column] {
				b.Text, b.styles, b.withMark = b.withMark, nil, ""
			}
		}
	}
}

// visitCells calls visit with the first column and the content of each cell of table.
func visitCells(table Block, visit func(column int, cell []Block)) {
	for _, row := range table.Rows {
		column := 0
		for _, c := range row {
			visit(column, c.Blocks)
			column += max(1, c.Span)
		}
	}
}
