package doc

import "time"

// Merge reconciles two histories of a document, which can diverge after the log has been replaced. now is the
// log's record and other is the record from another source. Merge returns the revision to append, or false if now
// can stand. An erasure takes precedence, then the most recent review, then the higher revision.
func Merge(now, other Record) (next Record, changed bool) {
	highest := max(now.Revision, other.Revision)
	switch {
	case !takesPrecedence(other, now):
		if other.Revision <= now.Revision {
			return now, false
		}
		next = now // renumbered above both, for readers that saw the other history
	case other.Revision > now.Revision:
		return other, true
	default:
		next = other
	}
	next.Revision = highest + 1
	return next, true
}

// takesPrecedence reports whether Merge prefers record a to record b.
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
