package office

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Limits of WidePages, in points.
const (
	maxPaperWidth = 4000
	maxLineWidth  = 1100 // of an unwrapped monospaced line: about 200 characters
	maxCellWidth  = 220  // of a wrapped cell
	cellGap       = 20   // wide enough to separate the cells of a row when the page is read
)

// RowsPerPage is the number of single-line table rows that fill a page.
const RowsPerPage = 51

// WidePages is like Pages, but widens the pages so that tables, monospaced lines and long words keep their shape. A
// table that is too wide even so is printed as one "heading: value" line for each cell.
func WidePages(blocks []Block) ([]Page, error) {
	if !new(expansion).addBlocks(blocks) {
		return nil, errExpansion
	}
	var fitted []Block
	width := paperWidth - 2*margin
	for _, b := range blocks {
		need := fitBlock(&b)
		if len(b.Rows) > 0 && need > maxPaperWidth-2*margin {
			fitted = append(fitted, listCells(b))
			continue
		}
		fitted, width = append(fitted, b), max(width, need)
	}
	return layOut(fitted, min(width+2*margin, maxPaperWidth))
}

// Overflows reports whether blocks have a table whose words do not fit side by side on the pages of Pages, so that its
// cells would run into each other there.
func Overflows(blocks []Block) bool {
	if !new(expansion).addBlocks(blocks) {
		return false // Pages reports the limit
	}
	return slices.ContainsFunc(blocks, func(t Block) bool {
		var widths []float64
		for _, row := range t.Rows {
			col := 0
			for _, c := range row {
				span := c.columnSpan(col)
				widths = append(widths, make([]float64, max(0, col+span-len(widths)))...)
				for _, b := range c.Blocks {
					if _, word := measureText(b); span == 1 && word > 0 {
						widths[col] = max(widths[col], word+gutter)
					}
				}
				col += span
			}
		}
		return sum(widths) > paperWidth-2*margin
	})
}

// fitBlock returns the width that b needs. It sets the column widths of a table, whose cells are wrapped only if the
// table would not fit on the widest page otherwise.
func fitBlock(b *Block) float64 {
	if len(b.Rows) == 0 {
		line, word := measureText(*b)
		if b.Fixed && line <= maxLineWidth {
			return b.Indent + line
		}
		return word
	}
	const room = maxPaperWidth - 2*margin
	whole, wrapped, narrowest := measureColumns(*b)
	if b.Widths, b.measured = whole, true; len(whole) < 2 || sum(whole) > room {
		b.Widths = wrapped
	}
	if least, most := sum(narrowest), sum(wrapped); most > room && least < room-1 {
		for i := range wrapped {
			b.Widths[i] = narrowest[i] + (wrapped[i]-narrowest[i])*(room-1-least)/(most-least)
		}
	}
	if len(whole) < 2 { // only a frame around other content
		b.Widths = []float64{max(sum(wrapped), paperWidth-2*margin)}
	}
	return sum(b.Widths)
}

// measureText returns the widths of the longest line and of the longest word of the paragraph b.
func measureText(b Block) (line, word float64) {
	if b.picture != nil {
		return min(b.picture.Width, paperWidth-2*margin), 0
	}
	f, size := faceOf(b.Fixed), fontSize(b)
	for _, text := range splitLines(b.Text) {
		width := -f.width(" ", size)
		if b.Fixed {
			text = expandTabs(text)
		}
		for part := range strings.SplitSeq(text, " ") {
			w := f.width(part, size)
			width, word = width+f.width(" ", size)+w, max(word, w)
		}
		line = max(line, width)
	}
	return line, word
}

// measureColumns returns the column widths of the table t without wrapping, with wrapping, and with one word on each
// line. It fits nested tables.
func measureColumns(t Block) (whole, wrapped, narrowest []float64) {
	for _, row := range t.Rows {
		col := 0
		for _, c := range row {
			span := c.columnSpan(col)
			grow := make([]float64, max(0, col+span-len(whole)))
			whole, wrapped, narrowest = append(whole, grow...), append(wrapped, grow...), append(narrowest, grow...)
			line, least, word := measureCell(c)
			if span > 1 {
				line = least // a paragraph across the table is wrapped
			}
			for end := col + span; col < end; col++ {
				whole[col] = max(whole[col], line/float64(span)+cellGap)
				wrapped[col] = max(wrapped[col], least/float64(span)+cellGap)
				narrowest[col] = max(narrowest[col], word/float64(span)+cellGap)
			}
		}
	}
	return whole, wrapped, narrowest
}

// measureCell returns the width of c without wrapping, with wrapping, and with one word on each line.
func measureCell(c Cell) (whole, wrapped, narrowest float64) {
	for i, b := range c.Blocks {
		line, word := measureText(b)
		if len(b.Rows) > 0 {
			word = fitBlock(&c.Blocks[i])
		}
		whole, wrapped, narrowest = max(whole, line, word), max(wrapped, word, min(line, maxCellWidth)), max(narrowest, word)
	}
	return whole, wrapped, narrowest
}

// listCells returns the table t with one paragraph in each cell, which is labelled with the text of the first row. The
// labels are printed, but are not part of the cells in the page's structure.
func listCells(t Block) Block {
	const maxLabel = 200 // bytes; a label is repeated for each row
	out := Block{listed: true, HeaderRows: t.HeaderRows, rowNumbers: t.rowNumbers}
	labels := map[int]string{}
	for i, row := range t.Rows {
		if t.RepeatsHeader && i > 0 && i%RowsPerPage == 0 {
			continue
		}
		row, column := slices.Clone(row), 0
		for k, c := range row {
			text := cellText(c)
			b := Block{Kind: doc.BlockParagraph, Text: labels[column] + text, labelBytes: len(labels[column])}
			if len(c.Blocks) == 1 {
				b.number = c.Blocks[0].number
			}
			if row[k].Blocks = nil; text != "" {
				row[k].Blocks = []Block{b}
			}
			if i == 0 && text != "" && len(text) <= maxLabel {
				labels[column] = text + ": "
			}
			column += c.columnSpan(column)
		}
		out.Rows = append(out.Rows, row)
	}
	return out
}

// placeListed is like placeTable for a result of listCells.
func (l *layout) placeListed(t *Block, left, right, y float64) (rows []placedRow, below float64) {
	for _, row := range t.Rows {
		placed := placedRow{y: y, cells: make([][]placedBlock, len(row))}
		for i, c := range row {
			placed.cells[i], y = l.placeBlocks(c.Blocks, left, right, y, 0)
		}
		rows, y = append(rows, placed), y+textSize*leading/2
	}
	return rows, y
}

// cellText returns the text of c on one line, without struck-out text.
func cellText(c Cell) string {
	var words []string
	for _, b := range c.Blocks {
		words = append(words, strings.Fields(b.currentText(0, len(b.Text)))...)
		for _, nested := range slices.Concat(b.Rows...) {
			words = append(words, strings.Fields(cellText(nested))...)
		}
	}
	return strings.Join(words, " ")
}
