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
	if c := r.linesUnder(rw, rw.BoxOf(at)[0], h-1, 1); c != nil && r.Layout.Rows[c[0].Row].Box[1]-rw.Box[3] < Reach*h {
		return c[0].Raw
	}
	return ""
}

// linesUnder gives the cells of the next n rows that begin at x, give or take slack pixels.
func (r *Page) linesUnder(rw *layout.Row, x, slack, n int) (lines []Candidate) {
	for _, b := range r.Layout.Below(rw, n) {
		if at, ok := cellAt(b, x, slack); ok {
			lines = append(lines, textAt(b, at))
		}
	}
	return lines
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
	next := m.Row.BoxOf(m.Row.CellOf(cell.To))
	last, h := m.Row.BoxOf(m.At), r.Layout.Heights[m.Row.Page]
	number := false
	for _, c := range r.linesUnder(m.Row, last[0], h-1, boxRows) {
		b := r.Layout.Rows[c.Row]
		if float64(c.Box[1]-last[3]) > boxLine*float64(h) || strings.HasSuffix(c.Raw, ":") || slices.ContainsFunc(r.OnLabels(b), func(o LabelMatch) bool { return o.At.From == c.At.From }) {
			break
		}
		beside := c.At.To < len(b.Tokens) && b.Tokens[c.At.To].Box[0] < next[2]
		number = number || !beside && value.HasDigit(c.Raw)
		last, lines = c.Box, append(lines, c)
	}
	if !number {
		return nil
	}
	return lines
}

// boxed gives the text of a box for a field whose caption heads it. Of a name and an address with one caption the first line is
// the name.
func (r *Page) boxed(m LabelMatch, spec doc.FieldSpec) (c Candidate, ok bool) {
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
	c = lines[0]
	for _, l := range lines[1:] {
		c = c.and("\n", l)
	}
	c.Type = spec.Type
	c.Value, ok = value.Canonical(spec.Type, c.Raw, r.Hints)
	return c, ok
}
