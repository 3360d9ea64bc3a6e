package reviewui

import (
	"fmt"
	"math/big"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// tableView returns the view model of a table field. It has all columns of the type, so that the reviewer can fill
// in missing cells. check marks a table that must be reviewed.
func (b *viewBuilder) tableView(key string, f doc.Field, spec doc.FieldSpec, r doc.Result, check bool) ui.Sheet {
	s := ui.Sheet{Table: ui.Table{Name: f.Name, Title: fieldTitle(spec), Confidence: f.Confidence, Source: string(f.Source), Page: f.Page}, Key: key, Check: check}
	s.Doubt = !check && len(f.Rows) > 0 && (!f.Accepted || f.Passed)
	columns := spec.Columns
	for _, row := range f.Rows {
		for _, cell := range row {
			if !slices.ContainsFunc(columns, func(c doc.FieldSpec) bool { return c.Name == cell.Name }) {
				columns = append(slices.Clone(columns), doc.FieldSpec{Name: cell.Name, Type: cell.Type})
			}
		}
	}
	for _, c := range columns {
		s.Columns = append(s.Columns, ui.Column{Name: c.Name, Title: fieldTitle(c), Numeric: slices.Contains([]doc.FieldType{doc.Money, doc.Number, doc.Percent}, c.Type)})
		s.Kinds = append(s.Kinds, string(c.Type))
		s.Sums = append(s.Sums, sumColumn(f.Rows, c))
	}
	for n, row := range f.Rows {
		cells := make([]ui.Field, len(columns))
		for _, cell := range row {
			at := slices.IndexFunc(columns, func(c doc.FieldSpec) bool { return c.Name == cell.Name })
			if cells[at].Key != "" {
				continue
			}
			k := fmt.Sprintf("%sr%dc%d", key, n, at)
			cells[at] = ui.Field{Key: k, Name: cell.Name, Kind: string(cell.Type), Value: cell.Value, Page: cell.Page, Failed: cell.FailedChecks, Confidence: cell.Confidence}
			b.addBox(k, fieldTitle(columns[at]), cell, true)
		}
		s.Rows = append(s.Rows, cells)
	}
	for _, name := range f.FailedChecks {
		s.Why = append(s.Why, ui.Why{Key: "failed", About: name})
	}
	if check && len(s.Why) == 0 {
		s.Why = []ui.Why{{Key: "rows"}}
	}
	for _, name := range []string{"net_total", "subtotal", "gross_total", "total"} {
		if t := r.Field(name); t != nil && s.Total == "" {
			s.Total = t.Value
		}
	}
	return s
}

// sumColumn returns the total of a column of amounts, or "" if the column has none.
func sumColumn(rows [][]doc.Field, column doc.FieldSpec) string {
	if column.Type != doc.Money {
		return ""
	}
	total, n := new(big.Rat), 0
	for _, row := range rows {
		for _, cell := range row {
			if v, ok := new(big.Rat).SetString(cell.Value); ok && cell.Name == column.Name {
				total.Add(total, v)
				n++
			}
		}
	}
	if n == 0 {
		return ""
	}
	return total.FloatString(2)
}
