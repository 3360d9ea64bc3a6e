package structure

import (
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Running text in columns is read column by column. Other text that stands side by side, such as labels and their values,
// is read row by row.

const (
	minGutter     = 0.8 // in font sizes
	minProseWidth = 8   // of a line, in font sizes
	minProseLines = 3
	maxNesting    = 6 // of columns
)

// item is a table, or a run of words without a wide gap.
type item struct {
	box   doc.Box
	words line
	table *grid // nil for a run of words
}

func (it item) isTable() bool { return it.table != nil }

// band holds the items between two horizontal gaps, from left to right.
type band struct {
	items       []item
	top, bottom int
}

// gutter is a vertical gap in the bands [from, to).
type gutter struct{ left, right, from, to int }

// divideColumns divides items into regions that are each a single column, in reading order.
func (s *sheet) divideColumns(items []item, depth int) (regions [][]item) {
	bands := groupBands(items)
	var rejected []gutter
	done := 0
	for i := 0; i < len(bands) && depth < maxNesting; i++ {
		rejected = slices.DeleteFunc(rejected, func(g gutter) bool { return g.to <= i })
		for _, g := range s.findGaps(bands[i]) {
			if slices.ContainsFunc(rejected, func(r gutter) bool { return r.left < g.right && g.left < r.right }) {
				continue
			}
			g.from, g.to = i, i+1
			g = s.extendGutter(g, bands, done)
			g = s.endAboveTable(g, bands, i)
			left, right := g.divide(bands[g.from:g.to])
			if !s.areColumns(left, right, s.hasWall(g, bands)) {
				rejected = append(rejected, g)
				continue
			}
			regions = append(regions, itemsOf(bands[done:g.from]))
			regions = append(append(regions, s.divideColumns(left, depth+1)...), s.divideColumns(right, depth+1)...)
			done, i = g.to, g.to-1
			break
		}
	}
	return append(regions, itemsOf(bands[done:]))
}

func groupBands(items []item) (bands []band) {
	slices.SortStableFunc(items, func(a, b item) int { return a.box[1] - b.box[1] })
	for _, it := range items {
		if len(bands) == 0 || it.box[1] >= bands[len(bands)-1].bottom {
			bands = append(bands, band{top: it.box[1], bottom: it.box[3]})
		}
		b := &bands[len(bands)-1]
		b.items, b.bottom = append(b.items, it), max(b.bottom, it.box[3])
	}
	for _, b := range bands {
		slices.SortStableFunc(b.items, func(a, b item) int { return a.box[0] - b.box[0] })
	}
	return bands
}

func itemsOf(bands []band) (items []item) {
	for _, b := range bands {
		items = append(items, b.items...)
	}
	return items
}

// findGaps returns the vertical gaps of b that have a long line on one side. A band of one such line has a gap on its right,
// because the lines of two columns need not be level.
func (s *sheet) findGaps(b band) (gaps []gutter) {
	isLong := func(it item) bool { return it.box.W() >= s.ems(minProseWidth) }
	last := b.items[0]
	for _, it := range b.items[1:] {
		if it.box[0]-last.box[2] >= s.ems(minGutter) && (isLong(last) || isLong(it)) {
			gaps = append(gaps, gutter{left: last.box[2], right: it.box[0]})
		}
		if it.box[2] > last.box[2] {
			last = it
		}
	}
	if len(gaps) == 0 && isLong(last) && last.box[2]+s.ems(minProseWidth) < s.page.Width {
		gaps = append(gaps, gutter{left: last.box[2], right: last.box[2] + s.ems(4)})
	}
	return gaps
}

// narrow returns the widest part of g that b leaves free.
func (g gutter) narrow(b band) gutter {
	best, left := g, g.left
	best.right = best.left
	for _, it := range append(slices.Clip(b.items), item{box: doc.Box{g.right, 0, g.right, 0}}) {
		if right := min(it.box[0], g.right); right-left > best.right-best.left {
			best.left, best.right = left, right
		}
		left = max(left, it.box[2])
	}
	return best
}

// divide returns the items of bands on each side of g.
func (g gutter) divide(bands []band) (left, right []item) {
	for _, it := range itemsOf(bands) {
		if it.box[0] < g.right {
			left = append(left, it)
		} else {
			right = append(right, it)
		}
	}
	return left, right
}

// extendGutter extends g downwards, and upwards as far as the band with the index limit.
func (s *sheet) extendGutter(g gutter, bands []band, limit int) gutter {
	for ; g.to < len(bands); g.to++ {
		narrowed := g.narrow(bands[g.to])
		if narrowed.right-narrowed.left < s.ems(minGutter) || !s.continuesColumns(narrowed, bands, g.to) {
			break
		}
		g = narrowed
	}
	for ; g.from > limit; g.from-- {
		narrowed := g.narrow(bands[g.from-1])
		if narrowed.right-narrowed.left < s.ems(minGutter) || !s.continuesColumns(narrowed, bands, g.from) {
			break
		}
		g = narrowed
	}
	return g
}

// endAboveTable ends g above its first table, if g was found between labels and their values in the earlier band i. A
// table further down does not make columns of them.
func (s *sheet) endAboveTable(g gutter, bands []band, i int) gutter {
	at := g.from + slices.IndexFunc(bands[g.from:g.to], func(b band) bool { return slices.ContainsFunc(b.items, item.isTable) })
	if at <= i {
		return g
	}
	left, right := g.divide(bands[g.from:at])
	labels := textLines(left)
	if len(labels) > 1 && s.countProse(left) == 0 && countLevel(labels, textLines(right), 0.25) == len(labels) {
		g.to = at
	}
	return g
}

// continuesColumns reports whether the columns beside g continue across the gap above bands[i].
func (s *sheet) continuesColumns(g gutter, bands []band, i int) bool {
	const reach = 8 // bands that are compared on each side of the gap
	above, below := bands[i-1], bands[i]
	gap := below.top - above.bottom
	switch {
	case gap > s.ems(1) && (s.isInMargin(above.bottom) || s.isInMargin(below.top)):
		return false
	case gap <= s.ems(2):
		return true
	}
	_, upperRight := g.divide(bands[max(0, i-reach):i])
	lowerLeft, lowerRight := g.divide(bands[i:min(len(bands), i+reach)])
	if s.body.font == 0 {
		return gap <= s.ems(3) || s.countProse(lowerLeft) >= minProseLines && s.countProse(lowerRight) >= minProseLines
	}
	upperRight = filter(upperRight, func(it item) bool { return !s.isInMargin(it.box[3]) })
	return len(upperRight) == 0 || len(lowerLeft) == 0 || medianOrder(lowerLeft[:1]) < medianOrder(upperRight[len(upperRight)-1:])
}

// isInMargin reports whether y is where a page has its running header or footer.
func (s *sheet) isInMargin(y int) bool {
	return s.page.Height > s.ems(25) && (100*y < 9*s.page.Height || 100*y > 91*s.page.Height)
}

// medianOrder returns the middle position of items in the drawing order.
func medianOrder(items []item) int {
	var orders []int
	for _, it := range items {
		orders = append(orders, it.words[0].Order)
	}
	return median(orders)
}

// textLines returns the lines of the items that are not tables.
func textLines(items []item) []line {
	var words []*word
	for _, it := range items {
		if it.table == nil {
			words = append(words, it.words...)
		}
	}
	return groupLines(words)
}

// isProse reports whether each part of l between wide gaps is long enough for a line of running text, and mostly words.
func (s *sheet) isProse(l line) bool {
	return !slices.ContainsFunc(l.parts(2*s.em), func(p line) bool {
		return p.right()-p.left() < s.ems(minProseWidth) || 2*count(p, func(w *word) bool { return value.HasLetters(w.Text, 1) }) <= len(p)
	})
}

func (s *sheet) countProse(items []item) int { return count(textLines(items), s.isProse) }

// hasWall reports whether a vertical ruling runs through most of g.
func (s *sheet) hasWall(g gutter, bands []band) bool {
	top, bottom := bands[g.from].top, bands[g.to-1].bottom
	return slices.ContainsFunc(s.down, func(v doc.Box) bool {
		return g.left <= v[0] && v[0] <= g.right && 3*(min(v[3], bottom)-max(v[1], top)) > 2*(bottom-top)
	})
}

// areColumns reports whether left and right are read one after the other.
func (s *sheet) areColumns(left, right []item, hasWall bool) bool {
	if len(left) == 0 || len(right) == 0 {
		return false
	}
	sides := [2][]line{textLines(left), textLines(right)}
	var isText [2]bool
	for i, lines := range sides {
		prose := count(lines, s.isProse)
		isText[i] = prose >= minProseLines && 2*prose >= len(lines)
	}
	switch {
	case !slices.ContainsFunc(left, func(it item) bool { return len(it.words) > 1 || !isMarker(it.words[0].Text) }):
		return false
	case areLabelsAndValues(sides[0], sides[1]):
		return false
	case hasWall && len(sides[0]) >= minProseLines && len(sides[1]) >= minProseLines:
		return true
	case slices.ContainsFunc(left, item.isTable) || slices.ContainsFunc(right, item.isTable):
		return true
	case isText[0] && isText[1]:
		return !isDrawnByRow(left, right) || isWrapped(sides[0]) && isWrapped(sides[1])
	case s.body.font != 0 && s.isSection(sides[0]) && s.isSection(sides[1]) && !isDrawnByRow(left, right):
		return true
	case !isText[0] && !isText[1]:
		return false
	}
	// Labels, values and page numbers are level with the text that they belong to.
	text, other := sides[0], sides[1]
	if isText[1] {
		text, other = other, text
	}
	return !isDrawnByRow(left, right) && (5*countLevel(other, text, 0.25) < 4*len(other) || isWrapped(text) && len(text) > 2*len(other) && s.body.font != 0)
}

// areLabelsAndValues reports whether most lines of right are the values of a line of left, as figures or after a colon.
func areLabelsAndValues(left, right []line) bool {
	labels := filter(left, func(l line) bool { return isLabelEnd(l[len(l)-1]) })
	return len(right) > 0 && 2*max(countLevel(filter(right, line.isFigure), left, 0.6), countLevel(right, labels, 0.6)) >= len(right)
}

// isSection reports whether lines are a title with a text below it, such as a customer's address.
func (s *sheet) isSection(lines []line) bool {
	if len(lines) < 2 {
		return false
	}
	title := lines[0].style()
	return !lines[0].isFigure() && 2*count(lines, line.isFigure) < len(lines) && slices.ContainsFunc(lines[1:min(3, len(lines))], func(l line) bool {
		st := l.style()
		return title.isBold && !st.isBold || title.size != st.size
	})
}

// isDrawnByRow reports whether the file alternates between left and right, which hold items from top to bottom.
func isDrawnByRow(left, right []item) bool {
	type drawn struct{ order, side int }
	var all []drawn
	for side, items := range [][]item{left, right} {
		for _, it := range items {
			if order := it.words[0].Order; order > 0 {
				all = append(all, drawn{order, side})
			}
		}
	}
	slices.SortFunc(all, func(a, b drawn) int { return a.order - b.order })
	changes := len(split(all, func(a, b drawn) bool { return a.side != b.side })) - 1
	return changes > 2 && 2*changes > min(len(left), len(right))
}

// isWrapped reports whether most of lines fill their column, as those of a paragraph do.
func isWrapped(lines []line) bool {
	left, right := math.MaxInt, math.MinInt
	for _, l := range lines {
		left, right = min(left, l.left()), max(right, l.right())
	}
	return 5*count(lines, func(l line) bool { return 5*(l.right()-l.left()) >= 4*(right-left) }) >= 3*len(lines)
}

// countLevel returns how many of lines have the baseline of one of others. Both are sorted from top to bottom. sizes is
// the tolerance in font sizes.
func countLevel(lines, others []line, sizes float64) int {
	return count(lines, func(l line) bool {
		tolerance := max(1, int(sizes*l[0].size))
		at, _ := slices.BinarySearchFunc(others, l.base()-tolerance, func(o line, y int) int { return o.base() - y })
		return at < len(others) && others[at].base() <= l.base()+tolerance
	})
}

// arrangeRegion returns the blocks of a single column.
func (s *sheet) arrangeRegion(items []item) (blocks []Block) {
	tables := filter(items, item.isTable)
	slices.SortStableFunc(tables, func(a, b item) int { return a.box[1] - b.box[1] })
	lines := textLines(items)
	for _, t := range tables {
		n := 0
		for n < len(lines) && lines[n].base() < centreY(t.box) {
			n++
		}
		blocks, lines = append(append(blocks, s.arrangeLines(lines[:n])...), s.tableBlock(t.table)), lines[n:]
	}
	return append(blocks, s.arrangeLines(lines)...)
}

// arrangeLines returns the paragraphs of lines, and the tables that their alignment shows.
func (s *sheet) arrangeLines(lines []line) (blocks []Block) {
	done := 0
	for i := 0; i < len(lines); {
		n := s.countAlignedLines(lines[i:])
		if g := s.newAlignedTable(lines[i : i+n]); g != nil {
			text := lines[done:i]
			if len(text) > 0 && s.addHeadings(g, lines[i-1]) {
				text = text[:len(text)-1]
			}
			blocks, done = append(append(blocks, s.arrangeText(text)...), s.tableBlock(g)), i+n
		}
		i += max(1, n)
	}
	return append(blocks, s.arrangeText(lines[done:])...)
}
