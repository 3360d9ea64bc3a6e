package typedraft

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/forms"
	"github.com/recto-edge/recto/node/extract/structure"
)

// dataTables returns the tables that have headings and are not the boxes of a form.
func dataTables(tables []*structure.Table, pairs []forms.Pair) (kept []*structure.Table) {
	isPairLabel := map[string]bool{}
	isPair := map[string]bool{}
	for _, p := range pairs {
		text := p.Label()
		for _, line := range p.Value() {
			text += line.Text
		}
		isPairLabel[value.Squash(p.Label())], isPair[value.Squash(text)] = true, true
	}
	for _, table := range tables {
		if table = withoutFormAbove(table); hasBoxes(table, isPair) {
			continue
		}
		if headings := headingsOf(table); len(headings) >= 2 && !isForm(table, headings, isPairLabel) {
			kept = append(kept, table)
		}
	}
	return kept
}

// hasBoxes reports whether most cells of a table hold both a label and its value.
func hasBoxes(table *structure.Table, isPair map[string]bool) bool {
	var cells []string
	for i := range table.Columns {
		cells = append(cells, columnValues(table, i)...)
	}
	return 2*count(cells, func(text string) bool { return isPair[value.Squash(text)] }) > len(cells)
}

// headingsOf returns the usable headings of the columns that have values. That of the first column may be "".
func headingsOf(table *structure.Table) (headings []string) {
	for i, c := range table.Columns {
		heading := beforeValue(c.Heading())
		if (isUsableLabel(heading) || i == 0 && c.Heading() == "") && len(columnValues(table, i)) > 0 {
			headings = append(headings, heading)
		}
	}
	return headings
}

func columnValues(table *structure.Table, column int) (values []string) {
	for _, row := range table.DataRows() {
		if text := row.Cells[column].Value(); value.HasAlnum(text) {
			values = append(values, text)
		}
	}
	return values
}

func isInHeader(tables []*structure.Table, label layout.Piece) bool {
	holdsLabel := func(row structure.Row) bool {
		return row.Kind == structure.RowHeader && row.Page == label.Row.Page && row.Box.Overlaps(label.Row.BoxOf(label.At))
	}
	return slices.ContainsFunc(tables, func(t *structure.Table) bool { return slices.ContainsFunc(t.Rows, holdsLabel) })
}

// withoutFormAbove returns table with only the last line of its header, if the lines above include values. They are then
// the boxes of a form, and their other text may be a name.
func withoutFormAbove(table *structure.Table) *structure.Table {
	if !slices.ContainsFunc(table.Columns, func(c structure.Column) bool {
		return len(c.Headings) > 1 && slices.ContainsFunc(c.Headings[:len(c.Headings)-1], includesValue)
	}) {
		return table
	}
	out := *table
	out.Title, out.Columns = "", slices.Clone(table.Columns)
	for i, c := range out.Columns {
		out.Columns[i].Headings = c.Headings[max(0, len(c.Headings)-1):]
	}
	firstData := slices.IndexFunc(out.Rows, func(r structure.Row) bool { return r.Kind == structure.RowData })
	out.Rows = out.Rows[max(0, firstData-1):]
	return &out
}

// isForm reports whether the cells of a table are labels and their values. A header that merely looks like a pair has
// several rows without labels below it.
func isForm(table *structure.Table, headings []string, isPairLabel map[string]bool) bool {
	isLabel := func(text string) bool { return isPairLabel[value.Squash(text)] }
	data := table.DataRows()
	for k := 1; k < len(table.Columns)-1 && len(data) > 0; k++ { // labels may stand beside an address
		lacksLabel := func(r structure.Row) bool { return r.Cells[k].Text != "" && !isLabel(r.Cells[k].Value()) }
		headsValue := value.HasDigit(table.Columns[k+1].Heading())
		if isLabel(table.Columns[k].Heading()) && headsValue && !slices.ContainsFunc(data, lacksLabel) {
			return true
		}
	}
	hasLabelledRows := slices.ContainsFunc(data, func(r structure.Row) bool { return isLabel(r.Cells[0].Value()) })
	return 2*count(headings, isLabel) >= len(headings) && (len(data) < 2 || hasLabelledRows)
}

// maxComparedTables limits the tables of one document that are compared with those of the others.
const maxComparedTables = 50

// tableRows returns the tables that at least about half of the documents have. If there are none, any table counts.
func (s series) tableRows() []Row {
	if rows := s.tableRowsWith(len(s) / 2); len(rows) > 0 {
		return rows
	}
	return s.tableRowsWith(1)
}

// tableRowsWith returns a row for each table that occurs in minCopies documents. Equal tables share a row.
func (s series) tableRowsWith(minCopies int) (rows []Row) {
	titles := nameSet{}
	for _, d := range s {
		for _, table := range d.tables[:min(len(d.tables), maxComparedTables)] {
			copies := s.copiesOf(table, d)
			columns := s.columnRows(copies)
			isRepeated := slices.ContainsFunc(rows, func(r Row) bool {
				shared := count(columns, func(c Row) bool { return hasName(r.Children, c.Name) })
				return shared == max(len(columns), len(r.Children)) || d != s[0] && 2*shared >= len(columns)
			})
			if len(columns) < 2 || len(copies) < minCopies || isRepeated {
				continue
			}
			title := strings.TrimRight(table.Title, " :")
			hasField := func(d *document) bool { return d.field(title).value != "" }
			isEmptyField := !hasField(d) && slices.ContainsFunc(s, hasField)
			if isEmptyField || title == d.heading || !isUsableLabel(title) || !s.isFixed(title) || value.HasDigit(title) ||
				len(strings.Fields(title)) > maxTitleWords || isCheckboxText(d.fields, title) {
				title = defaultTableTitle
			}
			rows = append(rows, Row{Name: titleOf(titles.take(title)), Kind: kindTable, Children: columns})
			if len(rows) == maxProposedTables {
				return rows
			}
		}
	}
	return rows
}

// copiesOf returns table, which is in owner, and the most similar table of each other document. A copy has as many
// columns, and at least half of the words of their headings.
func (s series) copiesOf(table *structure.Table, owner *document) []*structure.Table {
	copies := []*structure.Table{table}
	for _, d := range s {
		var best *structure.Table
		most := (countSharedWords(table, table) - 1) / 2
		for _, other := range d.tables[:min(len(d.tables), maxComparedTables)] {
			if shared := countSharedWords(table, other); d != owner && shared > most {
				best, most = other, shared
			}
		}
		if best != nil {
			copies = append(copies, best)
		}
	}
	return copies
}

// countSharedWords counts the words that the headings of two tables have in the same columns.
func countSharedWords(a, b *structure.Table) (n int) {
	if len(a.Columns) != len(b.Columns) {
		return 0
	}
	for i, c := range a.Columns {
		n += count(strings.Fields(c.Heading()), newWordSet(b.Columns[i].Heading()).hasAll)
	}
	return n
}

// columnRows returns the columns of the copies of one table.
func (s series) columnRows(copies []*structure.Table) (columns []Row) {
	names := nameSet{}
	for i, c := range copies[0].Columns {
		var values, headings []string
		for _, table := range copies {
			values, headings = append(values, columnValues(table, i)...), append(headings, table.Columns[i].Heading())
		}
		switch label := s.commonHeading(headings); {
		case len(values) == 0, len(columns) == maxProposedColumns:
		case i == 0 && c.Heading() == "": // the column that names the rows
			columns = append(columns, Row{Name: "Description", Kind: kindText})
		case isUsableLabel(label):
			r := s.labelledRow(label, values)
			if numbered := names.take(r.Name); numbered != r.Name {
				r.Name = titleOf(numbered)
			}
			columns = append(columns, r)
		}
	}
	return columns
}

// commonHeading returns the words that all headings of one column share. A figure in a heading that varies, such as the
// year of a month, will vary too.
func (s series) commonHeading(headings []string) string {
	words := strings.Fields(beforeValue(headings[0]))
	common := slices.DeleteFunc(slices.Clone(words), func(word string) bool {
		return !s.isFixed(word) || slices.ContainsFunc(headings, func(h string) bool { return h != "" && !newWordSet(h).hasAll(word) })
	})
	if len(common) < len(words) {
		common = slices.DeleteFunc(common, value.HasDigit)
	}
	return strings.Join(common, " ")
}
