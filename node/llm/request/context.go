package request

import (
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/structure"
	"github.com/recto-edge/recto/node/llm/prompt"
)

// This file selects the context of a part. It takes only lines of reader.lines, and never the text of a table's cells,
// so that redaction and the page limit also apply to headings.

// The sizes of the context, in lines.
const (
	linesOfTitle    = 4
	linesAboveTable = 6 // for the table's title, period and units
	linesBefore     = 16
	linesAfter      = 12 // enough to pass a footer and a letterhead
)

// gap stands for omitted lines in a context.
var gap = line{row: &layout.Row{}, text: prompt.GapMark}

// contextBefore returns the earlier lines that explain p. The column and group headings in force are always among them.
// As far as maxBytes allows, it adds the lines above their tables, the document's title and the last lines before p.
func (r *reader) contextBefore(p *part, maxBytes int) (lines []line) {
	chosen := map[int]bool{}
	choose := func(indexes []int, isRequired bool) {
		for _, i := range indexes {
			if i >= p.start || chosen[i] {
				continue
			}
			if !isRequired && r.lines[i].load.bytes > maxBytes {
				return
			}
			chosen[i], maxBytes = true, maxBytes-r.lines[i].load.bytes
		}
	}
	tables := r.tablesInForce(p)
	choose(r.groupsInForce(p), true)
	for _, t := range tables {
		choose(r.indexesOf(t.header...), true)
	}
	for _, t := range tables {
		for _, first := range r.indexesOf(t.first) {
			choose(r.walk(first-1, -1, linesAboveTable, line.isOutsideLists), false)
		}
	}
	choose(r.walk(0, 1, linesOfTitle, line.isOutsideLists), false)
	choose(r.walk(p.start-1, -1, linesBefore, func(line) bool { return true }), false)

	next := 0
	for _, i := range append(slices.Sorted(maps.Keys(chosen)), p.start) {
		if i > next || r.followsOmittedPage(i) {
			lines = append(lines, gap)
		}
		if next = i + 1; i < p.start {
			lines = append(lines, r.lines[i])
		}
	}
	return lines
}

// contextAfter returns the lines that follow p without a gap, which may complete its last row.
func (r *reader) contextAfter(p *part, maxBytes int) []line {
	start := p.start + len(p.lines)
	end := start
	for ; end < min(len(r.lines), start+linesAfter) && !r.followsOmittedPage(end); end++ {
		if maxBytes -= r.lines[end].load.bytes; maxBytes < 0 {
			break
		}
	}
	return r.lines[start:end]
}

// followsOmittedPage reports whether the page limit has removed text just before the line with the given index.
func (r *reader) followsOmittedPage(i int) bool {
	return i > 0 && slices.ContainsFunc(r.omittedPages, func(page int) bool {
		return r.lines[i-1].page <= page && page < r.lines[i].page
	})
}

// tablesInForce returns the tables that have rows in p. If a table on the first page of p has no headings, the last
// earlier table with headings may explain it, and is returned too.
func (r *reader) tablesInForce(p *part) (tables []*table) {
	lacksHeadings := false
	for _, l := range p.lines {
		if l.tableRow != nil && !slices.Contains(tables, l.tableRow.table) {
			tables = append(tables, l.tableRow.table)
			lacksHeadings = lacksHeadings || l.page == p.lines[0].page && len(l.tableRow.table.header) == 0
		}
	}
	for i := p.start - 1; lacksHeadings && i >= 0; i-- {
		if row := r.lines[i].tableRow; row.is(structure.RowHeader) {
			return append(tables, row.table)
		}
	}
	return tables
}

// groupsInForce returns the indexes of the lines that head the first row of each table in p: its group headings, and
// merged cells that begin in an earlier row.
func (r *reader) groupsInForce(p *part) (indexes []int) {
	isDone := map[*table]bool{}
	for _, l := range p.lines {
		row := l.tableRow
		if !row.is(structure.RowData, structure.RowTotal) || isDone[row.table] {
			continue
		}
		isDone[row.table] = row.is(structure.RowData)
		for _, cell := range slices.Concat(row.Groups, row.Cells) {
			for _, piece := range cell.Pieces(r.Finder.Text()) {
				indexes = append(indexes, r.indexesOf(piece.Row)...)
			}
		}
	}
	return indexes
}

// indexesOf returns the indexes in r.lines of those rows that the model may receive.
func (r *reader) indexesOf(rows ...*layout.Row) (indexes []int) {
	for _, row := range rows {
		if i, ok := r.lineIndex[row]; ok {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// walk returns up to count indexes of lines, from the given one in steps of step, for as long as accept returns true.
func (r *reader) walk(from, step, count int, accept func(line) bool) (indexes []int) {
	for i := from; i >= 0 && i < len(r.lines) && len(indexes) < count && accept(r.lines[i]); i += step {
		indexes = append(indexes, i)
	}
	return indexes
}

// isOutsideLists reports whether l is text or part of a block of labels and values. The rows and groups of other tables
// would mislead if they were shown out of place.
func (l line) isOutsideLists() bool {
	return l.tableRow == nil || len(l.tableRow.table.header) == 0 && !l.tableRow.is(structure.RowGroup)
}

// contextTexts returns the texts of the lines that surround a part. Of Input.InkPages, it keeps only column headings.
func (r *reader) contextTexts(lines []line) []string {
	return texts(filter(lines, func(l line) bool { return !r.isInked(l) || l.tableRow.is(structure.RowHeader) }))
}
