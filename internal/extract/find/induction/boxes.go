package induction

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/read/ocr/ticks"
	"github.com/recto-edge/recto/node/doc"
)

// This file reads tick boxes. A group of boxes is read as the captions of those that are ticked, and a single box as its
// own sign. That text is then looked up like any other option.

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
	cells, i := box.cell.row.cells, box.cell.index
	switch followsCaption := own[len(own)-1].isTick() && from < at; {
	case followsCaption:
		return own[from:at]
	case to > at+1:
		return own[at+1 : to]
	case i+1 < len(cells) && !cells[i+1].tokens[0].isTick() && (i == 0 || cells[i+1].X0-box.X1 < box.X0-cells[i-1].X1):
		return cells[i+1].tokens
	case at > 0:
		return own[:at]
	case i > 0:
		return cells[i-1].tokens
	}
	return nil
}

// nameOf identifies a box by its caption and by the first word of its row.
func nameOf(box *token) hash {
	name := withinCell
	if i := slices.IndexFunc(box.cell.row.tokens, (*token).isWord); i >= 0 {
		name = name.add(box.cell.row.tokens[i].key)
	}
	for _, t := range captionOf(box) {
		if t.isWord() {
			name = name.add(t.key)
		}
	}
	return name
}

// boxesNamed returns the boxes with the given name.
func (p *page) boxesNamed(name hash) (boxes []*token) {
	for _, t := range p.tokens {
		if t.isTick() && nameOf(t) == name {
			boxes = append(boxes, t)
		}
	}
	return boxes
}

// groupOf returns the boxes that form a group of the given kind with box, in reading order.
func (p *page) groupOf(box *token, kind relation) []*token {
	group := []*token{box}
	for kind != singleBox {
		if before := p.nextBox(group[0], kind, -1); before != nil {
			group = slices.Insert(group, 0, before)
		} else if after := p.nextBox(group[len(group)-1], kind, 1); after != nil {
			group = append(group, after)
		} else {
			break
		}
	}
	return group
}

// nextBox returns the adjacent box of a row or a column, or nil. A label ends a row of boxes.
func (p *page) nextBox(box *token, kind relation, direction int) *token {
	r := box.cell.row
	for i := box.index + direction; i >= 0 && i < len(p.tokens); i += direction {
		t := p.tokens[i]
		switch lines := value.Abs(t.cell.row.index - r.index); {
		case kind == rowOfBoxes && (lines > 0 || t.endsLabel() || value.Abs(t.cell.index-box.cell.index) > 1), lines > 1:
			return nil
		case t.isTick() && (kind == rowOfBoxes || lines == 1 && t.isAligned(box.rect) && value.Abs(t.Y-box.Y) < 3*r.height):
			return t
		}
	}
	return nil
}

// readGroup returns the text of a group of boxes, which is "" if none is ticked, and the words that show it.
func readGroup(group []*token, kind relation) (text string, shown []*token) {
	var captions []string
	for _, box := range group {
		if kind == singleBox {
			return box.Text, group
		}
		if box.Text == ticks.On {
			captions, shown = append(captions, textOf(captionOf(box), "")), append(append(shown, box), captionOf(box)...)
		}
	}
	return strings.Join(captions, ", "), shown
}

// resolveGroup returns the boxes at the anchor a, or nil.
func (p *page) resolveGroup(a anchor) []*token {
	if boxes := p.boxesNamed(a.Label); a.Nth < len(boxes) {
		if group := p.groupOf(boxes[a.Nth], a.Relation); len(group) == a.Steps && group[0] == boxes[a.Nth] {
			return group
		}
	}
	return nil
}

// findTicked returns the groups of boxes that a passage may cite for the value want.
func (l *learner) findTicked(spec doc.FieldSpec, want string, passage []*token) (found []match) {
	isCited := func(box *token) bool {
		return slices.Contains(passage, box) || slices.ContainsFunc(captionOf(box), func(t *token) bool { return slices.Contains(passage, t) })
	}
	cited := value.Squash(textOf(passage, "")) // the passage may have been located at equal words elsewhere
	for _, box := range l.tokens {
		if !box.isTick() || l.inTable[box.index] {
			continue
		}
		if isCited(box) || cited != "" && value.Squash(textOf(captionOf(box), "")) == cited || len(passage) == 1 && passage[0].Text == box.Text {
			found = addGroups(found, l.matchGroups(spec, want, box))
		}
	}
	return found
}

// matchGroups returns the group in which box stands for the value want, if there is one.
func (l *learner) matchGroups(spec doc.FieldSpec, want string, box *token) []match {
	kinds := []relation{rowOfBoxes, columnOfBoxes}
	if spec.Type == doc.YesNo && !l.isPair(box) {
		kinds = []relation{singleBox}
	} else if spec.Type == doc.YesNo {
		kinds = kinds[:1]
	}
	for _, kind := range kinds {
		group := l.groupOf(box, kind)
		if kind != singleBox && (len(group) == 1 || box.Text != ticks.On) {
			continue
		}
		text, _ := readGroup(group, kind)
		return []match{l.newGroupMatch(group, kind, newOption(spec, text, want))}
	}
	return nil
}

func (l *learner) newGroupMatch(group []*token, kind relation, options ...option) match {
	m, name := match{occurrence{format: format{Conversions: lookup}, Extents: []extent{{}}, Options: options}, group}, nameOf(group[0])
	m.Anchors = []placedAnchor{{anchor: anchor{Relation: kind, Label: name, Nth: slices.Index(l.boxesNamed(name), group[0]), Steps: len(group)}}}
	return m
}

// findCaptions returns the groups whose ticked boxes are the values of fields, in the same order. Each value is its
// box's caption, or is located there.
func (l *learner) findCaptions(spec doc.FieldSpec, fields []doc.Field) (found []match) {
	for _, box := range l.tokens {
		if box.Text != ticks.On || l.inTable[box.index] {
			continue
		}
		for _, kind := range []relation{rowOfBoxes, columnOfBoxes} {
			group := l.groupOf(box, kind)
			if options := l.pairCaptions(spec, tickedIn(group), fields); len(group) > 1 && options != nil {
				found = addGroups(found, []match{l.newGroupMatch(group, kind, options...)})
				break
			}
		}
	}
	return found
}

// pairCaptions returns the option of each box, or nil unless the boxes stand for the values of fields.
func (l *learner) pairCaptions(spec doc.FieldSpec, boxes []*token, fields []doc.Field) (options []option) {
	if len(boxes) != len(fields) {
		return nil
	}
	for i, box := range boxes {
		caption := captionOf(box)
		o := newOption(spec, textOf(caption, ""), fields[i].Value)
		if len(caption) == 0 || !o.Evident && !(spec.Repeated && slices.Contains(l.tokensAt(fields[i]), caption[0])) {
			return nil
		}
		options = append(options, o)
	}
	return options
}

func tickedIn(group []*token) []*token {
	return slices.DeleteFunc(slices.Clone(group), func(box *token) bool { return box.Text != ticks.On })
}

// convertGroup returns the vote of the rule for its group of boxes, which is nil if the document lacks the group.
func (r *rule) convertGroup(spec doc.FieldSpec, group []*token) vote {
	text, shown := readGroup(group, r.Relation)
	if text == "" {
		return vote{isUnreadable: group == nil}
	}
	v := r.convert(spec, shown, text)
	if spec.Repeated {
		var values []string
		v = vote{tokens: shown, witnesses: r.witnesses}
		for _, box := range tickedIn(group) {
			item := r.convert(spec, shown, textOf(captionOf(box), ""))
			values, v.isUnreadable, v.isDerived = append(values, item.value), v.isUnreadable || item.isUnreadable, v.isDerived || item.isDerived
			v.witnesses = v.witnesses[:min(len(v.witnesses), len(item.witnesses))]
		}
		v.value = strings.Join(values, "\n")
	}
	v.used = group
	return v
}

// isPair reports whether box is one of two boxes for yes and no.
func (p *page) isPair(box *token) bool {
	group := p.groupOf(box, rowOfBoxes)
	return len(group) == 2 && truthOf(textOf(captionOf(box), "")) != ""
}

// addGroups adds the matches that found lacks.
func addGroups(found, added []match) []match {
	for _, m := range added {
		if !slices.ContainsFunc(found, func(o match) bool { return slices.Equal(o.Anchors, m.Anchors) }) {
			found = append(found, m)
		}
	}
	return found
}
