package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// yesNoAnswer is the value of a yes/no field and the text or checkbox that states it.
type yesNoAnswer struct {
	line
	yes      bool
	relation page.Relation
	isOpen   bool // the page allows another reading
}

// readYesNo reads the value of a yes/no form field. m is the field's label on the page, and spec is its definition.
func (r Reader) readYesNo(m page.LabelMatch, spec doc.FieldSpec) []labelledValue {
	a, ok := r.findAnswer(m)
	if !ok {
		return nil
	}
	c := candidateFromLines(spec.Type, a.line)
	c.Value = yesOrNo(a.yes)
	return []labelledValue{{Candidate: c, relation: a.relation}}
}

// HasOpenAnswer reports whether the yes/no field f is read from checkboxes that allow another reading.
func (r Reader) HasOpenAnswer(f doc.Field) bool {
	return f.Type == doc.YesNo && f.Box != nil && slices.ContainsFunc(r.Page.Matches, func(m page.LabelMatch) bool {
		if m.Field < 0 || r.Page.Fields[m.Field].Name != f.Name || r.Page.PageNumber(m.Row.Page) != f.Page {
			return false
		}
		a, ok := r.findAnswer(m)
		return ok && a.isOpen && f.Box.Overlaps(a.box())
	})
}

// findAnswer returns the answer at the label m: from checkboxes captioned yes and no, from the label's own checkboxes,
// or from a written word.
func (r Reader) findAnswer(m page.LabelMatch) (yesNoAnswer, bool) {
	options, relation := r.findOptions(m)
	var ticked, empty []yesNoAnswer
	for _, o := range options {
		if v := r.parseYesNo(o.text()); v != "" && o.on {
			ticked = append(ticked, yesNoAnswer{line: o.line, yes: v == "yes", relation: relation})
		} else if v != "" {
			empty = append(empty, yesNoAnswer{line: o.line, yes: v != "yes", relation: relation}) // "[ ] yes"
		}
	}
	switch {
	case len(ticked) > 0:
		ticked[0].isOpen = len(ticked) > 1 && len(empty) == 0 && ticked[1].yes != ticked[0].yes
		return ticked[0], true
	case len(empty) > 0:
		return empty[0], len(empty) == 1 // otherwise neither box is ticked
	}
	if boxes, isOpen := r.findOwnBoxes(m); boxes.row != nil {
		a, ok := r.readBoxes(boxes)
		a.relation, a.isOpen = page.RightOf, a.isOpen || isOpen
		return a, ok
	}
	first, relation, ok := r.firstValueLine(m)
	if !ok {
		return yesNoAnswer{}, false
	}
	word, _, _ := strings.Cut(first.text(), ",")
	v := r.parseYesNo(word)
	return yesNoAnswer{line: first, yes: v == "yes", relation: relation}, v != ""
}

// parseYesNo returns "yes" or "no" if text is a word for either, and otherwise "".
func (r Reader) parseYesNo(text string) string {
	if v, ok := value.Canonical(doc.YesNo, text, r.Page.Hints); ok {
		return v
	}
	return ""
}

// readBoxes returns the answer in a run of checkboxes without captions. Several boxes are a row of a matrix, and the
// heading above the ticked box is the answer. There is no answer if a third column, such as "N/A", is ticked.
func (r Reader) readBoxes(boxes line) (yesNoAnswer, bool) {
	row, from := boxes.row, boxes.at.From
	headings, header := r.findBoxHeadings(boxes)
	a := yesNoAnswer{line: lineOf(row, from, from+1), yes: isChecked(row, from)}
	if len(headings) == 1 { // the other boxes of a matrix may be unread
		hasHeading := func(v string) bool {
			return slices.ContainsFunc(header.Cells, func(c layout.Span) bool { return r.parseYesNo(header.TextOf(c)) == v })
		}
		a.isOpen = headings[0] == "no" || header != nil && hasHeading("yes") && hasHeading("no") && (headings[0] != "yes" || !a.yes)
		return a, true
	}
	var ticked []int
	for i := range headings {
		if isChecked(row, from+i) {
			ticked = append(ticked, i)
		}
	}
	if len(ticked) == 0 {
		return a, false
	}
	columns := func(v string) int { return count(headings, func(h string) bool { return h == v }) }
	heading, isClear := headings[ticked[0]], len(ticked) == 1 && columns("yes") == 1 && columns("no") == 1
	if heading == "" {
		a.isOpen = true
		return a, !isClear
	}
	at := from + ticked[0]
	return yesNoAnswer{line: lineOf(row, at, at+1), yes: heading == "yes", isOpen: !isClear}, true
}

// findBoxHeadings returns "yes", "no" or "" for each of boxes, according to the nearest text above them. header is the
// row of that text, or nil.
func (r Reader) findBoxHeadings(boxes line) (headings []string, header *layout.Row) {
	tokens := boxes.row.Tokens[boxes.at.From:boxes.at.To]
	headings = make([]string, len(tokens))
	first, _ := r.Page.RowsOfPage(boxes.row.Page)
	for _, row := range slices.Backward(r.Page.Layout.Rows[first:boxes.row.Index]) {
		cells := slices.DeleteFunc(cellsUnder(row, boxes.box()), func(c layout.Span) bool { return !value.HasAlnum(row.TextOf(c)) })
		if len(cells) == 0 {
			continue // another row of the matrix
		}
		if slices.ContainsFunc(cells, func(c layout.Span) bool { return hasCheckbox(row, c) }) {
			break // captions of other boxes
		}
		for _, c := range cells {
			covered := count(tokens, func(t layout.Token) bool { return layout.InColumn(t.Box, row.BoxOf(c)) })
			if covered == 0 {
				continue // between two columns
			}
			for _, word := range row.Tokens[c.From:c.To] {
				if covered == 1 {
					word.Box = row.BoxOf(c) // "No opinion" is one heading
				}
				headings[nearestToken(tokens, word.Box)] += " " + word.Text
			}
		}
		for i, text := range headings {
			headings[i] = r.parseYesNo(strings.TrimSpace(text))
		}
		return headings, row
	}
	return headings, nil
}

// nearestToken returns the index of the token that is horizontally nearest to box.
func nearestToken(tokens []layout.Token, box doc.Box) (nearest int) {
	for i, t := range tokens {
		if gapBetween(t.Box, box) < gapBetween(tokens[nearest].Box, box) {
			nearest = i
		}
	}
	return nearest
}
