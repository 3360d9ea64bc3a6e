package page

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

const (
	boxLine = 1.2 // maximum word heights between the lines of a box
	boxRows = 8   // rows searched, including those of neighbouring boxes
)

// Boxed reports whether the label m heads a form box, so that its value is below it and the text beside it is the
// next box's label. A list of labels with values beside them looks similar, but has a value beside every line,
// whereas a filled-in box usually has a line with a number, such as a house number.
func (r *Page) Boxed(m LabelMatch) bool {
	return r.isInLabelRow(m) || r.hasFigureBelow(m) || len(r.formBoxLines(m)) > 0
}

// isInLabelRow reports whether m is in a row of labels that are each above their value: the last cell is a label
// too, and there is text below both.
func (r *Page) isInLabelRow(m LabelMatch) bool {
	end := m.Row.Cells[len(m.Row.Cells)-1]
	if m.At.To > end.From || m.At != m.cell() || strings.HasSuffix(m.Row.Tokens[end.To-1].Text, ":") ||
		!slices.ContainsFunc(r.OnLabels(m.Row), func(o LabelMatch) bool { return o.Sim == 1 && o.At == end }) {
		return false
	}
	return r.textStartingBelow(m.Row, m.At) != "" && r.textStartingBelow(m.Row, end) != ""
}

// textStartingBelow returns the text of the cell in the row below rw that is left-aligned with span, or "".
func (r *Page) textStartingBelow(rw *layout.Row, span layout.Span) string {
	h := r.Layout.Heights[rw.Page]
	if c := r.linesUnder(rw, rw.BoxOf(span)[0], h-1, 1); c != nil && r.Layout.Rows[c[0].Row].Box[1]-rw.Box[3] < Reach*h {
		return c[0].Raw
	}
	return ""
}

// linesUnder returns the cells in the next n rows that start within slack pixels of x.
func (r *Page) linesUnder(rw *layout.Row, x, slack, n int) (lines []Candidate) {
	for _, b := range r.Layout.Below(rw, n) {
		if at, ok := cellAt(b, x, slack); ok {
			lines = append(lines, textAt(b, at))
		}
	}
	return lines
}

// hasFigureBelow reports whether the label m and the digit-free cell beside it both have text below them, and the
// text below m has a digit: "Fee paid" beside "Vehicle", above 110.00 and a make.
func (r *Page) hasFigureBelow(m LabelMatch) bool {
	k := m.Row.Tokens[m.At.From].Cell
	if m.At != m.Row.Cells[k] || k+1 == len(m.Row.Cells) || strings.HasSuffix(m.Row.TextOf(m.At), ":") || value.HasDigit(m.Row.TextOf(m.Row.Cells[k+1])) {
		return false
	}
	return value.HasDigit(r.textStartingBelow(m.Row, m.At)) && r.textStartingBelow(m.Row, m.Row.Cells[k+1]) != ""
}

// formBoxLines returns the lines of the form box that the label m heads, or nil if it heads none.
func (r *Page) formBoxLines(m LabelMatch) (lines []Candidate) {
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

// formBoxValue returns the name or address in the form box that the label m heads. If a name and an address share
// the label, the first line is the name.
func (r *Page) formBoxValue(m LabelMatch, spec doc.FieldSpec) (c Candidate, ok bool) {
	lines := r.formBoxLines(m)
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
		c = c.joinedWith("\n", l)
	}
	c.Type = spec.Type
	c.Value, ok = value.Canonical(spec.Type, c.Raw, r.Hints)
	return c, ok
}
