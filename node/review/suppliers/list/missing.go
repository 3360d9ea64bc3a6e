package list

import (
	"regexp"
	"slices"
)

// errorText matches what a spreadsheet exports for a formula that has failed, in any language: #N/A, #NV, #DIV/0!, #¡REF!.
var errorText = regexp.MustCompile(`^#(N/?[A-Z]|[¡¿]?\p{Lu}[\p{Lu}/0 ]*[!?])$`)

// freeTextFields are the fields that take any text, so that nothing else would reject an error.
var freeTextFields = []Field{Number, Name, Legal, NameRest, First, Last, Street, Postcode, Town, Expense}

// dropErrors returns r without the formula errors in its free-text fields, which it reports. In a workbook, such cells are
// already empty.
func (t *rowImporter) dropErrors(r row) row {
	for _, field := range freeTextFields {
		for _, k := range t.at[field] {
			cell := r.cell(k)
			if errorText.MatchString(cell) {
				r.cells[k], r.failed = "", append(r.failed, k)
			}
			if slices.Contains(r.failed, k) {
				t.flagValue(r, cell, FormulaError)
			}
		}
	}
	return r
}

// hasLostIdentity reports whether a formula for the number or the name in r has failed. The accounts in r, and in the rows
// that continue r, then belong to an unknown supplier.
func (c columns) hasLostIdentity(r row) bool {
	return slices.ContainsFunc(r.failed, func(k int) bool {
		return slices.ContainsFunc([]Field{Number, Name, Legal, Last}, func(f Field) bool { return slices.Contains(c.at[f], k) })
	})
}
