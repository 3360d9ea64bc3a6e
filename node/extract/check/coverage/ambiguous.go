package coverage

import (
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file judges the rows that may be records, but also headings, totals or parts of another record.

func (r *record) hasFigure() bool {
	return slices.ContainsFunc(r.cells, func(c *cell) bool { return c.isFigure && !c.isShared })
}

// checkSparseRows reports the records without a figure, if figures are usual, and those that are a lone figure. A record
// is complete if it fills most columns or shares a merged figure, or if the page marks its other cells as empty.
func (c *checker) checkSparseRows() {
	if 3*count(c.records, (*record).hasFigure) < len(c.records) {
		return
	}
	for _, r := range c.records {
		own := slices.DeleteFunc(slices.Clone(r.cells), func(c *cell) bool { return c.isShared || c.first == nil })
		if len(own) == 0 || 2*len(own) > len(c.filled) {
			continue
		}
		l := own[0].first
		if at, ok := c.tables.At(l.Page, own[0].box); ok && len(r.cells) > len(own) && rowAt(at).SharesFigure() {
			continue
		}
		found := c.newFinding(l.Page, own[0].box, own[0].text)
		if r.hasFigure() {
			if len(r.cells) == 1 && len(c.filled) >= minDistinctCells && !l.hasEmptyCell() {
				c.report.Words = append(c.report.Words, found)
			}
		} else if !slices.Contains(l.words, word{}) && !c.isOwnRow(own) {
			c.report.TextRows = append(c.report.TextRows, found)
		}
	}
}

// isOwnRow reports whether the page shows that cells, which have no figure, are a record: they stand in a row of a grid,
// and neither continue a record of the previous page, nor head a group as the first record would.
func (c *checker) isOwnRow(cells []*cell) bool {
	l := cells[0].first
	if l.Index == 0 || !c.records[0].hasFigure() {
		return false
	}
	above := c.lines[l.Index-1]
	if above.Page != l.Page || !above.hasRecord() || c.styleOf(l) != c.styleOf(above) {
		return false
	}
	rulings, middle := c.text.Pages[l.Page].Rulings, (l.Box[1]+l.Box[3])/2
	isAbove := func(r doc.Box) bool {
		return r.W() > r.H() && r[1] > (above.Box[1]+above.Box[3])/2 && r[3] < middle && layout.InColumn(r, cells[0].box)
	}
	crosses := func(r doc.Box) bool { return r.H() > r.W() && r[1] < middle && middle < r[3] }
	return slices.ContainsFunc(rulings, isAbove) && count(rulings, crosses) > max(2, len(c.filled)) &&
		(len(cells) > 1 || c.isInFirstColumn(cells[0]))
}

// isEmptyRecord reports whether l, which precedes the first record, may be a record with only its first cell. Nothing
// shows that l is a heading: it is printed like the cell below, and neither a further group nor its own total follows.
func (c *checker) isEmptyRecord(b *block, l *line) bool {
	next, p := b.lines[0], l.free[0]
	if l.Index+1 != next.Index || len(l.Cells) > 1 || !c.ownTables[p.at.Table] || c.ownRows[rowAt(p.at)] {
		return false
	}
	below := next.words[0].owner
	if below == nil || below.isFigure != isFigure(l.Text) || l.isLabelled() || strings.HasPrefix(l.Text, "(") {
		return false
	}
	isCapitals := func(text string) bool { return text == strings.ToUpper(text) }
	isAlike := c.styleOf(l) == c.styleOf(next) && isCapitals(l.Text) == isCapitals(below.text) &&
		3*value.Abs(l.Box[0]-next.Box[0]) < c.text.Heights[l.Page]
	endsGroup := func(row structure.Row) bool {
		return row.Kind == structure.RowGroup ||
			row.Kind == structure.RowTotal && strings.Contains(value.Squash(row.Text()), value.Squash(l.Text))
	}
	return isAlike && count(b.columns, func(col *column) bool { return col.overlaps(l.Box) > 0 }) == 1 &&
		b.lines[0].record() == c.records[0] && !slices.ContainsFunc(p.at.Table.Rows[p.at.Row+1:], endsGroup)
}

func (c *checker) isInFirstColumn(own *cell) bool {
	at, ok := c.tables.At(own.first.Page, own.box)
	return ok && at.Column == 0
}

// styleOf returns the style of the printed cell with which l begins.
func (c *checker) styleOf(l *line) doc.TextStyle {
	if at, ok := c.tables.At(l.Page, l.Tokens[0].Box); ok {
		if words := rowAt(at).Cells[at.Column].Words(); len(words) > 0 {
			return words[0].Style
		}
	}
	return 0
}

// isRecordNamedTotal reports whether l, which is labelled as a total, is printed like the record above and cannot be a
// sum. Totals of rates are not sums either, so the table must continue below l, or have another record with such a name.
func (c *checker) isRecordNamedTotal(at surroundings, l *line) bool {
	if at.isAbove || at.hasSigns || len(at.entries) == 0 {
		return false
	}
	terms := at.entries[len(at.entries)-1:]
	above, row := terms[0], rowAt(l.free[0].at)
	if !l.hasCellsOf(above) || c.styleOf(l) != c.styleOf(above) || above.Page != l.Page {
		return false
	}
	continues := above.Index+1 == l.Index && l.Index+1 < len(c.lines) && l.hasCellsOf(c.lines[l.Index+1])
	if !l.beginsWithTotal() || row != nil && len(row.Groups) > 0 {
		return continues && at.isInside && c.lines[l.Index+1].hasRecord() && l.isTooSmallForSum(terms)
	}
	if first := at.entries[0]; first.Index+1 == above.Index && l.hasCellsOf(first) {
		terms = at.entries
	}
	return (continues || at.hasTotalName) && l.isTooSmallForSum(terms)
}

func (l *line) beginsWithTotal() bool { return totalLabel.MatchString(l.TextOf(l.Cells[0])) }

// isTooSmallForSum reports whether each number of l is less than a number above it in terms, and does not repeat the
// last term, as the total of one row would. All lines must have the same cells.
func (l *line) isTooSmallForSum(terms []*line) bool {
	numbers := 0
	for i := range l.Cells {
		own, isNumber := parseQuantity(l.TextOf(l.Cells[i]))
		if !isNumber {
			continue
		}
		var last, largest float64
		for _, term := range terms {
			last, _ = parseQuantity(term.TextOf(term.Cells[i]))
			largest = max(largest, last)
		}
		if numbers++; own >= largest || own == last {
			return false
		}
	}
	return numbers > 0
}

// parseQuantity returns a number for comparisons within a column. Three digits after a separator count as thousands.
func parseQuantity(text string) (float64, bool) {
	isQuantity := quantity.MatchString(text)
	if i := strings.LastIndexAny(text, ".,"); i >= 0 && len(text)-i == len(",000") {
		text = value.Squash(text)
	}
	v, _ := value.Canonical(doc.Number, text, value.Hints{})
	n, err := strconv.ParseFloat(v, 64)
	return n, err == nil && isQuantity
}
