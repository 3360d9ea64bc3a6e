package service

import (
	"cmp"
	"context"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
)

// A failed attempt appends no revision. So that the health checks of all nodes warn, the shared state names one of the
// documents that are being retried. The entry expires with the document's next revision.

const retryKind = "model-retry"

// retriedDocument is a revision whose request has failed although the model answers the sample.
type retriedDocument struct {
	ID       doc.ID    `json:"id"`
	Revision uint64    `json:"revision"`
	Since    time.Time `json:"since"`
	Error    string    `json:"error"`
}

func (s *Service) sharedRetry() setting.Setting[retriedDocument] {
	return setting.New[retriedDocument](s.cfg.Gate.State, retryKind, "document")
}

// recordRetry notes that the request of r has failed with the given message.
func (s *Service) recordRetry(ctx context.Context, r doc.Record, message string) {
	entry := s.backlog.update(r, func(e *backlogEntry) {
		e.lastError, e.failingSince = message, cmp.Or(e.failingSince, time.Now())
	})
	if s.applySharedRetry() {
		return
	}
	if err := s.sharedRetry().Overwrite(ctx, retriedDocument{r.ID, r.Revision, entry.failingSince, message}); err != nil {
		s.cfg.Logger.Info("cannot share a failed LLM request with other nodes", "id", r.ID, "error", err)
	}
}

// applySharedRetry copies the shared entry to this node's backlog, and reports whether its document still waits.
func (s *Service) applySharedRetry() bool {
	shared, ok := s.sharedRetry().Lookup()
	if !ok {
		return false
	}
	var r doc.Record
	r.ID, r.Revision = shared.ID, shared.Revision
	return s.backlog.update(r, func(e *backlogEntry) {
		e.lastError, e.failingSince = cmp.Or(e.lastError, shared.Error), cmp.Or(e.failingSince, shared.Since)
	}).kind != notWaiting
}
