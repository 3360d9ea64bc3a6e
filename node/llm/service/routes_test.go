package service

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

func TestSetupWithRoutes(t *testing.T) {
	t.Parallel()
	s, ctx := newSite(t, llmtest.Config{Key: "secret"}), t.Context()
	own := doc.SpendingLimit{Per: doc.CapMonth, Provider: "far", Micros: 7}
	s.change(func(c *doc.LLMSettings) { c.Caps = append(c.Caps, own) })
	if err := s.SetRoute(ctx, doc.ModelRoute{Models: []string{"far"}}); err != nil {
		t.Fatal(err)
	}
	result, err := s.Setup(ctx, s.setupFor(doc.SendText))
	want := []string{"gpt-6-luna is in no route", "has changed from 100.00 to 5.00"}
	if err != nil || len(result.Disabled) > 0 || !slices.EqualFunc(result.Warnings, want, strings.Contains) {
		t.Errorf("got %+v, %v", result, err)
	}
	if settings := s.currentSettings(); !slices.Contains(settings.Caps, own) || settings.Providers[0].Standby {
		t.Errorf("the settings are %+v", settings)
	}
}

func TestRouteOfAMissingTypeHasAWarning(t *testing.T) {
	t.Parallel()
	s := newSite(t, llmtest.Config{Key: "secret"})
	s.change(func(c *doc.LLMSettings) { c.Routes = []doc.ModelRoute{{Type: "gone", Models: []string{"far"}}} })
	s.selectors.Types = shippedTypes{}.List
	s.start("restarted")
	routes, err := s.Routes(t.Context())
	if err != nil || !strings.Contains(strings.Join(routes.Warnings, "\n"), "the type has been deleted") {
		t.Errorf("got %+v, %v", routes, err)
	}
}

// Without a route, a further setup switches the model.
func TestStandbyModelIsNotAsked(t *testing.T) {
	t.Parallel()
	s, ctx := newSite(t, llmtest.Config{Key: "secret"}), t.Context()
	if _, err := s.Setup(ctx, s.setupFor(doc.SendText)); err != nil {
		t.Fatal(err)
	}
	if routes, err := s.Routes(ctx); err != nil || !slices.Equal(routes.Default, []string{doc.DefaultLLM}) {
		t.Errorf("got %+v, %v", routes, err)
	}
	if _, err := s.ApproveModel(ctx, "far"); err != nil {
		t.Fatal(err)
	}
	if routes, err := s.Routes(ctx); err != nil || !slices.Equal(routes.Default, []string{doc.DefaultLLM, "far"}) {
		t.Errorf("after the approval: got %+v, %v", routes, err)
	}
}

func TestReplacementAndRollbackKeepRoutesAndRules(t *testing.T) {
	t.Parallel()
	models := append(llmtest.DefaultModels(), llmtest.Model{ID: "gpt-4o-2024-11-20", Plain: true})
	s, ctx := newSite(t, llmtest.Config{Key: "secret", Models: models}), t.Context()
	if _, err := s.ApproveModel(ctx, "far"); err != nil {
		t.Fatal(err)
	}
	setup := s.setupFor(doc.SendRedacted)
	setup.Model = "gpt-4o"
	if _, err := s.Setup(ctx, setup); err != nil {
		t.Fatal(err)
	}
	if err := s.SetRoute(ctx, doc.ModelRoute{Models: []string{"far", "gpt-4o"}}); err != nil {
		t.Fatal(err)
	}
	if _, err := s.RollBack(ctx); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("a rollback to before a model of the route: %v", err)
	}
	before := s.currentSettings()
	if out, err := s.ReplaceModel(ctx, "gpt-4o", doc.LLMReplacement{}); err != nil || out.Provider.Name != "gpt-4o" || out.Provider.Model != doc.DefaultLLM {
		t.Fatalf("got %+v, %v", out, err)
	}
	after, err := s.RollBack(ctx)
	if after.Before, after.Revision = before.Before, before.Revision; err != nil || !reflect.DeepEqual(after, before) {
		t.Errorf("got %+v, %v; want %+v", after, err, before)
	}
}
