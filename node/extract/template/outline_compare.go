package template

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/value"
)

// This file compares the outline of a document with those of its samples. Text may differ only where the samples
// differ from each other, as the rows of a list do, or where it follows a label as its value.

// Change is the way in which a document differs from the confirmed documents in its layout.
type Change int

// The changes, from the least to the most serious.
const (
	Unchanged Change = iota
	// OtherText stands for new text, another number of pages, or a missing label or value.
	OtherText
	// NewMark stands for a new heading or a stamp.
	NewMark
)

// compareOutline returns the change of the document from the sample that it resembles most. fs are its extracted fields.
func (p *Page) compareOutline(t doc.Type, h value.Hints, samples []*Sample, fs []doc.Field) Change {
	o := p.newOutline(p.valueAreas(t, h, samples), fs)
	if slices.ContainsFunc(o.Stamps, func(w hash) bool {
		return !knows(samples, w) && !slices.ContainsFunc(samples, func(s *Sample) bool { return slices.Contains(s.Outline.Stamps, w) }) &&
			!p.isValueWord(w, fs)
	}) {
		return NewMark
	}
	least, c := NewMark, comparer{scan: p.isScan()}
	for _, s := range samples {
		if least = min(least, c.compare(c.newPattern(s, samples), o.Rows)); least == Unchanged {
			break
		}
	}
	if !slices.ContainsFunc(samples, func(s *Sample) bool { return s.Outline.Pages == o.Pages }) {
		return max(least, OtherText)
	}
	return least
}

// isValueWord reports whether a word is part of an extracted value. A value in very large type looks like a stamp.
func (p *Page) isValueWord(w hash, fs []doc.Field) bool {
	return slices.ContainsFunc(fs, func(f doc.Field) bool {
		return slices.ContainsFunc(strings.Fields(f.Raw), func(text string) bool { return hashOf(wordOf(value.Squash(text))) == w })
	})
}

// comparer compares outlines. On a scan, it allows for misread words and ignores positions.
type comparer struct{ scan bool }

// pattern is the outline of one sample, with the places where other samples differ from it.
type pattern struct {
	rows     []outlineRow
	variable []bool // by row: another sample lacks the row, or begins it differently
	open     []bool // by the gap before each row, and after the last: further rows may stand there
	// others holds, by row, its counterparts on the other samples.
	others [][]outlineRow
}

// newPattern returns the pattern of the sample s among all samples in its layout.
func (c comparer) newPattern(s *Sample, all []*Sample) pattern {
	rows := s.Outline.Rows
	p := pattern{rows, make([]bool, len(rows)), make([]bool, len(rows)+1), make([][]outlineRow, len(rows))}
	vary := func(i int) { p.variable[i], p.open[i], p.open[i+1] = true, true, true }
	for i, row := range rows {
		if row.InTable {
			vary(i)
		}
	}
	for _, other := range all {
		if other == s {
			continue
		}
		for _, g := range c.align(rows, other.Outline.Rows) {
			for i := g.from; i < g.to; i++ {
				vary(i)
			}
			p.open[g.to] = p.open[g.to] || len(g.extra) > 0
			if g.match == nil {
				continue
			}
			p.others[g.to] = append(p.others[g.to], *g.match)
			if first := rows[g.to].firstKeyed(); first != nil && !c.has(*g.match, *first) {
				vary(g.to)
			}
		}
	}
	return p
}

// gap is a run of rows in which two outlines differ, followed by a row that they share.
type gap struct {
	from, to int          // the rows that only the first outline has
	extra    []outlineRow // the rows that only the second outline has
	match    *outlineRow  // the second outline's counterpart of the row to; nil at the end
}

// align returns the gaps between the rows that the outlines a and b share, by their longest common subsequence.
func (c comparer) align(a, b []outlineRow) (gaps []gap) {
	width := len(b) + 1
	best := make([]int, (len(a)+1)*width)
	for i := len(a) - 1; i >= 0; i-- {
		for k := len(b) - 1; k >= 0; k-- {
			best[i*width+k] = max(best[(i+1)*width+k], best[i*width+k+1], best[(i+1)*width+k+1]+c.likeness(a[i], b[k]))
		}
	}
	i, k, fromA, fromB := 0, 0, 0, 0
	for i < len(a) && k < len(b) {
		switch like := c.likeness(a[i], b[k]); {
		case like > 0 && best[i*width+k] == best[(i+1)*width+k+1]+like:
			gaps = append(gaps, gap{fromA, i, b[fromB:k], &b[k]})
			i, k, fromA, fromB = i+1, k+1, i+1, k+1
		case best[i*width+k] == best[(i+1)*width+k]:
			i++
		default:
			k++
		}
	}
	return append(gaps, gap{fromA, len(a), b[fromB:], nil})
}

// likeness rates two rows by the cells that they share. It is 0 for rows that do not correspond.
func (c comparer) likeness(a, b outlineRow) (n int) {
	for _, cell := range a.Cells {
		if c.has(b, cell) {
			n += 3
		}
	}
	if n == 0 && (a.firstKeyed() == nil && b.firstKeyed() == nil || c.scan && a.joined().resembles(b.joined())) {
		return 1
	}
	return n
}

// has reports whether a row has a cell with the same words as cell, in the same column.
func (c comparer) has(row outlineRow, cell outlineCell) bool {
	const scanShift = 4 * maxColumnShift
	for i := range row.Cells {
		other := &row.Cells[i]
		if cell.Key != 0 && other.Key == cell.Key && cell.overlaps(*other, maxColumnShift) ||
			c.scan && cell.Key != 0 && (other.Key == cell.Key || cell.resembles(*other)) && cell.overlaps(*other, scanShift) {
			return true
		}
	}
	return false
}

// compare returns the most serious change from a pattern to the rows of a document.
func (c comparer) compare(p pattern, rows []outlineRow) (worst Change) {
	const rowsPerLoss = 15 // OCR loses a faded row now and then
	missing := 0
	for _, g := range c.align(p.rows, rows) {
		change, lost := c.compareGap(p, g)
		worst, missing = max(worst, change), missing+lost
		if g.match != nil {
			worst = max(worst, c.compareRow(p, g.to, *g.match))
		}
	}
	if missing > 0 && (!c.scan || missing > len(p.rows)/rowsPerLoss) {
		return max(worst, OtherText)
	}
	return worst
}

// counts reports whether a cell is text that OCR cannot have made up.
func (c comparer) counts(cell outlineCell) bool { return cell.Key != 0 && (cell.clear || !c.scan) }

// compareGap returns the change that the document's rows in g make, and the number of fixed rows that the document lacks.
func (c comparer) compareGap(p pattern, g gap) (worst Change, missing int) {
	hadProminent := false
	for i := g.from; i < g.to; i++ {
		if !p.variable[i] && (!c.scan || p.rows[i].firstKeyed() != nil) {
			missing++
		}
		hadProminent = hadProminent || p.variable[i] && slices.ContainsFunc(p.rows[i].Cells, func(x outlineCell) bool { return x.Prominent })
	}
	for _, row := range g.extra {
		switch {
		case c.scan && !slices.ContainsFunc(row.Cells, c.counts):
			missing-- // perhaps a misread row
		case !hadProminent && slices.ContainsFunc(row.Cells, func(x outlineCell) bool { return x.Prominent && c.counts(x) }):
			return NewMark, 0
		case !slices.Contains(p.open[g.from:g.to+1], true):
			worst = OtherText
		}
	}
	return worst, max(missing, 0)
}

// compareRow compares a row of the document with its counterpart, the row i of the pattern.
func (c comparer) compareRow(p pattern, i int, row outlineRow) (worst Change) {
	before, all := p.rows[i], append([]outlineRow{p.rows[i]}, p.others[i]...)
	if c.scan && len(row.Cells) != len(before.Cells) && row.joined().resembles(before.joined()) {
		return Unchanged
	}
	isFixed := func(cell outlineCell) bool {
		return !slices.ContainsFunc(all, func(r outlineRow) bool { return !c.has(r, cell) })
	}
	for k, cell := range before.Cells {
		if p.variable[i] && !cell.Heads || !isFixed(cell) || c.has(row, cell) {
			continue
		}
		at := slices.IndexFunc(row.Cells, func(x outlineCell) bool { return x.overlaps(cell, 0) })
		isValue := k%2 == 1 && len(before.Cells)%2 == 0 && before.Cells[k-1].Key != 0 && !cell.Heads && !cell.Prominent
		if at < 0 && !c.scan || at >= 0 && !isValue && (!c.scan || c.counts(row.Cells[at]) && cell.Letters&row.Cells[at].Letters != cell.Letters) {
			worst = OtherText
		}
	}
	for _, cell := range row.Cells {
		if !c.counts(cell) || slices.ContainsFunc(all, func(r outlineRow) bool { return c.has(r, cell) }) {
			continue
		}
		var replaced []outlineCell
		for _, r := range all {
			replaced = append(replaced, slices.DeleteFunc(slices.Clone(r.Cells), func(x outlineCell) bool { return !x.overlaps(cell, maxColumnShift) })...)
		}
		switch {
		case cell.Prominent && !slices.ContainsFunc(replaced, func(x outlineCell) bool { return x.Prominent && (c.scan || !isFixed(x)) }):
			return NewMark
		case len(replaced) == 0 && !p.variable[i]:
			worst = OtherText
		}
	}
	return worst
}
