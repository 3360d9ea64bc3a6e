package egress

import (
	"errors"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

func externalModel(name string) doc.Provider {
	return doc.Provider{Name: name, Kind: doc.ProviderCompatible, URL: "https://llm.example/v1", Model: name, On: true, Confirms: true}
}

// newSettingsGate returns a gate that can only edit its settings. They have the local model small, and the external models
// a and b, which may receive unredacted text.
func newSettingsGate(t *testing.T) *Gate {
	t.Helper()
	g := &Gate{settings: NewSettings(settingtest.New())}
	small := externalModel("small")
	small.LAN, small.Confirms = true, false
	mustEdit(t, g, func(s *doc.LLMSettings) {
		s.Providers, s.Policy.Rules = []doc.Provider{small, externalModel("a"), externalModel("b")}, []doc.EgressRule{{Allow: doc.CloudPage}}
	})
	return g
}

// edit changes the settings as a client does.
func edit(t *testing.T, g *Gate, change func(*doc.LLMSettings)) (doc.LLMSettings, error) {
	t.Helper()
	s, err := g.settings.Get()
	if err != nil {
		t.Fatal(err)
	}
	s = forClient(s)
	change(&s)
	return g.Set(t.Context(), s)
}

func mustEdit(t *testing.T, g *Gate, change func(*doc.LLMSettings)) doc.LLMSettings {
	t.Helper()
	s, err := edit(t, g, change)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestInvalidRoutesAndRulesAreRefused(t *testing.T) {
	t.Parallel()
	g := newSettingsGate(t)
	route := func(compare bool, models ...string) func(*doc.LLMSettings) {
		return func(s *doc.LLMSettings) { s.Routes = []doc.ModelRoute{{Models: models, Compare: compare}} }
	}
	mustEdit(t, g, route(false, "a", "b"))
	for want, change := range map[string]func(*doc.LLMSettings){
		"has no model":         route(false),
		"name a second model":  route(true, "a"),
		"no model called c":    route(false, "a", "c"),
		"names a twice":        route(false, "a", "b", "a"),
		"listed twice":         func(s *doc.LLMSettings) { s.Routes = append(s.Routes, s.Routes...) },
		"the same model":       func(s *doc.LLMSettings) { s.Providers[2].Model, s.Providers[2].URL = "a", "https://LLM.example/v1/" },
		"b cannot be removed":  func(s *doc.LLMSettings) { s.Providers = s.Providers[:2] },
		"no model called typo": func(s *doc.LLMSettings) { s.Caps[0].Provider = "typo" },
		"no policy applies":    func(s *doc.LLMSettings) { SetRule(s, doc.EgressRule{Provider: "small", Allow: doc.CloudNever}) },
	} {
		if _, err := edit(t, g, change); doc.CodeOf(err) != doc.Invalid || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want an error with %q", err, want)
		}
	}
	if err := g.RemoveRoute(t.Context(), "invoice"); doc.CodeOf(err) != doc.NotFound {
		t.Errorf("removing a route that is not set: %v", err)
	}
}

func TestRouteWarnings(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		models  string
		compare bool
		level   doc.DisclosureLevel // of a
		want    []string
	}{
		{"small a b", false, doc.CloudPage, nil},
		{"a small", true, doc.CloudPage, nil},
		{"a small", false, doc.CloudPage, []string{"small may not confirm values and follows a"}},
		{"small a", false, doc.CloudMasked, []string{"a receives only redacted text", "no model in the route for all types may confirm"}},
		{"a b", true, doc.CloudNever, []string{"a may receive nothing", "cannot compare"}},
		{"off", false, doc.CloudPage, []string{"off is disabled", "no usable model"}},
	} {
		s := mustEdit(t, newSettingsGate(t), func(s *doc.LLMSettings) {
			s.Providers = append(s.Providers, externalModel("off"))
			s.Providers[3].On, s.Routes = false, []doc.ModelRoute{{Models: strings.Fields(c.models), Compare: c.compare}}
			SetRule(s, doc.EgressRule{Provider: "a", Allow: c.level})
		})
		if got := RouteWarnings(s); !slices.EqualFunc(got, c.want, strings.Contains) {
			t.Errorf("%s with %s: got %q, want %q", c.models, c.level, got, c.want)
		}
	}
}

func TestRouteWarningsCoverEveryType(t *testing.T) {
	t.Parallel()
	all := doc.EgressRule{Allow: doc.CloudPage}
	for _, c := range []struct {
		rules []doc.EgressRule
		want  []string
	}{
		{[]doc.EgressRule{all, {Type: "invoice", Allow: doc.CloudMasked}}, []string{"a receives only redacted text of the documents of the type invoice"}},
		{[]doc.EgressRule{all, {Type: "identity", Allow: doc.CloudNever}}, []string{"a may receive nothing of the documents of the type identity"}},
		{[]doc.EgressRule{all, {Source: "mail", Allow: doc.CloudMasked}}, []string{"redacted text of the documents from the source mail"}},
		{[]doc.EgressRule{all, {Field: "iban", Allow: doc.CloudNever}}, []string{"redacted text of the documents with the field iban"}},
		{[]doc.EgressRule{{Type: "invoice", Allow: doc.CloudPage}}, []string{"nothing of the documents without a rule of their own"}},
		{[]doc.EgressRule{all, {Type: "receipt", Allow: doc.CloudNever}}, nil}, // its own route has no external model
		{[]doc.EgressRule{all, {Type: "invoice", Provider: "b", Allow: doc.CloudNever}}, nil},
	} {
		s := mustEdit(t, newSettingsGate(t), func(s *doc.LLMSettings) {
			s.Providers[slices.IndexFunc(s.Providers, func(p doc.Provider) bool { return p.LAN })].Confirms = true
			s.Routes = []doc.ModelRoute{{Models: []string{"small", "a"}}, {Type: "receipt", Models: []string{"small"}}}
			s.Policy.Rules = c.rules
		})
		if got := RouteWarnings(s); !slices.EqualFunc(got, c.want, strings.Contains) {
			t.Errorf("%+v: got %q, want %q", c.rules, got, c.want)
		}
	}
}

func TestDisclosureOf(t *testing.T) {
	t.Parallel()
	s := doc.LLMSettings{Routes: []doc.ModelRoute{{Type: "receipt"}}, Policy: doc.EgressPolicy{Rules: []doc.EgressRule{
		{Provider: "a", Allow: doc.CloudImage}, {Provider: "b", Allow: doc.CloudNever}, {Type: "identity", Allow: doc.CloudNever},
		{Type: "receipt", Allow: doc.CloudMasked}, {Source: "mail", Allow: doc.CloudMasked},
	}}}
	for typeName, want := range map[string]Disclosure{
		// The model accepts no images.
		"":        {doc.CloudPage, []doc.EgressRule{{Type: "identity", Allow: doc.CloudNever}, {Source: "mail", Allow: doc.CloudMasked}}},
		"receipt": {Level: doc.CloudMasked},
	} {
		if got := DisclosureOf(s, externalModel("a"), typeName); !reflect.DeepEqual(got, want) {
			t.Errorf("%q: got %+v, want %+v", typeName, got, want)
		}
	}
}

func addModelSettings(s *doc.LLMSettings) {
	s.Providers[1].Standby = true
	SetRule(s, doc.EgressRule{Provider: "b", Allow: doc.CloudImage})
	s.Caps = append(s.Caps, doc.SpendingLimit{Per: doc.CapMonth, Provider: "b", Micros: 5})
	s.Wait = []doc.DeferralRule{{Provider: "b", From: "20:00", Due: "07:00"}}
}

func TestChangeWithoutRoutesKeepsThem(t *testing.T) {
	t.Parallel()
	g := newSettingsGate(t)
	mustEdit(t, g, addModelSettings)
	want := mustEdit(t, g, func(s *doc.LLMSettings) { s.Routes = []doc.ModelRoute{{Models: []string{"small", "b"}}} })
	got := mustEdit(t, g, func(s *doc.LLMSettings) { s.Routes, s.MaxPages = nil, 7 })
	if want.MaxPages, want.Revision = 7, got.Revision; !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
	_, err := edit(t, g, func(s *doc.LLMSettings) { // as a client that knows no settings for single models
		s.Routes, s.Providers[1].Standby, s.Caps, s.Wait = nil, false, s.Caps[:1], nil
		s.Policy.Rules = []doc.EgressRule{{Allow: doc.CloudImage}}
	})
	if !errors.Is(err, errModelSettingsOmitted) {
		t.Errorf("widening a consent by omission: %v", err)
	}
	mustEdit(t, g, func(s *doc.LLMSettings) { s.Routes = []doc.ModelRoute{} })
	got = mustEdit(t, g, func(s *doc.LLMSettings) { s.Providers[1].Standby, s.Caps, s.Wait = false, s.Caps[:1], nil })
	if len(got.Routes) > 0 || got.Providers[1].Standby || len(got.Wait) > 0 {
		t.Errorf("the settings are %+v", got)
	}
}

func TestRemovedModelLeavesNoConsent(t *testing.T) {
	t.Parallel()
	g := newSettingsGate(t)
	mustEdit(t, g, func(s *doc.LLMSettings) { addModelSettings(s); s.Before = slices.Clone(s.Providers) })
	got := mustEdit(t, g, func(s *doc.LLMSettings) { s.Providers = s.Providers[:2] })
	if names := modelsWithRules(got); !slices.Equal(names, []string{"a"}) || len(got.Before) != 2 {
		t.Errorf("the settings are %+v", got)
	}
	if got = mustEdit(t, g, func(s *doc.LLMSettings) { SetRule(s, doc.EgressRule{}) }); len(got.Policy.Rules) > 0 {
		t.Errorf("after withdrawing the consent for all models, the rules are %+v", got.Policy.Rules)
	}
}

func TestRuleForAllModelsReachesTheOnlyModelInUse(t *testing.T) {
	s := doc.LLMSettings{Providers: []doc.Provider{{Name: "former", On: true, Standby: true}, {Name: "chosen", On: true}}}
	s.Policy.Rules = []doc.EgressRule{{Provider: "former", Allow: doc.CloudMasked}, {Provider: "chosen", Allow: doc.CloudMasked}}
	SetRule(&s, doc.EgressRule{Allow: doc.CloudImage})
	former, chosen := s.Policy.For("former").MaxDisclosure("", ""), s.Policy.For("chosen").MaxDisclosure("", "")
	if former != doc.CloudMasked || chosen != doc.CloudImage {
		t.Errorf("the former model may receive %s, and the chosen one %s", former, chosen)
	}
}

func TestRemovingTheRouteLeavesUnusedModelsOnStandby(t *testing.T) {
	t.Parallel()
	g := newSettingsGate(t)
	mustEdit(t, g, func(s *doc.LLMSettings) { s.Routes = []doc.ModelRoute{{Models: []string{"small", "a"}}} })
	if err := g.RemoveRoute(t.Context(), ""); err != nil {
		t.Fatal(err)
	}
	s, _ := g.settings.Get()
	for _, p := range s.Providers {
		if want := p.Name != "b"; !p.On || IsInUse(s, p) != want {
			t.Errorf("%+v: want it enabled, and in use: %v", p, want)
		}
	}
}
