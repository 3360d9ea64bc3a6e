package page

import (
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// textBeside returns the possible values of a text field that are printed next to its label m, each with a score.
// If the label is the caption of a box on a form, it uses the box's content. Otherwise it uses the text after or
// below the label. spec is the field's definition.
func (r *Page) textBeside(m LabelMatch, spec doc.FieldSpec) []Scored {
	if m.At.From > m.cell().From && !m.Edge && isNameOrText(spec) {
		return nil // a word in running text
	}
	if c, ok := r.numberAtCombinedLabel(m, spec); ok {
		return []Scored{c}
	}
	if c, ok := r.formBoxValue(m, spec); ok {
		return []Scored{r.Score(spec, c, r.LabelFeatures(m, c, Below, 0))}
	}
	right, atRight := r.textRight(m, spec)
	below, under := r.textBelow(m, spec)
	data := func(c Candidate) bool { return locale.Has("data captions", c.Raw) || strings.Contains(c.Raw, "#") }
	heads := under && (r.isInLabelRow(m) || spec.Type == doc.Name && data(right) && !data(below) || // a row of labels with their values below
		spec.Type == doc.Identifier && strings.Contains(right.Raw, " ") && BareNumber.MatchString(right.Raw)) // a phone number in the next column
	switch {
	case atRight && !heads:
		return r.scoreVariants(m, spec, right, r.LabelFeatures(m, right, RightOf, 0))
	case under && (m.Sim == 1 || m.Edge): // an inexact label within longer text has no value below
		return r.scoreVariants(m, spec, below, r.LabelFeatures(m, below, Below, 0))
	}
	return nil
}

// isNameOrText reports whether spec is a name or text field.
func isNameOrText(spec doc.FieldSpec) bool { return spec.Type == doc.Name || spec.Type == doc.Text }

// textRight returns the text to the right of the label m as a candidate value. It takes the rest of the label's
// cell, or else the next cell. spec is the field's definition. The bool is false if there is no valid value.
func (r *Page) textRight(m LabelMatch, spec doc.FieldSpec) (Candidate, bool) {
	row := m.Row
	from := m.At.To
	for from < len(row.Tokens) && !value.HasAlnum(row.Tokens[from].Text) {
		from++
	}
	if from >= len(row.Tokens) || strings.ContainsAny(row.TextOf(layout.Span{From: m.At.To, To: from}), "©®") {
		return Candidate{}, false
	}
	to, inCell := row.CellOf(from).To, row.Tokens[from].Cell == row.Tokens[m.At.To-1].Cell
	text := row.TextOf(layout.Span{From: from, To: to})
	far := !inCell && len(row.Cells) > 2 && row.Tokens[from].Box[0]-row.Tokens[from-1].Box[2] > r.maxValueGap(m) // if the row has nothing else, the distance does not matter
	if far || inCell && (isNameOrText(spec) && locale.Is("code captions", text) || isLabelNote(text)) || numberedLabel.MatchString(text) {
		return Candidate{}, false
	}
	if strings.HasSuffix(row.Tokens[to-1].Text, ":") && to-from <= 3 || spec.Type == doc.Identifier && isNumberMark(row.Tokens[to-1].Text) ||
		inCell && locale.Is("names", text) {
		// Skip a second label such as "Name:", or the rest of this label.
		if to >= len(row.Tokens) {
			return Candidate{}, false
		}
		from, to = to, row.CellOf(to).To
	}
	to = r.endBeforeLabel(row, from, to)
	if spec.Type == doc.Name {
		to = r.endBeforeAttachedLabel(row, from, to)
	}
	return r.textCandidate(row, layout.Span{From: from, To: to}, spec)
}

// isLabelNote reports whether text is a bracketed note of at least four words after a label: "Advertiser (legal
// name, as on file)".
func isLabelNote(text string) bool { return IsDefinedTerm(text) && strings.Count(text, " ") >= 3 }

// maxValueGap returns the maximum distance in pixels from the label m to a value on its right. A label with a
// colon, or alone in its cell, can reach across a form.
func (r *Page) maxValueGap(m LabelMatch) int {
	h := r.Layout.Heights[m.Row.Page]
	if m.Edge {
		w, _ := r.PageSize(r.Layout.Pages[m.Row.Page])
		return max(25*h, w*9/20)
	}
	return 25 * h
}

// endBeforeLabel shortens the token range [from, to) of row so that it stops before the next field label. It
// returns the new end index.
func (r *Page) endBeforeLabel(row *layout.Row, from, to int) int {
	for _, o := range r.LabelsOnRow(row) {
		if o.At.From >= from && o.At.From < to && (o.Edge || o.At.From == from) {
			to = o.At.From
		}
	}
	return to
}

// textBelow returns the text of the cell below the label m as a candidate value. spec is the field's definition.
// The bool is false if there is no valid value.
func (r *Page) textBelow(m LabelMatch, spec doc.FieldSpec) (Candidate, bool) {
	lb, h := m.Row.BoxOf(m.At), r.Layout.Heights[m.Row.Page]
	for _, b := range r.rowsInReach(m, 3) {
		for _, cell := range b.Cells {
			box := b.BoxOf(cell)
			flush := value.Abs(box[2]-lb[2]) < h // right-aligned
			if layout.InColumn(box, lb) && (box[0] > lb[0]-4*h || flush) && box[1] >= lb[1]+h/2 && !numberedLabel.MatchString(b.TextOf(cell)) {
				return r.textCandidate(b, layout.Span{From: cell.From, To: r.endBeforeLabel(b, cell.From, cell.To)}, spec)
			}
		}
	}
	return Candidate{}, false
}

// numberedLabel matches the label of a numbered form field: "4. Date written".
var numberedLabel = pattern.New(`^\d{1,2}\.\s\p{Lu}[^\d]*$`)

// textCandidate turns the words in the span s of row into a candidate value for a field. spec is the field's
// definition, and the text is trimmed to the format that it requires. The bool is false if the text is not a valid
// value or looks like a sentence.
func (r *Page) textCandidate(row *layout.Row, s layout.Span, spec doc.FieldSpec) (Candidate, bool) {
	for s.From < s.To && !value.HasAlnum(row.Tokens[s.From].Text) && !strings.HasPrefix(row.Tokens[s.From].Text, "(") {
		s.From++
	}
	if s.From >= s.To {
		return Candidate{}, false
	}
	if spec.Type == doc.Name && s.To-s.From > 1 && locale.Is("names", row.Tokens[s.From].Text) && strings.HasSuffix(row.Tokens[s.From].Text, ":") {
		s.From++ // "Name: Karl Ebert" under "Landlord"
	}
	switch spec.Type {
	case doc.Identifier:
		return r.identifierCandidate(row, s, spec)
	case doc.Number, doc.Currency, doc.Country:
		s.To = min(s.To, s.From+2)
	}
	c, ok := r.valueAt(row, s, spec)
	if !ok || isNameOrText(spec) && (s.To-s.From > 10 || s.To-s.From > 3 && unicode.IsLower([]rune(c.Raw)[0])) { // a sentence
		return Candidate{}, false
	}
	return c, true
}

// valueAt turns the words in the span s of row into a candidate value for the field that spec defines. ok is false
// if the words are not a valid value, or if they are all or part of a label.
func (r *Page) valueAt(row *layout.Row, s layout.Span, spec doc.FieldSpec) (c Candidate, ok bool) {
	c = textAt(row, s)
	text := strings.TrimLeft(c.Raw, ":;.,#*= ")
	if spec.Type == doc.Identifier && spec.Pattern == "" {
		text = value.BareIdentifier(text)
	}
	c.Type = spec.Type
	c.Value, ok = value.Canonical(spec.Type, text, r.Hints)
	return c, ok && !r.isLabel(c.Raw) && !strings.HasSuffix(c.Raw, ":") && !strings.HasSuffix(c.Raw, " /")
}
