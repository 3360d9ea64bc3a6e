//go:build linux

package chaos

import (
	"context"
	"errors"
	"math/rand/v2"
	"time"

	"github.com/recto-edge/recto/lab/chaos/history"
	"github.com/recto-edge/recto/node/doc"
)

// Eraser is a System that can erase documents.
type Eraser interface {
	// Erase asks the node m to erase a document, and returns nil if m acknowledged the erasure.
	Erase(ctx context.Context, m *Member, id doc.ID) error
}

// Erase implements Eraser.
func (r *Recto) Erase(ctx context.Context, m *Member, id doc.ID) error {
	x := r.client(m)
	if x == nil {
		return errors.New("the node has no address yet")
	}
	_, err := x.Erase(ctx, id)
	if doc.DetailOf(err) == doc.DetailRelatedDocuments { // a node of an earlier release knows no choice
		_, err = x.EraseWithChoice(ctx, id, doc.KeepRelated)
	}
	return err
}

const (
	// erasedShare is the share of a seed's documents that are erased.
	erasedShare = 0.15
	// maxEraseDelay is the longest time from an upload to its erasure. It lets erasures meet documents that are
	// queued, being read or finished.
	maxEraseDelay = 2 * time.Second
	// eraseAttemptTime is how long a client waits for the response to one erasure.
	eraseAttemptTime = 10 * time.Second
)

// eraseAfter erases a document once all its uploads have been acknowledged. Each upload reports its result on one of
// the channels. Like an upload, the erasure is repeated on random nodes until one acknowledges it.
func (l *Load) eraseAfter(ctx context.Context, id doc.ID, uploads []<-chan bool, seed uint64) {
	s, ok := l.c.cfg.System.(Eraser)
	if !ok {
		return
	}
	l.wg.Go(func() {
		for _, acked := range uploads {
			if !<-acked {
				return
			}
		}
		r := rand.New(rand.NewPCG(seed, 4))
		pause(ctx, time.Duration(r.Int64N(int64(maxEraseDelay))))
		l.repeatOnAnyNode(ctx, r, func(ctx context.Context, m *Member) bool { return l.attemptErasure(ctx, s, m, id) })
	})
}

// attemptErasure sends one erasure to the node m, records it, and reports whether it was acknowledged.
func (l *Load) attemptErasure(ctx context.Context, s Eraser, m *Member, id doc.ID) bool {
	ctx, cancel := context.WithTimeout(ctx, eraseAttemptTime)
	defer cancel()
	op := history.Erasure{ID: id, Member: m.Name, Start: time.Now()}
	err := s.Erase(ctx, m, id)
	if op.End, op.Acked = time.Now(), err == nil; err != nil {
		op.Problem = err.Error()
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.h.Erasures = append(l.h.Erasures, op)
	return op.Acked
}
