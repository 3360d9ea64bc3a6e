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
	} {
		cache, model := listedCache{&site{kept: map[string][]byte{}}}, answering(nil)
		for i, entry := range c.cached {
			cache.kept["answers/a/"+strings.Repeat("0", i+1)+".json"] = entry
		}
		settings := doc.LLMSettings{Providers: []doc.Provider{reader}, Policy: pagePolicy, MaxPages: doc.AllPages}
		filler := fill.New(fill.Config{Settings: func() (doc.LLMSettings, error) { return settings, nil }, Model: model, Answers: cache, Audit: -1})
		d.Record.Result = &c.stored
		for range 2 { // the second time, the stored result names the current revision
			got := filler.Complete(t.Context(), d)
			if d.Record.Result = &got; got.Route != doc.RouteLLMCloud || len(model.requests) != c.requests {
				t.Errorf("%s: route %s after %d requests, want %d", name, got.Route, len(model.requests), c.requests)
			}
		}
	}
}
