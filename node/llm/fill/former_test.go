package fill_test

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/llm/prompt"
)

// listedCache is a response cache that can list its keys, like that of a node.
type listedCache struct{ *site }

func (c listedCache) Keys(_ context.Context, prefix string) ([]string, error) {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(c.kept)), func(key string) bool { return !strings.HasPrefix(key, prefix) }), nil
}

// formerResponse returns the cache entry in which release 0.11.0 kept a response about firstInvoice.
func formerResponse(t *testing.T, docType doc.Type, seller string) []byte {
	t.Helper()
	fields := object{"taxes": nil, "line_items": nil}
	for _, s := range docType.Fields {
		if s.Type != doc.Table {
			fields[s.Name] = object{"printed": "", "value": nil}
		}
	}
	for name, v := range firstInvoiceValues {
		if printed, standard, _ := strings.Cut(v, "|"); printed != "" {
			fields[name] = object{"printed": printed, "value": standard}
		}
	}
	fields["seller_name"] = object{"printed": seller, "value": seller}
	return marshal(t, doc.LLMResponse{Text: string(marshal(t, object{"kind": "invoice", "fields": fields, "further_documents": []int{}}))})
}

func TestResponseOfTheFormerReleaseIsUsedAgain(t *testing.T) {
	t.Parallel()
	d := extracted(t, doc.FromText, nil, firstInvoice)
	right, redacted := formerResponse(t, d.Type, "Tarnwick Chandlery"), formerResponse(t, d.Type, "[NAME_1]")
	fields := object{}
	for _, s := range d.Type.Fields {
		printed, standard, _ := strings.Cut(firstInvoiceValues[s.Name], "|")
		if fields[s.Name] = cmp.Or(standard, printed); s.Type == doc.Table {
			fields[s.Name] = []object{}
		}
	}
	delete(fields, "withholding_total")
	withoutPayment := marshal(t, doc.LLMResponse{Text: string(marshal(t, object{"kind": "invoice", "fields": fields, "passages": []object{}}))})
	read := doc.Result{Type: "invoice", Models: []string{"gpt-4o/prompt@14"}}
	for name, c := range map[string]struct {
		stored   doc.Result
		cached   [][]byte
		requests int
	}{
		"reprocessed":         {read, [][]byte{right}, 0},
		"from a batch job":    {doc.Result{Type: "invoice", Holds: []doc.ReviewHold{{Code: doc.HoldReadingPending}}}, [][]byte{right}, 0},
		"by another model":    {doc.Result{Type: "invoice", Models: []string{"other/prompt@14"}}, [][]byte{right}, 1},
		"of release 0.12.0":   {doc.Result{Type: "invoice", Models: []string{"gpt-4o/prompt@15"}}, [][]byte{withoutPayment}, 0},
		"redacted":            {read, [][]byte{redacted}, 1},
		"in several requests": {read, [][]byte{right, right}, 1},
		"no longer cached":    {read, nil, 1},
		"with instructions":   {read, [][]byte{right}, 1},
	} {
		cache, model := listedCache{&site{kept: map[string][]byte{}}}, answering(nil)
		for i, entry := range c.cached {
			cache.kept["answers/a/"+strings.Repeat("0", i+1)+".json"] = entry
		}
		settings := doc.LLMSettings{Providers: []doc.Provider{reader}, Policy: pagePolicy, MaxPages: doc.AllPages}
		filler := fill.New(fill.Config{Settings: func() (doc.LLMSettings, error) { return settings, nil }, Model: model, Answers: cache, Audit: -1})
		d.Record.Result = &c.stored
		if d.Type.Instructions = ""; name == "with instructions" {
			d.Type.Instructions = "The seller is the chandlery."
		}
		for range 2 { // the second time, the stored result names the current revision
			got := filler.Complete(t.Context(), d)
			if d.Record.Result = &got; got.Route != doc.RouteLLMCloud || len(model.requests) != c.requests {
				t.Errorf("%s: route %s after %d requests, want %d", name, got.Route, len(model.requests), c.requests)
			}
		}
	}
}

func TestResponseOfTheFormerReleaseHasNotReadTheWording(t *testing.T) {
	t.Parallel()
	d := extracted(t, doc.FromText, nil, firstInvoice)
	d.Result.Wording = &doc.Wording{Status: doc.WordingUnread, Cause: doc.WordingFirstInvoice, Method: doc.PayByTransfer}
	d.Record.Result = &doc.Result{Type: "invoice", Models: []string{"gpt-4o/prompt@14"}}
	cache := listedCache{&site{kept: map[string][]byte{"answers/a/0.json": formerResponse(t, d.Type, "Tarnwick Chandlery")}}}
	model := answering(nil)
	settings := doc.LLMSettings{Providers: []doc.Provider{reader}, Policy: pagePolicy, MaxPages: doc.AllPages}
	fill.New(fill.Config{
		Settings: func() (doc.LLMSettings, error) { return settings, nil }, Model: model, Answers: cache, Audit: -1,
		NeedsReader: (*doc.Wording).IsUnread,
	}).Complete(t.Context(), d)
	if len(model.requests) != 1 {
		t.Errorf("got %d requests, want one that asks about the wording", len(model.requests))
	}
}

func TestBatchResponseOfTheFormerRelease(t *testing.T) {
	t.Parallel()
	const sparse = `{"kind":"invoice","fields":{"seller_name":"Tarnwick Chandlery","invoice_number":"47"},"passages":[]}`
	for name, c := range map[string]struct {
		change   func(*fill.CacheEntry)
		requests int
	}{
		"with omitted fields": {func(*fill.CacheEntry) {}, 0},
		"unknown request":     {func(e *fill.CacheEntry) { e.Request = nil }, 1},
		"current revision":    {func(e *fill.CacheEntry) { e.Request.Prompt = prompt.Revision }, 1},
		"another model":       {func(e *fill.CacheEntry) { e.Request.Model = "other" }, 1},
		"excerpt":             {func(e *fill.CacheEntry) { e.Request.Form = doc.CloudText }, 1},
		"some of the fields":  {func(e *fill.CacheEntry) { e.Request.Fields = e.Request.Fields[:2] }, 1},
		"redacted":            {func(e *fill.CacheEntry) { e.Text = strings.Replace(sparse, "Tarnwick", "[NAME_1]", 1) }, 1},
	} {
		cache, model := listedCache{&site{kept: map[string][]byte{}}}, answering(nil)
		settings := doc.LLMSettings{Providers: []doc.Provider{reader}, Policy: pagePolicy, MaxPages: doc.AllPages}
		filler := fill.New(fill.Config{Settings: func() (doc.LLMSettings, error) { return settings, nil }, Model: model, Answers: cache, Audit: -1})
		d := extracted(t, doc.FromText, nil, firstInvoice)
		stored := d.Result
		stored.AddHolds(doc.ReviewHold{Code: doc.HoldReadingPending})
		d.Record.Result = &stored

		var sent doc.EgressRequest
		d.Take = func(q fill.Request) { sent = q.Sending }
		filler.Complete(t.Context(), d)
		sent.Prompt, sent.Model = 15, reader.Model
		sent.Fields = slices.DeleteFunc(sent.Fields, func(field string) bool { return field == "line_items" })
		entry := fill.CacheEntry{LLMResponse: doc.LLMResponse{Text: sparse}, Request: &sent}
		c.change(&entry)
		cache.kept["answers/a/0.json"], d.Take = marshal(t, entry), nil

		got := filler.Complete(t.Context(), d)
		if len(model.requests) != c.requests || !got.Field("seller_name").Accepted {
			t.Errorf("%s: %d requests, want %d and an accepted seller: %+v", name, len(model.requests), c.requests, got.Field("seller_name"))
		}
	}
}

// A deferred document is planned from its stored result and then extracted again, which can change its request.
func TestFormerResponseAnswersTwoRequests(t *testing.T) {
	t.Parallel()
	cache, model := listedCache{&site{kept: map[string][]byte{}}}, answering(nil)
	settings := doc.LLMSettings{Providers: []doc.Provider{reader}, Policy: pagePolicy, MaxPages: doc.AllPages}
	filler := fill.New(fill.Config{Settings: func() (doc.LLMSettings, error) { return settings, nil }, Model: model, Answers: cache, Audit: -1})
	for _, lines := range [][]string{firstInvoice, append(slices.Clone(firstInvoice), "Thank you")} {
		d := extracted(t, doc.FromText, nil, lines)
		d.Record.Result = &doc.Result{Type: "invoice", Holds: []doc.ReviewHold{{Code: doc.HoldReadingPending}}}
		cache.kept["answers/a/0.json"] = formerResponse(t, d.Type, "Tarnwick Chandlery")
		if got := filler.Complete(t.Context(), d); got.Route != doc.RouteLLMCloud || len(model.requests) > 0 {
			t.Errorf("route %s after %d requests, want no request", got.Route, len(model.requests))
		}
	}
}
