package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/rules/forms"
)

// confirmQuantities records whether the page confirms the delivered quantities among fs, the fields of a document of
// type t. No arithmetic can, and complete deliveries hide a wrong column from reviewers.
func (r *reader) confirmQuantities(t doc.Type, fs []doc.Field) {
	if t.Name != types.DeliveryNote || !types.IsPlainBuiltIn(t) {
		return
	}
	for i := range fs {
		f := &fs[i]
		if f.Type != doc.Table {
			continue
		}
		isConfirmed, hasRival := forms.Reader{Page: r.page}.CheckQuantities(r.specOf(*f), *f)
		switch {
		case hasRival:
			accept.Record(f, accept.TwoReadings)
		case isConfirmed && !slices.ContainsFunc(slices.Concat(f.Rows...), func(cell doc.Field) bool {
			return cell.Name == forms.QuantityColumn && !r.hasClearWords(cell)
		}):
			accept.Record(f, accept.QuantitiesConfirmed)
			accept.ForCells(f, func(cell *doc.Field) {
				if cell.Name == forms.QuantityColumn {
					accept.Record(cell, accept.QuantitiesConfirmed)
				}
			})
		}
	}
}
