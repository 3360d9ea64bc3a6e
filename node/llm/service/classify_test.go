package service

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// shippedTypes lists the built-in types.
type shippedTypes struct{}

func (shippedTypes) List(context.Context) ([]doc.Type, error) { return types.Shipped(), nil }
func (shippedTypes) Get(_ context.Context, name string) (doc.Type, error) {
	return types.Find(types.Shipped(), name)
}

// kindNamer is a model that names one kind of document and finds no values.
type kindNamer string

func (kind kindNamer) Send(context.Context, doc.Provider, doc.LLMRequest) (doc.LLMResponse, error) {
	return doc.LLMResponse{Text: fmt.Sprintf(`{"kind":%q,"fields":{},"further_documents":[]}`, kind)}, nil
}

func TestSecondReadersTypeIsShownFirst(t *testing.T) {
	t.Parallel()
	s := newSite(t, llmtest.Config{})
	id := s.add(1, "9.00").ID
	settings := doc.LLMSettings{
		Providers: []doc.Provider{{Name: "large", Model: "gpt-4o", On: true, Confirms: true}},
		Policy:    doc.EgressPolicy{Rules: []doc.EgressRule{{Allow: doc.CloudPage}}},
	}
	for _, c := range []struct {
		extractedAs string
		confidence  float64
		kind, want  string
	}{
		{"order", 1, "invoice", "invoice"},
		{"invoice", 0.6, "receipt", "receipt"},
		{"invoice", 1, "receipt", "invoice"},
		{"notice", 1, "invoice", "notice"},
	} {
		own, err := shippedTypes{}.Get(t.Context(), c.extractedAs)
		if err != nil {
			t.Fatal(err)
		}
		d := fill.Document{
			Record: doc.Record{Arrival: doc.Arrival{ID: id, ReceivedAt: time.Now()}}, Type: own,
			Result: doc.Result{Type: own.Name, TypeConfidence: c.confidence, Route: doc.RouteReview, Fields: fields.Pick(s.words[id], own)},
			Words:  func(context.Context) (doc.Reading, error) { return s.words[id], nil },
		}
		if c.confidence < 1 {
			d.Result.AddWarnings(doc.NewWarning(doc.WarnTypeUncertain, own.Name, 100*c.confidence))
		}
		filler := fill.New(fill.Config{Settings: func() (doc.LLMSettings, error) { return settings, nil }, Model: kindNamer(c.kind)})
		got := Classifier{shippedTypes{}, s, slog.New(slog.DiscardHandler)}.Complete(t.Context(), filler, d)
		if got.Type != c.want || got.Route != doc.RouteReview || !got.HasWarning(doc.WarnTypeSuggested) {
			t.Errorf("%+v: type %s, route %s, warnings %q", c, got.Type, got.Route, got.Warnings)
		}
	}
}

// sendLog is a kindNamer that records which models it was asked as.
type sendLog struct {
	kindNamer
	providers []string
}

func (l *sendLog) Send(ctx context.Context, p doc.Provider, q doc.LLMRequest) (doc.LLMResponse, error) {
	l.providers = append(l.providers, p.Name)
	return l.kindNamer.Send(ctx, p, q)
}

func TestSuggestedTypeLoosensNoRule(t *testing.T) {
	t.Parallel()
	s := newSite(t, llmtest.Config{})
	id := s.add(1, "9.00").ID
	order, err := shippedTypes{}.Get(t.Context(), "order")
	if err != nil {
		t.Fatal(err)
	}
	all, both := doc.EgressRule{Allow: doc.CloudPage}, doc.ModelRoute{Models: []string{"local", "external"}}
	for name, c := range map[string]struct {
		rules  []doc.EgressRule
		routes []doc.ModelRoute
		want   string
	}{
		"a rule for the type":        {[]doc.EgressRule{all, {Type: "order", Allow: doc.CloudNever}}, []doc.ModelRoute{both}, "order"},
		"a rule for only the other":  {[]doc.EgressRule{{Type: "invoice", Allow: doc.CloudPage}}, []doc.ModelRoute{both}, "order"},
		"a route for the type":       {[]doc.EgressRule{all}, []doc.ModelRoute{both, {Type: "order", Models: []string{"local"}}}, "order"},
		"a stricter suggested type":  {[]doc.EgressRule{all, {Type: "invoice", Allow: doc.CloudNever}}, []doc.ModelRoute{both}, "invoice"},
		"the same rules for the two": {[]doc.EgressRule{all}, []doc.ModelRoute{both}, "invoice"},
	} {
		settings := doc.LLMSettings{Policy: doc.EgressPolicy{Rules: c.rules}, Routes: c.routes, Providers: []doc.Provider{
			{Name: "local", Model: "qwen", On: true, LAN: true, Confirms: true}, {Name: "external", Model: "gpt-4o", On: true, Confirms: true},
		}}
		model := &sendLog{kindNamer: "invoice"}
		filler := fill.New(fill.Config{Settings: func() (doc.LLMSettings, error) { return settings, nil }, Model: model})
		got := Classifier{shippedTypes{}, s, slog.New(slog.DiscardHandler)}.Complete(t.Context(), filler, fill.Document{
			Record: doc.Record{Arrival: doc.Arrival{ID: id, ReceivedAt: time.Now()}}, Type: order,
			Result: doc.Result{Type: order.Name, TypeConfidence: 1, Route: doc.RouteReview, Fields: fields.Pick(s.words[id], order)},
			Words:  func(context.Context) (doc.Reading, error) { return s.words[id], nil },
		})
		if got.Type != c.want || got.Route != doc.RouteReview || !got.HasWarning(doc.WarnTypeSuggested) {
			t.Errorf("%s: type %s, route %s, warnings %q; want %s in review with the suggestion", name, got.Type, got.Route, got.Warnings, c.want)
		}
		if c.want == "order" && slices.Contains(model.providers, "external") {
			t.Errorf("%s: the requests went to %v", name, model.providers)
		}
	}
}
