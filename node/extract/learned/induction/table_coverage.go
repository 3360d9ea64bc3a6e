package induction

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file passes a table to package coverage, and dismisses the left-over lines that the examples leave out too.

// findLeftOverLines returns the lines that may be a missed row or the rest of a cell. used holds the cells of table.
func (r *tableReader) findLeftOverLines(table finding, used map[*cell]bool) (lines []*line) {
	if len(table.lines) == 0 || table.lines[0].text.source == nil {
		return nil
	}
	first := table.lines[0]
	p := first.text
	report := p.source.coverage().Check(doc.FieldSpec{Columns: r.specs}, r.printedTable(p.source, table), nil)
	for _, found := range report.Nearby {
		i, ok := slices.BinarySearch(p.source.textRows, found.Line)
		if !ok || !found.IsWithin && (!found.IsAtEnd || r.varyingEnds >= minConfirmed) {
			continue
		}
		l := p.lines[i]
		isHeader := l.cells[0].RowKind == structure.RowHeader && l.index < first.index
		if isHeader || r.leavesOut(l) || slices.ContainsFunc(l.cells, func(c *cell) bool { return used[c] }) {
			continue
		}
		if found.Columns > 0 && !r.skipsLines || found.Columns > 1 && !r.resemblesOtherLine(l) {
			lines = append(lines, l)
		}
	}
	return lines
}

// printedTable returns the cells of table with their places, without those from a heading above their row.
func (r *tableReader) printedTable(s *source, table finding) (out doc.Field) {
	for i, cells := range table.rows {
		var row []doc.Field
		main := table.lines[i]
		for k, cell := range cells {
			tokens := filter(cell.tokens, func(t *token) bool { return t.line().page == main.page })
			if len(tokens) == 0 || last(tokens).line().index < main.index {
				continue
			}
			var box doc.Box
			for _, t := range tokens {
				box = box.Union(s.boxes[t.index])
			}
			page := cmp.Or(s.pages[main.page].Number, main.page+1)
			row = append(row, doc.Field{Name: r.specs[k].Name, Type: r.specs[k].Type, Raw: textOf(tokens), Page: page, Box: &box})
		}
		out.Rows = append(out.Rows, row)
	}
	return out
}

// leavesOut reports whether the examples leave out a line with the words of l.
func (f *rowFinder) leavesOut(l *line) bool { return f.outside[l.key] || f.deleted.matches(l) }

// resemblesOtherLine reports whether the examples have a line like l that is not a row.
func (f *rowFinder) resemblesOtherLine(l *line) bool {
	own := sketchLines(&page{lines: []*line{l}})[0]
	return slices.ContainsFunc(f.classes[0], func(o lineClass) bool {
		return o.distance(&lineClass{sketch: own, section: o.section, title: o.title, isTotal: o.isTotal}) < 0.5
	})
}

// IsNewRow reports whether the examples of r have rows in the named table, and leave out no line like that at a place.
func IsNewRow(r Reading, table string, at doc.Place) bool {
	if r.reader == nil || r.reader.findings[table] == nil || r.reader.findings[table].rowFinder == nil {
		return false
	}
	found := r.reader.findings[table]
	i := slices.IndexFunc(r.reader.page.lines, func(l *line) bool {
		own := r.reader.placeOf(l.tokens[0])
		return own.Page == at.Page && layout.Overlap(own.Box, at.Box) > 0.5
	})
	if i < 0 {
		return false
	}
	f, l := found.rowFinder, r.reader.page.lines[i]
	return !slices.Contains(found.lines, l) && !f.leavesOut(l) && !f.resemblesOtherLine(l)
}
