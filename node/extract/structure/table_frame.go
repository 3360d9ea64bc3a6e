package structure

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// frame is the place of an inferred piece on its levelled page.
type frame struct {
	*grid
	sheet *sheet
	page  int
	box   doc.Box
}

func newFrame(g *grid, s *sheet, page int) *frame {
	return &frame{g, s, page, line(slices.Concat(g.lines...)).box()}
}

// readRows returns the rows of the frame's grid.
func (f *frame) readRows() (rows []Row) {
	for i, r := range f.regroupLines() {
		if rows = append(rows, f.newRow(r)); i > 0 && !f.hasRuledRows {
			rows[i].isAfterBlank = rows[i].top()-rows[i-1].bottom() > f.sheet.ems(2.2)
		}
		rows[i].isRuled = f.hasRuledRows
	}
	repeatMergedCells(rows)
	return rows
}

// regroupLines returns the rows of the grid, corrected by what only the whole table shows. Without rulings, the grid
// joins each line that lacks the first cell and a figure to the row above it.
func (f *frame) regroupLines() (rows []row) {
	if f.hasRuledRows || f.hasSpacedRows || len(f.mergedRows) > 0 {
		return f.rows
	}
	hasFigures := slices.ContainsFunc(f.rows, row.hasFigure)
	for i, r := range f.rows {
		switch lines := r.byLine(); {
		case !hasFigures && !f.isRuled && (i > 0 || len(lines) > MinCells) && count(lines, row.hasOwnTexts) == len(lines):
			rows = append(rows, lines...)
		case i == 0:
			rows = append(rows, r)
		default:
			rows = append(rows, f.separateLines(r)...)
		}
	}
	return rows
}

// byLine returns one row for each printed line of r.
func (r row) byLine() (rows []row) {
	for _, l := range r.printedLines() {
		part := make(row, len(r))
		for k, cell := range r {
			part[k] = filter(cell, func(text line) bool { return slices.Contains(l, text[0]) })
		}
		if part.countFilled() > 0 {
			rows = append(rows, part)
		}
	}
	return rows
}

// hasOwnTexts reports whether r has several cells after the first, of which none is empty or begins in mid-sentence.
func (r row) hasOwnTexts() bool {
	isRest := func(c []line) bool { return len(c) == 0 || startsLowerCase(c[0][0].Text) }
	return len(r) >= MinCells && !slices.ContainsFunc(r[1:], isRest)
}

// isSentence reports whether l is running text, whose spaces may happen to be at the borders of columns.
func (f *frame) isSentence(l line) bool {
	lower := count(l, func(w *word) bool { return startsLowerCase(w.Text) })
	return !f.isRuled && lower > MinCells && 3*lower > 2*len(l) && len(l.parts(f.sheet.phraseGap)) == 1
}

// adoptFirstLine moves the last of above into the first row of p if a wrapped cell begins there, and returns the rest.
func (p *piece) adoptFirstLine(above []Row) []Row {
	f, n := p.frame, len(above)-1
	if len(p.header) > 0 || n < 0 || above[n].Page != f.page || f.hasRuledRows {
		return above
	}
	r, fits := f.placeLines(above[n].lines)
	first, k := &p.body[0], r.firstColumn()
	gap := first.top() - r.bottom()
	if !fits || k == 0 || r.isDivided() || r.isBold() || gap < 0 || gap > f.sheet.ems(1.3) || !first.Cells[k].isText() {
		return above
	}
	r.Cells[k].appendPart(first.Cells[k])
	first.Cells[k], first.lines = r.Cells[k], append(r.lines, first.lines...)
	return p.adoptFirstLine(above[:n])
}

// top and bottom return the first and the last baseline of an inferred row.
func (r Row) top() int    { return r.lines[0].base() }
func (r Row) bottom() int { return r.lines[len(r.lines)-1].base() }

func (r row) printedLines() []line { return groupLines(r.words()) }

func (f *frame) newRow(r row) Row {
	out := Row{Page: f.page, Cells: make([]TableCell, len(r)), lines: r.printedLines()}
	if len(out.lines) == 1 && r.countFilled() > 1 && f.isSentence(out.lines[0]) {
		r = make(row, len(r))
		r[f.column(out.lines[0].left())] = out.lines
	}
	for k := range r {
		out.Cells[k] = newTableCell(f.sheet.readCell(f.grid, r, k), f.page)
	}
	return out
}

// separateLines returns r, and as a row of its own a last line that is a title and not the rest of a wrapped cell.
func (f *frame) separateLines(r row) []row {
	lines := r.printedLines()
	last := lines[len(lines)-1]
	if len(lines) < 2 || last.base()-lines[len(lines)-2].base() < f.sheet.ems(1) {
		return []row{r}
	}
	for k, cell := range r {
		n := len(cell) - 1
		if n < 0 || !slices.Equal(cell[n], last) {
			continue
		}
		if !last.style().isBold || lines[0].style().isBold || n > 0 && cell[0].style().isBold {
			break
		}
		rest, title := slices.Clone(r), make(row, len(r))
		rest[k], title[k] = cell[:n], cell[n:]
		return append(f.separateLines(rest), title)
	}
	return []row{r}
}

// on returns the columns of f on another page, or f on its own.
func (f *frame) on(s *sheet, page int) *frame {
	if page == f.page {
		return f
	}
	return &frame{grid: f.grid, sheet: s, page: page, box: f.box}
}

// placeLines distributes lines over the columns of f as one row. fits is false if text crosses a column's border, or
// if separate values share a column.
func (f *frame) placeLines(lines []line) (r Row, fits bool) {
	g, cells := grid{cuts: f.cuts}, make(row, len(f.cuts)+1)
	fits = true
	for _, l := range lines {
		cells.add(g.place(l.parts(f.sheet.phraseGap), false))
		fits = fits && !g.crowdsFigures(l.parts(f.sheet.wideGap)) && l.left() > f.box[0]-f.sheet.ems(3)
	}
	return f.newRow(cells), fits && g.crossings == 0
}
