package fill

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/internal/extract/core/types"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/prompt"
	"github.com/recto-edge/recto/node/llm/redact"
)

// A cache key is the hash of a request, so a new wording of the prompt would make every reprocessed document, and every
// document in a batch job that an earlier release submitted, pay again. This file finds their responses by document.

// formerRevisions are the prompt revisions of releases 0.11.0 and 0.12.0.
var formerRevisions = []int{14, 15}

// laterFields are the optional fields that invoices have gained since those revisions.
var laterFields = []string{"discount_after_tax", "withholding_total", "retention_total", "credit_total"}

// keyLister is a ResponseCache that can list its keys.
type keyLister interface {
	Keys(ctx context.Context, prefix string) ([]string, error)
}

// adoptFormerResponse returns the cached response of a former revision that answers q, and stores it under key, the cache
// key of q. A response does not name its request, so both must cover the whole document, and there must be only one.
func (c *session) adoptFormerResponse(ctx context.Context, plan plan, q doc.LLMRequest, key string) (doc.LLMResponse, bool) {
	cache, canList := c.cfg.Answers.(keyLister)
	coversAll := plan.whole && len(q.Sending.Fields) == len(plan.fields) && !prompt.IsFragment(q.User) && q.Sending.Form != doc.CloudText
	if !canList || !coversAll || c.document.Fresh || c.document.Trial != nil || !c.mayHaveFormerResponse(plan.provider) {
		return doc.LLMResponse{}, false
	}
	keys, err := cache.Keys(ctx, "answers/"+string(c.document.Record.ID)+"/")
	if err != nil {
		c.cfg.Logger.Warn("cannot list cached LLM responses; the request may be repeated", "id", c.document.Record.ID, "error", err)
		return doc.LLMResponse{}, false
	}
	var found []doc.LLMResponse
	for _, k := range keys {
		response, ok := c.loadResponse(ctx, k)
		if !ok || response.Truncated { // the document was then read in parts
			return doc.LLMResponse{}, false
		}
		if answersPlan(response.Text, plan) {
			found = append(found, response)
		}
	}
	if len(found) != 1 || !prompt.IsFormerAnswer(found[0].Text, plan.fields) {
		return doc.LLMResponse{}, false
	}
	c.storeResponse(ctx, key, found[0])
	return found[0], true
}

// mayHaveFormerResponse reports whether the stored result shows that the model of p has read all pages under
// a former revision, or that a reading is outstanding. A user's type must not have changed since.
func (c *session) mayHaveFormerResponse(p doc.Provider) bool {
	r := c.document.Record.Result
	if r == nil || r.Type != c.document.Type.Name || r.HasWarning(doc.WarnLLMPageLimit) || r.HasWarning(doc.WarnLLMPagesUnread) {
		return false
	}
	if (c.isImported() || types.IsCustom(c.document.Type)) && r.TypeRevision != c.document.Result.TypeRevision {
		return false
	}
	wasUsed := func(revision int) bool { return slices.Contains(r.Models, p.Model+revisionSuffix(revision)) }
	return slices.ContainsFunc(formerRevisions, wasUsed) || r.HasHold(doc.HoldReadingPending) && !wasRead(c.document.Record)
}

// answersPlan reports whether the response text answers all that plan asks, and has no placeholder of a redaction.
func answersPlan(text string, plan plan) bool {
	a, ok := prompt.ParseAnswer(text, plan.fields)
	if !ok || plan.asksKind && a.Kind == "" || redact.HasPlaceholder(text) {
		return false
	}
	return !slices.ContainsFunc(plan.fields, func(s doc.FieldSpec) bool {
		_, hasValue := a.Values[s.Name]
		_, hasTable := a.Tables[s.Name]
		return !hasValue && !hasTable && !slices.Contains(laterFields, s.Name)
	})
}
