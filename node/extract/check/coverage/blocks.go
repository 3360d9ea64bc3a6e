package coverage

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file derives the columns of a table from the places of its returned cells, and checks the cells against them.

// extents counts how many of a set of boxes overlap another box horizontally.
type extents struct{ lefts, rights []int }

func (e *extents) add(b doc.Box) { e.lefts, e.rights = append(e.lefts, b[0]), append(e.rights, b[2]) }

func (e *extents) sort() {
	slices.Sort(e.lefts)
	slices.Sort(e.rights)
}

// overlaps returns the number of boxes above or below b. e must be sorted.
func (e *extents) overlaps(b doc.Box) int {
	begun, _ := slices.BinarySearch(e.lefts, b[2])
	ended, _ := slices.BinarySearch(e.rights, b[0]+1)
	return begun - ended
}

// column holds the returned cells of one name in a block.
type column struct {
	extents
	name    string
	cells   []*cell
	figures int
}

func (c *column) hasFigures() bool { return 2*c.figures > len(c.cells) }

// block is the part of a table that is on one page and below one header.
type block struct {
	lines    []*line // with returned cells
	columns  []*column
	free     extents  // of the left-over phrases on lines
	unread   []phrase // those of the phrases that are in no returned column
	pitch    int      // the greatest distance between the middles of two records on successive lines
	hasSigns bool     // a figure may be negative
	records  int      // the number of cells in the fullest column
	gap      int      // the smallest usual distance between two records

	hasTotalName bool // a record has a name such as "Total hardness"
}

func (c *checker) findBlocks() (blocks []*block) {
	var open *block
	for _, l := range c.lines {
		if !l.hasRecord() {
			if len(l.free) > 1 && l.free[0].isIn(structure.RowHeader) {
				open = nil
			}
			continue
		}
		if open == nil || open.lines[0].Page != l.Page {
			open = &block{}
			blocks = append(blocks, open)
		}
		open.lines = append(open.lines, l)
	}
	for _, b := range blocks {
		b.measure()
	}
	return blocks
}

// hasRecord reports whether l has a returned cell other than a merged cell or a group heading.
func (l *line) hasRecord() bool {
	return slices.ContainsFunc(l.cells, func(c *cell) bool { return !c.isShared })
}

func (p phrase) isIn(kind structure.RowKind) bool {
	return p.at.Table != nil && rowAt(p.at).Kind == kind
}

func (b *block) measure() {
	var gaps []int
	byName := map[string]*column{}
	for i, l := range b.lines {
		if i > 0 && b.lines[i-1].record() != l.record() && b.lines[i-1].Index+1 == l.Index {
			gaps = append(gaps, l.Box[1]-b.lines[i-1].Box[3])
			b.pitch = max(b.pitch, l.distanceTo(b.lines[i-1]))
		}
		b.hasTotalName = b.hasTotalName || l.beginsWithTotal()
		for _, p := range l.free {
			b.free.add(p.box)
		}
		for _, own := range l.cells {
			if own.first != l {
				continue
			}
			col := byName[own.column]
			if col == nil {
				col = &column{name: own.column}
				byName[col.name], b.columns = col, append(b.columns, col)
			}
			col.add(own.box)
			if col.cells = append(col.cells, own); own.isFigure {
				col.figures++
				b.hasSigns = b.hasSigns || strings.Trim(own.text, "-−–()") != own.text
			}
		}
	}
	b.free.sort()
	for _, col := range b.columns {
		col.sort()
		b.records = max(b.records, len(col.cells))
	}
	if slices.Sort(gaps); len(gaps) > 0 {
		b.gap = gaps[len(gaps)/4]
	}
}

// nearestColumn returns the column with the most cells above or below box, and their number. It may be nil.
func (b *block) nearestColumn(box doc.Box) (best *column, cells int) {
	for _, col := range b.columns {
		if n := col.overlaps(box); n > cells {
			best, cells = col, n
		}
	}
	return best, cells
}

// columnAt returns the returned column at box. It returns nil if a few long cells only reach into an unread column.
func (b *block) columnAt(box doc.Box) *column {
	col, cells := b.nearestColumn(box)
	if col == nil || cells < b.free.overlaps(box) && 2*cells <= len(col.cells) {
		return nil
	}
	return col
}

// checkPlacement reports the cells that are printed in another column, or on the line of another record.
func (c *checker) checkPlacement(b *block) {
	for _, col := range b.columns {
		for _, own := range col.cells {
			if !own.isShared && (b.isInOtherColumn(col, own) || own.isInOtherRow()) {
				c.report.Words = append(c.report.Words, c.newFinding(own.first.Page, own.box, own.text))
			}
		}
	}
}

func (b *block) isInOtherColumn(col *column, own *cell) bool {
	aligned := col.overlaps(own.box)
	if 2*aligned >= len(col.cells) {
		return false
	}
	other, cells := b.nearestColumn(own.box)
	fillsOther := func(mate *cell) bool {
		return mate.column == other.name && (mate.first == nil || 2*other.overlaps(mate.box) >= cells && other.overlaps(mate.box) > 1)
	}
	return cells > aligned && 2*cells > len(other.cells) && !slices.ContainsFunc(own.record.cells, fillsOther)
}

func (c *cell) isInOtherRow() bool {
	isMate := func(o *cell) bool { return o != c && o.first != nil && !o.isShared }
	isLevel := func(o *cell) bool { return isMate(o) && (o.first == c.first || layout.Overlap(o.box, c.box) > 0) }
	isBelowOrAbove := func(o *cell) bool {
		return o.record != c.record && isMate(o) && slices.ContainsFunc(c.record.cells, func(mate *cell) bool {
			return isMate(mate) && mate.column == o.column && layout.InColumn(mate.box, o.box)
		})
	}
	return !slices.ContainsFunc(c.record.cells, isLevel) && slices.ContainsFunc(c.first.cells, isBelowOrAbove)
}

// checkUnreadColumns reports the unread columns of the first block in which any could fill an empty column.
func (c *checker) checkUnreadColumns(b *block) {
	if len(c.report.Columns) > 0 {
		return
	}
	var found []doc.Box
	for _, p := range b.unread {
		couldHold := func(s doc.FieldSpec) bool { return !c.filled[s.Name] && (!needsDigits(s.Type) || isFigure(p.text)) }
		isColumn := c.ownTables[p.at.Table] || 2*b.free.overlaps(p.box) > len(b.lines) && !c.otherTables[p.at.Table]
		isKnown := slices.ContainsFunc(found, func(box doc.Box) bool { return layout.InColumn(box, p.box) })
		if isColumn && !isKnown && slices.ContainsFunc(c.spec.Columns, couldHold) {
			found = append(found, p.box)
			c.report.Columns = append(c.report.Columns, c.newFinding(b.lines[0].Page, p.box, p.text))
		}
	}
}
