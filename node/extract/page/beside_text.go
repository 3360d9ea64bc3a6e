package page

import (
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/value"
)

// textBeside gives the text that a label points at: that of its box, or else what follows it or stands under it.
func (r *Page) textBeside(m LabelMatch, spec doc.FieldSpec) []Scored {
	if m.At.From > m.cell().From && !m.Edge && isWords(spec) {
		return nil // a word of running text
	}
	if c, ok := r.boxed(m, spec); ok {
		return []Scored{r.Score(spec, c, r.Labelled(m, c, Below, 0))}
	}
	right, atRight := r.textRight(m, spec)
	below, under := r.textBelow(m, spec)
	data := func(c Candidate) bool { return locale.Has("data captions", c.Raw) || strings.Contains(c.Raw, "#") }
	heads := under && (r.amongCaptions(m) || spec.Type == doc.Name && data(right) && !data(below) || // a row of labels, values under them
		spec.Type == doc.Identifier && strings.Contains(right.Raw, " ") && BareNumber.MatchString(right.Raw)) // a telephone of the next column
	switch {
	case atRight && !heads:
		return r.variants(m, spec, right, r.Labelled(m, right, RightOf, 0))
	case under && (m.Sim == 1 || m.Edge): // what only resembles a label, and goes on, heads nothing
		return r.variants(m, spec, below, r.Labelled(m, below, Below, 0))
	}
	return nil
}

// isWords says whether a field is a name or a short text.
func isWords(spec doc.FieldSpec) bool { return spec.Type == doc.Name || spec.Type == doc.Text }

// textRight makes a candidate of what follows the label: the rest of its cell,
// else the next cell.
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
	far := !inCell && len(row.Cells) > 2 && row.Tokens[from].Box[0]-row.Tokens[from-1].Box[2] > r.farRight(m) // with nothing else on the line it is meant, however far
	if far || inCell && (isWords(spec) && locale.Is("code captions", text) || explains(text)) || formCaption.MatchString(text) {
		return Candidate{}, false
	}
	if strings.HasSuffix(row.Tokens[to-1].Text, ":") && to-from <= 3 || spec.Type == doc.Identifier && numberMark(row.Tokens[to-1].Text) ||
		inCell && locale.Is("names", text) {
		// a second label, such as "Name:", stands between, or the rest of this one: the value is behind it
		if to >= len(row.Tokens) {
			return Candidate{}, false
		}
		from, to = to, row.CellOf(to).To
	}
	to = r.beforeLabel(row, from, to)
	if spec.Type == doc.Name {
		to = r.beforeCaption(row, from, to)
	}
	return r.textCandidate(row, layout.Span{From: from, To: to}, spec)
}

// explains says whether a text is the rest of a caption, four words or more in brackets: "Advertiser (legal name, as on file)".
func explains(text string) bool { return IsTerm(text) && strings.Count(text, " ") >= 3 }

// farRight is how far to the right of a label its value may begin, in pixels: a
// label with a colon, or alone in its cell, points across a form.
func (r *Page) farRight(m LabelMatch) int {
	h := r.Layout.Heights[m.Row.Page]
	if m.Edge {
		w, _ := r.Extent(r.Layout.Pages[m.Row.Page])
		return max(25*h, w*9/20)
	}
	return 25 * h
}

// beforeLabel cuts a span where the next label begins.
func (r *Page) beforeLabel(row *layout.Row, from, to int) int {
	for _, o := range r.OnLabels(row) {
		if o.At.From >= from && o.At.From < to && (o.Edge || o.At.From == from) {
			to = o.At.From
		}
	}
	return to
}

// textBelow makes a candidate of the cell under the label.
func (r *Page) textBelow(m LabelMatch, spec doc.FieldSpec) (Candidate, bool) {
	lb, h := m.Row.BoxOf(m.At), r.Layout.Heights[m.Row.Page]
	for _, b := range r.inReach(m, 3) {
		for _, cell := range b.Cells {
			box := b.BoxOf(cell)
			flush := value.Abs(box[2]-lb[2]) < h // on the right
			if layout.InColumn(box, lb) && (box[0] > lb[0]-4*h || flush) && box[1] >= lb[1]+h/2 && !formCaption.MatchString(b.TextOf(cell)) {
				return r.textCandidate(b, layout.Span{From: cell.From, To: r.beforeLabel(b, cell.From, cell.To)}, spec)
			}
		}
	}
	return Candidate{}, false
}

// formCaption is a caption of a form whose fields are counted: "4. Date written".
var formCaption = pattern.New(`^\d{1,2}\.\s\p{Lu}[^\d]*$`)

// textCandidate makes a candidate of the tokens in s, cut to the form of spec.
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
		return r.identifier(row, s, spec)
	case doc.Number, doc.Currency, doc.Country:
		s.To = min(s.To, s.From+2)
	}
	c, ok := r.valueAt(row, s, spec)
	if !ok || isWords(spec) && (s.To-s.From > 10 || s.To-s.From > 3 && unicode.IsLower([]rune(c.Raw)[0])) { // a sentence
		return Candidate{}, false
	}
	return c, true
}

// valueAt makes a candidate for a field of the tokens in s, unless they are a caption or a part of one.
func (r *Page) valueAt(row *layout.Row, s layout.Span, spec doc.FieldSpec) (c Candidate, ok bool) {
	c = textAt(row, s)
	text := strings.TrimLeft(c.Raw, ":;.,#*= ")
	if spec.Type == doc.Identifier && spec.Pattern == "" {
		text = value.BareIdentifier(text)
	}
	c.Type = spec.Type
	c.Value, ok = value.Canonical(spec.Type, text, r.Hints)
	return c, ok && !r.isCaption(c.Raw) && !strings.HasSuffix(c.Raw, ":") && !strings.HasSuffix(c.Raw, " /")
}
