package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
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

const (
	tableSure  = 0.6 // confidence in a table and its cells until they are calibrated
	mostRows   = 2000
	rowApart   = 4.5 // word heights between two rows, at most
	wrapApart  = 0.9 // and between the lines of one
	headLines  = 2   // lines that a head goes on for
	aside      = 4   // letter heights behind the last head where nothing of the table begins any more
	closer     = 0.7 // of the gap above it is that between the lines of one row, where these go on above its figures
	beside     = 0.1 // by how much lines of one row overlap, where cells are centred beside others of two lines
	mostHeight = 400 // letters of a row that is no running text
	sentence   = 7   // words from which on a line that reaches over the columns is running text
)

// sumOnly is the cell of a row that has the sum of those above.
var sumOnly = locale.NewPattern(`(?i)^\W*(?:{sums}|{subtotals})\W*$`)

// sumOf is the cell that says what of: "Total materials". So may the name of a thing begin, whose row has all its cells.
var sumOf = locale.NewPattern(`(?i)^\W*(?:{sums}|{subtotals})\b[^0-9]{0,30}$`)

// Table reads a table by the captions of its columns: all rows under each head that has them.
func (r Reader) Table(spec doc.FieldSpec) (doc.Field, bool) {
	x := page.IndexLabels(page.LabelsOf(spec.Columns))
	f := doc.Field{Name: spec.Name, Type: doc.Table, Method: "table", Confidence: tableSure}
	var box doc.Box
	head := 0
	for i := 0; i < len(r.Page.Layout.Rows) && len(f.Rows) < mostRows; {
		columns, under := r.headAt(x, i)
		n := named(columns)
		if n > 1 {
			r.nameRest(spec, columns)
		}
		pair, both := r.pairAt(x, i)
		n = max(n, both)
		if n < min(2, len(spec.Columns)) || n < head {
			i++
			continue
		}
		var rows [][]doc.Field
		var next int
		var at doc.Box
		if both == n {
			rows, next, at = r.pairsUnder(spec, pair, i+1)
		}
		if len(rows) == 0 {
			rows, next, at = r.rowsUnder(spec, columns, under)
		}
		if len(rows) > 0 {
			if n > head { // a better one than those before
				head, f.Rows, box = n, nil, doc.Box{}
			}
			if len(f.Rows) == 0 {
				f.Page, f.Source = r.Page.PageNumber(r.Page.Layout.Rows[i].Page), layout.SourceOf(r.Page.Layout.Pages[r.Page.Layout.Rows[i].Page])
			}
			if f.Rows = append(f.Rows, rows...); f.Page == r.Page.PageNumber(r.Page.Layout.Rows[i].Page) {
				box = box.Union(at)
			}
		}
		i = max(next, i+1)
	}
	if len(f.Rows) == 0 {
		return r.bare(spec)
	}
	f.Box = &box
	return f, true
}

// rowsUnder reads the rows under the head on row i, and gives the row with which the table is over.
func (r Reader) rowsUnder(spec doc.FieldSpec, columns []column, i int) (out [][]doc.Field, next int, box doc.Box) {
	head := r.Page.Layout.Rows[i]
	h := float64(r.Page.Layout.Heights[head.Page])
	last, box := head.Box, head.Box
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
		if row.Page == head.Page && !inNamed(parts, columns) {
			continue // of what stands beside the table
		}
		if row.Page == head.Page && gap <= rowApart*h && r.ends(spec, columns, row, most) && r.goesOn(spec, columns, next, max(most, filledCells(cells))) {
			flush() // of some rows alone: what follows belongs to none of them
			last = row.Box
			continue
		}
		if row.Page != head.Page || gap > rowApart*h || r.ends(spec, columns, row, most) {
			break
		}
		if len(columns) > 1 && gap >= wrapApart*h && leads(row) {
			break
		}
		switch {
		case cells == nil && len(out) == 0 && gap < wrapApart*h/3 && !value.HasDigit(row.Text) && next-i <= headLines && filledCells(parts) < len(columns):
			r.widen(columns, parts) // the head goes on
		case cells != nil && gap < wrapApart*h && gap < closer*over && r.begins(spec, columns, cells, parts, next),
			cells != nil && (gap < wrapApart*h && r.continues(spec, columns, cells, parts) || gap < -beside*h && apart(cells, parts, spec, columns)):
			for c := range parts {
				cells[c] = append(cells[c], parts[c]...)
			}
		default:
			flush()
			cells, over = parts, gap
		}
		last, box = row.Box, box.Union(row.Box)
	}
	flush()
	return withoutTitles(out), next, box
}

// leads says whether a row is nothing but a caption with its value: "Next visit: 3 May".
func leads(row *layout.Row) bool {
	first := row.Tokens[:min(len(row.Tokens), mostCaption)]
	i := slices.IndexFunc(first, func(t layout.Token) bool { return strings.HasSuffix(t.Text, ":") })
	return len(row.Cells) == 1 && i >= 0 && i+1 < len(row.Tokens)
}

// inNamed says whether anything of a row stands in a column that the type names.
func inNamed(parts [][]line, columns []column) bool {
	for c := range parts {
		if len(parts[c]) > 0 && columns[c].spec >= 0 {
			return true
		}
	}
	return false
}

// apart says whether two lines that stand half beside each other are one row: no column of figures has something on both.
func apart(above, parts [][]line, spec doc.FieldSpec, columns []column) bool {
	for c := range parts {
		if k := columns[c].spec; len(above[c]) > 0 && len(parts[c]) > 0 && k >= 0 && !ofWords(spec.Columns[k].Type) {
			return false
		}
	}
	return true
}

func ofWords(t doc.FieldType) bool { return t == doc.Text || t == doc.Name || t == doc.Address }

// isSum says whether a row has the sum of those above.
func (r Reader) isSum(row *layout.Row, columns []column, most int) bool {
	if sumOnly.MatchString(row.TextOf(row.Cells[0])) && len(row.Cells) < len(columns) {
		return true
	}
	return len(row.Cells) < most && slices.ContainsFunc(row.Cells, func(c layout.Span) bool { return sumOf.MatchString(row.TextOf(c)) })
}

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
	if r.isSum(row, columns, most) || strings.HasSuffix(row.TextOf(first), ":") {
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

// continues says whether a line only goes on with what stands above: it has fewer cells, and words in
// those of words alone.
func (r Reader) continues(spec doc.FieldSpec, columns []column, above, parts [][]line) bool {
	for c := range parts {
		if len(parts[c]) == 0 {
			continue
		}
		if len(above[c]) == 0 {
			return false
		}
		if k := columns[c].spec; k >= 0 && !ofWords(spec.Columns[k].Type) {
			return false
		}
	}
	return filledCells(parts) < filledCells(above)
}

func filledCells(parts [][]line) int {
	n := 0
	for _, p := range parts {
		if len(p) > 0 {
			n++
		}
	}
	return n
}

// widen takes the words of a further line of a head into its columns.
func (r Reader) widen(columns []column, parts [][]line) {
	for c := range parts {
		for _, l := range parts[c] {
			columns[c].box = columns[c].box.Union(l.box())
			if columns[c].unit == "" {
				columns[c].unit = value.UnitSaid(l.text())
			}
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
			out[c] = append(out[c], line{row, layout.Span{From: from, To: to}})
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
		if !across(b, c.box) {
			off = 2*off + 1
		}
		if off < least {
			best, least = i, off
		}
	}
	return best
}

// cellsOf makes the cells of a row.
func (r Reader) cellsOf(spec doc.FieldSpec, columns []column, parts [][]line) []doc.Field {
	var out []doc.Field
	for c := range parts {
		if columns[c].spec < 0 || len(parts[c]) == 0 {
			continue
		}
		col := spec.Columns[columns[c].spec]
		if f, ok := r.cell(col, parts[c], columns[c].unit); ok {
			out = append(out, f)
		}
	}
	slices.SortStableFunc(out, func(a, b doc.Field) int { return columnIndex(spec, a.Name) - columnIndex(spec, b.Name) })
	return out
}

func columnIndex(spec doc.FieldSpec, name string) int {
	return slices.IndexFunc(spec.Columns, func(c doc.FieldSpec) bool { return c.Name == name })
}

func (r Reader) cell(col doc.FieldSpec, parts []line, unit string) (doc.Field, bool) {
	l := parts[0]
	c := page.Candidate{Type: col.Type, Page: l.row.Page, Row: l.row.Index, At: l.at, Conf: l.row.ConfOf(l.at)}
	var text []string
	for _, p := range parts {
		text, c.Box = append(text, p.text()), c.Box.Union(p.box())
	}
	c.Raw = strings.Join(text, " ")
	if chosen, ok := Chosen(l.row, l.at); ok {
		if c.Raw = strings.Join(chosen, ", "); c.Raw == "" && col.Type != doc.YesNo {
			return doc.Field{}, false
		}
	}
	ok := false
	switch col.Type {
	case doc.Number:
		if qs := value.FindQuantities(c.Raw, r.Page.Hints); len(qs) > 0 {
			c.Value, c.Unit, ok = qs[0].Value, qs[0].Unit, true
		} else if m, is := value.ParseMoney(c.Raw, r.Page.Hints); is { // an amount, where people asked for a number
			c.Value, ok = value.TrimZeros(m.Value), true
		}
		if c.Unit == "" {
			c.Unit = unit
		}
	case doc.Date, doc.Money, doc.Percent:
		if c.Value, ok = value.Canonical(col.Type, c.Raw, r.Page.Hints); !ok {
			if found := value.Find(col.Type, c.Raw, r.Page.Hints); len(found) > 0 {
				c.Value, ok = found[0].Value, true
			}
		}
	case doc.YesNo:
		if c.Value, ok = value.Canonical(col.Type, c.Raw, r.Page.Hints); !ok && isTick(l.row, l.at.From) {
			c.Value, ok = map[bool]string{true: "yes", false: "no"}[l.row.Tokens[l.at.From].Text == "☒"], true
		}
	default:
		c.Value, ok = value.Canonical(col.Type, c.Raw, r.Page.Hints)
	}
	if !ok || c.Value == "" {
		return doc.Field{}, false
	}
	f := r.Page.NewCell(col, c, tableSure, "table")
	f.Unit = c.Unit
	return f, true
}
