package accessscope

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/pageedit"
)

// This file decides which types govern a file that may contain several documents.

// typeSeparator joins the types in an access type. No type has it in its name.
const typeSeparator = "+"

// ProposedTypes returns the sorted, distinct types of the documents that may begin within r. It returns nil once a
// reviewer has approved r, or has confirmed that r is one document. A split that is still being made changes nothing,
// because r has all its pages until then.
func ProposedTypes(r doc.Record) (names []string) {
	for _, b := range r.Result.OpenBoundaries() {
		if b.Type != "" {
			names = append(names, b.Type)
		}
	}
	if names == nil || r.IsApproved() || r.Cut != nil && !pageedit.MakesParts(r) {
		return nil
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// OtherTypes returns those of [ProposedTypes] that differ from the type of r.
func OtherTypes(r doc.Record) []string {
	return slices.DeleteFunc(ProposedTypes(r), func(name string) bool { return name == r.Kind() })
}

// IsMixed reports whether r may contain a document of another type than its own.
func IsMixed(r doc.Record) bool { return len(OtherTypes(r)) > 0 }

// CheckExport returns Conflict if r is mixed, and so must not be delivered as a document of its type.
func CheckExport(r doc.Record) error {
	if IsMixed(r) {
		return doc.Errorf(doc.Conflict, "the file may contain documents of different types: split it, or confirm that it is one document")
	}
	return nil
}

// TypeOf returns the access type of r, with which scopes, webhook filters and database grants are compared. It is the
// type of r followed by its [OtherTypes], as in "invoice+referral".
func TypeOf(r doc.Record) string {
	return strings.Join(append([]string{r.Kind()}, OtherTypes(r)...), typeSeparator)
}

// OwnType returns the document's own type, given its access type.
func OwnType(accessType string) string {
	own, _, _ := strings.Cut(accessType, typeSeparator)
	return own
}

// hasTypes reports whether s lists every type in accessType.
func (s Scope) hasTypes(accessType string) bool {
	for name := range strings.SplitSeq(accessType, typeSeparator) {
		if name == "" || !slices.Contains(s.Types, name) {
			return false
		}
	}
	return true
}
