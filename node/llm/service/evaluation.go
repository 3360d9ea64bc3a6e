package service

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/llm/egress"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/llm/internal/pace"
	"github.com/recto-edge/recto/node/store/setting"
)

const (
	trialKind = "model-trial" // shared state, keyed by provider name

	defaultEvalDocuments = 50
	maxEvalDocuments     = 200
	maxScannedDocuments  = 20_000
	priceSampleSize      = 3 // documents used to estimate the price
	evalConcurrency      = 4 // concurrent requests

	heartbeatInterval = 3 * time.Second // between progress updates of an evaluation
	heartbeatTimeout  = time.Minute     // after which the node is presumed dead
)

// An evaluation sends reviewed documents through the usual path, and compares the model's values with the reviewers'.
// It only informs an administrator's choice, and grants the model nothing.

// providerDigest returns a hash of the settings of p that affect its responses.
func providerDigest(p doc.Provider) string {
	raw, err := json.Marshal([]any{p.Kind, p.URL, p.Model, p.LAN, p.Abilities.Schema, p.Abilities.Reasoning})
	if err != nil {
		panic("service: cannot marshal provider settings: " + err.Error())
	}
	sum := sha256.Sum256(raw)
	return hex.EncodeToString(sum[:12])
}

// evaluations returns the handle for the results of testing LLMs on reviewed documents, in the cluster's shared
// state. It holds the latest evaluation of each model, keyed by provider name.
func (s *Service) evaluations() setting.Group[doc.Evaluation] {
	return setting.NewGroup[doc.Evaluation](s.cfg.Gate.State, trialKind)
}

// loadEvaluation returns the latest evaluation of the named provider and reports whether there is one.
func (s *Service) loadEvaluation(name string) (doc.Evaluation, bool) {
	return s.evaluations().At(name).Lookup()
}

// Evaluations returns the latest evaluation of each model, sorted by provider name. An evaluation whose node has
// stopped sending heartbeats is reported as ended with an error.
func (s *Service) Evaluations() ([]doc.Evaluation, error) { return listEvaluations(s.evaluations()) }

func listEvaluations(group setting.Group[doc.Evaluation]) (out []doc.Evaluation, err error) {
	for _, e := range group.List("") {
		if e.Err != nil {
			return nil, e.Err
		}
		t := e.Value
		if !t.Ended && time.Since(t.Seen) > heartbeatTimeout {
			t.Ended, t.Error = true, "the node running the evaluation has stopped: start it again; responses already received are not charged again"
		}
		out = append(out, t)
	}
	slices.SortFunc(out, func(a, b doc.Evaluation) int { return cmp.Compare(a.Provider, b.Provider) })
	return out, nil
}

// candidateProvider returns the configuration of the named LLM provider as it would be once any pending change is
// approved. It also returns the current LLM settings. It returns a NotFound error for an unknown name.
func (s *Service) candidateProvider(name string) (doc.Provider, doc.LLMSettings, error) {
	settings, err := s.Settings().Get()
	if err != nil {
		return doc.Provider{}, settings, err
	}
	p, ok := settings.Candidate(name)
	if !ok {
		return p, settings, doc.Errorf(doc.NotFound, "there is no model called %s: see recto llm ls", name)
	}
	return p, settings, nil
}

// PlanEvaluation returns the number of reviewed documents that an evaluation of the named model, or of the route in
// opts, would use, and its maximum cost. It sends nothing to a provider.
func (s *Service) PlanEvaluation(ctx context.Context, name string, opts doc.EvaluationOptions) (doc.EvaluationPlan, error) {
	e, err := s.subjectOf(name, opts)
	if err != nil {
		return doc.EvaluationPlan{}, err
	}
	plan, _, err := s.planEvaluation(ctx, e, opts)
	return plan, err
}

// planEvaluation prepares a test of e on reviewed documents, and returns the plan and the documents to
// use. It estimates the maximum cost by building a few requests without sending them. If no document can be used,
// the plan's Why field gives the reason. A request that is not sent counts as failed, so the estimate for a route
// includes all of its steps.
func (s *Service) planEvaluation(ctx context.Context, e subject, opts doc.EvaluationOptions) (doc.EvaluationPlan, []doc.Record, error) {
	if opts.Documents < 0 || opts.Documents > maxEvalDocuments {
		return doc.EvaluationPlan{}, nil, doc.Errorf(doc.Invalid, "an evaluation uses 1 to %d documents", maxEvalDocuments)
	}
	out := doc.EvaluationPlan{Provider: e.provider.Name, Model: fill.ModelName(e.provider), Currency: e.settings.Currency}
	all, err := s.evaluationDocuments(ctx, e)
	if err != nil {
		return out, nil, err
	}
	out.Of = len(all)
	if out.Of == 0 {
		out.Why = "there are no reviewed documents to evaluate this model on: approve it, and reviews will measure the values that it confirms"
		if e.route != nil {
			out.Why = "there are no reviewed documents to which this route would apply: review some first"
		}
		return out, nil, nil
	}
	all = all[:min(len(all), cmp.Or(opts.Documents, defaultEvalDocuments))]
	seen := 0
	for i := range all {
		if seen == priceSampleSize {
			break
		}
		bodies, err := egress.Preview(ctx, func(ctx context.Context) error { _, err := s.readReviewed(ctx, e, all[i], true); return err })
		if err != nil && doc.CodeOf(err) != doc.Forbidden {
			return out, nil, err
		}
		var most int64
		for _, b := range bodies {
			if b.Refused != "" {
				return out, nil, doc.Errorf(doc.Forbidden, "%s", b.Refused)
			}
			most += b.Most.Micros
		}
		seen, out.Most = seen+min(1, len(bodies)), max(out.Most, most)
	}
	if seen == 0 {
		out.Why = "the policy allows no LLM requests for the reviewed documents: change it with recto llm policy"
		return out, nil, nil
	}
	out.Documents, out.Most = len(all), out.Most*int64(len(all))
	return out, all, nil
}

// evaluationDocuments returns the reviewed documents that are suitable for testing e. The list has one document from
// each supplier first, then a second from each, and so on.
func (s *Service) evaluationDocuments(ctx context.Context, e subject) (out []doc.Record, err error) {
	perSupplier, turn, scanned, q := map[string]int{}, map[doc.ID]int{}, 0, doc.Query{Reviewed: true}
	if e.route != nil && e.route.Type != "" {
		if _, err := s.cfg.Types.Get(ctx, e.route.Type); err != nil {
			return nil, err
		}
		q.Type = e.route.Type
	}
	err = s.scan(ctx, q, func(r doc.Record) bool {
		if r.Review != nil && r.Result != nil && r.Result.Split == nil && e.isSuitable(r) {
			perSupplier[r.Review.Vendor]++
			out, turn[r.ID] = append(out, r), perSupplier[r.Review.Vendor]
		}
		scanned++
		return scanned < maxScannedDocuments
	})
	slices.SortFunc(out, func(a, b doc.Record) int { return cmp.Or(turn[a.ID]-turn[b.ID], cmp.Compare(a.ID, b.ID)) })
	return out, err
}

// readReviewed lets e read the reviewed document r, and returns the result. The document is first extracted
// as if its supplier were new. If fresh is true, the response cache is bypassed.
func (s *Service) readReviewed(ctx context.Context, e subject, r doc.Record, fresh bool) (doc.Result, error) {
	r.Type, r.Model, r.Review = r.Review.Type, "", nil
	t, err := s.cfg.Types.Get(ctx, r.Type)
	if err != nil {
		return doc.Result{}, nil // the type has been deleted
	}
	words, err := s.cfg.Reader.PageText(ctx, r)
	if err != nil {
		return doc.Result{}, nil // its password is gone or it is damaged; use the others
	}
	knowledge, err := s.cfg.Learner.With(ctx, r.Type, doc.AsLive, false)
	if err != nil {
		return doc.Result{}, err
	}
	results, err := s.cfg.Reader.Answers(ctx, r, words, []lesson.Knowledge{knowledge})
	if err != nil {
		return doc.Result{}, err
	}
	d := s.storedDocument(r, t)
	d.Record.Result, d.Result, d.Fresh, d.TrialRoute = nil, results[0], fresh, e.route
	if e.route == nil {
		d.Trial = &e.provider
	}
	return s.filler.Complete(pace.WithCaller(ctx, pace.Caller{Priority: doc.Batch}), d), nil
}

// StartEvaluation starts testing the named LLM on reviewed documents in the background, and returns the evaluation's
// initial state. by names the requesting user, and opts sets the number of documents and any route. It returns
// Conflict if an evaluation is already running or no document can be used.
func (s *Service) StartEvaluation(ctx context.Context, name, by string, opts doc.EvaluationOptions) (doc.Evaluation, error) {
	e, err := s.subjectOf(name, opts)
	if err != nil {
		return doc.Evaluation{}, err
	}
	kind, key := evaluationEntry(name, e.route)
	if old, ok := setting.New[doc.Evaluation](s.cfg.Gate.State, kind, key).Lookup(); ok && !old.Ended && time.Since(old.Seen) < heartbeatTimeout {
		return old, doc.Errorf(doc.Conflict, "%s is already being evaluated: %d of %d documents", describeEvaluated(old), old.Asked, old.Documents)
	}
	plan, documents, err := s.planEvaluation(ctx, e, opts)
	if err != nil {
		return doc.Evaluation{}, err
	}
	if len(documents) == 0 {
		return doc.Evaluation{}, doc.Errorf(doc.Conflict, "%s", plan.Why)
	}
	now := time.Now().UTC()
	t := doc.Evaluation{
		Provider: name, Model: plan.Model, Tried: providerDigest(e.provider), Member: s.cfg.Gate.Member, By: by, At: now, Seen: now,
		Documents: len(documents), Most: plan.Most, Route: e.route,
	}
	if e.route == nil {
		if err := s.evaluations().At(name).Delete(ctx); err != nil {
			return t, err
		}
	}
	if err := s.saveEvaluation(ctx, t, true); err != nil {
		return t, err
	}
	s.work.Go(func(ctx context.Context) {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		s.mu.Lock()
		s.trials[key] = cancel
		s.mu.Unlock()
		s.runEvaluation(ctx, t, e, documents)
	})
	return t, nil
}

// saveEvaluation stores t, the state of a test of an LLM on reviewed documents, in the cluster's shared state.
// create must be true for the first save. Otherwise, if the evaluation has been deleted in the meantime, it
// returns errDropped and stores nothing.
func (s *Service) saveEvaluation(ctx context.Context, t doc.Evaluation, create bool) error {
	kind, key := evaluationEntry(t.Provider, t.Route)
	return setting.New[doc.Evaluation](s.cfg.Gate.State, kind, key).Update(ctx, func(_ doc.Evaluation, version uint64, _ error) (doc.Evaluation, error) {
		if version == 0 && !create {
			return t, errDropped
		}
		return t, nil
	})
}

// errDropped indicates that the evaluation to be updated has been deleted.
var errDropped = errors.New("the entry has been deleted")

// runEvaluation evaluates e on the documents, a few at a time, while the cost stays within the estimate.
// It saves the progress and the result.
func (s *Service) runEvaluation(ctx context.Context, t doc.Evaluation, e subject, documents []doc.Record) {
	save := func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), heartbeatInterval)
		defer cancel()
		t.Seen = time.Now().UTC()
		if err := s.saveEvaluation(ctx, t, false); err != nil && !errors.Is(err, errDropped) {
			s.cfg.Logger.Warn("cannot save the model evaluation", "model", describeEvaluated(t), "error", err)
		}
	}
	var mu sync.Mutex
	for group := range slices.Chunk(documents, evalConcurrency) {
		if ctx.Err() != nil || t.Error != "" || t.Cost.Micros+int64(len(group))*(t.Most/int64(t.Documents)) > t.Most {
			break
		}
		var wg sync.WaitGroup
		for _, r := range group {
			wg.Go(func() {
				result, err := s.readReviewed(ctx, e, r, false)
				docType, typeErr := s.cfg.Types.Get(ctx, r.Review.Type)
				mu.Lock()
				defer mu.Unlock()
				if addCost(&t, result); err != nil {
					t.Error = err.Error()
				}
				if e.route == nil {
					addToEvaluation(&t, *r.Review, result)
				} else if typeErr == nil {
					addToRouteEvaluation(&t, docType, r, result)
				}
			})
		}
		wg.Wait()
		if time.Since(t.Seen) > heartbeatInterval {
			save()
		}
	}
	if t.Ended = true; ctx.Err() != nil {
		t.Error = "the evaluation was cancelled before all documents were processed"
	}
	slices.SortFunc(t.Fields, func(a, b doc.EvaluationField) int {
		return cmp.Or(cmp.Compare(a.Type, b.Type), cmp.Compare(a.Field, b.Field))
	})
	save()
}

// addCost counts a result and its cost in t, and ends t if no model has responded.
func addCost(t *doc.Evaluation, result doc.Result) {
	t.Asked++
	t.Cost.TokensIn, t.Cost.TokensOut = t.Cost.TokensIn+result.Usage.TokensIn, t.Cost.TokensOut+result.Usage.TokensOut
	t.Cost.Micros += result.Usage.Micros
	if result.Unanswered != "" && result.Usage.Questions == 0 { // the next request would fail too
		t.Error = "the model did not respond: see recto llm"
	}
}

// addToEvaluation compares the values of the model of t in result with those of the review.
func addToEvaluation(t *doc.Evaluation, review doc.Review, result doc.Result) {
	for name, right := range review.Labels {
		field := result.Field(name)
		if right == "" || result.Usage.Questions == 0 || field != nil && field.Type == doc.Table {
			continue
		}
		i := slices.IndexFunc(t.Fields, func(f doc.EvaluationField) bool { return f.Type == review.Type && f.Field == name })
		if i < 0 {
			i, t.Fields = len(t.Fields), append(t.Fields, doc.EvaluationField{Type: review.Type, Field: name})
		}
		counts := &t.Fields[i]
		k := slices.IndexFunc(result.Asked, func(v doc.LLMValue) bool { return v.Field == name })
		if k < 0 || field == nil {
			counts.None++
			continue
		}
		isRight := value.Equal(field.Type, result.Asked[k].Value, right)
		if isRight {
			counts.Right++
		} else {
			counts.Wrong++
		}
		if result.Asked[k].Confirmed {
			if counts.Accepted++; !isRight {
				counts.Missed++
			}
		}
	}
}
