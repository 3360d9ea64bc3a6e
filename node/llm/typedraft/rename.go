package typedraft

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/typechange"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// This file changes JSON names in a type that is defined by fields, where the JSON name is the stored name.

// canRenameFields reports whether no built-in reader or export depends on the names of the type's fields.
func (e *editor) canRenameFields() bool { return types.IsCustom(e.base) && !e.base.IsInvoice() }

// reservedNames returns the names under which documents may have stored the values of rows.
func (e *editor) reservedNames(rows []Row) nameSet {
	names := nameSet{}
	if !e.canRenameFields() {
		return names
	}
	for _, r := range rows {
		spec := e.origins[r.Key].spec
		for _, name := range append([]string{spec.Name}, spec.Aliases...) {
			names[name] = true
		}
	}
	return names
}

// applyFields returns the type with the fields of rows. A field with another JSON name keeps its stored values.
func (e *editor) applyFields(t doc.Type, rows []Row) (doc.Type, error) {
	renamed := map[string]string{}
	if err := e.collectRenamed(renamed, e.rows, rows); err != nil {
		return t, err
	}
	t.Fields = e.editFields(rows)
	return typechange.Rename(e.base, t, renamed)
}

// collectRenamed adds the new JSON names in rows, an edit of former, to renamed.
func (e *editor) collectRenamed(renamed map[string]string, former, rows []Row) error {
	for _, r := range rows {
		if r.Key != "" && r.Property != "" {
			if e.reservedNames(former)[r.Property] && !e.reservedNames([]Row{r})[r.Property] {
				return doc.Errorf(doc.Invalid, "two fields have the JSON name %q: choose another name", r.Property)
			}
			renamed[strings.ReplaceAll(r.Key[1:], "/", ".")] = r.Property
		}
		if err := e.collectRenamed(renamed, e.origins[r.Key].row.Children, r.Children); err != nil {
			return err
		}
	}
	return nil
}
