package pages

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/locate"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file relates printed lines to the tables of package structure.

// block identifies the lines that share their columns: those of a table, or, outside tables, all lines with the same
// number of cells.
type block struct {
	table *structure.Table
	width int // outside tables
}

// slot is a column of a block. If a table's cell holds figures that stand apart, part counts them.
type slot struct{ column, part int }

func compareSlots(a, b slot) int { return cmp.Or(a.column-b.column, a.part-b.part) }

// noSlot is the slot of words outside a block.
var noSlot = slot{column: -1}

// tableLine is the part of a printed line that lies in one block.
type tableLine struct {
	*layout.Row
	block
	entry int    // index in table.Rows
	slots []slot // by token
}

// tableRow returns the row that l is part of. Outside tables, that is a data row without cells.
func (l *tableLine) tableRow() structure.Row {
	if l.table == nil {
		return structure.Row{Kind: structure.RowData}
	}
	return l.table.Rows[l.entry]
}

// record returns a number that the lines of one printed row of a block share.
func (l *tableLine) record() int {
	if l.table == nil {
		return l.Index
	}
	return l.entry
}

// partsOf returns a line's part in each table that it crosses, or else the whole line.
func (f *Finder) partsOf(index int) []*tableLine {
	if f.tables == nil {
		f.tables, f.parts = structure.FindTables(f.text), make([][]*tableLine, len(f.text.Rows))
	}
	if f.parts[index] == nil {
		f.parts[index] = f.divideLine(f.text.Rows[index])
	}
	return f.parts[index]
}

func (f *Finder) divideLine(line *layout.Row) (parts []*tableLine) {
	newPart := func(b block) *tableLine {
		return &tableLine{Row: line, block: b, slots: slices.Repeat([]slot{noSlot}, len(line.Tokens))}
	}
	for k, word := range line.Tokens {
		at, found := f.tables.At(line.Page, word.Box)
		if !found {
			continue
		}
		n := slices.IndexFunc(parts, func(l *tableLine) bool { return l.table == at.Table })
		if n < 0 {
			n, parts = len(parts), append(parts, newPart(block{table: at.Table}))
		}
		l := parts[n]
		l.entry, l.slots[k] = max(l.entry, at.Row), slot{column: at.Column} // a merged cell begins in an earlier row
		if k > 0 && l.slots[k-1].column == at.Column {
			l.slots[k] = l.slots[k-1]
			if line.Tokens[k-1].Cell != word.Cell && locate.IsMostlyDigits(line.TextOf(line.CellOf(k-1))) {
				l.slots[k].part++
			}
		}
	}
	if parts == nil {
		parts = append(parts, newPart(block{width: len(line.Cells)}))
		for k, word := range line.Tokens {
			parts[0].slots[k] = slot{column: word.Cell}
		}
	}
	return parts
}

// lineIn returns the part of a line that lies in b, or nil.
func (f *Finder) lineIn(b block, index int) *tableLine {
	if index < 0 || index >= len(f.text.Rows) {
		return nil
	}
	for _, l := range f.partsOf(index) {
		if l.block == b {
			return l
		}
	}
	return nil
}

// slotOf returns the slot of b in which the text at p begins.
func (f *Finder) slotOf(b block, p Location) slot {
	if l := f.lineIn(b, p.Row); l != nil {
		for k, word := range l.Tokens {
			if inside(word.Box, p.Box) && (word.Squash != "" || word.Box == p.Box) {
				return l.slots[k]
			}
		}
	}
	return noSlot
}

// textIn returns the words of l in slot s that lie in none of used, or nil. l may be nil.
func (l *tableLine) textIn(s slot, used []*Location) *Location {
	if l == nil || s == noSlot {
		return nil
	}
	var span layout.Span
	hasValue := false
	for k, word := range l.Tokens {
		if l.slots[k] != s || isWithinOther(used, -1, Location{Page: l.Page, Box: word.Box}) {
			continue
		}
		if span.To == 0 {
			span = layout.Span{From: k, To: k}
		}
		if span.To == k {
			span.To, hasValue = k+1, hasValue || word.Squash != "" || locate.IsSign(l.Row, k)
		}
	}
	if !hasValue {
		return nil
	}
	return &Location{Raw: l.TextOf(span), Page: l.Page, Row: l.Index, Box: l.BoxOf(span)}
}

// isWithinOther reports whether p lies within the location of a cell of row other than c.
func isWithinOther(row []*Location, c int, p Location) bool {
	for d, other := range row {
		if d != c && other != nil && other.Page == p.Page && inside(p.Box, other.Box) {
			return true
		}
	}
	return false
}
