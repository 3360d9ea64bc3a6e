package pages

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/locale"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/structure"
	"github.com/recto-edge/recto/node/doc"
)

// This file decides whether a list asks for a row that it lacks. Unlike the other readers, a model may select rows.

// rowRequest describes the rows that a list asks for.
type rowRequest struct {
	*tableMatcher
	sections   map[*structure.Table]*section
	start, end int // the lines that delimit a list outside tables
}

// section is the part of a printed table that a list covers.
type section struct {
	*mapping
	from, to                  int
	isExcluded, isBeyondLimit func(structure.Row) bool
	sums                      map[slot]float64
}

func (t *tableMatcher) newRequest() *rowRequest {
	r := &rowRequest{tableMatcher: t, sections: map[*structure.Table]*section{}}
	for b, m := range t.byBlock {
		sound := *m
		if sound.rows = slices.DeleteFunc(slices.Clone(m.rows), t.isStray); b.table == nil || len(sound.rows) == 0 {
			continue
		}
		var returned []structure.Row
		for _, i := range sound.rows {
			returned = append(returned, t.printed[i].tableRow())
		}
		s := &section{mapping: &sound, isExcluded: t.scope.filter(returned), isBeyondLimit: t.filterByNumber(returned)}
		s.from, s.to = t.sectionOf(&sound)
		s.sums, r.sections[b.table] = t.sumColumns(m, sound.rows), s
	}
	if len(t.onLine) > 0 {
		r.start, r.end = t.findEnd(t.first, -1), t.findEnd(t.last, 1)
	}
	return r
}

// includes reports whether the list asks for the row at l, which fills the given number of columns.
func (r *rowRequest) includes(l *tableLine, cells int) bool {
	if row, s := l.tableRow(), r.sections[l.table]; s != nil {
		isSum := cells < minWideCells && r.isSum(s, l)
		return s.from <= l.entry && l.entry <= s.to && !s.isExcluded(row) && !s.isBeyondLimit(row) && !isSum
	}
	isLoose := l.table == nil || !l.table.HasHeadings() || len(r.byBlock) > 1 || len(r.sections) == 0
	return isLoose && r.start < l.Index && l.Index < r.end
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

// hasTotalsLabel reports whether a line outside a table is labelled as a total or as an amount that is carried over.
func hasTotalsLabel(line *layout.Row) bool {
	return value.HasDigit(line.Text) && (locale.HasPrefix("sums", line.Text) ||
		locale.HasPrefix("subtotals", line.Text) || locale.Has("carried over", line.Text))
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
