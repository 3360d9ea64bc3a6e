package structure

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// maxGroupDepth is the number of group headings that may follow each other.
const maxGroupDepth = 3

// finish decides the kind and the groups of each row, and returns the table.
func (d *draft) finish() *Table {
	d.markColumnNumbers()
	p := newProfile(d.Rows, len(d.Columns))
	d.markSignatureLine()
	d.classifySingleCells(p)
	d.adoptFirstGroups()
	d.assignGroups()
	d.markTotals(p)
	d.closeGroups()
	if n := len(d.above) - 1; n >= 0 && d.above[n].Page == d.Rows[0].Page && isTitleText(d.above[n].Text()) {
		d.Title = d.above[n].Text()
	}
	for i := range d.Rows {
		r := &d.Rows[i]
		for _, c := range r.Cells {
			if c.Page == r.Page && !c.isRepeated {
				r.Box = r.Box.Union(c.Box)
			}
		}
	}
	return &d.Table
}

// isTitleText reports whether text is short enough for a heading, and is not a sentence.
func isTitleText(text string) bool {
	const maxWords, minSentence = 14, 6
	words := value.CountWords(text)
	return words <= maxWords && (words < minSentence || !strings.HasSuffix(text, ".")) && value.HasAlnum(text) &&
		!strings.ContainsAny(text[:1], "*(") && (words < 3 || !startsLowerCase(text))
}

// classifySingleCells decides whether each row with one cell is data, a group heading, a note or the rest of a wrapped
// cell.
func (d *draft) classifySingleCells(p profile) {
	isEntry := func(r Row) bool { return r.isData() && r.isDivided() }
	first, last := slices.IndexFunc(d.Rows, isEntry), len(d.Rows)-1
	if first < 0 {
		return
	}
	hasLabels := !d.HasHeadings() && d.Rows[first].firstCell().isLabel()
	for !isEntry(d.Rows[last]) {
		last--
	}
	// Groups begin at the top, so a name without a style of its own is a heading only if the first row is like it.
	groupColumn := -1
	if first > 0 && d.Rows[first-1].isData() && d.Rows[first-1].firstCell().isText() && !d.isSparse() {
		groupColumn = d.Rows[first-1].firstColumn()
	}
	const maxPlainWords = 5 // of a heading that nothing but its place distinguishes from a remark
	hasGroups := slices.ContainsFunc(d.Rows[:first], Row.isData)
	rows, followsFootnote := d.Rows[:0], false
	for i, r := range d.Rows {
		if r.isData() && !r.isDivided() {
			isPlainGroup := r.firstColumn() == groupColumn && r.firstCell().isText() && r.firstCell().codeShape() == ""
			isFootnote := i > last && d.hasFrame() && (d.frame.isFootnote(rows[len(rows)-1], r) || followsFootnote)
			followsFootnote = isFootnote
			if n := len(rows) - 1; n >= 0 && !isFootnote && d.isWrappedLine(rows[n], r, p, isPlainGroup) {
				rows[n].Cells[r.firstColumn()].appendPart(r.firstCell())
				rows[n].lines = append(rows[n].lines, r.lines...)
				continue
			}
			switch {
			case isFootnote, hasLabels && !r.firstCell().isLabel(), r.isOutside && r.firstCell().content == contentFigure:
				r.Kind = RowNote
			case hasLabels, !p.standsOut(r) && (!isPlainGroup || i > last):
			case !hasGroups && !r.isBold() && !d.precedesHeader(i) && value.CountWords(r.Text()) > maxPlainWords:
				r.Kind = RowNote
			case i < last && isTitleText(r.Text()) && !locale.HasPrefix("continued", r.Text()):
				r.Kind = RowGroup
			default:
				r.Kind = RowNote
			}
		}
		rows = append(rows, r)
	}
	d.Rows = rows
}

func (d *draft) precedesHeader(i int) bool { return i+1 < len(d.Rows) && d.Rows[i+1].Kind == RowHeader }

// isSparse reports whether d has rows with only two cells, so that a row may also have one by chance.
func (d *draft) isSparse() bool {
	return 8*count(d.Rows, func(r Row) bool { return r.isData() && r.countFilled() == 2 }) > len(d.Rows) && d.Stated &&
		!slices.ContainsFunc(d.Rows, func(r Row) bool { return r.isData() && locale.Is("subtotals", r.firstCell().Text) })
}

// standsOut reports whether the only cell of r differs from the values of its column.
func (p profile) standsOut(r Row) bool {
	cell, column := r.firstCell(), p.columns[r.firstColumn()]
	isWordInCapitals := value.InCapitals(cell.Text) && value.HasLetters(cell.Text, 5) && !value.HasDigit(cell.Text)
	switch {
	case r.isOutside:
		return true
	case !cell.isText() && r.firstColumn() > 0:
		return false
	case cell.Columns > 1, cell.isBold() && 2*column.bold < column.filled, cell.isLabel():
		return true
	case r.lines != nil && r.firstColumn() == 0 && column.capitals == 0 && isWordInCapitals:
		return true
	case r.lines == nil && r.firstColumn() > 0 && !r.isAfterBlank:
		return false
	}
	return column.filled == 0 || cell.isText() && cell.codeShape() == "" && (column.hasKeys() || r.isAfterBlank)
}

// isWrappedLine reports whether the only cell of r continues the cell above it.
func (d *draft) isWrappedLine(above, r Row, p profile, isPlainGroup bool) bool {
	if d.Stated || r.isOutside || !above.isData() || !above.isDivided() {
		return false
	}
	k, f := r.firstColumn(), d.frame
	cell, start := r.Cells[k], above.Cells[k]
	if !cell.isText() || !start.isText() || p.standsOut(r) || cell.codeShape() != "" && p.columns[k].hasKeys() {
		return false
	}
	if r.Page != above.Page {
		return k > 0 && !isPlainGroup || startsLowerCase(cell.Text)
	}
	isNear := r.top()-above.bottom() < f.sheet.ems(1.6) && cell.Box[0] > start.Box[0]-f.sheet.ems(0.5)
	return isNear && !f.hasRuledRows && (!isPlainGroup || startsLowerCase(cell.Text))
}

// haveSameRank reports whether the group headings a and b are set alike.
func haveSameRank(a, b Row) bool {
	x, y := a.firstCell(), b.firstCell()
	labelX, _, hasX := strings.Cut(x.Text, ": ")
	labelY, _, hasY := strings.Cut(y.Text, ": ")
	if hasX && hasY {
		return labelX == labelY
	}
	v, w := x.firstWord(), y.firstWord()
	offset := min(value.Abs(x.Box[0]-y.Box[0]), value.Abs(centreX(x.Box)-centreX(y.Box))/3)
	return a.level == b.level && v.Style == w.Style && max(v.Size, w.Size) <= 1.05*min(v.Size, w.Size) &&
		offset <= v.Box.H()/2 && x.codeShape() == y.codeShape() && hasX == hasY
}

// adoptFirstGroups moves the headings above the table into it, if later group headings are set like them.
func (d *draft) adoptFirstGroups() {
	first := slices.IndexFunc(d.Rows, Row.isData)
	if first < 0 {
		return
	}
	var later []Row // without plain headings within a piece, which resemble any text
	for i := first; i < len(d.Rows); i++ {
		r := d.Rows[i]
		isDistinct := r.isOutside || r.isBold() || d.precedesHeader(i) || strings.Contains(r.firstCell().Text, ": ")
		if r.Kind == RowGroup && (isDistinct || !d.HasHeadings()) {
			later = append(later, r)
		}
	}
	depth, run := 0, 0 // the most headings in a row
	for _, r := range d.Rows[first:] {
		if r.Kind == RowGroup {
			run++
		} else if r.Kind != RowHeader {
			depth, run = max(depth, run), 0
		}
	}
	depth = min(depth, maxGroupDepth) - count(d.Rows[:first], func(r Row) bool { return r.Kind == RowGroup })
	for i, end := len(d.above)-1, max(0, len(d.above)-2*maxGroupDepth); i >= end && depth > 0; i-- {
		r := d.above[i]
		if isTitleText(r.Text()) && slices.ContainsFunc(later, func(g Row) bool { return haveSameRank(r, g) }) {
			r.Kind = RowGroup
			d.Rows, d.above, depth = append(widenRows([]Row{r}, len(d.Columns)), d.Rows...), d.above[:i], depth-1
		}
	}
}

var continuedSuffix = locale.NewPattern(`(?i)[-–—,( ]+{continued}[.)]*$`)

// assignGroups sets the group headings in force for each row.
func (d *draft) assignGroups() {
	var open []Row
	var groups []TableCell
	fixed := 0 // the headings of open that have no rows yet, or enclose such a heading
	for i := range d.Rows {
		r := &d.Rows[i]
		switch r.Kind {
		case RowData:
			fixed = 0
		case RowGroup:
			name := continuedSuffix.ReplaceAllString(r.Text(), "")
			if n := slices.IndexFunc(open, func(o Row) bool { return o.Text() == name }); n >= fixed {
				r.Groups, fixed = groups[:n+1], n+1 // repeated after a page break
				continue
			}
			n := min(max(fixed, findRank(open, d.Rows[i:])), 2*maxGroupDepth)
			open, groups, fixed = append(open[:n], *r), append(groups[:n:n], r.firstCell()), n+1
		}
		r.Groups = groups
	}
}

// findRank returns how many of the open headings enclose the heading with which rows begin.
func findRank(open, rows []Row) int {
	run := 0 // consecutive headings, which replace as many open ones unless their styles differ
	for _, r := range firstRows(rows) {
		if r.Kind == RowGroup {
			run++
		} else if r.isData() {
			break
		}
	}
	isPeer := func(o Row) bool { return haveSameRank(o, rows[0]) }
	for n := len(open) - run; n >= 0; n-- {
		if isPeer(open[n]) {
			return n
		}
	}
	if n := slices.IndexFunc(open, isPeer); n >= 0 {
		return n
	}
	if n := len(open); n > 0 && isSubordinate(rows[0], open[n-1]) {
		return n
	}
	return max(0, len(open)-run)
}

// isSubordinate reports whether r has a lower level, a smaller or lighter font, or a longer number than other.
func isSubordinate(r, other Row) bool {
	a, b := r.firstCell(), other.firstCell()
	return other.level > 0 && (r.level > other.level || !r.isOutside) || b.isBold() && !a.isBold() ||
		1.05*a.firstWord().Size < b.firstWord().Size || b.codeShape() != "" && len(a.codeShape()) > len(b.codeShape())
}

// closeGroups ends each group at the total that names it.
func (d *draft) closeGroups() {
	depth := -1
	for i := range d.Rows {
		r := &d.Rows[i]
		if r.Kind == RowGroup {
			depth = -1
		} else if depth >= 0 {
			r.Groups = r.Groups[:depth]
		}
		if r.Kind != RowTotal {
			continue
		}
		if n := findNamedGroup(*r); n >= 0 {
			r.Groups, depth = r.Groups[:n+1], n
		}
	}
}

// findNamedGroup returns the innermost group of r whose name, with a word for a total, is the row's label, or -1.
func findNamedGroup(r Row) int {
	if len(r.Groups) == 0 {
		return -1
	}
	label := value.Squash(totalWord.ReplaceAllString(r.firstCell().Text, ""))
	for n, g := range slices.Backward(r.Groups) {
		_, name, _ := strings.Cut(g.Text, ": ")
		if label != "" && (label == value.Squash(g.Text) || label == value.Squash(name)) {
			return n
		}
	}
	return -1
}
