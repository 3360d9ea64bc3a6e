package induction

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/read/ocr/ticks"
)

// This file reads tick boxes. A group of boxes is read as the captions of those that are ticked, and a single box as
// its own sign. That text is then looked up like any other option.

// captionOf returns the words after a box in its cell, or else those before it, or else the nearest cell in its row.
func captionOf(box *token) []*token {
	own, at := box.cell.tokens, box.index-box.cell.tokens[0].index
	from, to := at, at+1
	for to < len(own) && !own[to].isTick() {
		to++
	}
	for from > 0 && !own[from-1].isTick() && !own[from-1].endsLabel() {
		from--
	}
	cells, i := box.cell.line.cells, box.cell.index
	switch followsCaption := own[len(own)-1].isTick() && from < at; {
	case followsCaption:
		return own[from:at]
	case to > at+1:
		return own[at+1 : to]
	case i+1 < len(cells) && !cells[i+1].tokens[0].isTick() &&
		(i == 0 || cells[i+1].left-box.right < box.left-cells[i-1].right):
		return cells[i+1].tokens
	case at > 0:
		return own[:at]
	case i > 0:
		return cells[i-1].tokens
	}
	return nil
}

// groupOf returns the boxes that form a group of the given kind with box, in reading order.
func groupOf(box *token, kind flow) []*token {
	if !box.isTick() {
		return nil
	}
	group := []*token{box}
	for kind != singleBox {
		if before := nextBox(group[0], kind, -1); before != nil {
			group = slices.Insert(group, 0, before)
		} else if after := nextBox(last(group), kind, 1); after != nil {
			group = append(group, after)
		} else {
			break
		}
	}
	return group
}

// nextBox returns the adjacent box of a row or a column, or nil. A label ends a row of boxes.
func nextBox(box *token, kind flow, direction int) *token {
	l := box.line()
	for i := box.index + direction; i >= 0 && i < len(l.text.tokens); i += direction {
		t := l.text.tokens[i]
		lines := value.Abs(t.line().index - l.index)
		leavesRow := lines > 0 || t.endsLabel() || value.Abs(t.cell.index-box.cell.index) > 1
		isInColumn := lines == 1 && t.overlap(box.span) > 0 && value.Abs(t.line().y-l.y) < 3*l.height
		switch {
		case kind == rowOfBoxes && leavesRow, lines > 1:
			return nil
		case t.isTick() && (kind == rowOfBoxes || isInColumn):
			return t
		}
	}
	return nil
}

func tickedIn(group []*token) []*token {
	return filter(group, func(box *token) bool { return box.text == ticks.On })
}

// tickedCaptions returns the captions of the ticked boxes of a group.
func tickedCaptions(group []*token) (captions []string) {
	for _, box := range tickedIn(group) {
		captions = append(captions, textOf(captionOf(box)))
	}
	return captions
}

// locateBoxes returns the groups of boxes that stand for the value want: those that the passage cites, and those whose
// ticked captions spell the value.
func (p *page) locateBoxes(spec doc.FieldSpec, want string, passage []*token) (places []*place) {
	cited := value.Squash(textOf(passage)) // the passage may have been located at equal words elsewhere
	isInPassage := func(t *token) bool { return slices.Contains(passage, t) }
	for _, box := range filter(p.tokens, (*token).isTick) {
		at := boxPlace(spec, box, want)
		isChosen := len(at.tokens) > 1 && box.text == ticks.On || len(at.tokens) == 1 && spec.Type == doc.YesNo
		if !isChosen || slices.ContainsFunc(places, func(o *place) bool { return o.start() == at.start() }) {
			continue
		}
		caption := captionOf(box)
		isCited := isInPassage(box) || slices.ContainsFunc(caption, isInPassage) ||
			cited != "" && value.Squash(textOf(caption)) == cited
		isSpelled := spells(spec, strings.Join(optionTexts(at.tokens), " "), want)
		if isCited && (hasOptions(spec) || spec.Repeated) || isSpelled && (cited == "" || spec.Type != doc.YesNo) {
			places = append(places, at)
		}
	}
	return places
}

// boxPlace returns the group in which box may stand for a value. The group may consist of box alone.
func boxPlace(spec doc.FieldSpec, box *token, want string) *place {
	kind, inRow := singleBox, len(groupOf(box, rowOfBoxes))
	switch {
	case spec.Type == doc.YesNo && (inRow != 2 || truthOf(textOf(captionOf(box))) == ""):
	case inRow > 1:
		kind = rowOfBoxes
	case len(groupOf(box, columnOfBoxes)) > 1:
		kind = columnOfBoxes
	}
	return &place{mode: asOption, tokens: groupOf(box, kind), value: want, extents: []extent{{flow: kind}}}
}

// contradictsTicks reports whether tokens are a group of boxes in which v is the caption of an empty box, and of no ticked box.
func contradictsTicks(spec doc.FieldSpec, tokens []*token, v string) bool {
	if len(tokens) < 2 || count(tokens, (*token).isTick) < len(tokens) {
		return false
	}
	named := filter(tokens, func(box *token) bool { return spells(spec, textOf(captionOf(box)), v) })
	return len(named) > 0 && len(tickedIn(named)) == 0
}

// replaceEmptyCaptions returns the places of the value want without the captions of empty boxes, which every document
// prints. If no place remains, it returns the groups of those boxes.
func (p *page) replaceEmptyCaptions(spec doc.FieldSpec, want string, places []*place) []*place {
	var groups []*place
	for _, box := range filter(p.tokens, (*token).isTick) {
		caption := captionOf(box)
		isCaption := func(at *place) bool { return !at.start().isTick() && sharesToken(at.tokens, caption) }
		if !slices.ContainsFunc(places, isCaption) {
			continue
		}
		if group := boxPlace(spec, box, want); contradictsTicks(spec, group.tokens, want) {
			places, groups = slices.DeleteFunc(places, isCaption), append(groups, group)
		}
	}
	if len(places) == 0 {
		return groups
	}
	return places
}
