package service

import (
	"cmp"
	"context"
	"hash/crc32"
	"strconv"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
)

// A failed attempt appends no revision, and any node may make the next one. Nodes therefore share their attempts in a
// fixed number of slots, which need no cleanup. Two documents that compete for a slot only get more attempts.

const (
	attemptsKind     = "model-attempts"
	attemptSlotCount = 64
)

// sharedAttempts holds the attempts of a revision whose request has failed although the model answers the sample.
type sharedAttempts struct {
	ID          doc.ID    `json:"id"`
	Revision    uint64    `json:"revision"`
	Since       time.Time `json:"since"`
	Error       string    `json:"error"`
	Failures    int       `json:"failures,omitempty"`
	Throttles   int       `json:"throttles,omitempty"`
	IsLast      bool      `json:"last,omitempty"`
	WasUnstable bool      `json:"unstable,omitempty"`
}

func (s *Service) attemptSlots() setting.Group[sharedAttempts] {
	return setting.NewGroup[sharedAttempts](s.cfg.Gate.State, attemptsKind)
}

func (s *Service) attemptSlot(id doc.ID) setting.Setting[sharedAttempts] {
	return s.attemptSlots().At(strconv.Itoa(int(crc32.ChecksumIEEE([]byte(id)) % attemptSlotCount)))
}

// shareAttempts records for all nodes that the request of r has failed with the given message.
func (s *Service) shareAttempts(ctx context.Context, r doc.Record, message string) {
	e := s.backlog.update(r, func(e *backlogEntry) {
		e.lastError, e.failingSince = message, cmp.Or(e.failingSince, time.Now())
	})
	shared := sharedAttempts{r.ID, r.Revision, e.failingSince, message, e.failures, e.throttles, e.isLast, e.wasUnstable}
	if err := s.attemptSlot(r.ID).Overwrite(ctx, shared); err != nil {
		s.cfg.Logger.Info("cannot share a failed LLM request with other nodes", "id", r.ID, "error", err)
	}
}

// mergeAttempts adopts the shared attempts of a revision that still waits, if this node has counted fewer.
func (b *backlog) mergeAttempts(shared sharedAttempts) {
	b.mu.Lock()
	defer b.mu.Unlock()
	e := b.entries[shared.ID]
	if e == nil || e.revision != shared.Revision || shared.Failures+shared.Throttles <= e.failures+e.throttles {
		return
	}
	e.failures, e.throttles = max(e.failures, shared.Failures), max(e.throttles, shared.Throttles)
	e.isLast, e.wasUnstable = shared.IsLast, e.wasUnstable || shared.WasUnstable
	e.lastError, e.failingSince = shared.Error, shared.Since
}
