// Package accessscope implements access scopes, the single place that decides which documents a user may read.
//
// A request's context carries the caller's scope, and all code that returns documents passes that context on. API
// contexts start with an empty scope until the caller is authenticated, so a route cannot forget the check.
package accessscope

import (
	"context"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Scope is an access scope, which defines the documents that a user may see. A document is allowed if its type and
// its [ProposedTypes] are in Types, or its sender is in Sources. The zero value allows all documents.
type Scope struct {
	Types   []string `json:"types,omitempty"`
	Sources []string `json:"sources,omitempty"` // senders as in records: key:4k2m, user:anna, bucket:scans, folder:/srv/in

	periods []period // see WithUploads
}

// Nobody is the scope that allows no documents.
var Nobody = Scope{Types: []string{""}}

// IsRestricted reports whether the scope restricts access at all.
func (s Scope) IsRestricted() bool { return len(s.Types)+len(s.Sources) > 0 }

// Allows reports whether the scope allows a document with the given sender and access type; see [TypeOf]. A document
// without a known type is matched by its sender only.
func (s Scope) Allows(accessType, sender string) bool {
	return !s.IsRestricted() || s.hasTypes(accessType) || slices.ContainsFunc(s.Sources, func(source string) bool { return doc.IsFromSource(sender, source) })
}

// String returns the scope's types and sources, or "*" if it is unrestricted.
func (s Scope) String() string {
	if !s.IsRestricted() {
		return "*"
	}
	if s.Equal(Nobody) {
		return "own uploads only"
	}
	return strings.Join(slices.Concat(s.Types, s.Sources), ", ")
}

// Equal reports whether two scopes list the same types and sources in the same order.
func (s Scope) Equal(o Scope) bool {
	return slices.Equal(s.Types, o.Types) && slices.Equal(s.Sources, o.Sources) && slices.EqualFunc(s.periods, o.periods, period.equal)
}

// Clean returns a copy of the scope with its lists sorted and without duplicate or empty entries.
func (s Scope) Clean() Scope {
	clean := func(all []string) []string {
		var out []string
		for _, x := range all {
			if x = strings.TrimSpace(x); x != "" {
				out = append(out, x)
			}
		}
		slices.Sort(out)
		return slices.Compact(out)
	}
	return Scope{Types: clean(s.Types), Sources: clean(s.Sources)}
}

type contextKey struct{}

// NewContext returns a context that carries the access scope s.
func NewContext(ctx context.Context, s Scope) context.Context {
	return context.WithValue(ctx, contextKey{}, s)
}

// FromContext returns the access scope of a context. A context without one, as in the node's background work, is
// unrestricted.
func FromContext(ctx context.Context) Scope {
	s, _ := ctx.Value(contextKey{}).(Scope)
	return s
}

// Unrestricted returns a context with an unrestricted scope, for internal lookups during a user's request, such as
// duplicate detection. The results must not be shown to the user.
func Unrestricted(ctx context.Context) context.Context { return NewContext(ctx, Scope{}) }
