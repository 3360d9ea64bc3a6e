package coverage

import (
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file accounts for the printed tables from which no cell was returned.

// checkSimilarTables reports each unread table that may continue a table that was read, or has most of its headings.
// A table with fewer columns counts as a summary.
func (c *checker) checkSimilarTables() {
	own, headings, width := maps.Clone(c.ownTables), maps.Clone(c.labels), 0
	for t := range own {
		width = max(width, len(t.Columns))
	}
	for col := range c.ownColumns {
		headings[value.Squash(col.Heading())] = len(col.Headings) > 0
	}
	for _, t := range c.tables.Tables {
		named := count(t.Columns, func(col structure.Column) bool { return headings[value.Squash(col.Heading())] })
		isSimilar := named > 1 && 2*named > len(c.filled)
		isCheckedByLine := !t.Stated && !t.HasHeadings() && len(t.Columns) >= minDistinctCells
		if width == 0 || own[t] || c.otherTables[t] || isCheckedByLine || !isSimilar && !own[t.MayContinue] {
			continue
		}
		list := &c.report.Rows
		if own[t] = true; len(t.Columns) < width && !own[t.MayContinue] {
			list = &c.report.Skipped
		}
		for i, row := range t.Rows {
			isData := row.Kind == structure.RowData || i == 0 && named == 0
			if isData && !c.reported[&t.Rows[i]] && !c.isExcluded(structure.Position{Table: t, Row: i}) {
				*list = append(*list, c.newRowFinding(&t.Rows[i]))
			}
		}
	}
}

// checkEmptyList reports the rows of each table that neither belongs to another list nor consists of labelled values.
func (c *checker) checkEmptyList() {
	labelled := map[*structure.Row]bool{}
	for _, l := range c.lines {
		if l.isLabelled() {
			for _, p := range l.free {
				labelled[rowAt(p.at)] = true
			}
		}
	}
	isLabel := func(col structure.Column) bool { return c.isLabel(phrase{text: col.Heading()}) }
	for _, t := range c.tables.Tables {
		if c.otherTables[t] || len(t.Columns) < minDistinctCells && !t.HasHeadings() && !t.Ruled {
			continue
		}
		var rows []Finding
		for i, row := range t.Rows {
			if row.Kind == structure.RowData && !labelled[&t.Rows[i]] && !c.isExcluded(structure.Position{Table: t, Row: i}) {
				rows = append(rows, c.newRowFinding(&t.Rows[i]))
			}
		}
		if 2*len(rows) > len(t.DataRows()) && (len(rows) > 1 || slices.ContainsFunc(t.Columns, isLabel)) {
			c.report.Rows = append(c.report.Rows, rows...)
		}
	}
}
