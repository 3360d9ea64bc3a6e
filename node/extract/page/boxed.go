package page

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

const (
	boxLine = 1.2 // word heights between the lines of a box at most: more is a blank line, which ends it
	boxRows = 8   // in which they stand, with those of other boxes
)

// Boxed says whether a caption heads a box of a form: what it names stands under it, and what stands beside it is the caption
// of the next box. A list of captions with their values beside them looks the same at first, but goes on beside each line; and
// of several lines that somebody filled in one has a number, as that of a house.
func (r *Page) Boxed(m LabelMatch) bool {
	return r.amongCaptions(m) || r.overFigure(m) || len(r.box(m)) > 0
}

// amongCaptions says whether a caption stands in a row of captions, each over its value: the last one is a caption as well, and
// something begins under both.
func (r *Page) amongCaptions(m LabelMatch) bool {
	end := m.Row.Cells[len(m.Row.Cells)-1]
	if m.At.To > end.From || m.At != m.cell() || strings.HasSuffix(m.Row.Tokens[end.To-1].Text, ":") ||
		!slices.ContainsFunc(r.OnLabels(m.Row), func(o LabelMatch) bool { return o.Sim == 1 && o.At == end }) {
		return false
	}
	return r.under(m.Row, m.At) != "" && r.under(m.Row, end) != ""
}

// under gives the text that begins right under a span, on the next row; "" for none.
func (r *Page) under(rw *layout.Row, at layout.Span) string {
	h := r.Layout.Heights[rw.Page]
	for _, b := range r.Layout.Below(rw, 1) {
		if cell, ok := cellAt(b, rw.BoxOf(at)[0], h-1); ok && b.Box[1]-rw.Box[3] < Reach*h {
			return b.TextOf(cell)
		}
	}
	return ""
}

// overFigure says whether a caption and what stands beside it are both over something, and only what is under the caption has a
// digit: "Fee paid" beside "Vehicle", over 110.00 and a make.
func (r *Page) overFigure(m LabelMatch) bool {
	k := m.Row.Tokens[m.At.From].Cell
	if m.At != m.Row.Cells[k] || k+1 == len(m.Row.Cells) || strings.HasSuffix(m.Row.TextOf(m.At), ":") || value.HasDigit(m.Row.TextOf(m.Row.Cells[k+1])) {
		return false
	}
	return value.HasDigit(r.under(m.Row, m.At)) && r.under(m.Row, m.Row.Cells[k+1]) != ""
}

// box gives the lines under a caption that heads a box; none where it heads none.
func (r *Page) box(m LabelMatch) (lines []Candidate) {
	cell := m.cell()
	if m.At.To < cell.To || cell.To == len(m.Row.Tokens) || strings.HasSuffix(m.Row.Tokens[cell.To-1].Text, ":") {
		return nil
	}
	next := m.Row.BoxOf(m.Row.Cells[m.Row.Tokens[cell.To].Cell])
	last, h := m.Row.BoxOf(m.At), r.Layout.Heights[m.Row.Page]
	left, number := last[0], false
	for _, b := range r.Layout.Below(m.Row, boxRows) {
		at, ok := cellAt(b, left, h-1)
		if !ok {
			continue // of another box
		}
		box, text := b.BoxOf(at), b.TextOf(at)
		if float64(box[1]-last[3]) > boxLine*float64(h) || strings.HasSuffix(text, ":") || slices.ContainsFunc(r.OnLabels(b), func(o LabelMatch) bool { return o.At.From == at.From }) {
			break
		}
		beside := slices.ContainsFunc(b.Cells[b.Tokens[at.From].Cell+1:], func(c layout.Span) bool { return b.BoxOf(c)[0] < next[2] })
		number = number || !beside && value.HasDigit(text)
		last, lines = box, append(lines, Candidate{Raw: text, Page: b.Page, Row: b.Index, Box: box, Conf: b.ConfOf(at), At: at})
	}
	if !number {
		return nil
	}
	return lines
}

// boxed gives the text of a box for a field whose caption heads it. Of a name and an address with one caption the first line is
// the name.
func (r *Page) boxed(m LabelMatch, spec doc.FieldSpec) (Candidate, bool) {
	lines := r.box(m)
	if len(lines) == 0 || spec.Type != doc.Address && spec.Type != doc.Name {
		return Candidate{}, false
	}
	named := slices.ContainsFunc(r.OnLabels(m.Row), func(o LabelMatch) bool { return o.At == m.At && r.Fields[o.Field].Type == doc.Name })
	switch {
	case spec.Type == doc.Name:
		lines = lines[:1]
	case named && len(lines) > 1:
		lines = lines[1:]
	}
	out := lines[0]
	out.Type = spec.Type
	parts := []string{out.Raw}
	for _, l := range lines[1:] {
		parts, out.Box, out.Conf = append(parts, l.Raw), out.Box.Union(l.Box), min(out.Conf, l.Conf)
	}
	out.Raw = strings.Join(parts, "\n")
	v, ok := value.Canonical(spec.Type, out.Raw, r.Hints)
	out.Value = v
	return out, ok
}
