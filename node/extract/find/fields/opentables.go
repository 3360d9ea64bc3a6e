package fields

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/validate"
	"github.com/recto-edge/recto/node/extract/structure"
)

// openTables returns the tables of a document whose type has open keys, and the printed rows that they occupy. The tables are
// named "table", "table_2" and so on, and their cells after the headings. The rows of known, the type's own fields, are left out.
func (r *reader) openTables(t doc.Type, known []doc.Field) (tables []doc.Field, occupied map[*layout.Row]bool) {
	occupied = map[*layout.Row]bool{}
	used := map[string]bool{}
	for _, f := range t.Fields {
		used[f.Name] = true
	}
	all := structure.FindTables(r.page.Layout)
	isKnown := r.tablesOf(all, known)
	for _, table := range all.Tables {
		body := slices.DeleteFunc(slices.Clone(table.Rows), func(row structure.Row) bool {
			return row.Kind == structure.RowHeader
		})
		if isKnown[table] || !isDataTable(table, body) {
			continue
		}
		spec := doc.FieldSpec{Name: uniqueName("table", used)}
		if f, ok := validate.Table(spec, r.openRows(body, nameColumns(table)), structure.Method, colonPair); ok {
			tables = append(tables, f)
		}
		for _, row := range table.Rows {
			for _, printed := range row.Printed(r.page.Layout) {
				occupied[printed] = true
			}
		}
	}
	return tables, occupied
}

// isDataTable reports whether t has headings and entries, and is not a form or a list of labels and values. body holds
// its rows without the headers.
func isDataTable(t *structure.Table, body []structure.Row) bool {
	const minEntries = 2
	if !t.HasHeadings() || len(body) < minEntries {
		return false
	}
	hasDigit := func(c structure.TableCell) bool { return value.HasDigit(c.Text) }
	isEmpty := func(c structure.TableCell) bool { return c.Text == "" }
	isLabelRow := !slices.ContainsFunc(body[1].Cells, hasDigit) && !slices.ContainsFunc(body[1].Cells, isEmpty)
	if !t.Stated && slices.ContainsFunc(body[0].Cells, hasDigit) && isLabelRow {
		return false // rows of labels alternate with rows of values
	}
	labels, filled, figures := 0, 0, 0
	for _, row := range t.Rows {
		for _, cell := range row.Cells {
			if cell.Text != "" {
				filled++
			}
			if strings.HasSuffix(cell.Text, ":") || strings.Contains(cell.Text, ": ") {
				labels++
			}
			if digits, letters := value.Counts(cell.Text); digits > letters {
				figures++
			}
		}
	}
	headed := slices.DeleteFunc(slices.Clone(t.Columns), func(c structure.Column) bool { return c.Heading() == "" })
	isLabel := func(c structure.Column) bool { return strings.Contains(c.Heading(), ":") }
	return len(headed) >= structure.MinCells && !slices.ContainsFunc(headed, isLabel) && 8*labels < filled &&
		(t.Stated || t.Ruled || 2*figures >= len(body))
}

// tablesOf returns the printed tables that have a cell of one of the tables among fields.
func (r *reader) tablesOf(all *structure.TableSet, fields []doc.Field) map[*structure.Table]bool {
	out := map[*structure.Table]bool{}
	for _, f := range fields {
		for _, cell := range slices.Concat(f.Rows...) {
			if rows := r.rowsOnPage(cell.Page); len(rows) > 0 && cell.Box != nil {
				if at, ok := all.At(rows[0].Page, *cell.Box); ok {
					out[at.Table] = true
				}
			}
		}
	}
	return out
}

// nameColumns returns a different name for each column of t.
func nameColumns(t *structure.Table) (names []string) {
	used := map[string]bool{}
	for k, column := range t.Columns {
		heading := column.Heading()
		name := slugOf(heading)
		if name == "" && heading != "" && value.DigitsOnly(heading) { // a year
			name = "column_" + heading
		}
		names = append(names, uniqueName(cmp.Or(name, "column_"+strconv.Itoa(k+1)), used))
	}
	return names
}

// uniqueName returns name, with a number if it is in used, and adds the result to used.
func uniqueName(name string, used map[string]bool) string {
	unique := name
	for n := 2; used[unique]; n++ {
		unique = name + "_" + strconv.Itoa(n)
	}
	used[unique] = true
	return unique
}

// openRows returns the filled cells of rows. Their values are the printed text,
// because no definition states a column's type.
func (r *reader) openRows(rows []structure.Row, names []string) (out [][]doc.Field) {
	for _, row := range rows {
		var cells []doc.Field
		for k, cell := range row.Cells {
			text, page := cell.Value(), cell.Page
			if text == "" || cell.Box.Empty() {
				continue
			}
			f := doc.Field{
				Name: names[k], Value: text, Raw: text, Type: doc.Text, Confidence: colonPair, Page: r.page.PageNumber(page), Box: &cell.Box,
				Source: layout.SourceAt(r.page.Layout.Pages[page], cell.Box), Method: structure.Method,
			}
			accept.Check(&f, accept.FoundOnPage, true)
			cells = append(cells, f)
		}
		if len(cells) > 0 {
			out = append(out, cells)
		}
	}
	return out
}
