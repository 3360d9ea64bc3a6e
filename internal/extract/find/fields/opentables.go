package fields

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/accept"
	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/find/validate"
	"github.com/recto-edge/recto/internal/extract/structure"
	"github.com/recto-edge/recto/node/doc"
)

// openTables returns the tables of a document whose type has open keys, and the printed rows that they occupy. The tables are
// named "table", "table_2" and so on, and their cells after the headings. The rows of known, the type's own fields, are left out.
func (r *reader) openTables(t doc.Type, known []doc.Field) (tables []doc.Field, occupied map[*layout.Row]bool) {
	occupied = map[*layout.Row]bool{}
	var names []string // of the last table's columns, if the next page may continue it
	var last structure.Block
	used := map[string]bool{}
	for _, f := range t.Fields {
		used[f.Name] = true
	}
	for i := range r.page.Layout.Pages {
		for n, b := range structure.PageTables(r.page.Layout, i) {
			body := b.Rows[b.HeaderRows:]
			continues := n == 0 && names != nil && b.Continues(last)
			if !continues && (!isDataTable(b) || r.holdsKnownTable(b, i, known)) {
				names = nil
				continue
			}
			if !continues {
				names = nameColumns(b)
			}
			rows := r.openRows(body, names, i)
			if continues {
				tables[len(tables)-1].Rows = append(tables[len(tables)-1].Rows, rows...)
				b.Rows, b.HeaderRows = slices.Concat(last.Rows[:last.HeaderRows], body), last.HeaderRows
			} else if f, ok := validate.Table(doc.FieldSpec{Name: uniqueName("table", used)}, rows, structure.Method, colonPair); ok {
				tables = append(tables, f)
			} else {
				names = nil
			}
			last = b
			for _, row := range structure.PageRows(r.page.Layout, i) {
				occupied[row] = occupied[row] || b.Holds(row)
			}
		}
	}
	return tables, occupied
}

// isDataTable reports whether b has headings and entries, and is not a form or a list of labels and values.
func isDataTable(b structure.Block) bool {
	const minEntries = 2
	if b.HeaderRows == 0 || len(b.Rows)-b.HeaderRows < minEntries {
		return false
	}
	hasDigit := func(c structure.Cell) bool { return value.HasDigit(c.Text) }
	isEmpty := func(c structure.Cell) bool { return c.Text == "" }
	if first, second := b.Rows[b.HeaderRows], b.Rows[b.HeaderRows+1]; !b.Stated &&
		slices.ContainsFunc(first, hasDigit) && !slices.ContainsFunc(second, hasDigit) && !slices.ContainsFunc(second, isEmpty) {
		return false // rows of labels alternate with rows of values
	}
	labels, filled, figures := 0, 0, 0
	for _, cell := range slices.Concat(b.Rows...) {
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
	headings := slices.DeleteFunc(slices.Clone(b.Rows[b.HeaderRows-1]), isEmpty)
	isLabel := func(c structure.Cell) bool { return strings.Contains(c.Text, ":") }
	return len(headings) >= structure.MinCells && !slices.ContainsFunc(headings, isLabel) && 8*labels < filled &&
		(b.Stated || b.Ruled || 2*figures >= len(b.Rows)-b.HeaderRows)
}

// holdsKnownTable reports whether b, on the page with the given index, has a cell of one of the tables among fields.
func (r *reader) holdsKnownTable(b structure.Block, page int, fields []doc.Field) bool {
	return slices.ContainsFunc(fields, func(f doc.Field) bool {
		return slices.ContainsFunc(slices.Concat(f.Rows...), func(c doc.Field) bool {
			return c.Page == r.page.PageNumber(page) && c.Box != nil && c.Box.Overlaps(b.Box)
		})
	})
}

// nameColumns returns a different name for each column of b.
func nameColumns(b structure.Block) (names []string) {
	used := map[string]bool{}
	for k := range b.Rows[0] {
		var texts []string
		for _, row := range b.Rows[:b.HeaderRows] {
			texts = append(texts, row[k].Text)
		}
		heading := strings.TrimSpace(strings.Join(texts, " "))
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

// openRows returns the filled cells of rows, which are on the page with the given index. Their values are the printed text,
// because no definition states a column's type.
func (r *reader) openRows(rows [][]structure.Cell, names []string, page int) (out [][]doc.Field) {
	for _, row := range rows {
		var cells []doc.Field
		for k, cell := range row {
			text := cell.Value()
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
