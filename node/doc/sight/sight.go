// Package sight says which documents somebody sees: it is the one place that decides.
//
// What a request asks for is looked up in a context that carries the sight of who asks, and whatever gives out documents
// passes that context on. The contexts of the API see nothing until it is known who asks, so that a route cannot forget it.
package sight

import (
	"context"
	"slices"
	"strings"
)

// Sight is what somebody sees: the documents of some types and, whatever their type, those from some sources. The zero
// value sees everything.
type Sight struct {
	Types   []string `json:"types,omitempty"`
	Sources []string `json:"sources,omitempty"` // as records name who delivered: key:4k2m, user:anna, bucket:scans, folder:/srv/in
}

// Nobody sees nothing.
var Nobody = Sight{Types: []string{""}}

// Limited says whether there may be documents that are not seen.
func (s Sight) Limited() bool { return len(s.Types)+len(s.Sources) > 0 }

// Sees says whether a document is seen, by its type and by who delivered it. One that has no type yet, or none that is
// known, is seen by its source alone.
func (s Sight) Sees(kind, sender string) bool {
	return !s.Limited() || kind != "" && slices.Contains(s.Types, kind) || sender != "" && slices.ContainsFunc(s.Sources, func(from string) bool {
		rest, ok := strings.CutPrefix(sender, from)
		return ok && (rest == "" || rest[0] == '/') // a key that several people share names them behind it
	})
}

// String lists types and sources; * for who sees everything.
func (s Sight) String() string {
	if !s.Limited() {
		return "*"
	}
	return strings.Join(slices.Concat(s.Types, s.Sources), ", ")
}

// Equal says whether two are the same.
func (s Sight) Equal(o Sight) bool {
	return slices.Equal(s.Types, o.Types) && slices.Equal(s.Sources, o.Sources)
}

// Clean gives it sorted, without repetitions and empty entries.
func (s Sight) Clean() Sight {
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
	return Sight{Types: clean(s.Types), Sources: clean(s.Sources)}
}

type key struct{}

// With gives a context in which documents are seen as s says.
func With(ctx context.Context, s Sight) context.Context { return context.WithValue(ctx, key{}, s) }

// Of gives the sight of a context. The node's own work sees everything.
func Of(ctx context.Context) Sight {
	s, _ := ctx.Value(key{}).(Sight)
	return s
}

// Whole is for what the node has to know itself while it works for somebody, such as whether an invoice came before.
// Nothing that is found with it may be shown.
func Whole(ctx context.Context) context.Context { return With(ctx, Sight{}) }
