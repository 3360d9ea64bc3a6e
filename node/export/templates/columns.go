package templates

import (
	"context"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// defaultLineSources are the columns that a template gets when it changes to bill lines or tax rates.
var defaultLineSources = []string{linePrefix + "description", linePrefix + "net", linePrefix + "tax_rate", linePrefix + "tax"}

// ColumnsForRows returns the columns of t after its kind of rows has changed. It adds the values of the new rows before the
// trailing document properties. It removes the columns of the former rows, except those that the admin has customised,
// which validation then names. Errors: Invalid.
func (s *Service) ColumnsForRows(ctx context.Context, t accounting.ExportTemplate, translate export.Translator) ([]accounting.TemplateColumn, error) {
	typ, err := s.typeOf(ctx, t)
	if err != nil {
		return nil, err
	}
	available := s.newCatalogue(t, typ, translate)
	columns := slices.DeleteFunc(slices.Clone(t.Columns), func(c accounting.TemplateColumn) bool {
		_, exists := available.find(c.Source)
		return !exists && rowValueOf(c.Source) != "" && c == accounting.TemplateColumn{Source: c.Source}
	})
	var added []string
	if table, ok := typ.Field(t.Table); ok && t.Rows == accounting.RowsTable {
		added = tableSources(typ, table)
	} else if HasBillLines(t) {
		added = slices.Clone(defaultLineSources)
	}
	added = slices.DeleteFunc(added, func(source string) bool {
		return slices.ContainsFunc(columns, func(c accounting.TemplateColumn) bool { return rowValueOf(c.Source) == rowValueOf(source) })
	})
	at := len(columns)
	for at > 0 && strings.HasPrefix(columns[at-1].Source, documentPrefix) {
		at--
	}
	return slices.Insert(columns, at, columnsOf(added[:min(len(added), max(0, MaxColumns-len(columns)))])...), nil
}

// rowValueOf returns the unsigned form of a source that differs from row to row, and "" for any other source.
func rowValueOf(source string) string {
	if column, ok := strings.CutPrefix(source, signedRowPrefix); ok {
		return rowPrefix + column
	}
	if source == printedUnitSource {
		return rowPrefix + value.UnitColumn
	}
	if strings.HasPrefix(source, rowPrefix) || strings.HasPrefix(source, rowUnitPrefix) || strings.HasPrefix(source, linePrefix) {
		return source
	}
	return ""
}
