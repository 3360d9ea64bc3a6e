package fill

import (
	"context"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/request"
)

// maxKinds limits the document types from which a model chooses.
const maxKinds = 100

// kinds returns the document types that a model chooses from, by name, so that their order reveals nothing.
func (c *session) kinds(ctx context.Context) []doc.Type {
	all, err := c.cfg.Types(ctx)
	if err != nil {
		c.cfg.Logger.Warn("cannot list the document types; the LLM request names only the document's own", "error", err)
	}
	own := c.document.Type
	all = append(slices.DeleteFunc(slices.Clone(all), func(t doc.Type) bool { return t.Name == own.Name || t.OnRequest || t.Disabled }), own)
	all = slices.DeleteFunc(all, func(t doc.Type) bool { return t.OpenKeys })
	all = all[max(0, len(all)-maxKinds):]
	slices.SortFunc(all, func(a, b doc.Type) int { return strings.Compare(a.Name, b.Name) })
	return all
}

// Classify asks the first model that may see document d for its type, if that type is uncertain. It returns the result
// with the model's suggestion in Guess: one of the types, or else a description of the document.
func (a *Filler) Classify(ctx context.Context, d Document) doc.Result {
	d.Waits = nil // never defer: a reviewer needs the suggestion now
	c, err := a.newSession(d)
	candidates := c.providers()
	if _, isSet := c.configuredRoute(); !isSet {
		candidates = defaultProviders(c.settings, func(doc.Provider) bool { return true })
	}
	providers := slices.DeleteFunc(candidates, func(p doc.Provider) bool {
		in := c.input(p)
		in.Kinds = []doc.Type{d.Type}
		return in.PageDisclosure() == doc.CloudNever
	})
	if err != nil || !d.Result.IsTypeUncertain() || len(providers) == 0 {
		return d.Result
	}
	if !c.loadWords(ctx) {
		return d.Result
	}
	p := providers[0]
	response, _ := c.read(ctx, plan{provider: p, asksKind: true, why: "the document type is unknown"}) // a failure is a warning
	if kind, ok := c.offeredType(response.Kind); ok {
		c.out.Guess = &doc.TypeSuggestion{Type: kind.Name, Model: p.Model}
	} else if response.About != "" {
		c.out.Guess = &doc.TypeSuggestion{About: response.About, Model: p.Model}
	}
	return c.out
}

// offeredType returns the document type for a kind that a model has named.
func (c *session) offeredType(kind string) (doc.Type, bool) {
	if kind == request.KindCreditNote {
		kind = doc.TypeBooked
	}
	if i := slices.IndexFunc(c.kindsOffered, func(t doc.Type) bool { return t.Name == kind }); i >= 0 {
		return c.kindsOffered[i], true
	}
	return doc.Type{}, false
}
