// Package docgrid builds the grid of documents and fields that a type's page and the type editor share.
package docgrid

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/review"
	"github.com/recto-edge/recto/ui"
)

// New returns a grid with a column for each field of t, and no rows.
func New(t doc.Type) (grid ui.Grid) {
	for _, spec := range t.Fields {
		column := columnOf(spec)
		if options, ok := review.Options(t, spec.Name); ok {
			column.IsOption, column.Options = true, strings.Join(options, "\n")
		}
		grid.Columns = append(grid.Columns, column)
	}
	return grid
}

// Row returns the row of a document of type t. result is nil if the document has not been read.
func Row(t doc.Type, id, name string, result *doc.Result) ui.GridRow {
	row := ui.GridRow{ID: id, Name: name}
	if result == nil {
		return row
	}
	row.Pages, row.FirstPage = result.Pages, firstContentPage(*result)
	for _, spec := range t.Fields {
		cell, found := cellOf(id, columnOf(spec), result.Fields), result.Field(spec.Name)
		switch {
		case found == nil && t.RequiresPresent(spec):
			cell.Doubt = "grid.missing"
		case found != nil && len(found.Rows) > 0:
			cell.Table = tableOf(id, spec, *found)
			cell.NeedsImage, cell.Images = false, nil // each of the table's cells has its own
			if cell.Doubt == "" && slices.ContainsFunc(cell.Table.Rows, hasDoubt) {
				cell.Doubt = "grid.doubted_cells"
			}
		}
		row.Cells = append(row.Cells, cell)
	}
	return row
}

// firstContentPage returns the first page that is neither blank, a separator sheet nor the back of a sheet, or else 1.
func firstContentPage(result doc.Result) int {
	for page := 1; page <= result.Pages; page++ {
		if role := result.EntryOfPage(page).Role; role != doc.PageBlank && role != doc.PageSeparator && role != doc.PageBack {
			return page
		}
	}
	return 1
}

func hasDoubt(cells []ui.GridValue) bool {
	return slices.ContainsFunc(cells, func(c ui.GridValue) bool { return c.Doubt != "" })
}

func columnOf(spec doc.FieldSpec) ui.GridColumn {
	column := ui.GridColumn{
		Name: spec.Name, Title: cmp.Or(spec.Title, api.Readable(spec.Name)), Kind: string(spec.Type), IsRepeated: spec.Repeated,
	}
	if spec.Structured {
		column.Kind = "json"
	}
	return column
}

// cellOf returns the cell with those fields of the document id that belong to column.
func cellOf(id string, column ui.GridColumn, fields []doc.Field) ui.GridValue {
	cell := ui.GridValue{Column: column}
	for _, f := range fields {
		if f.Name != column.Name {
			continue
		}
		if f.Value != "" {
			cell.Values = append(cell.Values, ui.GridText{Value: f.Value, Unit: cmp.Or(f.Unit, f.Currency)})
		}
		if b := f.Box; b != nil && cell.Place == "" {
			cell.Place = fmt.Sprint(f.Page, b[0], b[1], b[2], b[3])
		}
		if image := ui.NewInkCrop(id, f); image != nil {
			cell.Images = append(cell.Images, *image)
		}
		cell.Handwritten, cell.Unread = cell.Handwritten || f.Handwritten, cell.Unread || f.IsUnreadEntry()
		switch status := accept.StatusOf(f); {
		case cell.NeedsImage: // an earlier value of the repeated field has that doubt
		case f.NeedsImage():
			cell.NeedsImage, cell.Doubt = true, ui.InkDoubt(f)
		case status.IsDoubtful() && (f.Value != "" || status != doc.ValueNotOnPage): // a table or an empty value has no place of its own
			cell.Doubt = "value_status." + string(status) + "_means"
		}
		if !column.IsRepeated {
			break
		}
	}
	return cell
}

func tableOf(id string, spec doc.FieldSpec, f doc.Field) *ui.GridTable {
	table := &ui.GridTable{Total: len(f.Rows)}
	for _, column := range review.TableColumns(spec, f.Rows) {
		table.Columns = append(table.Columns, columnOf(column))
	}
	for _, fields := range f.Rows[:min(len(f.Rows), review.MaxGridTableRows)] {
		cells := make([]ui.GridValue, len(table.Columns))
		for i, column := range table.Columns {
			if cells[i] = cellOf(id, column, fields); f.IsVerified() {
				cells[i].Doubt, cells[i].NeedsImage = "", false
			}
		}
		table.Rows = append(table.Rows, cells)
	}
	return table
}
