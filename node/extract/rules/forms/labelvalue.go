package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/structure"
)

// maxLabelGap is the maximum distance from a label to a value on its right, in word heights.
const maxLabelGap = 25

// textRightOf returns the text that follows the label m on its row, up to the end of the cell or the next label.
// It returns false if there is no such text close enough to be the label's value.
func (r Reader) textRightOf(m page.LabelMatch) (line, bool) {
	row := m.Row
	from := skipPunctuation(row, skipBrackets(row, m.At.To))
	if from >= len(row.Tokens) {
		return line{}, false
	}
	if row.Tokens[from].Cell != row.Tokens[m.At.To-1].Cell {
		maxGap := maxLabelGap * r.Page.Layout.Heights[row.Page]
		if w, _ := r.Page.PageSize(r.Page.Layout.Pages[row.Page]); m.Edge {
			maxGap = max(maxGap, w*9/20)
		}
		if row.Tokens[from].Box[0]-row.Tokens[from-1].Box[2] > maxGap && !r.beginsNextStatedCell(row, from) {
			return line{}, false
		}
	}
	l, ok := r.textUpToLabel(row, from)
	nextBox := boxNumber.MatchString(l.text()) && slices.ContainsFunc(r.Page.LabelsOnRow(row), func(o page.LabelMatch) bool { return o.At.From == l.at.To })
	return l, ok && (!nextBox || r.belongsToPrevious(row, from)) && r.isOwnText(m, l)
}

// beginsNextStatedCell reports whether the file states that the tokens i-1 and i of row are in neighbouring cells.
// Their distance then means nothing.
func (r Reader) beginsNextStatedCell(row *layout.Row, i int) bool {
	if len(r.Page.Layout.Pages[row.Page].Blocks) == 0 {
		return false
	}
	tables := structure.FindTables(r.Page.Layout)
	left, ok := tables.At(row.Page, row.Tokens[i-1].Box)
	right, _ := tables.At(row.Page, row.Tokens[i].Box)
	return ok && left.Table.Stated && right == structure.Position{Table: left.Table, Row: left.Row, Column: left.Column + 1}
}

// textUpToLabel returns a run of words in row that starts at the token index from. The run stops at the end of the
// cell or at the next field label. The bool is false if the words are themselves a label.
func (r Reader) textUpToLabel(row *layout.Row, from int) (line, bool) {
	if from >= len(row.Tokens) {
		return line{}, false
	}
	to := r.endBeforeLabel(row, from, row.CellOf(from).To)
	return lineOf(row, from, to), to > from && !strings.HasSuffix(row.Tokens[to-1].Text, ":")
}

// hasOnlyLabels reports whether a span consists only of consecutive labels, as above adjacent form boxes.
func (r Reader) hasOnlyLabels(row *layout.Row, from, to int) bool {
	for from < to {
		next := from
		for _, o := range r.Page.LabelsOnRow(row) {
			if o.At.From == from && !r.beginsValueOfLabel(o) || o.At.From == from+1 && boxNumber.MatchString(row.Tokens[from].Text) && !r.belongsToPrevious(row, from) {
				next = max(next, o.At.To)
			}
		}
		if next == from {
			return false
		}
		from = next
	}
	return true
}

// belongsToPrevious reports whether token i of row, which looks like the number of the next box, ends its cell and is
// nearer to the text before it, as 17 is in "Batch: 17    Grade: A". It applies to user-defined types only.
func (r Reader) belongsToPrevious(row *layout.Row, i int) bool {
	if i == 0 || i+1 >= len(row.Tokens) || !types.IsCustom(r.Page.Type) {
		return false
	}
	before, token, after := row.Tokens[i-1], row.Tokens[i], row.Tokens[i+1]
	return token.Cell != after.Cell && token.Box[0]-before.Box[2] < after.Box[0]-token.Box[2]
}

// boxNumber matches the number before the label of a form box: "2 Federal income tax withheld", "b Employer's
// number".
var boxNumber = pattern.New(`^(?:\d{1,2}[a-z]?|[a-z](?:/[a-z])?)[.)]?$`)

// skipBrackets returns the token index after a bracketed note at from, as in "Odometer (miles)", or from if there
// is none.
func skipBrackets(row *layout.Row, from int) int {
	if from >= len(row.Tokens) || !strings.HasPrefix(row.Tokens[from].Text, "(") && !strings.HasPrefix(row.Tokens[from].Text, "[") {
		return from
	}
	for i := from; i < row.CellOf(from).To; i++ {
		if t := strings.TrimSuffix(row.Tokens[i].Text, ":"); strings.HasSuffix(t, ")") || strings.HasSuffix(t, "]") {
			if !value.HasLetters(row.TextOf(layout.Span{From: from, To: i + 1}), 1) {
				return from // an area code: "(209) 333-9750"
			}
			return i + 1
		}
	}
	return from
}

// endBeforeLabel shortens the token range [from, to) of row so that it stops before another field's label. It
// returns the new end index, or to if the range contains no such label.
func (r Reader) endBeforeLabel(row *layout.Row, from, to int) int {
	if r.hasOnlyLabels(row, from, to) {
		return from
	}
	for _, o := range r.Page.LabelsOnRow(row) {
		// A value may begin with a word that is also a label: "Defendant damaged the rear axle".
		if o.At.From >= from && o.At.From < to && (o.Edge || o.At.From == from && to-o.At.To <= maxInlineValueWords) && !r.isPartOfValue(o, from) {
			to = o.At.From
		}
	}
	for to > from && isCheckbox(row, to-1) && to < len(row.Tokens) {
		to-- // the checkbox belongs to the other field
	}
	return to
}

// maxInlineValueWords is the maximum number of words in a value that follows its label without a colon or gap.
const maxInlineValueWords = 3

// textBelow returns the first line of text below the label m, or false if there is none that may be its value.
func (r Reader) textBelow(m page.LabelMatch) (line, bool) {
	cell, ok := r.cellBelow(m)
	if !ok || !r.isOwnText(m, cell) {
		return line{}, false
	}
	return r.textUpToLabel(cell.row, cell.at.From)
}

// cellBelow returns the first cell below the label m, in its column, or false if there is none nearby.
func (r Reader) cellBelow(m page.LabelMatch) (line, bool) {
	labelBox, h := m.Row.BoxOf(m.At), r.Page.Layout.Heights[m.Row.Page]
	for _, b := range r.Page.Layout.Below(m.Row, 4) {
		if b.Box[1]-labelBox[3] > page.Reach*h {
			break
		}
		for _, c := range cellsUnder(b, labelBox) {
			if box := b.BoxOf(c); box[0] >= labelBox[0]-4*h && box[1] >= labelBox[1]+h/2 && !isLabelNote(b.TextOf(c)) {
				return line{b, c}, true
			}
		}
	}
	return line{}, false
}

// isLabelNote reports whether text is a parenthesised note on the label above it: "(miles)".
func isLabelNote(text string) bool {
	return strings.HasPrefix(text, "(") && strings.HasSuffix(text, ")")
}

// labelUnit returns the unit named in the label m or in a note on the line below it, or "".
func (r Reader) labelUnit(m page.LabelMatch) string {
	if u := value.UnitFromLabel(m.Row.TextOf(layout.Span{From: m.At.From, To: max(skipBrackets(m.Row, m.At.To), m.At.To)})); u != "" {
		return u
	}
	for _, b := range r.Page.Layout.Below(m.Row, 1) {
		for _, c := range cellsUnder(b, m.Row.BoxOf(m.At)) {
			if isLabelNote(b.TextOf(c)) {
				return value.UnitFromLabel(b.TextOf(c))
			}
		}
	}
	return ""
}

// filledInRatio is the minimum ratio of the text height of an entry to that of a small form label.
const filledInRatio = 1.2

// valueIsBelow uses font sizes to decide whether the value of the label m is the text below it instead of the text
// beside it. The result is true if the text beside is as small as the label and the text below is larger.
func valueIsBelow(m page.LabelMatch, beside, below line) bool {
	labelHeight := maxTokenHeight(line{m.Row, m.At})
	return maxTokenHeight(beside) < filledInRatio*labelHeight && maxTokenHeight(below) >= filledInRatio*labelHeight
}

// maxTokenHeight returns the height of the tallest token in l, at least 1.
func maxTokenHeight(l line) float64 {
	height := 1
	for _, t := range l.row.Tokens[l.at.From:l.at.To] {
		height = max(height, t.Box.H())
	}
	return float64(height)
}

// firstValueLine returns the first line of the value for the label m and whether that line is to the right of or
// below the label. It returns false if the label has no value.
func (r Reader) firstValueLine(m page.LabelMatch) (line, page.Relation, bool) {
	beside, isBeside := r.textRightOf(m)
	under, isUnder := r.textBelow(m)
	if isBeside && (sameCell(m, beside) && (m.Edge || value.HasDigit(beside.text())) ||
		!(isUnder && (valueIsBelow(m, beside, under) || r.Page.IsBoxLabel(m) || r.isBelowOnlyByWords(m, under)))) {
		return beside, page.RightOf, true
	}
	return under, page.Below, isUnder
}

// sameCell reports whether the value l is in the same cell as its label m: "Date: 3 May".
func sameCell(m page.LabelMatch, l line) bool {
	return l.row == m.Row && l.row.Tokens[l.at.From].Cell == m.Row.Tokens[m.At.From].Cell
}
