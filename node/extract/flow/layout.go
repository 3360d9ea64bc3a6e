package flow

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
type Page struct{ Words []Word }

// Word is a word and its position on the page.
type Word struct {
	Text           string
	X, Y           float64 // left end of the baseline
	Width, Size    float64
	Fixed          bool
	Ascent, Bottom float64 // above and below the baseline
}

// Pages lays out blocks on A4 pages. It returns an error that matches ErrLarge if the blocks exceed a limit.
func Pages(blocks []Block) ([]Page, error) {
	l := &layout{}
	l.placeBlocks(blocks, margin, paperWidth-margin, 0, 0)
	if l.exceeded != nil {
		return nil, l.exceeded
	}
	if len(l.words) >= maxWords {
		return nil, ErrLarge
	}
	return l.paginate(), nil
}

// layout places words on one continuous page, which is split into pages at the end.
type layout struct {
	words  []Word
	breaks []float64 // y positions where a page break cuts no line

	exceeded *LimitError
}

// placeBlocks lays out blocks between the x positions from and to, starting at y, and returns the y position below
// them.
func (l *layout) placeBlocks(placeBlocks []Block, from, to, y float64, depth int) float64 {
	for _, b := range placeBlocks {
		switch {
		case len(l.words) >= maxWords || l.exceeded != nil:
			return y
		case b.exceeded != nil:
			l.exceeded = b.exceeded
		case len(b.Rows) > 0 && depth >= maxDepth:
			l.exceeded = errNesting
		case len(b.Rows) > 0:
			y = l.placeTable(b, from, to, y, depth)
		default:
			y = l.placeParagraph(b, from, to, y)
		}
		if depth == 0 {
			l.breaks = append(l.breaks, y)
		}
	}
	return y
}

// placeTable lays out table t like placeBlocks and returns the y position below it.
func (l *layout) placeTable(t Block, from, to, y float64, depth int) float64 {
	widths := fitColumns(t, to-from)
	for _, row := range t.Rows {
		bottom, x, col := y+textSize*leading/2, from, 0
		for _, c := range row {
			end := col + c.columnSpan(col)
			wide := sum(widths[col:end])
			col = end
			bottom = max(bottom, l.placeBlocks(c.Blocks, x, max(x+wide-gutter, x+10), y, depth+1))
			x += wide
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

// fitColumns returns the column widths of table t, scaled to the available width room. It uses the declared
// widths, or else each column's longest text.
func fitColumns(t Block, room float64) []float64 {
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
	scale := room / total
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
func preferredWidth(blocks []Block) (wide float64) {
	const least, most = 12, 220
	for _, b := range blocks {
		for line := range strings.SplitSeq(b.Text, "\n") {
			wide = max(wide, float64(utf8.RuneCountInString(line))*fontSize(b)*meanWidth)
		}
		if len(b.Rows) > 0 {
			wide = max(wide, sum(fitColumns(Block{Rows: b.Rows}, math.Inf(1)))/maxTableStretch)
		}
	}
	return min(max(wide, least), most) + gutter
}

// fontSize returns the font size of b in points, clamped to 6..28.
func fontSize(b Block) float64 { return min(max(cmp.Or(b.Size, textSize), 6), 28) }

// placeParagraph lays out paragraph b and returns the y position below it.
func (l *layout) placeParagraph(b Block, from, to, y float64) float64 {
	s := fontSize(b)
	if strings.TrimSpace(b.Text) == "" {
		return y + s*leading/2
	}
	for line := range strings.SplitSeq(b.Text, "\n") {
		y = l.placeLine(b, s, line, from, to, y)
	}
	return y
}

// placeLine lays out one line of b at font size s, wrapping it if necessary, and returns the y position below it.
func (l *layout) placeLine(b Block, s float64, placeLine string, from, to, y float64) float64 {
	f := faceOf(b.Fixed)
	first, x := len(l.words), from
	base := y + s
	next := func() {
		l.alignLine(b.Align, first, x, to)
		first, x, base = len(l.words), from, base+s*leading
	}
	stop := 0
	for i, piece := range strings.Split(placeLine, "\t") {
		if i > 0 {
			x = b.advanceTab(&stop, f, s, piece, from, x, to)
		}
		for k, word := range strings.Split(piece, " ") {
			if k > 0 {
				x += f.width(" ", s)
			}
			if word == "" {
				continue
			}
			wide := f.width(word, s)
			if x+wide > to+1 && len(l.words) > first {
				next()
			}
			l.words = append(l.words, Word{Text: word, X: x, Y: base, Width: wide, Size: s, Fixed: b.Fixed, Ascent: ascent * s, Bottom: descent * s})
			x += wide
		}
	}
	l.alignLine(b.Align, first, x, to)
	return base + s*(leading-1)
}

// advanceTab returns the x position of the text after a tab. *next is the index of the next unused tab stop and is
// advanced.
func (b Block) advanceTab(next *int, f face, s float64, text string, from, x, to float64) float64 {
	for ; *next < len(b.Stops); *next++ {
		stop := b.Stops[*next]
		at := min(from+stop.At, to)
		if stop.Right {
			at -= f.width(text, s)
		}
		if at > x {
			*next++
			return at
		}
	}
	return from + (math.Floor((x-from+2)/defaultTab)+1)*defaultTab
}

// alignLine applies alignment a to the line that starts with word first and ends at x. to is the right margin.
func (l *layout) alignLine(a Align, first int, x, to float64) {
	move := max(to-x, 0)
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
	pages := make([]Page, len(starts))
	for _, w := range l.words {
		n, _ := slices.BinarySearch(starts[1:], w.Y)
		w.Y += margin - starts[n]
		pages[n].Words = append(pages[n].Words, w)
	}
	return pages
}
