package request

import (
	"context"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// This file asks once more for rows that a model has left out. It replaces a part's whole list, because inserting rows
// into an answer would mean guessing where they belong, and which of them the answer already has.

// Coverage describes how the list of one field covers the printed rows.
type Coverage struct {
	Missing        []int // the indexes in layout.Text of the rows that the list lacks
	Entries, Lines int   // the number of entries, and of the printed lines that hold them
}

// improves reports whether c covers more lines than old, without repeating or inventing entries to do so.
func (c Coverage) improves(old Coverage) bool {
	const tolerance = 1.25 // of the entries per line
	addedEntries, addedLines := c.Entries-old.Entries, c.Lines-old.Lines
	return addedLines > 0 && float64(addedEntries*old.Lines) <= tolerance*float64(old.Entries*addedLines)
}

// RowSet identifies some rows of a field.
type RowSet struct {
	Field string
	Pages []int // the page number of each row
}

// minMissingRows is the number of unused rows that shows an omission. A single one is often an unrecognised total.
const minMissingRows = 2

// rereadMissingRows requests the parts that lack rows again, in smaller parts, and keeps the better answer for each
// field. It records the rows that stay missing.
func (r *reader) rereadMissingRows(ctx context.Context) {
	if r.CheckRows == nil || r.out.Excerpt || len(r.out.UnreadPages) > 0 || !isDivisible(r.lines) {
		return
	}
	coverage := r.CheckRows(r.out)
	for _, s := range r.out.Fields {
		c := coverage[s.Name]
		if len(c.Missing) >= minMissingRows || len(c.Missing) > 0 && slices.Contains(r.longFields, s.Name) {
			c = r.rereadField(ctx, s, c)
		}
		if len(c.Missing) < minMissingRows {
			continue
		}
		missing := RowSet{Field: s.Name}
		for _, row := range c.Missing {
			missing.Pages = append(missing.Pages, r.pageNumber(r.Finder.Text().Rows[row].Page))
		}
		r.out.MissingRows = append(r.out.MissingRows, missing)
	}
}

// rereadField asks again for field s, whose answer has the coverage old. It returns that of the answer that it keeps.
func (r *reader) rereadField(ctx context.Context, s doc.FieldSpec, old Coverage) Coverage {
	isMissing := map[int]bool{}
	for _, row := range old.Missing {
		isMissing[row] = true
	}
	var kept, again []*part
	for _, p := range r.answered {
		pieces := isolatePages(p.lines, func(l line) bool { return isMissing[l.row.Index] })
		if len(pieces) > 1 && slices.Contains(fieldNames(p.fields), s.Name) {
			list := part{start: p.start, fields: []doc.FieldSpec{s}}
			again = append(again, placeWithin(p, r.fragments(list, pieces, r.limits()))...)
			p = p.withoutAnswer(s.Name)
		}
		kept = append(kept, p)
	}
	for _, p := range again {
		p.room = r.roomFor(p)
	}
	answered, unread := r.readParts(ctx, again)
	if len(answered) == 0 || len(unread) > 0 || r.isDeferred {
		return old
	}
	firstParts, firstResponse := r.answered, r.out
	r.answered = sortParts(append(kept, answered...))
	r.join()
	if c := r.CheckRows(r.out)[s.Name]; c.improves(old) {
		return c
	}
	r.answered, r.out = firstParts, firstResponse
	return old
}

// isDivisible reports whether lines are enough for several parts.
func isDivisible(lines []line) bool { return len(lines) >= minDividedLines || len(byPage(lines)) > 1 }

// isolatePages divides lines so that each page with a missing line is a piece of its own. A single such page is halved,
// because the same request would get the same answer.
func isolatePages(lines []line, isMissing func(line) bool) (pieces [][]line) {
	wasIntact := false
	for _, page := range byPage(lines) {
		isIntact := !slices.ContainsFunc(page, isMissing)
		if last := len(pieces) - 1; isIntact && wasIntact {
			pieces[last] = append(pieces[last], page...)
		} else {
			pieces = append(pieces, slices.Clip(page))
		}
		wasIntact = isIntact
	}
	if len(pieces) == 1 && !wasIntact {
		half := unlimited
		half.lines = (len(lines) + 1) / 2
		return cut(lines, half)
	}
	return pieces
}

// withoutAnswer returns a copy of p that has no answer for the named field.
func (p *part) withoutAnswer(name string) *part {
	rest := *p
	rest.answer.Values, rest.answer.Tables = maps.Clone(p.answer.Values), maps.Clone(p.answer.Tables)
	delete(rest.answer.Values, name)
	delete(rest.answer.Tables, name)
	return &rest
}
