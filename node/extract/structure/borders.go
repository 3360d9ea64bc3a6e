package structure

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// border holds the horizontal rulings of a table that are at one height.
type border []doc.Box

func (b border) y() int { return b[len(b)/2][1] }

// cover returns the share of the range [from, to) that b covers.
func (b border) cover(from, to int) float64 {
	total := 0
	for _, r := range b {
		total += max(0, min(to, r[2])-max(from, r[0]))
	}
	return float64(total) / float64(max(1, to-from))
}

// rulingsIn returns the horizontal rulings that overlap box.
func (s *sheet) rulingsIn(box doc.Box) []doc.Box {
	find := func(y int) int {
		i, _ := slices.BinarySearchFunc(s.across, y, func(r doc.Box, y int) int { return r[1] - y })
		return i
	}
	return filter(s.across[find(box[1]):find(max(box[1], box[3]))], box.Overlaps)
}

// hasWallAt reports whether a vertical ruling passes within reach of x, at the height y.
func (s *sheet) hasWallAt(x, y, reach int) bool {
	i, _ := slices.BinarySearchFunc(s.down, x-reach, func(r doc.Box, x int) int { return r[0] - x })
	for ; i < len(s.down) && s.down[i][0] <= x+reach; i++ {
		if s.down[i][1] <= y && y < s.down[i][3] {
			return true
		}
	}
	return false
}

// findBorders returns the borders between the lines of g, whose words box encloses. A border crosses much of the
// table, or divides the text of whole ruled columns.
func (s *sheet) findBorders(g *grid, box doc.Box) (borders []border) {
	const minShare = 0.4
	reach := s.ems(0.4)
	isEdge := func(x int) bool { return x < box[0] || x > box[2] || g.column(x-reach) != g.column(x+reach) }
	closesCell := func(r doc.Box) bool { return isEdge(r[0]) && isEdge(r[2]) && s.dividesText(g.lines, r) }
	rulings := filter(s.rulingsIn(box), func(r doc.Box) bool { return !s.marksText(g.lines, r) })
	for _, group := range split(rulings, func(a, b doc.Box) bool { return b[1]-a[1] > s.ems(0.25) }) {
		if border(group).cover(box[0], box[2]) > minShare || g.isRuled && slices.ContainsFunc(group, closesCell) {
			borders = append(borders, group)
		}
	}
	return borders
}

// dividesText reports whether the cells directly above and below the horizontal ruling r both have words of lines.
func (s *sheet) dividesText(lines []line, r doc.Box) bool {
	at, _ := slices.BinarySearchFunc(lines, r[1], func(l line, y int) int { return centreY(l[0].Box) - y })
	hasText := func(i, step int) bool {
		for ; i >= 0 && i < len(lines); i += step {
			if n := slices.IndexFunc(lines[i], func(w *word) bool { return r[0] < centreX(w.Box) && centreX(w.Box) < r[2] }); n >= 0 {
				x, y, edge := centreX(lines[i][n].Box), centreY(lines[i][n].Box), r[1]+step*s.ems(0.25)
				return len(s.rulingsIn(doc.Box{x, min(y, edge), x + 1, max(y, edge)})) == 0
			}
		}
		return false
	}
	return hasText(at-1, -1) && hasText(at, 1)
}

// marksText reports whether the horizontal ruling r runs through one of lines, or underlines a phrase.
func (s *sheet) marksText(lines []line, r doc.Box) bool {
	i, _ := slices.BinarySearchFunc(lines, r[1]-s.ems(1), func(l line, y int) int { return l.base() - y })
	for ; i < len(lines) && lines[i].base() < r[1]+s.ems(1); i++ {
		crossed, underlined := 0, 0
		for _, w := range lines[i] {
			switch x := centreX(w.Box); {
			case x < r[0] || x > r[2]:
			case value.Abs(centreY(w.Box)-r[1]) < s.ems(0.2):
				crossed++
			case value.Abs(w.base-r[1]) <= s.ems(0.3):
				underlined += w.Box.W() + s.ems(0.3)
			}
		}
		if crossed > 2 || 10*underlined > 9*r.W() {
			return true
		}
	}
	return false
}

// isRuleText reports whether w consists of the characters with which rules are typed.
func isRuleText(w *word) bool { return strings.Trim(w.Text, "-=_+–—─═━┼") == "" }

// isTypedRule reports whether l is a rule that is typed as text. Short dashes are placeholders, and several runs of
// underscores are the blanks of a form.
func (l line) isTypedRule() bool {
	return count(l, isRuleText) == len(l) && slices.ContainsFunc(l, isLongRuleText) && (len(l) == 1 || l[0].Text[0] != '_')
}

func isLongRuleText(w *word) bool {
	const minLength = 5
	return utf8.RuneCountInString(w.Text) >= minLength && isRuleText(w)
}

// convertTypedRules replaces the typed rules within tables with rulings. Such a rule is divided into columns, or is
// between two rows with the same number of cells.
func (s *sheet) convertTypedRules() {
	if !slices.ContainsFunc(s.words, isLongRuleText) {
		return
	}
	lines, converted := groupLines(s.words), map[*word]bool{}
	for i, l := range lines {
		if !l.isTypedRule() {
			continue
		}
		countCells := func(n int) int {
			if n < 0 || n == len(lines) || lines[n].isTypedRule() || value.Abs(lines[n].base()-l.base()) > s.ems(2.5) {
				return 0
			}
			return len(lines[n].parts(s.cellGap))
		}
		above, below := countCells(i-1), countCells(i+1)
		if marksColumns := len(l) > 1 && max(above, below) > 1; !marksColumns && (above != below || above < MinCells) {
			continue
		}
		y := centreY(l.box())
		s.across = append(s.across, doc.Box{l.left(), y, l.right(), y + 1})
		for _, w := range l {
			converted[w] = true
		}
	}
	s.words = slices.DeleteFunc(s.words, func(w *word) bool { return converted[w] })
	slices.SortStableFunc(s.across, func(a, b doc.Box) int { return a[1] - b[1] })
}

// isRuledOff reports whether a horizontal ruling is between the line upper and the line lower.
func (s *sheet) isRuledOff(upper, lower line) bool {
	return len(s.rulingsIn(doc.Box{lower.left(), centreY(upper.box()), lower.right(), centreY(lower.box())})) > 0
}

// isUnderlined reports whether a horizontal ruling marks the text of l.
func (s *sheet) isUnderlined(l line) bool {
	near := s.rulingsIn(doc.Box{l.left(), centreY(l.box()), l.right(), l.base() + s.ems(0.5)})
	return slices.ContainsFunc(near, func(r doc.Box) bool { return s.marksText([]line{l}, r) })
}

// leavesCell reports whether w would reach a ruling of a table with vertical rulings if it moved down by dy.
func (s *sheet) leavesCell(w *word, dy int) bool {
	y, margin := centreY(w.Box), s.ems(0.25)
	path := doc.Box{w.Box[0], min(y, y+dy-margin), w.Box[2], max(y, y+dy+margin)}
	return value.Abs(dy) > margin && len(s.rulingsIn(path)) > 0 && s.hasWallAt(w.Box[0], y, s.page.Width)
}
