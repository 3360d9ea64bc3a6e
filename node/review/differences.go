package review

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

// On a route of language models, a result contains one answer, and offers what the other models have read instead. This
// file lists these offers, and removes them once a reviewer has decided.

// DifferenceKind states how another model's answer differs from a result.
type DifferenceKind string

// The kinds of difference.
const (
	OtherValue   DifferenceKind = "value"   // the model read another value or cell, or none
	MissingValue DifferenceKind = "missing" // only the model read the value
	SurplusRow   DifferenceKind = "surplus" // the model read no such row
	MissingRow   DifferenceKind = "row"     // only the model read the row
)

// Difference is a value, a cell or a row in which the answer of another model differs from a result.
type Difference struct {
	Kind   DifferenceKind
	Model  string
	Field  string
	Index  int    // in doc.Result.Fields, or -1 for MissingValue and MissingRow
	Row    int    // of the table, or -1 if the result has no such row
	Column string // empty unless one cell differs
	// Shown and Other are the value, the cell or the cells of the row, in the result and in the model's answer. For
	// OtherValue, each has one element, whose value may be empty.
	Shown, Other []doc.Field
}

// Differences returns the offers of other models in r: those for its own values in their order, and then what r lacks.
func Differences(r doc.Result) (out []Difference) {
	for i, f := range r.Fields {
		at := Difference{Field: f.Name, Index: i, Row: -1}
		out = append(out, otherValues(at, f)...)
		for n, row := range f.Rows {
			at.Row = n
			out = append(out, rowDifferences(at, row)...)
		}
	}
	for _, f := range r.OtherValues {
		d := Difference{Kind: MissingValue, Model: f.Model, Field: f.Name, Index: -1, Row: -1, Other: []doc.Field{f}}
		if f.Type != doc.Table {
			out = append(out, d)
		}
		for _, row := range f.Rows {
			d.Kind, d.Other = MissingRow, row
			out = append(out, d)
		}
	}
	return out
}

// otherValues returns a difference with the place at for each other reading of the value or cell f.
func otherValues(at Difference, f doc.Field) (out []Difference) {
	for _, a := range f.Alternatives {
		if isOffer(a) && a.Value != f.Value {
			at.Kind, at.Model, at.Shown = OtherValue, a.Model, []doc.Field{f}
			at.Other = []doc.Field{{Name: f.Name, Type: f.Type, Value: a.Value, Page: a.Page, Box: a.Box}}
			out = append(out, at)
		}
	}
	return out
}

// rowDifferences returns the differences in the row at. A model that has read none of its values lacks the row.
func rowDifferences(at Difference, row []doc.Field) (out []Difference) {
	for _, cell := range row {
		at.Column = cell.Name
		for _, d := range otherValues(at, cell) {
			isEmpty := func(a doc.Alternative) bool { return a.Model == d.Model && a.Value == "" }
			isRead := func(c doc.Field) bool { return c.Value != "" && !slices.ContainsFunc(c.Alternatives, isEmpty) }
			if d.Other[0].Value == "" && !slices.ContainsFunc(row, isRead) {
				d.Kind, d.Column, d.Shown, d.Other = SurplusRow, "", row, nil
			}
			if d.Kind != SurplusRow || !slices.ContainsFunc(out, func(o Difference) bool { return o.Kind == SurplusRow }) {
				out = append(out, d)
			}
		}
	}
	return out
}

func isOffer(a doc.Alternative) bool { return a.Model != "" }

// WithoutOffers returns the value or table f without what other models have read.
func WithoutOffers(f doc.Field) doc.Field {
	if slices.ContainsFunc(f.Alternatives, isOffer) {
		f.Alternatives = slices.DeleteFunc(slices.Clone(f.Alternatives), isOffer)
	}
	accept.ForCells(&f, func(cell *doc.Field) { *cell = WithoutOffers(*cell) })
	return f
}

// removeDecidedOffers removes the offers for the fields of r that a reviewer has entered, checked or approved. It replaces
// the result of r, which must have a review, by a copy.
func removeDecidedOffers(r *doc.Record) {
	result := *r.Result
	if len(Differences(result)) == 0 {
		return
	}
	isDecided := func(f doc.Field) bool {
		_, hasLabel := r.Review.Labels[f.Name]
		table := r.Result.Field(f.Name)
		return r.IsApproved() || hasLabel || table != nil && table.Type == doc.Table && table.Source == doc.FromPerson
	}
	result.Fields, result.OtherValues = slices.Clone(result.Fields), slices.DeleteFunc(slices.Clone(result.OtherValues), isDecided)
	for i, f := range result.Fields {
		if isDecided(f) {
			result.Fields[i] = WithoutOffers(f)
		}
	}
	r.Result = &result
}

// updateOffers keeps the offers for the fields that the edit of the type leaves as they were, and takes those for the
// fields that were read again.
func (u *typeUpdate) updateOffers() {
	isOutdated := func(f doc.Field) bool {
		spec, exists := u.t.Field(f.Name)
		former, existed := u.Former.Field(f.Name)
		isSameFormat := func(a, b doc.FieldSpec) bool { return a.Name == b.Name && a.Type == b.Type }
		return !exists || !existed || !isSameFormat(spec, former) || !slices.EqualFunc(spec.Columns, former.Columns, isSameFormat)
	}
	isRead := func(f doc.Field) bool { return slices.Contains(u.ToRead, doc.AddedField{Field: f.Name}) }
	for i, f := range u.result.Fields {
		if isOutdated(f) && !isRead(f) {
			u.result.Fields[i] = WithoutOffers(f)
		}
	}
	u.result.OtherValues = slices.Concat(
		slices.DeleteFunc(slices.Clone(u.result.OtherValues), func(f doc.Field) bool { return isOutdated(f) || isRead(f) }),
		slices.DeleteFunc(slices.Clone(u.extracted.OtherValues), func(f doc.Field) bool { return !isRead(f) }))
}
