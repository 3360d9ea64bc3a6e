package pages

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/node/doc"
)

// Table is what the page shows of a table that a model returned. Cells and Findings are indexed by row and column.
type Table struct {
	// Cells holds the location of each cell that is printed in its row and column, and nil for the others.
	Cells    [][]*Location
	Findings [][]Finding
	// Unused holds the lines that look like rows of the table, but on which none of the model's rows was located.
	Unused []Location
	// Skipped equals Unused if those lines outnumber the model's rows that were not located, and is otherwise empty.
	Skipped []Location
}

// Table finds on the page the cells of a table that an LLM returned. s defines the table field, and rows holds the
// model's rows. The locations are chosen so that rows are in page order and columns are aligned.
func (f *Finder) Table(s doc.FieldSpec, rows []Row) Table {
	t := tableMatcher{Finder: f, specs: s.Columns, rows: rows, found: make([][][]Location, len(rows)), owners: map[spot]int{}}
	for i := range rows {
		t.found[i] = make([][]Location, len(s.Columns))
		for c, spec := range s.Columns {
			if text := t.cellText(i, c); text != "" {
				t.found[i][c] = f.findCell(spec.Type, text)
			}
		}
	}
	t.lines, t.first, t.last = t.alignRows(), -1, -1
	for _, line := range t.lines {
		if t.last = max(t.last, line); t.first < 0 {
			t.first = line
		}
	}
	t.placeCells()
	out := Table{Cells: t.cells, Findings: t.checkCells()}
	out.Unused, out.Skipped = t.findSkippedRows()
	return out
}

// tableMatcher holds the state for locating one transcribed table on the pages.
type tableMatcher struct {
	*Finder
	specs       []doc.FieldSpec // of the columns
	rows        []Row
	found       [][][]Location // candidate locations, by row and column
	lines       []int          // the line on which each row begins; -1: not found
	first, last int            // the lines of the first and the last row that were found, or -1
	columns     []column
	cells       [][]*Location // the chosen locations
	owners      map[spot]int  // the row that each chosen location belongs to
}

// findCell returns the locations of the text that a model gave for a cell of type t. A model cites no passage for a cell,
// so a number or date that is not found is also looked for in the other notation, and a text as a date.
func (f *Finder) findCell(t doc.FieldType, text string) []Location {
	out := f.findText(t, text)
	switch {
	case len(out) > 0:
		return out
	case IsNumeric(t):
		out = f.InOtherNotation().findText(t, swapSeparators.Replace(text))
	case t == doc.Date:
		out = f.InOtherNotation().findText(t, text)
	case t == doc.Text && value.HasDigit(text):
		out = f.findText(doc.Date, text)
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
		if !slices.ContainsFunc(on, func(p Location) bool { return t.taken[p.spot()] == 0 }) {
			weight *= takenFactor
		}
		score += weight
	}
	return score
}

// nearbyPlaces returns the possible locations on the page of one table cell, given by its row i and column c. It
// keeps only occurrences of the cell's text that are near the row's line. That means on the line, directly above
// it, or below it but before the next row.
func (t *tableMatcher) nearbyPlaces(i, c int) []Location {
	line := t.lines[i]
	if line < 0 {
		return nil
	}
	next := min(len(t.text.Rows), line+maxValueLines)
	if i+1 < len(t.lines) && t.lines[i+1] >= 0 {
		next = max(line+1, min(next, t.lines[i+1]))
	}
	first := line - 1
	if i > 0 && t.lines[i-1] == first {
		first = line
	}
	return slices.Clone(onLines(t.found[i][c], first, next))
}

// cellText returns the text that the model gave for row i and column c, or "".
func (t *tableMatcher) cellText(i, c int) string {
	if c >= len(t.rows[i].Cells) {
		return ""
	}
	return t.rows[i].Cells[c]
}
