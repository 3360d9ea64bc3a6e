package fill

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Access reports whether the settings let an enabled model see the pages of document d, and at least an excerpt.
func Access(settings doc.LLMSettings, d Document) (pages, excerpt bool) {
	c := &session{Filler: New(Config{}), document: d, settings: settings, out: d.Result}
	for _, p := range c.providers() {
		pages = pages || c.input(p).PageDisclosure() != doc.CloudNever
		excerpt = excerpt || len(c.allowed(p, slices.Clone(d.Type.Fields))) > 0
	}
	return pages, pages || excerpt
}

// AnsweredBy returns the first of the providers whose model has contributed to r.
func AnsweredBy(providers []doc.Provider, r doc.Result) (doc.Provider, bool) {
	for _, p := range providers {
		if slices.Contains(r.Models, ModelName(p)) {
			return p, true
		}
	}
	return doc.Provider{}, false
}
