package split

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file recognises the pages of a long list in a file that states its tables, such as a spreadsheet. All these pages
// have one layout and different figures, which in a scan would suggest a stack.

// minRecordCells is the number of filled cells that tells a row of a list from a title, or from a label and its value.
const minRecordCells = 3

// continuesList reports whether the page break between before and page lies within a list.
func continuesList(before, page doc.Page) bool {
	const reach = 2 // a subtotal or a group heading may stand beside the break
	if len(before.Blocks) == 0 || len(page.Blocks) == 0 {
		return false
	}
	above, below := before.Blocks[len(before.Blocks)-1], page.Blocks[0]
	if below.Kind != doc.BlockTable || !below.Continued || slices.Contains(below.AfterBlank, 0) {
		return false
	}
	isFilled := func(row []doc.BlockCell) bool {
		return len(row) > 1 && countFilled(row) >= min(len(row), minRecordCells)
	}
	return slices.ContainsFunc(lastOf(above.Rows, reach), isFilled) && slices.ContainsFunc(below.Rows[:min(len(below.Rows), reach)], isFilled)
}

// hasOnlyRecords reports whether page consists of the rows of one list, so that no document can begin on it.
func hasOnlyRecords(page doc.Page) bool {
	if len(page.Blocks) != 1 || len(page.Blocks[0].AfterBlank) > 0 {
		return false
	}
	table := page.Blocks[0]
	isSparse := func(row []doc.BlockCell) bool { return countFilled(row) < minRecordCells }
	return !slices.ContainsFunc(table.Rows, isSparse) && !mixesWordsAndFigures(table.Rows[table.HeaderRows:])
}

// mixesWordsAndFigures reports whether a column has both plain words and plain figures, as where another document's
// labels or column headings interrupt a list.
func mixesWordsAndFigures(rows [][]doc.BlockCell) bool {
	hasWords, hasFigures := map[int]bool{}, map[int]bool{}
	for _, row := range rows {
		for i, cell := range row {
			switch digits, letters := value.Counts(cell.Text); {
			case digits == 0 && letters > 0:
				hasWords[i] = true
			case digits > 0 && letters == 0:
				hasFigures[i] = true
			}
			if hasWords[i] && hasFigures[i] {
				return true
			}
		}
	}
	return false
}

func countFilled(row []doc.BlockCell) (n int) {
	for _, cell := range row {
		if cell.Text != "" {
			n++
		}
	}
	return n
}

// continuesList reports whether the page with the given number begins within a list.
func (r run) continuesList(number int) bool {
	pages := r.account.Pages()
	return number > 1 && continuesList(pages[number-2], pages[number-1])
}

// isWithinList reports whether the page with the given number has nothing but further rows of a list.
func (r run) isWithinList(number int) bool {
	return r.continuesList(number) && hasOnlyRecords(r.account.Pages()[number-1])
}
