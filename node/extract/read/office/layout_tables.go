package office

import (
	"math"
	"slices"
	"strings"
	"unicode/utf8"
)

// placeTable lays out the table t between the x positions left and right, starting at y. It returns the places of the
// rows and the y position below them. depth is the number of enclosing tables.
func (l *layout) placeTable(t *Block, left, right, y float64, depth int) (rows []placedRow, below float64) {
	widths := fitColumns(*t, right-left)
	for n, row := range t.Rows {
		if depth == 0 && t.beginsPage(n) {
			l.forced = append(l.forced, y)
		}
		placed := placedRow{y: y, cells: make([][]placedBlock, len(row))}
		bottom, x, col, filled := y+textSize*leading/2, left, 0, math.Inf(-1)
		for i, c := range row {
			end := col + c.columnSpan(col)
			width, words, bullets := sum(widths[col:end]), len(l.words), len(l.bullets)
			placed.cells[i], below = l.placeBlocks(c.Blocks, x, max(x+width-gutter, x+10), y, depth+1)
			filled = l.clearCell(words, bullets, filled)
			bottom, x, col = max(bottom, below), x+width, end
		}
		rows, y = append(rows, placed), bottom+2
		if depth == 0 {
			l.breaks = append(l.breaks, y)
		}
	}
	return rows, y
}

// clearCell moves the cell that was placed last to the right if a word too long for an earlier cell reaches into it.
// words and bullets are the indexes at which the cell begins, and filled is the x position at which the earlier cells'
// words end. It returns the x position at which the row's words now end.
func (l *layout) clearCell(words, bullets int, filled float64) float64 {
	const minGap, minMargin = 3, 10
	move := 0.0
	for _, w := range l.words[words:] {
		move = max(move, filled+minGap-w.X)
	}
	for i := words; i < len(l.words); i++ {
		l.words[i].X += move
		filled = max(filled, l.words[i].X+l.words[i].Width)
	}
	for i := bullets; i < len(l.bullets); i++ {
		l.bullets[i].X += move
	}
	if move > 0 {
		l.width = min(max(l.width, filled+minMargin), maxPaperWidth)
	}
	return filled
}

// maxSpannedColumn is the last column that a cell may span to, since a file can declare any span.
const maxSpannedColumn = 1000

// columnSpan returns the number of columns that c occupies if it starts in column col.
func (c Cell) columnSpan(col int) int { return max(1, min(c.Span, maxSpannedColumn-col)) }

// fitColumns returns the column widths of the table t, scaled to the available width in points. It uses the
// declared widths, or else each column's longest text.
func fitColumns(t Block, available float64) []float64 {
	if t.measured && sum(t.Widths) <= available {
		return t.Widths
	}
	var need []float64
	for _, row := range t.Rows {
		col := 0
		for _, c := range row {
			span := c.columnSpan(col)
			need = append(need, make([]float64, max(0, col+span-len(need)))...)
			if span == 1 {
				need[col] = max(need[col], preferredWidth(c.Blocks))
			}
			col += span
		}
	}
	if len(t.Widths) > 0 {
		need = slices.Concat(t.Widths, make([]float64, max(0, len(need)-len(t.Widths))))
	}
	total := sum(need)
	if total == 0 {
		return need
	}
	scale := available / total
	if len(t.Widths) == 0 {
		scale = min(scale, maxTableStretch)
	}
	for i := range need {
		need[i] *= scale
	}
	return need
}

func sum(widths []float64) (total float64) {
	for _, w := range widths {
		total += w
	}
	return total
}

// preferredWidth returns the preferred column width for blocks, in points. The width is capped, because long text
// can wrap.
func preferredWidth(blocks []Block) (width float64) {
	const minWidth, maxWidth = 12, 220
	for _, b := range blocks {
		for line := range strings.SplitSeq(b.Text, "\n") {
			width = max(width, float64(utf8.RuneCountInString(line))*fontSize(b)*meanWidth)
		}
		if b.picture != nil {
			width = max(width, b.picture.Width)
		}
		if len(b.Rows) > 0 {
			width = max(width, sum(fitColumns(Block{Rows: b.Rows}, math.Inf(1)))/maxTableStretch)
		}
	}
	return min(max(width, minWidth), maxWidth) + gutter
}
