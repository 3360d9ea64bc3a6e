package learn

import (
	"context"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
)

const (
	// readTimeout is how long one document may delay a catch-up. A document that needs longer is read in the
	// background, within slowReadTimeout.
	readTimeout     = 2 * time.Minute
	slowReadTimeout = 30 * time.Minute
)

// loadWords returns the words of a teacher from the cheapest source: this node's cache, the cluster's store, another
// node's cache, or the original.
func (l *Learner) loadWords(ctx context.Context, r doc.Record) (doc.Reading, error) {
	if words, ok := l.cfg.Documents.CachedReading(r); ok {
		return words, nil
	}
	if words, ok := l.readStoredWords(ctx, r.ID); ok {
		return words, nil
	}
	return l.cfg.Documents.Reading(ctx, r)
}

// loadedDocument is the latest revision of a document, with its words if it teaches.
type loadedDocument struct {
	record doc.Record
	words  doc.Reading
	err    error
}

// loadTeacher loads a document for a catch-up. It waits for as long as the whole store is unavailable, because memory
// would otherwise lack every document. An error therefore concerns this document alone, unless ctx has ended.
func (l *Learner) loadTeacher(ctx context.Context, id doc.ID) (out loadedDocument) {
	for retried := false; ; retried = true {
		if out.record, _ = l.cfg.Documents.Known(id); teachingType(out.record) == "" {
			return out
		}
		attempt, cancel := context.WithTimeout(ctx, readTimeout)
		out.words, out.err = l.loadWords(attempt, out.record)
		cancel()
		if doc.CodeOf(out.err) != doc.Unavailable || !l.waitForStore(ctx, id) && retried {
			return out
		}
	}
}

// waitForStore waits until the store responds, and reports whether that took more than one attempt.
func (l *Learner) waitForStore(ctx context.Context, id doc.ID) (waited bool) {
	for {
		_, err := l.cfg.Objects.Keys(ctx, wordsFolder(id))
		if err == nil {
			break
		}
		l.reportProgress(func(p *Progress) { p.StoreError = message(err) })
		if waited = true; !background.Sleep(ctx, catchUpPause) {
			return false
		}
	}
	if waited {
		l.reportProgress(func(p *Progress) { p.StoreError = "" })
	}
	return waited
}

// prefetch loads documents in the background, Config.Parallel at a time. Each call of next returns the next one. stop
// ends the loading and waits for it.
func (l *Learner) prefetch(ctx context.Context, ids []doc.ID) (next func() loadedDocument, stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var loading sync.WaitGroup
	var started []chan loadedDocument
	next = func() loadedDocument {
		for ; len(ids) > 0 && len(started) < l.cfg.Parallel; ids = ids[1:] {
			id, result := ids[0], make(chan loadedDocument, 1)
			loading.Go(func() { result <- l.loadTeacher(ctx, id) })
			started = append(started, result)
		}
		first := started[0]
		started = started[1:]
		return <-first
	}
	return next, func() { cancel(); loading.Wait() }
}
