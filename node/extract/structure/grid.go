package structure

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// grid is a table on the levelled page.
type grid struct {
	cuts
	lines         []line
	rows          []row
	isRuled       bool // cuts are at vertical rulings
	hasRuledRows  bool // a horizontal ruling is between all rows
	hasSpacedRows bool // rows are further apart than the lines of a cell
	crossings     int  // phrases that span several columns

	mergedRows, mergedColumns map[*word]int // the extent of a merged cell, by its first word
}

// row holds the lines of each cell of a table's row.
type row [][]line

func (r row) countFilled() int { return count(r, func(c []line) bool { return len(c) > 0 }) }

func (r row) words() line { return slices.Concat(slices.Concat(r...)...) }

// hasFigure reports whether a cell after the first begins with a figure.
func (r row) hasFigure() bool {
	return slices.ContainsFunc(r[1:], isFigureCell)
}

// entry returns the row of the extraction result that r has a value of, or 0.
func (r row) entry() int {
	for _, cell := range r {
		for _, l := range cell {
			if i := slices.IndexFunc(l, func(w *word) bool { return w.entry > 0 }); i >= 0 {
				return l[i].entry
			}
		}
	}
	return 0
}

// sharesFigureColumn reports whether r and other have text in the same column, where other has a figure of its own.
func (r row) sharesFigureColumn(other row) bool {
	for k := range r {
		if len(r[k]) > 0 && len(other[k]) > 0 && other[k][0].isFigure() && (r[k][0].isFigure() || other.countFilled() > 1) {
			return true
		}
	}
	return false
}

func (r row) add(other row) {
	for k := range r {
		r[k] = append(r[k], other[k]...)
	}
}

func (g *grid) countFilled() (n int) {
	for _, r := range g.rows {
		n += r.countFilled()
	}
	for _, rows := range g.mergedRows {
		n += rows - 1
	}
	return n
}

// countSpanned returns the number of empty cells after cell k of r into which its text extends.
func (g *grid) countSpanned(r row, k int) (n int) {
	for _, l := range r[k] {
		for k+n+1 < len(r) && len(r[k+n+1]) == 0 && l.right()-int(l[0].size) > g.cuts[k+n] {
			n++
		}
	}
	return n
}

// newGrid divides lines into columns and rows. header is the number of lines that are known to be headings.
func (s *sheet) newGrid(lines []line, header int) *grid {
	g := &grid{lines: lines}
	words := line(slices.Concat(lines...))
	box := words.box()
	ruled, walls := s.findRuledCuts(box, words), filter(s.down, box.Overlaps)
	isBoundary := func(a, b *word) bool {
		return areSeparateValues(a, b) || ruled.column(centreX(a.Box)) != ruled.column(centreX(b.Box)) && hasWallBetween(a, b, walls)
	}
	phrases := make([][]line, len(lines))
	for i, l := range lines {
		for _, p := range l.parts(s.phraseGap) {
			for _, part := range split(p, isBoundary) {
				phrases[i] = append(phrases[i], part)
			}
		}
	}
	if g.cuts = findColumns(phrases, header, s.em); count(phrases, g.crowdsFigures) > 1 {
		if more := findColumns(phrases, max(header, len(lines)/3), s.em); len(more) > len(g.cuts) {
			g.cuts = more
		}
	}
	if n := countHeadingLines(phrases); n > 0 && count(phrases[n:], g.crowdsFigures) > 1 { // headings bridge columns of the body
		g.cuts = addFigureCuts(g.cuts, findColumns(phrases[n:], 0, s.em), phrases[n:])
	}
	if len(ruled) > 0 && 2*len(ruled) >= len(g.cuts) {
		g.cuts, g.isRuled = addFigureCuts(s.addFaintCuts(ruled, g.cuts, phrases, walls), g.cuts, phrases), true
	}
	const maxCells = 200_000 // limits the memory for scattered words
	if len(g.cuts) == 0 || len(g.cuts)*len(lines) > maxCells {
		g.cuts = nil
		return g
	}
	printed := make([]row, len(lines))
	for i := range lines {
		printed[i] = g.place(phrases[i], i < header)
	}
	s.joinRows(g, printed, header)
	return g
}

// areSeparateValues reports whether extraction has found the neighbouring words a and b in different cells, or both are
// complete numbers, as in a table of monospaced text.
func areSeparateValues(a, b *word) bool {
	isNumber := func(w *word) bool {
		return strings.Trim(w.Text, "-0123456789.,") == "" && strings.ContainsAny(strings.Trim(w.Text, ".,"), ".,")
	}
	return a.owner != b.owner && a.owner > 0 && b.owner > 0 || isNumber(a) && isNumber(b)
}

// crowdsFigures reports whether one of phrases is a figure that shares its column with the phrase before it.
func (g *grid) crowdsFigures(phrases []line) bool {
	for i := 1; i < len(phrases); i++ {
		if a, b := phrases[i-1], phrases[i]; b.isFigure() && !isCurrencySign(a.text()) && g.column(a.right()-1) == g.column(b.left()+1) {
			return true
		}
	}
	return false
}

// addFigureCuts adds to ruled those of spaced that separate two figures in most lines.
func addFigureCuts(ruled, spaced cuts, lines [][]line) cuts {
	votes := make([]int, len(spaced))
	for _, phrases := range lines {
		for i := 1; i < len(phrases); i++ {
			a, b := phrases[i-1], phrases[i]
			if k := spaced.column(a.right()); k < len(spaced) && spaced[k] < b.left() && ruled.column(a.left()) == ruled.column(b.right()) && b.isFigure() {
				votes[k]++
			}
		}
	}
	all := slices.Clone(ruled)
	for k, n := range votes {
		if n > 2 && 2*n > len(lines) {
			all = append(all, spaced[k])
		}
	}
	slices.Sort(all)
	return all
}

// place distributes the phrases of a printed line over the columns.
func (g *grid) place(phrases []line, isHeader bool) row {
	r := make(row, len(g.cuts)+1)
	for _, phrase := range phrases {
		for _, part := range split(phrase, func(a, b *word) bool { return g.separates(a, b, isHeader) }) {
			k := g.column(centreX(part[0].Box))
			if g.column(centreX(part[len(part)-1].Box)) > k {
				g.crossings++
			}
			if len(r[k]) == 0 {
				r[k] = []line{part}
			} else {
				r[k][0] = slices.Concat(r[k][0], part)
			}
		}
	}
	return r
}

// separates reports whether the neighbouring words a and b are in different cells, although their gap is narrow.
func (g *grid) separates(a, b *word, isHeader bool) bool {
	if g.column(centreX(a.Box)) == g.column(centreX(b.Box)) {
		return false
	}
	return isHeader || float64(b.Box[0]-a.Box[2]) > 0.55*a.size || (line{a}).isFigure() && (line{b}).isFigure()
}

// hasWallBetween reports whether one of the vertical rulings walls passes between the neighbouring words a and b.
func hasWallBetween(a, b *word, walls []doc.Box) bool {
	slack := int(a.size / 2)
	return slices.ContainsFunc(walls, doc.Box{a.Box[2] - slack, centreY(a.Box), b.Box[0] + slack, centreY(a.Box) + 1}.Overlaps)
}
