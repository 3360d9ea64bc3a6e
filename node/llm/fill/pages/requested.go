package pages

import (
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file decides whether a list asks for a row that it lacks. Unlike the other readers, a model may select rows.

// rowRequest describes the rows that a list asks for.
type rowRequest struct {
	*tableMatcher
	sections   map[*structure.Table]*section
	isNamed    map[*structure.Table]bool // caches namesProperties
	returned   map[string]bool           // the texts of the returned rows
	titles     map[tableRow]title        // caches titleOf
	maySelect  bool
	start, end int // the lines that delimit a list outside tables
	lastPage   int // to which the list is known to extend
}

// section is the part of a printed table that a list covers.
type section struct {
	*mapping
	from, to                  int
	isExcluded, isBeyondLimit func(structure.Row) bool
	sums                      map[slot]float64
}

func (t *tableMatcher) newRequest() *rowRequest {
	r := &rowRequest{
		tableMatcher: t, sections: map[*structure.Table]*section{}, isNamed: map[*structure.Table]bool{},
		returned: map[string]bool{}, titles: map[tableRow]title{}, maySelect: t.maySelectRows(),
	}
	for b, m := range t.byBlock {
		sound := *m
		if sound.rows = slices.DeleteFunc(slices.Clone(m.rows), t.isStray); b.table == nil || len(sound.rows) == 0 {
			continue
		}
		var returned []structure.Row
		for _, i := range sound.rows {
			row := t.printed[i].tableRow()
			returned, r.returned[row.Text()] = append(returned, row), true
		}
		s := &section{mapping: &sound, isExcluded: t.scope.filter(returned), isBeyondLimit: t.filterByNumber(returned)}
		s.from, s.to = t.sectionOf(&sound)
		s.sums, r.sections[b.table] = t.sumColumns(m, sound.rows), s
	}
	if len(t.onLine) > 0 {
		r.start, r.end, r.lastPage = t.findEnd(t.first, -1), t.findEnd(t.last, 1), t.text.Rows[t.last].Page
	}
	return r
}

// includes reports whether the list asks for the row at l, which fills the given number of columns. Call it in page order.
func (r *rowRequest) includes(l *tableLine, cells int) bool {
	row, s := l.tableRow(), r.sections[l.table]
	switch {
	case len(r.onLine) == 0:
		return !r.maySelect && l.table != nil && r.namesProperties(l.table)
	case r.isNetResult(l), len(yearsIn(l.Text)) == len(splitWords(l.Text)): // years head a further section
		return false
	case r.continuesOnLaterPage(l):
		r.lastPage = l.Page
		return true
	case s != nil:
		isSum := cells < minWideCells && r.isSum(s, l)
		return s.from <= l.entry && l.entry <= s.to && !s.isExcluded(row) && !s.isBeyondLimit(row) && !isSum
	}
	isLoose := l.table == nil || !l.table.HasHeadings() || len(r.byBlock) > 1 || len(r.sections) == 0
	return isLoose && r.start < l.Index && l.Index < r.end
}

// namesProperties reports whether the headings of table name most properties of the list.
func (r *rowRequest) namesProperties(table *structure.Table) bool {
	if _, isKnown := r.isNamed[table]; !isKnown {
		named := count(r.scoreHeadings(table), func(scores []float64) bool { return slices.Contains(scores, 1) })
		r.isNamed[table] = named > 1 && 3*named >= 2*len(r.specs) && 2*named > len(table.Columns)
	}
	return r.isNamed[table]
}

// continuesOnLaterPage reports whether l follows the list's last page below the same title and headings, even if a total
// ends that page. A copy of a returned row does not count.
func (r *rowRequest) continuesOnLaterPage(l *tableLine) bool {
	last, row := r.printed[r.onLine[r.last][0]], l.tableRow()
	s := r.sections[last.table]
	if r.maySelect || s == nil || l.table == nil || !l.table.HasHeadings() || l.Page <= last.Page || l.Page > r.lastPage+1 {
		return false
	}
	hasSameHeading := func(a, b structure.Column) bool { return a.Heading() == b.Heading() }
	hasSameText := func(a, b structure.TableCell) bool { return a.Text == b.Text }
	return l.table.Title == last.table.Title && slices.EqualFunc(l.table.Columns, last.table.Columns, hasSameHeading) &&
		slices.EqualFunc(row.Groups, last.tableRow().Groups, hasSameText) && len(l.Cells) >= len(last.Cells) &&
		!r.returned[row.Text()] && !s.isExcluded(row)
}

// isInTwin reports whether l is a row of a further table with the headings of the list's first table, and neither the name nor
// the description of the list has a word that tells their titles apart. Headings that are only years head unrelated statements.
func (r *rowRequest) isInTwin(l *tableLine) bool {
	if len(r.onLine) == 0 || r.maySelect || l.table == nil {
		return false
	}
	first, row := r.printed[r.onLine[r.first][0]], l.tableRow()
	s := r.sections[first.table]
	hasSameHeading := func(a, b structure.Column) bool { return a.Heading() == b.Heading() }
	hasWords := func(col structure.Column) bool { return value.HasLetters(col.Heading(), 2) }
	if s == nil || !slices.EqualFunc(l.table.Columns, first.table.Columns, hasSameHeading) || count(l.table.Columns, hasWords) < 2 ||
		r.returned[row.Text()] || s.isExcluded(row) || r.isNetResult(l) {
		return false
	}
	own, other := r.titleOf(first), r.titleOf(l)
	if own.header == other.header {
		return false
	}
	for word := range own.words {
		isNamed := func(named string) bool { return resembles(word, named) }
		if !other.words[word] && scopeWords()[word] == "" && slices.ContainsFunc(slices.Collect(maps.Keys(r.scope.named)), isNamed) {
			return false
		}
	}
	return true
}

// title holds the words above a printed header, and the line of that header.
type title struct {
	header int
	words  map[string]bool
}

// maxTitleLines is the number of lines above a header that may name its table.
const maxTitleLines = 2

// titleOf returns the title above the last header before l.
func (r *rowRequest) titleOf(l *tableLine) title {
	line := l.Index
	isHeader := func(line int) bool {
		part := r.lineIn(l.block, line)
		return part != nil && part.tableRow().Kind == structure.RowHeader
	}
	for ; line > 0 && (!isHeader(line) || isHeader(line-1)); line-- {
		if known, ok := r.titles[tableRow{l.table, line}]; ok {
			r.titles[tableRow{l.table, l.Index}] = known
			return known
		}
	}
	text := l.table.Title
	for _, above := range r.text.Rows[max(0, line-maxTitleLines):line] {
		if len(above.Cells) == 1 {
			text += " " + above.Text
		}
	}
	r.titles[tableRow{l.table, l.Index}] = title{line, wordSet(text)}
	return r.titles[tableRow{l.table, l.Index}]
}

// tableRow identifies a line of a table.
type tableRow struct {
	table *structure.Table
	line  int
}

// findEnd returns the first line beyond the given line of the list at which a total, a header or a paragraph ends it.
func (t *tableMatcher) findEnd(line, step int) int {
	hasDigit, textLines := value.HasDigit(t.text.Rows[line].Text), 0
	for line += step; line >= 0 && line < len(t.text.Rows); line += step {
		l := t.ownPart(line)
		if textLines++; len(l.Cells) > 1 || t.occupied[line] {
			textLines = 0
		}
		isTotal := l.tableRow().Kind == structure.RowTotal || l.table == nil && hasTotalsLabel(l.Row)
		isHeader := len(l.Cells) > 1 && hasDigit && !value.HasDigit(l.Text)
		if !t.occupied[line] && (isTotal || isHeader || textLines >= maxValueLines) {
			break
		}
	}
	return line
}

// minWideCells is the number of cells from which a row that equals a sum is taken to do so by chance.
const minWideCells = 3

// isSum reports whether l prints the sum of a column of s, or of the returned rows directly above l.
func (t *tableMatcher) isSum(s *section, l *tableLine) bool {
	var group []int
	for line := l.Index - 1; line >= 0 && t.occupied[line]; line-- {
		group = append(group, t.onLine[line]...)
	}
	return t.printsSum(l, s.sums) || t.printsSum(l, t.sumColumns(s.mapping, group))
}

// sumColumns returns the sums of the numbers of rows in the columns of m, unless they could match by chance.
func (t *tableMatcher) sumColumns(m *mapping, rows []int) map[slot]float64 {
	sums := map[slot]float64{}
	for c, col := range m.columns {
		var numbers [][]float64
		for _, i := range rows {
			if at := t.cells[i][c]; at != nil && IsNumeric(t.specs[c].Type) {
				n, _ := strconv.ParseFloat(at.Value, 64) // the value is canonical
				numbers = append(numbers, []float64{n})
			}
		}
		if sum, ok := columnSum(numbers, 0); ok {
			sums[col.slot] = sum
		}
	}
	return sums
}

// printsSum reports whether l has one of sums in its column.
func (t *tableMatcher) printsSum(l *tableLine, sums map[slot]float64) bool {
	for s, sum := range sums {
		if at := l.textIn(s, nil); at != nil {
			v, _ := value.Canonical(doc.Money, at.Raw, t.hints)
			if n, err := strconv.ParseFloat(v, 64); err == nil && math.Abs(n-sum) < roundingTolerance {
				return true
			}
		}
	}
	return false
}

// sectionOf returns the first and last row of the part of a table that the model's list covers. A new header ends that
// part, as do text across the table and a total other than a group's, unless the list continues after such an end.
func (t *tableMatcher) sectionOf(m *mapping) (from, to int) {
	rows := m.table.Rows
	from = len(rows)
	for _, i := range m.rows {
		from, to = min(from, t.printed[i].entry), max(to, t.printed[i].entry)
	}
	hasGroups, width := len(rows[from].Groups) > 0, rows[from].Box.W()
	endsAt := func(n int) bool {
		endsGroup := hasGroups && n+1 < len(rows) && rows[n+1].Kind == structure.RowGroup
		isTotal := rows[n].Kind == structure.RowTotal && !locale.Has("carried over", rows[n].Text())
		isText := rows[n].Kind == structure.RowNote || rows[n].Kind == structure.RowGroup && !hasGroups
		isWithinPage := n > 0 && n+1 < len(rows) && rows[n-1].Page == rows[n+1].Page
		return isTotal && !endsGroup || isText && isWithinPage && 4*rows[n].Box.W() > 3*width || restartsAt(m.table, n)
	}
	for n := from; n < to; n++ {
		if endsAt(n) {
			return 0, len(rows) - 1
		}
	}
	for from > 0 && !endsAt(from-1) {
		from--
	}
	for to+1 < len(rows) && !endsAt(to+1) {
		to++
	}
	return from, to
}

// restartsAt reports whether row n of table repeats the header below other rows of the same page. The table's title,
// repeated at the top of a page, is not such a row.
func restartsAt(table *structure.Table, n int) bool {
	row, above := table.Rows[n], table.Rows[max(0, n-1)]
	if row.Kind != structure.RowHeader || above.Kind == structure.RowHeader || above.Page != row.Page {
		return false
	}
	repeats := func(title string) bool { return title != "" && strings.HasPrefix(above.Text(), title) }
	beginsPage := n > 1 && table.Rows[n-2].Page < row.Page
	return !beginsPage || !repeats(table.Title) && !repeats(table.Rows[0].Text())
}

// isNetResult reports whether line follows the list and states what remains after deductions, as "Net pay"
// does. Such a total is not the sum of its column.
func (t *tableMatcher) isNetResult(line *tableLine) bool {
	return line.Index > t.last && scopeWords()[value.Squash(line.TextOf(line.Cells[0]))] == "results"
}
