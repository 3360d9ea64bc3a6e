package pages

import (
	"math"
	"slices"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/locale"
	"github.com/recto-edge/recto/internal/extract/core/value"
)

// This file finds the rows that a model has skipped. Such a row is reported as an error, so the test is stricter than the
// one in gaps.go, which only withholds acceptance.

// rowScanner recognises the lines that look like the located rows of a table.
type rowScanner struct {
	*tableMatcher
	anchors  []anchor
	occupied map[int]bool // the lines of the located cells
	headings []*layout.Row
	skipped  []Location
}

// anchor is a column that most rows fill on their first line.
type anchor struct {
	column     int
	isRequired bool    // every row fills it
	hasDigits  bool    // most of its cells are numbers, dates or codes
	sum        float64 // of the numbers that the page prints in it
}

// findSkippedRows returns Table.Unused and Table.Skipped.
func (t *tableMatcher) findSkippedRows() (unused, skipped []Location) {
	if !t.isGrid() {
		return nil, nil
	}
	t = t.withoutStrayRows()
	s := rowScanner{tableMatcher: t, anchors: t.findAnchors(), occupied: map[int]bool{}, headings: t.headingLines()}
	if len(s.anchors) < 2 {
		return nil, nil
	}
	unaligned := 0
	for i, line := range t.lines {
		if line < 0 {
			unaligned++
			continue
		}
		s.occupied[line] = true
		s.addToSums(t.text.Rows[line])
		for _, at := range t.cells[i] {
			for k := 0; at != nil && t.isWithin(at.Row+k, *at); k++ {
				s.occupied[at.Row+k] = true
			}
		}
	}
	for _, line := range t.text.Rows[t.first:t.last] {
		if s.isRow(line) && !hasTotalsLabel(line) && !s.repeatsHeading(line) {
			s.add(line)
		}
	}
	s.scanAbove(1 + slices.Index(t.lines, t.first))
	if s.scanBelow(t.last); len(s.skipped) <= unaligned { // the model may have these rows in another order
		return s.skipped, nil
	}
	return s.skipped, s.skipped
}

// withoutStrayRows returns a copy of t in which the first and the last row have no line if they were located outside the table.
// A wrong cell can make such a row match a line of another table, or of running text, better than its own line.
func (t *tableMatcher) withoutStrayRows() *tableMatcher {
	const minRows = 3 // of two rows, either may be the stray one
	var located []int
	for i, line := range t.lines {
		if line >= 0 {
			located = append(located, i)
		}
	}
	if len(located) < minRows {
		return t
	}
	s, out := rowScanner{tableMatcher: t, anchors: t.findAnchors()}, *t
	out.lines = slices.Clone(t.lines)
	if next := t.lines[located[1]]; t.hasUnplacedCell(located[0]) && s.areSeparated(t.first, next) {
		out.lines[located[0]], out.first = -1, next
	}
	if last, before := located[len(located)-1], t.lines[located[len(located)-2]]; t.hasUnplacedCell(last) && s.areSeparated(before, t.last) {
		out.lines[last], out.last = -1, before
	}
	return &out
}

func (t *tableMatcher) hasUnplacedCell(i int) bool {
	for c, at := range t.cells[i] {
		if at == nil && t.cellText(i, c) != "" {
			return true
		}
	}
	return false
}

// areSeparated reports whether two lines are on one page, with headings between them or with more text than a row may have.
func (s *rowScanner) areSeparated(above, below int) bool {
	others := slices.DeleteFunc(slices.Clone(s.text.Rows[above+1:below]), s.isRow)
	return s.text.Rows[above].Page == s.text.Rows[below].Page && (len(others) > maxValueLines || slices.ContainsFunc(others, s.isHeading))
}

// isHeading reports whether a line has separate words in most of the columns of numbers. Unlike hasLabels, it recognises the
// headings of any table in any language.
func (s *rowScanner) isHeading(line *layout.Row) bool {
	numeric, worded := 0, 0
	for _, a := range s.anchors {
		if !a.hasDigits {
			continue
		}
		numeric++
		if printed := s.textAt(line, a); printed != nil && value.HasLetters(printed.Raw, unitLetters+1) {
			worded++
		}
	}
	return len(line.Cells) > 1 && !value.HasDigit(line.Text) && 2*worded > numeric
}

// isBreak reports whether a line that no row uses is a heading, or running text that reaches into all anchors.
func (s *rowScanner) isBreak(line *layout.Row) bool {
	isRunningText := len(line.Cells) == 1 && value.HasLetters(line.Text, unitLetters+1) &&
		!slices.ContainsFunc(s.anchors, func(a anchor) bool { return !s.columns[a.column].on(line.Page).overlaps(line.Box) })
	return !s.occupied[line.Index] && (isRunningText || s.isHeading(line))
}

// findAnchors returns the columns that at least two thirds of the rows fill on their first line.
func (t *tableMatcher) findAnchors() (anchors []anchor) {
	for c, col := range t.columns {
		rows, filled, digits := 0, 0, 0
		for i, line := range t.lines {
			if line < 0 || !col.isMeasured {
				continue
			}
			rw := t.text.Rows[line]
			rows++
			if printed := textInColumn(rw, col.on(rw.Page), anyWord); printed != nil && col.offset == 0 {
				if filled++; isMostlyDigits(printed.Raw) || t.cells[i][c] != nil && HasMultipleFormats(t.specs[c].Type) && value.HasDigit(printed.Raw) {
					digits++
				}
			}
		}
		if filled > 0 && 3*filled >= 2*rows {
			anchors = append(anchors, anchor{column: c, isRequired: filled == rows, hasDigits: 3*digits > 2*filled})
		}
	}
	return anchors
}

func (s *rowScanner) textAt(line *layout.Row, a anchor) *Location {
	return textInColumn(line, s.columns[a.column].on(line.Page), anyWord)
}

func (s *rowScanner) numberAt(line *layout.Row, a anchor) (float64, bool) {
	if printed := s.textAt(line, a); printed != nil && a.hasDigits {
		return s.parseNumber(printed.Raw)
	}
	return 0, false
}

func (s *rowScanner) addToSums(line *layout.Row) {
	for k, a := range s.anchors {
		if n, ok := s.numberAt(line, a); ok {
			s.anchors[k].sum += n
		}
	}
}

func (s *rowScanner) add(line *layout.Row) {
	s.addToSums(line)
	s.skipped = append(s.skipped, Location{Raw: value.Tidy(line.Text), Page: line.Page, Row: line.Index, Box: line.Box})
}

// minWideAnchors is the number of filled anchors from which a row may leave one more empty.
const minWideAnchors = 4

// isRow reports whether a line that no row uses has aligned text of the usual kind in the anchors.
func (s *rowScanner) isRow(line *layout.Row) bool {
	if s.occupied[line.Index] || len(line.Cells) < 2 {
		return false
	}
	filled, lacking := 0, 0
	for _, a := range s.anchors {
		printed := s.textAt(line, a)
		switch {
		case printed != nil && a.hasDigits && value.HasDigit(printed.Raw) && (isMostlyDigits(printed.Raw) || !IsNumeric(s.specs[a.column].Type)),
			printed != nil && !a.hasDigits && s.columns[a.column].on(line.Page).distance(*printed) <= 2*s.text.Heights[line.Page]:
			filled++
		case a.isRequired:
			lacking++
		}
	}
	return filled > 1 && 2*filled > len(s.anchors) && (lacking == 0 || lacking == 1 && filled >= minWideAnchors)
}

// repeatsHeading reports whether a line has the text of one of the lines above the table, as on a further page.
func (s *rowScanner) repeatsHeading(line *layout.Row) bool {
	return slices.ContainsFunc(s.headings, func(h *layout.Row) bool { return h.Text == line.Text })
}

// hasLabels reports whether a line has words of the labels above more than half of the anchors.
func (s *rowScanner) hasLabels(line *layout.Row) bool {
	n := 0
	for _, a := range s.anchors {
		if matchHeading(labelWords(s.specs[a.column]), wordsAbove([]*layout.Row{line}, s.columns[a.column].on(line.Page))) > 0 {
			n++
		}
	}
	return 2*n > len(s.anchors)
}

// scanAbove adds up to n rows directly above the first located row. Headings may look like a row too, so there must be a line
// of headings above each.
func (s *rowScanner) scanAbove(n int) {
	hasCells := func(line *layout.Row) bool { return len(line.Cells) > 1 }
	lines := s.linesAbove(maxValueLines + maxHeadingLines)
	for k, line := range lines[:min(len(lines), maxValueLines)] {
		if s.hasLabels(line) || len(line.Cells) >= len(s.anchors) && !value.HasDigit(line.Text) && !s.isRow(line) {
			return
		}
		if s.isRow(line) {
			above := lines[k+1 : min(len(lines), k+1+maxHeadingLines)]
			isBelowHeadings := slices.ContainsFunc(above, s.hasLabels) || value.HasDigit(line.Text) && slices.ContainsFunc(above, hasCells)
			if isBelowHeadings && !hasTotalsLabel(line) {
				s.add(line)
			}
			if n--; n == 0 {
				return
			}
		}
	}
}

// scanBelow adds the rows that follow the given line, also on the next page, up to the totals or to another table.
// A break ends the table on its page, unless the table has breaks between its own rows. The break may be a footer, so the
// next page is still searched.
func (s *rowScanner) scanBelow(last int) {
	page, remaining := s.text.Rows[last].Page, maxValueLines
	lastPage, endedPage := page, -1
	hasBreaks := slices.ContainsFunc(s.text.Rows[s.first:last], s.isBreak)
	for _, line := range s.text.Rows[last+1:] {
		if line.Page != page {
			page, remaining = line.Page, 2*maxValueLines // the next page may begin with a header
		}
		isOtherTable := page == lastPage && s.hasLabels(line) && len(line.Cells) > 1
		if page == lastPage && !hasBreaks && s.isBreak(line) {
			endedPage = page
		}
		switch remaining--; {
		case remaining < 0, page > lastPage+1, isOtherTable, s.isTotals(line):
			return
		case page != endedPage && s.isRow(line) && !s.repeatsHeading(line) && !s.hasLabels(line) && !hasTotalsLabel(line):
			s.add(line)
			lastPage, remaining = page, maxValueLines
		}
	}
}

// isTotals reports whether a line ends the table: it is labelled as the total, or has the sum of a column.
func (s *rowScanner) isTotals(line *layout.Row) bool {
	if s.occupied[line.Index] || locale.Has("carried over", line.Text) {
		return false
	}
	return hasTotalsLabel(line) || slices.ContainsFunc(s.anchors, func(a anchor) bool {
		n, ok := s.numberAt(line, a)
		return ok && math.Abs(n-a.sum) < roundingTolerance && IsDistinctive(n) && (len(s.rows) > 1 || !s.isRow(line) || len(s.anchors) == 2)
	})
}

// hasTotalsLabel reports whether a line is labelled as a total, a subtotal or an amount that is carried over.
func hasTotalsLabel(line *layout.Row) bool {
	return value.HasDigit(line.Text) &&
		(locale.HasPrefix("sums", line.Text) || locale.HasPrefix("subtotals", line.Text) || locale.Has("carried over", line.Text))
}
