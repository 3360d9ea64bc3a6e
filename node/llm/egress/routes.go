package egress

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// SetRoute stores route in place of any other route for the same type.
func (g *Gate) SetRoute(ctx context.Context, route doc.ModelRoute) error {
	_, err := g.settings.Change(ctx, 0, func(s *doc.LLMSettings) error {
		s.Routes = append(slices.DeleteFunc(s.Routes, func(r doc.ModelRoute) bool { return r.Type == route.Type }), route)
		slices.SortFunc(s.Routes, func(a, b doc.ModelRoute) int { return strings.Compare(a.Type, b.Type) })
		return nil
	})
	return err
}

// RemoveRoute removes the route of the named type, or the route for all types if typeName is empty.
func (g *Gate) RemoveRoute(ctx context.Context, typeName string) error {
	_, err := g.settings.Change(ctx, 0, func(s *doc.LLMSettings) error {
		i := slices.IndexFunc(s.Routes, func(r doc.ModelRoute) bool { return r.Type == typeName })
		if i < 0 {
			return doc.Errorf(doc.NotFound, "%s is not set: see recto llm route", RouteName(typeName))
		}
		s.Routes = slices.Delete(s.Routes, i, i+1)
		return nil
	})
	return err
}

// RouteName returns how messages refer to the route of the named type.
func RouteName(typeName string) string {
	if typeName == "" {
		return "the route for all types"
	}
	return fmt.Sprintf("the route for the type %s", typeName)
}

// validateRoutes returns an Invalid error that describes the first problem in the routes of s.
func validateRoutes(s doc.LLMSettings) error {
	for i, route := range s.Routes {
		if slices.ContainsFunc(s.Routes[:i], func(r doc.ModelRoute) bool { return r.Type == route.Type }) {
			return doc.Errorf(doc.Invalid, "%s is listed twice: remove one entry", RouteName(route.Type))
		}
		if err := validateRoute(s, route); err != nil {
			return err
		}
	}
	return nil
}

func validateRoute(s doc.LLMSettings, route doc.ModelRoute) error {
	name := RouteName(route.Type)
	if len(route.Models) == 0 {
		return doc.Errorf(doc.Invalid, "%s has no model: name at least one", name)
	}
	if route.Compare && len(route.Models) < 2 {
		return doc.Errorf(doc.Invalid, "%s cannot compare the answers of one model: name a second model", name)
	}
	var earlier []doc.Provider
	for _, model := range route.Models {
		p, ok := s.Provider(model)
		if !ok {
			return doc.Errorf(doc.Invalid, "there is no model called %s: see recto llm ls", model)
		}
		for _, o := range earlier {
			if o.Name == p.Name {
				return doc.Errorf(doc.Invalid, "%s names %s twice: name each model once", name, p.Name)
			}
			if o.Model == p.Model && strings.EqualFold(strings.TrimRight(o.URL, "/"), strings.TrimRight(p.URL, "/")) {
				return doc.Errorf(doc.Invalid, "%s and %s would be the same model at the same address: keep only one of them in %s", o.Name, p.Name, name)
			}
		}
		earlier = append(earlier, p)
	}
	return nil
}

// routeWith returns the first route of s that names the model.
func routeWith(s doc.LLMSettings, model string) (doc.ModelRoute, bool) {
	i := slices.IndexFunc(s.Routes, func(r doc.ModelRoute) bool { return slices.Contains(r.Models, model) })
	if i < 0 {
		return doc.ModelRoute{}, false
	}
	return s.Routes[i], true
}

// IsInUse reports whether the model of p is asked about documents: it is enabled, and either a route names it, or it
// serves the types without a route.
func IsInUse(s doc.LLMSettings, p doc.Provider) bool {
	_, isRouted := routeWith(s, p.Name)
	_, allHaveRoutes := s.RouteFor("")
	return p.On && (isRouted || !p.Standby && !allHaveRoutes)
}

// Disclosure describes what an external model receives of the documents of one route.
type Disclosure struct {
	Level doc.DisclosureLevel
	// Exceptions are the types, fields and sources to which another level applies.
	Exceptions []doc.EgressRule
}

// DisclosureOf returns what the policy lets the external model of p receive of the named type. An empty typeName stands
// for the types without a route of their own.
func DisclosureOf(s doc.LLMSettings, p doc.Provider, typeName string) Disclosure {
	policy := s.Policy.For(p.Name)
	levelOf := func(docType, field, source string) doc.DisclosureLevel {
		level := policy.MaxDisclosure(docType, field, doc.DocumentSource{source})
		if level == doc.CloudImage && (!p.Abilities.Pictures || p.Pictures == nil) {
			return doc.CloudPage
		}
		return level
	}
	out := Disclosure{Level: levelOf(typeName, "", "")}
	for _, r := range policy.Rules {
		if route, _ := s.RouteFor(r.Type); r.Type == "" {
			r.Type = typeName
		} else if route.Type != typeName {
			continue
		}
		if r.Allow = levelOf(r.Type, r.Field, r.Source); r.Allow != out.Level && !slices.Contains(out.Exceptions, r) {
			out.Exceptions = append(out.Exceptions, r)
		}
	}
	return out
}

// allows reports whether d allows the given level for any document.
func (d Disclosure) allows(level doc.DisclosureLevel) bool {
	return level.Within(d.Level) || slices.ContainsFunc(d.Exceptions, func(r doc.EgressRule) bool { return level.Within(r.Allow) })
}

// exceptionWarnings returns a warning for each group of a route's documents for which the named model, which receives d,
// does less than for the others. mayConfirm reports that it confirms the values of some documents.
func exceptionWarnings(d Disclosure, model, routeName string, mayConfirm bool) (warnings []string) {
	check := func(documents string, level doc.DisclosureLevel) {
		warning := ""
		if level == doc.CloudNever {
			warning = fmt.Sprintf("%s may receive nothing of %s, so %s skips it for them: see recto llm policy", model, documents, routeName)
		} else if mayConfirm && !doc.CloudPage.Within(level) {
			warning = fmt.Sprintf("%s receives only redacted text of %s, so in %s it neither confirms their values nor checks another model's: see recto llm policy",
				model, documents, routeName)
		}
		if warning != "" && !slices.Contains(warnings, warning) {
			warnings = append(warnings, warning)
		}
	}
	check("the documents without a rule of their own", d.Level)
	for _, r := range d.Exceptions {
		if r.Field != "" && r.Allow == doc.CloudNever { // the other fields are still sent, in redacted excerpts
			r.Allow = doc.CloudText
		}
		if r.Field == "" || !doc.CloudPage.Within(r.Allow) && doc.CloudPage.Within(d.Level) {
			check(describeDocuments(r), r.Allow)
		}
	}
	return warnings
}

// describeDocuments returns how messages refer to the documents that a rule applies to.
func describeDocuments(r doc.EgressRule) string {
	switch {
	case r.Type != "" && r.Source != "":
		return fmt.Sprintf("the documents of the type %s from the source %s", r.Type, r.Source)
	case r.Type != "":
		return fmt.Sprintf("the documents of the type %s", r.Type)
	case r.Source != "":
		return fmt.Sprintf("the documents from the source %s", r.Source)
	}
	return fmt.Sprintf("the documents with the field %s", r.Field)
}

// RouteWarnings returns the reasons why the routes of s do less than an administrator may expect.
func RouteWarnings(s doc.LLMSettings) (warnings []string) {
	for _, route := range s.Routes {
		name, confirming, usable := RouteName(route.Type), "", 0
		warn := func(format string, args ...any) { warnings = append(warnings, fmt.Sprintf(format, args...)) }
		for _, model := range route.Models {
			p, _ := s.Provider(model)
			receives := DisclosureOf(s, p, route.Type)
			if !p.On {
				warn("%s is disabled, so %s skips it: enable it with recto llm models on %s", model, name, model)
				continue
			}
			if !p.LAN && !receives.allows(doc.CloudText) {
				warn("%s may receive nothing, so %s skips it: add a rule with recto llm policy --model %s", model, name, model)
				continue
			}
			usable++
			isRedacted := !p.LAN && !receives.allows(doc.CloudPage)
			if !p.LAN {
				warnings = append(warnings, exceptionWarnings(receives, model, name, p.Confirms && !isRedacted)...)
			}
			if isRedacted {
				warn("%s receives only redacted text in %s, so it cannot confirm values: see recto llm policy", model, name)
			}
			switch mayConfirm := p.Confirms && !isRedacted; {
			case mayConfirm && confirming == "":
				confirming = model
			case !mayConfirm && confirming != "" && (!route.Compare || usable > 2):
				warn("%s may not confirm values and follows %s in %s, so it is never asked after that model has answered: put it first", model, confirming, name)
			}
		}
		switch {
		case usable == 0:
			warn("%s has no usable model, so no model reads its documents", name)
		case confirming == "":
			warn("no model in %s may confirm values, so its answers are only suggestions: add a large model, or see recto llm models confirms", name)
		}
		if route.Compare && usable == 1 {
			warn("%s has only one usable model, so it cannot compare answers and its documents go to review", name)
		}
	}
	return warnings
}
