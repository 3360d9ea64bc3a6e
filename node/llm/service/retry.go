package service

import (
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
)

// A request that only an administrator can help, such as one with a rejected key or over a spending limit, is not
// repeated by itself. Its document goes on with the local result, and one call retries all such documents.

// RetryUnanswered queues, in the background, all unreviewed documents whose requests have failed, and returns their
// number. It returns Conflict if no model is available or a retry is already running.
func (s *Service) RetryUnanswered(ctx context.Context) (out doc.LLMRetryResult, err error) {
	settings, err := s.Settings().Get()
	if err != nil {
		return out, err
	}
	for _, p := range settings.Providers {
		if t, ok := s.models.CurrentOutage(p); ok && t.HasUnusableResponses() { // the retry shows whether that has been fixed
			s.models.ClearOutage(ctx, p)
		}
	}
	reason := "no model is enabled: see recto llm"
	for _, c := range s.availability() {
		if c.State == doc.ConnectionOK {
			reason = ""
			break
		}
		reason = c.Cause.Error()
	}
	if reason != "" {
		return out, doc.Errorf(doc.Conflict, "no model is available: %s", reason)
	}
	if !s.retrying.TryLock() {
		return out, doc.Errorf(doc.Conflict, "these documents are already being retried")
	}
	found := s.unansweredDocuments()
	s.work.Go(func(ctx context.Context) {
		defer s.retrying.Unlock()
		if err := s.requeueUnanswered(ctx, found); err != nil && ctx.Err() == nil {
			s.cfg.Logger.Warn("cannot retry all documents without an LLM response", "error", err)
		}
	})
	return doc.LLMRetryResult{Documents: len(found)}, nil
}

func (s *Service) unansweredDocuments() []doc.ID {
	return s.backlog.find(func(e *backlogEntry) bool { return e.kind == forRetry })
}

// requeueUnanswered queues those of the given documents that still need a retry.
func (s *Service) requeueUnanswered(ctx context.Context, ids []doc.ID) error {
	for _, id := range ids {
		r, err := s.cfg.Documents.Get(ctx, id)
		if err == nil && waitKindOf(r) == forRetry {
			err = s.requeueDocument(ctx, r, doc.ByModels)
		}
		if err != nil && doc.CodeOf(err) != doc.NotFound {
			return err
		}
	}
	return nil
}

// formerOutage returns the shared state entry that releases up to 0.11.0 write when they leave a document unanswered.
func (s *Service) formerOutage() setting.Setting[struct{}] {
	return setting.New[struct{}](s.cfg.Gate.State, "model-outage", "last")
}

// adoptUnanswered retries the documents that an earlier release has left unanswered, once a model is available.
func (s *Service) adoptUnanswered(ctx context.Context) error {
	if !s.formerOutage().Exists() || !s.backlog.isLoaded() ||
		!slices.ContainsFunc(s.Now(ctx), func(c doc.Connection) bool { return c.State == doc.ConnectionOK }) {
		return nil
	}
	if err := s.requeueUnanswered(ctx, s.unansweredDocuments()); err != nil {
		return err
	}
	return s.formerOutage().Delete(ctx)
}

// requeueDocument queues the document r to be processed again. It is extracted again, at no cost, and its LLM
// requests are sent. by names who caused this, for the document's history. A concurrent change to the document is
// not an error.
func (s *Service) requeueDocument(ctx context.Context, r doc.Record, by string) error {
	next, err := r.Next(doc.StateQueued, by, time.Now().UTC())
	if err != nil {
		return err
	}
	next.Attempts = 0
	if _, err = s.cfg.Documents.Append(ctx, next); doc.CodeOf(err) == doc.Conflict {
		return nil
	}
	return err
}
