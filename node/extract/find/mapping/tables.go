package mapping

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// rowsOf returns the rows of a built-in table with the columns that o matches.
func rowsOf(table doc.Field, o option) (rows [][]doc.Field) {
	isContradicted := make([]bool, len(o.columns))
	for i, column := range o.columns {
		isContradicted[i] = column.rival != nil || contradicts(column.spec, doc.Field{})
	}
	for _, cells := range table.Rows {
		var row []doc.Field
		for i, column := range o.columns {
			for _, source := range column.options {
				cell, ok := cellOf(cells, source.target), false
				if cell.Value, ok = convert(cell, column.spec); !ok {
					continue
				}
				if cell.Name, cell.Type = column.spec.Name, column.spec.Type; o.isGuess || source.isGuess || isContradicted[i] {
					cell = asGuess(cell)
				}
				row = append(row, cell)
				break
			}
		}
		if len(row) > 0 {
			rows = append(rows, row)
		}
	}
	return rows
}

// cellOf returns the cell of a built-in row in the given column, or a zero Field.
func cellOf(row []doc.Field, column *target) doc.Field {
	name, sign := column.Name, column.synonym.Sign
	if sign != "" {
		name = column.synonym.Parts[0]
	}
	found := validate.Cell(row, name)
	if found == nil {
		return doc.Field{}
	}
	cell := *found
	if name == value.UnitColumn {
		return withPrintedUnit(cell)
	}
	if digits, isNegative := strings.CutPrefix(cell.Value, "-"); sign == "word" {
		cell.Type, cell.Value = doc.Text, map[bool]string{true: "debit", false: "credit"}[isNegative]
	} else if sign != "" {
		if cell.Value = digits; isNegative != (sign == "-") {
			return doc.Field{}
		}
	}
	return cell
}

// withPrintedUnit returns a cell of value.UnitColumn with the printed word in place of its code, or a zero Field if the page
// prints no unit. An e-invoice states only the code.
func withPrintedUnit(cell doc.Field) doc.Field {
	unit, _ := value.PrintedUnit(cell)
	if unit == "" {
		return doc.Field{}
	}
	if unit != cell.Value {
		cell.Value, cell.Alternatives = unit, nil
	}
	return cell
}

// joinRows returns the table t, whose columns are the fields that are its parts, or nil if the document has none. It has
// one row, or one for each value of a repeated field.
func (s Source) joinRows(t *target) *doc.Field {
	var rows [][]doc.Field
	for _, name := range t.synonym.Parts {
		for i, f := range s.all(name) {
			if i == len(rows) {
				rows = append(rows, nil)
			}
			rows[i] = append(rows[i], f)
		}
	}
	if len(rows) == 0 {
		return nil
	}
	first := rows[0][0]
	return &doc.Field{Name: t.Name, Type: doc.Table, Rows: rows, Confidence: first.Confidence, Page: first.Page, Box: first.Box, Source: first.Source, Method: first.Method}
}

func hasGuessedCell(table doc.Field) bool {
	return slices.ContainsFunc(table.Rows, func(row []doc.Field) bool { return slices.ContainsFunc(row, accept.IsGuessed) })
}

// hasMoreRows reports whether own, a table whose headings name its columns, has more rows than builtIn, and no fewer
// cells in its last row.
func hasMoreRows(own, builtIn doc.Field) bool {
	n := len(builtIn.Rows)
	return n > 0 && len(own.Rows) > n && len(own.Rows[len(own.Rows)-1]) >= len(builtIn.Rows[n-1]) && !hasGuessedCell(own)
}

func hasOnlyGuessedCells(table doc.Field) bool {
	return !isTaught(table) && !slices.ContainsFunc(slices.Concat(table.Rows...), func(cell doc.Field) bool { return !accept.IsGuessed(cell) })
}

// isCellOf reports whether f is printed in a cell of table that holds a figure or all of f. Other text in a cell, such
// as "Order: 17" in a description, may be a labelled value.
func isCellOf(table, f doc.Field) bool {
	return slices.ContainsFunc(table.Rows, func(row []doc.Field) bool {
		return slices.ContainsFunc(row, func(cell doc.Field) bool {
			return overlaps(cell, f) && (cell.Type != doc.Text || strings.Contains(value.Squash(f.Raw), value.Squash(cell.Raw)))
		})
	})
}

// addOtherColumns completes table, which comes from the built-in table o, with the cells of own, the same table as the
// labels of spec found it, that are printed in columns unknown to the built-in reader. It reports whether there are any.
func (s Source) addOtherColumns(spec doc.FieldSpec, table *doc.Field, o option, own doc.Field) (added bool) {
	if len(o.columns) == len(spec.Columns) {
		return false
	}
	builtIn, next := s.field(o.target).Rows, 0
	isMatched := func(cell doc.Field) bool {
		return slices.ContainsFunc(o.columns, func(m match) bool { return m.spec.Name == cell.Name })
	}
	for _, cells := range own.Rows {
		isSameRow := func(row []doc.Field) bool {
			return slices.ContainsFunc(cells, func(cell doc.Field) bool { return isMatched(cell) && overlapsAny(cell, row) })
		}
		at, source := slices.IndexFunc(table.Rows[next:], isSameRow), slices.IndexFunc(builtIn[next:], isSameRow)
		if at < 0 || source < 0 {
			continue
		}
		at, source = next+at, next+source
		// A cell that is not printed, such as the default unit, has the place of its whole row.
		printed := slices.DeleteFunc(slices.Clone(builtIn[source]), func(cell doc.Field) bool { return cell.Raw == "" })
		for _, cell := range cells {
			if !isMatched(cell) && !overlapsAny(cell, printed) {
				table.Rows[at], added = validate.SortCells(spec, append(table.Rows[at], cell)), true
			}
		}
		next = at + 1
	}
	return added
}

// replaceGuessedCells replaces, in place, the guessed cells of table with the same cells of own whose printed heading is
// the name of their column. It reports whether there are any. The arguments are those of addOtherColumns.
func replaceGuessedCells(table doc.Field, o option, own doc.Field) (replaced bool) {
	if len(own.Rows) != len(table.Rows) {
		return false
	}
	for _, column := range o.columns {
		if contradicts(column.spec, doc.Field{}) {
			continue
		}
		for i, row := range table.Rows {
			guess, named := validate.Cell(row, column.spec.Name), validate.Cell(own.Rows[i], column.spec.Name)
			if guess == nil || named == nil || !accept.IsGuessed(*guess) || accept.IsGuessed(*named) {
				continue
			}
			if accept.StatusOf(*guess) == doc.ValueGuessed && overlaps(*guess, *named) && value.Equal(named.Type, guess.Value, named.Value) {
				*guess, replaced = *named, true
			}
		}
	}
	return replaced
}

func overlapsAny(f doc.Field, others []doc.Field) bool {
	return slices.ContainsFunc(others, func(other doc.Field) bool { return overlaps(f, other) })
}

// rowsAboveTotal returns the rows that precede the totals of a receipt. The payment and the change follow them.
func (s Source) rowsAboveTotal(rows [][]doc.Field) [][]doc.Field {
	return slices.DeleteFunc(slices.Clone(rows), func(row []doc.Field) bool {
		return slices.ContainsFunc(s.Result.Fields, func(f doc.Field) bool {
			return f.Type == doc.Money && f.Box != nil && row[0].Box != nil && row[0].Page == f.Page && (row[0].Box[1]+row[0].Box[3])/2 > f.Box[1]
		})
	})
}

// isListOfDictionaries reports whether the structured field spec is a list of objects that may have any keys.
func isListOfDictionaries(spec doc.FieldSpec) bool {
	type schema struct {
		Items *struct {
			Type       any
			Properties map[string]json.RawMessage
		}
		AnyOf []json.RawMessage
	}
	var s schema
	if json.Unmarshal(spec.Schema, &s) != nil {
		return false
	}
	if s.Items != nil {
		return s.Items.Type == "object" && len(s.Items.Properties) == 0
	}
	return slices.ContainsFunc(s.AnyOf, func(part json.RawMessage) bool { return isListOfDictionaries(doc.FieldSpec{Schema: part}) })
}

// asDictionaries returns table as a structured value: a list of objects whose keys are the names of its printed columns.
func asDictionaries(table doc.Field) doc.Field {
	out := table
	out.Type, out.Rows = doc.Text, nil
	var rows []string
	for i, row := range table.Rows {
		var members []string
		for _, cell := range row {
			if cell.Name == value.UnitColumn {
				cell = withPrintedUnit(cell)
			}
			if cell.Value == "" || cell.Method == accept.Derived {
				continue
			}
			text, _ := json.Marshal(cell.Value) // a string always encodes
			if isNumeric(cell.Type) && json.Valid([]byte(cell.Value)) {
				text = []byte(cell.Value)
			}
			members = append(members, fmt.Sprintf("%q:%s", cell.Name, text))
			part := accept.AsPart(asGuess(cell))
			part.Name = fmt.Sprintf("/%d/%s", i, cell.Name)
			out.Parts = append(out.Parts, part)
		}
		rows = append(rows, "{"+strings.Join(members, ",")+"}")
	}
	out.Value = "[" + strings.Join(rows, ",") + "]"
	return out
}
