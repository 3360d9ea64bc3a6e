package structure

import (
	"math"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file joins the printed lines of a table into rows. A printed line is a row with at most one line in each cell.

// firstLine returns the first line of the first cell of r that has text.
func (r row) firstLine() line {
	return r[slices.IndexFunc(r, func(c []line) bool { return len(c) > 0 })][0]
}

// base returns the mean baseline of the cells of the printed line r, each of which is an estimate.
func (r row) base() int {
	sum := 0
	for _, cell := range r {
		if len(cell) > 0 {
			sum += cell[0].base()
		}
	}
	return sum / r.countFilled()
}

// isEntry reports whether r has its first cell and a figure.
func (r row) isEntry() bool { return len(r[0]) > 0 && r.hasFigure() }

func (r row) isFull() bool { return r.countFilled() == len(r) }

// isLabelled reports whether the first line in the first cell of r ends with a colon.
func (r row) isLabelled() bool { return len(r[0]) > 0 && isLabelEnd(r[0][0][len(r[0][0])-1]) }

// joinRows sets g.rows from the printed lines, of which the first header are headings. Rulings decide first, then
// the spacing of the whole table, and then the content of each line.
func (s *sheet) joinRows(g *grid, printed []row, header int) {
	t := s.newLattice(g)
	merged := t.liftMergedCells(printed[header:])
	printed = filter(printed, func(r row) bool { return r.countFilled() > 0 })
	bands := split(printed[header:], func(a, b row) bool { return t.bandOf(a.firstLine()) != t.bandOf(b.firstLine()) })
	if header > 0 {
		bands = slices.Insert(bands, 0, printed[:header])
	}
	j := s.newRowJoiner(g, printed, bands)
	numbers := j.joinBands(t, bands, header > 0)
	g.hasRuledRows = len(bands) > 2 && len(bands) == len(g.rows)
	if j.rulesGroups = g.hasSpacedRows && !g.hasRuledRows && !j.rulesEachRow; j.rulesGroups {
		numbers = j.joinBands(t, bands, header > 0)
	}
	if g.isRuled {
		merged = append(merged, g.liftGroupLabels(numbers)...)
	}
	g.placeMergedCells(merged, numbers)
	if g.isRuled {
		t.mergeColumns(g)
	} else if len(merged) == 0 && !g.hasRuledRows {
		s.mergeCentredLabels(g)
	}
}

// rowJoiner holds what a whole table shows about its rows.
type rowJoiner struct {
	*sheet
	grid         *grid
	lines, bands int
	hasShortRows bool // most bands have one line
	rulesEachRow bool // rulings enclose the cells, and most lines are in bands with at most one entry
	rulesGroups  bool // only spacing separates the rows of some bands
	// joins reports for a printed line, by its first word, whether it continues the line above. Undecided lines are absent.
	joins map[*word]bool
}

func (s *sheet) newRowJoiner(g *grid, printed []row, bands [][]row) rowJoiner {
	j := rowJoiner{sheet: s, grid: g, lines: len(printed), bands: len(bands), joins: map[*word]bool{}}
	j.hasShortRows = 3*count(bands, func(band []row) bool { return len(band) == 1 }) > 2*len(bands)
	single := filter(bands, func(band []row) bool {
		return count(band, row.isEntry) < 2 && slices.ContainsFunc(band, func(r row) bool { return 2*r.countFilled() > len(r) })
	})
	j.rulesEachRow = g.isRuled && len(single) > MinCells && 2*len(slices.Concat(single...)) > len(printed)
	if len(bands) == len(printed) {
		return j
	}
	groups := s.groupBySpacing(printed)
	for n, group := range groups {
		for i, r := range group {
			if i == 0 && n > 0 && isRestOfCell(groups[n-1], group) {
				continue
			}
			if w := r.firstLine()[0]; i > 0 || r.countFilled() > 1 || value.HasAlnum(w.Text) { // not a bullet or a stray mark
				j.joins[w] = i > 0
			}
		}
	}
	if g.hasSpacedRows = len(j.joins) > 0; !g.hasSpacedRows && endsRowsWithFigures(printed) {
		j.joinDownwards(printed)
	}
	return j
}

// isRestOfCell reports whether the printed lines of group have only the rest of a text in the last line of above. The
// lines of one cell may be as far apart as the rows in another part of the table.
func isRestOfCell(above, group []row) bool {
	last, k := above[len(above)-1], slices.IndexFunc(group[0], func(c []line) bool { return len(c) > 0 })
	hasOtherCell := func(r row) bool { return len(r[k]) == 0 || r.countFilled() > 1 || r.hasFigure() }
	return len(last[k]) > 0 && !slices.ContainsFunc(group, hasOtherCell) && continuesText(last[k][0], group[0][k][0])
}

// joinBands sets the rows of the grid, and returns the band of t in which each row is. A known header is in none.
func (j rowJoiner) joinBands(t *lattice, bands [][]row, hasHeader bool) (numbers cuts) {
	g, number := j.grid, 0
	g.rows = nil
	for n, band := range bands {
		number = max(number, t.bandOf(band[0].firstLine()))
		if n == 0 && hasHeader {
			number = -1
		}
		isHeader := n == 0 && (hasHeader || len(bands) > 1 && count(band, row.isEntry) < 2 && len(band) < 6)
		for _, r := range j.joinBand(band, isHeader) {
			g.rows, numbers = append(g.rows, r), append(numbers, number)
		}
	}
	return numbers
}

// joinBand returns the rows that the printed lines between two borders form.
func (j rowJoiner) joinBand(band []row, isHeader bool) []row {
	if len(band) == 1 {
		return band
	}
	entries, full := count(band, row.isEntry), count(band, row.isFull)
	isOneRow := entries < 2 && (j.bands > 2 && 10*len(band) < 7*j.lines || j.bands > 1 && j.grid.isRuled && 5*full < 4*len(band))
	isEnclosed := j.rulesEachRow && !hasAlikeLines(band, func(a, b row) bool { return a.isEntry() && b.isEntry() && repeatsFigures(a, b) })
	if j.rulesGroups || hasAlikeLines(band, areRecordsOfGroup) {
		isOneRow, isEnclosed = false, false
	}
	rows := []row{slices.Clone(band[0])}
	for i, r := range band[1:] {
		above, distance := rows[len(rows)-1], r.base()-band[i].base()
		joins, isDecided := j.joins[r.firstLine()[0]]
		if !isDecided || joins && haveOwnValues(above, r) {
			joins = j.continuesRow(above, r, distance) || j.rulesEachRow && len(r[0]) == 0 && !repeatsFigures(above, r)
		}
		startsEntry := !isEnclosed && distance > j.ems(1.9) && len(r[0]) > 0 && len(above[0]) > 0 && r.countFilled() > 1 &&
			!(j.grid.isRuled && continuesText(above[0][0], r[0][0]))
		startsEntry = startsEntry || j.hasShortRows && areLikeEntries(above, r)                  // a faint ruling was missed
		isNextField := len(r) == 2 && len(above[0]) == 1 && above.isLabelled() && r.isLabelled() // rulings enclose the sections of a form
		joins = joins || !isNextField && (isHeader || (isOneRow || isEnclosed) && !startsEntry)
		if a, b := above.entry(), r.entry(); a > 0 && b > 0 {
			joins = a == b && !above.sharesFigureColumn(r)
		}
		if joins {
			above.add(r)
		} else {
			rows = append(rows, slices.Clone(r))
		}
	}
	return rows
}

// haveOwnValues reports whether the printed line r is a row of its own, however near it is to the row above.
func haveOwnValues(above, r row) bool {
	return above.isLabelled() && r.isLabelled() || (r.isEntry() || r.countFilled() >= MinCells) && above.sharesFigureColumn(r)
}

// hasAlikeLines reports whether areAlike is true for a printed line with figures and one of the next such lines.
func hasAlikeLines(printed []row, areAlike func(a, b row) bool) bool {
	printed = filter(printed, row.hasFigure)
	for i, b := range printed {
		if slices.ContainsFunc(printed[max(0, i-MinCells):i], func(a row) bool { return areAlike(a, b) }) {
			return true
		}
	}
	return false
}

// isFigureCell reports whether cell begins with a figure.
func isFigureCell(cell []line) bool { return len(cell) > 0 && cell[0].isFigure() }

// repeatsFigures reports whether the printed line b has figures in at least half of the columns in which a has them.
func repeatsFigures(a, b row) bool {
	shared := 0
	for k := range a {
		if isFigureCell(a[k]) && isFigureCell(b[k]) {
			shared++
		}
	}
	return 2*shared >= count(a, isFigureCell)
}

// areRecordsOfGroup reports whether the printed lines a and b each have a name and figures of their own, in the same
// columns after the first.
func areRecordsOfGroup(a, b row) bool {
	return b[1:].countFilled() > 1 && len(b[1]) > 0 && slices.EqualFunc(a[1:], b[1:], func(x, y []line) bool {
		return len(x) == len(y) && isFigureCell(x) == isFigureCell(y) && (len(x) == 0 || !continuesText(x[0], y[0]))
	})
}

// continuesText reports whether the wording shows that the line b is the rest of the line a.
func continuesText(a, b line) bool {
	isRest := func(l line) bool { return startsLowerCase(l[0].Text) || l[0].Text[0] == '(' }
	isOpen := func(l line) bool {
		end := l[len(l)-1].Text
		return strings.ContainsAny(end[len(end)-1:], ",&/-") && value.HasLetters(l[0].Text, 1)
	}
	return isRest(b) && !isRest(a) || isOpen(a) && !isOpen(b)
}

// groupBySpacing returns the printed lines of each row if rows are further apart than the lines of a cell, or nil.
// The figures of a row may stand beside any of its lines.
func (s *sheet) groupBySpacing(printed []row) [][]row {
	adjacent, widest := math.MaxInt, math.MaxInt // the least distance of two entries, and of the widest gaps between figures
	gap, isEntry, hasValues := math.MaxInt, row.isEntry, row.hasFigure
	if !slices.ContainsFunc(printed, row.hasFigure) && count(printed, row.isFull) > MinCells && len(printed[0]) >= MinCells {
		isEntry, hasValues = row.isFull, row.isFull // a table of text
	}
	for i, r := range printed {
		if i > 0 {
			distance := r.base() - printed[i-1].base()
			if gap = max(gap, distance); isEntry(r) && isEntry(printed[i-1]) {
				adjacent = min(adjacent, distance)
			}
		}
		if hasValues(r) {
			widest, gap = min(widest, gap), 0
		}
	}
	pitch, isRecord := adjacent, isEntry
	if adjacent == math.MaxInt {
		pitch, isRecord = widest, hasValues
	}
	if pitch == math.MaxInt {
		return nil
	}
	groups := split(printed, func(a, b row) bool { return float64(b.base()-a.base()) > min(0.85*float64(pitch), 1.5*s.em) })
	isWrapped := func(group []row) bool { return len(group) > 1 && slices.ContainsFunc(group, hasValues) }
	isCrowded := func(group []row) bool {
		return len(group) > 1 && (count(group, isRecord) > 1 || hasAlikeLines(group, areRecordsOfGroup))
	}
	if !slices.ContainsFunc(groups, isWrapped) || slices.ContainsFunc(groups, isCrowded) {
		return nil
	}
	return groups
}

// endsRowsWithFigures reports whether all wrapped texts that the wording shows end beside the figures of their row.
func endsRowsWithFigures(printed []row) (found bool) {
	for i := 2; i < len(printed); i++ {
		a, b := printed[i-1], printed[i]
		for k := range a {
			if len(a[k]) == 0 || len(b[k]) == 0 || !continuesText(a[k][0], b[k][0]) || a.hasFigure() == b.hasFigure() {
				continue
			}
			if a.hasFigure() {
				return false
			}
			found = found || a.countFilled() < b.countFilled() && startsLowerCase(b[k][0][0].Text) && !value.HasDigit(b[k][0][0].Text)
		}
	}
	return found
}

// joinDownwards joins the lines without figures to the entry below them, if their text had to wrap. A group heading
// leaves room for the next word.
func (j rowJoiner) joinDownwards(printed []row) {
	first := slices.IndexFunc(printed, row.hasFigure)
	margins := make([]int, len(printed[0]))
	for _, r := range printed[1:] {
		for k, cell := range r {
			if len(cell) > 0 {
				margins[k] = max(margins[k], cell[0].right())
			}
		}
	}
	wraps := func(a, b row, isInBody bool) bool {
		for k := range a {
			if len(a[k]) == 0 {
				continue
			}
			if len(b[k]) == 0 || isFigureCell(b[k]) {
				return false
			}
			x, y := a[k][0], b[k][0]
			isFull := x.right()+j.ems(0.3)+y[0].Box.W() > margins[k] && (isInBody || a.countFilled() > 1)
			if isLabelEnd(x[len(x)-1]) || x[0].Style != y[0].Style || !isFull && !continuesText(x, y) {
				return false
			}
		}
		return !a.hasFigure() && b.base()-a.base() < j.ems(1.6)
	}
	for end, r := range printed {
		for i := end; i > 1 && r.isEntry() && wraps(printed[i-1], printed[i], i > first); i-- {
			j.joins[printed[i].firstLine()[0]], j.joins[printed[i-1].firstLine()[0]] = true, false
		}
	}
}

// areLikeEntries reports whether a and b fill all columns, and begin with codes of the same shape.
func areLikeEntries(a, b row) bool {
	if a.countFilled() < len(a) || b.countFilled() < len(b) {
		return false
	}
	shape := codeShape(a[0][0][0].Text)
	return shape != "" && shape == codeShape(b[0][0][0].Text)
}

// continuesRow reports whether a printed line belongs to the row above it. distance is that between their baselines.
func (s *sheet) continuesRow(above, printed row, distance int) bool {
	overlaps := false
	for k := range above {
		overlaps = overlaps || len(above[k]) > 0 && len(printed[k]) > 0
	}
	if distance > s.ems(1.9) {
		return false
	}
	if distance < s.ems(0.85) && !(above.hasFigure() && printed.hasFigure() && overlaps) { // a cell that is centred beside a wrapped one
		return true
	}
	if len(printed[0]) == 0 {
		return !printed.hasFigure() || !overlaps && !above.hasFigure()
	}
	if above.isLabelled() && printed.hasFigure() && above[0][0].style() != printed[0][0].style() { // an introduction
		return false
	}
	first := printed[0][0][0].Text
	isRest := startsLowerCase(first) && !value.HasDigit(first) || strings.HasPrefix(first, "(")
	return isRest && (!printed.hasFigure() && printed.countFilled() < len(printed) || above.countFilled() == 1)
}
