package review

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// An entered value that a new format cannot hold is displaced: it becomes an alternative, and the document waits. The
// value returns with the first update in which it fits again, unless a reviewer has settled the field before.

// withDisplaced is like withAlternatives, and marks the former values that a reviewer has entered. A unit or a currency
// stays with its value.
func withDisplaced(read, former []doc.Field, spec doc.FieldSpec) []doc.Field {
	read = withAlternatives(read, former, spec)
	for i, f := range former {
		if a := &read[0].Alternatives[i]; slices.ContainsFunc(former, isEntered) && f.Value != "" {
			if a.Source = doc.FromPerson; f.Unit+f.Currency != "" {
				a.Value += " " + cmp.Or(f.Unit, f.Currency)
			}
		}
	}
	return read
}

// displacedEntries returns the alternatives of f that withDisplaced has marked.
func displacedEntries(f doc.Field) []doc.Alternative {
	return slices.DeleteFunc(slices.Clone(f.Alternatives), func(a doc.Alternative) bool { return a.Source != doc.FromPerson })
}

// convertEntries returns the displaced entries as values of the field or column spec, or nil if spec cannot hold them all.
func (u *typeUpdate) convertEntries(entries []doc.Alternative, spec doc.FieldSpec) (out []doc.Field) {
	if spec.Type == doc.Table || len(entries) > 1 && !spec.Repeated {
		return nil
	}
	hints := u.hints
	hints.Decimal = '.'
	for _, a := range entries {
		text, err := canonical(spec, a.Value, hints)
		number, _, _ := strings.Cut(a.Value, " ")
		if err != nil || text != a.Value && text != number || jsonschema.BreaksConstraint(spec, text) {
			return nil
		}
		f := doc.Field{Name: spec.Name, Type: spec.Type, Value: text, Source: doc.FromPerson}
		f.Unit, f.Currency = enteredUnit(spec.Type, a.Value, hints), namedCurrency(spec.Type, a.Value, hints)
		markReviewed(&f)
		out = append(out, f)
	}
	return out
}

// restoreEntries returns the displaced entries of the field spec as its values if they fit. Otherwise it returns read
// with the entries as its alternatives, and the field stays held.
func (u *typeUpdate) restoreEntries(entries []doc.Alternative, read []doc.Field, spec doc.FieldSpec) []doc.Field {
	restored := u.convertEntries(entries, spec)
	if restored == nil || u.review.Type != u.t.Name {
		read = withAlternatives(read, nil, spec)
		read[0].Alternatives = entries
		return read
	}
	u.result.Added = slices.DeleteFunc(u.result.Added, func(a doc.AddedField) bool { return a.Field == spec.Name })
	values := (&doc.Result{Fields: restored}).Values(spec.Name)
	u.review.Labels = over(u.review.Labels, map[string]string{spec.Name: doc.JoinValues(values)})
	return restored
}

// restoreCell returns the displaced entry of cell if column can hold it, and otherwise cell.
func (u *typeUpdate) restoreCell(cell doc.Field, column doc.FieldSpec) doc.Field {
	if restored := u.convertEntries(displacedEntries(cell), column); len(restored) == 1 {
		return restored[0]
	}
	return cell
}
