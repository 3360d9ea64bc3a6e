package main

import (
	"bytes"
	"context"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/kind"
	"github.com/recto-edge/recto/node/extract/trust"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/llm/llmtest"
	"github.com/recto-edge/recto/node/llm/provider"
	"github.com/recto-edge/recto/node/reader"
)

const minTypeConfidence = kind.Sure

func bytesOf(b []byte) io.Reader { return bytes.NewReader(b) }

// builtinType returns the built-in document type with the given name and reports whether it exists.
func builtinType(name string) (doc.Type, bool) {
	all := types.Shipped()
	i := slices.IndexFunc(all, func(t doc.Type) bool { return t.Name == name })
	if i < 0 {
		return doc.Type{}, false
	}
	return all[i], true
}

// simulation simulates an installation that uses a fake external LLM and has reviewed all documents except those
// of one vendor.
type simulation struct {
	standin *llmtest.Server
	server  *httptest.Server
	asker   *fill.Filler

	mu               sync.Mutex
	responses        map[string][]byte
	samples          map[string][]trust.Sample      // by type
	said             map[string][]doc.FieldFeedback // by type and field
	askedInFirstPass map[string]bool                // by document ID
	excludedVendor   string                         // its reviews are currently ignored
	teach            int                            // documents per vendor that are reviewed first
	seen             map[string]int                 // documents reviewed, by vendor
	vendor           string                         // vendor of the current document
	lan              bool                           // the LLM is on premises and receives whole lines
	countOwnVendor   bool                           // reviews of the same vendor count, as in production
}

// newSimulation starts a fake LLM provider with cfg and returns a simulation that uses it. The caller must close
// its server.
func newSimulation(cfg llmtest.Config) *simulation {
	s := &simulation{standin: llmtest.New(cfg), responses: map[string][]byte{}, samples: map[string][]trust.Sample{}, said: map[string][]doc.FieldFeedback{}, askedInFirstPass: map[string]bool{}, seen: map[string]int{}}
	s.server = httptest.NewServer(s.standin)
	quiet := slog.New(slog.DiscardHandler)
	settings := doc.LLMSettings{
		Providers: []doc.Provider{{Name: "standin", URL: s.server.URL + "/v1", Model: "gpt-6-luna", On: true, Abilities: doc.ModelCapabilities{Schema: true, Reasoning: true}}},
		Policy:    doc.EgressPolicy{Rules: []doc.EgressRule{{Allow: doc.CloudText}}},
	}
	s.asker = fill.New(fill.Config{Settings: func() (doc.LLMSettings, error) {
		settings.TeachPerVendor, settings.Providers[0].LAN = s.teach, s.lan
		return settings, nil
	}, Model: provider.New(s, nil, quiet), Answers: s, Reviews: s, Audit: -1, Logger: quiet})
	return s
}

// Send forwards an LLM request to the fake provider, with a header that identifies the request's document. It
// implements provider.Gate.
func (s *simulation) Send(ctx context.Context, x doc.EgressRequest, r *http.Request) (*http.Response, func(doc.EgressOutcome) (doc.Cost, error), error) {
	r.Header.Set(llmtest.DocumentHeader, string(x.Document))
	resp, err := s.server.Client().Transport.RoundTrip(r.WithContext(ctx))
	return resp, func(o doc.EgressOutcome) (doc.Cost, error) { return o.Cost, nil }, err
}

// Get returns the cached LLM response for key, or NotFound. It implements fill.ResponseCache.
func (s *simulation) Get(_ context.Context, key string) ([]byte, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if b, ok := s.responses[key]; ok {
		return b, nil
	}
	return nil, doc.Errorf(doc.NotFound, "no cached response")
}

// Put caches an LLM response in memory under key. It implements fill.ResponseCache.
func (s *simulation) Put(_ context.Context, key string, body []byte) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.responses[key] = body
	return nil
}

// ReviewSamples returns the simulated reviews of LLM values for a document type, without those of the excluded
// supplier, and the default accuracy target. It implements fill.Reviews.
func (s *simulation) ReviewSamples(typeName, _ string) ([]trust.Sample, doc.Targets) {
	t := reader.DefaultTarget
	others := slices.DeleteFunc(slices.Clone(s.samples[typeName]), func(x trust.Sample) bool { return x.Group == s.excludedVendor })
	return others, doc.Targets{Default: doc.Target{Precision: t.Precision, Delta: t.Delta, MinGroups: t.MinGroups, Apart: t.Apart}}
}

// Said returns the extracted and correct values of a field from the simulated reviews, without those of the
// excluded supplier. It implements fill.Reviews.
func (s *simulation) Said(typeName, field string) []doc.FieldFeedback {
	return slices.DeleteFunc(slices.Clone(s.said[typeName+" "+field]), func(x doc.FieldFeedback) bool { return x.Vendor == s.excludedVendor })
}

// ReviewedCount returns the number of reviewed documents from the current document's supplier. It implements
// fill.Reviews.
func (s *simulation) ReviewedCount(doc.Type, doc.Reading) int { return s.seen[s.vendor] }

// complete completes p's result with the fake LLM. Unless countOwnVendor is set, only reviews of other vendors are
// used.
func (s *simulation) complete(ctx context.Context, p labelledDoc) doc.Result {
	t, ok := builtinType(p.Result.Type)
	if !ok {
		return p.Result
	}
	if s.vendor = p.Vendor; !s.countOwnVendor {
		s.excludedVendor = p.Vendor
	}
	return s.asker.Complete(ctx, fill.Document{
		Record: doc.Record{Arrival: doc.Arrival{ID: doc.ID(p.ID), Channel: "lab"}}, Type: t, Result: p.Result,
		Words: func(context.Context) (doc.Reading, error) { return p.Reading, nil },
	})
}

// recordReview simulates a review: it records whether p's extracted values and the LLM's values in r match the
// ground truth.
func (s *simulation) recordReview(p labelledDoc, r doc.Result) {
	for name, label := range p.Labels {
		if f := p.Result.Field(name); f != nil {
			s.said[r.Type+" "+name] = append(s.said[r.Type+" "+name], doc.FieldFeedback{Vendor: p.Vendor, Read: f.Value, Right: label})
		}
	}
	for _, a := range r.Asked {
		if label, ok := p.Labels[a.Field]; ok {
			s.samples[r.Type] = append(s.samples[r.Type], trust.Sample{Group: p.Vendor, Field: a.Field, Score: a.Score, Right: matchesLabel(r.Type, a.Field, a.Value, label)})
		}
	}
}

// matchesLabel reports whether v agrees with the ground truth label for a field of the named built-in type.
func matchesLabel(typeName, field, v, label string) bool {
	t, _ := builtinType(typeName)
	spec, ok := t.Field(field)
	return ok && value.MatchesLabel(spec, v, label)
}
