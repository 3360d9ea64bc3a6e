// Package fill fills unverified fields with language models: local models first, then external models, with human
// review as the fallback. It decides which fields are requested and when a request is worthwhile, what a model may
// see, and how far a response is trusted.
//
// A model with doc.Provider.Confirms is an independent second reader of whole documents (reading*.go). Other models
// are asked only for unverified fields. DESIGN.md explains both.
//
// The package guarantees that:
//   - an accepted value is built from the words on the page, never from the model's own text;
//   - a second reader can only accept the values that local extraction found;
//   - any other model replaces or accepts no value until the organisation's reviews show that it is accurate enough,
//     and then only if local extraction also ranked the value first or check digits validate it;
//   - without a configured model the package has no effect.
//
// A failed request leaves the values unchanged and adds a warning.
package fill

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/rules/fields"
	"github.com/recto-edge/recto/node/extract/trust"
)

// Model sends requests to the language models of providers.
type Model interface {
	// Send sends q to the model of p and returns the response, which is JSON that matches the schema of q. Error
	// messages are suitable for showing to users.
	Send(ctx context.Context, p doc.Provider, q doc.LLMRequest) (doc.LLMResponse, error)
}

// ResponseCache stores LLM responses so that no request is sent twice.
type ResponseCache interface {
	Get(ctx context.Context, key string) ([]byte, error) // returns NotFound on a cache miss
	Put(ctx context.Context, key string, body []byte) error
}

// Reviews provides statistics from the human reviews of documents.
type Reviews interface {
	// ReviewSamples returns the values that a model produced for documents of a type before they were reviewed, each
	// marked right or wrong, and the accuracy targets for accepted values.
	ReviewSamples(typeName, model string) ([]trust.Sample, doc.Targets)
	// Said returns the values that reviewers entered for a field on documents of a type, together with the values
	// that had been extracted.
	Said(typeName, field string) []doc.FieldFeedback
	// ReviewedCount returns the number of reviewed documents from the supplier that issued the document with the given
	// words.
	ReviewedCount(t doc.Type, words doc.Reading) int
}

// Config holds the dependencies and options of a Filler.
type Config struct {
	Settings func() (doc.LLMSettings, error)
	Model    Model
	Answers  ResponseCache // nil: responses are not cached
	Reviews  Reviews       // nil: there are no reviews
	Audit    float64       // share of completed documents sampled for review; negative: none, 0: 0.02
	Logger   *slog.Logger  // nil: silent
	// Types lists the document types from which a second reader chooses. If it is nil, the built-in types are used.
	Types func(context.Context) ([]doc.Type, error)
}

// Filler fills the unverified fields of documents with language models. It is safe for concurrent use.
type Filler struct {
	cfg          Config
	sessionSlots chan struct{} // semaphore: limits the documents whose words are held in memory
	// turns limits the concurrent requests to each provider.
	turns providerLimiter
}

// New returns a Filler that uses cfg.
func New(cfg Config) *Filler {
	cfg = cfg.withDefaults()
	return &Filler{cfg: cfg, sessionSlots: make(chan struct{}, maxConcurrentSessions), turns: providerLimiter{slots: map[string]chan struct{}{}}}
}

// Document is an extracted document, with the callbacks that a Filler needs to process it.
type Document struct {
	Record doc.Record
	Type   doc.Type // the type that it was extracted as
	Result doc.Result
	Words  func(context.Context) (doc.Reading, error) // called only if a request is needed
	Fresh  bool                                       // bypass the response cache, for previews

	// Picture returns an upright page as JPEG. If it is nil, requests contain only text.
	Picture func(ctx context.Context, page int) ([]byte, error)
	// Rest, if not nil, is called before any blocking wait.
	Rest func()
	// Waits is called when the document's requests are deferred, with the reason and the retry time. If it is nil,
	// requests are never deferred.
	Waits func(*doc.Error)
	// Background prevents requests to local models. Result.Pending then names the model that has yet to respond,
	// and external models are not asked before it has.
	Background bool
	// Take, if not nil, receives the requests instead of the model.
	Take func(Request)
	// Await, if not nil, is called once before the first request of a whole reading is sent. If it returns false,
	// nothing is sent, and the caller discards the result.
	Await func(ctx context.Context, words doc.Reading) (proceed bool)
	// Trial, if not nil, is the only provider that reads the document, for an evaluation. It may be disabled, and is
	// treated as a model that confirms values.
	Trial *doc.Provider
}

// Request is an LLM request that is ready to be sent to a provider.
type Request struct {
	Provider doc.Provider
	doc.LLMRequest
	Key string // key of the response in the ResponseCache
}

// Complete uses the enabled LLMs to fill in the fields of document p that are missing or not yet verified. It
// returns the updated extraction result. Failed requests become warnings in the result.
func (a *Filler) Complete(ctx context.Context, p Document) doc.Result {
	s, err := a.cfg.Settings()
	if err != nil {
		a.cfg.Logger.Error("cannot read LLM settings; skipping LLM requests", "error", err)
		return p.Result
	}
	if p.Trial != nil {
		s.Providers = []doc.Provider{*p.Trial}
		s.Providers[0].On, s.Providers[0].Confirms = true, true
	}
	c := &fillSession{Filler: a, document: p, settings: s, out: p.Result, tables: map[string]transcribedTable{}}
	var readers, others []doc.Provider
	for _, provider := range enabledProviders(s.Providers) {
		if !c.isSecondReader(provider) {
			others = append(others, provider)
		} else if p.Trial != nil || mayNeedReading(p) {
			readers = append(readers, provider)
		}
	}
	if len(readers) == 0 && !mayNeedModel(p, others) {
		return p.Result
	}
	if p.Rest != nil {
		p.Rest()
	}
	select {
	case a.sessionSlots <- struct{}{}:
		defer func() { <-a.sessionSlots }()
	case <-ctx.Done():
		return p.Result
	}
	if c.words, err = p.Words(ctx); err != nil {
		a.cfg.Logger.Warn("cannot load page text; skipping LLM requests", "id", p.Record.ID, "error", err)
		return p.Result
	}
	c.finder = fields.NewFinder(c.words, p.Type)
	c.out.Fields, c.out.Asked = cloneFields(p.Result.Fields), slices.Clone(p.Result.Asked)
	c.out.DeriveRoute(p.Type, nil, p.Result.Route) // a result of an earlier release gets its holds before any value changes
	c.acceptUsualValues()
	wasRead := len(readers) > 0 && !c.isKnownScan() && (c.refusesInjection() || c.readAsSecondReader(ctx, readers))
	if !wasRead {
		c.requestOpenFields(ctx, others)
	}
	if c.deferReason != nil && c.out.Route == doc.RouteReview && p.Waits != nil {
		p.Waits(c.deferReason)
		return c.out
	}
	c.sampleForReview(wasRead)
	return c.out
}

// requestOpenFields asks the providers in turn for the fields that are still missing or unverified.
func (c *fillSession) requestOpenFields(ctx context.Context, providers []doc.Provider) {
	for _, provider := range providers {
		routes := c.routesTo(provider)
		if len(routes) == 0 {
			continue
		}
		if ctx.Err() != nil || c.deferred || c.refusesInjection() {
			return
		}
		for _, r := range routes {
			if c.requestFields(ctx, provider, r) {
				break
			}
		}
	}
}

// refusesInjection reports whether the document contains instructions for models, and adds a warning if so.
func (c *fillSession) refusesInjection() bool {
	found := hasPromptInjection(c.finder.Text())
	if found {
		c.out.AddWarnings(doc.NewWarning(doc.WarnLLMInjection))
	}
	return found
}

// enabledProviders returns the enabled providers, those on the local network first.
func enabledProviders(all []doc.Provider) []doc.Provider {
	var out []doc.Provider
	for _, lan := range []bool{true, false} {
		for _, p := range all {
			if p.On && p.LAN == lan {
				out = append(out, p)
			}
		}
	}
	return out
}

// reviewLabels returns the field values that a reviewer entered for r, or nil if r was not reviewed as type t.
func reviewLabels(r doc.Record, t doc.Type) map[string]string {
	if r.Review == nil || r.Review.Type != t.Name {
		return nil
	}
	return r.Review.Labels
}

// fillSession holds the state of the LLM requests for one document.
type fillSession struct {
	*Filler
	document Document
	settings doc.LLMSettings
	// words is the document's recognised text.
	words  doc.Reading
	finder *fields.Finder
	// out is the extraction result, updated as responses arrive.
	out         doc.Result
	deferReason *doc.Error // why a request was deferred
	deferred    bool       // a request was deferred or handed to Take

	kindsOffered []doc.Type                  // the types that a second reader chose from
	tables       map[string]transcribedTable // tables transcribed by models, by field name
}

// sendRequest sends the request q to the LLM of provider p, records the cost and returns the response text. An
// error means that the request was postponed, which the session records, or that it failed, which adds a warning to
// the result.
func (c *fillSession) sendRequest(ctx context.Context, p doc.Provider, q doc.LLMRequest) (string, error) {
	response, err := c.fetchResponse(ctx, p, q)
	c.addCost(p, response.Cost)
	if errors.Is(err, errDeferred) {
		c.deferred = true
		return "", err
	}
	if detail := doc.DetailOf(err); detail == doc.DetailCloudAway || detail == doc.DetailCloudStopped {
		c.out.Unanswered = p.Name
	}
	if err != nil {
		c.out.AddWarnings(doc.NewWarning(doc.WarnLLMFailed, p.Model, userMessage(err)))
		return "", err
	}
	c.out.Unanswered = "" // an earlier provider may have been unreachable
	return response.Text, nil
}

// addCost adds the tokens and price of a request to provider p to the usage in the result.
func (c *fillSession) addCost(p doc.Provider, cost doc.Cost) {
	u := &c.out.Usage
	if p.LAN {
		u.LocalTokens += cost.TokensIn + cost.TokensOut
	}
	u.TokensIn += cost.TokensIn
	u.TokensOut += cost.TokensOut
	if u.Micros += cost.Micros; u.Micros > 0 {
		u.Currency, u.Cents = c.settings.Currency, int((u.Micros+microsPerCent/2)/microsPerCent)
	}
}

const microsPerCent = 10_000

// errDeferred indicates that a request has been deferred instead of answered.
var errDeferred = errors.New("request deferred")

// fetchResponse returns the cached response to q, or sends q to the model and caches the response. It returns
// errDeferred if the request is deferred or handed to Document.Take.
func (c *fillSession) fetchResponse(ctx context.Context, p doc.Provider, q doc.LLMRequest) (doc.LLMResponse, error) {
	key := cacheKey(c.document.Record.ID, p, q)
	if !c.document.Fresh {
		var cached doc.LLMResponse
		if b, err := c.cfg.Answers.Get(ctx, key); err == nil && json.Unmarshal(b, &cached) == nil {
			c.out.Usage.Questions++ // count cached responses too, so that reprocessing keeps the usage
			if cached.None != "" {
				return cached, doc.Errorf(doc.Invalid, "%s", cached.None)
			}
			return cached, nil
		}
	}
	if c.document.Take != nil {
		c.document.Take(Request{p, q, key})
		return doc.LLMResponse{}, errDeferred
	}
	if reason := c.deferForSchedule(p, time.Now()); reason != nil {
		c.deferReason = reason
		return doc.LLMResponse{}, errDeferred
	}
	if c.document.Background && p.LAN {
		c.out.Pending = p.Name
		return doc.LLMResponse{}, errDeferred
	}
	if await := c.document.Await; await != nil && p.Confirms {
		if c.document.Await = nil; !await(ctx, c.words) {
			return doc.LLMResponse{}, errDeferred
		}
	}
	q.Sending.Trial = q.Sending.Trial || c.document.Trial != nil
	timeout, release, err := c.turns.acquire(ctx, p)
	if err != nil {
		return doc.LLMResponse{}, doc.Errorf(doc.Unavailable, "the LLM request was cancelled")
	}
	defer release()
	limited, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	response, err := c.cfg.Model.Send(limited, p, q)
	if err == nil || response.Cost != (doc.Cost{}) {
		c.out.Usage.Questions++
	}
	if reason := c.deferForBudget(err, time.Now()); reason != nil {
		c.deferReason = reason
		return response, errDeferred
	}
	if err != nil || c.document.Fresh {
		return response, err
	}
	b, err := json.Marshal(response)
	if err == nil {
		err = c.cfg.Answers.Put(context.WithoutCancel(ctx), key, b)
	}
	if err != nil {
		c.cfg.Logger.Warn("cannot cache LLM response; the request may be repeated", "id", c.document.Record.ID, "error", err)
	}
	return response, nil
}

// CachePrefix returns the key prefix under which the LLM responses for a document are cached.
func CachePrefix(id doc.ID) string { return "answers/" + string(id) + "/" }

// cacheKey returns the response cache key for q: the document's prefix followed by a hash of the provider URL,
// model, prompt, schema and images.
func cacheKey(id doc.ID, p doc.Provider, q doc.LLMRequest) string {
	h := sha256.New()
	for _, part := range []string{p.URL, p.Model, q.System, q.User, string(q.Schema)} {
		fmt.Fprintf(h, "%d %s", len(part), part)
	}
	for _, jpeg := range q.Pictures {
		fmt.Fprintf(h, "%d %s", len(jpeg), jpeg)
	}
	return CachePrefix(id) + hex.EncodeToString(h.Sum(nil)) + ".json"
}

func fieldNames(specs []doc.FieldSpec) []string {
	out := make([]string, len(specs))
	for i, s := range specs {
		out[i] = s.Name
	}
	return out
}
