package forms

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/grid"
)

const (
	maxSuggestedWords = 16 // words in a suggested value; a longer one is running text
	minWordsOnlyList  = 3  // aligned pairs that form a list although none has a colon or a figure
	maxFigureWords    = 4
	maxFigureGap      = 1.8 // maximum word heights from a heading down to its figure
)

// likelyPairs returns the pairs that are worth suggesting as fields, in reading order.
//
// Two neighbouring cells of words may be a label and its value, or two headings. They count as a pair only with a colon
// or as part of a list. Outside such pairs, a figure belongs to the heading above it rather than to the text beside it.
func (f *pairFinder) likelyPairs() []Pair {
	var out []Pair
	taken := map[line]bool{}
	add := func(p Pair) {
		cells := slices.Concat(p.label, p.value)
		for i, l := range cells {
			cells[i].at = l.row.CellOf(l.at.From)
		}
		if len(strings.Fields(joinLines(p.value))) > maxSuggestedWords || slices.ContainsFunc(cells, func(l line) bool { return taken[l] }) {
			return
		}
		for _, l := range cells {
			taken[l] = true
		}
		out = append(out, p)
	}
	for _, p := range f.pairs {
		if p.isBelow || p.hasColon() || f.isInList(p) {
			add(p)
		}
	}
	for _, p := range f.figuresBelowHeadings() {
		add(p)
	}
	for _, p := range f.pairs {
		if isFigure(p.value[0].text()) && !startsLowerCase(p.label[0]) {
			add(p)
		}
	}
	slices.SortStableFunc(out, func(a, b Pair) int {
		return cmp.Or(cmp.Compare(a.label[0].row.Index, b.label[0].row.Index), cmp.Compare(a.label[0].at.From, b.label[0].at.From))
	})
	return out
}

// repairListsBesideText corrects the pairs in which a line of an address has taken the label beside it for its value.
// Such a label is followed by an unpaired figure, and is aligned with the label of a nearby figure.
func (f *pairFinder) repairListsBesideText() {
	found := slices.Clone(f.pairs)
	for i, p := range found {
		label := p.value[0]
		free := f.freeCells(label.row)
		if p.isBelow || p.hasColon() || !mayBeLabel(label) || len(free) != 1 || free[0].at.From != label.at.To {
			continue
		}
		isNeighbour := func(o Pair) bool {
			other := o.label[0]
			return !o.isBelow && isFigure(o.value[0].text()) && value.Abs(other.row.Index-label.row.Index) <= neighbourRows &&
				2*value.Abs(other.box()[0]-label.box()[0]) <= f.text.Heights[label.row.Page]
		}
		if isBareFigure(free[0]) && slices.ContainsFunc(found, isNeighbour) {
			f.pairs[i] = Pair{label: []line{label}, value: free}
		}
	}
}

// isBareFigure reports whether l is a figure without a label or other text around it.
func isBareFigure(l line) bool {
	return isFigure(l.text()) && l.at.To-l.at.From <= maxFigureWords && !containsLabel(l)
}

func (p Pair) hasColon() bool { return endsWithColon(p.label[len(p.label)-1]) }

// isInList reports whether p is aligned with enough other pairs to be an entry in a list of labels and values.
func (f *pairFinder) isInList(p Pair) bool {
	page := p.label[0].row.Page
	aligned := func(a, b line) bool {
		return 2*min(value.Abs(a.box()[0]-b.box()[0]), value.Abs(a.box()[2]-b.box()[2])) <= f.text.Heights[page]
	}
	entries, hasClearEntry := 0, false
	for _, o := range f.pairs {
		if !o.isBelow && o.label[0].row.Page == page && aligned(o.label[0], p.label[0]) && aligned(o.value[0], p.value[0]) {
			entries++
			hasClearEntry = hasClearEntry || o.hasColon() || isFigure(o.value[0].text())
		}
	}
	return entries >= minWordsOnlyList || entries > 1 && hasClearEntry
}

// figuresBelowHeadings pairs each heading with the single figure below it, which may be centred or right-aligned.
func (f *pairFinder) figuresBelowHeadings() (out []Pair) {
	for _, row := range f.text.Rows {
		for i, cell := range row.Cells {
			heading := line{row, cell}
			if !mayBeLabel(heading) || startsLowerCase(heading) || i+1 < len(row.Cells) && isBareFigure(line{row, row.Cells[i+1]}) {
				continue
			}
			figure, ok := f.figureBelow(heading)
			if !ok || len(row.Cells) == 1 && (figure.at.From > 0 || value.HasLetters(figure.text(), 4)) { // a section title or an address
				continue
			}
			if _, isColumn := f.figureBelow(figure); !isColumn {
				out = append(out, Pair{label: []line{heading}, value: []line{figure}, isBelow: true})
			}
		}
	}
	return out
}

// figureBelow returns the cell directly below l, and reports whether it is a figure.
func (f *pairFinder) figureBelow(l line) (line, bool) {
	box := l.box()
	for _, row := range f.text.Below(l.row, neighbourRows) {
		if i := slices.IndexFunc(row.Cells, func(c layout.Span) bool { return grid.IsCentred(row.BoxOf(c), box) }); i >= 0 {
			next := line{row, row.Cells[i]}
			return next, isBareFigure(next) && float64(next.box()[1]-box[3]) <= maxFigureGap*float64(f.text.Heights[row.Page])
		}
	}
	return line{}, false
}
