package fill

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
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
// key of q. Both requests must cover the whole document, and there must be only one such response.
func (c *session) adoptFormerResponse(ctx context.Context, plan plan, q doc.LLMRequest, key string) (CacheEntry, bool) {
	cache, canList := c.cfg.Answers.(keyLister)
	coversAll := plan.whole && len(q.Sending.Fields) == len(plan.fields) && !prompt.IsFragment(q.User) && q.Sending.Form != doc.CloudText
	isLaterStep := plan.withoutOCR // the cached responses are those of other models
	if !canList || !coversAll || isLaterStep || c.document.Fresh || c.document.isTrial() || !c.mayHaveFormerResponse(plan.provider) {
		return CacheEntry{}, false
	}
	if c.methodToCheck(plan.provider) != "" { // those revisions did not ask about the wording
		return CacheEntry{}, false
	}
	keys, err := cache.Keys(ctx, "answers/"+string(c.document.Record.ID)+"/")
	if err != nil {
		c.cfg.Logger.Warn("cannot list cached LLM responses; the request may be repeated", "id", c.document.Record.ID, "error", err)
		return CacheEntry{}, false
	}
	var found []CacheEntry
	for _, k := range keys {
		response, ok := c.loadResponse(ctx, k)
		if !ok || response.Truncated { // the document was then read in parts
			return CacheEntry{}, false
		}
		if !response.IsCopy && c.coversPlan(response, plan) {
			found = append(found, response)
		}
	}
	if len(found) != 1 || !isFormerReading(found[0], plan, q) {
		return CacheEntry{}, false
	}
	c.storeResponse(ctx, key, CacheEntry{LLMResponse: found[0].LLMResponse, IsCopy: true})
	return found[0], true
}

// mayHaveFormerResponse reports whether the stored result shows that the model of p has read all pages under
// a former revision, or that a reading is outstanding. A user's type must not have changed since. Those revisions
// sent no instructions.
func (c *session) mayHaveFormerResponse(p doc.Provider) bool {
	if c.document.Type.Instructions != "" {
		return false
	}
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

// isFormerReading reports whether entry responds to a former revision's equivalent of q. If the entry does not describe
// its request, only the format of the response shows the revision.
func isFormerReading(entry CacheEntry, plan plan, q doc.LLMRequest) bool {
	sent := entry.Request
	if sent == nil {
		return prompt.IsFormerAnswer(entry.Text, plan.fields)
	}
	return slices.Contains(formerRevisions, sent.Prompt) && sent.Model == plan.provider.Model &&
		sent.Why == plan.why && sent.Form == q.Sending.Form
}

// coversPlan reports whether entry covers all that plan asks, and has no placeholder of a redaction. A requested field
// that the model left out stays unconfirmed, as in any other response.
func (c *session) coversPlan(entry CacheEntry, plan plan) bool {
	a, ok := prompt.ParseAnswer(entry.Text, plan.fields)
	if !ok || plan.asksKind && a.Kind == "" || redact.HasPlaceholder(entry.Text) {
		return false
	}
	return !slices.ContainsFunc(plan.fields, func(s doc.FieldSpec) bool {
		_, hasValue := a.Values[s.Name]
		_, hasTable := a.Tables[s.Name]
		return !hasValue && !hasTable && !slices.Contains(laterFields, s.Name) && !c.wasCovered(entry.Request, s.Name)
	})
}

// wasCovered reports whether the request sent, which may be nil, asked for the named field, or skipped the field because
// the rules had accepted its value.
func (c *session) wasCovered(sent *doc.EgressRequest, field string) bool {
	stored := c.document.Record.Result.Field(field)
	wasSkipped := !c.isImported() && stored != nil && stored.Accepted
	return sent != nil && (slices.Contains(sent.Fields, field) || wasSkipped)
}
