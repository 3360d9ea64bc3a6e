package bucket

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
)

const pendingPageSize = 100 // pending objects fetched per query

// Prefixes of the status notes about work that failed in a bucket. The reason follows the prefix.
const (
	notWritten = doc.ResultsWait
	notTagged  = "objects are not tagged: "
	notMoved   = "objects are not moved or deleted: "
)

// runWriteBack writes results back and tags, moves or deletes imported objects as configured, until ctx ends.
func (w *watcher) runWriteBack(ctx context.Context) {
	tick := time.NewTicker(w.b.cfg.Look)
	defer tick.Stop()
	for {
		err := w.processPending(ctx)
		if ctx.Err() != nil {
			return
		}
		w.setStatusNote(notWritten, messageOf(err))
		if err != nil && !background.Sleep(ctx, initialBackoff) {
			return
		}
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		case <-w.writeBackDue:
		}
	}
}

// processPending makes one pass over the imported objects that wait for their extraction result, and writes each
// result back to the bucket. An object that fails does not block the others; later passes retry it last. The pass
// ends early if the server does not respond for many objects in a row. If any object failed, it returns one of the
// errors.
func (w *watcher) processPending(ctx context.Context) (failure error) {
	consecutiveFailures := 0
	for after := ""; ; {
		keys, err := w.b.index.listPending(w.addr.bucketURL(), w.addr.prefix, after, pendingPageSize)
		if err != nil {
			return err
		}
		if len(keys) == 0 {
			return cmp.Or(w.retryFailedWriteBacks(ctx), failure)
		}
		for _, key := range keys {
			if _, failedBefore := w.failedWriteBacks[key]; failedBefore {
				continue
			}
			err := w.tryWriteBack(ctx, key)
			failure = cmp.Or(err, failure)
			if consecutiveFailures++; err == nil || errors.Is(err, errRefused) {
				consecutiveFailures = 0
			}
			if consecutiveFailures >= maxConsecutiveFailures || ctx.Err() != nil {
				return failure
			}
		}
		after = keys[len(keys)-1]
	}
}

// retryFailedWriteBacks tries again to write back the extraction results that could not be written to the bucket
// earlier. It starts with the object that was tried longest ago, and stops if many in a row fail again. If any
// object fails, it returns one of the errors.
func (w *watcher) retryFailedWriteBacks(ctx context.Context) (failure error) {
	before := time.Now().Add(-w.b.cfg.Look)
	keys := slices.SortedFunc(maps.Keys(w.failedWriteBacks), func(a, b string) int { return w.failedWriteBacks[a].at.Compare(w.failedWriteBacks[b].at) })
	failures := 0
	for _, key := range keys {
		u := w.failedWriteBacks[key]
		if failures >= maxConsecutiveFailures || u.at.After(before) {
			failure = cmp.Or(failure, u.err)
			break
		}
		err := w.tryWriteBack(ctx, key)
		failure = cmp.Or(err, failure)
		if failures++; err == nil {
			failures = 0
		}
	}
	return failure
}

// writeBackFailure records the last failed write-back of an object.
type writeBackFailure struct {
	at  time.Time // time of the last attempt
	err error
}

// tryWriteBack writes one object's result back to the bucket, and records or clears the object's failure for later
// retries.
func (w *watcher) tryWriteBack(ctx context.Context, key string) error {
	err := w.writeBack(ctx, key)
	if err == nil {
		delete(w.failedWriteBacks, key)
	} else if ctx.Err() == nil {
		err = &doc.Error{Code: doc.CodeOf(err), Err: err, Message: fmt.Sprintf("imported object %s: %s", key, messageOf(err))}
		w.failedWriteBacks[key] = writeBackFailure{time.Now(), err}
	}
	return err
}

// setStatusNote adds, replaces or removes a warning in the bucket's status. The warning's text is prefix followed
// by reason. It replaces any warning that begins with the same prefix. An empty reason removes the warning.
func (w *watcher) setStatusNote(prefix, reason string) {
	w.mu.Lock()
	same := reason == "" && !slices.ContainsFunc(w.status.Notes, func(n string) bool { return strings.HasPrefix(n, prefix) }) || slices.Contains(w.status.Notes, prefix+reason)
	w.mu.Unlock()
	if same {
		return
	}
	w.updateStatus(func(s *doc.Bucket) {
		s.Notes = slices.DeleteFunc(slices.Clone(s.Notes), func(n string) bool { return strings.HasPrefix(n, prefix) })
		if reason != "" {
			s.Notes = append(s.Notes, prefix+reason)
		}
	})
}
