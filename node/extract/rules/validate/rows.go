package validate

import (
	"math/big"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Confidences of tables and their cells before calibration.
const (
	CellProven  = 0.8 // arithmetic agrees
	CellSure    = 0.6
	CellDerived = 0.4 // not printed, or not identified by a label
)

// Table builds an extracted table field, such as line items, from rows of cells. spec is the field's definition.
// method names the extraction method; it is stored in the field along with confidence. The field's bounding box
// encloses the cells on the table's first page. The bool is false if there are no cells.
func Table(spec doc.FieldSpec, rows [][]doc.Field, method string, confidence float64) (doc.Field, bool) {
	cells := slices.Concat(rows...)
	if len(cells) == 0 {
		return doc.Field{}, false
	}
	f := doc.Field{Name: spec.Name, Type: doc.Table, Rows: rows, Method: method, Confidence: confidence, Page: cells[0].Page, Source: cells[0].Source, Box: &doc.Box{}}
	for _, c := range cells {
		if c.Page == f.Page {
			*f.Box = f.Box.Union(*c.Box)
		}
	}
	return f, true
}

// Column returns the index of the named column in a table's definition, or -1.
func Column(spec doc.FieldSpec, name string) int {
	return slices.IndexFunc(spec.Columns, func(c doc.FieldSpec) bool { return c.Name == name })
}

// SortCells sorts a row's cells in place into the table's column order and returns them.
func SortCells(spec doc.FieldSpec, cells []doc.Field) []doc.Field {
	slices.SortStableFunc(cells, func(a, b doc.Field) int { return Column(spec, a.Name) - Column(spec, b.Name) })
	return cells
}

// checkRows checks that quantity times unit price equals the total in each row of the table field f. It records
// the outcome on the row's total cell. Rows that lack one of the three values are skipped.
func checkRows(f *doc.Field) {
	rows := make([][]doc.Field, len(f.Rows))
	for i, row := range f.Rows {
		rows[i] = slices.Clone(row)
		q, p, t := Cell(rows[i], "quantity"), Cell(rows[i], "unit_price"), Cell(rows[i], "line_total")
		if q == nil || p == nil || t == nil {
			continue
		}
		a, okA := new(big.Rat).SetString(q.Value)
		b, okB := new(big.Rat).SetString(p.Value)
		total, okTotal := new(big.Rat).SetString(t.Value) // a number lacks the trailing zeros of an amount
		if decimals := CommonDecimals([]doc.Field{*t}); okA && okB {
			recordCheck(t, Product, okTotal && new(big.Rat).Mul(a, b).FloatString(decimals) == total.FloatString(decimals))
		}
	}
	f.Rows = rows
}

// Cell returns the row's cell in the named column, or nil.
func Cell(row []doc.Field, name string) *doc.Field {
	for i := range row {
		if row[i].Name == name {
			return &row[i]
		}
	}
	return nil
}

// HasField reports whether fs contains a field with the given name.
func HasField(fs []doc.Field, name string) bool {
	return slices.ContainsFunc(fs, func(f doc.Field) bool { return f.Name == name })
}
