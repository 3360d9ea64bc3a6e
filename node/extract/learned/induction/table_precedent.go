package induction

import "slices"

// precedents holds the places of a column's cells by the key of their main line. Many tables repeat their rows with
// other numbers. A row that departs from its column, as when its name runs into the next cell, would otherwise raise
// the same doubt in every document.
type precedents map[hash][][]*place

// counterpart returns the token of r that has the position which t has in its own row, or nil.
func counterpart(t *token, own, r *row) *token {
	lines, i := r.main.text.lines, r.main.index+t.line().index-own.main.index
	if i < 0 || i >= len(lines) || lines[i].key != t.line().key || len(lines[i].cells) != len(t.line().cells) {
		return nil
	}
	c, at := lines[i].cells[t.cell.index], len(t.before())
	if at >= len(c.tokens) || c.tokens[at].key != t.key || c.Heading != t.cell.Heading || c.overlap(t.cell.span) <= 0 {
		return nil
	}
	return c.tokens[at]
}

// find returns a place on which the examples of the same row agree, and its tokens in r. The place is nil if there are
// too few such examples, or if they leave a choice.
func (p precedents) find(r *row) (found *place, tokens []*token) {
	const maxRows = 2 * maxNeighbours
	rows := p[r.main.key]
	if r.main.head == 0 || len(rows) < minConfirmed || len(rows) > maxRows {
		return nil, nil
	}
	for _, candidate := range rows[0] {
		var own []*token
		for _, t := range candidate.tokens {
			own = append(own, counterpart(t, candidate.row, r))
		}
		agrees := func(o *place) bool { return len(o.tokens) == len(own) && counterpart(o.start(), o.row, r) == own[0] }
		agreeing := count(rows, func(places []*place) bool { return slices.ContainsFunc(places, agrees) })
		switch {
		case slices.Contains(own, nil) || 4*agreeing <= 3*len(rows):
		case found == nil:
			found, tokens = candidate, own
		case textOf(own) != textOf(tokens):
			return nil, nil
		}
	}
	return found, tokens
}
