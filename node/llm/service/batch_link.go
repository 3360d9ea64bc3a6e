package service

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/llm/provider"
)

// linkFromEgressLog calls fill.LinkBatchRequest for the requests of the batch b, if that was not done at its submission.
// Every node does so once, because the node that collects the batch may not.
func (s *Service) linkFromEgressLog(ctx context.Context, tag string, b batchJob) error {
	if _, isDone := s.linkedBatches.Load(tag); isDone || b.IsLinked || b.ID == "" {
		return nil
	}
	for _, l := range b.Lines {
		q, ok, err := s.restoreRequest(ctx, b, l)
		if ok {
			err = fill.LinkBatchRequest(ctx, s.cfg.Answers, q)
		}
		if ctx.Err() != nil || doc.CodeOf(err) == doc.Unavailable {
			return err
		}
		if err != nil && doc.CodeOf(err) != doc.NotFound {
			s.cfg.Logger.Warn("cannot look up a request of an LLM batch; it may be repeated", "id", l.Sending.Document, "error", err)
		}
	}
	s.linkedBatches.Store(tag, true)
	return nil
}

// restoreRequest returns the request of line l of the batch b. ok is false if the egress log lacks its body, or if the
// model, the document or its type has changed since the submission.
func (s *Service) restoreRequest(ctx context.Context, b batchJob, l doc.BatchLine) (q fill.Request, ok bool, err error) {
	settings, err := s.Settings().Get()
	p, _ := settings.Provider(b.Provider)
	if err != nil || l.Number == 0 || p.Model != l.Sending.Model {
		return q, false, err
	}
	d, err := s.loadDocument(ctx, l.Sending.Document)
	if err != nil || d.Record.UpdatedAt.After(b.At) {
		return q, false, err
	}
	if change, err := s.cfg.TypeHistory.Find(ctx, d.Record, d.Type); err != nil || change != nil {
		return q, false, err
	}
	_, body, err := s.Entry(ctx, doc.EgressEntryID(l.Member, l.Number))
	if err != nil || body == nil {
		return q, false, err
	}
	if q.LLMRequest, err = provider.ParseUserMessage(body); err != nil {
		return q, false, err
	}
	q.Sending, q.Key, q.Subject = l.Sending, l.Key, fill.SubjectKey(d.Record.ID, p, d.Type, q.LLMRequest)
	return q, true, nil
}
