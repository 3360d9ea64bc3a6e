package tablelayout

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

const (
	maxLinesBetweenRows = 12
	maxGap              = 6 // text heights between two lines of a table
	// distinctFigures is the number of figures that identify a row wherever it stands.
	distinctFigures = 3
	// minSummedRows is the number of rows from which an amount that equals their sum is no coincidence.
	minSummedRows = 3
)

// Row is a printed row that a table lacks.
type Row struct {
	Cells []doc.Field
	// Before is the index of the table's row above which it is printed, or the number of rows.
	Before int
}

// SimilarRows returns the printed rows that have the columns of the row with index example and that t lacks, in the order
// of the pages. ok is false if that row was not found on the pages.
func (t *Table) SimilarRows(example int) (out []Row, ok bool) {
	anchor := t.anchors[example]
	if anchor < 0 {
		return nil, false
	}
	row := slices.Clone(t.rows[example])
	for k, cell := range row { // the other rows help to tell equal values apart
		if printed, ok := t.Place(example, cell.Name); ok && cell.Box == nil {
			row[k].Page, row[k].Box = printed.Page, printed.Box
		}
	}
	g := t.r.Locate([][]doc.Field{row}).grid
	if g == nil {
		return nil, false
	}
	before := 0
	for _, i := range g.addRows(t.anchors) {
		for before < len(t.anchors) && t.anchors[before] < i {
			before++
		}
		out = append(out, Row{Cells: g.readRow(i), Before: before})
	}
	return out, true
}

// addRows finds the rows of the table besides those on the known lines, records them in g and returns their lines.
func (g *grid) addRows(known []int) (added []int) {
	for _, i := range known {
		g.anchors[i] = true
	}
	runs := g.findRuns()
	for n, isPart := range g.selectRuns(runs) {
		for _, i := range runs[n] {
			if isPart && !g.anchors[i] {
				g.anchors[i], added = true, append(added, i)
			}
		}
	}
	return added
}

// requiredFigures returns the number of figures that every row has on its main line.
func (g *grid) requiredFigures() int {
	return count(g.columns, func(c column) bool { return c.Required && c.Line == 0 && isFigure(g.r.specOf(c.Name).Type) })
}

// isRow reports whether a line has all the figures that every row has, and most of the other values. amount is its last amount.
func (g *grid) isRow(line *layout.Row) (amount int64, ok bool) {
	figures, required, found := g.requiredFigures(), 0, 0
	if figures > 0 && !value.HasDigit(line.Text) || slices.Contains(g.headers, line.Index) {
		return 0, false
	}
	for k, c := range g.columns {
		if !c.Required || c.Line != 0 {
			continue
		}
		spec := g.r.specOf(c.Name)
		cell := g.r.newCell(spec, g.piecesIn(line, 0, k))
		if isFigure(spec.Type) {
			cell = g.read(line.Index, k, spec)
		}
		if required++; cell.Value != "" && (!c.Decimals || hasDecimals(cell.Raw)) {
			found++
		} else if isFigure(spec.Type) || figures == 0 {
			return 0, false
		}
		if spec.Type == doc.Money {
			amount, _ = value.Minor(cell.Value)
		}
	}
	return amount, 2*found > required || found >= distinctFigures
}

// findRuns returns the lines that look like rows, in runs that a total, a wide gap or the end of a page separates.
func (g *grid) findRuns() (runs [][]int) {
	isDistinct := g.requiredFigures() >= distinctFigures
	isOpen, rows, sum, runSum := false, 0, int64(0), int64(0)
	for i, line := range g.r.lines {
		if isOpen {
			run := runs[len(runs)-1]
			isOpen = g.r.lineAt(i, -1) != nil && i-run[len(run)-1] <= maxLinesBetweenRows && g.r.gapAbove(i) <= maxGap*g.r.height(line)
		}
		amount, isRow := g.isRow(line)
		isSum := amount != 0 && (rows >= minSummedRows && amount == sum || isOpen && len(runs[len(runs)-1]) >= minSummedRows && amount == runSum)
		if !g.anchors[i] && !(isRow && isDistinct) && (isSum || g.r.isTotals(line)) {
			isOpen = false
			continue
		}
		if !isRow && !g.anchors[i] {
			continue
		}
		if !isOpen {
			runs, isOpen, runSum = append(runs, nil), true, 0
		}
		runs[len(runs)-1] = append(runs[len(runs)-1], i)
		rows, sum, runSum = rows+1, sum+amount, runSum+amount
	}
	return runs
}

// selectRuns reports for each run whether it is part of the table: it has a known row, stands below the headings, or
// continues such a run across a page break. If no run qualifies, the longest is the table.
func (g *grid) selectRuns(runs [][]int) []bool {
	isPart := make([]bool, len(runs))
	for n, run := range runs {
		isPart[n] = g.requiredFigures() >= distinctFigures || slices.ContainsFunc(run, func(i int) bool { return g.anchors[i] }) ||
			slices.ContainsFunc(g.headers, func(h int) bool {
				return h < run[0] && run[0]-h <= maxHeaderDistance && g.r.lines[h].Page == g.r.lines[run[0]].Page && (n == 0 || runs[n-1][0] < h)
			})
	}
	if len(runs) > 0 && !slices.Contains(isPart, true) {
		longest := slices.MaxFunc(runs, func(a, b []int) int { return len(a) - len(b) })
		isPart[slices.IndexFunc(runs, func(run []int) bool { return run[0] == longest[0] })] = len(longest) > 1 || len(runs) == 1
	}
	continues := func(from, to int) bool {
		isAdjacent := value.Abs(g.r.lines[runs[from][0]].Page-g.r.lines[runs[to][0]].Page) == 1
		return isPart[from] && isAdjacent && (len(runs[to]) > 1 || g.requiredFigures() > 1)
	}
	for n := 1; n < len(runs); n++ {
		isPart[n] = isPart[n] || continues(n-1, n)
	}
	for n := len(runs) - 2; n >= 0 && len(g.headers) == 0; n-- {
		isPart[n] = isPart[n] || continues(n+1, n)
	}
	return isPart
}
