package pages

import (
	"cmp"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file finds how far the printed columns can contradict or confirm a model's cells.

// minAgreement is the share of the other cells that must be in their places before a table contradicts a cell.
const minAgreement = 0.6

// agreement counts the model's cells that the page prints at all, and those of them that are in their places.
type agreement struct{ placed, printed int }

func (a *agreement) add(b agreement) { a.placed, a.printed = a.placed+b.placed, a.printed+b.printed }

// holdsWithout reports whether enough cells other than own are in their places. If there are none, it returns fallback.
func (a agreement) holdsWithout(own agreement, fallback bool) bool {
	if a.printed == own.printed {
		return fallback
	}
	return float64(a.placed-own.placed) >= minAgreement*float64(a.printed-own.printed)
}

// agreementOf counts cell c of row i. A cell that repeats the cell above, as a ditto mark does, is not counted.
func (t *tableMatcher) agreementOf(i, c int) agreement {
	finding, at := t.findings[i][c], t.cells[i][c]
	switch {
	case len(t.found[i][c]) == 0, finding.IsGroup, !finding.IsVerbatim, i > 0 && at != nil && at == t.cells[i-1][c]:
		return agreement{}
	case finding.Placement == InPlace, finding.Placement == OtherHeading:
		return agreement{placed: 1, printed: 1}
	}
	return agreement{printed: 1}
}

// markUnreliable sets m.isReliable, and Finding.IsUnreliable for the cells of m. Rulings do not make a table reliable: they show the printed
// cells, but not how the model's rows relate to them.
func (t *tableMatcher) markUnreliable(m *mapping) {
	var whole agreement
	rows, columns := make([]agreement, len(m.rows)), make([]agreement, len(t.specs))
	for n, i := range m.rows {
		for c := range columns {
			rows[n].add(t.agreementOf(i, c))
			columns[c].add(t.agreementOf(i, c))
		}
		whole.add(rows[n])
	}
	m.isReliable = whole.holdsWithout(agreement{}, true)
	for n, i := range m.rows {
		for c, col := range m.columns {
			if t.sharesWords(i, c) {
				continue // the line alone shows that, without any table
			}
			t.findings[i][c].IsUnreliable = m.table == nil || !whole.holdsWithout(rows[n], col.isBelowHeading) ||
				!columns[c].holdsWithout(t.agreementOf(i, c), col.isBelowHeading || t.isGroup[c])
		}
	}
}

// kinds is a set of the kinds of printed values. Columns that share a kind can be mistaken for each other.
type kinds uint8

const (
	kindNumber kinds = 1 << iota
	kindDate
	kindCode // letters and digits
	kindAbbreviation
	kindWords
)

// kindOf returns the kinds that the words at a location, which may be nil, can be read as.
func (t *tableMatcher) kindOf(at *Location) kinds {
	if at == nil || !value.HasAlnum(at.Raw) {
		return 0
	}
	hasDigit := value.HasDigit(at.Raw)
	if hasDigit {
		if _, isDate := value.Canonical(doc.Date, at.Raw, t.hints); isDate {
			return kindDate
		}
	}
	switch {
	case value.HasLetters(at.Raw, unitLetters+1) && !locate.IsMostlyDigits(at.Raw):
		return kindWords
	case !hasDigit:
		return kindAbbreviation
	case value.HasLetters(at.Raw, 1):
		return kindCode | kindNumber // the letters may be a unit
	}
	return kindNumber
}

// findColumnKinds returns what the columns of m print, in the model's rows and beside them.
func (t *tableMatcher) findColumnKinds(m *mapping) map[slot]kinds {
	out, isSeen := map[slot]kinds{}, map[int]bool{}
	for _, i := range m.rows {
		for line := t.lines[i] - 1; line <= t.lines[i]+1; line++ {
			l := t.lineIn(m.block, line)
			if l == nil || isSeen[line] || line != t.lines[i] && (l.table == nil || l.tableRow().Kind != structure.RowData) {
				continue
			}
			isSeen[line] = true
			for _, s := range slices.Compact(slices.Clone(l.slots)) {
				out[s] |= t.kindOf(l.textIn(s, nil))
			}
		}
	}
	return out
}

// kindOfProperty returns the kinds of the values that property c has in m.
func (t *tableMatcher) kindOfProperty(m *mapping, c int) (kind kinds) {
	if IsNumeric(t.specs[c].Type) {
		return kindNumber
	}
	for _, i := range m.rows {
		own := t.kindOf(t.cells[i][c])
		kind |= cmp.Or(own&kindCode, own)
	}
	return kind
}

// markRivals sets Finding.HasRival for the located cells of m. A cell with a rival in its own column is not in its place.
func (t *tableMatcher) markRivals(m *mapping) {
	printed := t.findColumnKinds(m)
	for c, col := range m.columns {
		kind := t.kindOfProperty(m, c)
		isNamedText := col.isPartlyNamed && kind&(kindNumber|kindDate) == 0 // "Amount" does not name prior_amount
		isRuledOut := func(s slot) bool { return isNamedText || printed[s]&kind == 0 || !t.mayMean(m, c, s) }
		rivals := slices.DeleteFunc(slices.Collect(maps.Keys(printed)), isRuledOut)
		for _, i := range m.rows {
			at, finding := t.cells[i][c], &t.findings[i][c]
			if at == nil {
				continue
			}
			if finding.Placement == InPlace && t.hasOtherTextInColumn(m, i, c) {
				finding.Placement = Shared
			}
			line := t.lineIn(m.block, at.Row)
			differs := func(s slot) bool {
				other := line.textIn(s, nil) // an empty cell is a rival too, as with debits and credits
				return other == nil || other.Raw != at.Raw
			}
			sharesCell := t.kindOf(line.textIn(col.slot, []*Location{at}))&kind != 0
			finding.HasRival = line == nil || sharesCell || slices.ContainsFunc(rivals, differs)
		}
	}
}

// hasOtherTextInColumn reports whether the located cell c of row i is off the line of its row, while its column has unused
// words on the line of another cell of that row.
func (t *tableMatcher) hasOtherTextInColumn(m *mapping, i, c int) bool {
	row := t.cells[i]
	return row[c].Row != t.lines[i] && slices.ContainsFunc(row, func(o *Location) bool {
		return o != nil && o.Row != row[c].Row && t.lineIn(m.block, o.Row).textIn(m.columns[c].slot, row) != nil
	})
}

// mayMean reports whether property c may mean the column s of m, although the model has read it from another. A heading
// rules that out if it names either column, and so does a property of another type in s.
func (t *tableMatcher) mayMean(m *mapping, c int, s slot) bool {
	own := m.columns[c]
	if s.column == own.column {
		return s != own.slot
	}
	for d, other := range m.columns {
		if other.slot == s && (other.isNamed || IsNumeric(t.specs[d].Type) != IsNumeric(t.specs[c].Type)) {
			return false
		}
	}
	return !own.isNamed
}

// findBelowColumn returns the location among free that lies between row i and the next row, in line with the nearest located
// cell of property c, or nil. Geometry then supports the model, however the table was divided. The table's total and
// a full row do not count.
func (t *tableMatcher) findBelowColumn(i, c int, free []Location) *Location {
	var peer *Location
	for d := 1; d < maxCandidates && peer == nil; d++ {
		for _, k := range []int{i + d, i - d} {
			if k >= 0 && k < len(t.rows) && t.cells[k][c] != nil && t.isInColumn(k, c, *t.cells[k][c]) {
				peer = t.cells[k][c]
			}
		}
	}
	if peer == nil || t.lines[i] < 0 {
		return nil
	}
	end := t.lines[i] + 1
	for end < t.lines[i]+maxValueLines && len(t.onLine[end]) == 0 {
		end++
	}
	for _, p := range onLines(free, t.lines[i], end) {
		isTotal := p.Row > t.last && t.ownPart(p.Row).tableRow().Kind == structure.RowTotal && !mentions(t.specs[c], "totals")
		if p.Box[0] < peer.Box[2] && peer.Box[0] < p.Box[2] && !isTotal && !t.isOnOtherRow(i, p) {
			return &p
		}
	}
	return nil
}
