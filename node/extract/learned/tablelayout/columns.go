package tablelayout

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

const (
	maxHeaderDistance = 6  // lines from the headings to the first row
	maxHeadingLength  = 60 // bytes
	maxWrappedLines   = 20
)

// column is a printed column.
type column struct {
	Name    string `json:"name,omitempty"` // of the table's column that it fills, if any
	Heading string `json:"heading,omitempty"`
	extent
	// HeadingLeft is the left edge of the heading. The column moves with its heading.
	HeadingLeft int `json:"heading_left,omitempty"`
	// Line is the offset of the column's first line from the line with the row's figures.
	Line     int  `json:"line,omitempty"`
	OneLine  bool `json:"one_line,omitempty"` // the text does not continue on further lines
	Required bool `json:"required,omitempty"` // all confirmed rows have a value
	Decimals bool `json:"decimals,omitempty"` // all confirmed amounts are printed with decimals
}

// grid holds a table's columns on each page of a document.
type grid struct {
	r       *Reader
	columns []column   // from left to right
	extents [][]extent // by page index and column
	headers []int      // the lines with the headings
	anchors map[int]bool
}

// newGrid places columns on all pages. A page without headings has the positions of the page before it. home is the
// page on which the columns were measured, or -1.
func (r *Reader) newGrid(columns []column, home int, anchors []int) *grid {
	g := &grid{r: r, columns: columns, anchors: map[int]bool{}}
	for _, anchor := range anchors {
		g.anchors[anchor] = true
	}
	measured := make([]extent, len(columns))
	for k, c := range columns {
		measured[k] = c.extent
	}
	current := measured
	for i, lines := range r.onPage {
		isPlaced := i == home
		if isPlaced {
			current = measured
		}
		for _, line := range lines {
			if extents := r.alignWithHeadings(columns, line); extents != nil {
				if g.headers = append(g.headers, line.Index); !isPlaced {
					current, isPlaced = extents, true
				}
			}
		}
		g.extents = append(g.extents, current)
	}
	return g
}

// alignWithHeadings returns the extents of columns below line, or nil unless line has most of their headings. The widths
// of columns often depend on their content, so each column moves with its own heading, or else with its neighbour.
func (r *Reader) alignWithHeadings(columns []column, line *layout.Row) []extent {
	if r.page.AmountsOn(line) > 0 {
		return nil
	}
	shifts, next, first := map[int]int{}, 0, 0
	for k, c := range columns {
		want, end := value.Squash(c.Heading), next
		for from := next; from < len(line.Tokens) && want != ""; from++ {
			to, rest := layout.MatchTokens(line, from, want)
			if rest != "" {
				continue
			}
			shift := r.extentOf(line, layout.Span{From: from, To: to}).Left - c.HeadingLeft
			if old, ok := shifts[k]; !ok || value.Abs(shift) < value.Abs(old) {
				shifts[k], end = shift, to
			}
		}
		if next == 0 {
			first = shifts[k]
		}
		next = end
	}
	if len(shifts) < 2 || 2*len(shifts) <= count(columns, func(c column) bool { return c.Heading != "" }) {
		return nil
	}
	out, shift := make([]extent, len(columns)), first
	for k, c := range columns {
		if own, ok := shifts[k]; ok {
			shift = own
		}
		out[k] = extent{c.Left + shift, c.Right + shift}
	}
	return out
}

// withOtherColumns returns named and the other columns on the given lines, from left to right. Lines with many cells come
// first, so that a text that runs across a gap does not join two columns.
func (r *Reader) withOtherColumns(named []column, anchors []int) []column {
	columns, anchors := slices.Clone(named), slices.Clone(anchors[:min(len(anchors), maxSampleRows)])
	slices.SortStableFunc(anchors, func(a, b int) int { return len(r.lines[b].Cells) - len(r.lines[a].Cells) })
	for _, anchor := range anchors {
		line := r.lines[anchor]
		for _, cell := range r.findCells(line, named) {
			at := r.extentOf(line, cell)
			overlaps := func(c column) bool { return (c.Line == 0 || isText(r.specOf(c.Name).Type)) && c.overlap(at) > 0 }
			switch k := slices.IndexFunc(columns, overlaps); {
			case k < 0 && value.HasAlnum(line.TextOf(cell)):
				columns = append(columns, column{extent: at})
			case k >= len(named) && count(columns, overlaps) == 1:
				columns[k].extent = columns[k].union(at)
			}
		}
	}
	slices.SortStableFunc(columns, func(a, b column) int { return a.Left - b.Left })
	return columns
}

// findCells returns the cells of a line. Close columns share a cell, so a cell is cut between two figures, and where a
// number or a code adjoins one of the named columns.
func (r *Reader) findCells(line *layout.Row, named []column) (out []layout.Span) {
	isNamed := func(i int) bool {
		at := r.extentOf(line, layout.Span{From: i, To: i + 1})
		return slices.ContainsFunc(named, func(c column) bool { return c.overlap(at) > 0 })
	}
	for _, cell := range line.Cells {
		from := cell.From
		for i := from + 1; i < cell.To; i++ {
			left, right := line.Tokens[i-1].Text, line.Tokens[i].Text
			if line.Tokens[i].Attached {
				continue
			}
			if hasDecimals(left) && value.HasDigit(right) || isNamed(i-1) && !isNamed(i) && value.HasDigit(right) || !isNamed(i-1) && isNamed(i) && value.HasDigit(left) {
				out, from = append(out, layout.Span{From: from, To: i}), i
			}
		}
		out = append(out, layout.Span{From: from, To: cell.To})
	}
	return out
}

// hasDecimals reports whether a text has a number with two decimals.
var hasDecimals = pattern.New(`\d[.,]\d\d(?:\D|$)`).MatchString

// findHeadings sets the headings of columns from the line above firstRow that has words over the most of them.
func (r *Reader) findHeadings(columns []column, firstRow int) {
	var best map[int]layout.Piece
	for offset := -1; offset >= -maxHeaderDistance; offset-- {
		line := r.lineAt(firstRow, offset)
		if line == nil || r.page.AmountsOn(line) > 0 {
			continue
		}
		if found := r.headingsOn(line, columns); len(found) > max(len(best), 1) && 2*len(found) >= len(columns) {
			best = found
		}
	}
	for k, p := range best {
		columns[k].Heading, columns[k].HeadingLeft = p.Text, r.extentOf(p.Row, p.At).Left
	}
}

// headingsOn returns the cells of line that can be the headings of columns, by column.
func (r *Reader) headingsOn(line *layout.Row, columns []column) map[int]layout.Piece {
	const tolerance = 4 // text heights: a heading may be centred above a wide column
	extents := make([]extent, len(columns))
	for k, c := range columns {
		extents[k] = c.extent
	}
	out := map[int]layout.Piece{}
	for k, pieces := range r.split(line, extents, tolerance, func(int, int) bool { return true }) {
		if len(pieces) > 0 && value.HasLetters(pieces[0].Text, 1) && !value.HasDigit(pieces[0].Text) && len(pieces[0].Text) <= maxHeadingLength {
			out[k] = pieces[0]
		}
	}
	return out
}

// split divides a line among columns. A cell that overlaps no column belongs to the nearest within tolerance, in text
// heights. A cell that overlaps several is divided before each token that may begin the column in which it stands.
func (r *Reader) split(line *layout.Row, columns []extent, tolerance float64, mayBegin func(column, token int) bool) [][]layout.Piece {
	out := make([][]layout.Piece, len(columns))
	nearest := func(at layout.Span, minOverlap int) (found int) {
		found = -1
		e := r.extentOf(line, at)
		for k, c := range columns {
			if o := c.overlap(e); o > minOverlap || o == minOverlap && found >= 0 && c.Right-c.Left < columns[found].Right-columns[found].Left {
				found, minOverlap = k, o
			}
		}
		return found
	}
	reach := r.scale(line.Page, int(tolerance*float64(r.height(line))))
	for _, cell := range line.Cells {
		current, from := -1, cell.From
		for i := cell.From; i < cell.To; i++ {
			k := nearest(layout.Span{From: i, To: i + 1}, 0)
			if k < 0 || k == current || current >= 0 && (line.Tokens[i].Attached || !mayBegin(k, i)) {
				continue
			}
			if current >= 0 {
				out[current], from = append(out[current], locate.NewPiece(line, layout.Span{From: from, To: i})), i
			}
			current = k
		}
		if current < 0 {
			current = nearest(cell, -reach)
		}
		if current >= 0 {
			out[current] = append(out[current], locate.NewPiece(line, layout.Span{From: from, To: cell.To}))
		}
	}
	return out
}

// index returns the index of the named column, or -1.
func (g *grid) index(name string) int {
	return slices.IndexFunc(g.columns, func(c column) bool { return c.Name == name })
}

// piecesIn returns the text of a line in the column with index k. offset is that of the line from its row's figures.
func (g *grid) piecesIn(line *layout.Row, offset, k int) []layout.Piece {
	const tolerance, nowhere = 1.5, -1 << 20 // in text heights; as a position
	extents := slices.Clone(g.extents[line.Page])
	own := extents[k]
	for i, c := range g.columns {
		if i != k && c.Line != offset && extents[i].overlap(own) > 0 { // above or below the column, not beside it
			extents[i] = extent{nowhere, nowhere}
		}
	}
	return g.r.split(line, extents, tolerance, func(i, token int) bool {
		spec, text := g.r.specOf(g.columns[i].Name), line.Tokens[token].Text
		if spec.Name == "" { // a long text may run into the column
			left := g.r.extentOf(line, layout.Span{From: token, To: token + 1}).Left
			return value.HasDigit(text) || value.Abs(left-extents[i].Left) <= g.r.scale(line.Page, g.r.height(line)/2)
		}
		return (!isFigure(spec.Type) || value.HasDigit(text)) && (!isUnit(spec) || value.IsUnit(text))
	})[k]
}

// read returns the cell in the column with index k of the row at anchor, as a value of spec.
func (g *grid) read(anchor, k int, spec doc.FieldSpec) doc.Field {
	c := g.columns[k]
	if isText(spec.Type) && !isUnit(spec) && !c.OneLine {
		var pieces []layout.Piece
		for _, line := range g.linesOfText(anchor, k) {
			pieces = append(pieces, g.piecesIn(line, line.Index-anchor, k)...)
		}
		return g.r.newCell(spec, pieces)
	}
	line := g.r.lineAt(anchor, c.Line)
	if line == nil || c.Line != 0 && g.anchors[line.Index] {
		return doc.Field{}
	}
	pieces := g.piecesIn(line, c.Line, k)
	cell := g.r.newCell(spec, pieces)
	for _, p := range slices.Backward(pieces) { // text of a neighbouring column may reach into this one
		for from := p.At.From; from < p.At.To && cell.Value == "" && p.At.To-from <= maxValueTokens; from++ {
			if part := g.r.newCell(spec, []layout.Piece{locate.NewPiece(line, layout.Span{From: from, To: p.At.To})}); part.Value != "" {
				cell = part
			}
		}
	}
	return cell
}

// linesOfText returns the lines over which the text in the column with index k runs in the row at anchor.
func (g *grid) linesOfText(anchor, k int) (out []*layout.Row) {
	c := g.columns[k]
	first, last := anchor+max(c.Line, 0), g.walk(anchor, 1, c.Line)
	if c.Line < 0 {
		first = g.walk(anchor, -1, -c.Line)
		if previous := first - 1; g.r.lineAt(first, -1) != nil && g.anchors[previous] {
			first = g.boundary(previous, anchor, c.Line)
		}
		if g.r.lineAt(last, 1) != nil && g.anchors[last+1] {
			last = g.boundary(anchor, last+1, c.Line) - 1
		}
	}
	for i := first; i <= last; i++ {
		isClaimed := slices.ContainsFunc(g.columns, func(o column) bool {
			return o.Name != "" && o.Line != 0 && o.Line != c.Line && o.Line == i-anchor && o.overlap(c.extent) > 0
		})
		if !isClaimed {
			out = append(out, g.r.lines[i])
		}
	}
	return out
}

// walk returns the last line of the row at anchor in a direction, 1 or -1. The first sure lines may be further apart.
func (g *grid) walk(anchor, direction, sure int) int {
	i := anchor
	for n := 0; n < maxWrappedLines; n++ {
		next := g.r.lineAt(i, direction)
		if next == nil || g.anchors[next.Index] || slices.Contains(g.headers, next.Index) || g.r.isTotals(next) ||
			n >= sure && (g.r.gapAbove(max(i, next.Index)) > g.r.height(next) || g.hasAmount(next)) {
			break
		}
		i = next.Index
	}
	return i
}

// hasAmount reports whether a line has a value in a column of amounts.
func (g *grid) hasAmount(line *layout.Row) bool {
	for k, c := range g.columns {
		if spec := g.r.specOf(c.Name); spec.Type == doc.Money && c.Line == 0 && g.r.newCell(spec, g.piecesIn(line, 0, k)).Value != "" {
			return true
		}
	}
	return false
}

// boundary returns the first line of the row at lower, whose text starts above its figures. It follows the widest gap
// below the row at upper. Of equal gaps, the one at the usual offset counts.
func (g *grid) boundary(upper, lower, offset int) int {
	best := max(upper+1, lower+offset)
	for i := upper + 1; i <= lower; i++ {
		if g.r.gapAbove(i) > g.r.gapAbove(best)+g.r.height(g.r.lines[i])/5 {
			best = i
		}
	}
	return best
}

// readRow returns the named cells of the row at anchor, in the order of the table's definition.
func (g *grid) readRow(anchor int) (row []doc.Field) {
	for k, c := range g.columns {
		if validate.Column(g.r.spec, c.Name) < 0 {
			continue
		}
		if cell := g.read(anchor, k, g.r.specOf(c.Name)); cell.Value != "" {
			row = append(row, cell)
		}
	}
	return validate.SortCells(g.r.spec, row)
}

// PrintedColumn is a column on the pages.
type PrintedColumn struct {
	Heading string
	Cells   []doc.Field // for each row; a zero Field if the row has no value
}

// PrintedColumns returns the columns on the lines of the rows that can fill the named column of the table, from left to
// right. Most of their cells must be values of that column.
func (t *Table) PrintedColumns(name string) (out []PrintedColumn) {
	if t.grid == nil {
		return nil
	}
	home, spec := t.busiestPage(), t.r.specOf(name)
	anchors := t.anchorsOn(home)
	columns := t.r.withOtherColumns(nil, anchors)
	t.r.findHeadings(columns, anchors[0])
	g := t.r.newGrid(columns, home, t.anchors)
	for k, c := range columns {
		cells, printed, valid := make([]doc.Field, len(t.rows)), 0, 0
		for i, anchor := range t.anchors {
			if anchor < 0 {
				continue
			}
			cell := g.read(anchor, k, spec)
			if cell.Raw != "" {
				printed++
			}
			if cell.Value != "" {
				cells[i] = cell
			}
			if isPhrase := strings.Contains(cell.Raw, " ") && !value.HasDigit(cell.Raw); cell.Value != "" && (spec.Type != doc.Identifier || !isPhrase) {
				valid++
			}
		}
		if 2*valid > printed {
			out = append(out, PrintedColumn{Heading: strings.TrimSpace(c.Heading), Cells: cells})
		}
	}
	return out
}
