package pages

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/node/doc"
)

// This file measures the columns of a table, and places each cell in its row and column.

// columnEdges holds the median left edge, right edge and centre of the cells in a column.
type columnEdges struct{ left, right, centre int }

// distance returns how far p is from the column, measured at the left edge, right edge or centre, whichever is
// closest.
func (e columnEdges) distance(p Location) int {
	return min(absDiff(p.Box[0], e.left), absDiff(p.Box[2], e.right), absDiff((p.Box[0]+p.Box[2])/2, e.centre))
}

func (e columnEdges) overlaps(b doc.Box) bool { return b[0] < e.right && e.left < b[2] }

// column is the place of a table's column. It is zero if no cell shows that place.
type column struct {
	isMeasured bool
	edges      columnEdges
	byPage     map[int]columnEdges // of the pages with enough cells, because a column may move between pages
	offset     int                 // the usual number of lines from the line of a row to the cell
	isRagged   bool                // most cells directly follow a text, whose length decides their place: "Church tax 20.15"
}

// minPageCells is the number of cells from which a column is measured on a single page.
const minPageCells = 3

func (c column) on(page int) columnEdges {
	if e, ok := c.byPage[page]; ok {
		return e
	}
	return c.edges
}

// measureColumn returns the column of the cells that at returns for the rows. at returns nil for a row that does not count.
func (t *tableMatcher) measureColumn(at func(row int) *Location) column {
	var all []doc.Box
	var offsets []int
	byPage, trailing := map[int][]doc.Box{}, 0
	for i, line := range t.lines {
		if p := at(i); p != nil {
			if t.endsText(*p) {
				trailing++
			}
			all, offsets, byPage[p.Page] = append(all, p.Box), append(offsets, p.Row-line), append(byPage[p.Page], p.Box)
		}
	}
	if len(all) == 0 {
		return column{}
	}
	slices.SortFunc(offsets, func(a, b int) int { return cmp.Or(value.Abs(a)-value.Abs(b), a-b) })
	c := column{isMeasured: true, edges: medianEdges(all), byPage: map[int]columnEdges{}, offset: offsets[(len(offsets)-1)/2]}
	c.isRagged = 2*trailing > len(all)
	for page, boxes := range byPage {
		if len(boxes) >= minPageCells {
			c.byPage[page] = medianEdges(boxes)
		}
	}
	return c
}

// endsText reports whether p is a figure at the end of a printed cell that begins with a word.
func (t *tableMatcher) endsText(p Location) bool {
	line := t.text.Rows[p.Row]
	return isMostlyDigits(p.Raw) && slices.ContainsFunc(line.Cells, func(cell layout.Span) bool {
		first := line.Tokens[cell.From]
		return line.BoxOf(cell)[2] == p.Box[2] && first.Box[2] <= p.Box[0] && value.HasLetters(first.Text, unitLetters+1)
	})
}

func medianEdges(boxes []doc.Box) columnEdges {
	median := func(coordinate func(doc.Box) int) int {
		xs := make([]int, len(boxes))
		for i, b := range boxes {
			xs[i] = coordinate(b)
		}
		slices.Sort(xs)
		return xs[len(xs)/2]
	}
	return columnEdges{
		median(func(b doc.Box) int { return b[0] }), median(func(b doc.Box) int { return b[2] }),
		median(func(b doc.Box) int { return (b[0] + b[2]) / 2 }),
	}
}

// unambiguousPlaces returns, for each cell of row i, its only location on the nearest line, unless another cell of the
// row needs the same words. The other entries are nil.
func (t *tableMatcher) unambiguousPlaces(i int) []*Location {
	only := make([]*Location, len(t.specs))
	for c := range only {
		near := t.nearbyPlaces(i, c)
		distance := func(p Location) int { return absDiff(p.Row, t.lines[i]) }
		slices.SortStableFunc(near, func(a, b Location) int { return distance(a) - distance(b) })
		if len(near) == 1 || len(near) > 1 && distance(near[1]) > distance(near[0]) {
			only[c] = &near[0]
		}
	}
	out := slices.Clone(only)
	for c, p := range only {
		if p != nil && isWithinOther(only, c, *p) {
			out[c] = nil
		}
	}
	return out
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

// placeCells chooses the location of each cell. Unambiguous cells show where the columns are. Cells on the usual line of
// their column are placed first, so that no cell takes the words of another row.
func (t *tableMatcher) placeCells() {
	unambiguous := make([][]*Location, len(t.rows))
	t.cells, t.columns = make([][]*Location, len(t.rows)), make([]column, len(t.specs))
	for i := range t.rows {
		t.cells[i], unambiguous[i] = make([]*Location, len(t.specs)), t.unambiguousPlaces(i)
	}
	for c := range t.columns {
		t.columns[c] = t.measureColumn(func(i int) *Location { return unambiguous[i][c] })
	}
	for _, usualLineOnly := range []bool{true, false} {
		for c, col := range t.columns {
			for i := 0; i < len(t.rows) && col.isMeasured; i++ {
				t.placeInColumn(i, c, usualLineOnly)
			}
		}
	}
	for c, col := range t.columns {
		if !col.isMeasured {
			t.placeAmbiguous(c)
			t.columns[c] = t.measureColumn(func(i int) *Location { return t.cells[i][c] })
		}
	}
	for c, spec := range t.specs {
		for i := 1; i < len(t.rows) && !IsNumeric(spec.Type); i++ {
			if t.cells[i][c] == nil && t.lines[i] >= 0 && t.cellText(i, c) == t.cellText(i-1, c) && t.textInCell(i, c) == nil {
				t.cells[i][c] = t.cells[i-1][c] // printed once for several rows
			}
		}
	}
}

// freePlaces returns the locations near row i of its cell c that belong to no other row.
func (t *tableMatcher) freePlaces(i, c int) []Location {
	return slices.DeleteFunc(t.nearbyPlaces(i, c), func(p Location) bool {
		owner, isOwned := t.owners[p.spot()]
		return isOwned && owner != i
	})
}

func (t *tableMatcher) assign(i, c int, p Location) {
	t.cells[i][c], t.owners[p.spot()] = &p, i
	t.taken[p.spot()]++
}

// placeInColumn places cell c of row i, whose column is measured, unless the cell already has a location.
func (t *tableMatcher) placeInColumn(i, c int, usualLineOnly bool) {
	if t.cells[i][c] != nil || t.lines[i] < 0 {
		return
	}
	col := t.columns[c]
	usualLine := t.lines[i] + col.offset
	near := slices.DeleteFunc(t.freePlaces(i, c), func(p Location) bool {
		return p.Row != usualLine && (usualLineOnly || t.hasOtherValue(i, c)) || !t.fitsColumn(i, c, p)
	})
	if len(near) > 0 {
		t.assign(i, c, slices.MinFunc(near, func(a, b Location) int {
			return cmp.Or(absDiff(a.Row, usualLine)-absDiff(b.Row, usualLine), col.on(a.Page).distance(a)-col.on(b.Page).distance(b))
		}))
	}
}

// hasOtherValue reports whether cell c of row i, a number or a date, has digits in its usual place.
func (t *tableMatcher) hasOtherValue(i, c int) bool {
	if !HasMultipleFormats(t.specs[c].Type) {
		return false
	}
	printed := t.textInCell(i, c)
	return printed != nil && value.HasDigit(printed.Raw)
}

// columnSlack is the maximum distance of a cell from its column, in character heights.
const columnSlack = 8

// fitsColumn reports whether p may be cell c of row i. A location beside the column fits only if it is in no other column,
// and the column itself is empty in that row or holds the beginning of the same text.
func (t *tableMatcher) fitsColumn(i, c int, p Location) bool {
	if t.isInColumn(c, p) || t.columns[c].isRagged && t.endsText(p) && !t.hasOtherValue(i, c) {
		return true
	}
	if t.columns[c].on(p.Page).distance(p) > columnSlack*t.text.Heights[p.Page] || t.isInOtherColumn(c, p) {
		return false
	}
	printed := t.textInCell(i, c)
	return printed == nil || !t.hasOtherValue(i, c) && printed.Box.Overlaps(p.Box)
}

func (t *tableMatcher) isInColumn(c int, p Location) bool {
	edges := t.columns[c].on(p.Page)
	return t.columns[c].isMeasured && (edges.overlaps(p.Box) || edges.distance(p) <= t.text.Heights[p.Page]/2)
}

func (t *tableMatcher) isInOtherColumn(c int, p Location) bool {
	for d := range t.columns {
		if d != c && t.isInColumn(d, p) {
			return true
		}
	}
	return false
}

// placeAmbiguous places the cells of column c, each of which has several locations or none of its own, as when the price
// equals the amount. It prefers unused words, then the column's heading, then a whole cell, and then the leftmost words.
func (t *tableMatcher) placeAmbiguous(c int) {
	headings, labels := t.headingLines(), labelWords(t.specs[c])
	score := func(p Location) float64 {
		return matchHeading(labels, wordsAbove(headings, columnEdges{left: p.Box[0], right: p.Box[2]}))
	}
	for i, line := range t.lines {
		if near := t.freePlaces(i, c); len(near) > 0 {
			t.assign(i, c, slices.MinFunc(near, func(a, b Location) int {
				return cmp.Or(
					compareBool(isWithinOther(t.cells[i], c, a), isWithinOther(t.cells[i], c, b)), cmp.Compare(score(b), score(a)),
					absDiff(a.Row, line)-absDiff(b.Row, line), compareBool(t.InProse(a), t.InProse(b)), a.Box[0]-b.Box[0],
				)
			}))
		}
	}
}

// textInCell returns the words in the usual place of cell c of row i that belong to no other cell of the row, or nil.
func (t *tableMatcher) textInCell(i, c int) *Location {
	line := t.lines[i] + t.columns[c].offset
	if t.lines[i] < 0 || !t.columns[c].isMeasured || line < 0 || line >= len(t.text.Rows) {
		return nil
	}
	rw := t.text.Rows[line]
	return textInColumn(rw, t.columns[c].on(rw.Page), func(word doc.Box) bool {
		return !isWithinOther(t.cells[i], c, Location{Page: rw.Page, Box: word})
	})
}

// textInColumn returns the first run of free words within one cell of a line that reaches into a column, or nil.
func textInColumn(line *layout.Row, edges columnEdges, isFree func(word doc.Box) bool) *Location {
	for k, word := range line.Tokens {
		if word.Squash == "" && !isSign(line, k) || !edges.overlaps(word.Box) || !isFree(word.Box) {
			continue
		}
		cell, span := line.CellOf(k), layout.Span{From: k, To: k + 1}
		for span.From > cell.From && isFree(line.Tokens[span.From-1].Box) && !value.HasDigit(line.Tokens[span.From-1].Text) {
			span.From--
		}
		for span.To < cell.To && isFree(line.Tokens[span.To].Box) &&
			(edges.overlaps(line.Tokens[span.To].Box) || !value.HasDigit(line.Tokens[span.To].Text)) {
			span.To++
		}
		return &Location{Raw: line.TextOf(span), Page: line.Page, Row: line.Index, Box: line.BoxOf(span)}
	}
	return nil
}

func anyWord(doc.Box) bool { return true }
