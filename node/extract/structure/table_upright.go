package structure

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// adoptUprightHeadings adds the vertical lines above the columns of p to its header, with the horizontal text beside
// them. It returns the rest of above, the text before p.
func (p *piece) adoptUprightHeadings(above []Row) []Row {
	f := p.frame
	lines := p.findUprightLines()
	if len(lines) == 0 {
		return above
	}
	box := line(slices.Concat(lines...)).box()
	upright := f.levelUprightLines(lines, p.measureColumns(), box[3])
	isAboveHeader := len(p.header) > 0 && box[3] < p.header[0].top()-f.sheet.ems(ascent)
	isEnclosed := slices.ContainsFunc(f.sheet.down, func(v doc.Box) bool { return v.Overlaps(box) && v.Overlaps(f.box) })
	switch {
	case !upright.isDivided() && (len(p.header) == 0 || isAboveHeader), isAboveHeader && p.isHeaderCertain && !isEnclosed:
		return above // the labels of a chart, or a note in the margin
	case isAboveHeader && !p.isHeaderCertain:
		p.header[0].Kind = RowData
		p.header, p.body = nil, slices.Concat(p.header, p.body)
	}
	header := append(slices.Clone(p.header), upright)
	for ; len(p.body) > 0 && p.body[0].bottom() <= box[3]; p.body = p.body[1:] {
		header = append(header, p.body[0])
	}
	for _, r := range slices.Backward(above) {
		if r.Page != f.page || r.lines == nil || r.top() < box[1] || r.top() > box[3]+f.sheet.ems(0.5) {
			break
		}
		r, _ = f.placeLines(r.lines)
		header, above = append(header, r), above[:len(above)-1]
	}
	slices.SortStableFunc(header, func(a, b Row) int { return a.top() - b.top() })
	p.header, p.isHeaderCertain = markHeader(header), true
	return above
}

// findUprightLines returns the vertical lines that end in the header of p, or just above p.
func (p *piece) findUprightLines() []line {
	f := p.frame
	first := slices.IndexFunc(p.body, func(r Row) bool { return 2*r.countFilled() > len(r.Cells) })
	if len(p.body) == 0 || len(f.sheet.vertical) == 0 {
		return nil
	}
	if first < 0 || first > maxGroupDepth {
		first = 0
	}
	margin := f.sheet.ems(0.5)
	if f.isRuled {
		margin = f.sheet.ems(2)
	}
	lines := filter(f.sheet.vertical, func(l line) bool {
		b := l.box()
		return b[2] > f.box[0] && b[0] < f.box[2]+margin && b[3] < p.body[first].top()
	})
	near := filter(lines, func(l line) bool { return l.box()[3] > p.firstRow().top()-f.sheet.ems(4) })
	if len(near) == 0 {
		return nil
	}
	top := line(slices.Concat(near...)).box()[1]
	return filter(lines, func(l line) bool { return centreY(l.box()) > top }) // a short heading may be centred
}

// levelUprightLines returns a row on the given baseline that has each of lines in the column below it.
func (f *frame) levelUprightLines(lines []line, extents []doc.Box, base int) Row {
	slices.SortStableFunc(lines, func(a, b line) int { return centreX(a.box()) - centreX(b.box()) })
	if slices.ContainsFunc(lines, func(l line) bool { return l[0].Order > 0 && l[0].Box[1] < l[len(l)-1].Box[1] }) {
		slices.Reverse(lines) // text that runs downwards wraps to the left
	}
	cells := make(row, len(extents))
	for _, l := range lines {
		x := centreX(l.box())
		k := f.column(x)
		if !f.isRuled && k+1 < len(extents) && value.Abs(extents[k+1][0]-x) < x-extents[k][2] {
			k++
		}
		if x = centreX(extents[k]); cells[k] == nil {
			cells[k] = []line{nil}
		}
		for _, w := range l {
			level := *w
			level.size, level.base, level.Box = f.sheet.em, base, doc.Box{x, base - f.sheet.ems(ascent), x + 1, base}
			cells[k][0] = append(cells[k][0], &level)
		}
	}
	return f.newRow(cells)
}
