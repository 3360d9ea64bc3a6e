package accessscope

import (
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// period limits a source to the files that were received in [since, until). A zero until means no end.
type period struct {
	source       string
	since, until time.Time
}

func (p period) equal(o period) bool {
	return p.source == o.source && p.since.Equal(o.since) && p.until.Equal(o.until)
}

// WithUploads returns the restricted scope s, extended to the files that sender has sent in [since, until). A zero until
// means no end. Records name a user only by name, and a name can be given to another person. Allows ignores the period,
// so narrow the scope with At or For first.
func (s Scope) WithUploads(sender string, since, until time.Time) Scope {
	s.Sources, s.periods = append(slices.Clip(s.Sources), sender), append(slices.Clip(s.periods), period{sender, since, until})
	return s
}

// At returns the scope that applies to a file that was received at the given time.
func (s Scope) At(received time.Time) Scope {
	periods := s.periods
	s.periods = nil
	for _, p := range periods {
		if !received.Before(p.since) && (p.until.IsZero() || received.Before(p.until)) {
			continue
		}
		i := slices.Index(s.Sources, p.source) // each period has an entry of its own
		if s.Sources = slices.Concat(s.Sources[:i], s.Sources[i+1:]); !s.IsRestricted() {
			return Nobody
		}
	}
	return s
}

// DependsOnTime reports whether the visibility of a document from sender depends on when its file was received.
func (s Scope) DependsOnTime(sender string) bool {
	return slices.ContainsFunc(s.periods, func(p period) bool { return doc.IsFromSource(sender, p.source) })
}

// For returns the scope that applies to the document r. A part counts as received with its container, even if the
// container was split much later.
func (s Scope) For(r doc.Record, lookup Lookup) Scope {
	received, dependsOnTime := r.ReceivedAt, s.DependsOnTime(r.Sender)
	for depth := 0; dependsOnTime && depth < maxDepth && r.Parent != ""; depth++ {
		parent, ok := lookup(r.Parent)
		if !ok {
			break
		}
		if r = parent; r.ReceivedAt.Before(received) {
			received = r.ReceivedAt
		}
	}
	return s.At(received)
}
