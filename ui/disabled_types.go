package ui

import "slices"

// HasInvoices reports whether the type invoice is switched on. Otherwise pages omit suppliers and spending.
func (f Frame) HasInvoices() bool { return !slices.Contains(f.DisabledTypes, "invoice") }

// TypesInUse returns types without those that are switched off, unless they are selected or still have documents.
func (f Frame) TypesInUse(types []Option) []Option {
	if len(f.DisabledTypes) == 0 {
		return types
	}
	counts := f.TypeCounts()
	return slices.DeleteFunc(slices.Clone(types), func(o Option) bool { return !o.Selected && f.IsUnusedType(o.Value, counts) })
}

// IsUnusedType reports whether the named type is switched off and has no documents in counts.
func (f Frame) IsUnusedType(name string, counts map[string]int) bool {
	return slices.Contains(f.DisabledTypes, name) && counts[name] == 0
}

// EnabledTypes returns types without those that are switched off, unless they are selected.
func (f Frame) EnabledTypes(types []Option) []Option {
	return slices.DeleteFunc(slices.Clone(types), func(o Option) bool { return !o.Selected && slices.Contains(f.DisabledTypes, o.Value) })
}
