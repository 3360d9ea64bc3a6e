package office

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Page geometry, in points.
const (
	paperWidth      = 595.28
	paperHeight     = 841.89
	margin          = 45
	textSize        = 10
	leading         = 1.25 // line spacing as a multiple of the font size
	gutter          = 6    // between columns
	markerGap       = 4    // between a bullet or number and its text
	defaultTab      = 36
	fixedTab        = 8 // characters between the tab stops of monospaced text
	maxWords        = 200_000
	maxTableStretch = 1.6 // maximum factor by which a table is widened beyond its content
)

// Font metrics, as fractions of the font size.
const (
	meanWidth = 0.55
	ascent    = 0.75
	descent   = 0.22
)

// Page is a laid-out page. Word positions are in points from the top left corner.
type Page struct {
	Words []Word
	// Pictures are the embedded images, which Paint omits.
	Pictures []Picture

	bullets []Word       // painted, but not text
	blocks  []*pageBlock // the structure that the file states
	width   float64
}

// Word is a word and its position on the page.
type Word struct {
	Text        string
	X, Y        float64 // left end of the baseline
	Width, Size float64
	// Fixed is true for a monospaced font.
	Fixed          bool
	Ascent, Bottom float64 // above and below the baseline
	Style          doc.TextStyle
	Number         string // see doc.Word

	offset int // in the text of its paragraph, in bytes
}

// Pages lays out blocks on A4 pages. It returns an error that matches ErrLarge if the blocks exceed a limit.
func Pages(blocks []Block) ([]Page, error) {
	if !new(expansion).addBlocks(blocks) {
		return nil, errExpansion
	}
	return layOut(blocks, paperWidth)
}

// layOut lays out blocks on pages of the given width.
func layOut(blocks []Block, width float64) ([]Page, error) {
	restoreMarks(blocks)
	l := &layout{width: width}
	placed, _ := l.placeBlocks(blocks, margin, width-margin, 0, 0)
	if l.exceeded != nil {
		return nil, l.exceeded
	}
	pages := l.paginate()
	if slices.ContainsFunc(blocks, func(b Block) bool { return b.Kind != "" || len(b.Rows) > 0 }) {
		s := structure{layout: l, pages: pages}
		if s.addBlocks(placed); s.cells > maxCells {
			return nil, errCells
		}
	}
	return pages, nil
}

// layout places words on one continuous page, which is split into pages at the end.
type layout struct {
	words, bullets []Word
	width          float64
	breaks         []float64 // y positions where a page break cuts no line
	starts         []float64 // y position of each page, set by paginate
	forced         []float64 // y positions of the page breaks that the file states
	pictures       []Picture

	// exceeded is the size limit that the content exceeded, or nil.
	exceeded *LimitError
}

// placedBlock records where a block was laid out.
type placedBlock struct {
	*Block
	from, to int // range of a paragraph's words in layout.words
	rows     []placedRow
}

// placedRow records where a table row was laid out.
type placedRow struct {
	y     float64
	cells [][]placedBlock
}

// placeBlocks lays out blocks between the x positions left and right, starting at y. It returns their places and the y
// position below them. depth is the number of enclosing tables.
func (l *layout) placeBlocks(blocks []Block, left, right, y float64, depth int) (placed []placedBlock, bottom float64) {
	for i := range blocks {
		p := placedBlock{Block: &blocks[i], from: len(l.words)}
		switch {
		case l.exceeded != nil:
			return placed, y
		case p.exceeded != nil:
			l.exceeded = p.exceeded
		case p.section != nil:
		case p.breaksPage:
			if depth == 0 {
				l.forced = append(l.forced, y)
			}
		case p.picture != nil:
			y = l.placePicture(*p.picture, left, right, y)
		case p.unprinted:
		case len(p.Rows) > 0 && depth >= maxDepth:
			l.exceeded = errTableDepth
		case p.listed:
			p.rows, y = l.placeListed(p.Block, left, right, y)
		case len(p.Rows) > 0:
			p.rows, y = l.placeTable(p.Block, left, right, y, depth)
		default:
			y = l.placeParagraph(p.Block, left, right, y, depth)
		}
		if p.to = len(l.words); p.to > p.from || p.unprinted {
			placed = append(placed, p)
		}
		if depth == 0 {
			l.breaks = append(l.breaks, y)
		}
	}
	return placed, y
}
