package structure

import (
	"slices"
)

// This file finds the tables of a page that only the alignment of their cells shows.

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
