package ui

import "slices"

// Scope is a user's access scope, as far as pages need it to omit links that would be refused. The zero value is unlimited.
type Scope struct {
	Limited bool
	Types   []string
}

// Covers reports whether the access scope includes every document of the named document type.
func (s Scope) Covers(typeName string) bool { return !s.Limited || slices.Contains(s.Types, typeName) }
