// Package deadline decides when the review of a waiting document is due, and stores the deadlines of inputs.
//
// Due times are derived from the current settings, so a changed deadline applies at once to all waiting documents.
// Deadlines count calendar time, including nights, weekends and holidays.
package deadline

import (
	"fmt"
	"hash/fnv"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// Policy holds all deadlines at one time. The zero value has none.
type Policy struct {
	Types   map[string]time.Duration // by the name of the type
	Sources map[string]time.Duration // by source, as in an access scope
}

// IsEmpty reports whether no type and no input has a deadline.
func (p Policy) IsEmpty() bool { return len(p.Types)+len(p.Sources) == 0 }

// Digest returns a number that changes with any deadline. It is 0 for an empty policy.
func (p Policy) Digest() uint64 {
	if p.IsEmpty() {
		return 0
	}
	h := fnv.New64a()
	_, _ = fmt.Fprint(h, p.Types, p.Sources) // fmt sorts the keys
	return h.Sum64()
}

// DueAt returns when the review of a document is due: after the shortest deadline of its input, its type and the types
// of the documents that may begin within it. It returns the zero time if none applies, or the document does not wait.
// The PostgreSQL view recto.reviews_due computes the same time.
func (p Policy) DueAt(b doc.DeadlineBasis) time.Time {
	var shortest time.Duration
	consider := func(within time.Duration) {
		if within > 0 && (shortest == 0 || within < shortest) {
			shortest = within
		}
	}
	for name := range accessscope.TypesIn(b.AccessType) {
		consider(p.Types[name])
	}
	for source, within := range p.Sources {
		if doc.IsFromSource(b.Sender, source) {
			consider(within)
		}
	}
	if shortest == 0 || b.Start.IsZero() {
		return time.Time{}
	}
	return b.Start.Add(shortest)
}

// BasisOf returns the argument of [Policy.DueAt] for r. The index holds the same facts in doc.Summary.
func BasisOf(r doc.Record) doc.DeadlineBasis {
	if r.State != doc.StateReview {
		return doc.DeadlineBasis{}
	}
	return doc.DeadlineBasis{Start: r.DeadlineStart(r.UpdatedAt), AccessType: accessscope.TypeOf(r), Sender: r.Sender}
}

// IsOverdue reports whether dueAt, a result of [Policy.DueAt], has passed.
func IsOverdue(dueAt, now time.Time) bool { return !dueAt.IsZero() && now.After(dueAt) }
