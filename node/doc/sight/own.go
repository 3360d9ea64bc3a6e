package sight

import (
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// WithOwn returns the restricted scope s, extended to the caller's own uploads. Records name a user only by name, and
// a name can be given to another person. The uploads of sender therefore count only from since, when the caller got
// the name. Allows ignores that limit, so narrow the scope with At or For first.
func (s Scope) WithOwn(sender string, since time.Time) Scope {
	s.Sources, s.ownSince = append(slices.Clip(s.Sources), sender), since
	return s
}

// At returns the scope that applies to a file that was received at the given time.
func (s Scope) At(received time.Time) Scope {
	if !s.ownSince.IsZero() && received.Before(s.ownSince) {
		s.Sources, s.ownSince = s.Sources[:len(s.Sources)-1], time.Time{}
	}
	return s
}

// DependsOnTime reports whether the visibility of a document from sender depends on when its file was received.
func (s Scope) DependsOnTime(sender string) bool {
	return !s.ownSince.IsZero() && sender == s.Sources[len(s.Sources)-1]
}

// For returns the scope that applies to the document r. A part counts as received with its container, even if the
// container was split much later.
func (s Scope) For(r doc.Record, lookup Lookup) Scope {
	s = s.At(r.ReceivedAt)
	sender := r.Sender
	for depth := 0; depth < maxDepth && r.Parent != "" && s.DependsOnTime(sender); depth++ {
		parent, ok := lookup(r.Parent)
		if !ok {
			break
		}
		r, s = parent, s.At(parent.ReceivedAt)
	}
	return s
}
