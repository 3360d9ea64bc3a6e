package pages

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Table finds on the page the cells of a table that an LLM returned. s defines the table field, and rows holds the
// model's rows. The result has one location per cell, by row and column; it is nil for a cell that is empty or not
// found. The locations are chosen so that rows are in page order and columns are aligned.
func (f *Finder) Table(s doc.FieldSpec, rows []Row) [][]*Location {
	t := tableMatcher{Finder: f, rows: rows, found: make([][][]Location, len(rows))}
	for i := range rows {
		t.found[i] = make([][]Location, len(s.Columns))
		for c, spec := range s.Columns {
			if text := t.cellText(i, c); text != "" {
				t.found[i][c] = f.findText(spec.Type, text)
			}
		}
	}
	t.lines = t.alignRows()
	return t.placeCells(len(s.Columns))
}

// tableMatcher holds the state for locating one transcribed table on the pages.
type tableMatcher struct {
	*Finder
	rows  []Row
	found [][][]Location // candidate locations, by row and column
	lines []int          // the line on which each row begins; -1: not found
}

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

// placeCells chooses the location on the page of each cell in a table that an LLM returned. n is the number of
// columns. A location must be on or near the line of its row, and aligned with its column. The result is indexed
// by row and column, with nil for a cell that was not found.
func (t *tableMatcher) placeCells(n int) [][]*Location {
	out := make([][]*Location, len(t.rows))
	for i := range out {
		out[i] = make([]*Location, n)
	}
	for c := range n {
		edges := t.measureColumn(c)
		for i := range t.rows {
			near := slices.DeleteFunc(t.nearbyPlaces(i, c), func(p Location) bool { return edges.distance(p) > columnSlack*t.text.Heights[p.Page] })
			if len(near) > 0 {
				best := slices.MinFunc(near, func(a, b Location) int {
					return cmp.Or(cmp.Compare(t.lineDistance(i, a), t.lineDistance(i, b)), cmp.Compare(edges.distance(a), edges.distance(b)))
				})
				out[i][c] = &best
				t.taken[best.spot()]++
			} else if i > 0 && t.lines[i] >= 0 && out[i-1][c] != nil && t.cellText(i, c) == t.cellText(i-1, c) {
				if _, isFilled := t.cellInColumn(t.text.Rows[t.lines[i]], *out[i-1][c]); !isFilled {
					out[i][c] = out[i-1][c] // printed once for several rows
				}
			}
		}
	}
	return out
}

// columnSlack is the maximum distance of a cell from its column, in character heights.
const columnSlack = 8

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

// lineDistance returns the number of lines between p and the line of row i.
func (t *tableMatcher) lineDistance(i int, p Location) int {
	return max(p.Row-t.lines[i], t.lines[i]-p.Row)
}

// columnEdges holds the median left edge, right edge and centre of the cells in a column.
type columnEdges struct{ left, right, centre int }

// measureColumn estimates the horizontal position of table column c on the page. It uses the cells whose text
// occurs exactly once on their row's line. If there are no such cells, it uses every occurrence of a cell's text
// near its row.
func (t *tableMatcher) measureColumn(c int) columnEdges {
	var unambiguous, all []Location
	for i := range t.rows {
		on := slices.DeleteFunc(t.nearbyPlaces(i, c), func(p Location) bool { return p.Row != t.lines[i] })
		if len(on) == 1 {
			unambiguous = append(unambiguous, on...)
		}
		all = append(all, t.nearbyPlaces(i, c)...)
	}
	if len(unambiguous) == 0 {
		unambiguous = all
	}
	median := func(coord func(doc.Box) int) int {
		if len(unambiguous) == 0 {
			return 0
		}
		var xs []int
		for _, p := range unambiguous {
			xs = append(xs, coord(p.Box))
		}
		slices.Sort(xs)
		return xs[len(xs)/2]
	}
	return columnEdges{median(func(b doc.Box) int { return b[0] }), median(func(b doc.Box) int { return b[2] }), median(func(b doc.Box) int { return (b[0] + b[2]) / 2 })}
}

// distance returns how far p is from the column, measured at the left edge, right edge or centre, whichever is
// closest.
func (e columnEdges) distance(p Location) int {
	return min(absDiff(p.Box[0], e.left), absDiff(p.Box[2], e.right), absDiff((p.Box[0]+p.Box[2])/2, e.centre))
}
