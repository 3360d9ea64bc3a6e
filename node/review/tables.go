package review

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/result/derive"
)

// applyRows returns result with the tables that the correction c replaces or removes. Each new row is checked; the
// tables' sums are checked later, by Confirm, because c may also change the totals.
func applyRows(result doc.Result, t doc.Type, c doc.Correction, reading doc.Reading, finder *fields.Finder, h value.Hints) (doc.Result, error) {
	result.Fields = slices.Clone(result.Fields)
	for _, name := range slices.Sorted(maps.Keys(c.Rows)) {
		spec, err := specOf(result, t, name)
		if err != nil || spec.Type != doc.Table {
			return result, doc.Errorf(doc.Invalid, "type %s has no table %q", t.Name, name)
		}
		if _, twice := c.Fields[name]; twice {
			return result, doc.Errorf(doc.Invalid, "%s is named under \"fields\" and under \"rows\"", name)
		}
		var previous [][]doc.Field
		if f := result.Field(name); f != nil {
			previous = f.Rows
		}
		spec.Columns = TableColumns(spec, previous)
		table := doc.Field{Name: name, Type: doc.Table, Source: doc.FromPerson, Method: "review"}
		origins := matchRows(c.Rows[name], previous)
		factors := make([]float64, len(origins))
		for n, cells := range c.Rows[name] {
			row, err := buildRow(spec, cells, origins[n], h)
			if err != nil {
				return result, doc.Errorf(doc.Invalid, "%s, row %d: %w", name, n+1, err)
			}
			table.Rows, factors[n] = append(table.Rows, row), PriceFactor(origins[n])
		}
		locateCells(table.Rows, origins, spec, newTableReader(reading, t, spec), finder)
		recordProducts(table.Rows, factors)
		markReviewed(&table)
		if extracted := result.Field(name); extracted != nil {
			accept.Propose(extracted, table)
			table = *extracted
		}
		result.Fields = put(result.Fields, t, name, table)
	}
	for name, v := range c.Fields {
		if spec, err := specOf(result, t, name); err == nil && spec.Type == doc.Table && v == nil {
			result.Fields = without(result.Fields, name)
		}
	}
	return result, nil
}

// maxCellSearches limits the cells of a table that are looked for on all pages. Further cells that do not stand in
// their own row get no position.
const maxCellSearches = 200

// locateCells sets the position of each cell that differs from its row's origin. A value is looked for in its own row
// first, because quantities and prices recur in other rows.
func locateCells(rows, origins [][]doc.Field, spec doc.FieldSpec, reader tableReader, finder *fields.Finder) {
	located, searches := reader.LocateStored(rows), 0
	for n, row := range rows {
		for k := range row {
			cell := &row[k]
			if before := findCell(origins[n], cell.Name); cell.Source != doc.FromPerson || before != nil && before.Value == cell.Value {
				continue
			}
			if printed, ok := located.Place(n, cell.Name); ok {
				at := reader.placeOf(printed)
				cell.Page, cell.Box, cell.Raw = at.Page, &at.Box, printed.Raw
				accept.Check(cell, accept.FoundOnPage, true)
			} else if searches++; searches <= maxCellSearches {
				locate(cell, doc.Type{Name: spec.Name, Fields: spec.Columns}, finder)
			}
		}
	}
}

// TableColumns returns the columns that the table definition spec lists, followed by any others that occur in rows.
// E-invoices have such columns, for example the base quantity of a price.
func TableColumns(spec doc.FieldSpec, rows [][]doc.Field) []doc.FieldSpec {
	columns := slices.Clone(spec.Columns)
	for _, row := range rows {
		for _, cell := range row {
			if !slices.ContainsFunc(columns, func(c doc.FieldSpec) bool { return c.Name == cell.Name }) {
				columns = append(columns, doc.FieldSpec{Name: cell.Name, Type: cell.Type})
			}
		}
	}
	return columns
}

// matchWindow is the number of previous rows among which matchRows looks for the origin of an edited row.
const matchWindow = 8

// matchRows returns, for each corrected row, the previous row that it came from, or nil if it is new. An identical
// row matches anywhere. An edited row matches the most similar of the rows that follow the last match, if they
// share at least half of its cells.
func matchRows(corrected []map[string]string, previous [][]doc.Field) [][]doc.Field {
	byContent := map[string][]int{}
	for i, row := range previous {
		key := rowKey(cellValues(row))
		byContent[key] = append(byContent[key], i)
	}
	index, used := make([]int, len(corrected)), make([]bool, len(previous))
	for n, cells := range corrected {
		key := rowKey(cells)
		if index[n] = -1; len(byContent[key]) > 0 {
			index[n], byContent[key] = byContent[key][0], byContent[key][1:]
			used[index[n]] = true
		}
	}
	origins, next := make([][]doc.Field, len(corrected)), 0
	for n, cells := range corrected {
		if index[n] < 0 {
			most := (len(cells) - 1) / 2
			for i := next; i < min(next+matchWindow, len(previous)); i++ {
				if same := countSameCells(cells, previous[i]); !used[i] && same > most {
					index[n], most = i, same
				}
			}
		}
		if i := index[n]; i >= 0 {
			origins[n], used[i], next = previous[i], true, i+1
		}
	}
	return origins
}

// cellValues returns the values of a row by column.
func cellValues(row []doc.Field) map[string]string {
	cells := map[string]string{}
	for _, cell := range row {
		cells[cell.Name] = cell.Value
	}
	return cells
}

// rowKey returns a text that is equal for rows with equal cells.
func rowKey(cells map[string]string) string {
	var key strings.Builder
	for _, name := range slices.Sorted(maps.Keys(cells)) {
		key.WriteString(name + strconv.Quote(trimDecimals(cells[name])))
	}
	return key.String()
}

// trimDecimals removes the zeros at the end of a decimal number. The review screen sends 1.125 as 1.1250, which no
// notation takes for a number with a thousands separator.
func trimDecimals(s string) string {
	if strings.Contains(s, ".") {
		return strings.TrimRight(s, "0")
	}
	return s
}

func countSameCells(cells map[string]string, row []doc.Field) (n int) {
	for _, cell := range row {
		if v, ok := cells[cell.Name]; ok && trimDecimals(v) == trimDecimals(cell.Value) {
			n++
		}
	}
	return n
}

// buildRow converts the cells of a corrected row to fields. origin is the row before the correction, or nil. A cell
// that did not change keeps its source and position, and is not parsed again: on a German invoice, the canonical
// price 1.125 would become 1125.
func buildRow(table doc.FieldSpec, cells map[string]string, origin []doc.Field, h value.Hints) ([]doc.Field, error) {
	columns := doc.Type{Name: table.Name, Fields: table.Columns}
	for name := range cells {
		if _, err := specOf(doc.Result{}, columns, name); err != nil {
			return nil, err
		}
	}
	var row []doc.Field
	for _, spec := range table.Columns {
		v, ok := cells[spec.Name]
		if !ok {
			continue
		}
		before, unit, currency := findCell(origin, spec.Name), enteredUnit(spec.Type, v, h), namedCurrency(spec.Type, v, h)
		if before == nil || before.Value != v {
			var err error
			if v, err = canonical(spec, v, h); err != nil {
				return nil, err
			}
		}
		f := doc.Field{Name: spec.Name, Value: v, Type: spec.Type, Source: doc.FromPerson, Method: "review"}
		if before != nil && before.Value == v {
			f = *before
			accept.Withdraw(&f, rowChecks...)
		}
		if f.Unit, f.Currency = unit, currency; before != nil {
			f.Unit, f.Currency, f.Handwritten = cmp.Or(unit, before.Unit), cmp.Or(currency, before.Currency), before.Handwritten
		}
		row = append(row, f)
	}
	return derive.UpdateRow(origin, row), nil
}

// findCell returns the row's cell in the named column, or nil.
func findCell(row []doc.Field, name string) *doc.Field {
	if i := slices.IndexFunc(row, func(f doc.Field) bool { return f.Name == name }); i >= 0 {
		return &row[i]
	}
	return nil
}
