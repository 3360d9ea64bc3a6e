package induction

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// AtPosition returns, with a doubt, the entry that begins where an example prints the single value spec. It serves a
// value amid text that varies, which no cue finds. The Value is zero if there is no such entry.
func (r Reading) AtPosition(spec doc.FieldSpec) Value {
	if r.reader == nil || hasOptions(spec) {
		return Value{}
	}
	p := r.reader.page
	for _, s := range r.reader.samplesOf(spec.Name) {
		if len(s.places) != 1 || s.places[0].start() != s.places[0].start().cell.first() || !p.keepsPositionsOf(s.page) {
			continue
		}
		c := p.cellAt(s.places[0].start().cell)
		if c == nil || slices.ContainsFunc(c.tokens, (*token).endsLabel) || isFixedText(c.first(), s.places) {
			continue
		}
		if found := newPlaceReader(spec, s.places).read(c.first(), nil); found.value != "" {
			found.reason = ReasonContext
			return r.reader.newValue(spec, &finding{result: found})
		}
	}
	return Value{}
}

// cellAt returns the cell of p that begins where the cell other begins in another document, or nil.
func (p *page) cellAt(other *cell) *cell {
	for _, l := range p.lines {
		if l.page != other.line.page || 2*value.Abs(l.y-other.line.y) > other.line.height {
			continue
		}
		if i := slices.IndexFunc(l.cells, func(c *cell) bool { return 2*value.Abs(c.left-other.left) <= columnStep }); i >= 0 {
			return l.cells[i]
		}
	}
	return nil
}

// keepsPositionsOf reports whether at least three quarters of the lines on the first page of other begin where p has a cell.
func (p *page) keepsPositionsOf(other *page) bool {
	lines := filter(other.lines, func(l *line) bool { return l.page == other.lines[0].page })
	return 4*count(lines, func(l *line) bool { return p.cellAt(l.cells[0]) != nil }) >= 3*len(lines)
}
