package flow

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"unicode/utf8"
)

// The paper, in points.
const (
	paperWidth  = 595.28
	paperHeight = 841.89
	margin      = 45
	textSize    = 10
	leading     = 1.25 // of the size, from line to line
	gutter      = 6    // between columns
	defaultTab  = 36
	mostWords   = 200_000
	stretch     = 1.6 // times as wide as it needs to be is a table at most: a narrow one stays narrow
)

// Measures of letters, as shares of their size.
const (
	meanWidth = 0.55
	ascent    = 0.75
	descent   = 0.22
)

// Page is a page with its words, in points from its upper left corner.
type Page struct{ Words []Word }

// Word is one word where it stands.
type Word struct {
	Text           string
	X, Y           float64 // of the left end of its baseline
	Width, Size    float64
	Fixed          bool
	Ascent, Bottom float64 // above and below the baseline
}

// Pages lays blocks out.
func Pages(blocks []Block) ([]Page, error) {
	l := &layout{}
	l.blocks(blocks, margin, paperWidth-margin, 0, 0)
	if l.exceeded != nil {
		return nil, l.exceeded
	}
	if len(l.words) >= mostWords {
		return nil, ErrLarge
	}
	return l.cut(), nil
}

// layout is an endless sheet that is cut into pages in the end.
type layout struct {
	words  []Word
	breaks []float64 // heights at which no line is cut through

	exceeded *LimitError
}

// blocks puts blocks between from and to, from the height y on, and gives where they end.
func (l *layout) blocks(blocks []Block, from, to, y float64, depth int) float64 {
	for _, b := range blocks {
		switch {
		case len(l.words) >= mostWords || l.exceeded != nil:
			return y
		case b.exceeded != nil:
			l.exceeded = b.exceeded
		case len(b.Rows) > 0 && depth >= maxDepth:
			l.exceeded = errNesting
		case len(b.Rows) > 0:
			y = l.table(b, from, to, y, depth)
		default:
			y = l.paragraph(b, from, to, y)
		}
		if depth == 0 {
			l.breaks = append(l.breaks, y)
		}
	}
	return y
}

func (l *layout) table(t Block, from, to, y float64, depth int) float64 {
	widths := columns(t, to-from)
	for _, row := range t.Rows {
		bottom, x, col := y+textSize*leading/2, from, 0
		for _, c := range row {
			end := col + c.span(col)
			wide := sum(widths[col:end])
			col = end
			bottom = max(bottom, l.blocks(c.Blocks, x, max(x+wide-gutter, x+10), y, depth+1))
			x += wide
		}
		y = bottom + 2
		if depth == 0 {
			l.breaks = append(l.breaks, y)
		}
	}
	return y
}

// mostSpanned is the column up to which cells may span: a file can claim any number.
const mostSpanned = 1000

// span gives how many columns a cell takes that begins in col.
func (c Cell) span(col int) int { return max(1, min(c.Span, mostSpanned-col)) }

// columns gives the widths of a table's columns: those that it has, or as much as each
// needs for its longest text.
func columns(t Block, room float64) []float64 {
	var need []float64
	for _, row := range t.Rows {
		col := 0
		for _, c := range row {
			span := c.span(col)
			need = append(need, make([]float64, max(0, col+span-len(need)))...)
			if span == 1 {
				need[col] = max(need[col], wants(c.Blocks))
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
		scale = min(scale, stretch)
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

// wants gives how wide blocks would like to be, in points; long texts can be broken.
func wants(blocks []Block) (wide float64) {
	const least, most = 12, 220
	for _, b := range blocks {
		for line := range strings.SplitSeq(b.Text, "\n") {
			wide = max(wide, float64(utf8.RuneCountInString(line))*size(b)*meanWidth)
		}
		if len(b.Rows) > 0 {
			wide = max(wide, sum(columns(Block{Rows: b.Rows}, math.Inf(1)))/stretch)
		}
	}
	return min(max(wide, least), most) + gutter
}

func size(b Block) float64 { return min(max(cmp.Or(b.Size, textSize), 6), 28) }

// paragraph sets the lines of a paragraph.
func (l *layout) paragraph(b Block, from, to, y float64) float64 {
	s := size(b)
	if strings.TrimSpace(b.Text) == "" {
		return y + s*leading/2
	}
	for line := range strings.SplitSeq(b.Text, "\n") {
		y = l.line(b, s, line, from, to, y)
	}
	return y
}

// line sets one line, or several when it is too long.
func (l *layout) line(b Block, s float64, line string, from, to, y float64) float64 {
	f := faceOf(b.Fixed)
	first, x := len(l.words), from
	base := y + s
	next := func() {
		l.align(b.Align, first, x, to)
		first, x, base = len(l.words), from, base+s*leading
	}
	stop := 0
	for i, piece := range strings.Split(line, "\t") {
		if i > 0 {
			x = b.tab(&stop, f, s, piece, from, x, to)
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
	l.align(b.Align, first, x, to)
	return base + s*(leading-1)
}

// tab gives where the text behind a tab begins.
func (b Block) tab(next *int, f face, s float64, text string, from, x, to float64) float64 {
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

// align moves the line that begins with word first and ends at x.
func (l *layout) align(a Align, first int, x, to float64) {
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

// cut makes pages of the endless sheet.
func (l *layout) cut() []Page {
	const room = paperHeight - 2*margin
	var start, last float64
	starts := []float64{start}
	for _, at := range l.breaks {
		for at-start > room {
			if last <= start { // a row as long as a page is cut anywhere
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
