package forms

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// column is a column of a table on the page: where its head stands, and which of the type's it is.
type column struct {
	box   doc.Box
	spec  int      // -1 for one that the type does not name
	unit  string   // that its head names
	lines []string // of its head
}

func newColumn(l line) column {
	return column{box: l.box(), spec: -1, unit: value.UnitSaid(l.text()), lines: []string{l.text()}}
}

// ofFigures says whether the type names a column, and wants something else than words in it.
func (c column) ofFigures(spec doc.FieldSpec) bool {
	return c.spec >= 0 && !ofWords(spec.Columns[c.spec].Type)
}

// filled says whether one of the columns in which a row has something is of some kind.
func filled(parts [][]line, is func(c int) bool) bool {
	for c := range parts {
		if len(parts[c]) > 0 && is(c) {
			return true
		}
	}
	return false
}

const (
	mostRows   = 2000
	rowApart   = 4.5 // word heights between two rows, at most
	headLines  = 2   // lines that a head goes on for
	aside      = 4   // letter heights behind the last head where nothing of the table begins any more
	closer     = 0.7 // of the gap above it is that between the lines of one row, where these go on above its figures
	beside     = 0.1 // by how much lines of one row overlap, where cells are centred beside others of two lines
	mostHeight = 400 // letters of a row that is no running text
	sentence   = 7   // words from which on a line that reaches over the columns is running text
)

// sumOnly says whether a row begins with nothing but the word for the sum of those above.
func sumOnly(row *layout.Row) bool {
	return locale.Is("sums", row.TextOf(row.Cells[0])) || locale.Is("subtotals", row.TextOf(row.Cells[0]))
}

// sumOf is the cell that says what of: "Total materials". So may the name of a thing begin, whose row has all its cells.
var sumOf = locale.NewPattern(`(?i)^\W*(?:{sums}|{subtotals})\b[^0-9]{0,30}$`)

// Table reads a table by the captions of its columns: all rows under each head that has them.
func (r Reader) Table(spec doc.FieldSpec) (doc.Field, bool) {
	x := page.IndexLabels(page.LabelsOf(spec.Columns))
	var all [][]doc.Field
	best := min(2, len(spec.Columns)) // columns that a head names
	for i := 0; i < len(r.Page.Layout.Rows) && len(all) < mostRows; i++ {
		columns, under := r.headAt(x, i)
		pair, both := r.pairAt(x, i)
		n := max(named(columns), both)
		if n < best {
			continue
		}
		if named(columns) > 1 {
			nameRest(spec, columns)
		}
		var rows [][]doc.Field
		var next int
		if both == n {
			rows, next = r.pairsUnder(spec, pair, i+1)
		}
		if len(rows) == 0 {
			rows, next = r.rowsUnder(spec, columns, under)
		}
		if len(rows) > 0 && n > best { // a better one than those before
			best, all = n, nil
		}
		all, i = append(all, rows...), max(next-1, i)
	}
	if len(all) == 0 {
		return check.Table(spec, r.bare(spec), "table", check.CellDerived)
	}
	return check.Table(spec, all, "table", check.CellSure)
}

// rowsUnder reads the rows under the head on row i, and gives the row with which the table is over.
func (r Reader) rowsUnder(spec doc.FieldSpec, columns []column, i int) (out [][]doc.Field, next int) {
	head := r.Page.Layout.Rows[i]
	h := float64(r.Page.Layout.Heights[head.Page])
	last := head.Box
	var cells [][]line   // of the row that is being read, by column
	most, over := 0, 0.0 // cells of a row; how far its first line is from what stands above
	flush := func() {
		if row := r.cellsOf(spec, columns, cells); len(row) > 0 {
			out, most = append(out, row), max(most, len(row))
		}
		cells = nil
	}
	for next = i + 1; next < len(r.Page.Layout.Rows); next++ {
		row := r.Page.Layout.Rows[next]
		gap := float64(row.Box[1] - last[3])
		parts := split(row, columns)
		if row.Page == head.Page && !filled(parts, func(c int) bool { return columns[c].spec >= 0 }) {
			continue // of what stands beside the table
		}
		if !r.near(head, last, row, rowApart) {
			break
		}
		ends := r.ends(spec, columns, row, most)
		if ends && !r.goesOn(spec, columns, next, max(most, filledCells(cells))) || !ends && len(columns) > 1 && gap >= lineGap*h && leads(row) {
			break
		}
		// Figures in one column of two lines are those of two rows. Where there are none, a line goes on with what stands above
		// if it has fewer cells, or stands half beside it.
		twice := cells != nil && filled(parts, func(c int) bool { return len(cells[c]) > 0 && columns[c].ofFigures(spec) })
		shorter := filledCells(parts) < filledCells(cells) && !filled(parts, func(c int) bool { return len(cells[c]) == 0 })
		switch {
		case ends:
			flush() // of some rows alone: what follows belongs to none of them
		case cells == nil && len(out) == 0 && gap < lineGap*h/3 && !value.HasDigit(row.Text) && next-i <= headLines && filledCells(parts) < len(columns):
			widen(columns, parts) // the head goes on
		case cells != nil && gap < lineGap*h && gap < closer*over && r.begins(spec, columns, cells, parts, next),
			cells != nil && !twice && (gap < lineGap*h && shorter || gap < -beside*h):
			for c := range parts {
				cells[c] = append(cells[c], parts[c]...)
			}
		default:
			flush()
			cells, over = parts, gap
		}
		last = row.Box
	}
	flush()
	return withoutTitles(out), next
}

// leads says whether a row is nothing but a caption with its value: "Next visit: 3 May".
func leads(row *layout.Row) bool {
	first := row.Tokens[:min(len(row.Tokens), mostCaption)]
	i := slices.IndexFunc(first, func(t layout.Token) bool { return strings.HasSuffix(t.Text, ":") })
	return len(row.Cells) == 1 && i >= 0 && i+1 < len(row.Tokens)
}

func ofWords(t doc.FieldType) bool { return t == doc.Text || t == doc.Name || t == doc.Address }

// goesOn says whether a table goes on under a sum or the title of a section on row i: one of the next rows has as many cells
// as those above.
func (r Reader) goesOn(spec doc.FieldSpec, columns []column, i, most int) bool {
	if most < 2 {
		return false
	}
	for _, next := range r.Page.Layout.Below(r.Page.Layout.Rows[i], headLines) {
		if len(next.Cells) > 2 && !value.HasDigit(next.Text) {
			return false // the head of another table
		}
		if !r.ends(spec, columns, next, most) && len(r.cellsOf(spec, columns, split(next, columns))) >= max(2, most*2/3) {
			return true
		}
	}
	return false
}

// ends says whether a row is none of a table any more: a caption of the form, or the sum of a column.
func (r Reader) ends(spec doc.FieldSpec, columns []column, row *layout.Row, most int) bool {
	first := row.Cells[0]
	sum := sumOnly(row) && len(row.Cells) < len(columns) ||
		len(row.Cells) < most && slices.ContainsFunc(row.Cells, func(c layout.Span) bool { return sumOf.MatchString(row.TextOf(c)) })
	if sum || strings.HasSuffix(row.TextOf(first), ":") {
		return true
	}
	if len(row.Cells) == 1 && len(columns) > 1 && (row.Box[0] < columns[0].box[0]-r.Page.Layout.Heights[row.Page] || len(row.Tokens) > sentence && row.Box[2] > columns[1].box[2]) {
		return true
	}
	return slices.ContainsFunc(r.Page.OnLabels(row), func(m page.LabelMatch) bool {
		f := r.Page.Fields[m.Field]
		return f.Name != spec.Name && m.Sim == 1 && m.At.From == first.From && (m.Edge || len(row.Cells) < len(columns))
	})
}

func filledCells(parts [][]line) int {
	return count(parts, func(p []line) bool { return len(p) > 0 })
}

// count says how many of a list are of some kind.
func count[T any](list []T, is func(T) bool) (n int) {
	for _, x := range list {
		if is(x) {
			n++
		}
	}
	return n
}

// widen takes the words of a further line of a head into its columns.
func widen(columns []column, parts [][]line) {
	for c := range parts {
		for _, l := range parts[c] {
			columns[c].box, columns[c].unit = columns[c].box.Union(l.box()), cmp.Or(columns[c].unit, value.UnitSaid(l.text()))
		}
	}
}

// split gives what of a row stands in which column. A cell that reaches over several is cut between
// its words where the next column begins.
func split(row *layout.Row, columns []column) [][]line {
	out := make([][]line, len(columns))
	var left []line
	for _, cell := range row.Cells {
		if b := row.BoxOf(cell); b[2] < columns[0].box[0]-b.H() || b[0] > columns[len(columns)-1].box[2]+aside*b.H() {
			if b[2] < columns[0].box[0] {
				left = append(left, line{row, cell})
			}
			continue // of what stands beside the table
		}
		from := cell.From
		for from < cell.To {
			c := columnOf(row.BoxOf(layout.Span{From: from, To: cell.To}), columns)
			to := from + 1
			for to < cell.To && !(c+1 < len(columns) && row.Tokens[to].Box[0] >= columns[c+1].box[0]-row.Tokens[to].Box.H()/2 && row.Tokens[to].Box[0]-row.Tokens[to-1].Box[2] > row.Tokens[to].Box.H()/2) {
				to++
			}
			out[c] = append(out[c], lineOf(row, from, to))
			from = to
		}
	}
	if len(left) == 1 && len(out[0]) == 0 && filledCells(out) > 0 {
		out[0] = left // the caption stands in the middle over a wide column
	}
	return out
}

// columnOf gives the column that a piece of a row belongs to: the one whose head begins, ends or has its
// middle nearest to where it does.
func columnOf(b doc.Box, columns []column) int {
	best, least := 0, 1<<30
	for i, c := range columns {
		off := min(value.Abs(b[0]-c.box[0]), value.Abs(b[2]-c.box[2]), value.Abs((b[0]+b[2])/2-(c.box[0]+c.box[2])/2))
		if !layout.InColumn(b, c.box) {
			off = 2*off + 1
		}
		if off < least {
			best, least = i, off
		}
	}
	return best
}

// cellsOf makes the cells of a row.
func (r Reader) cellsOf(spec doc.FieldSpec, columns []column, parts [][]line) (out []doc.Field) {
	for c, col := range columns {
		if col.spec >= 0 && c < len(parts) && len(parts[c]) > 0 {
			out = append(out, r.cell(spec.Columns[col.spec], col.unit, parts[c]...)...)
		}
	}
	return check.InOrder(spec, out)
}

// cell reads some lines as a cell of a column, and gives none where they are no value of it.
func (r Reader) cell(col doc.FieldSpec, unit string, parts ...line) []doc.Field {
	c, l := joined(col.Type, parts...), parts[0]
	if hasTick(l.row, l.at) {
		c.Raw = chosen(l)
	}
	v, ok := value.Canonical(col.Type, c.Raw, r.Page.Hints)
	switch {
	case col.Type == doc.Number:
		var q value.Quantity
		q, ok = r.quantityIn(c.Raw)
		v, c.Unit = q.Value, cmp.Or(q.Unit, unit)
	case !ok && col.Type == doc.YesNo && isTick(l.row, l.at.From):
		v, ok = yesOrNo(isOn(l.row, l.at.From)), true
	case !ok && (col.Type == doc.Date || col.Type == doc.Money || col.Type == doc.Percent):
		if found := value.Find(col.Type, c.Raw, r.Page.Hints); len(found) > 0 {
			v, ok = found[0].Value, true
		}
	}
	if c.Value = v; !ok || v == "" {
		return nil
	}
	f := r.Page.NewCell(col, c, check.CellSure, "table")
	f.Unit = c.Unit
	return []doc.Field{f}
}
