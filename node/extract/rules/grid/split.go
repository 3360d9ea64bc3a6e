package grid

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// Split divides row into the columns, whose edges Fit has set.
func (h *Header) Split(row *layout.Row) Line {
	line := Line{Row: row, Cells: make([][]layout.Piece, len(h.Columns))}
	if known := h.rowOfTable(row); known != nil {
		h.splitKnown(known, line)
		return line
	}
	if h.spaced {
		if spans := h.splitByOrder(row); spans != nil {
			for k, at := range spans {
				line.Cells[k] = []layout.Piece{Piece(row, at.From, at.To)}
			}
			return line
		}
	}
	for _, cell := range row.Cells {
		h.distribute(cell, line)
	}
	return line
}

// columnAt returns the index of the column that holds the centre of a token.
func (h *Header) columnAt(t layout.Token) int {
	return slices.IndexFunc(h.Columns, func(c Column) bool { return (t.Box[0]+t.Box[2])/2 < c.right })
}

// distribute adds the words of a cell to the columns of line by their position.
func (h *Header) distribute(cell layout.Span, line Line) {
	row := line.Row
	from, in, hasText := cell.From, h.columnAt(row.Tokens[cell.From]), false
	// A single line of text may contain a number and extend below the following columns.
	isWhole := len(row.Cells) == 1 && value.HasLetters(row.Tokens[0].Text, 3) && CountFigures(row) < 2 && !amountForm.MatchString(row.Text)
	last, text := h.columnAt(row.Tokens[cell.To-1]), row.TextOf(cell)
	if last == in+1 && len(line.Cells[in]) > 0 && value.HasValidAmountSpacing(text) {
		if _, ok := value.ParseMoney(text, h.finder.hints); ok { // "1 035,00" begins in a column that has a cell of its own
			in, isWhole = last, true
		}
	}
	for k := cell.From + 1; k < cell.To && !isWhole; k++ {
		next := h.columnAt(row.Tokens[k])
		hasText = hasText || !IsFigure(row.Tokens[k-1].Text)
		if next > in && hasText && h.overflows(row, k, in, next) {
			next = in
		}
		if names := h.Columns[in].Names; k == cell.From+1 && in+1 < len(h.Columns) && names["pos"] > 0 && len(names) == 1 &&
			IsPosition(row.Tokens[cell.From].Text) && value.HasLetters(row.Tokens[k].Text, 2) {
			next = max(next, in+1) // text right after the position number, under a centred heading
		}
		if next > in {
			line.Cells[in] = append(line.Cells[in], Piece(row, from, k))
			from, in, hasText = k, next, false
		}
	}
	line.Cells[in] = append(line.Cells[in], Piece(row, from, cell.To))
}

// overflows reports whether token k of row, which stands in the column next, continues the text in the column in. Such
// text stays together up to the next figure.
func (h *Header) overflows(row *layout.Row, k, in, next int) bool {
	t, cell := row.Tokens[k], row.CellOf(k)
	isFigure := func(i int) bool { return IsFigure(row.Tokens[i].Text) }
	isUnit := func(i, column int) bool {
		return h.Columns[column].Names["unit"] > 0 && value.IsUnit(row.Tokens[i].Squash)
	}
	if isUnit(k-1, in) || k+1 == cell.To && isUnit(k, next) || isFigure(k) && t.Box[0] >= h.Columns[next].left && t.Box[2] <= h.Columns[next].right {
		return false
	}
	if h.holdsFigures(in) || h.typeOf(in) == doc.Date { // a value with its unit or month, before the next column
		if t.Box[0] >= h.Columns[next].Box[0]-t.Box.H()/2 && t.Box[0]-row.Tokens[k-1].Box[2] > t.Box.H()/2 {
			return false
		}
	}
	isRunning := cell.To-cell.From > 2 && !isFigure(cell.To-1) && !isFigure(cell.To-2) // not several figures in one cell
	isWord := value.HasLetters(t.Text, 1) && (!page.Unitish.MatchString(t.Text) || !isFigure(k-1)) && t.Box[0]-row.Tokens[k-1].Box[2] < t.Box.H()
	return isRunning || isWord
}
