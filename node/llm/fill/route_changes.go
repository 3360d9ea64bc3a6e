package fill

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/llm/internal/agreement"
)

// This file finds the values that a later model of a route has changed, although nobody had doubted them. That model was
// asked about something else, so nothing shows which of the two readings is right.

// findQuestioned returns the fields of the current result that another model may change without raising a doubt.
func (w *walk) findQuestioned(r *reading) (fields []string) {
	for _, h := range w.out.Holds {
		fields = append(fields, h.Field)
	}
	if w.isUsersType() {
		fields = append(fields, w.findDoubtedValues()...)
	}
	for _, s := range r.specs {
		isUnaccepted := !w.isUsersType() && slices.ContainsFunc(valuesOf(w.out.Fields, s.Name), isUnverified)
		if isUnaccepted || len(agreement.Compare([]doc.FieldSpec{s}, w.out.Fields, r.values)) > 0 {
			fields = append(fields, s.Name)
		}
	}
	return fields
}

// findChanges returns the differences between the result and the earlier answer other in field s that are doubts.
func (w *walk) findChanges(s doc.FieldSpec, other *reading) []agreement.Difference {
	specs := []doc.FieldSpec{s}
	if other.step >= w.shown.step || !other.whole || w.shown.confirms && !other.confirms ||
		len(agreement.Compare(specs, w.shown.values, other.values)) == 0 {
		return nil
	}
	changes := slices.DeleteFunc(agreement.Compare(specs, w.out.Fields, other.values), func(d agreement.Difference) bool {
		fillsBlank := len(d.Other) == 0 && (!isTable(s) || d.Column != "" || agreement.IsEmpty(specs, other.values))
		return fillsBlank || other.hadDoubt(s, d) || w.isConfirmedAt(s, d)
	})
	for _, third := range w.answers {
		if third != other && third != w.shown && third.whole && w.areIndependent(w.shown, third) {
			changes = agreement.Common(changes, agreement.Compare(specs, w.out.Fields, third.values))
		}
	}
	return changes
}

// findChangedFields returns the fields in which the result has a change that is a doubt.
func (w *walk) findChangedFields() (fields []string) {
	if w.shown == nil {
		return nil
	}
	for _, s := range w.shown.specs {
		if slices.ContainsFunc(w.answers, func(other *reading) bool { return len(w.findChanges(s, other)) > 0 }) {
			fields = append(fields, s.Name)
		}
	}
	return fields
}

// hadDoubt reports whether the place of difference d was in doubt when r was the result. In a table, a doubt about one cell
// or about a missing row leaves the other cells undoubted.
func (r *reading) hadDoubt(s doc.FieldSpec, d agreement.Difference) bool {
	tables := valuesOf(r.values, s.Name)
	switch {
	case !slices.Contains(r.questioned, s.Name):
		return false
	case !isTable(s) || len(tables) == 0 || len(d.Other) == 0 || slices.ContainsFunc(d.Other, isDoubted):
		return true
	}
	isLocalised := accept.Has(tables[0], accept.RowMissing) || accept.Has(tables[0], accept.CellMissing) ||
		slices.ContainsFunc(slices.Concat(tables[0].Rows...), isDoubted)
	return !isLocalised
}

// isDoubted reports whether a cell, or a part of it, has a doubt.
func isDoubted(cell doc.Field) bool {
	return accept.StatusOf(cell).IsDoubtful() || cell.NeedsImage() || slices.ContainsFunc(cell.Parts, isDoubted)
}

// isConfirmedAt reports whether Recto has confirmed the single value or the cell in which the result differs. Recto is then the
// third reader. That does not hold for a whole row, because a printed row may still be unwanted.
func (w *walk) isConfirmedAt(s doc.FieldSpec, d agreement.Difference) bool {
	values := valuesOf(w.out.Fields, s.Name)
	switch {
	case d.Row < 0:
		return false
	case !isTable(s):
		return values[d.Row].Accepted
	}
	return slices.ContainsFunc(values[0].Rows[d.Row], func(cell doc.Field) bool { return cell.Name == d.Column && cell.Accepted })
}
