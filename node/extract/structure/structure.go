// Package structure is the second stage of extraction. It arranges the words of a page into headings, paragraphs, lists
// and tables, in reading order.
//
// A file that states its structure supplies the blocks. For PDFs and scans, they are inferred from fonts, drawing order,
// spacing and ruling lines, as far as the reading has them. DESIGN.md describes the steps.
package structure

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Method is the method of the tables in a result that were taken from the structure, and so add nothing to it.
const Method = "structure"

// Block is a heading, paragraph, list item, footnote, piece of code or table, or the part of it on one page.
type Block struct {
	Kind doc.BlockKind
	// Level is the level of a heading or the depth of a list item, from 1.
	Level int
	// Marker is the bullet or number of a heading, list item or footnote. It is in the cell's Lines, but not in its Text.
	Marker string
	// Rows holds the cells of a table. All rows have the same length, and begin at the right on a right-to-left page.
	// Other kinds have one row with one cell.
	Rows [][]Cell
	// HeaderRows is the number of a table's first rows that are its header. If the file marks none, the first row is
	// the header unless it holds values.
	HeaderRows int
	// Box encloses the block's words.
	Box doc.Box
	// Continued reports whether the file states that the block continues the last block of the previous page.
	Continued bool
	// Stated reports whether the file states the block, which is otherwise inferred.
	Stated bool
	// Ruled and RuledRows report whether ruling lines divide the columns and the rows of an inferred table.
	Ruled, RuledRows bool

	continuesRow bool // see doc.Block
	origin       origin
}

// origin holds what a block was made from. Only the blocks of an arrangedPage have it.
type origin struct {
	stated *doc.Block
	grid   *grid  // of an inferred table
	lines  []line // of another inferred block
}

// NewParagraph returns a paragraph whose text is not among the words of a page.
func NewParagraph(text string) Block {
	return Block{Kind: doc.BlockParagraph, Rows: [][]Cell{{{Text: text}}}}
}

func newBlock(kind doc.BlockKind, rows [][]Cell) Block {
	b := Block{Kind: kind, Rows: rows}
	for _, row := range rows {
		for _, cell := range row {
			b.Box = b.Box.Union(cell.Box)
		}
	}
	return b
}

// Arrange returns the blocks of a page in reading order. Inferred blocks hold each of the page's words once, except
// for rules that are typed within a table. All boxes are those of the given page, which may be skewed or already
// deskewed. result locates the tables that extraction has found, and may be nil.
func Arrange(page doc.Page, result *doc.Result) []Block {
	blocks := arrangePage(page, result).blocks
	for i := range blocks {
		blocks[i].origin = origin{} // releases the levelled page
	}
	return blocks
}

// arrangedPage holds the blocks of a page.
type arrangedPage struct {
	blocks []Block
	sheet  *sheet // nil if the file states all blocks
}

func arrangePage(page doc.Page, result *doc.Result) *arrangedPage {
	if page.Blocks != nil {
		return addPictureText(arrangeStated(page), page)
	}
	s := newSheet(page)
	items := s.findTables(s.locateHints(result))
	s.measureBody()
	var blocks []Block
	for _, region := range s.divideColumns(items, 0) {
		blocks = append(blocks, s.arrangeRegion(region)...)
	}
	for _, words := range s.vertical {
		blocks = append(blocks, newBlock(doc.BlockParagraph, [][]Cell{{s.verticalCell(words)}}))
	}
	return &arrangedPage{blocks, s}
}

func filter[T any](items []T, keep func(T) bool) (kept []T) {
	for _, item := range items {
		if keep(item) {
			kept = append(kept, item)
		}
	}
	return kept
}

func count[T any](items []T, match func(T) bool) (n int) {
	for _, item := range items {
		if match(item) {
			n++
		}
	}
	return n
}

// split divides items between all neighbours for which isBoundary is true. The parts share memory with items.
func split[T any](items []T, isBoundary func(a, b T) bool) (parts [][]T) {
	for from, to := 0, 1; from < len(items); to++ {
		if to == len(items) || isBoundary(items[to-1], items[to]) {
			parts, from = append(parts, items[from:to:to]), to
		}
	}
	return parts
}

// median returns the lower median of values, or 0. It reorders values.
func median[T int | float64](values []T) T {
	if len(values) == 0 {
		return 0
	}
	slices.Sort(values)
	return values[(len(values)-1)/2]
}

func centreX(b doc.Box) int { return (b[0] + b[2]) / 2 }
func centreY(b doc.Box) int { return (b[1] + b[3]) / 2 }

// holdsCentre reports whether the centre of inner lies in outer.
func holdsCentre(outer, inner doc.Box) bool {
	x, y := centreX(inner), centreY(inner)
	return outer[0] <= x && x < outer[2] && outer[1] <= y && y < outer[3]
}

func isVertical(ruling doc.Box) bool { return ruling.H() > ruling.W() }
