package office

import (
	"cmp"
	"iter"
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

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

// fontSize returns the font size of b in points, clamped to 6..28.
func fontSize(b Block) float64 { return min(max(cmp.Or(b.Size, textSize), 6), 28) }

// placeParagraph lays out the paragraph b between the x positions left and right, starting at y, and returns the y
// position below it. depth is the number of enclosing tables.
func (l *layout) placeParagraph(b *Block, left, right, y float64, depth int) float64 {
	size := fontSize(*b)
	if strings.TrimSpace(b.Text) == "" {
		return y + size*leading/2
	}
	left = l.placeMarker(b, left+b.Indent, y+size, depth)
	for offset, line := range splitLines(b.Text) {
		if line == "" && b.Fixed {
			y += size * leading / 2
			continue
		}
		if y = l.placeLine(b, offset, line, left, right, y); b.Fixed && depth == 0 {
			l.breaks = append(l.breaks, y)
		}
	}
	return y
}

// placeMarker places the bullet or number of b on the baseline y, and returns the x position of the text. The marker
// hangs in the page's margin if it fits there.
func (l *layout) placeMarker(b *Block, left, y float64, depth int) float64 {
	f, size := faceOf(b.Fixed), fontSize(*b)
	switch {
	case b.Marker == "":
		return left
	case b.Marker == bullet:
		l.bullets = append(l.bullets, newWord(b, bullet, left-f.width(bullet, size)-markerGap/2, y))
		return left
	}
	x := left - f.width(b.Marker, size) - markerGap
	if depth > 0 || x < markerGap {
		x, left = left, 2*left-x
	}
	for word := range strings.FieldsSeq(b.Marker) {
		l.addWord(newWord(b, word, x, y))
		x += f.width(word+" ", size)
	}
	return left
}

// newWord returns a word of the paragraph b whose baseline begins at x, y.
func newWord(b *Block, text string, x, y float64) Word {
	size := fontSize(*b)
	return Word{Text: text, X: x, Y: y, Width: faceOf(b.Fixed).width(text, size), Size: size, Fixed: b.Fixed, Ascent: ascent * size, Bottom: descent * size}
}

// addWord appends w, unless the document has too many words.
func (l *layout) addWord(w Word) {
	if len(l.words) >= maxWords {
		l.exceeded = errWords
		return
	}
	l.words = append(l.words, w)
}

// longWord is the number of characters after which text without spaces may be broken at its next punctuation mark.
const longWord = 60

// splitLines yields the byte offset and the text of each line. It also breaks the lines of scripts that use no spaces
// after their punctuation marks, so that a paragraph does not become one word.
func splitLines(text string) iter.Seq2[int, string] {
	return func(yield func(int, string) bool) {
		start, length, previous := 0, 0, ' '
		for at, r := range text {
			if r == '\n' || length > longWord && strings.ContainsRune("。！？；，、", previous) && unicode.IsLetter(r) {
				if !yield(start, text[start:at]) {
					return
				}
				if start, length = at, 0; r == '\n' {
					start++
				}
			}
			if length, previous = length+1, r; unicode.IsSpace(r) {
				length = 0
			}
		}
		yield(start, text[start:])
	}
}

// placeLine lays out one line of the paragraph b between the x positions left and right, starting at y. offset is the
// line's position in the paragraph's text. It wraps the line if necessary and returns the y position below it.
func (l *layout) placeLine(b *Block, offset int, line string, left, right, y float64) float64 {
	f, size := faceOf(b.Fixed), fontSize(*b)
	first, x, base := len(l.words), left, y+size
	stop, space := 0, f.width(" ", size)
	for i, piece := range strings.Split(line, "\t") {
		if i > 0 {
			x = b.advanceTab(&stop, f, size, piece, left, x, right)
		}
		for k, word := range strings.Split(piece, " ") {
			if k > 0 {
				x += space
			}
			for end := offset + len(word); offset < end && l.exceeded == nil; {
				style, length := b.styleAt(offset, end)
				w := newWord(b, b.Text[offset:offset+length], x, base)
				if x+w.Width > right+1 && len(l.words) > first {
					l.alignLine(b.Align, first, x, right)
					first, base = len(l.words), base+size*leading
					w.X, w.Y = left, base
				}
				if w.Style, w.offset = style, offset; b.number != "" && offset >= b.labelBytes && strings.ContainsAny(w.Text, "0123456789") {
					w.Number = b.number
				}
				l.addWord(w)
				x, offset = w.X+w.Width, offset+length
			}
			offset++
		}
	}
	l.alignLine(b.Align, first, x, right)
	return base + size*(leading-1)
}

// advanceTab returns the x position at which text starts when it follows a tab character at position x. left and
// right are the paragraph's margins. The font f and size are used to measure text for a right-aligned tab stop.
// *next is the index of the paragraph's next unused tab stop; advanceTab moves it past the stop used.
func (b *Block) advanceTab(next *int, f face, size float64, text string, left, x, right float64) float64 {
	for ; *next < len(b.Stops); *next++ {
		stop := b.Stops[*next]
		at := min(left+stop.At, right)
		if stop.Right {
			at -= f.width(text, size)
		}
		if at > x {
			*next++
			return at
		}
	}
	step := float64(defaultTab)
	if b.Fixed {
		step = fixedTab * f.width(" ", size)
	}
	return left + (math.Floor((x-left+2)/step)+1)*step
}

// alignLine shifts the most recently placed line of words horizontally to give it the alignment a. first is the
// index of the line's first word in l.words. x is the position where the line ends, and right is the right margin.
func (l *layout) alignLine(a Align, first int, x, right float64) {
	placeRightToLeft(l.words[first:])
	move := max(right-x, 0)
	switch a {
	case Left:
		return
	case Centre:
		move /= 2
	}
	for i := first; i < len(l.words); i++ {
		l.words[i].X += move
	}
}

// paginate splits the continuous layout into pages.
func (l *layout) paginate() []Page {
	const room = paperHeight - 2*margin
	var start, last float64
	l.starts = []float64{start}
	for _, at := range l.breaks {
		for at-start > room {
			if last <= start { // a row taller than a page is split anywhere
				last = start + room
			}
			start = last
			l.starts = append(l.starts, start)
		}
		if _, isForced := slices.BinarySearch(l.forced, at); isForced && at > start {
			start = at
			l.starts = append(l.starts, start)
		}
		last = at
	}
	l.dropEmptyPages()
	pages := slices.Repeat([]Page{{width: l.width}}, len(l.starts))
	for _, w := range l.words {
		n, w := l.locate(w)
		pages[n].Words = append(pages[n].Words, w)
	}
	for _, w := range l.bullets {
		n, w := l.locate(w)
		pages[n].bullets = append(pages[n].bullets, w)
	}
	l.distributePictures(pages)
	return pages
}

// dropEmptyPages removes the pages without content from l.starts, but keeps one page of an empty document.
func (l *layout) dropEmptyPages() {
	filled := make([]bool, len(l.starts))
	for _, w := range l.words {
		n, _ := l.locate(w)
		filled[n] = true
	}
	for _, p := range l.pictures {
		n, _ := l.locate(Word{Y: p.Y + p.Height/2})
		filled[n] = true
	}
	kept := 0
	for n, start := range l.starts {
		if filled[n] {
			l.starts[kept] = start
			kept++
		}
	}
	l.starts = l.starts[:max(kept, 1)]
}

// locate returns the index of the page that w is on, and w with its position on that page.
func (l *layout) locate(w Word) (int, Word) {
	n, _ := slices.BinarySearch(l.starts[1:], w.Y)
	w.Y += margin - l.starts[n]
	return n, w
}
