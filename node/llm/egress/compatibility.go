package egress

import (
	"reflect"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Nodes and clients of releases up to 0.14.0 ignore routes and doc.Provider.Standby, and read a rule for one model as a
// rule for all. This file keeps them from sending more than is allowed, and from undoing such settings.

// storedSettings is the form of the settings in the replicated state.
type storedSettings struct {
	doc.LLMSettings
	// Restricted names the enabled models that are stored as disabled, because an earlier release would send them too much.
	// If such a release rewrites the settings, the models stay disabled.
	Restricted []string `json:"restricted,omitempty"`
}

// packSettings returns the stored form of s.
func packSettings(s doc.LLMSettings) storedSettings {
	out := storedSettings{LLMSettings: s}
	out.Providers = slices.Clone(s.Providers)
	for i, p := range s.Providers {
		if p.On && !p.LAN && isRestricted(s, p) {
			out.Providers[i].On, out.Restricted = false, append(out.Restricted, p.Name)
		}
	}
	if len(out.Routes) == 0 {
		out.Routes = nil
	}
	return out
}

// unpack returns the settings that were stored with the given version. Version 0 means that nothing was ever stored, and
// yields the default settings.
func (stored storedSettings) unpack(version uint64) doc.LLMSettings {
	if version == 0 {
		return defaultSettings()
	}
	s := stored.LLMSettings
	s.Revision, s.Providers = version, slices.Clone(s.Providers)
	for i, p := range s.Providers {
		s.Providers[i].On = p.On || slices.Contains(stored.Restricted, p.Name)
	}
	return s
}

// isRestricted reports whether an earlier release would send the external model of p anything that s does not allow.
// Where a rule of its own matches too, another model's rule can only lower the level.
func isRestricted(s doc.LLMSettings, p doc.Provider) bool {
	own := s.Policy.For(p.Name)
	isWidening := func(r doc.EgressRule) bool {
		isForOther := r.Provider != "" && r.Provider != p.Name
		return isForOther && r.Allow != doc.CloudNever && own.MaxDisclosure(r.Type, r.Field, r.Source) == doc.CloudNever
	}
	omits := func(r doc.ModelRoute) bool { return !slices.Contains(r.Models, p.Name) }
	return p.Standby || slices.ContainsFunc(s.Routes, omits) || slices.ContainsFunc(s.Policy.Rules, isWidening)
}

// hasModelSettings reports whether s has a model on standby, or a rule or limit for a single model.
func hasModelSettings(s doc.LLMSettings) bool {
	return len(modelsWithRules(s)) > 0 || slices.ContainsFunc(s.Providers, func(p doc.Provider) bool { return p.Standby })
}

// restoreOmitted completes s, which is to replace current, if it comes from a client that does not know routes. A client
// that knows them sends the member back, because forClient includes it whenever that matters.
func restoreOmitted(s *doc.LLMSettings, current doc.LLMSettings) {
	if s.Routes != nil {
		return
	}
	if s.Routes = current.Routes; hasModelSettings(*s) {
		return
	}
	s.Providers = slices.Clone(s.Providers)
	for i, p := range s.Providers {
		stored, _ := current.Provider(p.Name)
		s.Providers[i].Standby = stored.Standby
	}
	s.Policy.Rules = restoreModels(s.Policy.Rules, current.Policy.Rules, func(r doc.EgressRule) (_, _ doc.EgressRule) {
		r.Provider, r.Allow = "", doc.ParseDisclosure(string(r.Allow))
		return r, doc.EgressRule{Type: r.Type, Field: r.Field, Source: r.Source}
	})
	s.Caps = restoreModels(s.Caps, current.Caps, func(c doc.SpendingLimit) (_, _ doc.SpendingLimit) {
		c.Provider = ""
		return c, doc.SpendingLimit{Per: c.Per, Type: c.Type, Source: c.Source}
	})
	s.Wait = restoreModels(s.Wait, current.Wait, func(w doc.DeferralRule) (_, _ doc.DeferralRule) {
		w.Provider = ""
		return w, doc.DeferralRule{Type: w.Type, Source: w.Source, Priority: w.Priority}
	})
}

// restoreModels returns the rules that a client has sent without their models, with the stored rules in place of those
// that it has left alone. Rules with the same selector count as one: a client that changes any has set them for all
// models. strip returns a rule without its model, and its selector.
func restoreModels[T comparable](sent, stored []T, strip func(T) (rule, selector T)) []T {
	group := func(rules []T) (stripped map[T][]T, indexes map[T][]int) {
		stripped, indexes = map[T][]T{}, map[T][]int{}
		for i, r := range rules {
			rule, selector := strip(r)
			stripped[selector], indexes[selector] = append(stripped[selector], rule), append(indexes[selector], i)
		}
		return stripped, indexes
	}
	sentRules, sentAt := group(sent)
	storedRules, storedAt := group(stored)
	out := slices.Clone(sent)
	for selector, rules := range sentRules {
		if slices.Equal(rules, storedRules[selector]) {
			for n, i := range sentAt[selector] {
				out[i] = stored[storedAt[selector][n]]
			}
		}
	}
	return out
}

// addsModelSettings reports whether s has a route, or a rule or limit for a single model, that current lacks.
func addsModelSettings(current, s doc.LLMSettings) bool {
	return len(modelsWithRules(s)) > len(modelsWithRules(current)) || len(s.Routes) > 0 && !reflect.DeepEqual(s.Routes, current.Routes)
}

// requireUpgradedNodes returns an error while a node runs a release without routes. The error is not a Conflict, which
// clients answer by repeating the change.
func (g *Gate) requireUpgradedNodes() error {
	if g.cfg.NodesWithoutRoutes == nil {
		return nil
	}
	if names := g.cfg.NodesWithoutRoutes(); len(names) > 0 {
		return doc.Errorf(doc.Invalid, "routes and rules for single models need version 0.15.0 on all nodes: upgrade or remove %s first", strings.Join(names, ", "))
	}
	return nil
}
