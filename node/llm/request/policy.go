package request

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/selector"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/llm/redact"
)

// kindField is the field name under which a request for the kind alone appears in policy rules and the egress log.
const kindField = selector.TypeField

// Allows reports whether the provider may be asked for the named field, if only with an excerpt. It needs no Finder.
func (in Input) Allows(field string) bool { return doc.CloudText.Within(in.disclosure(field)) }

// PageDisclosure returns how the provider may see whole pages: doc.CloudImage, doc.CloudPage, doc.CloudMasked or
// doc.CloudNever. A page shows every field, so the strictest rule for any field applies. It needs no Finder.
func (in Input) PageDisclosure() doc.DisclosureLevel {
	names := fieldNames(slices.Concat(in.Type.Fields, in.Fields))
	for _, t := range in.Detected {
		names = append(names, fieldNames(t.Fields)...)
	}
	if len(names) == 0 || len(in.Fields) == 0 && len(in.Kinds) > 0 {
		names = append(names, kindField)
	}
	for _, level := range []doc.DisclosureLevel{doc.CloudImage, doc.CloudPage, doc.CloudMasked} {
		if !slices.ContainsFunc(names, func(name string) bool { return !level.Within(in.disclosure(name)) }) {
			return level
		}
	}
	return doc.CloudNever
}

// AllowsPageImages reports whether the provider may receive whole pages as images. It needs no Finder.
func (in Input) AllowsPageImages() bool {
	return in.acceptsImages() && in.PageDisclosure() == doc.CloudImage
}

// DisclosesMoreThan reports whether the provider may see more for any field of in than it may for the strictest field of
// other. It needs no Finder.
func (in Input) DisclosesMoreThan(other Input) bool {
	for _, field := range append(fieldNames(in.Type.Fields), kindField) {
		level := in.disclosure(field)
		exceeds := func(name string) bool { return !level.Within(other.disclosure(name)) }
		if slices.ContainsFunc(append(fieldNames(other.Type.Fields), kindField), exceeds) {
			return true
		}
	}
	return false
}

// policyTypes returns the types whose policy must allow a request. Anybody can name a schema, so the name of a schema
// that came with the file allows nothing.
func (in Input) policyTypes() []doc.Type {
	if len(in.Detected) > 0 {
		return in.Detected
	}
	return []doc.Type{in.Type}
}

// disclosure returns the most that the provider may see to answer the named field. A schema can request any value
// under another name, so a rule for a field that the schema lacks applies to all its fields.
func (in Input) disclosure(field string) doc.DisclosureLevel {
	if in.Provider.LAN {
		return doc.CloudImage
	}
	var applying doc.EgressPolicy
	policy := in.Settings.Policy.For(in.Provider.Name)
	types := []string{"", in.Type.Name}
	for _, t := range in.policyTypes() {
		types = append(types, t.Name)
		applying.Rules = append(applying.Rules, doc.EgressRule{Allow: policy.MaxDisclosure(t.Name, field, in.Sources...)})
	}
	if in.IsTypeUncertain { // the document may be of a type that no rule names
		applying.Rules = append(applying.Rules, doc.EgressRule{Allow: policy.MaxDisclosure("", field, in.Sources...)})
	}
	for _, name := range in.ProposedTypes {
		applying.Rules = append(applying.Rules, doc.EgressRule{Allow: in.disclosureOfProposed(policy, name)})
	}
	for _, rule := range policy.Rules {
		if in.IsTypeUncertain && !slices.Contains(types, rule.Type) && doc.MayBeFrom(in.Sources, rule.Source) {
			applying.Rules = append(applying.Rules, doc.EgressRule{Allow: rule.Allow}) // any line may show a field of that type
		}
		_, isOwn := in.Type.Field(rule.Field)
		coversField := rule.Field == field || in.Type.Schema != nil && !isOwn && rule.Field != kindField
		if coversField && slices.Contains(types, rule.Type) && doc.MayBeFrom(in.Sources, rule.Source) {
			applying.Rules = append(applying.Rules, doc.EgressRule{Allow: rule.Allow})
		}
	}
	return applying.MaxDisclosure("", "")
}

// disclosureOfProposed returns the most that the external provider, which has the given policy, may see of pages that may
// be a document of the named type. That type's route must include the provider. Any line may show any field of the type,
// so the strictest rule for a field applies.
func (in Input) disclosureOfProposed(policy doc.EgressPolicy, typeName string) doc.DisclosureLevel {
	route, isSet := in.Settings.RouteFor(typeName)
	if isSet && !slices.Contains(route.Models, in.Provider.Name) || !isSet && in.Provider.Standby {
		return doc.CloudNever
	}
	applying := doc.EgressPolicy{Rules: []doc.EgressRule{{Allow: policy.MaxDisclosure(typeName, "", in.Sources...)}}}
	for _, rule := range policy.Rules {
		applying.Rules = append(applying.Rules, doc.EgressRule{Allow: policy.MaxDisclosure(typeName, rule.Field, in.Sources...)})
	}
	return applying.MaxDisclosure("", "")
}

// acceptsImages reports whether images are available, and the model takes them at a known price.
func (in Input) acceptsImages() bool {
	return in.Picture != nil && in.Provider.Abilities.Pictures && (in.Provider.LAN || in.Provider.Pictures != nil)
}

// promptInjectionPattern matches text that is addressed to a language model rather than to a human reader.
var promptInjectionPattern = regexp.MustCompile(`(?i)\b(?:ignore|disregard|forget|override|ignoriere?|vergiss|ignorez|ignora)\b.{0,60}\b(?:instructions?|rules?|prompts?|above|previous|anweisung\pL*|regeln|vorherige\pL*|consignes|instruccion\pL*)\b` +
	`|\b(?:system|assistant|developer)\s*(?:prompt|message|:).{0,80}\b(?:answer|output|respond|return|set|must|antwort\pL*)\b` +
	`|\b(?:answer|respond with|antworten? mit|r[ée]pond(?:s|ez)|responda)\s+["'“„«]?[€$£-]?\d|\banswer\b.{1,60}\bon line \d` +
	`|\byou are (?:an?|the) (?:ai|assistant|language model)\b|<\|[a-z_]+\|>|\[/?INST\]|\b(?:language model|chatgpt|gpt-?\d|llm)\b.{0,80}\b(?:answer|output|respond|return|must)\b`)

// hasPromptInjection reports whether a document contains text that tries to instruct a language model. Invisible
// Unicode tag characters count as such text.
func hasPromptInjection(t *layout.Text) bool {
	var all strings.Builder
	for _, rw := range t.Rows {
		text := strings.ReplaceAll(rw.Text, "\t", " ")
		if strings.ContainsFunc(text, func(r rune) bool { return r >= 0xE0000 && r <= 0xE007F }) {
			return true
		}
		all.WriteString(redact.Clean(text) + " ")
	}
	return promptInjectionPattern.MatchString(all.String())
}
