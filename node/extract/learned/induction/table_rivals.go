package induction

import "slices"

// This file tells apart printed columns that usually have equal values, such as the ordered and the shipped quantity.

// equalColumns holds the headings under which the examples print the values of one answered column.
type equalColumns struct {
	rivals    []hash        // with the value in every row
	isRefuted map[hash]bool // with the value in most rows only, unlike the rivals
}

func findEqualColumns(k int, tables []*tableSample) equalColumns {
	var headings tally[hash]
	rows, differs := 0.0, map[hash]bool{}
	for _, t := range tables {
		for i, places := range t.columns[k].places {
			var own []hash
			for _, p := range places {
				if c := p.start().cell; c.Heading != 0 && c.line == t.rows[i].main && !slices.Contains(own, c.Heading) {
					own = append(own, c.Heading)
					headings.add(c.Heading, 1)
				}
			}
			rows += float64(bit(own != nil))
			for _, c := range t.rows[i].main.cells {
				differs[c.Heading] = differs[c.Heading] || own != nil && !slices.Contains(own, c.Heading)
			}
		}
	}
	e := equalColumns{filter(headings.keys, func(h hash) bool { return headings.votes[h] == rows }), map[hash]bool{}}
	for h, votes := range headings.votes {
		e.isRefuted[h] = len(e.rivals) > 0 && differs[h] && 2*votes > rows
	}
	return e
}

// keepReadableRivals removes the rivals that print the value in another form, such as within a longer text.
func (c *printedColumn) keepReadableRivals(k int, tables []*tableSample) {
	for _, t := range tables {
		for i, r := range t.rows {
			if len(c.equals.rivals) < 2 {
				return
			}
			if places := t.columns[k].places[i]; len(places) > 0 && places[0].start().cell.Heading != 0 {
				c.equals.rivals = filter(c.equals.rivals, func(h hash) bool {
					v := c.readUnder(h, r)
					return v == places[0].value || places[0].agreesWith(v)
				})
			}
		}
	}
}

// hasDifferingRival reports whether columns that are equal in all examples differ in r, whose cell was read as own.
func (c *printedColumn) hasDifferingRival(r *row, own result) bool {
	if len(own.tokens) == 0 || !slices.Contains(c.equals.rivals, own.tokens[0].cell.Heading) {
		return false
	}
	return slices.ContainsFunc(c.equals.rivals, func(h hash) bool {
		return h != own.tokens[0].cell.Heading && c.readUnder(h, r) != own.value
	})
}

// readUnder returns the value that r has under a heading, or "".
func (c *printedColumn) readUnder(heading hash, r *row) string {
	for _, t := range r.main.tokens {
		if t.cell.Heading == heading && (t.isNumber() || t.isWord() && c.reader.mode != asNumber) {
			return c.readAt(t, r).value
		}
	}
	return ""
}
