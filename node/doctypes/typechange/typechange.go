// Package typechange determines what an edit of a type means for stored documents: which values are lost, which are
// renamed, and what has to be read.
package typechange

import (
	"context"
	"encoding/json"
	"reflect"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// History returns the definitions that the named type has had, newest first.
type History func(ctx context.Context, name string) ([]doc.TypeChange, error)

// Change is the difference between a type and the definition with which a document was read.
type Change struct {
	Former doc.Type // with the current names of renamed fields
	// ToRead lists the new fields and columns, and the redefined fields that no reviewer has settled.
	ToRead []doc.AddedField
	// EarlierTables holds the tables of the document's revisions, newest first. Between leaves it to the caller.
	EarlierTables []doc.Field
}

// Reads reports whether the named field, or one of its columns, has to be read.
func (c Change) Reads(field string) bool {
	return slices.ContainsFunc(c.ToRead, func(a doc.AddedField) bool { return a.Field == field })
}

// WasFinished reports whether the stored values of r have been approved, or need no review.
func WasFinished(r doc.Record) bool {
	return r.Result != nil && (r.IsApproved() || r.Result.Route != doc.RouteReview && r.Result.Pending == "")
}

// Find is like Between, but loads the history of t. h may be nil.
func (h History) Find(ctx context.Context, r doc.Record, t doc.Type) (*Change, error) {
	if h == nil || r.Result == nil || r.Result.Type != t.Name {
		return nil, nil
	}
	history, err := h(ctx, t.Name)
	if err != nil {
		return nil, err
	}
	return Between(history, r, t), nil
}

// Between returns how t differs from the definition behind the result of r, or nil if nobody has edited t since. If the
// history lacks that definition, its oldest entry takes the place.
func Between(history []doc.TypeChange, r doc.Record, t doc.Type) *Change {
	if len(history) == 0 || history[0].At.IsZero() {
		return nil
	}
	oldest, revision := history[len(history)-1], types.Revision(t)
	if oldest.At.IsZero() && !slices.ContainsFunc(history, func(x doc.TypeChange) bool { return x.Digest != oldest.Digest }) {
		return nil // only the rules or the deadline of a built-in type have been edited
	}
	c, isCurrent := &Change{Former: oldest.Type}, r.Result.TypeRevision == revision
	i := slices.IndexFunc(history, func(x doc.TypeChange) bool { return x.Digest == r.Result.TypeRevision })
	switch {
	case isCurrent:
		c.Former = t
	case i >= 0:
		c.Former = history[i].Type
	case oldest.At.IsZero() && oldest.Digest == revision:
		return nil // only an upgrade has changed the built-in type
	}
	c.Former.Fields, r = withCurrentSpecNames(t, c.Former.Fields, t.Fields), WithCurrentNames(r, t)
	for _, spec := range t.Fields {
		c.ToRead = append(c.ToRead, c.partsToRead(r, t, spec, isCurrent)...)
	}
	if isCurrent && len(c.ToRead) == 0 {
		return nil
	}
	return c
}

// partsToRead returns the field spec of t, or some of its columns, if they have to be read on r.
func (c Change) partsToRead(r doc.Record, t doc.Type, spec doc.FieldSpec, isCurrent bool) (parts []doc.AddedField) {
	former, existed := FormerSpec(c.Former.Fields, t.Fields, spec)
	var review doc.Review
	if r.Review != nil && r.Review.Type == t.Name {
		review = *r.Review
	}
	label, isEntered := review.Labels[former.Name]
	// An approval between the edit and the update confirms a new field as empty, although it has never been read.
	wasRead := existed || slices.ContainsFunc(review.Read, func(p doc.Pick) bool { return p.Field == spec.Name })
	if isEntered && (label != "" || wasRead) && spec.Type != doc.Table {
		return nil
	}
	stored := r.Result.Field(former.Name)
	_, isCovered := review.Approved[former.Name]
	hasNewPlace := slices.ContainsFunc(t.PlacesOf(spec.Name), func(p doc.FieldPlace) bool {
		p.Field = former.Name
		return !slices.Contains(c.Former.PlacesOf(former.Name), p)
	})
	isUnsettled := func(column string, old, now doc.FieldSpec) bool {
		wasAdded := slices.ContainsFunc(r.Result.Added, func(a doc.AddedField) bool {
			return a.Field == former.Name && (a.Column == column || a.Column == "")
		})
		isReviewed := r.IsApproved() && hasValue(stored, column) || stored != nil && stored.Source == doc.FromPerson
		hasNewLabel := old.Title != now.Title && !hasValue(stored, column) // a title is also a label
		// The instructions describe every field.
		isRedefined := hasNewLabel || !readsAlike(old, now) || c.Former.Instructions != t.Instructions || hasNewPlace
		return wasAdded && isCurrent || (wasAdded || !isReviewed) && isRedefined
	}
	// An approved document may have the current revision of its type although its added fields were never read.
	wasSkipped := r.IsApproved() && stored == nil && !isCovered && len(r.Result.Added) == 0
	isNew := !existed && stored == nil || (former.Type == doc.Table) != (spec.Type == doc.Table)
	if isNew || wasSkipped || isUnsettled("", former, spec) {
		return []doc.AddedField{{Field: spec.Name}}
	}
	for _, column := range spec.Columns {
		old, existed := FormerSpec(former.Columns, spec.Columns, column)
		if stored != nil && (!existed || isUnsettled(old.Name, old, column)) {
			parts = append(parts, doc.AddedField{Field: spec.Name, Column: column.Name})
		}
	}
	return parts
}

// hasValue reports whether f exists and, if a column is named, has a cell in that column.
func hasValue(f *doc.Field, column string) bool {
	hasCell := func(row []doc.Field) bool { return (&doc.Result{Fields: row}).Field(column) != nil }
	return f != nil && (column == "" || slices.ContainsFunc(f.Rows, hasCell))
}

// FormerSpec returns the definition that spec, one of current, has in former. A renamed field has its former name among
// its aliases. For a new field, FormerSpec returns spec and false.
func FormerSpec(former, current []doc.FieldSpec, spec doc.FieldSpec) (doc.FieldSpec, bool) {
	if old, ok := (doc.Type{Fields: former}).Field(spec.Name); ok {
		return old, true
	}
	for _, old := range former {
		if _, remains := (doc.Type{Fields: current}).Field(old.Name); !remains && slices.Contains(spec.Aliases, old.Name) {
			return old, true
		}
	}
	return spec, false
}

// readsAlike reports whether two definitions ask for the same value. It ignores the columns of tables.
func readsAlike(a, b doc.FieldSpec) bool {
	var schemaA, schemaB any
	_, _ = json.Unmarshal(a.Schema, &schemaA), json.Unmarshal(b.Schema, &schemaB) // a missing schema stays nil
	return a.Type == b.Type && a.Repeated == b.Repeated && a.Role() == b.Role() && a.Pattern == b.Pattern &&
		a.Description == b.Description && slices.Equal(a.Labels, b.Labels) && reflect.DeepEqual(schemaA, schemaB)
}
