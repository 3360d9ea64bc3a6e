package learn

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
)

// The words of every teacher are kept in the cluster's store, and so in backups. A node that has neither memory nor a
// cache relearns from them without OCR. Unlike memory, they stay valid when learnerVersion changes.

const wordsPrefix = "page-text/"

func wordsFolder(id doc.ID) string { return wordsPrefix + string(id) + "/" }

// wordsBacklog holds the documents whose stored words may have to be written or deleted. It is guarded by Learner.mu.
type wordsBacklog struct {
	documents map[doc.ID]bool
	all       bool // the store has to be compared with all teachers
	added     chan struct{}
}

// DeleteWords deletes the stored words of a document. It is part of the document's erasure, and is idempotent.
func (l *Learner) DeleteWords(ctx context.Context, id doc.ID) error {
	keys, err := l.cfg.Objects.Keys(ctx, wordsFolder(id))
	if err == nil {
		err = l.deleteObjects(ctx, keys)
	}
	if err != nil {
		return fmt.Errorf("delete the words that were kept for learning: %w", err)
	}
	return nil
}

func (l *Learner) deleteObjects(ctx context.Context, keys []string) (err error) {
	for _, key := range keys {
		err = errors.Join(err, l.cfg.Objects.Delete(ctx, key))
	}
	return err
}

// readStoredWords returns the newest stored words of a document, and false if there are none that can be read.
func (l *Learner) readStoredWords(ctx context.Context, id doc.ID) (words doc.Reading, ok bool) {
	keys, err := l.cfg.Objects.Keys(ctx, wordsFolder(id))
	if err != nil || len(keys) == 0 {
		return words, false
	}
	body, err := l.cfg.Objects.Get(ctx, keys[len(keys)-1])
	ok = err == nil && decompress(body, &words) == nil
	return words, ok
}

// scheduleWords adds documents to the backlog, or all documents.
func (l *Learner) scheduleWords(ids []doc.ID, all bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, id := range ids {
		l.words.documents[id] = true
	}
	l.words.all = l.words.all || all
	notify(l.words.added)
}

// maintainWords works off the backlog until ctx ends.
func (l *Learner) maintainWords(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-l.words.added:
		}
		if err := l.syncWords(ctx); err != nil && ctx.Err() == nil {
			l.log.Warn("cannot update the stored words of reviewed documents; retrying in a minute", "error", err)
			background.Sleep(ctx, retryPause)
		}
	}
}

// syncWords works off the backlog once. What fails stays in the backlog, and the last error is returned.
func (l *Learner) syncWords(ctx context.Context) (err error) {
	l.mu.Lock()
	ids, all := slices.Collect(maps.Keys(l.words.documents)), l.words.all
	l.words.documents, l.words.all = map[doc.ID]bool{}, false
	l.mu.Unlock()
	if all {
		differing, listErr := l.findDifferingWords(ctx)
		if ids, err = append(ids, differing...), listErr; err != nil {
			l.scheduleWords(nil, true)
		}
	}
	for _, id := range ids {
		if ctx.Err() != nil {
			return context.Cause(ctx) // the next start compares all documents
		}
		if failed := l.syncDocumentWords(ctx, id); failed != nil {
			err = failed
			l.scheduleWords([]doc.ID{id}, false)
		}
	}
	return err
}

// findDifferingWords returns the teachers without stored words, and the other documents that have some.
func (l *Learner) findDifferingWords(ctx context.Context) ([]doc.ID, error) {
	keys, err := l.cfg.Objects.Keys(ctx, wordsPrefix)
	if err != nil {
		return nil, err
	}
	surplus := map[doc.ID]bool{}
	for _, key := range keys {
		id, _, _ := strings.Cut(strings.TrimPrefix(key, wordsPrefix), "/")
		surplus[doc.ID(id)] = true
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	var missing []doc.ID
	for _, s := range l.types {
		for id := range s.teachers {
			if !surplus[id] {
				missing = append(missing, id)
			}
			delete(surplus, id)
		}
	}
	return slices.AppendSeq(missing, maps.Keys(surplus)), nil
}

// syncDocumentWords stores the cached words of a teacher, or deletes those of a document that teaches nothing. If the
// document is erased meanwhile, that change returns it to the backlog.
func (l *Learner) syncDocumentWords(ctx context.Context, id doc.ID) error {
	r, known := l.cfg.Documents.Known(id)
	if !known || !l.cfg.Documents.IsComplete() { // a restore is under way, and a comparison of all documents follows
		return nil
	}
	if teachingType(r) == "" {
		return l.DeleteWords(ctx, id)
	}
	words, cached := l.cfg.Documents.CachedReading(r)
	if !cached { // another node has read the document, or it is password-protected
		return nil
	}
	return l.storeWords(ctx, r, words)
}

// storeWords stores the words of the teacher r unless they are stored already, and deletes those of earlier readings.
func (l *Learner) storeWords(ctx context.Context, r doc.Record, words doc.Reading) error {
	body, err := compress(words)
	if err != nil {
		return err
	}
	keys, err := l.cfg.Objects.Keys(ctx, wordsFolder(r.ID))
	if err != nil {
		return err
	}
	sum := sha256.Sum256(body)
	suffix := fmt.Sprintf("-%x.json.gz", sum[:8])
	others := slices.DeleteFunc(slices.Clone(keys), func(key string) bool { return strings.HasSuffix(key, suffix) })
	if len(others) == len(keys) {
		if err := l.cfg.Objects.Put(ctx, fmt.Sprintf("%s%010d%s", wordsFolder(r.ID), r.Revision, suffix), body); err != nil {
			return err
		}
	}
	return l.deleteObjects(ctx, others)
}
