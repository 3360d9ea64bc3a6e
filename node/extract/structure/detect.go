package structure

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file decides which grids of a page are tables, and converts them to blocks.

// MinCells is the number of cells from which a line looks like a row of a table.
const MinCells = 3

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
	isSparse := 4*g.countFilled() < 3*len(g.rows)*columns || g.countFilled() < 2*MinCells
	if words := slices.Concat(g.lines...); 2*count(words, s.isImageText) > len(words) && !(g.isRuled && g.hasRuledRows) && isSparse {
		return false // a chart or a stamp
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
