package structure

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// cuts holds the positions at which the columns of a table meet, in ascending order.
type cuts []int

// column returns the index of the column at x.
func (c cuts) column(x int) int {
	i, _ := slices.BinarySearch(c, x)
	return i
}

// fits reports whether parts has several elements, each within a column of its own.
func (c cuts) fits(parts []line) bool {
	previous := -1
	for _, p := range parts {
		k := c.column(p.left() + 2)
		if k <= previous || c.column(p.right()-2) != k {
			return false
		}
		previous = k
	}
	return len(parts) > 1
}

// maxRowDistance returns how far apart two lines of an unruled table may be, which are given as their parts. Many
// figures below the cells of the upper line continue its table across a wider gap.
func (s *sheet) maxRowDistance(upper, lower []line) int {
	aligned := count(lower, func(p line) bool {
		isAbove := func(q line) bool { return q.left() < p.right() && p.left() < q.right() }
		return p.isFigure() && slices.ContainsFunc(upper, isAbove)
	})
	if aligned > MinCells && 2*aligned > max(len(upper), len(lower)) {
		return s.ems(9)
	}
	return s.ems(4)
}

// stretch is a range of x that a constant number of phrases cover.
type stretch struct{ from, to, cover int }

// measureCover returns how many of the lines cover each position. Each line is given as its phrases.
func measureCover(lines [][]line) (stretches []stretch) {
	type edge struct{ x, change int }
	var edges []edge
	for _, phrases := range lines {
		for _, p := range phrases {
			edges = append(edges, edge{p.left(), 1}, edge{p.right(), -1})
		}
	}
	slices.SortFunc(edges, func(a, b edge) int { return a.x - b.x })
	cover := 0
	for i := 0; i+1 < len(edges); i++ {
		if cover += edges[i].change; edges[i+1].x > edges[i].x {
			stretches = append(stretches, stretch{edges[i].x, edges[i+1].x, cover})
		}
	}
	return stretches
}

// findColumns returns the cuts that white space shows. Each line is given as its phrases. Up to tolerance lines, or one in
// six, may cross a cut, as a heading above several columns does.
func findColumns(lines [][]line, tolerance int, em float64) (found cuts) {
	lines = filter(lines, func(phrases []line) bool { return len(phrases) > 1 })
	tolerance = min(max(tolerance, len(lines)/6), len(lines)-1)
	isLow := func(s stretch) bool { return s.cover <= tolerance }
	parts := split(measureCover(lines), func(a, b stretch) bool { return isLow(a) != isLow(b) })
	for i, valley := range parts {
		if !isLow(valley[0]) {
			continue
		}
		free := filter(valley, func(s stretch) bool { return s.cover == 0 && float64(s.to-s.from) >= 0.2*em })
		if len(free) == 0 && i > 0 && i < len(parts)-1 && float64(valley[len(valley)-1].to-valley[0].from) >= 0.3*em {
			free = []stretch{slices.MinFunc(valley, func(a, b stretch) int { return cmp.Or(a.cover-b.cover, (b.to-b.from)-(a.to-a.from)) })}
		}
		for _, s := range free {
			found = append(found, max((s.from+s.to)/2, s.to-int(em)))
		}
	}
	return joinSparseColumns(pairHeadings(found, lines), lines, em)
}

// pairHeadings removes the cuts between headings and values that are aligned to opposite sides of their column. Columns
// with only a heading then alternate with as many that have only values, however near a heading is to the wrong values.
func pairHeadings(all cuts, lines [][]line) cuts {
	const hasHeading, hasValues = 1, 2
	header := countHeadingLines(lines)
	if header == 0 || 2*header > len(lines) {
		return all
	}
	kinds, removed := make([]int, len(all)+1), make([]bool, len(all))
	kinds[0] = hasHeading // the labels of rows need none
	for i, phrases := range slices.Backward(lines) {
		kind := hasValues
		if i < header {
			kind = hasHeading
		}
		for _, p := range phrases {
			for k := all.column(p.left()); k <= all.column(p.right()); k++ {
				kinds[k] |= kind
			}
		}
		if i >= header {
			continue
		}
		// Upper headings may stand anywhere, so several pairs in the lower lines suffice.
		k := 0
		for _, run := range split(kinds, func(a, b int) bool { return a*b != hasHeading*hasValues }) {
			isPaired := len(run)%2 == 0 && (i == 0 || len(run) > 2 && run[0] == hasHeading)
			for n := k; isPaired && n < k+len(run); n += 2 {
				removed[n], kinds[n], kinds[n+1] = true, hasHeading|hasValues, hasHeading|hasValues
			}
			k += len(run)
		}
	}
	return all.without(removed)
}

// without returns the cuts that removed does not mark.
func (c cuts) without(removed []bool) (kept cuts) {
	for k, x := range c {
		if !removed[k] {
			kept = append(kept, x)
		}
	}
	return kept
}

// joinSparseColumns removes the cuts beside columns that hold only currency signs, or only a heading or a stray phrase that
// is not aligned with the rest of its column.
func joinSparseColumns(all cuts, lines [][]line, em float64) cuts {
	type content struct {
		lines []int // the indexes of those with text in the column
		box   doc.Box
		signs int
	}
	columns := make([]content, len(all)+1)
	for i, phrases := range lines {
		for _, p := range phrases {
			c := &columns[all.column(centreX(p.box()))]
			if c.lines, c.box = append(c.lines, i), c.box.Union(p.box()); isCurrencySign(p.text()) {
				c.signs++
			}
		}
	}
	distance := func(k int) int { // between the columns k and k+1, if no line has text in both
		if k < 0 || k+1 >= len(columns) || slices.ContainsFunc(columns[k].lines, func(i int) bool {
			_, both := slices.BinarySearch(columns[k+1].lines, i)
			return both
		}) {
			return math.MaxInt
		}
		return columns[k+1].box[0] - columns[k].box[2]
	}
	removed := make([]bool, len(all))
	for k, c := range columns {
		left, right := distance(k-1), distance(k)
		switch {
		case k < len(all) && c.signs == len(c.lines) && len(columns[k+1].lines) >= c.signs:
			removed[k] = true
		case len(c.lines) != 1 || k > 0 && removed[k-1]:
		case c.lines[0] == 0 && k > 0 && right < math.MaxInt && right < 2*max(left, 0) || c.lines[0] == 0 && k > 0 && left == math.MaxInt && right < math.MaxInt:
			removed[k] = true // figures are aligned to the right of their heading
		case left <= right && (left < int(3*em) || c.lines[0] == 0 && left < math.MaxInt && len(columns[k-1].lines) > 1):
			removed[k-1] = true
		case right < int(3*em):
			removed[k] = true
		}
	}
	return all.without(removed)
}

func isCurrencySign(text string) bool {
	return strings.TrimFunc(text, func(r rune) bool { return unicode.Is(unicode.Sc, r) }) == ""
}

// countHeadingLines returns the number of lines above the first line with a figure, or 0 if there are too many for a
// header. Each line is given as its phrases.
func countHeadingLines(lines [][]line) int {
	return max(0, slices.IndexFunc(lines[:min(len(lines), sampleRows)], func(phrases []line) bool {
		return slices.ContainsFunc(phrases, line.isFigure)
	}))
}

// findRuledCuts returns the positions of the vertical rulings that cross much of box and have words on both sides.
func (s *sheet) findRuledCuts(box doc.Box, words line) (found cuts) {
	const minShare = 0.4
	rulings := filter(s.down, box.Overlaps)
	if len(rulings) == 0 {
		return nil
	}
	centres := make(cuts, len(words))
	for i, w := range words {
		centres[i] = centreX(w.Box)
	}
	slices.Sort(centres)
	before := 0 // words before the last cut
	for _, group := range split(rulings, func(a, b doc.Box) bool { return b[0]-a[0] > s.ems(0.25) }) {
		total := 0
		for _, r := range group {
			total += min(r[3], box[3]) - max(r[1], box[1])
		}
		at := group[len(group)/2][0]
		if n := centres.column(at); float64(total) > minShare*float64(box.H()) && n > before && n < len(centres) {
			found, before = append(found, at), n
		}
	}
	return found
}

// addFaintCuts adds to ruled those of spaced whose ruling is short or was not found. Such a cut has one of walls
// between the phrases of several lines, or divides the first line and most others.
func (s *sheet) addFaintCuts(ruled, spaced cuts, lines [][]line, walls []doc.Box) cuts {
	votes := make([]struct {
		walled, apart int
		isInFirstLine bool
	}, len(spaced))
	for n, phrases := range lines {
		for i := 1; i < len(phrases); i++ {
			a, b := phrases[i-1][len(phrases[i-1])-1], phrases[i][0]
			k := spaced.column(a.Box[2])
			if k == len(spaced) || spaced[k] > b.Box[0] || ruled.column(centreX(a.Box)) != ruled.column(centreX(b.Box)) {
				continue
			}
			if hasWallBetween(a, b, walls) {
				votes[k].walled++
			}
			if float64(b.Box[0]-a.Box[2]) > s.cellGap && value.HasAlnum(a.Text) && !isLabelEnd(a) {
				votes[k].apart++
				votes[k].isInFirstLine = votes[k].isInFirstLine || n == 0
			}
		}
	}
	all := slices.Clone(ruled)
	for k, v := range votes {
		if v.walled > 2 || v.isInFirstLine && v.apart > 2 && 2*v.apart > len(lines) {
			all = append(all, spaced[k])
		}
	}
	slices.Sort(all)
	return all
}
