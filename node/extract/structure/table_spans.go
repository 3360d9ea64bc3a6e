package structure

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file gives each column its path of headings.

// span is a heading of the columns [from, to).
type span struct {
	text      string
	from, to  int
	box       doc.Box // empty if the file states the heading
	isBounded bool    // rulings or the other headings of its line show its columns
}

// nameColumns sets the columns of p from its header.
func (p *piece) nameColumns(width int) {
	var levels [][]span
	var words line
	for _, r := range p.header {
		if p.frame == nil {
			levels = append(levels, statedSpans(r))
		}
		for _, l := range r.lines {
			words = append(words, l...)
		}
	}
	var extents []doc.Box
	if len(words) > 0 {
		extents = p.measureColumns()
	}
	lines := groupLines(words)
	for i, l := range lines {
		spans := p.frame.findSpans(l, extents)
		if i+1 < len(lines) {
			p.frame.followUnderlines(spans, extents, lines[i+1].base())
		}
		levels = append(levels, spans)
	}
	if len(levels) > 1 {
		levels = slices.DeleteFunc(levels, isNumbering)
	}
	for len(levels) > 1 && len(levels[0]) == 1 && levels[0][0].from == 0 && 4*levels[0][0].to > 3*width {
		levels = levels[1:] // a title
	}
	p.columns = make([]Column, width)
	below := make([]span, width)
	for i, spans := range slices.Backward(levels) {
		if p.frame != nil && i+1 < len(levels) {
			p.centreSpans(spans, below, extents)
		}
		widenWrappedSpans(spans, below)
		spreadSpans(spans, p.columns)
		for _, s := range spans {
			for k := s.from; k < min(s.to, width); k++ {
				c := &p.columns[k]
				if isWrapped := p.frame != nil && below[k].from == s.from && below[k].to == s.to; isWrapped {
					c.Headings[0] = s.text + " " + c.Headings[0]
				} else {
					c.Headings = slices.Insert(c.Headings, 0, s.text)
				}
				if below[k] = s; k < len(extents) && s.to-s.from == 1 {
					extents[k] = extents[k].Union(s.box)
				}
			}
		}
	}
}

func statedSpans(r Row) (spans []span) {
	for k, c := range r.Cells {
		if c.isFilled() && !c.isRepeated {
			spans = append(spans, span{text: c.Value(), from: k, to: k + max(1, c.Columns)})
		}
	}
	return spans
}

// spreadSpans widens spans over runs of columns whose lower headings repeat, if there is one span for each run. Only
// the upper headings distinguish such columns.
func spreadSpans(spans []span, columns []Column) {
	keys := make([]string, len(columns))
	for k, c := range columns {
		keys[k] = c.key()
	}
	for _, s := range spans {
		if s.from < len(keys) && keys[s.from] != "" && count(spans, func(o span) bool { return o.text == s.text }) > 1 {
			keys[s.from] = "" // s distinguishes no columns
		}
	}
	uses := map[[2]string]int{} // of the headings of neighbouring columns
	for k := 1; k < len(keys); k++ {
		if keys[k-1] != "" && keys[k] != "" {
			uses[[2]string(keys[k-1:])]++
		}
	}
	for from, to := 0, 1; from < len(keys); from, to = to, to+1 {
		for to < len(keys) && uses[[2]string(keys[to-1:])] > 1 && keys[to] != keys[from] {
			to++
		}
		if isAbove := func(s span) bool { return s.from < to && from < s.to }; count(spans, isAbove) == 1 {
			if s := &spans[slices.IndexFunc(spans, isAbove)]; !s.isBounded {
				s.from, s.to = min(s.from, from), max(s.to, to)
			}
		}
	}
}

// findSpans returns the headings in a printed line of the header. extents are those of the columns' values.
func (f *frame) findSpans(l line, extents []doc.Box) (spans []span) {
	s, y := f.sheet, centreY(l.box())
	walls := filter(s.down, func(v doc.Box) bool { return v[1] <= y && y < v[3] })
	isOpen := func(k int) bool { // the ruling between the columns k and k+1 does not reach the line
		isAtCut := func(v doc.Box) bool { return value.Abs(v[0]-f.cuts[k]) < s.ems(0.5) && v.Overlaps(f.box) }
		return f.isRuled && len(walls) > 0 && !slices.ContainsFunc(walls, isAtCut) && slices.ContainsFunc(s.down, isAtCut)
	}
	isBoundary := func(a, b *word) bool {
		k, gap := f.column(centreX(a.Box)), float64(b.Box[0]-a.Box[2])
		if k >= f.column(centreX(b.Box)) {
			return false
		}
		return gap > 2*a.size || gap > 0.55*a.size && !isOpen(k) || hasWallBetween(a, b, walls)
	}
	phrases := split(l, isBoundary)
	isSingle := func(p []*word) bool { return f.column(centreX(p[0].Box)) == f.column(centreX(p[len(p)-1].Box)) }
	if n := count(phrases, isSingle); !f.isRuled && n >= MinCells && 3*n >= 2*len(phrases) { // no line of upper headings
		var divided [][]*word
		for _, phrase := range phrases {
			divided = append(divided, f.divideCrowded(phrase, extents)...)
		}
		phrases = divided
	}
	for _, words := range phrases {
		phrase := line(words)
		slack := min(s.ems(1), (phrase.right()-phrase.left())/2)
		text := s.newCell([]line{phrase}, cellFormat{}).Value()
		from, to := f.column(phrase.left()+slack), f.column(phrase.right()-slack)+1
		spans = append(spans, span{text: text, from: from, to: to, box: phrase.box()})
	}
	for i := range spans {
		sp, first, end := &spans[i], 0, len(f.cuts)+1
		if i > 0 {
			first = spans[i-1].to
		}
		if i+1 < len(spans) {
			end = max(spans[i+1].from, spans[i+1].to-1)
		}
		sp.from = min(max(sp.from, first), sp.to-1)
		sp.to = max(min(sp.to, end), sp.from+1)
		for sp.from > first && isOpen(sp.from-1) {
			sp.from--
		}
		for sp.to < end && isOpen(sp.to-1) {
			sp.to++
		}
		sp.isBounded = sp.to-sp.from > 1 && isOpen(sp.from) && (sp.from == 0 || !isOpen(sp.from-1)) &&
			(sp.to > len(f.cuts) || !isOpen(sp.to-1))
	}
	return spans
}

// measureColumns returns the horizontal extent of the first values in each column of the inferred piece p, or else the
// column's borders.
func (p *piece) measureColumns() []doc.Box {
	f := p.frame
	extents, edges := make([]doc.Box, len(f.cuts)+1), slices.Concat(cuts{f.box[0]}, f.cuts, cuts{f.box[2]})
	for _, r := range filter(firstRows(p.body), Row.isDivided) {
		for _, w := range slices.Concat(r.lines...) {
			k := f.column(centreX(w.Box))
			extents[k] = extents[k].Union(w.Box)
		}
	}
	for k, b := range extents {
		if b.Empty() {
			extents[k] = doc.Box{edges[k], f.box[1], edges[k+1], f.box[3]}
		}
	}
	return extents
}

// divideCrowded returns the parts of phrase if each is aligned with the values of another column, and otherwise phrase.
// Only a space may separate the headings of narrow columns.
func (f *frame) divideCrowded(phrase []*word, extents []doc.Box) [][]*word {
	columnOf := func(w *word) int { return f.column(centreX(w.Box)) }
	parts := split(phrase, func(a, b *word) bool { return columnOf(a) != columnOf(b) })
	for _, part := range parts {
		if measureMisalignment(line(part).box(), extents[columnOf(part[0])]) > f.sheet.ems(0.5) {
			return [][]*word{phrase}
		}
	}
	return parts
}

// measureMisalignment returns the least horizontal distance between the same edges, or the centres, of a and b.
func measureMisalignment(a, b doc.Box) int {
	return min(value.Abs(a[0]-b[0]), value.Abs(a[2]-b[2]), value.Abs(centreX(a)-centreX(b)))
}

// followUnderlines extends each of spans that has a ruling of its own below it over the columns of that ruling. next is
// the baseline of the next line of headings.
func (f *frame) followUnderlines(spans []span, extents []doc.Box, next int) {
	for _, h := range f.sheet.across {
		isAbove := func(s span) bool { return centreY(s.box) < h[1] && h[0] < s.box[2] && s.box[0] < h[2] }
		isCovered := func(b doc.Box) bool { return h[0] <= centreX(b) && centreX(b) <= h[2] }
		if h[1] >= next || count(spans, isAbove) != 1 || isCovered(extents[0]) {
			continue
		}
		s, from, n := &spans[slices.IndexFunc(spans, isAbove)], slices.IndexFunc(extents, isCovered), count(extents, isCovered)
		isPlaced := 4*value.Abs(centreX(s.box)-centreX(h)) < h.W() || value.Abs(s.box[0]-h[0]) < f.sheet.ems(1)
		if n > 1 && !s.isBounded && isPlaced {
			s.from, s.to, s.isBounded = from, from+n, true
		}
	}
}

// centreSpans divides adjacent columns among spans, if each span is then centred above several columns. The first line
// of a wrapped heading is centred too, so a span must be out of line with the heading below it, or lower headings must
// repeat.
func (p *piece) centreSpans(spans, below []span, extents []doc.Box) {
	const maxUngrouped = 2 // last columns, such as a total
	if len(spans) > 0 && spans[0].from == 0 && spans[0].to == 1 {
		spans = spans[1:]
	}
	keys := map[string]bool{}
	isUpper := slices.ContainsFunc(spans, func(s span) bool {
		return s.from < len(below) && below[s.from].text != "" && measureMisalignment(s.box, below[s.from].box) > p.frame.sheet.ems(1)
	})
	if len(spans) == 0 || len(spans) == 1 && (!isUpper || !below[spans[0].from].isBounded) {
		return // a single heading is centred above some columns by chance, unless these form groups
	}
	for _, c := range p.columns {
		isUpper, keys[c.key()] = isUpper || keys[c.key()], c.key() != ""
	}
	if !isUpper || slices.ContainsFunc(spans, func(s span) bool { return s.isBounded }) {
		return
	}
	for end := len(extents); end >= max(1, len(extents)-maxUngrouped); end-- {
		centred, to, i := slices.Clone(spans), end, len(spans)-1
		for ; i >= 0 && to >= spans[i].to; i-- {
			offset := func(from int) int { return value.Abs((extents[from][0]+extents[to-1][2])/2 - centreX(spans[i].box)) }
			from := spans[i].from
			for from > 1 && offset(from-1) < offset(from) {
				from--
			}
			if to-from < 2 || offset(from) > p.frame.sheet.ems(1.5) {
				break
			}
			centred[i].from, centred[i].to, centred[i].isBounded, to = from, to, true, from
		}
		if i < 0 {
			copy(spans, centred)
			return
		}
	}
}

// widenWrappedSpans gives the upper lines of a heading of several columns the extent of its last line. below holds the
// nearest lower heading of each column.
func widenWrappedSpans(spans, below []span) {
	for i, s := range spans {
		if s.from >= len(below) || s.isBounded {
			continue
		}
		b := below[s.from]
		if b.isBounded && s.to <= b.to && count(spans, func(o span) bool { return o.from < b.to && b.from < o.to }) == 1 {
			spans[i].from, spans[i].to, spans[i].isBounded = b.from, b.to, true
		}
	}
}

// isNumbering reports whether spans are the numbers of the columns.
func isNumbering(spans []span) bool {
	texts := make([]string, len(spans))
	for i, s := range spans {
		texts[i] = s.text
	}
	return len(spans) > 0 && areColumnNumbers(texts, spans[0].from == 0)
}
