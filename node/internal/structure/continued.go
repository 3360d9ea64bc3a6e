package structure

import (
	"slices"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
)

// Joiner joins the parts of blocks that continue over pages. The zero value is ready for a document's first page.
type Joiner struct {
	// InfersTables also joins inferred tables that end one page and begin the next with the same columns.
	InfersTables bool

	open     *Block   // the block that the next page may continue
	lastPart [][]Cell // the part of open that is on the last page
}

// Add joins a block of the next page to an earlier block if it continues one, which changes the slice that Add returned for
// the earlier page. It returns the other blocks, and reports whether it joined one. A repeated header is dropped.
func (j *Joiner) Add(blocks []Block) (rest []Block, joined bool) {
	first := slices.IndexFunc(blocks, func(b Block) bool { return b.Stated || b.Kind == doc.BlockTable })
	if joined = first >= 0 && j.open != nil && j.isContinuedBy(blocks[first], blocks[:first]); joined {
		j.lastPart = blocks[first].Rows
		j.open.extend(blocks[first])
		blocks = slices.Delete(blocks, first, first+1)
		if after := blocks[first:]; len(after) == 0 || !j.open.Stated && isMarginal(after) {
			return blocks, true
		}
	}
	j.open = nil
	for i := len(blocks) - 1; i >= 0 && j.open == nil && isMarginal(blocks[i+1:]); i-- {
		if blocks[i].Stated || blocks[i].Kind == doc.BlockTable {
			j.open, j.lastPart = &blocks[i], blocks[i].Rows
		}
	}
	return blocks, joined
}

// isContinuedBy reports whether next continues the open block. before holds the blocks above next.
func (j *Joiner) isContinuedBy(next Block, before []Block) bool {
	if next.Kind != j.open.Kind || len(next.Rows[0]) != len(j.open.Rows[0]) {
		return false
	}
	if next.Stated {
		return next.Continued
	}
	isTitle := func(b Block) bool { return b.Kind == doc.BlockHeading || caption.MatchString(b.Rows[0][0].Text) }
	if !j.InfersTables || !isMarginal(before) || slices.ContainsFunc(before, isTitle) || next.HeaderRows > 0 && !haveSameText(next.Rows[0], j.open.Rows[0]) {
		return false
	}
	for k := range next.Rows[0] {
		if a, b := columnBox(j.lastPart, k), columnBox(next.Rows, k); !a.Empty() && !b.Empty() && !layout.InColumn(a, b) {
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
		for i := 0; i < min(b.HeaderRows, next.HeaderRows) && haveSameText(b.Rows[i], rows[0]); i++ {
			rows = rows[1:]
		}
		b.Rows = append(b.Rows, rows...)
		return
	}
	cell, more := &b.Rows[0][0], next.Rows[0][0]
	last, _ := utf8.DecodeLastRuneInString(cell.Text)
	first, _ := utf8.DecodeRuneInString(more.Text)
	switch {
	case last == '\n' || last == ' ' || first == '\n':
	case b.Kind == doc.BlockCode:
		cell.Text += "\n"
	case !locale.IsUnspaced(last) || !locale.IsUnspaced(first):
		cell.Text += " "
	}
	for _, r := range more.Struck {
		cell.Struck = append(cell.Struck, [2]int{len(cell.Text) + r[0], len(cell.Text) + r[1]})
	}
	cell.Text += more.Text
}
