package structure

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/node/doc"
)

// MinCells is the number of cells from which a line looks like a row of a table.
const MinCells = 3

const minFrameWidth = 7 // in font sizes

// findTables returns the tables that hints and ruling lines show, and the runs of all other words.
func (s *sheet) findTables(hints []doc.Box) (items []item) {
	take := func(g *grid) {
		words := line(slices.Concat(g.lines...))
		for _, w := range words {
			w.taken = true
		}
		items = append(items, item{box: words.box(), words: words, table: g})
	}
	for _, hint := range hints {
		if g := s.newHintedTable(hint); g != nil {
			take(g)
		}
	}
	for _, frame := range s.findFrames() {
		if slices.ContainsFunc(items, func(it item) bool { return holdsCentre(frame, it.box) }) {
			continue
		}
		if g := s.newRuledTable(frame); g != nil {
			take(g)
		}
	}
	free := filter(s.words, func(w *word) bool { return !w.taken })
	slices.SortStableFunc(free, func(a, b *word) int { return cmp.Or(a.base-b.base, a.Box[0]-b.Box[0]) })
	for _, run := range split(free, func(a, b *word) bool { return a.base != b.base || b.Box[0]-a.Box[2] >= s.ems(minGutter) }) {
		items = append(items, item{box: line(run).box(), words: run})
	}
	return items
}

// locateHints returns the extent of each table of result on the page, and sets the owner and entry of the words in its cells.
func (s *sheet) locateHints(result *doc.Result) (hints []doc.Box) {
	if result == nil {
		return nil
	}
	owner, entry := 0, 0
	for _, f := range result.Fields {
		if f.Method == Method {
			continue
		}
		var extent doc.Box
		for _, row := range f.Rows {
			entry++
			for _, cell := range row {
				if cell.Page != s.page.Number || cell.Box == nil {
					continue
				}
				owner++
				for _, w := range s.freeWordsIn(s.level(s.transform.ToStraight(doc.Place{Page: cell.Page, Box: *cell.Box}).Box)) {
					w.owner, w.entry, extent = owner, entry, extent.Union(w.Box)
				}
			}
		}
		if !extent.Empty() {
			hints = append(hints, extent)
		}
	}
	return hints
}

// newHintedTable returns the table that has the lines of hint and up to three lines of headings, or nil.
func (s *sheet) newHintedTable(hint doc.Box) *grid {
	const maxHeaderLines = 3
	box := doc.Box{-s.page.Width, hint[1], max(hint[2], 2*s.page.Width), hint[3]}
	for _, r := range s.across { // a ruling nearby separates the table from a sidebar
		if r[1] > hint[1]-s.ems(4) && r[1] < hint[3]+s.ems(2) && r[0] < hint[0]+s.ems(1) && r[2] > hint[2]-s.ems(1) {
			box[0], box[2] = min(r[0], hint[0]), max(r[2], hint[2])
			break
		}
	}
	lines := groupLines(s.freeWordsIn(box))
	above := groupLines(s.freeWordsIn(doc.Box{box[0], hint[1] - s.ems(9), box[2], hint[1]}))
	if len(lines) == 0 {
		return nil
	}
	header, top := 0, lines[0].base()
	for n := 1; n <= min(maxHeaderLines, len(above)); n++ {
		l := above[len(above)-n]
		parts := l.parts(s.phraseGap)
		if 3*count(parts, line.isFigure) >= len(parts) || top-l.base() > s.ems(4) || header > 0 && top-l.base() > s.ems(1.6) {
			break
		}
		if top = l.base(); len(parts) > 1 {
			header = n
		}
	}
	lines = slices.Concat(above[len(above)-header:], lines)
	for header > 1 && len(lines[header-1]) > 2 && len(lines[header-1].parts(s.phraseGap)) == 1 { // a remark above the first item
		header--
	}
	below := groupLines(s.freeWordsIn(doc.Box{box[0], hint[3], box[2], hint[3] + s.ems(6)}))
	for _, l := range below {
		if !s.continuesCell(lines[header:], l) {
			break
		}
		lines = append(lines, l)
	}
	if len(lines) < 2 {
		return nil
	}
	if g := s.newGrid(lines, header); len(g.cuts) > 0 {
		return g
	}
	return nil
}

// continuesCell reports whether l holds further text of a cell in the last of lines.
func (s *sheet) continuesCell(lines []line, l line) bool {
	last := lines[len(lines)-1]
	between := doc.Box{l.left(), last.base(), l.right(), l.base()}
	if l.base()-last.base() > s.ems(1.5) || slices.ContainsFunc(s.across, between.Overlaps) {
		return false
	}
	return !slices.ContainsFunc(l.parts(s.cellGap), func(p line) bool {
		return p.isFigure() || !slices.ContainsFunc(lines[max(0, len(lines)-4):], func(above line) bool {
			return slices.ContainsFunc(above.parts(s.cellGap), func(q line) bool { return !q.isFigure() && value.Abs(q.left()-p.left()) < s.ems(1) })
		})
	})
}

// findFrames returns the areas between horizontal rulings of equal extent and the lattices that may be tables,
// largest first.
func (s *sheet) findFrames() (frames []doc.Box) {
	const maxOpen = 64 // limits the work on a page of drawings
	var groups [][]doc.Box
	for _, r := range s.across {
		if r.W() < s.ems(minFrameWidth) {
			continue
		}
		recent := groups[max(0, len(groups)-maxOpen):]
		if i := slices.IndexFunc(recent, func(g []doc.Box) bool {
			return value.Abs(g[0][0]-r[0]) < s.ems(1) && value.Abs(g[0][2]-r[2]) < s.ems(1)
		}); i >= 0 {
			recent[i] = append(recent[i], r)
		} else {
			groups = append(groups, []doc.Box{r})
		}
	}
	for _, group := range groups {
		for _, run := range split(group, func(a, b doc.Box) bool { return !s.mayHoldRows(a.Union(b)) }) {
			if len(run) > 1 {
				frames = append(frames, run[0].Union(run[len(run)-1]))
			}
		}
	}
	lattices := s.findLattices()
	frames = slices.DeleteFunc(frames, func(f doc.Box) bool { // rulings that divide only some columns of several tables
		return slices.ContainsFunc(lattices, func(l doc.Box) bool {
			return l.Overlaps(f) && l.W() > f.W()+s.ems(2) && (f[1] < l[1]-s.ems(1) || f[3] > l[3]+s.ems(1))
		})
	})
	frames = append(frames, lattices...)
	slices.SortStableFunc(frames, func(a, b doc.Box) int { return b.W()*b.H() - a.W()*a.H() })
	return frames
}

// findLattices returns the bounds of each set of rulings that touch each other, if a vertical one lies within it.
func (s *sheet) findLattices() (lattices []doc.Box) {
	rulings := slices.Concat(s.down, s.across)
	parents := make([]int, len(rulings))
	for i := range parents {
		parents[i] = i
	}
	root := func(i int) int {
		for ; parents[i] != i; i = parents[i] {
			parents[i] = parents[parents[i]]
		}
		return i
	}
	reach := s.ems(0.4)
	for i, v := range s.down {
		at, _ := slices.BinarySearchFunc(s.across, v[1]-reach, func(h doc.Box, y int) int { return h[1] - y })
		for ; at < len(s.across) && s.across[at][1] <= v[3]+reach; at++ {
			if h := s.across[at]; h[0]-reach <= v[0] && v[0] <= h[2]+reach {
				parents[root(len(s.down)+at)] = root(i)
			}
		}
	}
	bounds := make([]doc.Box, len(rulings))
	for i, r := range rulings {
		bounds[root(i)] = bounds[root(i)].Union(r)
	}
	for i, v := range s.down {
		if b := &bounds[root(i)]; b.W() >= s.ems(minFrameWidth) && v[0] > b[0]+s.ems(1) && v[0] < b[2]-s.ems(1) && 3*v.H() > b.H() {
			lattices, *b = append(lattices, *b), doc.Box{}
		}
	}
	return lattices
}

// mayHoldRows reports whether the area between two horizontal rulings looks like a part of a table.
func (s *sheet) mayHoldRows(area doc.Box) bool {
	tolerance := s.ems(0.4)
	if slices.ContainsFunc(s.down, func(v doc.Box) bool {
		return v[1] < area[1]+tolerance && v[3] > area[3]-tolerance && v[0] > area[0]-tolerance && v[0] < area[2]+tolerance
	}) {
		return true
	}
	lines := groupLines(s.freeWordsIn(area))
	if area.H() < s.ems(2.2) {
		return len(lines) == 0 || !caption.MatchString(lines[0].text()) || len(lines[0].parts(s.wideGap)) > 1
	}
	divided := count(lines, func(l line) bool { return len(l.parts(s.cellGap)) > 1 })
	short := count(lines, func(l line) bool { return len(l.parts(s.cellGap)) == 1 && 5*(l.right()-l.left()) < 3*area.W() })
	return divided > 0 && 5*(divided+short) > 4*len(lines) && !slices.ContainsFunc(lines, func(l line) bool {
		isCaption := caption.MatchString(l.text()) && value.HasDigit(l[:min(2, len(l))].text()) && len(l.parts(s.cellGap)) <= 2
		return isCaption || len(l.parts(s.cellGap)) == 1 && 5*(l.right()-l.left()) > 4*area.W() && s.isProse(l)
	})
}

// newRuledTable returns the table in frame, with the adjoining lines that fit its columns, or nil.
func (s *sheet) newRuledTable(frame doc.Box) *grid {
	const reach = 2.2 // in font sizes
	lines := groupLines(s.freeWordsIn(frame))
	if len(lines) == 0 {
		return nil
	}
	g := s.newGrid(lines, 0)
	if len(g.cuts) == 0 {
		return nil
	}
	adjoins := func(l line, y int) bool {
		return value.Abs(centreY(l.box())-y) < s.ems(reach) && g.fits(l.parts(s.phraseGap)) && !caption.MatchString(l.text())
	}
	n := len(lines)
	if above := groupLines(s.freeWordsIn(doc.Box{frame[0], frame[1] - s.ems(reach), frame[2], frame[1]})); len(above) > 0 {
		l := above[len(above)-1]
		if adjoins(l, frame[1]) && (!g.isRuled || len(l.parts(s.phraseGap)) >= max(MinCells, len(g.cuts)) && !slices.ContainsFunc(l, isLabelEnd)) {
			lines = slices.Insert(lines, 0, l)
		}
	}
	for y := frame[3]; !g.isRuled; {
		below := groupLines(s.freeWordsIn(doc.Box{frame[0], y, frame[2], y + s.ems(reach)}))
		if len(below) == 0 || !adjoins(below[0], y) {
			break
		}
		lines, y = append(lines, below[0]), max(y+1, below[0].box()[3])
	}
	if len(lines) > n && !g.isRuled && len(g.rows) == 1 && s.endsWithinRow(lines, frame) {
		return nil // the rulings enclose only the header, and alignment shows the whole table
	}
	if len(lines) > n {
		g = s.newGrid(lines, 0)
	}
	if !s.isTable(g) {
		return nil
	}
	return g
}

// endsWithinRow reports whether the last of lines is part of a row with figures that continues below it.
func (s *sheet) endsWithinRow(lines []line, frame doc.Box) bool {
	last := lines[len(lines)-1]
	below := groupLines(s.freeWordsIn(doc.Box{frame[0], last.box()[1], frame[2], last.base() + s.ems(6)}))
	reach := s.ems(1.5)
	if slices.ContainsFunc(last.parts(s.cellGap), line.isFigure) {
		reach = s.ems(0.85) // the figures are centred beside wrapped text
	}
	n := s.countAlignedLines(below)
	return n > 2 && below[1].base()-last.base() < reach && slices.ContainsFunc(below[:n], func(l line) bool {
		parts := l.parts(s.cellGap)
		return len(parts) > 1 && parts[len(parts)-1].isFigure() && !s.isLabelled(l)
	})
}

// countAlignedLines returns how many of the first lines may form a table without rulings.
func (s *sheet) countAlignedLines(lines []line) (n int) {
	const maxUndivided = 3
	var last []line // the parts of the last line that has several
	for i, l := range lines {
		parts := l.parts(s.cellGap)
		if i > 0 && (l.base()-lines[i-1].base() > s.maxRowDistance(last, parts) || s.endsPageHeader(lines[i-1], l)) {
			break
		}
		if len(parts) > 2 || len(parts) == 2 && listMarker(l) == nil {
			last, n = parts, i+1
			continue
		}
		covered := count(last, func(p line) bool { return p.left() < l.right() && l.left() < p.right() })
		if i == 0 || covered > 1 || i-n >= maxUndivided {
			break
		}
	}
	// The last row may have a wrapped cell.
	for n > 1 && n < len(lines) && lines[n].base()-lines[n-1].base() < s.ems(1.4) && startsLowerCase(lines[n][0].Text) &&
		count(last, func(p line) bool { return p.left() < lines[n].right() && lines[n].left() < p.right() }) == 1 {
		n++
	}
	return n
}

// endsPageHeader reports whether a and the next line b are on different sides of a page's margin, and stand apart.
func (s *sheet) endsPageHeader(a, b line) bool {
	return b.base()-a.base() > s.ems(2) && s.isInMargin(a.base()) != s.isInMargin(b.base())
}

// addHeadings adds the line above g to g if it holds headings that only spaces separate, and reports whether it does.
func (s *sheet) addHeadings(g *grid, above line) bool {
	if !g.rows[0].hasFigure() || g.lines[0].base()-above.base() > s.ems(2) || endsSentence(above) || caption.MatchString(above.text()) {
		return false
	}
	headings := g.place([]line{above}, true)
	if slices.ContainsFunc(headings, func(c []line) bool { return len(c) == 0 || len(c[0]) > 4 || startsLowerCase(c[0][0].Text) }) || len(headings) < MinCells {
		return false
	}
	g.lines, g.rows = slices.Insert(slices.Clip(g.lines), 0, above), slices.Insert(g.rows, 0, headings)
	return true
}

// newAlignedTable returns the table that lines form, or nil.
func (s *sheet) newAlignedTable(lines []line) *grid {
	const maxWordsInCell = 7
	if len(lines) < 2 {
		return nil
	}
	g := s.newGrid(lines, 0)
	if !s.isTable(g) {
		return nil
	}
	words := line(slices.Concat(lines...))
	isFormula := func(w *word) bool { return w.Text == "=" }
	if len(words) >= maxWordsInCell*g.countFilled() || 2*count(words, s.isImageText) > len(words) || 2*count(words, isFormula) >= len(g.rows) {
		return nil
	}
	if count(g.rows, func(r row) bool { return r.countFilled() >= MinCells }) > 1 {
		return g
	}
	entries := count(g.rows, func(r row) bool { return len(r[0]) > 0 && r.hasFigure() })
	if len(g.cuts) == 1 && entries > 2 || g.rows[0].countFilled() >= MinCells && entries > 1 {
		return g
	}
	return nil
}

// isTable reports whether g is filled like a table, and is not a form, a list or a chart.
func (s *sheet) isTable(g *grid) bool {
	columns := len(g.cuts) + 1
	if len(g.rows) < 2 || columns < 2 || 10*g.crossings > 3*len(g.lines) {
		return false
	}
	hasLabel := func(l line) bool {
		labels := count(l, isLabelEnd)
		return labels > 0 && labels >= count(l.parts(s.cellGap), line.isFigure)
	}
	if labelled := count(g.lines, hasLabel); labelled > 2 && 5*labelled >= 2*len(g.lines) && (columns > 2 || len(g.rows) < len(g.lines)) {
		return false // a form
	}
	isLattice := g.isRuled && g.hasRuledRows && columns >= MinCells && 4*g.countFilled() > 3*len(g.rows)*columns
	hasWord := func(w *word) bool { return value.HasLetters(w.Text, 2) || isLattice && value.HasLetters(w.Text, 1) }
	if !slices.ContainsFunc(slices.Concat(g.lines[:min(3, len(g.lines))]...), hasWord) {
		return false
	}
	isMarked := func(r row) bool {
		return len(r[0]) == 0 || len(r[0][0]) == 1 && (!value.HasAlnum(r[0][0][0].Text) || enumerator.MatchString(r[0][0][0].Text))
	}
	if columns == 2 && (5*count(g.rows, isMarked) > 4*len(g.rows) || !g.isRuled && g.isContents()) {
		return false
	}
	if words := slices.Concat(g.lines...); 2*count(words, s.isImageText) > len(words) && !(g.isRuled && g.hasRuledRows) && 4*g.countFilled() < 3*len(g.rows)*columns {
		return false
	}
	// The cells of a ruled table may be blank. Its corner is, if its rows have headings too.
	hasRowHeadings := len(g.rows) > 2 && !slices.ContainsFunc(g.rows[1:], func(r row) bool { return len(r[0]) == 0 })
	if g.isRuled && (g.rows[0].countFilled() == columns || hasRowHeadings && columns > 2 && g.rows[0][1:].countFilled() == columns-1) {
		return true
	}
	divided := count(g.rows, func(r row) bool { return r.countFilled() > 1 })
	return divided >= 2 && 5*divided >= 3*len(g.rows) && 2*g.countFilled() > len(g.rows)*columns
}

// isContents reports whether g is a table of contents, whose second column has ascending page numbers and no heading.
func (g *grid) isContents() bool {
	previous, pages := "", 0
	for _, r := range g.rows {
		cell := r[len(r)-1]
		if len(cell) == 0 || !value.DigitsOnly(cell[0].text()) {
			continue
		}
		page := cell[0].text()
		if cmp.Or(len(page)-len(previous), cmp.Compare(page, previous)) < 0 {
			return false
		}
		previous, pages = page, pages+1
	}
	return pages > 2 && 2*pages > len(g.rows) && (len(g.rows[0][1]) == 0 || !value.HasLetters(g.rows[0][1][0].text(), 5))
}

// tableBlock returns g as a block.
func (s *sheet) tableBlock(g *grid) Block {
	rows := make([][]Cell, len(g.rows))
	for i, r := range g.rows {
		rows[i] = make([]Cell, len(r))
		for k := range r {
			rows[i][k] = s.readCell(g, r, k)
		}
	}
	b := newBlock(doc.BlockTable, rows)
	b.origin.grid = g
	if b.Ruled, b.RuledRows = g.isRuled, g.hasRuledRows; isHeader(rows[0]) {
		b.HeaderRows = 1
	}
	return b
}

// isHeader reports whether the first row of a table holds headings, and not values. Headings may be years.
func isHeader(row []Cell) bool {
	return 3*count(row, func(c Cell) bool {
		digits, letters := value.Counts(c.Text)
		isYear := digits == 4 && len(c.Text) == 4 && c.Text >= "1900" && c.Text < "2100"
		return digits > 0 && letters <= 3 && digits >= letters && !isYear
	}) < len(row)
}
