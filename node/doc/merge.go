package doc

import "time"

// Merge resolves a conflict between two versions of a document's record. Versions can diverge after the record log
// has been replaced. current is the version in the log, and other comes from another source.
//
// An erased version wins, then the more recently reviewed one, then the higher revision. If changed is true, the
// caller must append next to the log. Otherwise next equals current.
func Merge(current, other Record) (next Record, changed bool) {
	highest := max(current.Revision, other.Revision)
	switch {
	case !takesPrecedence(other, current):
		if other.Revision <= current.Revision {
			return current, false
		}
		next = current // renumbered above both, for readers that saw the other history
	case other.Revision > current.Revision:
		return other, true
	default:
		next = other
	}
	next.Revision = highest + 1
	return next, true
}

// takesPrecedence reports whether a wins over b when two versions of a document's record conflict. An erased
// record wins, then the more recently reviewed one, then the higher revision.
func takesPrecedence(a, b Record) bool {
	if erased := a.State == StateErased; erased != (b.State == StateErased) {
		return erased
	}
	if !reviewedAt(a).Equal(reviewedAt(b)) {
		return reviewedAt(a).After(reviewedAt(b))
	}
	return a.Revision > b.Revision
}

// reviewedAt returns the time of the record's review, or the zero time if it has none.
func reviewedAt(r Record) (at time.Time) {
	if r.Review != nil {
		at = r.Review.At
	}
	return at
}
