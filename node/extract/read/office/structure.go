package office

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// pageBlock is a block of the file's structure, or the part of it on one page. Its boxes are in hundredths of a point.
type pageBlock struct {
	doc.Block
	source *Block
}

const unitsPerPoint = 100

// Structure returns the headings, paragraphs, lists and tables of the page, with boxes in pixels at the given
// resolution. It returns nil for a file that states no structure.
func (p Page) Structure(dpi float64) (blocks []doc.Block) {
	width, height := p.Size(dpi)
	scale := dpi / 72 / unitsPerPoint
	down := func(v, limit int) int { return min(max(int(float64(v)*scale), 0), limit) }
	up := func(v, limit int) int { return min(max(int(math.Ceil(float64(v)*scale)), 0), limit) }
	for _, from := range p.blocks {
		b := from.Block
		b.Rows = make([][]doc.BlockCell, len(from.Rows))
		for i, row := range from.Rows {
			b.Rows[i] = slices.Clone(row)
			for k, c := range row {
				b.Rows[i][k].Box = doc.Box{down(c.Box[0], width), down(c.Box[1], height), up(c.Box[2], width), up(c.Box[3], height)}
				b.Rows[i][k].LaterRows = max(0, c.Rows-(len(from.Rows)-i))
				if c.Rows = min(c.Rows, len(from.Rows)-i); c.Rows < 2 { // a merged cell ends with the page
					c.Rows = 0
				}
				b.Rows[i][k].Rows = c.Rows
			}
		}
		blocks = append(blocks, b)
	}
	return blocks
}

// structure distributes the blocks of a layout over its pages.
type structure struct {
	*layout
	pages []Page
	cells int // of all tables so far
}

// addBlocks adds placed to the pages.
func (s *structure) addBlocks(placed []placedBlock) {
	for _, p := range placed {
		switch {
		case len(p.rows) > 0:
			s.addTable(p)
		case p.unprinted: // it belongs to the page of the next word
			if p.from < len(s.words) {
				page, _ := s.locate(s.words[p.from])
				s.addBlock(page, doc.Block{Kind: p.Kind, Level: p.Level, Rows: [][]doc.BlockCell{{{Text: p.Text}}}}, p.Block)
			}
		default:
			for i, part := range s.splitParagraph(p, 0) {
				b := doc.Block{Kind: cmp.Or(p.Kind, doc.BlockParagraph), Level: p.Level, Rows: [][]doc.BlockCell{{part.BlockCell}}}
				if i == 0 {
					b.Marker = p.Marker
				}
				s.addBlock(part.page, b, p.Block)
			}
		}
	}
}

// addBlock appends b, which is source or a part of source, to a page.
func (s *structure) addBlock(page int, b doc.Block, source *Block) *pageBlock {
	if page > 0 && len(s.pages[page].blocks) == 0 {
		previous := s.pages[page-1].blocks
		b.Continued = len(previous) > 0 && previous[len(previous)-1].source == source
	}
	added := &pageBlock{b, source}
	s.pages[page].blocks = append(s.pages[page].blocks, added)
	return added
}

// paragraphPart is the part of a paragraph on one page.
type paragraphPart struct {
	doc.BlockCell
	page int
}

// splitParagraph returns the text and the box of the paragraph p on each of its pages, from the byte start.
func (s *structure) splitParagraph(p placedBlock, start int) (parts []paragraphPart) {
	offsets := []int{}
	for _, w := range s.words[p.from:p.to] {
		if w.offset < start {
			continue
		}
		page, w := s.locate(w)
		if len(parts) == 0 {
			parts, offsets = append(parts, paragraphPart{page: page}), append(offsets, start)
		} else if page != parts[len(parts)-1].page {
			parts, offsets = append(parts, paragraphPart{page: page}), append(offsets, w.offset)
		}
		box := &parts[len(parts)-1].Box
		*box = box.Union(doc.Box{
			int(w.X * unitsPerPoint), int((w.Y - w.Ascent) * unitsPerPoint),
			int((w.X+w.Width)*unitsPerPoint) + 1, int((w.Y+w.Bottom)*unitsPerPoint) + 1,
		})
	}
	offsets = append(offsets, len(p.Text))
	for i := range parts {
		text := p.currentText(offsets[i], offsets[i+1])
		if parts[i].Text = strings.TrimSpace(text); p.Kind == doc.BlockCode {
			parts[i].Text = strings.TrimRight(strings.TrimLeft(text, "\n"), " \t\n")
		}
	}
	return parts
}

// addTable adds the table t. Web pages and letters also use tables to position text. The cells of these tables, and of
// rows that contain another table, are added as the blocks that they hold.
func (s *structure) addTable(t placedBlock) {
	// Each page of a listed table repeats all columns.
	isTooLarge := t.listed && len(t.Rows[0])*(len(t.Rows)+len(s.pages)) > maxCells-s.cells
	isLayout, from := !isGrid(t) || isTooLarge, 0
	for i, row := range t.rows {
		if isLayout || slices.ContainsFunc(row.cells, containsGrid) {
			s.addRows(t, from, i)
			for _, cell := range row.cells {
				s.addBlocks(cell)
			}
			from = i + 1
		}
	}
	s.addRows(t, from, len(t.rows))
}

// isGrid reports whether the table t relates its cells to each other: it has a header or text in several columns, and
// is not a single row of passages that stand side by side.
func isGrid(t placedBlock) bool {
	if len(t.rows) == 1 && slices.ContainsFunc(t.rows[0].cells, func(cell []placedBlock) bool {
		return len(cell) > 1 || len(cell) == 1 && cell[0].Kind == doc.BlockHeading
	}) {
		return false
	}
	return len(t.rows) > 0 && (t.HeaderRows > 0 || len(findColumns(t, 0, len(t.rows))) > 1)
}

// containsGrid reports whether cell contains a table for which isGrid is true, at any depth.
func containsGrid(cell []placedBlock) bool {
	return slices.ContainsFunc(cell, func(b placedBlock) bool {
		return isGrid(b) || slices.ContainsFunc(b.rows, func(row placedRow) bool { return slices.ContainsFunc(row.cells, containsGrid) })
	})
}

// findColumns returns the columns in which a cell of the rows [from, to) of t begins, from the first to the last with
// text.
func findColumns(t placedBlock, from, to int) []int {
	begun, first, last := map[int]bool{}, math.MaxInt, -1
	for i := from; i < to; i++ {
		column := 0
		for k, c := range t.Rows[i] {
			if begun[column] = true; len(t.rows[i].cells[k]) > 0 {
				first, last = min(first, column), max(last, column)
			}
			column += c.columnSpan(column)
		}
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(begun)), func(column int) bool { return column < first || column > last })
}

// addRows adds the rows [from, to) of t as one table, with a block on each page.
func (s *structure) addRows(t placedBlock, from, to int) {
	columns := findColumns(t, from, to)
	if s.cells += len(columns) * (to - from); len(columns) == 0 || s.cells > maxCells {
		return
	}
	blocks := map[int]*pageBlock{}
	for i := from; i < to && s.cells <= maxCells; i++ {
		isRepeated := t.RepeatsHeader && i > 0 && i%RowsPerPage == 0
		parts := s.splitRow(t, i, columns)
		s.cells += len(columns) * (len(parts) - 1)
		for n, page := range slices.Sorted(maps.Keys(parts)) {
			if blocks[page] == nil {
				blocks[page] = s.addBlock(page, doc.Block{Kind: doc.BlockTable, ContinuesRow: n > 0}, t.Block)
			}
			b := blocks[page]
			if isRepeated && len(b.Rows) > 0 { // wrapped rows have moved it from the top of the page
				continue
			}
			if (i < t.HeaderRows || isRepeated) && b.HeaderRows == len(b.Rows) {
				b.HeaderRows++
			}
			if n == 0 && i > 0 && i < len(t.rowNumbers) && t.rowNumbers[i] > t.rowNumbers[i-1]+1 {
				b.AfterBlank = append(b.AfterBlank, len(b.Rows))
			}
			b.Rows = append(b.Rows, parts[page])
		}
	}
}

// splitRow returns the cells of row i of t by page. Only a row in the way of a page break is on several pages.
func (s *structure) splitRow(t placedBlock, i int, columns []int) map[int][]doc.BlockCell {
	parts, next := map[int][]doc.BlockCell{}, 0
	onPage := func(page int) []doc.BlockCell {
		if parts[page] == nil {
			parts[page] = make([]doc.BlockCell, len(columns))
		}
		return parts[page]
	}
	for k, c := range t.Rows[i] {
		column := next
		next += c.columnSpan(column)
		at, found := slices.BinarySearch(columns, column)
		if !found {
			continue
		}
		texts := map[int][]string{}
		s.walkParts(t.rows[i].cells[k], func(part paragraphPart) {
			cell := &onPage(part.page)[at]
			if cell.Box = cell.Box.Union(part.Box); part.Text != "" {
				texts[part.page] = append(texts[part.page], part.Text)
			}
		})
		end, _ := slices.BinarySearch(columns, column+min(c.mergedColumns, next-column))
		for page, lines := range texts {
			cell := &parts[page][at]
			if len(c.Blocks) == 1 {
				cell.Number = c.Blocks[0].number
			}
			if cell.Text, cell.Rows = strings.Join(lines, "\n"), t.countRows(i, c.mergedRows); end-at > 1 {
				cell.Columns = end - at
			}
		}
	}
	if len(parts) == 0 {
		page, _ := s.locate(Word{Y: t.rows[i].y + 1})
		onPage(page)
	}
	return parts
}

// countRows returns how many of the n rows of the file that begin with row i are in the table.
func (b *Block) countRows(i, n int) int {
	if n < 2 || b.rowNumbers == nil {
		return n
	}
	end, _ := slices.BinarySearch(b.rowNumbers, b.rowNumbers[i]+min(n, math.MaxInt32))
	return end - i
}

// walkParts calls visit for each part of each paragraph in a cell. A list item's text begins with its marker.
func (s *structure) walkParts(cell []placedBlock, visit func(paragraphPart)) {
	for _, b := range cell {
		for _, row := range b.rows {
			for _, nested := range row.cells {
				s.walkParts(nested, visit)
			}
		}
		if len(b.rows) > 0 {
			continue
		}
		for i, part := range s.splitParagraph(b, b.labelBytes) {
			if i == 0 && b.Marker != "" {
				part.Text = b.Marker + " " + part.Text
			}
			visit(part)
		}
	}
}
