package structure

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// addLines adds consecutive lines that are in no table block.
func (a *assembler) addLines(all []line, s *sheet, page int) {
	for _, lines := range split(all, func(a, b line) bool { return b.base() < a.base() }) {
		for i, tried := 0, 0; i < len(lines); i++ {
			if a.adoptLine(lines[i], s, page) {
				continue
			}
			if i >= tried && !s.isLabelled(lines[i]) {
				tried = i + s.countAlignedLines(lines[i:])
				if f := a.findSmallTable(lines[i:tried], s, page); f != nil {
					a.addFrame(f)
					i += len(f.lines) - 1
					continue
				}
			}
			a.addPending(s.newTextRow(lines[i], page))
		}
	}
}

// newTextRow returns l as a row of one cell.
func (s *sheet) newTextRow(l line, page int) Row {
	lines := []line{l}
	return Row{Page: page, lines: lines, Cells: []TableCell{newTableCell(s.newCell(lines, cellFormat{}), page)}}
}

// addFrame adds an inferred table. The lines of a form above and below an unruled table may be in its grid, and
// distort the columns, which are then found again without these lines.
func (a *assembler) addFrame(f *frame) {
	rows, s := f.readRows(), f.sheet
	linesOf := func(rows []Row) (lines []line) {
		for _, r := range rows {
			lines = append(lines, r.lines...)
		}
		return lines
	}
	from, to := countFormRowsAbove(rows), len(rows)-countFormRowsBelow(rows)
	if !f.isRuled && !f.hasRuledRows && to-from > 1 && to-from < len(rows) {
		if g := s.newGrid(linesOf(rows[from:to]), 0); len(g.cuts) > 0 {
			a.addLines(linesOf(rows[:from]), s, f.page)
			a.addFrame(newFrame(g, s, f.page))
			a.addLines(linesOf(rows[to:]), s, f.page)
			return
		}
	}
	a.addRows(rows, f)
}

// countFormRowsAbove returns the number of rows that an empty line separates from a header near the top.
func countFormRowsAbove(rows []Row) int {
	for i := 1; i < min(sampleRows, len(rows)-2) && rows[i-1].Cells[0].isFilled(); i++ {
		r := rows[i]
		if !r.isAfterBlank || !r.hasOnlyNames() || !weighHeader(r, rows[i+1:]).namesFigures() {
			continue
		}
		if r.countFilled() > rows[0].countFilled() || i <= MinCells && !rows[i+2].isAfterBlank {
			return i
		}
	}
	return 0
}

// countFormRowsBelow returns the number of last rows that follow an empty line and begin with a label and its value,
// unlike the rows above them.
func countFormRowsBelow(rows []Row) int {
	isField := func(r Row) bool { return strings.Contains(r.firstCell().Text, ": ") }
	i := len(rows)
	for i > 0 && isField(rows[i-1]) {
		i--
	}
	if i < 2 || i == len(rows) || !rows[i].isAfterBlank || rows[len(rows)-1].countFilled() >= rows[i-1].countFilled() {
		return 0
	}
	return len(rows) - i
}

// isLabelled reports whether l has a label with a colon, and is not a line of such headings.
func (s *sheet) isLabelled(l line) bool {
	hasValue := func(p line) bool { return !isLabelEnd(p[len(p)-1]) }
	return slices.ContainsFunc(l, isLabelEnd) && slices.ContainsFunc(l.parts(s.cellGap), hasValue)
}

// findSmallTable returns the table with which aligned lines begin, or nil. Such a table is too short, narrow or sparse
// for a block, because the page reads as well without it.
func (a *assembler) findSmallTable(lines []line, s *sheet, page int) *frame {
	if n := slices.IndexFunc(lines, func(l line) bool {
		parts := l.parts(s.cellGap)
		return len(parts) > 1 && s.isLabelled(l) && isLabelEnd(parts[0][len(parts[0])-1])
	}); n >= 0 {
		lines = lines[:s.countAlignedLines(lines[:n])]
	}
	isRunning := func(l line) bool {
		return a.running.isOn(l, page-1) || a.running.isOn(l, page+1) || isPageNumber(l.text())
	}
	if len(lines) < 2 || s.isProse(lines[0]) && len(lines[0]) > sampleRows || count(lines, isRunning) == len(lines) {
		return nil
	}
	g := s.newGrid(lines, 0)
	divided := count(g.rows, func(r row) bool { return r.countFilled() > 1 })
	if divided < 2 || 2*g.crossings > len(lines) || 4*g.countFilled() < len(g.rows)*(len(g.cuts)+1) {
		return nil
	}
	return newFrame(g, s, page)
}

// wrapLastRow appends the only cell of r to the last row of d if it is the rest of a cell, and reports whether it is.
func (d *draft) wrapLastRow(r Row) bool {
	last, k, s := &d.Rows[len(d.Rows)-1], r.firstColumn(), d.frame.sheet
	cell, start, gap := r.Cells[k], &last.Cells[k], r.top()-last.bottom()
	isBelow := r.Page == last.Page && gap > 0 && gap < s.ems(1.6) && value.Abs(cell.Box[0]-start.Box[0]) < s.ems(1.5)
	isAlike := start.isText() && cell.isBold() == start.isBold() && (k > 0 || startsLowerCase(cell.Text))
	if !isBelow || !isAlike || !last.isData() || d.frame.hasRuledRows || d.frame.isFootnote(*last, r) {
		return false
	}
	start.appendPart(cell)
	last.lines = append(last.lines, r.lines...)
	return true
}

// adoptLine adds a line to the open table if it is a row or the header of that table, and reports whether it does. A
// page alone shows no table where only few rows follow a page break or a group heading.
func (a *assembler) adoptLine(l line, s *sheet, page int) bool {
	d := a.open
	if d == nil || !d.hasFrame() || !a.isWithinReach(d, page) {
		return false
	}
	f := d.frame.on(s, page)
	placed, fits := f.placeLines([]line{l})
	rows := selectColumns([]Row{placed}, d.order)
	if len(rows) == 0 {
		return false
	}
	r := rows[0]
	isField := r.firstCell().isLabel() || s.isLabelled(l) && !slices.ContainsFunc(r.Cells, TableCell.isNumeric)
	switch {
	case !r.isDivided() && fits && len(a.pending) == 0 && d.wrapLastRow(r):
		return true
	case !r.isDivided() && !d.isNextEntry(r):
		return false
	case d.hasHeaderLine(l):
		r.Kind = RowHeader
	case !fits || a.running.has(r) || !a.adjoins(d, r) || isField || a.hasEnded(d, page):
		return false
	case r.isDivided() && !newProfile(lastRows(d.Rows), len(d.Columns)).accepts(r), !d.isAligned(r):
		return false
	}
	d.frame = f
	a.extend(d, []Row{r})
	return true
}

func (d *draft) hasHeaderLine(l line) bool {
	text := l.text()
	return slices.ContainsFunc(firstRows(d.Rows), func(r Row) bool {
		return r.Kind == RowHeader && slices.ContainsFunc(r.lines, func(h line) bool { return h.text() == text })
	})
}

// isAligned reports whether the cells of r share an edge or their centre with those of the last rows of d.
func (d *draft) isAligned(r Row) bool {
	for k, c := range r.Cells {
		above := filter(lastRows(d.Rows), func(o Row) bool { return o.isDivided() && o.Cells[k].isFilled() })
		if c.isFilled() && len(above) > 0 && !slices.ContainsFunc(above, func(o Row) bool {
			a, b := c.Box, o.Cells[k].Box
			return min(value.Abs(a[0]-b[0]), value.Abs(a[2]-b[2]), value.Abs(centreX(a)-centreX(b))) < d.frame.sheet.ems(1.5)
		}) {
			return false
		}
	}
	return true
}

var pageNumber = locale.NewPattern(`(?i){pages}:? ?\d+|^\W*\d{1,3}(?: ?(?:/|{page of}) ?\d+)?\W*$`)

func isPageNumber(text string) bool { return value.HasDigit(text) && pageNumber.MatchString(text) }

// runningText holds the baselines of the first and last lines of each page.
type runningText map[pageLine]int

type pageLine struct {
	page int
	text string
}

func findRunningText(pages []*arrangedPage) runningText {
	const depth = 12 // lines
	found := runningText{}
	for n, page := range pages {
		var lines []line
		for _, b := range page.blocks {
			lines = append(lines, b.origin.lines...)
		}
		for i, l := range lines {
			if i < depth || i >= len(lines)-depth {
				found[pageLine{n, strings.ToLower(l.text())}] = l.base()
			}
		}
	}
	return found
}

func (t runningText) isOn(l line, page int) bool {
	base, ok := t[pageLine{page, strings.ToLower(l.text())}]
	return ok && float64(value.Abs(base-l.base())) < l[0].size
}

// repeats reports whether r is a page number, or the previous page has its text in the same place.
func (t runningText) repeats(r Row) bool {
	return r.lines != nil && (t.isOn(r.lines[0], r.Page-1) || isPageNumber(r.Text()))
}

// has reports whether r is part of a running header or footer.
func (t runningText) has(r Row) bool {
	return t.repeats(r) || r.lines != nil && t.isOn(r.lines[0], r.Page+1)
}

// isNextEntry reports whether r, which has only one cell, begins like the last two rows of d and keeps their spacing.
func (d *draft) isNextEntry(r Row) bool {
	if len(d.Rows) < 2 || d.Ruled || !d.HasHeadings() || !r.Cells[0].isText() {
		return false
	}
	differs := func(o Row) bool {
		isAlike := o.Cells[0].isText() && o.Cells[0].codeShape() == r.Cells[0].codeShape() && o.isBold() == r.isBold()
		return !isAlike || !o.isData() || !o.isDivided() || o.Page != r.Page || len(o.lines) != 1
	}
	before, last := d.Rows[len(d.Rows)-2], d.lastRow()
	if differs(before) || differs(last) {
		return false
	}
	pitch, gap := last.top()-before.top(), r.top()-last.top()
	return 10*gap > 9*pitch && 10*gap < 11*pitch
}
