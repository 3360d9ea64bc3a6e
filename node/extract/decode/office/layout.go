package office

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"unicode/utf8"
)

// Page geometry, in points.
const (
	paperWidth      = 595.28
	paperHeight     = 841.89
	margin          = 45
	textSize        = 10
	leading         = 1.25 // line spacing as a multiple of the font size
	gutter          = 6    // between columns
	defaultTab      = 36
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
	width float64
}

// Word is a word and its position on the page.
type Word struct {
	Text        string
	X, Y        float64 // left end of the baseline
	Width, Size float64
	// Fixed is true for a monospaced font.
	Fixed          bool
	Ascent, Bottom float64 // above and below the baseline
}

// Pages lays out blocks on A4 pages. It returns an error that matches ErrLarge if the blocks exceed a limit.
func Pages(blocks []Block) ([]Page, error) {
	if !new(expansion).addBlocks(blocks) {
		return nil, ErrLarge
	}
	return layOut(blocks, paperWidth)
}

// layOut lays out blocks on pages of the given width.
func layOut(blocks []Block, width float64) ([]Page, error) {
	l := &layout{}
	l.placeBlocks(blocks, margin, width-margin, 0, 0)
	if l.exceeded != nil {
		return nil, l.exceeded
	}
	if len(l.words) >= maxWords {
		return nil, ErrLarge
	}
	return l.paginate(width), nil
}

// layout places words on one continuous page, which is split into pages at the end.
type layout struct {
	words  []Word
	breaks []float64 // y positions where a page break cuts no line

	// exceeded is the size limit that the content exceeded, or nil.
	exceeded *LimitError
}

// placeBlocks lays out blocks between the x positions left and right, starting at y, and returns the y position
// below them. depth is the number of enclosing tables.
func (l *layout) placeBlocks(blocks []Block, left, right, y float64, depth int) float64 {
	for _, b := range blocks {
		switch {
		case len(l.words) >= maxWords || l.exceeded != nil:
			return y
		case b.exceeded != nil:
			l.exceeded = b.exceeded
		case len(b.Rows) > 0 && depth >= maxDepth:
			l.exceeded = errNesting
		case len(b.Rows) > 0:
			y = l.placeTable(b, left, right, y, depth)
		default:
			y = l.placeParagraph(b, left, right, y)
		}
		if depth == 0 {
			l.breaks = append(l.breaks, y)
		}
	}
	return y
}

// placeTable lays out the table t between the x positions left and right, starting at y, and returns the y
// position below it. depth is the number of enclosing tables.
func (l *layout) placeTable(t Block, left, right, y float64, depth int) float64 {
	widths := fitColumns(t, right-left)
	for _, row := range t.Rows {
		bottom, x, col := y+textSize*leading/2, left, 0
		for _, c := range row {
			end := col + c.columnSpan(col)
			width := sum(widths[col:end])
			col = end
			bottom = max(bottom, l.placeBlocks(c.Blocks, x, max(x+width-gutter, x+10), y, depth+1))
			x += width
		}
		y = bottom + 2
		if depth == 0 {
			l.breaks = append(l.breaks, y)
		}
	}
	return y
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
		if len(b.Rows) > 0 {
			width = max(width, sum(fitColumns(Block{Rows: b.Rows}, math.Inf(1)))/maxTableStretch)
		}
	}
	return min(max(width, minWidth), maxWidth) + gutter
}

// fontSize returns the font size of b in points, clamped to 6..28.
func fontSize(b Block) float64 { return min(max(cmp.Or(b.Size, textSize), 6), 28) }

// placeParagraph lays out the paragraph b between the x positions left and right, starting at y, and returns the y
// position below it.
func (l *layout) placeParagraph(b Block, left, right, y float64) float64 {
	s := fontSize(b)
	if strings.TrimSpace(b.Text) == "" {
		return y + s*leading/2
	}
	for line := range strings.SplitSeq(b.Text, "\n") {
		y = l.placeLine(b, s, line, left, right, y)
	}
	return y
}

// placeLine lays out one line of the paragraph b at the given font size between the x positions left and right,
// starting at y. It wraps the line if necessary and returns the y position below it.
func (l *layout) placeLine(b Block, size float64, line string, left, right, y float64) float64 {
	f := faceOf(b.Fixed)
	first, x := len(l.words), left
	base := y + size
	next := func() {
		l.alignLine(b.Align, first, x, right)
		first, x, base = len(l.words), left, base+size*leading
	}
	stop := 0
	for i, piece := range strings.Split(line, "\t") {
		if i > 0 {
			x = b.advanceTab(&stop, f, size, piece, left, x, right)
		}
		for k, word := range strings.Split(piece, " ") {
			if k > 0 {
				x += f.width(" ", size)
			}
			if word == "" || len(l.words) >= maxWords {
				continue
			}
			width := f.width(word, size)
			if x+width > right+1 && len(l.words) > first {
				next()
			}
			l.words = append(l.words, Word{Text: word, X: x, Y: base, Width: width, Size: size, Fixed: b.Fixed, Ascent: ascent * size, Bottom: descent * size})
			x += width
		}
	}
	l.alignLine(b.Align, first, x, right)
	return base + size*(leading-1)
}

// advanceTab returns the x position at which text starts when it follows a tab character at position x. left and
// right are the paragraph's margins. The font f and size are used to measure text for a right-aligned tab stop.
// *next is the index of the paragraph's next unused tab stop; advanceTab moves it past the stop used.
func (b Block) advanceTab(next *int, f face, size float64, text string, left, x, right float64) float64 {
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
	return left + (math.Floor((x-left+2)/defaultTab)+1)*defaultTab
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
func (l *layout) paginate(width float64) []Page {
	const room = paperHeight - 2*margin
	var start, last float64
	starts := []float64{start}
	for _, at := range l.breaks {
		for at-start > room {
			if last <= start { // a row taller than a page is split anywhere
				last = start + room
			}
			start = last
			starts = append(starts, start)
		}
		last = at
	}
	pages := slices.Repeat([]Page{{width: width}}, len(starts))
	for _, w := range l.words {
		n, _ := slices.BinarySearch(starts[1:], w.Y)
		w.Y += margin - starts[n]
		pages[n].Words = append(pages[n].Words, w)
	}
	return pages
}
