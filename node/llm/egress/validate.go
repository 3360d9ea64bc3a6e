package egress

import (
	"net/url"
	"regexp"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/outbound"
)

var providerNamePattern = regexp.MustCompile(`^[a-z0-9][a-z0-9._-]{0,62}$`)

// Validate returns an Invalid error that describes the first problem in the settings and how to fix it.
func Validate(s doc.LLMSettings) error {
	if err := validateProviders(s.Trying); err != nil {
		return err
	}
	if err := validateProviders(s.Providers); err != nil {
		return err
	}
	if err := validateRoutes(s); err != nil {
		return err
	}
	for _, name := range modelsWithRules(s) {
		if _, ok := s.Provider(name); !ok {
			return doc.Errorf(doc.Invalid, "there is no model called %s: see recto llm ls", name)
		}
	}
	for _, w := range s.Wait {
		for _, at := range []string{w.From, w.Due} {
			if _, err := time.Parse("15:04", at); err != nil {
				return doc.Errorf(doc.Invalid, "%q is not a time of day such as 20:00", at)
			}
		}
		if w.Priority != "" && !slices.Contains(doc.Priorities, w.Priority) {
			return doc.Errorf(doc.Invalid, "%q is not a valid priority: use hi, norm or batch", w.Priority)
		}
	}
	for _, r := range s.Policy.Rules {
		if !slices.Contains(doc.CloudForms, r.Allow) {
			return doc.Errorf(doc.Invalid, "a rule cannot allow %q: use never, redacted-excerpt, redacted-crops, redacted, unredacted or images", r.Allow)
		}
	}
	for _, c := range s.Caps {
		if c.Per != doc.CapDay && c.Per != doc.CapMonth {
			return doc.Errorf(doc.Invalid, "a spending limit must be per day or month, not per %q", c.Per)
		}
		if c.Micros < 0 {
			return doc.Errorf(doc.Invalid, "a spending limit cannot be negative")
		}
	}
	if s.Proxy != "" {
		if _, err := outbound.ParseProxy(s.Proxy); err != nil {
			return err
		}
	}
	if s.MaxPages < doc.AllPages {
		return doc.Errorf(doc.Invalid, "the page limit must be a positive number, or -1 for all pages")
	}
	if s.TeachPerVendor < 0 || s.KeepBodiesDays < 0 {
		return doc.Errorf(doc.Invalid, "teach_per_vendor and keep_bodies_days cannot be negative")
	}
	return nil
}

// validateProviders checks each provider's settings and that the names are unique.
func validateProviders(all []doc.Provider) error {
	seen := map[string]bool{}
	for _, p := range all {
		if seen[p.Name] {
			return doc.Errorf(doc.Invalid, "duplicate provider name %s: give each provider its own name", p.Name)
		}
		seen[p.Name] = true
		if err := validateProvider(p); err != nil {
			return err
		}
	}
	return nil
}

const maxTimeoutSeconds = 3600

var reasoningEfforts = []string{"", "none", "minimal", "low", "medium", "high", "xhigh", "max"}

func validateProvider(p doc.Provider) error {
	if !providerNamePattern.MatchString(p.Name) {
		return doc.Errorf(doc.Invalid, "%q is not a valid provider name: use lower-case letters, digits, dots and hyphens", p.Name)
	}
	if !slices.Contains([]doc.ProviderKind{doc.ProviderOpenAI, doc.ProviderAzure, doc.ProviderCompatible}, p.Kind) {
		return doc.Errorf(doc.Invalid, "%s: %q is not a valid provider kind: use openai, azure or compatible", p.Name, p.Kind)
	}
	if p.Model == "" {
		return doc.Errorf(doc.Invalid, "%s: the model name is missing", p.Name)
	}
	if !slices.Contains(reasoningEfforts, p.Abilities.Effort) {
		return doc.Errorf(doc.Invalid, "%s: %q is not a valid effort: use none, minimal, low, medium, high, xhigh or max", p.Name, p.Abilities.Effort)
	}
	if p.TimeoutSeconds < 0 || p.TimeoutSeconds > maxTimeoutSeconds {
		return doc.Errorf(doc.Invalid, "%s: the timeout must be between 1 second and 1 hour, or 0 for the default", p.Name)
	}
	if l := p.RateLimits; min(l.Concurrent, l.RequestsPerMinute, l.TokensPerMinute) < 0 {
		return doc.Errorf(doc.Invalid, "%s: a rate limit cannot be negative: enter a whole number, or 0 to let Recto adapt", p.Name)
	}
	u, err := url.Parse(p.URL)
	switch {
	case err != nil || u.Host == "" || (u.Scheme != "https" && u.Scheme != "http"):
		return doc.Errorf(doc.Invalid, "%s: %q is not a URL such as https://api.openai.com/v1", p.Name, outbound.MaskURL(p.URL))
	case u.User != nil || u.RawQuery != "" || u.Fragment != "":
		return doc.Errorf(doc.Invalid, "%s: the URL must contain only a host and a path; set an API key with recto llm models key %s", p.Name, p.Name)
	}
	if p.Prices != nil && (p.Prices.In < 0 || p.Prices.Out < 0 || p.Prices.Cached < 0 || p.Prices.Write < 0) {
		return doc.Errorf(doc.Invalid, "%s: a price cannot be negative", p.Name)
	}
	if p.Prices != nil && (p.Prices.Batch < 0 || p.Prices.Batch > 100) {
		return doc.Errorf(doc.Invalid, "%s: the batch price must be between 0 and 100 percent of the normal price", p.Name)
	}
	if r := p.Pictures; r != nil && (r.Base < 0 || r.Tile < 0 || r.Side < 0 || r.Fit < 0 || r.Short < 0) {
		return doc.Errorf(doc.Invalid, "%s: the image token rule cannot contain negative values", p.Name)
	}
	if p.Ends != "" {
		if _, err := time.Parse(time.DateOnly, p.Ends); err != nil {
			return doc.Errorf(doc.Invalid, "%s: %q is not a date such as 2027-01-14", p.Name, p.Ends)
		}
	}
	return nil
}
