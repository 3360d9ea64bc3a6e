package structure

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file finds the tables of a page whose cells an extraction result locates.

// locateHints returns the extent of each table of result on the page, and sets the owner and entry of the words in its cells.
func (s *sheet) locateHints(result *doc.Result) (hints []doc.Box) {
	if result == nil {
		return nil
	}
	owner, entry := 0, 0
	for _, f := range result.Fields {
		if f.Method == Method || isDerived(f) && !s.hasHeadings(f) {
			continue
		}
		var extent doc.Box
		for _, row := range f.Rows {
			entry++
			for _, cell := range row {
				// A derived cell has the place of its origin: an item's tax rate may come from the totals.
				if cell.Page != s.page.Number || cell.Box == nil || cell.Method == accept.Derived {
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

// isDerived reports whether table was put together from values that need not be printed as a table, as the taxes are
// from the totals.
func isDerived(table doc.Field) bool {
	return table.Method == accept.Sum || table.Source == doc.FromXML && table.Name != "line_items"
}

// hasHeadings reports whether a line of column headings stands directly above the cells of table, as in a tax summary.
func (s *sheet) hasHeadings(table doc.Field) bool {
	var extent doc.Box
	for _, cell := range slices.Concat(table.Rows...) {
		if cell.Page == s.page.Number && cell.Box != nil && cell.Method != accept.Derived {
			extent = extent.Union(s.level(s.transform.ToStraight(doc.Place{Page: cell.Page, Box: *cell.Box}).Box))
		}
	}
	if extent.Empty() {
		return false
	}
	above := groupLines(s.freeWordsIn(doc.Box{extent[0] - s.ems(2), extent[1] - s.ems(4), extent[2] + s.ems(2), extent[1]}))
	if len(above) == 0 {
		return false
	}
	parts := above[len(above)-1].parts(s.phraseGap)
	return len(parts) > 1 && !slices.ContainsFunc(parts, line.isFigure)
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
