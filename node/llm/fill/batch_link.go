package fill

import (
	"context"
	"encoding/json"
	"reflect"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/llm/prompt"
)

// A batch takes hours. Meanwhile an upgrade, or something that Recto learns, may reword the document's request, which
// changes its cache key. A link therefore leads from the subject of a request to the key of the batch's response.

// batchLink points to the response to one request in a batch.
type batchLink struct {
	Key    string   `json:"key"`
	Fields []string `json:"fields"` // that the request asked for
}

// SubjectKey returns the cache key of the links for q, a request about a document of type t. The key covers the model, the
// definition of the type and exactly what q discloses of the document, but not the wording of q.
func SubjectKey(id doc.ID, p doc.Provider, t doc.Type, q doc.LLMRequest) string {
	definition := t.Name // an upgrade changes the revision of a built-in type, but not the meaning of its fields
	if !slices.ContainsFunc(types.Shipped(), func(builtIn doc.Type) bool { return reflect.DeepEqual(builtIn, t.ForExtraction()) }) {
		definition = t.Revision()
	}
	return hashKey(id, []string{"subject", p.URL, p.Model, definition, prompt.Subject(q.User)}, q.Pictures)
}

// LinkBatchRequest makes the response to q, once cached, also answer other requests with the subject q.Subject.
// It is idempotent.
func LinkBatchRequest(ctx context.Context, cache ResponseCache, q Request) error {
	links, err := loadBatchLinks(ctx, cache, q.Subject)
	if err != nil || slices.ContainsFunc(links, func(l batchLink) bool { return l.Key == q.Key }) {
		return err
	}
	raw, err := json.Marshal(append(links, batchLink{q.Key, q.Sending.Fields}))
	if err != nil {
		return err
	}
	return cache.Put(ctx, q.Subject, raw)
}

func loadBatchLinks(ctx context.Context, cache ResponseCache, subject string) (links []batchLink, err error) {
	raw, err := cache.Get(ctx, subject)
	if doc.CodeOf(err) == doc.NotFound {
		return nil, nil
	}
	if err == nil {
		err = json.Unmarshal(raw, &links)
	}
	return links, err
}

// findBatchResponse returns the response of a batch to another wording of q, which is a request of plan.
func (c *session) findBatchResponse(ctx context.Context, plan plan, q Request) (doc.LLMResponse, bool) {
	if d := c.document; d.Record.Result == nil || d.Fresh || d.isTrial() { // a document that waited for a batch has a result
		return doc.LLMResponse{}, false
	}
	links, _ := loadBatchLinks(ctx, c.cfg.Answers, q.Subject) // an error only costs a request
	for _, l := range slices.Backward(links) {
		lacksField := slices.ContainsFunc(q.Sending.Fields, func(name string) bool { return !slices.Contains(l.Fields, name) })
		// A request for only some fields of the plan may repeat what the linked response has got wrong.
		mayBeRepetition := len(q.Sending.Fields) < min(len(plan.fields), len(l.Fields))
		if lacksField || mayBeRepetition {
			continue
		}
		response, _ := c.loadResponse(ctx, l.Key)
		if _, ok := prompt.ParseAnswer(response.Text, plan.fields); ok && response.Text != "" && !response.Truncated {
			return response, true
		}
	}
	return doc.LLMResponse{}, false
}
