package fill

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/detect/classify"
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

// sources returns the deliveries of d.
func (d Document) sources() []doc.DocumentSource {
	if d.Sources == nil {
		return []doc.DocumentSource{d.Record.Source()}
	}
	return d.Sources
}

// IsTypeUncertain reports whether d may be of any type, as far as the policy is concerned. It examines the result
// before any model's answer, so that no model can loosen the policy.
func (d Document) IsTypeUncertain() bool {
	isGeneric := func(t doc.Type) bool { return t.Name == classify.Generic }
	if d.IsTypeGuessed || isGeneric(d.Type) || slices.ContainsFunc(d.Detected, isGeneric) {
		return true
	}
	confidence := d.Result.TypeConfidence // zero before extraction
	return !isApproved(d.Record) && (d.Result.IsTypeUncertain() || confidence > 0 && confidence < classify.Sure)
}

// DisclosesMoreAs reports whether an external model could receive more of document d if its type were t, because of
// the policy or of the routes. It also reports true if the settings cannot be read.
func (a *Filler) DisclosesMoreAs(d Document, t doc.Type) bool {
	if t.Name == d.Type.Name {
		return false
	}
	own, err := a.newSession(d)
	if err != nil {
		return true
	}
	d.Type, d.IsTypeGuessed, d.Sources = t, d.IsTypeUncertain(), own.document.Sources
	other := &session{Filler: a, document: d, settings: own.settings, out: d.Result}
	return slices.ContainsFunc(other.providers(), func(p doc.Provider) bool {
		allowed := own.input(p)
		if !slices.ContainsFunc(own.providers(), func(q doc.Provider) bool { return q.Name == p.Name }) {
			allowed.Settings.Policy = doc.EgressPolicy{} // allows nothing
		}
		return other.input(p).DisclosesMoreThan(allowed)
	})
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
