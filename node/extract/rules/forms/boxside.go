package forms

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// This file decides whether the checkboxes of a row precede or follow their labels.

// boxSide is the position of checkboxes relative to their labels.
type boxSide int

const (
	sideUnknown boxSide = iota
	sideBefore
	sideAfter
)

const (
	clearGapRatio = 2 // a box belongs to the text that is this many times nearer than the text on its other side
	maxCaptionGap = 3 // if that text is within this many word heights
)

// rowPart is a run of checkboxes, or the text between checkboxes and cell borders.
type rowPart struct {
	line
	isBoxes bool
}

// splitRow splits the row of m into parts. own is the index of the part that contains m.
func splitRow(m page.LabelMatch) (parts []rowPart, own int) {
	row, end := m.Row, skipBrackets(m.Row, m.At.To)
	for i, t := range row.Tokens {
		isBox, last := isCheckbox(row, i), len(parts)-1
		if i > 0 && parts[last].isBoxes == isBox && (isBox || t.Cell == row.Tokens[i-1].Cell || i > m.At.From && i < end || !value.HasAlnum(t.Text)) {
			parts[last].at.To++
		} else {
			parts = append(parts, rowPart{lineOf(row, i, i+1), isBox})
		}
		if i == m.At.From {
			own = len(parts) - 1
		}
	}
	return parts, own
}

// findOwnBoxes returns the checkboxes of the label m, or an empty line. isOpen reports that the checkboxes may belong
// to the text on their other side.
func (r Reader) findOwnBoxes(m page.LabelMatch) (boxes line, isOpen bool) {
	parts, own := splitRow(m)
	var before, after line
	if followsCheckbox(m) && own > 0 {
		before = parts[own-1].line
	}
	if own+1 < len(parts) && parts[own+1].isBoxes && (before.row != nil || skipPunctuation(m.Row, skipBrackets(m.Row, m.At.To)) == parts[own+1].at.From) {
		after = parts[own+1].line
	}
	if before.row == nil && after.row == nil {
		return line{}, false
	}
	from, to := own, own+1 // the group in which text and boxes alternate
	for from > 0 && parts[from-1].isBoxes != parts[from].isBoxes {
		from--
	}
	for to < len(parts) && parts[to].isBoxes != parts[to-1].isBoxes {
		to++
	}
	switch group := parts[from:to]; r.findBoxSide(group, parts) {
	case sideBefore:
		return before, false
	case sideAfter:
		return after, r.mayPrecedeLabels(group)
	default:
		return cmp.Or(before, after), true
	}
}

// findBoxSide returns the side of the checkboxes in group, which is a part of row.
func (r Reader) findBoxSide(group, row []rowPart) boxSide {
	byEnds, byGaps := sideByEnds(group), r.sideByGaps(group)
	switch {
	case byEnds == sideAfter && r.hasIntroduction(group): // the options begin and end with a checkbox
		if byGaps == sideBefore {
			return sideBefore
		}
		return sideUnknown
	case byEnds == sideUnknown:
		return cmp.Or(byGaps, r.sideByLabels(group), sideByEnds(row))
	case byGaps != sideUnknown && byGaps != byEnds:
		return sideUnknown
	}
	return byEnds
}

// hasIntroduction reports whether group begins with a text such as "Options:", which has a colon unlike the next text,
// and is not the label of a yes/no field.
func (r Reader) hasIntroduction(group []rowPart) bool {
	return len(group) > 2 && endsWithColon(group[0].line) && !endsWithColon(group[2].line) && !r.hasYesNoLabel(group[0].line)
}

// mayPrecedeLabels reports whether the checkboxes of group, which seem to follow their labels, may precede them. The
// first text may be an introduction without a colon, or the label of the checkbox that ends the row above.
func (r Reader) mayPrecedeLabels(group []rowPart) bool {
	first := group[0]
	if r.sideByGaps(group) == sideAfter || endsWithColon(first.line) {
		return false
	}
	if len(group) > 3 && !r.hasYesNoLabel(first.line) {
		return true
	}
	if top, _ := r.Page.RowsOfPage(first.row.Page); first.at.From > 0 || first.row.Index == top {
		return false
	}
	above, _ := splitRow(page.LabelMatch{Row: r.Page.Layout.Rows[first.row.Index-1]})
	return len(above) > 2 && above[len(above)-1].isBoxes && (above[0].isBoxes || above[1].isBoxes && r.hasIntroduction(above))
}

// sideByEnds returns the side of the checkboxes if only one end of parts is a checkbox.
func sideByEnds(parts []rowPart) boxSide {
	switch first, last := parts[0].isBoxes, parts[len(parts)-1].isBoxes; {
	case first == last:
		return sideUnknown
	case first:
		return sideBefore
	}
	return sideAfter
}

// sideByGaps returns the side on which the single checkboxes between two texts of group agree.
func (r Reader) sideByGaps(group []rowPart) boxSide {
	h := r.Page.Layout.Heights[group[0].row.Page]
	isNearer := func(gap, other int) bool {
		return gap <= maxCaptionGap*h && other >= clearGapRatio*gap && 2*(other-gap) >= h
	}
	var before, after bool
	for i := 1; i+1 < len(group); i++ {
		if p := group[i]; p.isBoxes && p.at.To-p.at.From == 1 {
			left, right := gapBetween(group[i-1].box(), p.box()), gapBetween(p.box(), group[i+1].box())
			before, after = before || isNearer(right, left), after || isNearer(left, right)
		}
	}
	switch {
	case before == after:
		return sideUnknown
	case before:
		return sideBefore
	}
	return sideAfter
}

// gapBetween returns the horizontal distance between a and b, or 0 if they overlap.
func gapBetween(a, b doc.Box) int { return max(a[0]-b[2], b[0]-a[2], 0) }

// sideByLabels returns the side of the checkboxes in a group that begins and ends with text. One of those texts has no
// checkbox: an introduction such as "Options:", a row number, or a remark at the end.
func (r Reader) sideByLabels(group []rowPart) boxSide {
	first, last := group[0], group[len(group)-1]
	if first.isBoxes {
		return sideUnknown
	}
	hasColon := func(p rowPart) bool { return strings.HasSuffix(p.text(), ":") }
	boxes := group[1].at
	switch isField := r.hasYesNoLabel(first.line); {
	case isField && !r.hasYesNoLabel(last.line) && first.row.CellOf(boxes.To-1).To == boxes.To:
		return sideAfter
	case hasColon(first) && len(group) > 3 && hasColon(group[2]):
		return sideAfter
	case hasColon(first) && (!isField || !r.hasYesNoLabel(group[2].line)), !value.HasLetters(first.text(), 1):
		return sideBefore
	}
	return sideUnknown
}

// hasYesNoLabel reports whether l contains the label of a yes/no field.
func (r Reader) hasYesNoLabel(l line) bool {
	return slices.ContainsFunc(r.Page.LabelsOnRow(l.row), func(m page.LabelMatch) bool {
		return m.Field >= 0 && r.Page.Fields[m.Field].Type == doc.YesNo && m.At.Overlaps(l.at)
	})
}
