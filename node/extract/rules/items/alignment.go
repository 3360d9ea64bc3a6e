package items

import (
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Where neither spacing nor ruling lines divide two items, the lines between them do not show which description a wrapped
// line belongs to. The whole table may, because all its figures have the same vertical alignment.

// alignment is the position of an item's figures, as a share of the distance from its first line to its last.
type alignment float64

const (
	alignTop    alignment = 0
	alignMiddle alignment = 0.5
	alignBottom alignment = 1
)

// wrappedBody is a table body without ruling lines in which every line has an amount, or only a part of a description.
type wrappedBody struct {
	lines   []tableLine
	anchors []int
	roles   columnRoles
	texts   []doc.Box // the description in each line; empty if the line has none
	right   int       // the right edge of the longest description
	height  int       // of a line of text
}

// alignItems checks starts, the indexes of the items' first lines, against the alignments that fit the whole table. It
// returns the starts to use and, if the page allows another division too, the starts of that rival.
func (r *Reader) alignItems(lines []tableLine, anchors, starts []int, roles columnRoles) (chosen, rival []int) {
	b, ok := r.newWrappedBody(lines, anchors, roles)
	if !ok {
		return starts, nil
	}
	var fitting, wrapping [][]int
	for _, a := range []alignment{alignTop, alignMiddle, alignBottom} {
		first := 0
		if a == alignTop {
			first = starts[0] // text above the first item may apply to all
		}
		if division := b.divide(first, a); division != nil && b.agreesWithSpacing(division) && b.agreesWithCase(division) {
			if fitting = append(fitting, division); b.wrapsIntoAmounts(division) {
				wrapping = append(wrapping, division)
			}
		}
	}
	if len(wrapping) > 0 {
		starts, fitting = wrapping[0], wrapping
	}
	if i := slices.IndexFunc(fitting, func(other []int) bool { return !slices.Equal(other, starts) }); i >= 0 {
		rival = fitting[i]
	}
	return starts, rival
}

// newWrappedBody returns false if lines are not such a body, or if every line up to the last amount has an amount.
func (r *Reader) newWrappedBody(lines []tableLine, anchors []int, roles columnRoles) (wrappedBody, bool) {
	b := wrappedBody{anchors: anchors, roles: roles, height: r.page.Layout.Heights[lines[0].row.Page]}
	end := anchors[len(anchors)-1] + 1
	if end == len(anchors) {
		return b, false
	}
	for end < len(lines) && r.lineGap(lines, end) < b.height {
		end++
	}
	b.lines = lines[:end]
	for i, l := range b.lines {
		text := boxOfPieces(l.piecesIn(roles.text))
		_, isAnchor := slices.BinarySearch(anchors, i)
		if i > 0 && l.isSeparated || !isAnchor && (text.Empty() || len(l.row.Cells) > 1 || keyThenValue.MatchString(l.row.Text)) {
			return b, false
		}
		b.texts, b.right = append(b.texts, text), max(b.right, text[2])
	}
	return b, true
}

func boxOfPieces(pieces []layout.Piece) (box doc.Box) {
	for _, p := range pieces {
		box = box.Union(p.Row.BoxOf(p.At))
	}
	return box
}

func middleOf(box doc.Box) float64 { return float64(box[1]+box[3]) / 2 }

// divide returns the first line of each item if the figures have the alignment a, and the first item begins at start.
// It returns nil unless that accounts for every line.
func (b wrappedBody) divide(start int, a alignment) (starts []int) {
	for k, anchor := range b.anchors {
		limit := len(b.lines)
		if k+1 < len(b.anchors) {
			limit = b.anchors[k+1]
		}
		amount := middleOf(boxOfPieces(b.lines[anchor].piecesIn(b.roles.total)))
		first, end, least := middleOf(b.texts[start]), -1, float64(b.height)/3
		for last := anchor; last < limit; last++ {
			offset := math.Abs(first + float64(a)*(middleOf(b.texts[last])-first) - amount)
			if offset <= least && !b.texts[start].Empty() && !b.texts[last].Empty() {
				end, least = last+1, offset
			}
		}
		if end < 0 {
			return nil
		}
		starts, start = append(starts, start), end
	}
	if start < len(b.lines) {
		return nil
	}
	return starts
}

// agreesWithSpacing reports whether no lines within an item are clearly further apart than two items.
func (b wrappedBody) agreesWithSpacing(starts []int) bool {
	within, between, previous := 0, math.MaxInt32, starts[0]
	for i := previous + 1; i < len(b.lines); i++ {
		if b.texts[i].Empty() {
			continue
		}
		if b.lines[i].row.Page == b.lines[previous].row.Page {
			pitch := b.texts[i][1] - b.texts[previous][1]
			if _, isStart := slices.BinarySearch(starts, i); isStart {
				between = min(between, pitch)
			} else {
				within = max(within, pitch)
			}
		}
		previous = i
	}
	return !isClearlyWider(within, between, b.height)
}

// agreesWithCase reports whether no item begins in lower case, unless the table does.
func (b wrappedBody) agreesWithCase(starts []int) bool {
	isLower := func(i int) bool { return b.lines[i].continuesSentence(b.roles) }
	return isLower(0) || !slices.ContainsFunc(starts, isLower)
}

// wrapsIntoAmounts reports whether every line above an item's amount may continue in the next line: the two are
// left-aligned, and the next word is in lower case or would not have fitted. Other lines may be titles or remarks.
func (b wrappedBody) wrapsIntoAmounts(starts []int) bool {
	for k, start := range starts {
		for i := start; i < b.anchors[k]; i++ {
			next := b.lines[i+1].piecesIn(b.roles.text)
			if len(next) == 0 {
				continue // the figures are centred between two lines
			}
			word := next[0].Row.Tokens[next[0].At.From].Box
			isFull := b.texts[i][2]+b.height+word.W() > b.right
			if value.Abs(word[0]-b.texts[i][0]) > b.height/2 || !isFull && !b.lines[i+1].continuesSentence(b.roles) {
				return false
			}
		}
	}
	return true
}
