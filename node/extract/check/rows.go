package check

import (
	"math/big"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Confidences in tables and their cells until they are calibrated.
const (
	CellProven  = 0.8 // arithmetic agrees
	CellSure    = 0.6
	CellDerived = 0.4 // it is not printed, or no caption says what it is
)

// Table makes a field of rows whose cells were found on the pages; false where there are none. Its place is that of the cells on
// the page where it begins.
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

// Column gives the index of a column of a table; -1 when it has none of that name.
func Column(spec doc.FieldSpec, name string) int {
	return slices.IndexFunc(spec.Columns, func(c doc.FieldSpec) bool { return c.Name == name })
}

// InOrder sorts the cells of a row as the table has its columns.
func InOrder(spec doc.FieldSpec, cells []doc.Field) []doc.Field {
	slices.SortStableFunc(cells, func(a, b doc.Field) int { return Column(spec, a.Name) - Column(spec, b.Name) })
	return cells
}

// checkRows notes in the cells of each row whether quantity times price is the
// row's total, where all three stand.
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
		if okA && okB {
			note(t, Product, new(big.Rat).Mul(a, b).FloatString(2) == t.Value)
		}
	}
	f.Rows = rows
}

// Cell gives the cell of a column; nil when the row has none.
func Cell(row []doc.Field, name string) *doc.Field {
	for i := range row {
		if row[i].Name == name {
			row[i].Checks, row[i].FailedChecks = slices.Clone(row[i].Checks), slices.Clone(row[i].FailedChecks)
			return &row[i]
		}
	}
	return nil
}

// HasField says whether a field is among fs.
func HasField(fs []doc.Field, name string) bool {
	return slices.ContainsFunc(fs, func(f doc.Field) bool { return f.Name == name })
}
