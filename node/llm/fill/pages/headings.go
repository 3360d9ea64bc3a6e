package pages

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/measure"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file compares properties with the column headings and group headings of a table.

// splitWords returns the normalised words of text.
func splitWords(text string) []string {
	words := strings.FieldsFunc(text, func(r rune) bool { return !unicode.In(r, unicode.L, unicode.N, unicode.M) })
	for i, word := range words {
		words[i] = value.Squash(word)
	}
	return words
}

// wordSet returns the normalised words of text. A word with a hyphen counts whole and in parts.
func wordSet(text string) map[string]bool {
	set := map[string]bool{}
	for _, word := range slices.Concat(splitWords(text), strings.Fields(text)) {
		set[value.Squash(word)] = true
	}
	return set
}

// matchHeading returns the greatest share of a label's words that a heading has.
func matchHeading(labels [][]string, heading map[string]bool) (best float64) {
	for _, words := range labels {
		if heading[strings.Join(words, "")] {
			return 1
		}
		best = max(best, fractionPresent(words, heading))
	}
	return best
}

// headingScores holds the results of matchHeading by printed column and property.
type headingScores [][]float64

func (h headingScores) of(property int, s slot) float64 {
	if h == nil || s == noSlot {
		return 0
	}
	return h[s.column][property]
}

// scoreHeadings compares each heading of table, which may be nil, with each property.
func (t *tableMatcher) scoreHeadings(table *structure.Table) (scores headingScores) {
	if table == nil {
		return nil
	}
	for _, col := range table.Columns {
		heading, row := wordSet(col.Heading()), make([]float64, len(t.specs))
		for c := range row {
			row[c] = matchHeading(t.labels[c], heading)
		}
		scores = append(scores, row)
	}
	return scores
}

// headingUnit matches the unit or remark at the end of a heading: "Weight (kg)".
var headingUnit = regexp.MustCompile(`\s*[(\[][^()\[\]]*[)\]]$`)

// headedSlot returns the column of table whose heading is a label of property c, or noSlot. The heading may add a unit if no
// other has the label, and may lack the verb with which the name of a boolean begins.
func (t *tableMatcher) headedSlot(table *structure.Table, c int) slot {
	if table == nil {
		return noSlot
	}
	isLabel := func(heading string) bool {
		heading = value.Squash(heading)
		return slices.ContainsFunc(t.labels[c], func(words []string) bool {
			isQuestion := t.specs[c].Type == doc.YesNo && len(words) > 1 && scopeWords()[words[0]] == "fillers"
			return strings.Join(words, "") == heading || isQuestion && strings.Join(words[1:], "") == heading
		})
	}
	column := slices.IndexFunc(table.Columns, func(col structure.Column) bool { return isLabel(col.Heading()) })
	addsUnit := func(col structure.Column) bool { return isLabel(headingUnit.ReplaceAllString(col.Heading(), "")) }
	if column < 0 && count(table.Columns, addsUnit) == 1 {
		column = slices.IndexFunc(table.Columns, addsUnit)
	}
	return slot{column: column}
}

// compareHeadings records which properties of m stand below their own heading, and which below another. The latter
// holds if two properties fit each other's heading better than their own, or if a label heads other values.
func (t *tableMatcher) compareHeadings(m *mapping, scores headingScores) {
	for c := range m.columns {
		col := &m.columns[c]
		if m.table == nil || col.slot == noSlot || m.table.Columns[col.column].Heading() == "" {
			continue
		}
		own, isSwapped, isOthers := scores.of(c, col.slot), false, false
		for d, other := range m.columns {
			isCertain := max(scores.of(c, other.slot), scores.of(d, col.slot)) == 1 // a similar heading is only a guess
			isSwapped = isSwapped || isCertain && scores.of(c, other.slot) > own && scores.of(d, col.slot) > scores.of(d, other.slot)
			isOthers = isOthers || d != c && scores.of(d, col.slot) == 1
		}
		headed := t.headedSlot(m.table, c)
		differs := func(i int) bool {
			a, b := t.printed[i].textIn(col.slot, nil), t.printed[i].textIn(headed, nil)
			return a != nil && b != nil && a.Raw != b.Raw && locate.IsMostlyDigits(a.Raw) == locate.IsMostlyDigits(b.Raw)
		}
		headsOthers := headed != noSlot && headed.column != col.column &&
			(own < 1 && isOthers || (own == 0 || own == 1 && t.isQualified(c, m.table.Columns[col.column])) && slices.ContainsFunc(m.rows, differs))
		col.isBelowHeading = own == 1
		hasSameHeading := func(o structure.Column) bool { return o.Heading() == m.table.Columns[col.column].Heading() }
		col.isNamed = own == 1 && count(scores, func(row []float64) bool { return row[c] == 1 }) == 1 ||
			headed.column == col.column && count(m.table.Columns, hasSameHeading) == 1
		isForeign := func(word string) bool { return !slices.Contains(slices.Concat(t.labels[c]...), word) }
		col.isPartlyNamed = own > 0 && count(scores, func(row []float64) bool { return row[c] > 0 }) == 1 &&
			!slices.ContainsFunc(splitWords(m.table.Columns[col.column].Heading()), isForeign)
		col.isBelowOtherHeading = isSwapped || headsOthers || IsNumeric(t.specs[c].Type) && isOtherYear(t.specs[c], m.table, col.column)
	}
}

// isQualified reports whether the heading of col has further words than the labels of property c, as "Previous result" has,
// and the schema mentions none of them.
func (t *tableMatcher) isQualified(c int, col structure.Column) bool {
	labels, described := slices.Concat(t.labels[c]...), wordSet(t.specs[c].Description+" "+t.spec.Name+" "+t.spec.Description)
	further := slices.DeleteFunc(splitWords(col.Heading()), func(word string) bool { return slices.Contains(labels, word) })
	return len(further) > 0 && !slices.ContainsFunc(further, func(word string) bool { return described[word] })
}

// UnitsAbove returns the words for units of measure in the headings of the table in which p stands.
func (f *Finder) UnitsAbove(p Location) string {
	var words []string
	if table, _ := f.columnOf(p); table != nil {
		for _, col := range table.Columns {
			words = append(words, measure.Tokens(col.Heading())...)
		}
	}
	return strings.Join(slices.DeleteFunc(words, func(word string) bool { return measure.UnitsIn([]string{word}) == nil }), " ")
}

// columnOf returns the table and the column in which p stands. The table is nil if there is none.
func (f *Finder) columnOf(p Location) (*structure.Table, int) {
	for _, l := range f.partsOf(p.Row) {
		if at := f.slotOf(l.block, p); l.table != nil && at != noSlot {
			return l.table, at.column
		}
	}
	return nil, 0
}

// findGroupProperties marks the properties that most rows take from a group heading.
func (t *tableMatcher) findGroupProperties() {
	t.isGroup = make([]bool, len(t.specs))
	for c := range t.specs {
		inHeading, inRow := 0, 0
		for i := range t.rows {
			if t.placeInGroup(i, c) != nil {
				inHeading++
			}
			inRow += min(1, len(t.nearbyPlaces(i, c)))
		}
		t.isGroup[c] = inHeading > inRow
	}
}

func (t *tableMatcher) groupsOf(i int) []structure.TableCell {
	if t.printed[i] == nil {
		return nil
	}
	return t.printed[i].tableRow().Groups
}

// placeInGroup returns the location of cell c of row i in a group heading that is in force, or nil.
func (t *tableMatcher) placeInGroup(i, c int) *Location {
	places := t.found[i][c]
	for _, group := range slices.Backward(t.groupsOf(i)) {
		k, _ := slices.BinarySearchFunc(places, group, func(p Location, g structure.TableCell) int {
			return cmp.Or(p.Page-g.Page, p.Box[3]-g.Box[1]-1)
		})
		if k < len(places) && places[k].Page == group.Page && places[k].Box.Overlaps(group.Box) {
			return &places[k]
		}
	}
	return nil
}
