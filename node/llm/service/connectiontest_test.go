package service

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

func TestSetupReadsTheSample(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		model llmtest.Model
		isLAN bool
	}{
		{llmtest.Model{Service: llmtest.Anthropic}, false},
		{llmtest.Model{Service: llmtest.NoFormats}, false},
		{llmtest.Model{Service: llmtest.VLLM, Context: 2048}, false},
		{llmtest.Model{Service: llmtest.DeepSeek}, true},
	} {
		c.model.ID, c.model.Plain = "m", true
		s := newSite(t, llmtest.Config{Models: []llmtest.Model{c.model}})
		setup := s.setupFor(doc.SendText)
		setup.Provider, setup.Model, setup.LAN, setup.Prices = doc.ProviderCompatible, "m", c.isLAN, &doc.Prices{In: 1_000_000, Out: 1_000_000}
		got, err := s.Setup(t.Context(), setup)
		if want := "invoice_number: KN-40417, invoice_date: 2026-03-17, gross_total: 1487.50"; err != nil || got.Test.Answer != want {
			t.Fatalf("%s: got %+v, %v", c.model.Service, got.Test, err)
		}
		if asksAll := strings.Contains(string(s.standin.Requests()[0].Body), "seller_vat_id"); asksAll == c.isLAN {
			t.Errorf("%s: the test asks for all fields: %t", c.model.Service, asksAll)
		}
		entries, err := s.Entries(t.Context(), "", 10)
		if err != nil || len(entries) == 0 {
			t.Fatalf("%s: the egress log has %d entries, %v", c.model.Service, len(entries), err)
		}
		for _, e := range entries {
			if (e.Outcome.Cost.Micros == 0) != (e.Outcome.Error != "" || e.SentRequest.Source == doc.SourceModelList) {
				t.Errorf("%s: exactly the rejected requests and the list of models must be free: %+v", c.model.Service, e.Outcome)
			}
		}
	}
}

func TestLongContextTest(t *testing.T) {
	t.Parallel()
	fast := doc.LLMTestResult{Right: true, Usage: true, TookMS: 4000, Cost: doc.Cost{TokensOut: 200}}
	cached := doc.LLMTestResult{Right: true, Usage: true, TookMS: 12_000, Cost: doc.Cost{TokensOut: 60}}
	for _, c := range []struct {
		model llmtest.Model
		short doc.LLMTestResult
		want  doc.LongContextResult
	}{
		{llmtest.Model{Service: llmtest.Ollama, Context: 16384}, fast, doc.LongTrialRight},
		{llmtest.Model{Service: llmtest.Ollama, Context: 4096}, fast, doc.LongTrialCut},
		{llmtest.Model{Service: llmtest.NewOllama, Context: 4096}, fast, doc.LongTrialCut},
		{llmtest.Model{Service: llmtest.LlamaServer, Context: 4096}, fast, doc.LongTrialCut},
		{llmtest.Model{}, cached, doc.LongTrialSlow},
	} {
		c.model.ID, c.model.Plain = "m", true
		s := newSite(t, llmtest.Config{Models: []llmtest.Model{c.model}})
		s.change(func(c *doc.LLMSettings) { c.Providers[0].Model, c.Providers[0].LAN = "m", true })
		got := testLongContext(t.Context(), s.models, s.currentSettings().Providers[0], c.short)
		if sent := len(s.standin.Requests()); got != c.want || (sent == 0) != (c.want == doc.LongTrialSlow) {
			t.Errorf("%+v: got %q after %d requests, want %q", c.model, got, sent, c.want)
		}
	}
}
