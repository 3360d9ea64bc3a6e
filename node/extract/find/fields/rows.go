package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/learned/induction"
	"github.com/recto-edge/recto/node/extract/rules/items"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// table reads a table: one of line items or taxes by its sums too, any other by the headings of its columns alone.
func (r *reader) table(spec doc.FieldSpec, totals items.Totals) (doc.Field, bool) {
	if spec.Role() != doc.RoleNone {
		// An order may list its goods without prices.
		if f, ok := r.items.ChooseTable(spec, totals); ok || !types.IsPlainBuiltIn(r.page.Type) {
			return f, ok
		}
	}
	f, warnings := r.lesson.ReadTable(spec)
	if spec.Role() == doc.RoleNone && validate.Column(spec, "line_total") >= 0 {
		if priced, ok := r.items.ChooseTable(spec, totals); ok && len(priced.Rows) >= len(f.Rows) {
			return priced, true
		}
	}
	r.omissions[spec.Name] = warnings
	return f, len(f.Rows) > 0
}

// markTaught records that reviews have determined the rows of the named table. The rules' warnings no longer apply.
func (r *reader) markTaught(table string) {
	delete(r.omissions, table)
	r.taught = append(r.taught, table)
}

// TableScope describes what a table may leave out on purpose.
type TableScope struct {
	// IsPriced means that the rows are line items that were read by their amounts, and may have remarks.
	IsPriced bool
	// IsTaught means that reviews have determined which columns, and which of their text, the table has.
	IsTaught bool
	// SkipsRow reports whether reviewers leave out rows like that at a place. It is nil unless IsTaught is set.
	SkipsRow func(doc.Place) bool
}

// tableScopes returns the scopes of the tables of t, other than taxes that were read by their sums.
func (r *reader) tableScopes(t doc.Type, fs []doc.Field, rotation layout.Transform) map[string]TableScope {
	scopes := map[string]TableScope{}
	for _, spec := range t.Fields {
		_, isByHeadings := r.omissions[spec.Name]
		isPriced := spec.Role() == doc.RoleLineItems && !isByHeadings
		if spec.Type != doc.Table || spec.Role() != doc.RoleNone && !isByHeadings && !isPriced {
			continue
		}
		v, scope := r.examples.Values[spec.Name], TableScope{IsPriced: isPriced}
		isVerified := v.State == induction.Verified && HaveSameData(induction.ValuesOf(doc.Result{Fields: fs}, spec), v.Fields)
		if scope.IsTaught = isVerified || slices.Contains(r.taught, spec.Name); scope.IsTaught {
			scope.SkipsRow = func(at doc.Place) bool { return !induction.IsNewRow(r.examples, spec.Name, rotation.ToStraight(at)) }
		}
		scopes[spec.Name] = scope
	}
	return scopes
}

// tableWarnings returns the warnings about the rows and cells that the tables of t lack.
func (r *reader) tableWarnings(t doc.Type) (warnings []doc.Warning) {
	for _, spec := range t.Fields {
		warnings = append(warnings, r.omissions[spec.Name]...)
	}
	return warnings
}

// dropSharedRows removes duplicates when one printed row was extracted into several table fields of fs. The row
// stays in the table that recognised the most cells in it. Duplicates arise when tables have the same headings, as
// earnings and deductions on a payslip do.
func dropSharedRows(fs []doc.Field) {
	type place struct {
		page int
		box  doc.Box
	}
	at := func(row []doc.Field) (place, bool) {
		if len(row) == 0 || row[0].Box == nil {
			return place{}, false
		}
		return place{row[0].Page, *row[0].Box}, true
	}
	maxCells, owners := map[place]int{}, map[place]string{} // the rows of one table may share a merged cell
	for _, f := range fs {
		for _, row := range f.Rows {
			if p, ok := at(row); ok && len(row) > maxCells[p] {
				maxCells[p], owners[p] = len(row), f.Name
			}
		}
	}
	for i := range fs {
		fs[i].Rows = slices.DeleteFunc(fs[i].Rows, func(row []doc.Field) bool {
			p, ok := at(row)
			return ok && len(row) < maxCells[p] && owners[p] != fs[i].Name
		})
	}
}
