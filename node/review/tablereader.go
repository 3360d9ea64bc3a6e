package review

import (
	"context"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/learned/tablelayout"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// TableCell is a canonical value in a table, with its position if that is known.
type TableCell struct {
	Value string     `json:"value"`
	Place *doc.Place `json:"place,omitempty"`
}

// SimilarRowsRequest holds the rows of a table as a reviewer has edited them, of which one is the example.
type SimilarRowsRequest struct {
	Table   string                 `json:"table"`
	Rows    []map[string]TableCell `json:"rows"`
	Example int                    `json:"example,omitempty"`
}

// SimilarRow is a printed row that a table lacks. Before is the index of the row above which it belongs.
type SimilarRow struct {
	Cells  map[string]TableCell `json:"cells"`
	Before int                  `json:"before"`
}

// PrintedColumnsRequest holds the rows of a table as a reviewer has edited them, and the name of the column to fill.
type PrintedColumnsRequest struct {
	Table  string                 `json:"table"`
	Rows   []map[string]TableCell `json:"rows"`
	Column string                 `json:"column"`
}

// PrintedColumn is a column on the pages, with a cell for each row of the request.
type PrintedColumn struct {
	Heading string      `json:"heading,omitempty"`
	Cells   []TableCell `json:"cells"`
}

// SimilarRows returns the printed rows that have the columns of the example and that the table lacks. It changes nothing.
// Errors: NotFound, Conflict (not processed yet), Invalid (unknown table or column, or the example is not printed).
func (s *Service) SimilarRows(ctx context.Context, id doc.ID, in SimilarRowsRequest) ([]SimilarRow, error) {
	reader, table, err := s.locateRows(ctx, id, in.Table, in.Rows)
	if err != nil {
		return nil, err
	}
	if in.Example < 0 || in.Example >= len(in.Rows) {
		return nil, doc.Errorf(doc.Invalid, "example: there is no row with index %d; the request has %d rows, counted from 0", in.Example, len(in.Rows))
	}
	rows, ok := table.SimilarRows(in.Example)
	if !ok {
		return nil, doc.Errorf(doc.Invalid, "example: the values of this row were not found on the pages; send a row as it is printed")
	}
	out := []SimilarRow{}
	for _, row := range rows {
		cells := map[string]TableCell{}
		for _, cell := range row.Cells {
			cells[cell.Name] = reader.toTableCell(cell)
		}
		out = append(out, SimilarRow{Cells: cells, Before: row.Before})
	}
	return out, nil
}

// PrintedColumns returns the columns on the pages that can fill a column of a table. It changes nothing. Errors: NotFound,
// Conflict (not processed yet), Invalid (unknown table or column).
func (s *Service) PrintedColumns(ctx context.Context, id doc.ID, in PrintedColumnsRequest) ([]PrintedColumn, error) {
	reader, table, err := s.locateRows(ctx, id, in.Table, in.Rows)
	if err != nil {
		return nil, err
	}
	if _, err := reader.column(in.Column); err != nil {
		return nil, err
	}
	out := []PrintedColumn{}
	for _, printed := range table.PrintedColumns(in.Column) {
		column := PrintedColumn{Heading: printed.Heading}
		for _, cell := range printed.Cells {
			column.Cells = append(column.Cells, reader.toTableCell(cell))
		}
		out = append(out, column)
	}
	return out, nil
}

// locateRows finds the rows of the named table on the pages of a document.
func (s *Service) locateRows(ctx context.Context, id doc.ID, name string, rows []map[string]TableCell) (tableReader, *tablelayout.Table, error) {
	rec, err := s.Records.Get(ctx, id)
	if err != nil {
		return tableReader{}, nil, err
	}
	if rec.Result == nil {
		return tableReader{}, nil, notProcessedError(rec)
	}
	t, err := s.reviewedType(ctx, rec, "")
	if err != nil {
		return tableReader{}, nil, err
	}
	spec, ok := t.Field(name)
	if !ok || spec.Type != doc.Table {
		return tableReader{}, nil, doc.Errorf(doc.Invalid, "type %s has no table %q", t.Name, name)
	}
	var stored [][]doc.Field
	if f := rec.Result.Field(name); f != nil {
		stored = f.Rows
	}
	spec.Columns = TableColumns(spec, stored)
	reading, err := s.Reader.PageText(ctx, rec)
	if err != nil {
		return tableReader{}, nil, err
	}
	reader := newTableReader(reading, t, spec)
	fields, err := reader.toFields(rows, stored)
	if err != nil {
		return tableReader{}, nil, err
	}
	return reader, reader.Locate(fields), nil
}

// tableReader reads a table on deskewed pages, and converts positions from and to the original pages.
type tableReader struct {
	*tablelayout.Reader
	spec      doc.FieldSpec
	transform layout.Transform
}

func newTableReader(reading doc.Reading, t doc.Type, spec doc.FieldSpec) tableReader {
	straight, transform := layout.Deskew(reading)
	return tableReader{tablelayout.NewReader(lesson.New(straight, t).Page, spec), spec, transform}
}

// column returns the definition of the named column, or an Invalid error.
func (r tableReader) column(name string) (doc.FieldSpec, error) {
	return specOf(doc.Result{}, doc.Type{Name: r.spec.Name, Fields: r.spec.Columns}, name)
}

// toFields converts the rows of a request. A cell that is unchanged from the stored rows keeps its method, so that a
// derived value is not searched for.
func (r tableReader) toFields(rows []map[string]TableCell, stored [][]doc.Field) ([][]doc.Field, error) {
	values := make([]map[string]string, len(rows))
	for n, row := range rows {
		values[n] = map[string]string{}
		for name, cell := range row {
			values[n][name] = cell.Value
		}
	}
	out := make([][]doc.Field, len(rows))
	for n, origin := range matchRows(values, stored) {
		for _, name := range slices.Sorted(maps.Keys(rows[n])) {
			spec, err := r.column(name)
			if err != nil {
				return nil, err
			}
			cell := rows[n][name]
			f := doc.Field{Name: name, Type: spec.Type, Value: cell.Value}
			if before := findCell(origin, name); cell.Place != nil {
				at := r.transform.ToStraight(*cell.Place)
				f.Page, f.Box = at.Page, &at.Box
			} else if before != nil && before.Value == cell.Value {
				f.Method, f.Source = before.Method, before.Source
			}
			if f.Value != "" {
				out[n] = append(out[n], f)
			}
		}
		validate.SortCells(r.spec, out[n])
	}
	return out, nil
}

// placeOf returns the position of a cell on the original page.
func (r tableReader) placeOf(cell doc.Field) doc.Place {
	return r.transform.ToOriginal(doc.Place{Page: cell.Page, Box: *cell.Box})
}

func (r tableReader) toTableCell(cell doc.Field) TableCell {
	if cell.Box == nil {
		return TableCell{}
	}
	return TableCell{Value: cell.Value, Place: new(r.placeOf(cell))}
}
