package review

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/typechange"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// This file finds the corrections that an added field or column may undo, because it is a removed one that has returned,
// perhaps under another name. Only a reviewer can decide whether it is.

// earlierTables returns the tables that revisions have as the named type, newest first.
func earlierTables(revisions []doc.Record, typeName string) (tables []doc.Field) {
	for _, r := range slices.Backward(revisions) {
		if r.Result == nil || r.Result.Type != typeName {
			continue
		}
		for _, f := range r.Result.Fields {
			if f.Type == doc.Table {
				tables = append(tables, f)
			}
		}
	}
	return tables
}

func isEntered(f doc.Field) bool { return f.Source == doc.FromPerson }

// isRemovedFrom reports whether specs lack the named field or column, also as an alias.
func isRemovedFrom(specs []doc.FieldSpec, name string) bool {
	_, exists := doc.Type{Fields: specs}.Meant(name)
	return !exists
}

// isHeld reports whether an earlier update has left the field or column to a reviewer.
func (u *typeUpdate) isHeld(field, column string) bool {
	return slices.Contains(u.before.Result.Added, doc.AddedField{Field: field, Column: column, NeedsReview: true})
}

// wasDeleted reports whether spec, which has no stored value, is a table that the document had before its approval.
func (u *typeUpdate) wasDeleted(spec doc.FieldSpec) bool {
	return spec.Type == doc.Table && u.before.IsApproved() && validate.HasField(u.EarlierTables, spec.Name)
}

// withCorrections returns the values of the added field spec together with the corrections that they may undo, or false
// if there are none.
func (u *typeUpdate) withCorrections(read []doc.Field, spec doc.FieldSpec) ([]doc.Field, bool) {
	if spec.Type == doc.Table {
		return u.withCorrectedRows(read, spec)
	}
	var entered []doc.Field
	for _, f := range u.before.Result.Fields {
		hasValue := func(v string) bool {
			return slices.ContainsFunc(read, func(r doc.Field) bool { return r.Value == v })
		}
		isReadAgain := slices.ContainsFunc(f.Alternatives, func(a doc.Alternative) bool { return hasValue(a.Value) })
		mayBeSame := isReadAgain || f.Type == spec.Type && (len(read) == 0 || len(f.Alternatives) == 0)
		if isEntered(f) && isRemovedFrom(u.t.Fields, f.Name) && mayBeSame && !hasValue(f.Value) {
			entered = append(entered, f)
		}
	}
	return withAlternatives(read, entered, spec), len(entered) > 0
}

// withCorrectedRows is withCorrections for a table. The corrected rows replace read if they have the same columns.
func (u *typeUpdate) withCorrectedRows(read []doc.Field, spec doc.FieldSpec) ([]doc.Field, bool) {
	var readCells []doc.Field
	isRead := map[string]bool{}
	for _, table := range read {
		readCells = slices.Concat(table.Rows...)
	}
	for _, cell := range readCells {
		isRead[cell.Value] = true
	}
	for i, table := range u.EarlierTables {
		if !isEntered(table) || validate.HasField(u.EarlierTables[:i], table.Name) {
			continue
		}
		cells := slices.Concat(table.Rows...)
		isSame := table.Name == spec.Name || slices.ContainsFunc(cells, func(c doc.Field) bool { return isRead[c.Value] })
		isRemoved := table.Name == spec.Name || isRemovedFrom(u.t.Fields, table.Name)
		if !isRemoved || !isSame && u.before.Result.Field(table.Name) == nil {
			continue
		}
		table.Name = spec.Name
		corrected := []doc.Field{table}
		if isSame && hasColumnsOf(cells, readCells) && hasColumnsOf(readCells, cells) {
			return corrected, !fields.HaveSameData(corrected, read)
		}
		return withAlternatives(read, nil, spec), true
	}
	return nil, false
}

// hasColumnsOf reports whether cells include each column of others, in the same format.
func hasColumnsOf(cells, others []doc.Field) bool {
	formats := map[string]doc.FieldType{}
	for _, cell := range cells {
		formats[cell.Name] = cell.Type
	}
	return !slices.ContainsFunc(others, func(cell doc.Field) bool { return formats[cell.Name] != cell.Type })
}

// offerCorrectedCells reports whether the named column of table is new and may undo corrections. It adds the entered
// values, in place, to the alternatives of the column's cells.
func (u *typeUpdate) offerCorrectedCells(table doc.Field, spec doc.FieldSpec, name string) (wasCorrected bool) {
	former, _ := typechange.FormerSpec(u.Former.Fields, u.t.Fields, spec)
	column := spec.Columns[validate.Column(spec, name)]
	if _, existed := typechange.FormerSpec(former.Columns, spec.Columns, column); existed || !isEntered(table) {
		return false
	}
	isCompared := map[string]bool{}
	for _, earlier := range fieldsNamed(u.EarlierTables, former.Name) {
		for _, old := range TableColumns(doc.FieldSpec{}, earlier.Rows) {
			isRemoved := old.Name == name || isRemovedFrom(spec.Columns, old.Name)
			if isRemoved && !isCompared[old.Name] && isEntered(earlier) {
				isLikely := old.Name == name || old.Type == column.Type && validate.Column(former, old.Name) >= 0
				wasCorrected = offerCells(table, name, earlier, old.Name, isLikely) || wasCorrected
			}
			isCompared[old.Name] = true
		}
	}
	return wasCorrected
}

// offerCells is offerCorrectedCells for one removed column of an earlier table. Unless isLikely, the two columns count
// as the same only if they agree in a row.
func offerCells(table doc.Field, column string, earlier doc.Field, removed string, isLikely bool) bool {
	if len(table.Rows) != len(earlier.Rows) {
		return isLikely
	}
	cellAt := func(f doc.Field, row int, name string) *doc.Field {
		return cmp.Or(findCell(f.Rows[row], name), &doc.Field{})
	}
	var corrected []int
	for i := range table.Rows {
		switch old := cellAt(earlier, i, removed); {
		case old.Value == cellAt(table, i, column).Value:
			isLikely = isLikely || old.Value != ""
		case old.Value == "" || isEntered(*old):
			corrected = append(corrected, i)
		}
	}
	for _, i := range corrected {
		if old := cellAt(earlier, i, removed); isLikely && old.Value != "" {
			cellAt(table, i, column).Alternatives = []doc.Alternative{{Value: old.Value, Confidence: old.Confidence}}
		}
	}
	return isLikely && len(corrected) > 0
}

// withHeldAdditions returns the new extraction of a waiting document with the values that its update has left to a
// reviewer. A corrected table is accepted, so nobody would otherwise be asked about it.
func withHeldAdditions(extracted, updated doc.Result, t doc.Type) *doc.Result {
	extracted.Fields, extracted.Added = slices.Clone(extracted.Fields), nil
	for _, a := range updated.Added {
		if a.NeedsReview {
			extracted.Added = append(extracted.Added, a)
			extracted.Fields = put(extracted.Fields, t, a.Field, fieldsNamed(updated.Fields, a.Field)...)
		}
	}
	return &extracted
}
