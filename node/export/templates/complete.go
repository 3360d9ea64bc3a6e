package templates

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// typeScanPage is the number of documents that selectedTypes lists at a time.
const typeScanPage = 200

// NewCompleteWorkbook is like NewWorkbook, but includes the fields and tables of every selected type, and each table
// row names its document. Unless all documents have one type, the first worksheet lists them with their common fields.
func (s *Service) NewCompleteWorkbook(
	ctx context.Context, req doc.Export, translate export.Translator,
) (*Workbook, error) {
	return s.newWorkbook(ctx, req, translate, true)
}

// sheetTypes returns the types that have worksheets in the complete workbook of req. The zero type stands for the list
// of all documents.
func (s *Service) sheetTypes(ctx context.Context, req doc.Export, all []doc.Type) ([]doc.Type, error) {
	selected, err := s.selectedTypes(ctx, req)
	if err != nil {
		return nil, err
	}
	found := slices.DeleteFunc(slices.Clone(all), func(t doc.Type) bool { return !selected[t.Name] })
	if len(selected) == 1 && len(found) == 1 {
		return found, nil
	}
	return append([]doc.Type{{}}, found...), nil
}

// selectedTypes returns the type names of all documents that req selects, with "" for a document without a type.
func (s *Service) selectedTypes(ctx context.Context, req doc.Export) (map[string]bool, error) {
	names := map[string]bool{}
	if len(req.IDs) > 0 {
		return names, export.ForEach(ctx, s.cfg.Documents, req.Query, req.IDs, func(r doc.Record) error {
			names[r.Kind()] = true
			return nil
		})
	}
	q := req.Query
	q.Cursor, q.Limit, q.CountTo = "", typeScanPage, 1
	for {
		list, err := s.cfg.Documents.List(ctx, q)
		if err != nil {
			return nil, err
		}
		for _, d := range list.Documents {
			names[d.Type] = true
		}
		if q.Cursor = list.Next; q.Cursor == "" {
			return names, nil
		}
	}
}

// rowKeys returns the sources that identify the document of a table row, before and after the row's own columns.
func rowKeys(typ doc.Type, isComplete bool) (before, after []string) {
	switch {
	case !isComplete:
		return prefixed(readablePrefix, "vendor", "number"), nil
	case types.IsCustom(typ): // its documents need not have a supplier
		return []string{"document.file", readablePrefix + "number"}, []string{"document.id"}
	}
	return prefixed(readablePrefix, "vendor", "number"), []string{"document.file", "document.id"}
}
