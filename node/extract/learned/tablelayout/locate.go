package tablelayout

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// Limits of the search for a row.
const (
	maxRowLines    = 3   // lines between a row's figures and the start of its other cells
	searchWindow   = 150 // lines after the previous row
	searchOverrun  = 8   // lines that are examined after a good match
	maxFullScans   = 20  // searches of the whole document
	maxValueTokens = 4   // of a figure or a date
	maxSampleRows  = 40  // that decide the position of a column

	minRowScore  = 0.4 // share of a row's values that must be printed
	goodRowScore = 0.9
)

// Table is a set of rows with their places on the pages.
type Table struct {
	r       *Reader
	rows    [][]doc.Field
	anchors []int // for each row, the index of the line with its figures, or -1
	grid    *grid // nil if no row was found
}

// Locate finds rows on the pages. Each cell needs a name and a canonical value. A cell with a box is taken to stand
// there, and all others are searched for.
func (r *Reader) Locate(rows [][]doc.Field) *Table { return r.newTable(rows, r.findAnchors(rows)) }

// LocateStored is like Locate for the rows of a stored table, whose corrected cells may have the box of an equal value in
// another row. It searches for the rows by their values. A box counts only if it holds the cell's value on the row's line.
func (r *Reader) LocateStored(stored [][]doc.Field) *Table {
	rows := make([][]doc.Field, len(stored))
	for i, row := range stored {
		rows[i] = slices.Clone(row)
		for k := range row {
			rows[i][k].Box = nil
		}
	}
	anchors := r.findAnchors(rows)
	for i, row := range stored {
		for k, cell := range row {
			if cell.Box == nil || anchors[i] < 0 {
				continue
			}
			spec := r.specOf(cell.Name)
			if p, ok := r.pieceInBox(cell); ok && p.Row.Index == anchors[i] && isSame(spec.Type, r.parse(spec, p.Text), cell.Value) {
				rows[i][k].Box = cell.Box
			}
		}
	}
	return r.newTable(rows, anchors)
}

func (r *Reader) newTable(rows [][]doc.Field, anchors []int) *Table {
	t := &Table{r: r, rows: rows, anchors: anchors}
	if home := t.busiestPage(); home >= 0 {
		columns := t.findColumns(home)
		anchors := t.anchorsOn(home)
		columns = r.withOtherColumns(columns, anchors)
		r.findHeadings(columns, anchors[0])
		t.grid = r.newGrid(columns, home, t.anchors)
		t.chooseWrapping()
	}
	return t
}

// IsLocated reports whether any row was found on the pages.
func (t *Table) IsLocated() bool { return t.grid != nil }

// Place returns the cell of a row as it is printed, with its page and box. ok is false if its value does not stand in the row.
func (t *Table) Place(row int, column string) (_ doc.Field, ok bool) {
	cell := validate.Cell(t.rows[row], column)
	if cell == nil || t.anchors[row] < 0 {
		return doc.Field{}, false
	}
	spec := t.r.specOf(column)
	if k := t.grid.index(column); k >= 0 {
		if read := t.grid.read(t.anchors[row], k, spec); isSame(spec.Type, read.Value, cell.Value) {
			return read, true
		}
	}
	for _, p := range t.r.findNear(t.anchors[row], *cell) {
		if read := t.r.newCell(spec, []layout.Piece{p}); isSame(spec.Type, read.Value, cell.Value) {
			return read, true
		}
	}
	return doc.Field{}, false
}

// findAnchors returns the line of each row, or -1. Rows are expected in the order of the page.
func (r *Reader) findAnchors(rows [][]doc.Field) []int {
	anchors, used := make([]int, len(rows)), map[int]bool{}
	next, scans := 0, 0
	for i, row := range rows {
		row = slices.DeleteFunc(slices.Clone(row), func(cell doc.Field) bool { return !isPrinted(cell) })
		anchor := r.anchorByBoxes(row)
		if anchor < 0 && next > 0 {
			anchor = r.search(row, r.lines[next:min(next+searchWindow, len(r.lines))], used)
		}
		if anchor < 0 && scans < maxFullScans && len(row) > 0 {
			anchor, scans = r.search(row, r.lines, used), scans+1
		}
		if anchors[i] = anchor; anchor >= 0 {
			used[anchor], next = true, anchor+1
		}
	}
	return anchors
}

// anchorByBoxes returns the line of the last figure in row that has a box, or else of the first other cell, or -1.
func (r *Reader) anchorByBoxes(row []doc.Field) int {
	anchor := -1
	for _, cell := range row {
		if cell.Box == nil || !isPrinted(cell) || anchor >= 0 && !isFigure(r.specOf(cell.Name).Type) {
			continue
		}
		if p, ok := r.pieceInBox(cell); ok {
			anchor = p.Row.Index
		}
	}
	return anchor
}

// pieceInBox returns the first line of the words in the box of cell.
func (r *Reader) pieceInBox(cell doc.Field) (layout.Piece, bool) {
	for i, lines := range r.onPage {
		if r.page.PageNumber(i) != cell.Page {
			continue
		}
		for _, line := range lines {
			if at := locate.TokensIn(line, *cell.Box); at.To > 0 {
				return locate.NewPiece(line, at), true
			}
		}
	}
	return layout.Piece{}, false
}

// search returns the index of the unused line that fits row best, the first of equals, or -1.
func (r *Reader) search(row []doc.Field, lines []*layout.Row, used map[int]bool) int {
	hasFigures := slices.ContainsFunc(row, func(cell doc.Field) bool { return isFigure(r.specOf(cell.Name).Type) })
	printed := map[int][]bool{} // by line and cell
	isOn := func(line *layout.Row, k int) bool {
		if printed[line.Index] == nil {
			for _, cell := range row {
				printed[line.Index] = append(printed[line.Index], len(r.find(line, cell)) > 0)
			}
		}
		return printed[line.Index][k]
	}
	best, bestScore := -1, minRowScore-1e-9
	for _, line := range lines {
		if bestScore >= goodRowScore && line.Index > best+searchOverrun {
			break
		}
		if used[line.Index] || hasFigures && !value.HasDigit(line.Text) {
			continue
		}
		if score := r.scoreLine(row, line.Index, isOn); score > bestScore {
			best, bestScore = line.Index, score
		}
	}
	return best
}

// nearOffsets are the lines of a row relative to its figures, nearest first.
var nearOffsets = []int{0, -1, 1, -2, 2, -maxRowLines, maxRowLines}

// scoreLine returns the weighted share of the cells of row that stand on line i or near it. isOn reports whether a cell
// stands on a line.
func (r *Reader) scoreLine(row []doc.Field, i int, isOn func(line *layout.Row, cell int) bool) float64 {
	found, all, hasOwn := 0.0, 0.0, false
	for k, cell := range row {
		kind, weight := r.specOf(cell.Name).Type, 1.0
		if kind == doc.Money {
			weight = 3
		} else if len(cell.Value) > 3 { // short values recur in many rows
			weight = 2
		}
		all += weight
		for _, offset := range nearOffsets {
			if line := r.lineAt(i, offset); line != nil && isOn(line, k) {
				if offset != 0 && isFigure(kind) {
					weight /= 4
				}
				found, hasOwn = found+weight*(1-0.1*float64(value.Abs(offset))), hasOwn || offset == 0
				break
			}
		}
	}
	if !hasOwn {
		return 0
	}
	return found / all
}

// find returns the places on a line where the value of cell stands. Of a text, its first line is enough.
func (r *Reader) find(line *layout.Row, cell doc.Field) []layout.Piece {
	spec := r.specOf(cell.Name)
	if !isFigure(spec.Type) && spec.Type != doc.Date && !isUnit(spec) {
		return locate.FirstLines(line, cell.Value)
	}
	return locate.ValuesIn(line, func(text string) (string, bool) {
		v := r.parse(spec, text)
		return cell.Value, v != "" && isSame(spec.Type, v, cell.Value)
	})[cell.Value]
}

// findNear returns the places of a cell on the nearest line around an anchor that has any.
func (r *Reader) findNear(anchor int, cell doc.Field) []layout.Piece {
	if cell.Box != nil {
		if p, ok := r.pieceInBox(cell); ok && value.Abs(p.Row.Index-anchor) <= maxRowLines {
			return []layout.Piece{p}
		}
	}
	for _, offset := range nearOffsets {
		if line := r.lineAt(anchor, offset); line != nil && (offset == 0 || !r.isTotals(line)) {
			if found := r.find(line, cell); len(found) > 0 {
				return found
			}
		}
	}
	return nil
}

// busiestPage returns the index of the page with the most rows, or -1.
func (t *Table) busiestPage() int {
	rows, best := make([]int, len(t.r.onPage)), -1
	for _, anchor := range t.anchors {
		if anchor < 0 {
			continue
		}
		i := t.r.lines[anchor].Page
		if rows[i]++; best < 0 || rows[i] > rows[best] {
			best = i
		}
	}
	return best
}

// anchorsOn returns the lines of the rows on a page, from top to bottom.
func (t *Table) anchorsOn(pageIndex int) []int {
	anchors := slices.DeleteFunc(slices.Clone(t.anchors), func(i int) bool { return i < 0 || t.r.lines[i].Page != pageIndex })
	slices.Sort(anchors)
	return anchors
}

// occurrence is a place where a cell's value stands.
type occurrence struct {
	layout.Piece
	extent
	offset int // of its line from the row's figures
}

// findColumns returns the named columns on a page. Equal values, such as the position 1 and the quantity 1, are told
// apart by the other rows, and then by the order of the table's definition: figures from the right, the rest from the left.
func (t *Table) findColumns(pageIndex int) (columns []column) {
	specs := slices.Clone(t.r.spec.Columns)
	figures := slices.DeleteFunc(slices.Clone(specs), func(c doc.FieldSpec) bool { return !isFigure(c.Type) })
	slices.Reverse(figures)
	var taken []layout.Piece
	for _, spec := range append(figures, slices.DeleteFunc(specs, func(c doc.FieldSpec) bool { return isFigure(c.Type) })...) {
		byRow := t.findOccurrences(pageIndex, spec, taken)
		aligned := alignOccurrences(byRow, isFigure(spec.Type))
		if len(aligned) == 0 || 2*len(aligned) < len(byRow) {
			continue
		}
		c := column{Name: spec.Name, extent: aligned[0].extent, Line: aligned[0].offset}
		for _, o := range aligned {
			c.extent, c.Line, taken = c.union(o.extent), min(c.Line, o.offset), append(taken, o.Piece)
		}
		c.Decimals = spec.Type == doc.Money && !slices.ContainsFunc(aligned, func(o occurrence) bool { return !hasDecimals(o.Text) })
		c.Required = !slices.ContainsFunc(t.rows, func(row []doc.Field) bool { return !validate.HasField(row, spec.Name) })
		columns = append(columns, c)
	}
	return columns
}

// findOccurrences returns the places of a column's value for each row on a page that has a value, except those that are taken.
func (t *Table) findOccurrences(pageIndex int, spec doc.FieldSpec, taken []layout.Piece) (byRow [][]occurrence) {
	for i, row := range t.rows {
		cell, anchor := validate.Cell(row, spec.Name), t.anchors[i]
		if cell == nil || !isPrinted(*cell) || anchor < 0 || t.r.lines[anchor].Page != pageIndex || len(byRow) == maxSampleRows {
			continue
		}
		var found []occurrence
		for _, p := range t.r.findNear(anchor, *cell) {
			isTaken := slices.ContainsFunc(taken, func(o layout.Piece) bool { return o.Row == p.Row && o.At.Overlaps(p.At) })
			if !isTaken && (p.Row.Index == anchor || !slices.Contains(t.anchors, p.Row.Index)) {
				found = append(found, occurrence{p, t.r.extentOf(p.Row, p.At), p.Row.Index - anchor})
			}
		}
		byRow = append(byRow, found)
	}
	return byRow
}

// alignOccurrences returns the largest set of occurrences that stand below each other, at most one for each row. Of equal
// sets it prefers whole cells, and then the leftmost or the rightmost.
func alignOccurrences(byRow [][]occurrence, rightmost bool) (best []occurrence) {
	whole := func(set []occurrence) int { return count(set, func(o occurrence) bool { return o.IsWholeCell() }) }
	for _, seed := range slices.Concat(byRow...) {
		var set []occurrence
		for _, found := range byRow {
			if k := slices.IndexFunc(found, func(o occurrence) bool { return o.overlap(seed.extent) > 0 }); k >= 0 {
				set = append(set, found[k])
			}
		}
		if len(set) == 0 {
			continue // a word without a width
		}
		if best == nil {
			best = set
			continue
		}
		side := best[0].Left - set[0].Left
		if rightmost {
			side = -side
		}
		if cmp.Or(len(set)-len(best), whole(set)-whole(best), side) > 0 {
			best = set
		}
	}
	return best
}

// chooseWrapping limits a column of text to one line if that gives more of the rows' values.
func (t *Table) chooseWrapping() {
	for k, c := range t.grid.columns {
		if spec := t.r.specOf(c.Name); c.Name != "" && isText(spec.Type) {
			wrapped := t.countRead(k, spec)
			t.grid.columns[k].OneLine = true
			t.grid.columns[k].OneLine = t.countRead(k, spec) > wrapped
		}
	}
}

// countRead returns the number of rows whose value the column with index k gives.
func (t *Table) countRead(k int, spec doc.FieldSpec) (n int) {
	for i, row := range t.rows {
		if cell := validate.Cell(row, spec.Name); cell != nil && t.anchors[i] >= 0 && isSimilar(spec.Type, t.grid.read(t.anchors[i], k, spec).Value, cell.Value) {
			n++
		}
	}
	return n
}
