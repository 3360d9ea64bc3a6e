package pages

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
	"github.com/recto-edge/recto/node/extract/structure"
)

// Placement states where the page has the text of a table's cell.
type Placement int

// The placements of a cell. Table.Cells has a location for the first three, and for some that are Misplaced.
const (
	InPlace      Placement = iota // in its row and column, or the cell is empty
	Shared                        // on words that another cell uses too, or beside its usual place
	OtherHeading                  // in its row, but below the heading of another column
	Misplaced                     // in another row or column
	Elsewhere                     // outside the table's grid, or the page shows no grid
	Absent                        // nowhere
)

// Finding is what the page shows about one cell.
type Finding struct {
	Placement Placement
	// Only is the location of a text that is printed Elsewhere, if only one location can be meant.
	Only *Location
	// Instead holds the words in the place of a cell that has no location, if its column is known.
	Instead *Location
	// Row holds the words of the row of a cell that has no location, if the row was found.
	Row *Location
	// Omitted holds the value that the page prints in a cell which the model left empty.
	Omitted *Location
	// Cell holds the words in the place of a cell whose column is certain. Its text is empty if that place is.
	Cell *Location
	// Rest holds the words of the printed cell that a located cell lacks, if its column shows that they belong to it.
	Rest string
	// IsHeading reports that the cell's row consists of the headings of the columns.
	IsHeading bool
	// IsVerbatim reports that at least half of the cells in the column are printed in their places.
	IsVerbatim bool
	// IsUnprinted reports that the page hardly ever has the values of the column, which are thus calculated or coded.
	IsUnprinted bool
	// IsGroup reports that the column takes its values from group headings.
	IsGroup bool
	// IsBelowHeading reports that the cell's column stands below its own label.
	IsBelowHeading bool
	// HasRival reports that the property of a located cell could mean another column, and no heading decides.
	HasRival bool
	// IsUnreliable reports that the other rows do not bear out the table or the column, so that neither can dispute the cell.
	IsUnreliable bool
}

// ContradictsRow reports whether the cell is not on the line of its row, although its column is. The row may then have been
// located on the wrong line, whose words say nothing about its other cells.
func (f Finding) ContradictsRow() bool {
	return f.IsVerbatim && !f.IsUnreliable && (f.Placement == Misplaced || f.Placement == Absent && f.Instead != nil)
}

// minUnprinted is the least number of absent values that show a calculated or coded column. Fewer may be invented.
const minUnprinted = 3

// checkCells returns the findings about all cells, by row and column.
func (t *tableMatcher) checkCells() [][]Finding {
	isGrid, isCopy, out := t.isGrid(), t.findCopies(), make([][]Finding, len(t.rows))
	for i := range out {
		out[i] = make([]Finding, len(t.specs))
	}
	for c := range t.specs {
		placed := count(t.cells, func(row []*Location) bool { return row[c] != nil })
		filled := count(t.rows, func(row Row) bool { return c < len(row.Cells) && row.Cells[c] != "" })
		isVerbatim := placed > 0 && 2*placed >= filled
		absent := filled - count(t.found, func(row [][]Location) bool { return len(row[c]) > 0 })
		isUnprinted := absent >= minUnprinted && 3*absent >= filled && 5*placed <= filled
		totals := t.findGroupTotals(c)
		for i, row := range t.cells {
			finding, col := &out[i][c], t.columnOf(i, c)
			switch {
			case t.cellText(i, c) == "":
				if isGrid {
					finding.Omitted = t.findOmittedValue(i, c)
				}
			case t.isGroup[c] && len(t.found[i][c]) > 0:
				finding.Placement, finding.Only = Elsewhere, t.placeInGroup(i, c)
			case isCopy[i] && len(t.found[i][c]) > 0:
				finding.Placement = Misplaced
			case row[c] == nil && totals != nil:
				finding.Placement, finding.Only = Elsewhere, &totals[i]
			case row[c] == nil:
				*finding = t.checkUnplaced(i, c, isGrid && isVerbatim)
			case col.isBelowOtherHeading && t.isInColumn(i, c, *row[c]):
				finding.Placement = OtherHeading
			default:
				finding.Placement = t.checkSharing(i, c)
			}
			finding.IsVerbatim, finding.IsBelowHeading = isVerbatim, col.isBelowHeading
			finding.IsUnprinted, finding.IsGroup = isUnprinted, t.isGroup[c]
			if col.slot != noSlot && col.isFirm && col.offset == 0 && !t.isGroup[c] && !t.sharesColumn(i, c) {
				finding.Cell = cmp.Or(t.textInCell(i, c), &Location{Page: t.printed[i].Page, Row: t.lines[i]})
			}
		}
	}
	return out
}

// findOmittedValue returns the value that the page prints for the empty cell c of row i, or nil. The property must
// have a column of its own, or be the only number in its column.
func (t *tableMatcher) findOmittedValue(i, c int) *Location {
	col, printed, spec := t.columnOf(i, c), t.textInCell(i, c), t.specs[c]
	if printed == nil || !col.isFirm || spec.Structured || t.printed[i].tableRow().Kind != structure.RowData {
		return nil
	}
	m := t.byBlock[t.printed[i].block]
	hasRival := t.sharesColumn(i, c) && (!IsNumeric(spec.Type) || !locate.IsMostlyDigits(printed.Raw))
	for d, other := range m.columns {
		hasRival = hasRival || d != c && other.slot == col.slot && (IsNumeric(t.specs[d].Type) || t.cellText(i, d) != "" && t.cells[i][d] == nil)
	}
	if hasRival || col.offset != 0 || !col.isBelowHeading && 2*col.votes <= len(m.rows) {
		return nil
	}
	v, isValue := value.Canonical(spec.Type, printed.Raw, t.hints)
	if !isValue || !hasContent(v) {
		return nil
	}
	return printed
}

// hasContent reports whether text is more than a zero, a dash or an abbreviation such as "n/a".
func hasContent(text string) bool {
	return strings.ContainsAny(text, "123456789") || slices.ContainsFunc(splitWords(text), func(word string) bool {
		return value.HasLetters(word, unitLetters)
	})
}

// findCopies reports for each row whether it has no line, and equals a row that is printed in a table.
func (t *tableMatcher) findCopies() []bool {
	key := func(i int) string { return strings.Join(t.rows[i].Cells, "\n") }
	isPrinted, out := map[string]bool{}, make([]bool, len(t.rows))
	for i, l := range t.printed {
		if l != nil && l.table != nil && count(t.cells[i], func(at *Location) bool { return at != nil }) > 1 {
			isPrinted[key(i)] = true
		}
	}
	for i, line := range t.lines {
		out[i] = line < 0 && isPrinted[key(i)]
	}
	return out
}

// isGrid reports whether the page prints the table in rows and columns: two thirds of the cells that it has at all are in
// their places, or more than half if all rows are in tables. Records in prose or side by side are not a grid.
func (t *tableMatcher) isGrid() bool {
	placed, printed := 0, 0
	for i, row := range t.cells {
		for c, at := range row {
			if at != nil {
				placed++
			}
			if len(t.found[i][c]) > 0 && !t.isGroup[c] {
				printed++
			}
		}
	}
	isInTables := !slices.ContainsFunc(t.printed, func(l *tableLine) bool { return l == nil || l.table == nil })
	return placed > 1 && (3*placed >= 2*printed || isInTables && 2*placed > printed)
}

// checkSharing returns the placement of the located cell c of row i. If two cells use the same words while a number beside
// those is left over, one of the cells has its neighbour's value.
func (t *tableMatcher) checkSharing(i, c int) Placement {
	row, at := t.cells[i], t.cells[i][c]
	if i > 0 && at == t.cells[i-1][c] && (t.hasUnusedWords(i) || locate.IsMostlyDigits(at.Raw) || t.textInCell(i, c) != nil) {
		return Shared // the row's own text may be beside its place
	}
	if usual := t.textInCell(i, c); usual != nil && usual.Row != at.Row && !usual.Box.Overlaps(at.Box) { // the cell's place has other words
		if len(t.text.Rows[at.Row].Cells) >= len(t.text.Rows[usual.Row].Cells) {
			return Misplaced
		}
		return Shared
	}
	if t.isOnOtherRow(i, *at) && (i == 0 || at != t.cells[i-1][c]) {
		return Shared
	}
	if !t.sharesWords(i, c) {
		isInherited := i > 0 && at == t.cells[i-1][c]
		if isInherited || t.columnOf(i, c).isFirm && t.isInColumn(i, c, *at) {
			return InPlace
		}
		return Shared
	}
	line := t.text.Rows[at.Row]
	for k, cell := range line.Cells {
		for _, n := range []int{k - 1, k + 1} {
			if !line.BoxOf(cell).Overlaps(at.Box) || n < 0 || n >= len(line.Cells) {
				continue
			}
			box := line.BoxOf(line.Cells[n])
			isUsed := slices.ContainsFunc(row, func(o *Location) bool { return o != nil && o.Box.Overlaps(box) })
			if !isUsed && locate.IsMostlyDigits(at.Raw) && locate.IsMostlyDigits(line.TextOf(line.Cells[n])) {
				return Misplaced
			}
		}
	}
	return Shared
}

// sharesWords reports whether cell c of row i is located on the same words as another cell of that row.
func (t *tableMatcher) sharesWords(i, c int) bool {
	at := t.cells[i][c]
	return at != nil && slices.ContainsFunc(t.cells[i], func(o *Location) bool { return o != nil && o != at && spotOf(*o) == spotOf(*at) })
}

// isOnOtherRow reports whether p, a cell of row i, is on a line that looks like a row of its own: the line has as many cells
// as that of row i, and row i uses few of them.
func (t *tableMatcher) isOnOtherRow(i int, p Location) bool {
	used, cells := 0, len(t.text.Rows[p.Row].Cells)
	for _, at := range t.cells[i] {
		if at != nil && at.Row == p.Row {
			used++
		}
	}
	return p.Row != t.lines[i] && cells >= len(t.text.Rows[t.lines[i]].Cells) && 2*used < cells
}

// hasUnusedWords reports whether the line of row i has a word that none of its cells uses.
func (t *tableMatcher) hasUnusedWords(i int) bool {
	line := t.text.Rows[t.lines[i]]
	return slices.ContainsFunc(line.Tokens, func(word layout.Token) bool {
		return word.Squash != "" && !isWithinOther(t.cells[i], -1, Location{Page: line.Page, Box: word.Box})
	})
}

// checkUnplaced returns the finding about cell c of row i, which has a text but no location. isRegular reports that the
// other cells of the column show where this cell should be.
func (t *tableMatcher) checkUnplaced(i, c int, isRegular bool) Finding {
	finding := Finding{Placement: Elsewhere, Instead: t.textInCell(i, c), Row: t.textOfRow(i)}
	places := t.found[i][c]
	free := slices.DeleteFunc(slices.Clone(places[:min(len(places), maxCandidates)]), func(p Location) bool {
		_, isOwned := t.owners[spotOf(p)]
		return isOwned
	})
	onLine := onLines(places, t.lines[i], t.lines[i]+1)
	isInOtherColumn := slices.ContainsFunc(onLine, func(p Location) bool { return t.isInOtherColumn(i, c, p) })
	switch detail, below := t.findInDetailLine(i, c, finding.Instead), t.findBelowColumn(i, c, free); {
	case len(places) == 0:
		finding.Placement = Absent
	case detail != nil:
		finding.Only = detail
	case below != nil:
		finding.Only, finding.Instead = below, nil
	case isRegular && (finding.Instead != nil || len(free) == 0 || isInOtherColumn):
		finding.Placement = Misplaced
	case len(onLine) == 1 && !isInOtherColumn:
		finding.Only = &onLine[0]
	case len(places) == 1 && len(free) == 1 && (!isRegular || free[0].Row < t.first || free[0].Row > t.last):
		finding.Only = &free[0]
	}
	return finding
}

// findInDetailLine returns the location of cell c of row i in a remark about that row, or nil. The remark follows the
// row or repeats its key. instead, the text in the cell's place, must be a phrase such as "see below".
func (t *tableMatcher) findInDetailLine(i, c int, instead *Location) *Location {
	if instead == nil || value.HasDigit(instead.Raw) || value.CountWords(instead.Raw) < 2 {
		return nil
	}
	places := t.nearbyPlaces(i, c)
	for d, keys := range t.found[i] {
		if at := t.cells[i][d]; at != nil && len(keys) == 2 && len(at.Raw) >= longCell {
			places = append(places, onLines(t.found[i][c], keys[1].Row, keys[1].Row+maxLineGap)...)
		}
	}
	for _, p := range places {
		l := t.partsOf(p.Row)[0]
		isRemark := l.table == nil || l.tableRow().Kind == structure.RowNote
		if isRemark && p.Row > t.lines[i] && len(t.onLine[p.Row]) == 0 {
			return &p
		}
	}
	return nil
}

// textOfRow returns the words from the line of row i to the next row, or nil if the row was not found. The last row has as
// many lines as its located cells.
func (t *tableMatcher) textOfRow(i int) *Location {
	if t.lines[i] < 0 {
		return nil
	}
	first, end := t.text.Rows[t.lines[i]], t.lines[i]+1
	if i+1 < len(t.lines) && t.lines[i+1] > t.lines[i] {
		end = min(t.lines[i+1], t.lines[i]+maxValueLines)
	}
	for _, at := range t.cells[i] {
		for at != nil && (end <= at.Row || t.IsWithin(end, *at)) {
			end++
		}
	}
	var texts []string
	box := doc.Box{}
	for _, line := range t.text.Rows[first.Index:end] {
		if line.Page == first.Page {
			texts, box = append(texts, line.Text), box.Union(line.Box)
		}
	}
	return &Location{Raw: value.Tidy(strings.Join(texts, " ")), Page: first.Page, Row: first.Index, Box: box}
}

func (t *tableMatcher) hasTextInEmptyCell() bool {
	for i := range t.rows {
		for c := range t.specs {
			if t.cells[i][c] != nil {
				continue
			}
			if printed := t.textInCell(i, c); printed != nil && value.HasAlnum(printed.Raw) {
				return true
			}
		}
	}
	return false
}

// findGroupTotals returns the location of property c for each row, if each row stands for a printed group that ends with
// that total. Otherwise it returns nil.
func (t *tableMatcher) findGroupTotals(c int) (totals []Location) {
	if len(t.rows) < 2 || !IsNumeric(t.specs[c].Type) {
		return nil
	}
	for i, line := range t.lines {
		for line >= 0 && t.ownPart(line).tableRow().Kind != structure.RowTotal && !hasTotalsLabel(t.text.Rows[line]) {
			if line++; line == len(t.text.Rows) || len(t.onLine[line]) > 0 {
				return nil
			}
		}
		on := onLines(t.found[i][c], line, line+1)
		if len(on) == 0 || t.isInOtherColumn(i, c, on[0]) {
			return nil
		}
		totals = append(totals, on[0])
	}
	return totals
}
