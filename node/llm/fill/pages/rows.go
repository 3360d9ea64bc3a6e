package pages

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Table is what the page shows of a table that a model returned. Cells and Findings are indexed by row and column.
type Table struct {
	// Cells holds the location of each cell that is printed in its row and column, and nil for the others.
	Cells    [][]*Location
	Findings [][]Finding
	// Lines holds the line on which each row was located, or -1.
	Lines []int
	// UnwantedTotals reports for each row whether it is printed as a total that the list does not ask for.
	UnwantedTotals []bool
	// IsGrid reports that most cells are printed in their rows and columns.
	IsGrid bool

	matcher *tableMatcher
}

// Table finds on the page the cells of a table that an LLM returned. s defines the table field, and rows holds the
// model's rows.
func (f *Finder) Table(s doc.FieldSpec, rows []Row) Table {
	t := &tableMatcher{
		Finder: f, spec: s, specs: s.Columns, scope: readScope(s), rows: rows,
		owners: map[spot]int{}, occupied: map[int]bool{},
	}
	for _, spec := range s.Columns {
		t.labels = append(t.labels, labelWords(spec))
	}
	t.findCells()
	t.lines = t.alignRows()
	t.placeUnorderedRows()
	t.mapColumns()
	t.placeCells()
	for i, row := range t.cells {
		t.occupied[t.lines[i]] = true
		for _, at := range row {
			for k := 0; at != nil && t.IsWithin(at.Row+k, *at); k++ {
				t.occupied[at.Row+k] = true
			}
		}
	}
	f.lists = append(f.lists, t)
	t.findings = t.checkCells()
	for _, m := range t.byBlock {
		t.markOtherGroups(m)
		t.markUnreliable(m)
		t.markShiftedColumns(m)
		t.markShortenedCells(m)
		t.markRivals(m)
	}
	t.markHeaderRows()
	return Table{
		Cells: t.cells, Findings: t.findings, Lines: t.lines, UnwantedTotals: t.findUnwantedTotals(),
		IsGrid: t.isGrid(), matcher: t,
	}
}

// tableMatcher holds the state for locating one transcribed table on the pages.
type tableMatcher struct {
	*Finder
	spec   doc.FieldSpec   // of the list
	specs  []doc.FieldSpec // of the properties
	labels [][][]string    // by property; see labelWords
	scope  scope
	rows   []Row
	found  [][][]Location // candidate locations, by row and property

	lines       []int         // the line of each row; -1: not found
	onLine      map[int][]int // the rows on each line
	first, last int           // the least and greatest line of a row
	printed     []*tableLine  // the line of each row in its block, or nil

	byBlock map[block]*mapping
	isGroup []bool // by property: its values are group headings

	cells    [][]*Location // the chosen locations
	findings [][]Finding
	owners   map[spot]int // the row that each chosen location belongs to
	occupied map[int]bool // the lines of the chosen locations
}

// findCells sets t.found. Cells with the same text share their locations.
func (t *tableMatcher) findCells() {
	known := map[typedText][]Location{}
	for i := range t.rows {
		row := make([][]Location, len(t.specs))
		for c, spec := range t.specs {
			key := typedText{spec.Type, t.cellText(i, c)}
			if _, isKnown := known[key]; !isKnown && key.text != "" {
				known[key] = t.findCell(key.kind, key.text)
			}
			row[c] = known[key]
		}
		t.found = append(t.found, row)
	}
}

// findCell returns the locations of the text that a model gave for a cell of type t. A model cites no passage for a cell,
// so a number or date that is not found is also looked for in the other notation, and a text as a date.
func (f *Finder) findCell(t doc.FieldType, text string) []Location {
	out := f.Find(t, text)
	switch {
	case len(out) > 0:
		return out
	case IsNumeric(t):
		out = f.InOtherNotation().Find(t, swapSeparators.Replace(text))
	case t == doc.Date && f.hints.Order != value.Seen:
		out = f.InOtherNotation().Find(t, text)
	case t == doc.Text && value.HasDigit(text):
		out = f.Find(doc.Date, text)
	}
	out = slices.Clone(out)
	for i := range out {
		out[i].Converted = true
	}
	return out
}

var swapSeparators = strings.NewReplacer(".", ",", ",", ".")

// Weights for scoring a line as the location of a row.
const (
	longCell        = 4 // minimum length of a cell that rarely matches another line by chance
	weightLongCell  = 3.0
	weightShortCell = 1.0
	takenFactor     = 0.5 // applied where a value was already found, as similar tables may follow each other
)

// maxCandidates is the number of a cell's locations that are tried as the line of its row.
const maxCandidates = 32

// match places one row on a line. It ends a chain of rows in page order.
type match struct {
	row, line int
	score     float64 // of the whole chain
	previous  *match
}

// betterMatch returns the chain with the higher score, or in a tie the chain that ends first. Either may be nil.
func betterMatch(a, b *match) *match {
	if a == nil || b != nil && (b.score > a.score || b.score == a.score && b.line < a.line) {
		return b
	}
	return a
}

// alignRows returns the text line on which each row begins, or -1 if the row is not found. It matches as many cells as
// possible while keeping the rows in page order: a heaviest increasing subsequence of each row's candidate lines.
func (t *tableMatcher) alignRows() []int {
	tree := make([]*match, len(t.text.Rows)+1) // Fenwick tree of the best chains, by their last line
	var best *match
	for i := range t.rows {
		var matches []*match
		for _, line := range t.candidateLines(i, best) {
			m := &match{row: i, line: line, score: t.scoreLine(i, line)}
			for k := line; k > 0; k -= k & -k {
				m.previous = betterMatch(m.previous, tree[k])
			}
			if m.previous != nil {
				m.score += m.previous.score
			}
			matches = append(matches, m)
		}
		for _, m := range matches {
			for k := m.line + 1; k < len(tree); k += k & -k {
				tree[k] = betterMatch(tree[k], m)
			}
			best = betterMatch(best, m)
		}
	}
	out := slices.Repeat([]int{-1}, len(t.rows))
	for m := best; m != nil; m = m.previous {
		out[m.row] = m.line
	}
	return out
}

// candidateLines returns the lines on which a cell of row i is printed. Of a frequent text, only the locations around
// the end of the chain so far count. That chain may be nil.
func (t *tableMatcher) candidateLines(i int, soFar *match) (lines []int) {
	for _, places := range t.found[i] {
		if len(places) > maxCandidates && soFar != nil {
			places = places[max(0, firstFrom(places, soFar.line)-maxCandidates/4):]
		}
		for _, p := range places[:min(len(places), maxCandidates)] {
			lines = append(lines, p.Row)
		}
	}
	slices.Sort(lines)
	return slices.Compact(lines)
}

// scoreLine rates how well a text line matches row i. Higher is better.
func (t *tableMatcher) scoreLine(i, line int) (score float64) {
	for c, places := range t.found[i] {
		on, weight := onLines(places, line, line+1), weightShortCell
		if len(on) == 0 {
			continue
		}
		if len(t.cellText(i, c)) >= longCell {
			weight = weightLongCell
		}
		if !slices.ContainsFunc(on, func(p Location) bool { return t.taken[spotOf(p)] == 0 }) {
			weight *= takenFactor
		}
		score += weight
	}
	return score
}

// placeUnorderedRows moves each row that page order leaves without a good line to a line that has most of its cells.
// A list may be sorted, or have several rows for one printed line. A row that only repeats another gets no line.
func (t *tableMatcher) placeUnorderedRows() {
	type claim struct {
		line, property int
		text           string
	}
	claimsOn := func(i, line int) (claims []claim) {
		for c, places := range t.found[i] {
			if len(onLines(places, line, line+1)) > 0 {
				claims = append(claims, claim{line, c, t.cellText(i, c)})
			}
		}
		return claims
	}
	claimed := map[claim]int{}
	addClaims := func(i, n int) {
		for _, c := range claimsOn(i, t.lines[i]) {
			claimed[c] += n
		}
	}
	for i := range t.rows {
		addClaims(i, 1)
	}
	t.onLine, t.first = map[int][]int{}, len(t.text.Rows)
	for i := range t.rows {
		printed := count(t.found[i], func(places []Location) bool { return len(places) > 0 })
		if most := len(claimsOn(i, t.lines[i])); 2*most <= printed {
			addClaims(i, -1)
			for _, line := range t.candidateLines(i, nil) {
				claims := claimsOn(i, line)
				isNew := slices.ContainsFunc(claims, func(c claim) bool { return claimed[c] == 0 })
				if n := len(claims); isNew && n > max(1, most) && 3*n >= 2*printed {
					t.lines[i], most = line, n
				}
			}
			addClaims(i, 1)
		}
		if line := t.lines[i]; line >= 0 {
			t.onLine[line], t.first, t.last = append(t.onLine[line], i), min(t.first, line), max(t.last, line)
		}
	}
}

// nearbyPlaces returns the locations of cell c of row i on the lines that may belong to the row: those of its printed
// row, the line above, and a few lines below, up to the model's neighbouring rows.
func (t *tableMatcher) nearbyPlaces(i, c int) []Location {
	own := t.printed[i]
	if own == nil || t.isGroup[c] {
		return nil
	}
	reach := func(step, slack int) int {
		line := own.Index
		for n := 0; n < maxTextLines && len(t.onLine[line+step]) == 0; n++ {
			l := t.lineIn(own.block, line+step)
			if isSameRow := l != nil && l.table != nil && l.entry == own.entry; !isSameRow && n >= slack {
				break
			}
			line += step
		}
		return line
	}
	return slices.Clone(onLines(t.found[i][c], reach(-1, 1), reach(1, maxValueLines-1)+1))
}

// cellText returns the text that the model gave for row i and column c, or "".
func (t *tableMatcher) cellText(i, c int) string {
	if c >= len(t.rows[i].Cells) {
		return ""
	}
	return t.rows[i].Cells[c]
}
