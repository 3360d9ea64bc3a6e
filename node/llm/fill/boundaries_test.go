package fill_test

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/fill"
)

// withBoundary returns an invoice of two pages, whose second page may be a contract.
func withBoundary(t *testing.T) fill.Document {
	d := extracted(t, doc.FromText, nil, firstInvoice, []string{"Each party keeps this agreement secret"})
	d.Result.Split = &doc.Split{Proposed: []doc.Boundary{{Page: 2, Type: "contract"}}}
	d.Result.AddWarnings(doc.NewWarning(doc.WarnPossibleSplit, 2, 50.0))
	return d
}

func TestBoundaries_SettingsOfTheProposedTypeApply(t *testing.T) {
	t.Parallel()
	forAll := doc.EgressRule{Allow: doc.CloudPage}
	for name, c := range map[string]struct {
		rules  []doc.EgressRule
		routes []doc.ModelRoute
		isSent bool
	}{
		"a rule for all types":    {rules: []doc.EgressRule{forAll}, isSent: true},
		"no rule for contracts":   {rules: []doc.EgressRule{{Type: "invoice", Allow: doc.CloudPage}}},
		"a field of contracts":    {rules: []doc.EgressRule{forAll, {Type: "contract", Field: "parties", Allow: doc.CloudNever}}},
		"another channel":         {rules: []doc.EgressRule{forAll, {Type: "contract", Source: "folder", Allow: doc.CloudNever}}, isSent: true},
		"another model's route":   {rules: []doc.EgressRule{forAll}, routes: []doc.ModelRoute{{Type: "contract", Models: []string{"local"}}}},
		"a route with this model": {rules: []doc.EgressRule{forAll}, routes: []doc.ModelRoute{{Type: "contract", Models: []string{"large"}}}, isSent: true},
	} {
		model := answering(nil)
		settings := doc.LLMSettings{Providers: []doc.Provider{reader}, Policy: doc.EgressPolicy{Rules: c.rules}, Routes: c.routes, MaxPages: doc.AllPages}
		got := fill.New(fill.Config{Settings: func() (doc.LLMSettings, error) { return settings, nil }, Model: model}).Complete(t.Context(), withBoundary(t))
		if len(model.requests) > 0 != c.isSent || got.Split.Proposed[0].Keep != c.isSent || !got.HasHold(doc.HoldPossibleSplit) {
			t.Errorf("%s: %d requests, boundaries %+v, holds %+v", name, len(model.requests), got.Split.Proposed, got.Holds)
		}
	}
}

func TestBoundaries_AModelsBoundaryGetsItsType(t *testing.T) {
	t.Parallel()
	for want, second := range map[string][]string{"invoice": firstInvoice, "generic": {"Thank you for the flowers"}} {
		got := readWith(t, answering(map[string]string{"starts": "2"}), doc.CloudPage, extracted(t, doc.FromText, nil, firstInvoice, second))
		if open := got.OpenBoundaries(); len(open) != 1 || open[0].Type != want || open[0].Keep {
			t.Errorf("boundaries %+v, want one of the type %s", open, want)
		}
	}
}

func TestBoundaries_AnUnreadPagePresetsNothing(t *testing.T) {
	t.Parallel()
	d, model := withBoundary(t), answering(nil)
	settings := doc.LLMSettings{Providers: []doc.Provider{reader}, Policy: pagePolicy, MaxPages: 1}
	got := fill.New(fill.Config{Settings: func() (doc.LLMSettings, error) { return settings, nil }, Model: model}).Complete(t.Context(), d)
	if len(model.requests) != 1 || got.Split.Proposed[0].Keep {
		t.Errorf("%d requests, boundaries %+v", len(model.requests), got.Split.Proposed)
	}
}
