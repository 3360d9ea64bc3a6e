package induction

import (
	"slices"

	"github.com/recto-edge/recto/internal/extract/core/value"
)

// relation states how the first word of a value is reached from its anchor.
type relation uint8

const (
	afterLabel relation = iota
	afterWords          // the last words of a longer phrase
	belowLabel
	aboveLabel
	atPosition
	inColumn
	singleBox
	rowOfBoxes
	columnOfBoxes
)

// anchor identifies the place of a value in every document of a layout.
type anchor struct {
	Relation relation `json:"relation,omitempty"`
	Label    hash     `json:"label,omitempty"`
	// Nth counts the earlier occurrences of the label. For atPosition, it holds the page and the line.
	Nth int `json:"nth,omitempty"`
	// Steps counts the cells between the label and the value. It is the index of a column, or the size of a group of boxes.
	Steps int `json:"steps,omitempty"`
	Skip  int `json:"skip,omitempty"` // tokens before the value in its cell
}

// placedAnchor is an anchor with the vertical distance from it to the value.
type placedAnchor struct {
	anchor
	Distance int `json:"distance,omitempty"`
}

const (
	maxSteps     = 5
	linesPerPage = 1000
)

// rank orders the anchors of one place from the most to the least reliable.
func (a anchor) rank() int {
	counted := 2 * min(a.Skip, 1) // the words before the value may vary in number
	switch a.Relation {
	case afterLabel:
		return 3*a.Steps + counted
	case afterWords:
		return 1 + 3*a.Steps + counted
	case belowLabel:
		return 2*a.Steps + counted
	case aboveLabel:
		return 20
	case atPosition:
		return 21
	}
	return 0
}

// hasWholeLabel reports whether the label of a is a piece of an example's text.
func (a anchor) hasWholeLabel() bool {
	return a.Relation == afterLabel || a.Relation == belowLabel || a.Relation == aboveLabel
}

// resolve returns the token at which the value of a would begin, or nil, and its vertical distance from the anchor.
// hasAnchor is false if the document lacks the anchor itself.
func (p *page) resolve(a anchor) (start *token, distance int, hasAnchor bool) {
	var tokens []*token
	switch all := p.labels[a.Label]; {
	case a.Relation == atPosition:
		i := slices.IndexFunc(p.rows, func(r *row) bool { return r.page*linesPerPage+r.line == a.Nth })
		if i >= 0 && a.Steps < len(p.rows[i].cells) {
			tokens, distance = p.rows[i].cells[a.Steps].tokens, p.rows[i].top
		}
	case a.Nth >= len(all):
		return nil, 0, false
	case a.Relation == afterLabel || a.Relation == afterWords:
		label := all[a.Nth]
		if next := label.index + 1; next < len(p.tokens) && p.tokens[next].cell.row == label.cell.row {
			tokens = p.tokens[next].rest()
			if cells, i := label.cell.row.cells, p.tokens[next].cell.index+a.Steps; i >= len(cells) {
				tokens = nil
			} else if a.Steps > 0 {
				tokens = cells[i].tokens
			}
		}
	default:
		label, direction := all[a.Nth], map[relation]int{belowLabel: 1, aboveLabel: -1}[a.Relation]
		c := label.cell
		for i := 0; i < a.Steps && c != nil; i++ {
			c = p.neighbour(c, label.cell.rect, direction)
		}
		if c != nil {
			tokens, distance = c.tokens, c.Y-label.Y
		}
	}
	if a.Skip >= len(tokens) {
		return nil, 0, true
	}
	return tokens[a.Skip], distance, true
}

// anchorsOf returns the anchors that lead to start.
func (l *learner) anchorsOf(start *token) (out []placedAnchor) {
	r, skip := start.cell.row, start.index-start.cell.tokens[0].index
	add := func(a anchor, label *token) bool {
		if label != nil {
			a.Nth = slices.Index(l.labels[a.Label], label)
		}
		if a.Nth < 0 {
			return false
		}
		found, distance, _ := l.resolve(a)
		if placed := (placedAnchor{a, distance}); found == start && !slices.Contains(out, placed) {
			out = append(out, placed)
		}
		return found == start
	}
	for _, label := range l.labelsBefore(start) {
		next := l.tokens[label.index+1]
		a := anchor{Label: label.label, Steps: start.cell.index - next.cell.index, Skip: skip}
		if a.Steps == 0 {
			a.Skip = start.index - next.index
		}
		if !anyMarked(l.possible, l.tokens[label.first.index:label.index]) {
			add(a, label)
		}
		if a.Relation = afterWords; label != label.first {
			for _, a.Label = range []hash{withinCell.add(l.tokens[label.index-1].key).add(label.key), withinCell.add(label.key)} {
				add(a, label)
			}
		}
	}
	for _, other := range l.rows[max(0, r.index-2*maxSteps):min(len(l.rows), r.index+2)] {
		for _, c := range other.cells {
			label := l.labelOf(c)
			if label == nil || other == r || c.overlap(start.cell.rect) <= 0 {
				continue
			}
			a := anchor{Relation: belowLabel, Label: label.label, Steps: 1, Skip: skip}
			if other.index > r.index {
				a.Relation = aboveLabel
			}
			for a.Steps <= maxSteps && !add(a, label) {
				a.Steps++
			}
		}
	}
	add(anchor{Relation: atPosition, Nth: r.page*linesPerPage + r.line, Steps: start.cell.index, Skip: skip}, nil)
	return out
}

// labelsBefore returns the ends of the nearest and of the first label before start in its row.
func (l *learner) labelsBefore(start *token) (out []*token) {
	r := start.cell.row
	for _, t := range slices.Backward(r.tokens[:start.index-r.tokens[0].index]) {
		if !l.possible[t.index] && (t.isWord() || t.endsLabel() && t != t.first) {
			out = append(out, t)
			break
		}
	}
	if first := l.labelOf(r.cells[0]); first != nil && first.index < start.index {
		out = append(out, first)
	}
	return out
}

// labelOf returns the end of the label with which c begins, or nil.
func (l *learner) labelOf(c *cell) (end *token) {
	hasWord := false
	for _, t := range c.tokens {
		if l.possible[t.index] || t.isTick() {
			break
		}
		if end, hasWord = t, hasWord || t.isWord(); t.endsLabel() {
			break
		}
	}
	if !hasWord {
		return nil
	}
	return end
}

// extent states where a value ends. The zero value is the end of the cell.
type extent struct {
	Stop   hash `json:"stop,omitempty"`   // before this word
	Length int  `json:"length,omitempty"` // after so many tokens
	Tail   int  `json:"tail,omitempty"`   // so many tokens before the end of the cell
	// Lines is the number of lines of a longer value, or wholeBlock. LineBreak joins them.
	Lines     int    `json:"lines,omitempty"`
	LineBreak string `json:"line_break,omitempty"`
}

const (
	wholeBlock = -1
	maxLines   = 12
)

var lineBreaks = []string{" ", ", ", "\n"}

// extentsOf returns the extents that select the first n of the tokens of a cell.
func extentsOf(tokens []*token, n int) []extent {
	if n == len(tokens) {
		return []extent{{}}
	}
	out := []extent{{Length: n}, {Tail: len(tokens) - n}}
	if stop := (extent{Stop: withinCell.add(tokens[n].key)}); len(stop.cut(tokens)) == n {
		out = append(out, stop)
	}
	return out
}

// cut returns the part of the tokens of a cell that e selects, or nil.
func (e extent) cut(tokens []*token) []*token {
	n := len(tokens) - e.Tail
	if e.Length > 0 {
		n = e.Length
	} else if e.Stop != 0 && n > 0 {
		if n = 1 + slices.IndexFunc(tokens[1:], func(t *token) bool { return withinCell.add(t.key) == e.Stop }); n == 0 {
			return nil
		}
	}
	if n <= 0 || n > len(tokens) {
		return nil
	}
	return tokens[:n]
}

// take returns the tokens of the value that begins at start and has the extent e, or nil.
func (p *page) take(start *token, e extent) []*token {
	if e.Lines == 0 {
		return e.cut(start.rest())
	}
	switch lines := p.block(start); {
	case e.Lines == wholeBlock:
		return slices.Concat(lines...)
	case e.Lines <= len(lines):
		return slices.Concat(lines[:e.Lines]...)
	}
	return nil
}

// block returns the rest of the cell of start, and the lines that continue it: they follow closely, are aligned with it,
// and have no label of their own.
func (p *page) block(start *token) [][]*token {
	lines, first := [][]*token{start.rest()}, start.cell
	for c := first; len(lines) < maxLines; {
		next := p.neighbour(c, c.rect, 1)
		if next == nil || !next.row.isClose(next.Y-c.row.bottom) || slices.ContainsFunc(next.tokens, (*token).endsLabel) ||
			min(value.Abs(next.X0-start.X0), value.Abs(next.X0-first.X0)) > xTolerance {
			break
		}
		if next.index > 0 && first.index > 0 && next.row.cells[next.index-1].isLabelOf(next, first.row.cells[first.index-1]) {
			break
		}
		lines, c = append(lines, next.tokens), next
	}
	return lines
}

// isLabelOf reports whether c labels its right neighbour v, as the cell above c does. Blocks of text that stand side by
// side are further apart.
func (c *cell) isLabelOf(v, above *cell) bool {
	const maxLabelColumn = 350
	return c.isAligned(above.rect) && (v.X0-c.X0 < maxLabelColumn || c.tokens[len(c.tokens)-1].endsLabel())
}
