package egress

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// This file edits the policy rules, spending limits and deferral rules, each of which may name a single model.

// isForAllDocuments reports whether r applies to every type, field and source. Such a rule is what a setup stores as consent.
func isForAllDocuments(r doc.EgressRule) bool { return r.Type == "" && r.Field == "" && r.Source == "" }

// SetRule puts rule in the place of the rule with the same type, field, source and model. An empty level removes that rule.
//
// The rule for all documents is either shared or divided among the models. Setting it for one model divides a shared rule,
// so that the other external models keep their level. Removing it for all models also removes the divided rules that
// allow anything. While no route is set and only one external model is in use, setting it for all models also sets that
// model's own rule, as scripts that switch the model by a setup expect.
func SetRule(s *doc.LLMSettings, rule doc.EgressRule) {
	isShared := slices.ContainsFunc(s.Policy.Rules, func(r doc.EgressRule) bool { return isForAllDocuments(r) && r.Provider == "" })
	if isForAllDocuments(rule) && isShared && rule.Provider != "" && rule.Allow != "" {
		divideSharedRule(s)
	}
	withdrawsAll := rule == doc.EgressRule{} && !isShared
	s.Policy.Rules = slices.DeleteFunc(slices.Clone(s.Policy.Rules), func(r doc.EgressRule) bool {
		isSameModel := r.Provider == rule.Provider || withdrawsAll && r.Allow != doc.CloudNever
		return isSameModel && r.Type == rule.Type && r.Field == rule.Field && r.Source == rule.Source
	})
	if rule.Allow != "" {
		s.Policy.Rules = append(s.Policy.Rules, rule)
	}
	inUse := slices.DeleteFunc(slices.Clone(s.Providers), func(p doc.Provider) bool { return p.LAN || !IsInUse(*s, p) })
	if isForAllDocuments(rule) && rule.Provider == "" && rule.Allow != "" && len(s.Routes) == 0 && len(inUse) == 1 {
		for i, r := range s.Policy.Rules {
			if isForAllDocuments(r) && r.Provider == inUse[0].Name {
				s.Policy.Rules[i].Allow = rule.Allow
			}
		}
	}
}

// divideSharedRule replaces the rules for all documents with one for each external model, at the level that it has now.
func divideSharedRule(s *doc.LLMSettings) {
	var rules []doc.EgressRule
	for _, p := range s.Providers {
		if !p.LAN {
			rules = append(rules, doc.EgressRule{Provider: p.Name, Allow: s.Policy.For(p.Name).MaxDisclosure("", "")})
		}
	}
	s.Policy.Rules = append(rules, slices.DeleteFunc(slices.Clone(s.Policy.Rules), isForAllDocuments)...)
}

// RemoveLimit removes the spending limit with the period, type, source and model of limit.
func RemoveLimit(s *doc.LLMSettings, limit doc.SpendingLimit) {
	s.Caps = slices.DeleteFunc(slices.Clone(s.Caps), func(c doc.SpendingLimit) bool {
		c.Micros, c.IsDead = limit.Micros, limit.IsDead
		return c == limit
	})
}

// RemoveDeferral removes the deferral rule with the type, source, priority and model of rule.
func RemoveDeferral(s *doc.LLMSettings, rule doc.DeferralRule) {
	s.Wait = slices.DeleteFunc(slices.Clone(s.Wait), func(w doc.DeferralRule) bool {
		w.From, w.Due, w.IsDead = rule.From, rule.Due, rule.IsDead
		return w == rule
	})
}

// modelsWithRules returns the name of the model of each policy rule, spending limit and deferral rule that has one.
func modelsWithRules(s doc.LLMSettings) (names []string) {
	for _, r := range s.Policy.Rules {
		names = append(names, r.Provider)
	}
	for _, c := range s.Caps {
		names = append(names, c.Provider)
	}
	for _, w := range s.Wait {
		names = append(names, w.Provider)
	}
	return slices.DeleteFunc(names, func(name string) bool { return name == "" })
}

// IsReferenced reports whether a route, a rule or a spending limit names the model.
func IsReferenced(s doc.LLMSettings, model string) bool {
	_, isRouted := routeWith(s, model)
	return isRouted || slices.Contains(modelsWithRules(s), model)
}

// reconcileModels keeps the routes and rules of s consistent with its models, after a change from before. It refuses the
// removal of a model that a route names, because the documents of an emptied route would go to other models.
func reconcileModels(before doc.LLMSettings, s *doc.LLMSettings) error {
	for _, p := range before.Providers {
		if _, remains := s.Provider(p.Name); remains {
			continue
		}
		if route, isRouted := routeWith(*s, p.Name); isRouted {
			return doc.Errorf(doc.Invalid, "%s cannot be removed, because it is in %s: change that route first", p.Name, RouteName(route.Type))
		}
		if IsReferenced(before, p.Name) {
			forgetModel(s, p.Name)
		}
	}
	former, hadRoute := before.RouteFor("")
	_, hasRoute := s.RouteFor("")
	for i, p := range s.Providers {
		// A model that the route for all types left out must not take over when that route is removed.
		earlier, _ := before.Provider(p.Name)
		wasLeftOut := hadRoute && !hasRoute && earlier.On && !slices.Contains(former.Models, p.Name)
		s.Providers[i].Standby = (p.Standby || wasLeftOut) && p.On
	}
	for _, r := range s.Policy.Rules {
		if p, _ := s.Provider(r.Provider); p.LAN && !slices.Contains(before.Policy.Rules, r) {
			return doc.Errorf(doc.Invalid, "no policy applies to %s, because it is in your own network: to keep a type from it, set a route for that type", p.Name)
		}
	}
	return nil
}

// forgetModel deletes the rules and limits of a removed model, so that a later model of that name does not inherit its
// consent. A rollback or an approval must then not restore the model without its restrictions.
func forgetModel(s *doc.LLMSettings, model string) {
	s.Policy.Rules = slices.DeleteFunc(s.Policy.Rules, func(r doc.EgressRule) bool { return r.Provider == model })
	s.Caps = slices.DeleteFunc(s.Caps, func(c doc.SpendingLimit) bool { return c.Provider == model })
	s.Wait = slices.DeleteFunc(s.Wait, func(w doc.DeferralRule) bool { return w.Provider == model })
	isModel := func(p doc.Provider) bool { return p.Name == model }
	s.Before, s.Trying = slices.DeleteFunc(s.Before, isModel), slices.DeleteFunc(s.Trying, isModel)
}
