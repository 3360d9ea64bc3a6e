package doc

import "time"

// Merge reconciles two versions of a document's record, which can diverge after the log has been replaced. current
// is the record in the log, and other comes from another source. Merge returns the revision to append and true, or
// current and false if nothing needs to change. An erasure takes precedence, then the most recent review, then the
// higher revision.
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
