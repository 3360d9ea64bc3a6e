package template

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/value"
)

// This file compares the outline of a document with those of its samples. New text may appear only where the samples
// differ from each other, as the rows of a list do, or where it follows a label as its value. Next to an extracted
// value, the samples' text must not move or go missing either.

// Change is the way in which a document differs from the confirmed documents in its layout.
type Change struct {
	Grade Grade
	// Text is the new text, if there is any.
	Text string
	// HasOtherPageCount means that the document has more pages than all confirmed ones, or fewer.
	HasOtherPageCount bool
}

// Grade rates a Change.
type Grade int

// The grades, from the least to the most serious.
const (
	Unchanged Grade = iota
	// OtherText stands for new text, another number of pages, or a missing label or value.
	OtherText
	// NewMark stands for a new heading or a stamp.
	NewMark
)

// worse returns the more serious of two changes. Among equals, it returns the first that has a text.
func worse(a, b Change) Change {
	if b.Grade > a.Grade || b.Grade == a.Grade && a.Text == "" {
		return b
	}
	return a
}

// compareOutline returns the change of the document from the sample that it resembles most. fs are its extracted fields.
func (p *Page) compareOutline(t doc.Type, h value.Hints, samples []*Sample, fs []doc.Field) Change {
	o, known := p.newOutline(append(p.valueAreas(t, h, samples), p.findRepeats(fs)...), fs), newFamiliarText(samples, fs)
	if change := p.compareStamps(samples, known); change.Grade != Unchanged {
		return change
	}
	known.mark(o)
	var least Change
	c := comparer{scan: p.isScan()}
	for i, s := range samples {
		if change := c.compare(c.newPattern(s, samples), o.Rows); i == 0 || change.Grade < least.Grade {
			least = change
		}
		if least.Grade == Unchanged {
			break
		}
	}
	if !slices.ContainsFunc(samples, func(s *Sample) bool { return s.Outline.Pages <= o.Pages }) ||
		!slices.ContainsFunc(samples, func(s *Sample) bool { return s.Outline.Pages >= o.Pages }) {
		least.Grade, least.HasOtherPageCount = max(least.Grade, OtherText), true
	}
	return least
}

// familiarText holds the digests of the words and the cells that are not new on a document.
type familiarText struct{ words, cells map[hash]bool }

// newFamiliarText returns the text of the samples and of the extracted values fs. A value in very large type looks like
// a stamp.
func newFamiliarText(samples []*Sample, fs []doc.Field) familiarText {
	known := familiarText{map[hash]bool{}, map[hash]bool{}}
	for _, s := range samples {
		for _, w := range slices.Concat(s.Outline.Words, s.Outline.Stamps) {
			known.words[w] = true
		}
		for _, row := range s.Outline.Rows {
			for _, cell := range row.Cells {
				known.cells[cell.Key] = true
			}
		}
	}
	for _, f := range fs {
		for w := range strings.FieldsSeq(f.Raw) {
			known.words[stampKey(w)] = true
		}
	}
	return known
}

// mark marks the familiar cells of o. Known words suffice where cells merge and divide with the width of their contents,
// but they can form a new heading or sentence.
func (known familiarText) mark(o *outline) {
	for _, row := range o.Rows {
		for k, cell := range row.Cells {
			hasNewWord := slices.ContainsFunc(cell.words, func(w hash) bool { return !known.words[w] })
			row.Cells[k].familiar = known.cells[cell.Key] || len(row.Cells) > 1 && !cell.Prominent && !hasNewWord
		}
	}
}

// comparer compares outlines. On a scan, it allows for misread words and ignores positions.
type comparer struct{ scan bool }

// pattern is the outline of one sample, with the places where other samples differ from it.
type pattern struct {
	rows     []outlineRow
	variable []bool // by row: another sample lacks the row, or begins it differently
	// open holds, by the gap before each row and after the last, the rows that vary there. Similar rows may be added.
	open [][]outlineRow
	// others holds, by row, its counterparts on the other samples.
	others [][]outlineRow
	// freeFrom and freeTo are the result of findFreeText.
	freeFrom, freeTo int
}

// newPattern returns the pattern of the sample s among all samples in its layout.
func (c comparer) newPattern(s *Sample, all []*Sample) pattern {
	rows := s.Outline.Rows
	p := pattern{rows: rows, variable: make([]bool, len(rows)), open: make([][]outlineRow, len(rows)+1), others: make([][]outlineRow, len(rows))}
	vary := func(i int) {
		p.variable[i], p.open[i], p.open[i+1] = true, append(p.open[i], rows[i]), append(p.open[i+1], rows[i])
	}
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
			p.open[g.to] = append(p.open[g.to], g.extra...)
			if g.match == nil {
				continue
			}
			p.others[g.to] = append(p.others[g.to], *g.match)
			if first := rows[g.to].firstKeyed(); first != nil && !c.has(*g.match, *first) {
				vary(g.to)
			}
		}
	}
	p.freeFrom, p.freeTo = p.findFreeText()
	return p
}

// findFreeText returns the gaps from the first to the last sentence that varies, if many do. Otherwise the range is empty.
func (p pattern) findFreeText() (first, last int) {
	const minSentences = 8 // of all samples together
	sentences := map[hash]bool{}
	first, last = len(p.open), -1
	for i, rows := range p.open {
		for _, row := range rows {
			if key := row.sentenceKey(); key != 0 {
				sentences[key], first, last = true, min(first, i), i
			}
		}
	}
	if len(sentences) < minSentences {
		return 0, -1
	}
	return first, last
}

// isFree reports whether the gaps from and to lie in running text that each document words differently.
func (p pattern) isFree(from, to int) bool { return p.freeFrom <= from && to <= p.freeTo }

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
			(c.scan || cell.byOCR || other.byOCR) && cell.Key != 0 && (other.Key == cell.Key || cell.resembles(*other)) && cell.overlaps(*other, scanShift) {
			return true
		}
	}
	return false
}

// compare returns the most serious change from a pattern to the rows of a document.
func (c comparer) compare(p pattern, rows []outlineRow) (worst Change) {
	const rowsPerLoss = 4 // a section may be left out, but a document that lacks more is incomplete
	missing, followsField := 0, false
	for _, g := range c.align(p.rows, rows) {
		if g.match == nil && max(len(p.rows), len(rows)) == maxOutlineRows {
			break // the outlines were cut at different places
		}
		lost := c.countMissing(p, g)
		if lost > 0 && (followsField || g.match != nil && g.match.hasField) {
			worst = worse(worst, Change{Grade: OtherText})
		}
		worst, missing = worse(worst, c.compareGap(p, g)), missing+lost
		if g.match != nil {
			worst, followsField = worse(worst, c.compareRow(p, g.to, *g.match)), g.match.hasField
		}
	}
	if missing > len(p.rows)/rowsPerLoss {
		return worse(worst, Change{Grade: OtherText})
	}
	return worst
}

// isNew reports whether a cell is text that the samples lack, and that OCR cannot have made up.
func (cell outlineCell) isNew() bool { return cell.Key != 0 && cell.clear && !cell.familiar }

// countMissing returns the number of rows in g that all samples have and the document lacks.
func (c comparer) countMissing(p pattern, g gap) (missing int) {
	for i := g.from; i < g.to; i++ {
		if first := p.rows[i].firstKeyed(); first != nil && !p.variable[i] && !p.isFree(i, i+1) && !c.isListText(p, *first) {
			missing++
		}
	}
	for _, row := range g.extra {
		if c.scan && !slices.ContainsFunc(row.Cells, func(x outlineCell) bool { return x.clear }) {
			missing-- // perhaps a misread row
		}
	}
	return max(missing, 0)
}

// isListText reports whether a cell is fixed text in the entries of a list: it recurs on the sample, and less often on
// another. A document may have it less often too, but no other sentence in its place.
func (c comparer) isListText(p pattern, cell outlineCell) bool {
	const minEntries = 3
	entries, varies := 0, false
	for i, row := range p.rows {
		if c.has(row, cell) {
			entries, varies = entries+1, varies || p.variable[i]
		}
	}
	return varies && entries >= minEntries
}

// compareGap returns the change that the document's further rows in g make.
func (c comparer) compareGap(p pattern, g gap) (worst Change) {
	hadProminent := false
	for i := g.from; i < g.to; i++ {
		hadProminent = hadProminent || p.variable[i] && slices.ContainsFunc(p.rows[i].Cells, func(x outlineCell) bool { return x.Prominent })
	}
	varying := slices.Concat(p.open[g.from : g.to+1]...)
	for _, row := range g.extra {
		for _, cell := range row.Cells {
			switch {
			case !row.guarded && !cell.Prominent && p.isFree(g.from, g.to):
			case cell.isNew() && cell.Prominent && !hadProminent:
				return Change{Grade: NewMark, Text: cell.text}
			case !c.fitsAmong(p, cell, varying) && !p.continuesList(row) && (cell.isNew() || row.guarded && (cell.clear || !c.scan)):
				worst = worse(worst, Change{Grade: OtherText, Text: cell.text})
			}
		}
	}
	return worst
}

// fitsAmong reports whether a further cell may stand among rows that vary. A sentence must take the place of one
// cell with words: across the columns of a table, or next to numbers, it is a note.
func (c comparer) fitsAmong(p pattern, cell outlineCell, varying []outlineRow) bool {
	const minSentenceWords = 4
	return slices.ContainsFunc(varying, func(row outlineRow) bool {
		under := slices.DeleteFunc(slices.Clone(row.Cells), func(x outlineCell) bool { return !x.overlaps(cell, 0) })
		return len(cell.words) < minSentenceWords || len(under) == 1 && under[0].Key != 0 && value.Abs(under[0].X0-cell.X0) <= maxColumnShift &&
			(!cell.isNew() || !c.isListText(p, under[0]))
	})
}

// continuesList reports whether a further row has the columns of a row that varies. Such a list may grow at any place.
func (p pattern) continuesList(row outlineRow) bool {
	if !slices.ContainsFunc(row.Cells, func(c outlineCell) bool { return value.HasDigit(c.text) }) {
		return false // a note beside a logo
	}
	for i, other := range p.rows {
		if p.variable[i] && !row.guarded && len(row.Cells) > 1 &&
			slices.EqualFunc(row.Cells, other.Cells, func(a, b outlineCell) bool { return a.overlaps(b, 0) && (a.Key == 0) == (b.Key == 0) }) {
			return true
		}
	}
	return false
}

// compareRow compares a row of the document with its counterpart, the row i of the pattern.
func (c comparer) compareRow(p pattern, i int, row outlineRow) (worst Change) {
	before, all := p.rows[i], append([]outlineRow{p.rows[i]}, p.others[i]...)
	if a, b := row.joined(), before.joined(); len(row.Cells) != len(before.Cells) && a.Length > 0 &&
		(a.Letters == b.Letters && a.Length == b.Length || c.scan && a.resembles(b)) {
		return Change{}
	}
	isFree := p.isFree(i, i+1) && !row.guarded
	isFixed := func(cell outlineCell) bool {
		return !slices.ContainsFunc(all, func(r outlineRow) bool { return !c.has(r, cell) })
	}
	for k, cell := range before.Cells {
		if p.variable[i] && !cell.Heads || !isFixed(cell) || c.has(row, cell) {
			continue
		}
		at := slices.IndexFunc(row.Cells, func(x outlineCell) bool { return x.overlaps(cell, 0) })
		isValue := k%2 == 1 && len(before.Cells)%2 == 0 && before.Cells[k-1].Key != 0 && !cell.Heads && !cell.Prominent
		switch {
		case at < 0 && !c.scan && (row.hasField || cell.Heads):
			worst = worse(worst, Change{Grade: OtherText})
		case at < 0, isValue, isFree, !row.guarded && !row.Cells[at].isNew():
		case !c.scan || row.Cells[at].clear && cell.Letters&row.Cells[at].Letters != cell.Letters:
			worst = worse(worst, Change{Grade: OtherText, Text: row.Cells[at].text})
		}
	}
	for _, cell := range row.Cells {
		if !cell.isNew() && (!row.hasField || !cell.clear) || slices.ContainsFunc(all, func(r outlineRow) bool { return c.has(r, cell) }) {
			continue
		}
		var replaced []outlineCell
		for _, r := range all {
			replaced = append(replaced, slices.DeleteFunc(slices.Clone(r.Cells), func(x outlineCell) bool { return !x.overlaps(cell, maxColumnShift) })...)
		}
		switch {
		case cell.Prominent && !slices.ContainsFunc(replaced, func(x outlineCell) bool { return x.Prominent && (c.scan || !isFixed(x)) }):
			return Change{Grade: NewMark, Text: cell.text}
		case len(replaced) == 0 && !p.variable[i] && !isFree:
			worst = worse(worst, Change{Grade: OtherText, Text: cell.text})
		}
	}
	return worst
}
