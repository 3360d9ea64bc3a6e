package egress

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/selector"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// This file checks that the types, fields and sources in the settings exist. A new rule that names anything else is
// refused. A stored rule becomes dead: it restricts all documents and permits nothing, until it is removed.

// The subcommands of "recto llm" that edit each kind of rule.
const (
	commandPolicy = "policy"
	commandLimits = "limits"
	commandDefer  = "requests defer"
	commandRoute  = "route"
)

// RuleSelector is what a policy rule, a spending limit, a deferral rule or a route applies to.
type RuleSelector struct {
	command, model, period string
	Type, Field, Source    string
}

// String returns the rule as "recto llm" names it, such as "policy all@bucket:scans".
func (r RuleSelector) String() string {
	text := cmp.Or(r.Type, "all")
	if r.period != "" {
		text = r.period + withPrefix(".", r.Type)
	}
	return r.command + withPrefix(" --model ", r.model) + " " + text + withPrefix(".", r.Field) + withPrefix("@", r.Source)
}

// IsRoute reports whether r belongs to a route, which restricts nothing if its type does not exist.
func (r RuleSelector) IsRoute() bool { return r.command == commandRoute }

func withPrefix(prefix, text string) string {
	if text == "" {
		return ""
	}
	return prefix + text
}

// check returns Invalid if r names something that known lacks.
func (r RuleSelector) check(ctx context.Context, known selector.Catalogue) error {
	if r.command == commandPolicy && r.Type == jsonschema.AdHocName { // the schema of a request, which has any fields
		r.Type, r.Field = "", ""
	}
	return cmp.Or(known.CheckField(ctx, r.Type, r.Field), known.CheckRuleSource(r.Source))
}

// visitSelectors calls visit for each rule and route of s, with the rule's member IsDead.
func visitSelectors(s doc.LLMSettings, visit func(r RuleSelector, isDead *bool)) {
	for i, r := range s.Policy.Rules {
		visit(RuleSelector{commandPolicy, r.Provider, "", r.Type, r.Field, r.Source}, &s.Policy.Rules[i].IsDead)
	}
	for i, c := range s.Caps {
		visit(RuleSelector{commandLimits, c.Provider, c.Per, c.Type, "", c.Source}, &s.Caps[i].IsDead)
	}
	for i, w := range s.Wait {
		visit(RuleSelector{commandDefer, w.Provider, "", w.Type, "", w.Source}, &s.Wait[i].IsDead)
	}
	for _, route := range s.Routes {
		visit(RuleSelector{command: commandRoute, Type: route.Type}, new(bool))
	}
}

// Selectors returns what each rule and route of s applies to.
func Selectors(s doc.LLMSettings) (all []RuleSelector) {
	visitSelectors(s, func(r RuleSelector, _ *bool) { all = append(all, r) })
	return all
}

// markDeadRules sets IsDead in the rules of settings.
func (s Settings) markDeadRules(settings doc.LLMSettings) {
	visitSelectors(settings, func(r RuleSelector, isDead *bool) {
		*isDead = selector.IsMissing(r.check(context.Background(), s.known))
	})
}

// DeadRules returns the rules and routes of settings that name something that does not exist.
func (s Settings) DeadRules(ctx context.Context, settings doc.LLMSettings) []RuleSelector {
	return slices.DeleteFunc(Selectors(settings), func(r RuleSelector) bool { return !selector.IsMissing(r.check(ctx, s.known)) })
}

// deadRuleWarnings returns a warning for each dead rule of settings.
func (s Settings) deadRuleWarnings(settings doc.LLMSettings) (warnings []string) {
	visitSelectors(settings, func(r RuleSelector, isDead *bool) {
		if *isDead {
			const format = "the rule %q names something that does not exist, so it restricts all documents and permits nothing: replace or remove it"
			warnings = append(warnings, fmt.Sprintf(format, r))
		}
	})
	return warnings
}

// checkNewSelectors checks the rules and routes of settings that are not among stored.
func (s Settings) checkNewSelectors(ctx context.Context, stored []RuleSelector, settings doc.LLMSettings) error {
	for _, r := range Selectors(settings) {
		if slices.Contains(stored, r) {
			continue
		}
		if err := r.check(ctx, s.known); err != nil {
			return err
		}
	}
	return nil
}
