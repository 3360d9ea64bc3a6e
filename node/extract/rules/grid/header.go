package grid

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/read/ocr/ticks"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// MaxHeaderWords is the number of words above which a row is running text.
const MaxHeaderWords = 40

const (
	maxRowsAbove    = 3 // lines of a header above the row that is examined
	maxRowsBelow    = 6
	maxHeaderDigits = 3 // a row with more digits holds data
	maxHeadingWords = 3 // of a heading in a row that has only single spaces
	minFuzzyLength  = 7 // of a label that counts although it is misread, and is only part of a cell

	minOverlap      = 0.3 // of two headings in one column, relative to the narrower
	sameRow         = 0.5 // vertical overlap at which two lines of a header are one row
	laterLineWeight = 0.9 // of a label on another line, so that the first line wins
)

// labelsIn returns the labels of columns in row. The result is cached and must not be modified.
func (f *Finder) labelsIn(row *layout.Row) []page.LabelMatch {
	matches, ok := f.matches[row]
	if !ok && len(row.Tokens) <= MaxHeaderWords {
		matches = slices.DeleteFunc(f.labels.InCells(row), func(m page.LabelMatch) bool {
			isMisread := row.ConfOf(m.At) < value.CertainWord && m.At == row.CellOf(m.At.From)
			return m.Sim < 1 && len(m.Form) < minFuzzyLength && !isMisread
		})
		f.matches[row] = matches
	}
	return matches
}

// isLabel reports whether text is a label, which may be negative.
func (f *Finder) isLabel(text string) bool { return len(f.labels.Exact[value.Squash(text)]) > 0 }

// NamesSeveralColumns reports whether row has the labels of more than one column.
func (f *Finder) NamesSeveralColumns(row *layout.Row) bool {
	matches := f.labelsIn(row)
	return slices.ContainsFunc(matches, func(m page.LabelMatch) bool { return m.Field != matches[0].Field })
}

// HeaderOf returns row alone as a header, whether or not it has labels.
func (f *Finder) HeaderOf(row *layout.Row) *Header {
	h := f.NewHeader(row.Page, row.Index)
	h.Columns = f.headingsOf(row, f.labelsIn(row))
	isSentence := slices.ContainsFunc(h.Columns, func(c Column) bool { return strings.Count(c.Lines[0], " ") >= maxHeadingWords })
	for k := 1; k < len(h.Columns) && !isSentence; k++ {
		h.gaps = append(h.gaps, h.Columns[k].Box[0]-h.Columns[k-1].Box[2])
	}
	return h
}

// HeaderAt returns the header that consists of row and the adjoining lines of headings, or nil if row cannot be part of
// a header. The caller decides whether the header names enough columns.
func (f *Finder) HeaderAt(row *layout.Row) *Header {
	if len(row.Tokens) > MaxHeaderWords || len(row.Cells) < 2 && len(f.labelsIn(row)) == 0 || f.precedesHeader(row) {
		return nil
	}
	h := f.HeaderOf(row)
	if len(h.Columns) == 0 {
		return nil
	}
	h.extendUp(row)
	h.extendDown(row)
	for k := range h.Columns {
		f.nameByWholeHeading(&h.Columns[k])
	}
	h.Sort()
	return h
}

// precedesHeader reports whether row is a line such as "VAT No 123456" directly above a header.
func (f *Finder) precedesHeader(row *layout.Row) bool {
	digits, _ := value.Counts(row.Text)
	return digits > maxHeaderDigits && slices.ContainsFunc(f.text.Below(row, 1), func(next *layout.Row) bool {
		return len(row.Cells) < len(next.Cells) && !value.HasDigit(next.Text) && f.NamesSeveralColumns(next)
	})
}

// headingsOf returns a column for each heading in row, named by matches.
func (f *Finder) headingsOf(row *layout.Row, matches []page.LabelMatch) (out []Column) {
	for _, at := range f.splitHeadings(row, matches) {
		if _, isBox := ticks.ParseBox(row.TextOf(at)); isBox {
			continue // a frame corner misread as a checkbox
		}
		c := Column{Box: row.BoxOf(at), Lines: []string{row.TextOf(at)}, Names: map[string]float64{}}
		for _, m := range matches {
			if m.At.From >= at.From && m.At.From < at.To {
				c.addName(f.specs[m.Field].Name, m.Weight())
			}
		}
		out = append(out, c)
	}
	return out
}

func (c *Column) addName(name string, weight float64) { c.Names[name] = max(c.Names[name], weight) }

// splitHeadings splits a row into headings. Headings can be close enough to share a cell, so each label that follows
// another label in a cell starts a new heading, unless the file states the cell.
func (f *Finder) splitHeadings(row *layout.Row, matches []page.LabelMatch) (out []layout.Span) {
	if len(matches) == 0 { // most rows are no headers, and need no structure
		return row.Cells
	}
	if known := f.knownRow(row); known != nil && known.table.isStated {
		return f.cellsOf(row)
	}
	for _, cell := range f.cellsOf(row) {
		from := cell.From
		for k := from + 1; k < cell.To; k++ {
			if slices.ContainsFunc(matches, func(m page.LabelMatch) bool { return m.At.From == k }) &&
				slices.ContainsFunc(matches, func(m page.LabelMatch) bool { return m.At.From >= cell.From && m.At.To <= k }) {
				out, from = append(out, layout.Span{From: from, To: k}), k
			}
		}
		out = append(out, layout.Span{From: from, To: cell.To})
	}
	return out
}

// nameByWholeHeading names c by a label that is broken across lines. Failing that, some of the lines suffice, because
// a heading may stand below a shared heading or above its unit.
func (f *Finder) nameByWholeHeading(c *Column) {
	for n := len(c.Lines); n > 0 && (n == len(c.Lines) || len(c.Names) == 0); n-- {
		for from := 0; from+n <= len(c.Lines); from++ {
			for _, l := range f.labels.Exact[value.Squash(strings.Join(c.Lines[from:from+n], " "))] {
				if l.Field < 0 {
					c.Names, c.Excluded = map[string]float64{}, true
					return
				}
				c.addName(f.specs[l.Field].Name, page.LabelMatch{Label: l, Sim: 1, Edge: true}.Weight())
			}
		}
	}
}

// extendUp adds the lines of headings above first to the header.
func (h *Header) extendUp(first *layout.Row) {
	rows := h.finder.text.Rows
	for i := first.Index - 1; i >= max(0, first.Index-maxRowsAbove); i-- {
		row, under := rows[i], rows[i+1]
		gap := under.Box[1] - row.Box[3]
		if row.Page != h.Page || value.HasDigit(row.Text) || gap > h.height()/2 || strings.Contains(row.Text, ":") ||
			!h.isInterleaved(gap) && len(row.Cells) > len(h.Columns) {
			return
		}
		var matches []page.LabelMatch
		if layout.Overlap(row.Box, under.Box) > sameRow {
			matches = h.finder.labelsIn(row)
		}
		for _, heading := range h.finder.headingsOf(row, matches) {
			if k := h.columnOver(heading.Box); k >= 0 && !h.spansColumns(heading.Box, k) {
				h.Columns[k].merge(heading, slices.Concat(heading.Lines, h.Columns[k].Lines))
			} else if k < 0 && h.isInterleaved(gap) {
				h.Columns = append(h.Columns, heading)
			}
		}
	}
}

// isInterleaved reports whether two lines with a vertical gap overlap. One-line headings are often centred between the
// lines of two-line headings.
func (h *Header) isInterleaved(gap int) bool { return gap < -h.height()/6 }

// extendDown adds the lines of headings below first to the header.
func (h *Header) extendDown(first *layout.Row) {
	f, bottom := h.finder, first.Box[3]
	for _, row := range f.text.Below(first, maxRowsBelow) {
		gap := row.Box[1] - bottom
		digits, _ := value.Counts(row.Text)
		if gap > h.height()*6/5 || digits > maxHeaderDigits || amountForm.MatchString(row.Text) || len(row.Tokens) > MaxHeaderWords {
			return
		}
		var matches []page.LabelMatch
		switch {
		case f.NamesSeveralColumns(first) && h.continuesByLabels(row, gap):
			matches = f.labelsIn(row)
		case digits == 0 && h.continuesByPosition(row, gap):
		case row.Index > h.Last+1 || gap > h.height()*4/5:
			return
		default:
			continue // part of the header only if the next row is
		}
		if row.Index > h.Last+1 {
			if matches == nil && !h.isInterleaved(gap) {
				return
			}
			h.mergeBelow(f.text.Rows[row.Index-1], nil, false)
		}
		if matches == nil && h.isInterleaved(gap) {
			matches = slices.DeleteFunc(slices.Clone(f.labelsIn(row)), func(m page.LabelMatch) bool { return m.At != row.CellOf(m.At.From) })
		}
		h.mergeBelow(row, matches, h.isInterleaved(gap))
		h.Last, bottom = row.Index, max(bottom, row.Box[3])
	}
}

// continuesByLabels reports whether the labels in row make it a further line of the header. At a wide gap, all its
// cells must be labels.
func (h *Header) continuesByLabels(row *layout.Row, gap int) bool {
	whole := count(h.finder.labelsIn(row), func(m page.LabelMatch) bool { return m.Sim == 1 && m.At == row.CellOf(m.At.From) })
	if gap > h.height()*4/5 {
		return whole >= len(row.Cells)
	}
	return whole > 0 || h.finder.NamesSeveralColumns(row) && (len(row.Cells) > 1 || row.Box[0] > h.Columns[0].Box[2]) // not a section's title
}

// continuesByPosition reports whether row, which has no digits, is a further line of the header although it has no
// labels. Words in the columns of texts and codes alone begin the first entry instead.
func (h *Header) continuesByPosition(row *layout.Row, gap int) bool {
	if gap > h.height()/2 {
		return false
	}
	if gap <= -h.height()/8 && len(row.Tokens) <= 3*len(row.Cells) {
		return true
	}
	if len(row.Cells) > len(h.Columns) { // such a row begins its own header, which extends upwards
		return false
	}
	isBelowHeadings, isEntry := len(row.Cells) < len(h.Columns), true
	for _, cell := range row.Cells {
		k := h.columnOver(row.BoxOf(cell))
		if k < 0 {
			isBelowHeadings = false
			continue
		}
		if h.finder.isLabel(h.Columns[k].Heading()+row.TextOf(cell)) && value.HasAlnum(row.TextOf(cell)) {
			return true
		}
		isEntry = isEntry && (h.holdsText(k) || h.typeOf(k) == doc.Identifier || h.spansColumns(row.BoxOf(cell), k))
	}
	return isBelowHeadings && !isEntry
}

// mergeBelow adds the headings in row to the columns above them. A heading below no column becomes a column if it is
// among matches, or if row is interleaved with the header. The headings of an interleaved row also replace a
// heading that they share, unless only that heading is known.
func (h *Header) mergeBelow(row *layout.Row, matches []page.LabelMatch, interleaved bool) {
	headings := h.finder.headingsOf(row, matches)
	if interleaved {
		h.Columns = slices.DeleteFunc(h.Columns, func(c Column) bool {
			under := slices.DeleteFunc(slices.Clone(headings), func(o Column) bool { return !layout.InColumn(o.Box, c.Box) })
			isReplaced := len(c.Names) == 0 || slices.ContainsFunc(under, func(o Column) bool { return h.finder.isLabel(o.Heading()) })
			return isReplaced && len(c.Lines) < 2 && (len(under) > 1 || len(under) == 1 && !IsCentred(c.Box, under[0].Box))
		})
	}
	for _, heading := range headings {
		switch k := h.columnOver(heading.Box); {
		case k >= 0 && (len(heading.Names) > 0 || !h.spansColumns(heading.Box, k)):
			h.Columns[k].merge(heading, slices.Concat(h.Columns[k].Lines, heading.Lines))
		case k < 0 && (interleaved || len(heading.Names) > 0):
			h.Columns = append(h.Columns, heading)
		}
	}
}

// merge adds another line of the heading to c. lines is the resulting text.
func (c *Column) merge(other Column, lines []string) {
	c.Box, c.Lines = c.Box.Union(other.Box), lines
	for name, weight := range other.Names {
		c.addName(name, weight*laterLineWeight)
	}
}

// columnOver returns the index of the column whose heading overlaps box most, or -1.
func (h *Header) columnOver(box doc.Box) int {
	found, most := -1, minOverlap
	for k, c := range h.Columns {
		if o := float64(min(box[2], c.Box[2])-max(box[0], c.Box[0])) / float64(max(1, min(box.W(), c.Box.W()))); o > most {
			found, most = k, o
		}
	}
	return found
}

// spansColumns reports whether box, which overlaps the heading of column k, belongs to other columns too.
func (h *Header) spansColumns(box doc.Box, k int) bool {
	return !IsCentred(box, h.Columns[k].Box) || count(h.Columns, func(c Column) bool { return layout.InColumn(box, c.Box) }) > 1
}

// IsCentred reports whether the horizontal centre of either box lies within the width of the other.
func IsCentred(a, b doc.Box) bool {
	x, y := (a[0]+a[2])/2, (b[0]+b[2])/2
	return x >= b[0] && x <= b[2] || y >= a[0] && y <= a[2]
}
