package typechange

import (
	"maps"
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// builtInAliases holds the pairs of a name and an alias in the built-in types. In such types, these are not former names.
var builtInAliases = sync.OnceValue(func() map[[2]string]bool {
	pairs := map[[2]string]bool{}
	for _, t := range types.Shipped() {
		for _, field := range t.Fields {
			for _, spec := range append([]doc.FieldSpec{field}, field.Columns...) {
				for _, alias := range spec.Aliases {
					pairs[[2]string{spec.Name, alias}] = true
				}
			}
		}
	}
	return pairs
})

// isBuiltInAlias reports whether t may have inherited an alias of the named field or column from a built-in type, and may
// have other values under that alias.
func isBuiltInAlias(t doc.Type, name, alias string) bool {
	return builtInAliases()[[2]string{name, alias}] && (!types.IsCustom(t) || t.IsInvoice() || t.OpenKeys)
}

// formerName returns the alias of spec, one of specs, that isUsed in place of its name. It returns the name otherwise.
func formerName(t doc.Type, specs []doc.FieldSpec, spec doc.FieldSpec, isUsed func(name string) bool) string {
	for _, alias := range spec.Aliases {
		if isUsed(alias) && !isUsed(spec.Name) && indexOf(specs, alias) < 0 && !isBuiltInAlias(t, spec.Name, alias) {
			return alias
		}
	}
	return spec.Name
}

// FormerNames returns the names that spec, a field of t, had before it was renamed, unless another field has taken them.
func FormerNames(t doc.Type, spec doc.FieldSpec) []string {
	return slices.DeleteFunc(slices.Clone(spec.Aliases), func(alias string) bool {
		return indexOf(t.Fields, alias) >= 0 || isBuiltInAlias(t, spec.Name, alias)
	})
}

// withCurrentSpecNames returns the former fields or columns under the names that they have in current.
func withCurrentSpecNames(t doc.Type, former, current []doc.FieldSpec) []doc.FieldSpec {
	out := slices.Clone(former)
	isUsed := func(name string) bool { return indexOf(out, name) >= 0 }
	for _, spec := range current {
		if i := indexOf(out, formerName(t, current, spec, isUsed)); i >= 0 {
			out[i].Name, out[i].Aliases = spec.Name, spec.Aliases
			out[i].Columns = withCurrentSpecNames(t, out[i].Columns, spec.Columns)
		}
	}
	return out
}

// WithCurrentNames returns the stored document r with the values of renamed fields and columns under their names in t.
// It modifies nothing that r refers to.
func WithCurrentNames(r doc.Record, t doc.Type) doc.Record {
	if r.Result == nil || r.Result.Type != t.Name {
		return r
	}
	out, isReviewed := r, r.Review != nil && r.Review.Type == t.Name
	isUsed := func(name string) bool {
		if out.Result.Field(name) != nil {
			return true
		} else if !isReviewed {
			return false
		}
		_, hasLabel := out.Review.Labels[name]
		_, isApproved := out.Review.Approved[name]
		return hasLabel || isApproved
	}
	for _, spec := range t.Fields {
		if from := formerName(t, t.Fields, spec, isUsed); from != spec.Name {
			if out.Result = renameField(*out.Result, from, spec.Name); isReviewed {
				out.Review = new(RenameInReview(*out.Review, from, spec.Name))
			}
		}
		hasCells := func(name string) bool { return hasValue(out.Result.Field(spec.Name), name) }
		for _, column := range spec.Columns {
			if from := formerName(t, spec.Columns, column, hasCells); from != column.Name {
				out.Result = renameColumn(*out.Result, spec.Name, from, column.Name)
			}
		}
	}
	if out.Result == r.Result || r.Result.TypeRevision == types.Revision(t) {
		return r
	}
	out.CarryApprovals(r.Result)
	return out
}

func renameField(r doc.Result, from, to string) *doc.Result {
	r.Fields, r.Empty = renameValues(r.Fields, from, to), replaceName(r.Empty, from, to)
	r.Added, r.KeyFields = slices.Clone(r.Added), maps.Clone(r.KeyFields)
	for i, a := range r.Added {
		if a.Field == from {
			r.Added[i].Field = to
		}
	}
	for key, name := range r.KeyFields {
		if name == from {
			r.KeyFields[key] = to
		}
	}
	return &r
}

func renameColumn(r doc.Result, table, from, to string) *doc.Result {
	r.Fields, r.Added = slices.Clone(r.Fields), slices.Clone(r.Added)
	f := r.Field(table)
	f.Rows = slices.Clone(f.Rows)
	for i, row := range f.Rows {
		f.Rows[i] = renameValues(row, from, to)
	}
	for i, a := range r.Added {
		if a.Field == table && a.Column == from {
			r.Added[i].Column = to
		}
	}
	return &r
}

func renameValues(values []doc.Field, from, to string) []doc.Field {
	values = slices.Clone(values)
	for i, f := range values {
		if f.Name == from {
			values[i].Name = to
		}
	}
	return values
}

// RenameInReview returns r with another name for a field. It does not modify the maps and lists of r.
func RenameInReview(r doc.Review, from, to string) doc.Review {
	if from == to {
		return r
	}
	r.Labels, r.Approved = replaceKey(r.Labels, from, to), replaceKey(r.Approved, from, to)
	r.Verified = replaceKey(r.Verified, from, to)
	r.Confirmed, r.Unfound = replaceName(r.Confirmed, from, to), replaceName(r.Unfound, from, to)
	r.Places, r.Read = replaceKey(r.Places, from, to), slices.Clone(r.Read)
	for i, pick := range r.Read {
		if pick.Field == from {
			r.Read[i].Field = to
		}
	}
	return r
}

func replaceKey[V any](m map[string]V, from, to string) map[string]V {
	if v, ok := m[from]; ok {
		m = maps.Clone(m)
		m[to] = v
		delete(m, from)
	}
	return m
}
