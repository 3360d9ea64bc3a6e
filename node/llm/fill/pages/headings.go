package pages

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/value"
)

// This file compares the columns of a table with the headings above them.

// maxHeadingLines is the number of lines above the first row that may hold headings.
const maxHeadingLines = 5

// headingLines returns the lines that may hold the headings, the nearest first.
func (t *tableMatcher) headingLines() []*layout.Row { return t.linesAbove(maxHeadingLines) }

// linesAbove returns up to n lines above the first row on its page, the nearest first.
func (t *tableMatcher) linesAbove(n int) (lines []*layout.Row) {
	for i := t.first - 1; i >= max(0, t.first-n) && t.text.Rows[i].Page == t.text.Rows[t.first].Page; i-- {
		lines = append(lines, t.text.Rows[i])
	}
	return lines
}

// wordsAbove returns the normalised words of the cells of lines that reach into a column.
func wordsAbove(lines []*layout.Row, edges columnEdges) map[string]bool {
	words := map[string]bool{}
	for _, line := range lines {
		for _, cell := range line.Cells {
			if edges.overlaps(line.BoxOf(cell)) {
				for _, word := range line.Tokens[cell.From:cell.To] {
					words[word.Squash] = true
				}
			}
		}
	}
	return words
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

// findWrongHeadings reports for each column whether it stands below the heading of another. That is so if two columns both
// fit each other's heading better than their own, or if a column fits nothing above it while its label heads other values.
func (t *tableMatcher) findWrongHeadings() []bool {
	wrong, lines := make([]bool, len(t.specs)), t.headingLines()
	if len(lines) == 0 {
		return wrong
	}
	headings := make([]map[string]bool, len(t.specs))
	for c, col := range t.columns {
		headings[c] = wordsAbove(lines, col.on(lines[0].Page))
	}
	scores := make([][]float64, len(t.specs)) // by the column of the label, and that of the heading
	for c, spec := range t.specs {
		labels := labelWords(spec)
		for _, heading := range headings {
			scores[c] = append(scores[c], matchHeading(labels, heading))
		}
	}
	for c := range t.specs {
		isTaken := false // the heading above c is the label of another column
		for d := range t.specs {
			wrong[c] = wrong[c] || scores[c][d] > scores[c][c] && scores[d][c] > scores[d][d]
			isTaken = isTaken || scores[d][c] == 1
		}
		wrong[c] = wrong[c] || scores[c][c] == 0 && len(headings[c]) > 0 && t.labelHeadsOtherValues(c, lines, isTaken)
	}
	return wrong
}

// labelHeadsOtherValues reports whether the nearest line of headings has exactly a label of column c. Unless mayBeEmpty is
// set, a row must print another value of the same kind below that label.
func (t *tableMatcher) labelHeadsOtherValues(c int, lines []*layout.Row, mayBeEmpty bool) bool {
	k := slices.IndexFunc(lines, func(line *layout.Row) bool { return len(line.Cells) > 1 })
	i := slices.IndexFunc(t.cells, func(row []*Location) bool { return row[c] != nil })
	if k < 0 || i < 0 {
		return false
	}
	own, labels := t.cells[i][c], labelWords(t.specs[c])
	return slices.ContainsFunc(lines[k].Cells, func(cell layout.Span) bool {
		heading, box := value.Squash(lines[k].TextOf(cell)), lines[k].BoxOf(cell)
		if !slices.ContainsFunc(labels, func(words []string) bool { return strings.Join(words, "") == heading }) {
			return false
		}
		other := textInColumn(t.text.Rows[own.Row], columnEdges{left: box[0], right: box[2]}, anyWord)
		return mayBeEmpty || other != nil && !other.Box.Overlaps(own.Box) && other.Raw != own.Raw && isMostlyDigits(other.Raw) == isMostlyDigits(own.Raw)
	})
}

func isMostlyDigits(text string) bool {
	digits, letters := value.Counts(text)
	return digits > 0 && letters <= max(digits, unitLetters)
}
