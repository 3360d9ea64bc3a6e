package structure

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// lattice is a table that borders divide into bands. Band n is above borders[n].
type lattice struct {
	*sheet
	borders []border
	levels  cuts    // the heights of borders
	edges   cuts    // column k is between edges[k] and edges[k+1]
	box     doc.Box // encloses the words
}

func (s *sheet) newLattice(g *grid) *lattice {
	box := slices.Concat(g.lines...).box()
	t := &lattice{sheet: s, borders: s.findBorders(g, box), edges: slices.Concat(cuts{box[0]}, g.cuts, cuts{box[2]}), box: box}
	for _, b := range t.borders {
		t.levels = append(t.levels, b.y())
	}
	return t
}

func (t *lattice) bandOf(l line) int { return t.levels.column(centreY(l[0].Box)) }

// maxOpenCover is the share of a column into which the ruling of a neighbouring cell may extend.
const maxOpenCover = 0.25

// isOpen reports whether border n exists, and leaves out column k.
func (t *lattice) isOpen(n, k int) bool {
	return n >= 0 && n < len(t.borders) && t.borders[n].cover(t.edges[k], t.edges[k+1]) < maxOpenCover
}

// mergedCell is a cell that extends over the bands [first, last].
type mergedCell struct {
	lines               []line
	column, first, last int
}

// liftMergedCells removes the text of the cells that extend over several bands from the printed lines, and returns
// these cells. Their text may stand at any height, so it must not take part in forming rows.
func (t *lattice) liftMergedCells(printed []row) (cells []mergedCell) {
	if len(t.borders) < 2 || !slices.ContainsFunc(t.down, t.box.Overlaps) {
		return nil
	}
	header := 0 // the number of bands above the first entry
	if i := slices.IndexFunc(printed, row.isEntry); i >= 0 && t.bandOf(printed[i].firstLine()) <= maxHeaderRows {
		header = t.bandOf(printed[i].firstLine())
	}
	for k := range len(t.edges) - 1 {
		for rest := filter(printed, func(r row) bool { return len(r[k]) > 0 }); len(rest) > 0; {
			band, n := t.bandOf(rest[0][k][0]), 1
			c := mergedCell{column: k, first: band, last: band}
			for t.isOpen(c.first-1, k) {
				c.first--
			}
			for t.isOpen(c.last, k) {
				c.last++
			}
			for n < len(rest) && t.bandOf(rest[n][k][0]) <= c.last {
				n++
			}
			if c.first < c.last && t.isOneCell(c, rest[:n], c.last < header) {
				for _, r := range rest[:n] {
					c.lines, r[k] = append(c.lines, r[k]...), nil
				}
				cells = append(cells, c)
			}
			rest = rest[n:]
		}
	}
	return cells
}

// isOneCell reports whether the area of c is enclosed, and the printed lines have a single text in it. Otherwise, the
// rulings within it are faint or left out. The lines of a heading may be level with stacked headings beside it.
func (t *lattice) isOneCell(c mergedCell, printed []row, isHeading bool) bool {
	top, bottom, ok := t.findEnds(c)
	if !ok || c.column > 0 && !t.hasCleanEnds(c) {
		return false
	}
	k := c.column
	first, last, bands, isWrapped := printed[0][k][0], printed[len(printed)-1][k][0], 1, isHeading
	for i := 1; i < len(printed); i++ {
		a, b := printed[i-1][k][0], printed[i][k][0]
		areLabels := isLabelEnd(a[len(a)-1]) && isLabelEnd(b[len(b)-1])
		if areLabels || t.isRuledOff(a, b) && !t.isUnderlined(a) { // the ruling may be too short for a border
			return false
		}
		if t.bandOf(a) == t.bandOf(b) {
			continue
		}
		if float64(b.base()-a.base()) > 1.7*a[0].size || (a.isFigure() || b.isFigure()) && !continuesText(a, b) {
			return false
		}
		bands++
		isWrapped = isWrapped || continuesText(a, b) || !t.isLevel(c, printed[i-1]) || !t.isLevel(c, printed[i])
	}
	if bands > 1 {
		return isWrapped
	}
	// A value must not spread to a blank cell because a part of one ruling was not found.
	isCentred := value.Abs(centreY(first.box().Union(last.box()))-(top+bottom)/2) < t.ems(0.5)
	isExact, isTall := layout.SourceOf(t.page) == doc.FromText, c.last-c.first > 1
	if !value.HasAlnum(first.text()) {
		return isCentred
	}
	return isCentred || k == 0 || isExact && isTall && t.bandOf(first) == c.first || !first.isFigure() && (isExact || isTall)
}

// isLevel reports whether the text of c in the printed line r shares its baseline with a cell that is not merged.
func (t *lattice) isLevel(c mergedCell, r row) bool {
	own := r[c.column][0]
	for k, cell := range r {
		if len(cell) > 0 && !t.isOpen(c.first, k) && float64(value.Abs(cell[0].base()-own.base())) < 0.2*own[0].size {
			return true
		}
	}
	return false
}

// hasCleanEnds reports whether most borders beside c end at the edge of its column or of another open one.
// A faded ruling and the grid of a chart end anywhere.
func (t *lattice) hasCleanEnds(c mergedCell) bool {
	reach, clean := t.ems(0.6), 0
	for n := c.first; n < c.last; n++ {
		from, to := c.column, c.column+1
		for from > 0 && t.isOpen(n, from-1) {
			from--
		}
		for to+1 < len(t.edges) && t.isOpen(n, to) {
			to++
		}
		if slices.ContainsFunc(t.borders[n], func(r doc.Box) bool {
			return value.Abs(r[2]-t.edges[from]) < reach || value.Abs(r[0]-t.edges[to]) < reach
		}) {
			clean++
		}
	}
	return 2*clean > c.last-c.first
}

// findEnds returns the heights of the rulings above and below c. At a page break, vertical rulings suffice.
func (t *lattice) findEnds(c mergedCell) (top, bottom int, ok bool) {
	x, reach := (t.edges[c.column]+t.edges[c.column+1])/2, t.ems(3)
	hasWall := func(y int) bool {
		return t.hasWallAt(t.box[0]-reach, y, reach) && t.hasWallAt(t.edges[c.column+1], y, t.ems(0.5))
	}
	top, bottom = t.box[1], t.box[3]
	if c.first > 0 {
		top = t.levels[c.first-1]
	} else if above := t.rulingsIn(doc.Box{x, top - reach, x + 1, top + 1}); len(above) > 0 {
		top = above[len(above)-1][1]
	} else if !hasWall(top) {
		return 0, 0, false
	}
	if c.last < len(t.levels) {
		return top, t.levels[c.last], true
	}
	if below := t.rulingsIn(doc.Box{x, bottom - 1, x + 1, bottom + reach}); len(below) > 0 {
		return top, below[0][1], true
	}
	return top, bottom, hasWall(bottom)
}

// placeMergedCells puts each of cells into the first of its rows. bands holds the band of each row of g.
func (g *grid) placeMergedCells(cells []mergedCell, bands cuts) {
	for _, c := range cells {
		if i := bands.column(c.first); i == bands.column(c.last+1) { // the cells beside c are blank or merged too
			g.rows, bands = slices.Insert(g.rows, i, make(row, len(g.cuts)+1)), slices.Insert(bands, i, c.first)
		}
	}
	g.mergedRows = make(map[*word]int, len(cells))
	for _, c := range cells {
		from, to := bands.column(c.first), bands.column(c.last+1)
		g.rows[from][c.column] = append(g.rows[from][c.column], c.lines...)
		if to-from > 1 {
			g.mergedRows[c.lines[0][0]] = to - from
		}
	}
}

// liftGroupLabels is like liftMergedCells for a table that rules only groups of rows, of which each has one label in
// its first column. bands holds the band of each row.
func (g *grid) liftGroupLabels(bands cuts) (cells []mergedCell) {
	var labelled []row
	for from, to := 0, 0; from < len(bands); from = to {
		to = max(from+1, bands.column(bands[from]+1))
		group := g.rows[from:to]
		named := filter(group, func(r row) bool { return len(r[0]) > 0 })
		if len(named) > 1 {
			return nil
		}
		if len(group) > 1 && len(named) == 1 && !named[0][0][0].isFigure() && count(group, row.hasFigure) == len(group) {
			cells, labelled = append(cells, mergedCell{named[0][0], 0, bands[from], bands[from]}), append(labelled, named[0])
		}
	}
	if len(cells) < 2 {
		return nil
	}
	for _, r := range labelled {
		r[0] = nil
	}
	return cells
}

// mergeCentredLabels merges the first cells of each group of rows in a table without rulings, if the groups on which
// the labels are centred cover the body exactly. Two remarks beside single rows may do so by chance.
func (s *sheet) mergeCentredLabels(g *grid) {
	body := g.rows[max(0, slices.IndexFunc(g.rows, row.hasFigure)):]
	if len(g.cuts) < 2 || slices.ContainsFunc(body, func(r row) bool { return !r.hasFigure() || len(r[1]) != 1 }) {
		return
	}
	var groups [][]row
	hasLabel, tolerance, seen := func(r row) bool { return len(r[0]) > 0 }, s.ems(0.6), map[string]bool{}
	for len(body) > 0 {
		at := slices.IndexFunc(body, hasLabel)
		if at < 0 {
			return
		}
		label := body[at][0]
		bottom, text := label[0].base()+label[len(label)-1].base()-body[0][1][0].base(), body[at][:1].words().text()
		n := 1 + slices.IndexFunc(body, func(r row) bool { return value.Abs(r[1][0].base()-bottom) < tolerance })
		if count(body[:n], hasLabel) != 1 || seen[text] {
			return
		}
		if n > 1 {
			groups = append(groups, body[:n])
		}
		body, seen[text] = body[n:], true
	}
	hasLabelBetweenRows := slices.ContainsFunc(groups, func(group []row) bool { return len(group)%2 == 0 })
	if len(groups) < 2 || len(groups) == 2 && !hasLabelBetweenRows {
		return
	}
	for _, group := range groups {
		first, labelled := group[0], group[slices.IndexFunc(group, hasLabel)]
		first[0], labelled[0] = labelled[0], first[0]
		g.mergedRows[first[0][0][0]] = len(group)
	}
}

// mergeColumns finds the texts whose ruled cell extends over several columns, and moves each to the first of them.
func (t *lattice) mergeColumns(g *grid) {
	reach := t.ems(0.5)
	isRuled := make([]bool, len(g.cuts))
	for k, x := range g.cuts {
		isRuled[k] = slices.ContainsFunc(t.down, doc.Box{x - reach, t.box[1], x + reach, t.box[3]}.Overlaps)
	}
	g.mergedColumns = map[*word]int{}
	for _, r := range g.rows {
		for k := 0; k < len(r); k++ {
			if len(r[k]) == 0 {
				continue
			}
			cell, box, from, to := r[k], r[k][0].box(), k, k+1
			isOpen := func(n int) bool { return isRuled[n] && !t.hasWallAt(g.cuts[n], centreY(box), reach) }
			for from > 0 && isOpen(from-1) {
				from--
			}
			for to < len(r) && isOpen(to-1) {
				to++
			}
			// A text within one column may only have lost a faint ruling.
			isWide := g.column(box[0]+reach) < g.column(box[2]-reach) || value.Abs(centreX(box)-(t.edges[from]+t.edges[to])/2) < 2*reach
			if to-from > 1 && isWide && value.HasAlnum(cell[0].text()) && r[from:to].countFilled() == 1 {
				r[k] = nil
				r[from], g.mergedColumns[cell[0][0]] = cell, to-from
			}
			k = to - 1
		}
	}
}

// readCell returns the cell of g in column k of r, with its extent.
func (s *sheet) readCell(g *grid, r row, k int) Cell {
	c := s.newCell(r[k], cellFormat{})
	if len(r[k]) == 0 {
		return c
	}
	c.Rows, c.Columns = g.mergedRows[r[k][0][0]], g.mergedColumns[r[k][0][0]]
	if n := g.countSpanned(r, k); n > 0 && c.Columns == 0 {
		c.Columns = n + 1
	}
	return c
}

// continueMergedCells repeats the labels in the first columns of d in rows, where their cells continue after a page break.
func (d *draft) continueMergedCells(rows []Row) {
	isEntry := func(r Row) bool { return r.isData() && r.isDivided() && r.lines != nil }
	if !d.Ruled || !d.hasFrame() || !slices.IsSorted(d.order) || d.order[0] < 0 {
		return
	}
	above, f := filter(lastRows(d.Rows), isEntry), d.frame
	if rows = filter(rows, isEntry); len(above) == 0 { // the copies share their cells with the original rows
		return
	}
	last := above[len(above)-1]
	for k := 0; k < len(f.cuts) && len(rows) > 0 && last.Cells[k].isFilled() && last.Cells[k].Page < f.page; k++ {
		isRuledAt := func(x int, a, b Row) bool {
			return a.Page == b.Page && len(f.sheet.rulingsIn(doc.Box{x, a.top(), x + 1, b.top()})) > 0
		}
		label, n := last.Cells[k], 0
		for previous := last; n < len(rows) && !rows[n].Cells[k].isFilled() && !isRuledAt(f.cuts[k]-f.sheet.ems(1), previous, rows[n]); n++ {
			previous = rows[n]
		}
		if !label.isRepeated && (n < 2 || !isRuledAt(f.box[2]-f.sheet.ems(1), rows[0], rows[1])) {
			return
		}
		label.isRepeated, rows = true, rows[:n]
		for _, r := range rows {
			if classifyWording(r.firstCell().Value()) != wordingClear {
				r.Cells[k] = label
			}
		}
	}
}

// restoreMergedCells copies the merged cells that original repeats from the row above into r. r and above have been
// distributed over other columns, from their printed lines alone.
func (r Row) restoreMergedCells(original, above Row) {
	for _, c := range original.Cells {
		if !c.isRepeated {
			continue
		}
		if k := slices.IndexFunc(above.Cells, func(a TableCell) bool { return a.Box == c.Box }); k >= 0 && !r.Cells[k].isFilled() {
			r.Cells[k] = c
		}
	}
}
