package page

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

const (
	boxLine = 1.2 // maximum word heights between the lines of a box
	boxRows = 8   // rows searched, including those of neighbouring boxes
)

// IsBoxLabel reports whether the label m is the caption of a box on a form. The label's value is then below it, and the
// text to its right is the caption of the next box.
//
// A list of labels with values to their right looks similar. The difference is that such a list has a value beside
// every line, while a filled-in box usually has a line with a number, such as a house number.
func (r *Page) IsBoxLabel(m LabelMatch) bool {
	return r.isInLabelRow(m) || r.hasFigureBelow(m) || len(r.formBoxLines(m)) > 0
}

// isInLabelRow reports whether the label m is in a row of labels that each have their value printed below. This is
// assumed if the row's last cell is also a label and both labels have text below them.
func (r *Page) isInLabelRow(m LabelMatch) bool {
	end := m.Row.Cells[len(m.Row.Cells)-1]
	if m.At.To > end.From || m.At != m.cell() || strings.HasSuffix(m.Row.Tokens[end.To-1].Text, ":") ||
		!slices.ContainsFunc(r.LabelsOnRow(m.Row), func(o LabelMatch) bool { return o.Sim == 1 && o.At == end }) {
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

// linesUnder returns the text cells below the row rw that are left-aligned at the position x. It searches the next
// n rows. slack is the tolerance in pixels.
func (r *Page) linesUnder(rw *layout.Row, x, slack, n int) (lines []Candidate) {
	for _, b := range r.Layout.Below(rw, n) {
		if at, ok := cellAt(b, x, slack); ok {
			lines = append(lines, textAt(b, at))
		}
	}
	return lines
}

// hasFigureBelow reports whether the label m has a number below it and stands next to what looks like another
// label. The neighbouring cell must have no digits and must have text below it too. An example is "Fee paid" next
// to "Vehicle", with "110.00" and a make of car below them.
func (r *Page) hasFigureBelow(m LabelMatch) bool {
	k := m.Row.Tokens[m.At.From].Cell
	if m.At != m.Row.Cells[k] || k+1 == len(m.Row.Cells) || strings.HasSuffix(m.Row.TextOf(m.At), ":") || value.HasDigit(m.Row.TextOf(m.Row.Cells[k+1])) {
		return false
	}
	return value.HasDigit(r.textStartingBelow(m.Row, m.At)) && r.textStartingBelow(m.Row, m.Row.Cells[k+1]) != ""
}

// formBoxLines returns the lines of text inside the box on a form whose caption is the label m. It returns nil if
// m is not the caption of such a box.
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
		if float64(c.Box[1]-last[3]) > boxLine*float64(h) || strings.HasSuffix(c.Raw, ":") || slices.ContainsFunc(r.LabelsOnRow(b), func(o LabelMatch) bool { return o.At.From == c.At.From }) {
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

// formBoxValue returns the name or address written in the box on a form whose caption is the label m. spec defines
// the field to read. If the box holds both a name and an address, its first line is the name. ok is false if there
// is no such value.
func (r *Page) formBoxValue(m LabelMatch, spec doc.FieldSpec) (c Candidate, ok bool) {
	lines := r.formBoxLines(m)
	if len(lines) == 0 || spec.Type != doc.Address && spec.Type != doc.Name {
		return Candidate{}, false
	}
	named := slices.ContainsFunc(r.LabelsOnRow(m.Row), func(o LabelMatch) bool { return o.At == m.At && r.Fields[o.Field].Type == doc.Name })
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
