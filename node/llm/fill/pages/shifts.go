package pages

import (
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file finds the errors that a cell's neighbours in its column cannot show, because these share the error or there are
// none: a shifted column, the header as a row, and a row in another group.

// displacement is a cell of the model's row that is printed in the model's row from.
type displacement struct{ row, from int }

// markShiftedColumns marks the cells of m as misplaced that a property takes from the other rows of one printed column.
func (t *tableMatcher) markShiftedColumns(m *mapping) {
	rowAt := map[int]int{}
	for _, i := range m.rows {
		rowAt[t.printed[i].record()] = i
	}
	for c, spec := range t.specs {
		if t.isGroup[c] || spec.Type == doc.YesNo {
			continue
		}
		moved := t.findDisplacements(m, c, rowAt)
		for _, s := range slices.SortedFunc(maps.Keys(moved), compareSlots) {
			if !t.isShift(m, c, s, moved[s]) || t.isPrintedAskew(m, c, s, moved[s]) {
				continue
			}
			for _, d := range moved[s] {
				finding := &t.findings[d.row][c]
				finding.Placement, finding.Only, finding.Instead = Misplaced, nil, t.printed[d.row].textIn(s, t.cells[d.row])
				finding.IsVerbatim, finding.IsUnreliable = true, false
			}
			break
		}
	}
}

// findDisplacements returns the cells of property c without a location that another row of m prints, by the slot there. The
// cell's own row must have other words in that slot, because a value may be printed once for several rows.
func (t *tableMatcher) findDisplacements(m *mapping, c int, rowAt map[int]int) map[slot][]displacement {
	moved := map[slot][]displacement{}
	for _, i := range m.rows {
		if t.cells[i][c] != nil {
			continue
		}
		places := t.found[i][c]
		places = slices.Clone(places[max(0, firstFrom(places, t.lines[i])-maxCandidates/2):min(len(places), firstFrom(places, t.lines[i])+maxCandidates/2)])
		slices.SortStableFunc(places, func(a, b Location) int { return absDiff(a.Row, t.lines[i]) - absDiff(b.Row, t.lines[i]) })
		var seen []slot
		for _, p := range places {
			l, s := t.lineIn(m.block, p.Row), t.slotOf(m.block, p)
			if l == nil || slices.Contains(seen, s) {
				continue
			}
			if from, isRow := rowAt[l.record()]; isRow && from != i && t.printed[i].textIn(s, t.cells[i]) != nil {
				seen, moved[s] = append(seen, s), append(moved[s], displacement{i, from})
			}
		}
	}
	return moved
}

// isShift reports whether the displaced cells show that property c means the slot s. Short values, such as a row's number, are
// found in other rows by chance, so most of these must have moved by the same distance.
func (t *tableMatcher) isShift(m *mapping, c int, s slot, moved []displacement) bool {
	filled := count(m.rows, func(i int) bool { return t.cellText(i, c) != "" })
	inPlace := count(m.rows, func(i int) bool { return t.cells[i][c] != nil && t.slotOf(m.block, *t.cells[i][c]) == s })
	texts, distances, long, most := map[string]bool{}, map[int]int{}, 0, 0
	for _, d := range moved {
		text := t.cellText(d.row, c)
		if texts[text] = true; len(text) >= minDistinctText {
			long++
		}
		distances[d.from-d.row]++
		most = max(most, distances[d.from-d.row])
	}
	isChance := 2*long < len(moved) && (most < 2 || 2*most < len(moved))
	return len(texts) > 1 && !isChance && 2*(len(moved)+inPlace) > filled
}

// isPrintedAskew reports whether the page itself prints the column s a line too high or too low: it begins beside no row, and
// is empty in the row at its other end.
func (t *tableMatcher) isPrintedAskew(m *mapping, c int, s slot, moved []displacement) bool {
	first, last := moved[0].row-1, moved[len(moved)-1].row+1
	if moved[0].from > moved[0].row {
		first, last = last, first
	}
	isIn := func(i int) bool {
		return i >= 0 && i < len(t.rows) && t.printed[i] != nil && t.printed[i].block == m.block
	}
	if !isIn(first) || !isIn(last) || t.cells[first][c] == nil {
		return false
	}
	return t.cells[first][c].Row != t.lines[first] && t.cellText(last, c) != "" && t.printed[last].textIn(s, nil) == nil
}

// minDistinctText is the length from which a cell rarely equals a cell of a neighbouring row by chance.
const minDistinctText = 3

// markHeaderRows marks the cells of a row as misplaced if the row consists of the table's headings.
func (t *tableMatcher) markHeaderRows() {
	for i := range t.rows {
		if !t.isHeaderRow(i) {
			continue
		}
		for c := range t.specs {
			if finding := &t.findings[i][c]; t.cellText(i, c) != "" {
				finding.Placement, finding.Only, finding.IsUnreliable, finding.IsHeading = Misplaced, nil, false, true
			}
		}
	}
}

// isHeaderRow reports whether most texts of row i name their own properties, or the row is a printed header without the
// figures of the row below. A header alone does not show that, because it may be the first row of a table without headings.
func (t *tableMatcher) isHeaderRow(i int) bool {
	filled, named := 0, 0
	for c := range t.specs {
		if text := t.cellText(i, c); text != "" {
			if filled++; slices.ContainsFunc(t.labels[c], func(words []string) bool { return strings.Join(words, "") == value.Squash(text) }) {
				named++
			}
		}
	}
	hasDigit := func(i int) bool { return slices.ContainsFunc(t.rows[i].Cells, value.HasDigit) }
	isHeader := t.printed[i] != nil && t.printed[i].tableRow().Kind == structure.RowHeader
	if isHeader && filled > 0 && i+1 < len(t.rows) && !hasDigit(i) && hasDigit(i+1) {
		return true
	}
	return 2*named > filled && (isHeader || named > 1 || i == 0 && len(t.rows) > 1)
}

// GroupLine returns the line of row i if that line is a group heading, or else -1.
func (table Table) GroupLine(i int) int {
	if l := table.matcher.printed[i]; l != nil && l.tableRow().Kind == structure.RowGroup {
		return l.Index
	}
	return -1
}

// markOtherGroups marks the cells of m as misplaced whose property comes from the group headings, and whose text heads
// only other rows.
func (t *tableMatcher) markOtherGroups(m *mapping) {
	isPlain := !hasSubheadings(m.table)
	for c, isGroup := range t.isGroup {
		if !isGroup {
			continue
		}
		starts := map[string]bool{} // the first words of the headings that the property holds
		for _, i := range m.rows {
			if at := t.findings[i][c].Only; at != nil {
				starts[firstWord(t.text.Rows[at.Row].Text)] = true
			}
		}
		for _, i := range m.rows {
			places := t.found[i][c]
			if len(places) == 0 || t.findings[i][c].Only != nil || len(t.groupsOf(i)) == 0 {
				continue
			}
			l := t.lineIn(m.block, places[max(0, firstFrom(places, t.lines[i]+1)-1)].Row)
			if l == nil || l.tableRow().Kind != structure.RowGroup {
				continue
			}
			// The row's own heading may be a subheading, unless the model gives one like it for another row.
			isAlike := func(g structure.TableCell) bool { return starts[firstWord(g.Text)] }
			if slices.ContainsFunc(t.groupsOf(i), isAlike) || isPlain && !strings.Contains(l.Text, ":") {
				t.findings[i][c].Placement = Misplaced
			}
		}
	}
}

// hasSubheadings reports whether table, which may be nil, has a group heading that no data row directly follows.
func hasSubheadings(table *structure.Table) bool {
	for n := 1; table != nil && n < len(table.Rows); n++ {
		if table.Rows[n-1].Kind == structure.RowGroup && table.Rows[n].Kind != structure.RowData {
			return true
		}
	}
	return false
}

func firstWord(text string) string { return append(splitWords(text), "")[0] }
