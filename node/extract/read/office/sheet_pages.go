package office

import (
	"cmp"
	"iter"
	"math"
	"slices"
)

// Names of the parts of a sheet that are not read.
const (
	omittedSheetChart = "a chart"
	omittedControl    = "a form control"
	omittedDrawing    = "a drawing"
)

// sheetDrawing is what a sheet displays besides its cells.
type sheetDrawing struct {
	objects []sheetObject
	// tickBoxes are the check boxes and option buttons, each as a row with its sign and label.
	tickBoxes []Line
	// marginPictures are the images in headers and footers, by Excel's names: LH, CFFIRST.
	marginPictures map[string][]Block
}

// sheetObject is a text box or a picture, and the cell at its top left corner.
type sheetObject struct {
	at     cellPosition
	blocks []Block
}

// maxTickBoxes limits the tick boxes of a sheet.
const maxTickBoxes = maxRows

func (d *sheetDrawing) add(at cellPosition, blocks []Block) {
	if !Empty(blocks) {
		at.row, at.column = min(max(at.row, 0), math.MaxInt32), max(at.column, 0)
		d.objects = append(d.objects, sheetObject{at, blocks})
	}
}

func (d *sheetDrawing) addTickBox(at cellPosition, isTicked bool, label string) {
	v := Value{Column: min(max(at.column, 0), lastColumn), Text: tickBox(isTicked) + label}
	d.tickBoxes = append(d.tickBoxes, Line{Number: at.row, Values: []Value{v}})
}

// insertTickBoxes returns lines with each tick box in the first empty cell from its position on.
func (d *sheetDrawing) insertTickBoxes(lines []Line) []Line {
	for _, box := range d.tickBoxes {
		i, found := slices.BinarySearchFunc(lines, box, func(a, b Line) int { return cmp.Compare(a.Number, b.Number) })
		if !found {
			lines = slices.Insert(lines, i, box)
			continue
		}
		v, values, at := box.Values[0], lines[i].Values, 0
		for ; at < len(values) && values[at].Column <= v.Column; at++ {
			v.Column = max(v.Column, values[at].Column+1)
		}
		lines[i].Values = slices.Insert(values, at, v)
	}
	return lines
}

// appendSheet appends a sheet whose cells are the table t. The sheet, and each further copy of a form on it, begins a
// page and has the page header and footer.
func (c *sheetConverter) appendSheet(name string, t Block, layout sheetLayout, drawing sheetDrawing) {
	objects, page, opening := drawing.objects, 1, []Block{pageBreak(), sheetHeading(name)}
	slices.SortStableFunc(objects, func(a, b sheetObject) int {
		return cmp.Or(a.at.row-b.at.row, a.at.column-b.at.column)
	})
	for _, o := range objects {
		c.size.addBlocks(o.blocks)
	}
	t.breaksAfter = slices.Compact(slices.Sorted(slices.Values(layout.breaksAfter)))
	for lastRow, form := range splitForms(t) {
		own, _ := slices.BinarySearchFunc(objects, lastRow+1, func(o sheetObject, row int) int { return o.at.row - row })
		pages := 1 + max(len(form.breaksAfter), (len(form.Rows)-1)/RowsPerPage)
		header, footer := c.convertMargins(name, layout, drawing, page, pages)
		if c.size.exceeded() {
			return
		}
		c.Blocks = append(c.Blocks, slices.Concat(opening, header, placeObjects(form, objects[:own]), footer)...)
		objects, page, opening = objects[own:], page+pages, opening[:1]
	}
}

// convertMargins returns the different headers and footers of count pages, which begin with the given page.
func (c *sheetConverter) convertMargins(
	name string, layout sheetLayout, drawing sheetDrawing, first, count int,
) (header, footer []Block) {
	seen := map[string]bool{}
	convert := func(code, side string, kind pageKind) []Block {
		if seen[side+code] || !c.size.add(elementSize*len(code)) {
			return nil
		}
		seen[side+code] = true
		return c.convertMargin(code, name, func(part string) []Block {
			blocks, found := drawing.marginPictures[part+side+string(kind)]
			if !found {
				c.omit(omittedImage)
			}
			return blocks
		})
	}
	for page := first; page < first+min(count, 3); page++ { // the first, an even and an odd page
		kind := layout.kindOfPage(page)
		header = append(header, convert(layout.margins[kind].header, "H", kind)...)
		footer = append(footer, convert(layout.margins[kind].footer, "F", kind)...)
	}
	if len(footer) > 0 {
		footer = slices.Insert(footer, 0, Block{}, Block{})
	}
	return header, footer
}

// splitForms yields the copies of a form on the sheet t, each after the number of its last row.
func splitForms(t Block) iter.Seq2[int, Block] {
	return func(yield func(int, Block) bool) {
		for _, lastRow := range findFormEnds(t) {
			if !yield(lastRow, t.cutRows(lastRow)) {
				return
			}
			t.breaksAfter = t.breaksAfter[min(1, len(t.breaksAfter)):] // the break at lastRow
		}
	}
}

// findFormEnds returns the page breaks of t after which the sheet repeats one of its first rows, such as a title, and
// finally a number beyond all rows. At the other page breaks, the table continues.
func findFormEnds(t Block) (ends []int) {
	const comparedRows = 8
	sameText := func(a, b Cell) bool { return cellText(a) == cellText(b) }
	previous := 0
	if !new(expansion).addBlocks([]Block{t}) {
		t.breaksAfter = nil // the layout reports the limit
	}
	for _, lastRow := range t.breaksAfter {
		next, _ := slices.BinarySearch(t.rowNumbers, lastRow+1)
		for i := range min(comparedRows, next-previous, len(t.Rows)-next) {
			if slices.EqualFunc(t.Rows[i], t.Rows[next+i], sameText) {
				ends, previous = append(ends, lastRow), next
				break
			}
		}
	}
	return append(ends, math.MaxInt-1)
}

// cutRows removes the rows up to the number lastRow from the table b, and returns them as a table.
func (b *Block) cutRows(lastRow int) Block {
	head := *b
	rows, _ := slices.BinarySearch(b.rowNumbers, lastRow+1)
	breaks, _ := slices.BinarySearch(b.breaksAfter, lastRow)
	head.Rows, head.rowNumbers, head.breaksAfter = b.Rows[:rows], b.rowNumbers[:rows], b.breaksAfter[:breaks]
	b.Rows, b.rowNumbers = b.Rows[rows:], b.rowNumbers[rows:]
	b.breaksAfter = b.breaksAfter[breaks:]
	return head
}

// beginsPage reports whether the file states a page break above row i of the table b.
func (b *Block) beginsPage(i int) bool {
	if i == 0 || len(b.breaksAfter) == 0 {
		return false
	}
	at, _ := slices.BinarySearch(b.breaksAfter, b.rowNumbers[i-1])
	return at < len(b.breaksAfter) && b.breaksAfter[at] < b.rowNumbers[i]
}

// placeObjects returns the table t with the sorted objects above it, below it, or between rows that a blank row
// separates. An object beside a list follows the list, which stays whole.
func placeObjects(t Block, objects []sheetObject) (out []Block) {
	breakAbove := func(row int) {
		for len(t.breaksAfter) > 0 && t.breaksAfter[0] < row {
			out, t.breaksAfter = append(out, pageBreak()), t.breaksAfter[1:]
		}
	}
	for _, o := range objects {
		i, _ := slices.BinarySearch(t.rowNumbers, o.at.row)
		for i > 0 && i < len(t.Rows) && t.continuesAt(i) {
			i++
		}
		if i > 0 {
			breakAbove(t.rowNumbers[0])
			out = append(out, t.cutRows(t.rowNumbers[i-1]))
		}
		breakAbove(o.at.row)
		out = append(out, slices.Concat([]Block{{}}, o.blocks, []Block{{}})...)
	}
	if len(t.Rows) > 0 {
		breakAbove(t.rowNumbers[0])
		out = append(out, t)
	}
	return out
}

// continuesAt reports whether row i of the table b belongs to the rows above: it follows them directly, or there are
// rows of a list on both sides of the gap.
func (b *Block) continuesAt(i int) bool {
	const reach, minCells = 2, 3 // a total or a group heading may stand beside the gap
	isOfList := func(row Row) bool {
		return len(slices.DeleteFunc(slices.Clone(row), func(c Cell) bool { return len(c.Blocks) == 0 })) >= minCells
	}
	above, below := b.Rows[max(0, i-reach):i], b.Rows[i:min(len(b.Rows), i+reach)]
	return b.rowNumbers[i] == b.rowNumbers[i-1]+1 ||
		slices.ContainsFunc(above, isOfList) && slices.ContainsFunc(below, isOfList)
}
