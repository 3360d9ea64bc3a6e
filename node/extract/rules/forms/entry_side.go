package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// This file compares an entry with the other entries of its page, to find values that may be on the wrong side of their
// label. Such values are returned with a doubt.

// blankLineGap is the distance between two lines, in word heights, from which an empty line may separate them.
const blankLineGap = 1.8

// minCaptionLead is the number of word heights by which a caption is nearer to the text above it than to the text below.
const minCaptionLead = 0.5

// mayFollowBlankEntry reports whether the entry of the label m may be blank, so that cell, the text below m, is a footer,
// a note or a heading.
func (r Reader) mayFollowBlankEntry(m page.LabelMatch, cell line) bool {
	spec, label := r.Page.Fields[m.Field], labelCell(m)
	if hasCheckbox(cell.row, cell.at) || mayHaveOptions(spec) || IsCheckboxField(spec) || hasValuePrefix(cell) {
		return false
	}
	if !r.takesWords(m) && (isFigure(cell.text()) || cell.at.To-cell.at.From <= maxBareLabelWords) {
		return false
	}
	if isInstruction(cell.text()) || r.isSmaller(cell, label) {
		return true
	}
	peers := r.peerLabels(m)
	isUsual, isFurther := r.compareDistance(label, cell, peers)
	if isFar := r.gapBetween(label, cell) >= blankLineGap; isFurther && isFar || !isUsual && (isFurther || isFar) {
		return true
	}
	isIndented := cell.box()[0] > label.box()[0] && !r.startsAt(cell, label.box()[0])
	return !isIndented && !r.beginsParagraph(m) && slices.ContainsFunc(peers, func(peer line) bool {
		beside, ok := r.plainTextBeside(peer)
		isAtTabStop := ok && beside.at.From == beside.row.CellOf(beside.at.From).From
		return isAtTabStop || ok && !isUsual && cell.at.To-cell.at.From > maxBareLabelWords
	})
}

// mayBeCaption reports whether the label m may be printed below its value: m has no colon, and the plain text above m is
// clearly nearer than the text below.
func (r Reader) mayBeCaption(m page.LabelMatch, below line) bool {
	label := labelCell(m)
	if first, _ := r.Page.RowsOfPage(m.Row.Page); m.Row.Index == first || hasMark(m, colonMarks) {
		return false
	}
	row := r.Page.Layout.Rows[m.Row.Index-1]
	return slices.ContainsFunc(cellsUnder(row, label.box()), func(c layout.Span) bool {
		above := line{row, c}
		return value.HasAlnum(above.text()) && !r.beginsWithLabel(above) && r.gapBetween(above, label)+minCaptionLead < r.gapBetween(label, below)
	})
}

// compareDistance compares the distance from label down to cell with those of the peers that have their values below
// them. It reports whether any peer has the same distance, and whether any has a clearly shorter one.
func (r Reader) compareDistance(label, cell line, peers []line) (isUsual, isFurther bool) {
	h := r.Page.Layout.Heights[label.row.Page]
	for _, peer := range peers {
		below, isBelow := r.plainTextBelow(peer)
		if _, isBeside := r.plainTextBeside(peer); isBelow && !isBeside {
			excess := pitch(label, cell) - pitch(peer, below)
			isUsual, isFurther = isUsual || value.Abs(excess) < h/2, isFurther || excess > h
		}
	}
	return isUsual, isFurther
}

// mayBeOtherColumn reports whether cell, which follows the label m and its colon, may belong to another column of the
// page, while the value of m is below m.
func (r Reader) mayBeOtherColumn(m page.LabelMatch, cell line) bool {
	below, ok := r.plainTextBelow(labelCell(m))
	if !ok || r.followsClosely(cell) || hasCheckbox(cell.row, cell.at) || !r.takesWords(m) && !isFigure(below.text()) {
		return false
	}
	return !slices.ContainsFunc(r.peerLabels(m), func(peer line) bool {
		beside, isBeside := r.plainTextBeside(peer)
		_, isBelow := r.plainTextBelow(peer)
		return isBeside && !isBelow && r.sharesEdge(beside, cell)
	})
}

// mayBeNextLabel reports whether cell, which follows the label m without a colon, may be the next label in a row of
// labels that have their values below them.
func (r Reader) mayBeNextLabel(m page.LabelMatch, cell line) bool {
	if !r.takesWords(m) || mayHaveOptions(r.Page.Fields[m.Field]) || !mayBeLabel(cell) {
		return false
	}
	label := labelCell(m)
	below, hasBelow := r.plainTextBelow(label)
	_, hasSecond := r.plainTextBelow(cell)
	switch {
	case !hasBelow:
		return hasSecond && isUsualLabel(cell) && !r.isValueColumn(m, cell.box()[0]) // the entry of m is blank
	case r.hasOtherFont(label, cell) != r.hasOtherFont(label, below):
		return r.hasOtherFont(label, below)
	case !hasSecond:
		return isUsualLabel(cell) || !r.isValueColumn(m, cell.box()[0])
	}
	return !r.isInList(m, cell, pitch(label, below))
}

// isBelowOnlyByWords reports whether the value of the label m is taken from below, instead of from the text beside m,
// only because the words of its row are usual in labels. "Department | Service" may also be a label and its value.
func (r Reader) isBelowOnlyByWords(m page.LabelMatch, below line) bool {
	if len(r.Page.Type.Schema) == 0 || !hasOnlyHeadings(m.Row) || !r.labelsText(m) || isFigure(below.text()) {
		return false
	}
	hasFigure := slices.ContainsFunc(below.row.Cells, func(c layout.Span) bool { return isFigure(below.row.TextOf(c)) })
	if hasFigure && len(m.Row.Cells) > 2 {
		return false // a table with one row
	}
	beside, ok := r.textRightOf(m)
	return ok && !sameCell(m, beside) && !valueIsBelow(m, beside, below) && !r.Page.IsBoxLabel(m)
}

// isInList reports whether the rows around the label m show that m is in a list of labels with their values beside them. In
// the other layout, rows of labels alternate with rows of values. step is the distance between the rows.
func (r Reader) isInList(m page.LabelMatch, beside line, step int) bool {
	label := labelCell(m)
	var lefts, rights []line
	own, reach := -1, step+r.Page.Layout.Heights[label.row.Page]/2
	for _, row := range r.rowsOfPage(m) {
		left, hasLeft := r.cellAt(row, label.box()[0])
		right, hasRight := r.cellAt(row, beside.box()[0])
		if !hasLeft || !hasRight {
			continue
		}
		if len(lefts) > 0 && pitch(lefts[len(lefts)-1], left) > reach {
			if own >= 0 {
				break
			}
			lefts, rights = nil, nil
		}
		if row == label.row {
			own = len(lefts)
		}
		lefts, rights = append(lefts, left), append(rights, right)
	}
	for i, left := range lefts {
		if i%2 == 0 && isFigure(rights[i].text()) || i%2 == 1 && (i == own || r.beginsWithLabel(left) || isUsualLabel(left) && !isUsualLabel(beside)) {
			return true
		}
	}
	return false
}

// peerLabels returns the other labels that are left-aligned with the label m, and that have a colon only if m has one.
func (r Reader) peerLabels(m page.LabelMatch) (peers []line) {
	for _, row := range r.rowsOfPage(m) {
		cell, ok := r.cellAt(row, labelLeft(m))
		if !ok || row == m.Row || !r.beginsWithLabel(cell) {
			continue
		}
		colon := slices.IndexFunc(row.Tokens[cell.at.From:cell.at.To], func(t layout.Token) bool { return strings.HasSuffix(t.Text, ":") })
		if colon >= 0 {
			cell.at.To = cell.at.From + colon + 1
		}
		if (colon >= 0) == hasMark(m, colonMarks) {
			peers = append(peers, cell)
		}
	}
	return peers
}

// plainTextBeside returns the text that follows label, up to the end of its cell, unless that text is another entry.
func (r Reader) plainTextBeside(label line) (line, bool) {
	if label.at.To == len(label.row.Tokens) {
		return line{}, false
	}
	next := lineOf(label.row, label.at.To, label.row.CellOf(label.at.To).To)
	return next, !r.beginsWithLabel(next)
}

// plainTextBelow returns the nearest cell below l, unless that cell is another entry or has a tick box.
func (r Reader) plainTextBelow(l line) (line, bool) {
	next, ok := r.cellUnder(l.row, l.box())
	return next, ok && !r.beginsWithLabel(next) && !hasCheckbox(next.row, next.at) && value.HasAlnum(next.text())
}

// cellUnder returns the first cell below box, which is in row, if that cell is near enough to be a value.
func (r Reader) cellUnder(row *layout.Row, box doc.Box) (line, bool) {
	for _, below := range r.Page.Layout.Below(row, neighbourRows) {
		if cells := cellsUnder(below, box); len(cells) > 0 {
			return line{below, cells[0]}, r.isCloseBelow(row, box, below, page.Reach)
		}
	}
	return line{}, false
}

// cellAt returns the cell of row that is left-aligned at x.
func (r Reader) cellAt(row *layout.Row, x int) (line, bool) {
	k := slices.IndexFunc(row.Cells, func(c layout.Span) bool { return r.startsAt(line{row, c}, x) })
	if k < 0 {
		return line{}, false
	}
	return line{row, row.Cells[k]}, true
}

// beginsWithLabel reports whether l has a label with a colon, is a question, or is the label of a field.
func (r Reader) beginsWithLabel(l line) bool {
	return containsLabel(l) || endsWithColon(l) || isQuestion(l.text()) ||
		slices.ContainsFunc(r.Page.LabelsOnRow(l.row), func(o page.LabelMatch) bool { return o.At.From == l.at.From && isClearLabel(o) })
}

// isUsualLabel reports whether l consists of words that labels often have, such as "Employer".
func isUsualLabel(l line) bool {
	words := significantWords(l.text())
	return mayBeLabel(l) && len(words) > 0 && count(words, isUsualWord) == len(words)
}

// takesWords reports whether the field of the label m accepts any words as its value.
func (r Reader) takesWords(m page.LabelMatch) bool {
	return r.labelsText(m) || r.Page.Fields[m.Field].Type == doc.Address
}

// sharesEdge reports whether a and b are left-aligned or right-aligned.
func (r Reader) sharesEdge(a, b line) bool {
	return r.startsAt(a, b.box()[0]) || float64(value.Abs(a.box()[2]-b.box()[2])) < maxIndentDiff*float64(r.Page.Layout.Heights[a.row.Page])
}

// gapBetween returns the vertical distance between two lines, in word heights.
func (r Reader) gapBetween(above, below line) float64 {
	return float64(below.box()[1]-above.box()[3]) / float64(max(1, r.Page.Layout.Heights[above.row.Page]))
}

// pitch returns the distance between the tops of two lines.
func pitch(above, below line) int { return below.box()[1] - above.box()[1] }

func labelCell(m page.LabelMatch) line { return line{m.Row, m.Row.CellOf(m.At.From)} }

// hasOtherFont reports whether the file states different fonts or sizes for a and b.
func (r Reader) hasOtherFont(a, b line) bool {
	x, y := r.firstWord(a), r.firstWord(b)
	return x.Font != 0 && y.Font != 0 && x.Font != y.Font || r.isSmaller(a, b) || r.isSmaller(b, a)
}

// isSmaller reports whether the file states a clearly smaller font for a than for b.
func (r Reader) isSmaller(a, b line) bool {
	size := r.firstWord(a).Size
	return size > 0 && filledInRatio*size <= r.firstWord(b).Size
}

// firstWord returns the word of the page with which l begins.
func (r Reader) firstWord(l line) doc.Word {
	box, words := l.row.Tokens[l.at.From].Box, r.Page.Layout.Pages[l.row.Page].Words
	if i := slices.IndexFunc(words, func(w doc.Word) bool { return w.Box[1] == box[1] && w.Box.Overlaps(box) }); i >= 0 {
		return words[i]
	}
	return doc.Word{}
}
