package structure

import (
	"slices"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
)

// Joiner joins the parts of blocks that continue over pages. The zero value is ready for a document's first page.
type Joiner struct {
	// InfersTables also joins inferred tables that end one page and begin the next with the same columns.
	InfersTables bool

	open  *Block // the block that the next page may continue
	first Block  // open as it was on its first page
}

// Add joins a block of the next page to an earlier block if it continues one, which changes the slice that Add returned for
// the earlier page. It returns the other blocks, and reports whether it joined one. A repeated header is dropped.
func (j *Joiner) Add(blocks []Block) (rest []Block, joined bool) {
	first := slices.IndexFunc(blocks, func(b Block) bool { return b.Stated || b.Kind == doc.BlockTable })
	var next Block
	if first >= 0 && j.open != nil {
		next = blocks[first].withColumnsOf(j.first)
		joined = j.isContinuedBy(next, blocks[:first])
	}
	if joined {
		j.open.extend(next)
		blocks = slices.Delete(blocks, first, first+1)
		if after := blocks[first:]; len(after) == 0 || !j.open.Stated && isMarginal(after) {
			return blocks, true
		}
	}
	j.open = nil
	for i := len(blocks) - 1; i >= 0 && j.open == nil && isMarginal(blocks[i+1:]); i-- {
		if blocks[i].Stated || blocks[i].Kind == doc.BlockTable {
			j.open, j.first = &blocks[i], blocks[i]
		}
	}
	return blocks, joined
}

// withColumnsOf adds to a ruled table without a header the columns of earlier that are empty on its page.
func (b Block) withColumnsOf(earlier Block) Block {
	if !b.Ruled || !earlier.Ruled || b.HeaderRows > 0 || len(b.Rows[0]) >= len(earlier.Rows[0]) {
		return b
	}
	b.Rows = slices.Clone(b.Rows)
	for k := range earlier.Rows[0] {
		if k < len(b.Rows[0]) && layout.InColumn(columnBox(earlier.Rows, k), columnBox(b.Rows, k)) {
			continue
		}
		for i, row := range b.Rows {
			b.Rows[i] = slices.Concat(row[:k], []Cell{{}}, row[k:])
		}
	}
	return b
}

// isContinuedBy reports whether next continues the open block. before holds the blocks above next.
func (j *Joiner) isContinuedBy(next Block, before []Block) bool {
	isTitle := func(b Block) bool { return b.Kind == doc.BlockHeading || caption.MatchString(b.Rows[0][0].Text) }
	return (next.Stated || j.InfersTables && isMarginal(before) && !slices.ContainsFunc(before, isTitle)) && next.Continues(j.first)
}

// Continues reports whether b can continue earlier, a block of an earlier page. An inferred table must have the same columns,
// and either the same header or none.
func (b Block) Continues(earlier Block) bool {
	if b.Kind != earlier.Kind || len(b.Rows[0]) != len(earlier.Rows[0]) {
		return false
	}
	if b.Stated {
		return b.Continued
	}
	if b.HeaderRows > 0 && !haveSameText(b.Rows[0], earlier.Rows[0]) {
		return false
	}
	for k := range b.Rows[0] {
		if x, y := columnBox(earlier.Rows, k), columnBox(b.Rows, k); !x.Empty() && !y.Empty() && !layout.InColumn(x, y) {
			return false
		}
	}
	return true
}

// isMarginal reports whether blocks are short enough for the header or footer of a page.
func isMarginal(blocks []Block) bool {
	const maxWords = 40
	words := 0
	for _, b := range blocks {
		if words += len(b.Rows[0][0].Words()); words > maxWords || b.Kind == doc.BlockTable {
			return false
		}
	}
	return true
}

func columnBox(rows [][]Cell, column int) (box doc.Box) {
	for _, row := range rows {
		box = box.Union(row[column].Box)
	}
	return box
}

func haveSameText(a, b []Cell) bool {
	return slices.EqualFunc(a, b, func(a, b Cell) bool { return a.Text == b.Text })
}

// extend appends the rows or the text of next to b. Boxes stay those of the page on which b begins.
func (b *Block) extend(next Block) {
	if b.Kind == doc.BlockTable {
		rows := next.Rows
		if next.continuesRow {
			for k, c := range rows[0] {
				b.Rows[len(b.Rows)-1][k].appendText(c, " ")
			}
			rows = rows[1:]
		}
		for i := 0; i < min(b.HeaderRows, next.HeaderRows) && len(rows) > 0 && haveSameText(b.Rows[i], rows[0]); i++ {
			rows = rows[1:]
		}
		b.Rows = append(b.Rows, rows...)
		return
	}
	separator := " "
	if b.Kind == doc.BlockCode {
		separator = "\n"
	}
	b.Rows[0][0].appendText(next.Rows[0][0], separator)
}

// appendText appends the text of more to c, after separator if the two texts need one.
func (c *Cell) appendText(more Cell, separator string) {
	last, _ := utf8.DecodeLastRuneInString(c.Text)
	first, _ := utf8.DecodeRuneInString(more.Text)
	switch {
	case c.Text == "" || more.Text == "" || last == '\n' || last == ' ' || first == '\n':
	case separator != " " || !locale.IsUnspaced(last) || !locale.IsUnspaced(first):
		c.Text += separator
	}
	for _, r := range more.Struck {
		c.Struck = append(c.Struck, [2]int{len(c.Text) + r[0], len(c.Text) + r[1]})
	}
	c.Text += more.Text
}
