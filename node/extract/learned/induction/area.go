package induction

import (
	"fmt"
	"slices"
)

// This file divides the text of a document into areas between its fixed text and its values.

// areaKind is the position of an area relative to the borders that name it.
type areaKind rune

const (
	areaBetween areaKind = 'b' // the lines between two lines of a page
	areaAfter   areaKind = 'r' // the text to the right of a border, with the lines into which it wraps
	areaBefore  areaKind = 'l' // the text to the left of a border
)

// border is the digest of a phrase or of a field's name. It is too short to identify a text outside its document.
type border uint32

// pageEdge is the border at the top and at the bottom of a page.
const pageEdge border = 0

func borderOf(key hash) border { return max(1, border(key.with(0)>>8)) }

func fieldBorder(name string) border { return borderOf(hashOf(name).with(1)) }

// areaName identifies an area by its borders. It depends on no example, so it outlasts all of them.
type areaName struct {
	kind     areaKind
	from, to border // an area within a line has only from
	ordinal  int    // among the areas of the document that have these borders
}

const areaFormat = "%c-%x-%x-%d"

func (n areaName) String() string { return fmt.Sprintf(areaFormat, n.kind, n.from, n.to, n.ordinal) }

func parseAreaName(id string) (n areaName, ok bool) {
	_, err := fmt.Sscanf(id, areaFormat, &n.kind, &n.from, &n.to, &n.ordinal)
	return n, err == nil && n.String() == id && n.ordinal >= 0
}

// area is the extent of an areaName in one document.
type area struct {
	areaName
	page int
	// upper and lower are the lines around an areaBetween. They are nil at the page's edge.
	upper, lower *line
	// left and right are the tokens around an area within a line. They are nil at the line's end.
	left, right *token
	runs        [][]*token // the text, by line
}

func (a *area) contains(t *token) bool {
	return slices.ContainsFunc(a.runs, func(run []*token) bool { return run[0].index <= t.index && t.index <= last(run).index })
}

// segment is a phrase, or a cell with a value.
type segment struct {
	tokens            []*token
	name              border
	isBorder, isValue bool
}

// areaMap finds the areas of one document.
type areaMap struct {
	page     *page
	segments map[*line][]segment // from left to right
	values   map[*cell]border    // the field of each cell with a value
	inBlock  map[border]bool     // the fields whose text is followed by further lines, as a name in an address is
	lastRows map[int]int         // the last line of each table whose rows the type asks for, by its number
	found    map[areaName][]*area
}

// fieldText is the printed text of a field's value, or a row of its table.
type fieldText struct {
	field  string
	tokens []*token
	isRow  bool
}

func newAreaMap(p *page, phrases []*phrase, values []fieldText, isBorder func(*phrase) bool) *areaMap {
	m := &areaMap{
		page: p, segments: map[*line][]segment{}, values: map[*cell]border{}, lastRows: map[int]int{},
		inBlock: map[border]bool{}, found: map[areaName][]*area{},
	}
	for _, v := range values {
		name := fieldBorder(v.field)
		if n := len(v.tokens); n > 0 && !v.isRow && v.tokens[0].isWord() {
			c := v.tokens[n-1].cell
			m.inBlock[name] = c.below != nil && c.below.continues(c)
		}
		for _, t := range v.tokens {
			if c := t.cell; m.values[c] == 0 {
				m.values[c] = name
				m.segments[c.line] = append(m.segments[c.line], segment{c.tokens, name, true, true})
			}
			if i := t.line().index; v.isRow && t.cell.Table > 0 {
				m.lastRows[t.cell.Table] = max(m.lastRows[t.cell.Table], i)
			}
		}
	}
	for _, p := range filter(phrases, func(p *phrase) bool { return p.key != 0 && m.values[p.cell()] == 0 }) {
		m.segments[p.line()] = append(m.segments[p.line()], segment{p.tokens, borderOf(p.key), isBorder(p), false})
	}
	for _, segments := range m.segments {
		slices.SortFunc(segments, func(a, b segment) int { return a.tokens[0].index - b.tokens[0].index })
	}
	return m
}

func (m *areaMap) bordersIn(l *line) []segment {
	return filter(m.segments[l], func(s segment) bool { return s.isBorder })
}

func (m *areaMap) prints(l *line, name border) bool {
	return slices.ContainsFunc(m.segments[l], func(s segment) bool { return s.name == name })
}

// find returns the named area, or nil. It looks for the borders themselves, whether or not they are still fixed text.
func (m *areaMap) find(name areaName) *area {
	if all := m.findAll(name.kind, name.from, name.to); name.ordinal < len(all) {
		return all[name.ordinal]
	}
	return nil
}

// findAll returns the areas with the given borders, in the order of the document.
func (m *areaMap) findAll(kind areaKind, from, to border) []*area {
	name := areaName{kind: kind, from: from, to: to}
	all, ok := m.found[name]
	if ok {
		return all
	}
	switch {
	case kind == areaBetween && (from != pageEdge || to != pageEdge):
		all = m.findBetween(from, to)
	case to == 0 && (kind == areaAfter || kind == areaBefore):
		for _, l := range m.page.lines {
			for _, s := range filter(m.segments[l], func(s segment) bool { return s.name == from }) {
				all = append(all, m.findBeside(s, kind))
			}
		}
	}
	for i, a := range all {
		a.areaName = areaName{kind, from, to, i}
	}
	m.found[name] = all
	return all
}

func (m *areaMap) findBetween(from, to border) (all []*area) {
	var open *area
	for i, l := range m.page.lines {
		if from == pageEdge && (i == 0 || m.page.lines[i-1].page != l.page) {
			open = &area{page: l.page}
		}
		if open != nil && m.prints(l, to) {
			open.lower = l
			all, open = append(all, open), nil
		}
		if m.prints(l, from) {
			open = &area{page: l.page, upper: l}
		} else if open != nil {
			open.runs = append(open.runs, l.tokens)
		}
		if i+1 == len(m.page.lines) || m.page.lines[i+1].page != l.page {
			if open != nil && to == pageEdge {
				all = append(all, open)
			}
			open = nil
		}
	}
	return all
}

// findBeside returns the area on one side of s. The area ends at the next border, and before the next entry's label.
func (m *areaMap) findBeside(s segment, side areaKind) *area {
	l := s.tokens[0].line()
	a, start, end := &area{page: l.page}, l.tokens[0].index, last(l.tokens).index+1
	if side == areaAfter {
		a.left = last(s.tokens)
		start = a.left.index + 1
	} else {
		a.right = s.tokens[0]
		end = a.right.index
	}
	for _, o := range m.segments[l] {
		switch first, final := o.tokens[0], last(o.tokens); {
		case first.index < start || first.index >= end:
		case side == areaAfter && (o.isBorder || final.endsLabel() && first.cell != m.page.tokens[start].cell):
			a.right, end = first, first.index
		case side == areaBefore && o.isBorder:
			a.left, start = final, final.index+1
		}
	}
	if start < end {
		a.runs = [][]*token{m.page.tokens[start:end]}
	}
	for side == areaAfter && len(a.runs) > 0 && m.wrapsInto(last(a.runs)[0]) {
		a.runs = append(a.runs, last(a.runs)[0].cell.below.tokens)
	}
	return a
}

// wrapsInto reports whether the entry that begins with t continues, indented, in the next line.
func (m *areaMap) wrapsInto(t *token) bool {
	next := t.cell.below
	return next != nil && next.index == 0 && next.line.isCloseTo(t.line()) &&
		max(next.left-t.left, t.left-next.left) < next.line.height &&
		!slices.ContainsFunc(m.bordersIn(next.line), func(s segment) bool { return s.tokens[0].cell == next })
}

// areaAt returns the smallest area that contains t, or nil if t is a border.
func (m *areaMap) areaAt(t *token) *area {
	const maxSearches = 1000 // bounds the time for a long document that has changed everywhere
	find := func(kind areaKind, from, to border) *area {
		if _, isKnown := m.found[areaName{kind: kind, from: from, to: to}]; !isKnown && len(m.found) >= maxSearches {
			return nil
		}
		all := m.findAll(kind, from, to)
		if i := slices.IndexFunc(all, func(a *area) bool { return a.contains(t) }); i >= 0 {
			return all[i]
		}
		return nil
	}
	own, upper, lower := m.bordersIn(t.line()), m.nextBorders(t.line(), -1), m.nextBorders(t.line(), 1)
	for _, s := range slices.Concat(own, upper) {
		if a := find(areaAfter, s.name, 0); a != nil {
			return a
		}
	}
	if len(own) > 0 {
		return find(areaBefore, own[0].name, 0)
	}
	nameOf := func(borders []segment) border {
		if len(borders) == 0 {
			return pageEdge
		}
		return borders[0].name
	}
	return find(areaBetween, nameOf(upper), nameOf(lower))
}

// nextBorders returns those of the nearest line with borders on the page of l: below l if direction is 1, and above it
// if that is -1.
func (m *areaMap) nextBorders(l *line, direction int) []segment {
	for i := l.index + direction; i >= 0 && i < len(m.page.lines) && m.page.lines[i].page == l.page; i += direction {
		if borders := m.bordersIn(m.page.lines[i]); len(borders) > 0 {
			return borders
		}
	}
	return nil
}

// isTight reports whether a is a plausible area. Its borders may have moved apart, so it must hold no value, little
// text that has become fixed since it was named, and not most of a page, unless that is a table.
func (m *areaMap) isTight(a *area) bool {
	const maxFixedLines, maxLinesOfFullPage = 3, 15
	fixed, text := 0, 0
	for _, run := range a.runs {
		l := run[0].line()
		borders := filter(m.bordersIn(l), func(s segment) bool { return a.contains(s.tokens[0]) })
		if slices.ContainsFunc(borders, func(s segment) bool { return s.isValue }) {
			return false
		}
		fixed, text = fixed+bit(len(borders) > 0), text+bit(!l.isTableRow())
	}
	fillsPage := text > maxLinesOfFullPage && 4*text > 3*count(m.page.lines, func(l *line) bool { return l.page == a.page })
	return fixed <= maxFixedLines && !fillsPage
}

// touchesValue reports whether c may be the label, the unit, the next line or a further row of a value. The next line
// of a block that example has too is other text.
func (m *areaMap) touchesValue(c *cell, example *areaMap) bool {
	const maxDistance = 6 // line heights
	cells := c.line.cells
	isValue := func(o *cell) bool { return m.values[o] != 0 }
	isClose := func(o *cell) bool { return isValue(o) && o.line.isCloseTo(c.line) }
	followsLabel := func(o *cell) bool {
		return o.index > 0 && slices.ContainsFunc(m.bordersIn(o.line), func(s segment) bool {
			return !s.isValue && s.tokens[0].cell == o.line.cells[o.index-1]
		})
	}
	return isValue(c) || m.isInRequestedTable(c) ||
		isClose(c.above) && !(c.continues(c.above) && example.inBlock[m.values[c.above]]) ||
		isClose(c.below) && !followsLabel(c.below) ||
		c != last(cells) && isValue(cells[c.index+1]) ||
		c.index > 0 && isValue(cells[c.index-1]) && -c.overlap(cells[c.index-1].span) < maxDistance*c.line.height
}

// isInRequestedTable reports whether c is part of a table that the type asks for. Package structure also counts
// footnotes, which follow the last row and have no numeric cell.
func (m *areaMap) isInRequestedTable(c *cell) bool {
	end, ok := m.lastRows[c.Table]
	return ok && (c.line.index <= end || slices.ContainsFunc(c.line.cells, (*cell).isNumeric))
}
