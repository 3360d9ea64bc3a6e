package accessscope

import (
	"iter"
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

// AwaitsSplit reports whether a reviewer must decide about a boundary within r. A sender who keeps a file whole has
// accepted further documents of its own type, but none of another.
func AwaitsSplit(r doc.Record) bool {
	return IsMixed(r) || r.Split != doc.SplitNever && len(ProposedTypes(r)) > 0
}

// CheckExport returns Conflict if r may be several documents, and so must not be delivered as one.
func CheckExport(r doc.Record) error {
	if AwaitsSplit(r) {
		return doc.Errorf(doc.Conflict, "the file may contain several documents: split it, or confirm that it is one document")
	}
	return nil
}

// TypeOf returns the access type of r, with which scopes, webhook filters and database grants are compared. It is the
// type of r followed by its [OtherTypes], as in "invoice+referral".
func TypeOf(r doc.Record) string {
	return strings.Join(append([]string{r.Kind()}, OtherTypes(r)...), typeSeparator)
}

// KeepProposedTypes returns the result of next, which must have one, with the other types that its boundaries have in prev.
// Unrecognised pages take the type that is requested for a file, but choosing a type answers no question about its
// boundaries.
func KeepProposedTypes(prev, next doc.Record) *doc.Result {
	if next.Type == "" || len(next.Result.OpenBoundaries()) == 0 {
		return next.Result
	}
	result, split, others := *next.Result, *next.Result.Split, OtherTypes(prev)
	split.Proposed, result.Split = slices.Clone(split.Proposed), &split
	for _, earlier := range prev.Result.OpenBoundaries() {
		i := slices.IndexFunc(split.Proposed, func(b doc.Boundary) bool { return b.Page == earlier.Page && b.Type == result.Type })
		if i >= 0 && slices.Contains(others, earlier.Type) {
			split.Proposed[i].Type = earlier.Type
		}
	}
	return &result
}

// OwnType returns the document's own type, given its access type.
func OwnType(accessType string) string {
	own, _, _ := strings.Cut(accessType, typeSeparator)
	return own
}

// TypesIn returns the names of the types in an access type.
func TypesIn(accessType string) iter.Seq[string] { return strings.SplitSeq(accessType, typeSeparator) }

// hasTypes reports whether s lists every type in accessType.
func (s Scope) hasTypes(accessType string) bool {
	for name := range TypesIn(accessType) {
		if name == "" || !slices.Contains(s.Types, name) {
			return false
		}
	}
	return true
}
