package pages

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/search"
	"github.com/recto-edge/recto/node/sys/background"
)

const (
	minCopyWords   = 8  // distinct words; fewer, such as the caption of a photograph, identify no document
	maxCopyTerms   = 24 // words that select the candidates
	catchUpTimeout = 2 * time.Second
)

// Copy is a document that has all pages of another document, to judge by their text.
type Copy struct {
	ID       doc.ID
	HasOther bool // it has further pages with text
}

// FindCopies returns the other documents that have the text of every page of one of originals, ignoring case, accents and
// punctuation. A document can be listed once for each original. Errors: Unavailable.
func (s *Store) FindCopies(ctx context.Context, originals []doc.Record) (copies []Copy, err error) {
	if s == nil || len(originals) == 0 {
		return nil, nil
	}
	s.awaitIndexer(ctx)
	for _, r := range originals {
		own := search.Key(r.ReceivedAt, r.ID)
		text, _ := s.getText(string(own))
		digests := digestPages([]byte(text))
		err := s.Find(selectRareWords([]byte(text)), func(f *Found) error {
			for key := f.Next(); key != nil && ctx.Err() == nil; key = f.Next() {
				if bytes.Equal(key, own) || f.texts.Get(key) == nil || !f.loadText(key) {
					continue
				}
				other := digestPages(f.unpacked)
				if !slices.ContainsFunc(digests, func(d [sha256.Size]byte) bool { return !slices.Contains(other, d) }) {
					copies = append(copies, Copy{ID: doc.ID(key[len(key)-len(r.ID):]), HasOther: len(other) > len(digests)})
				}
			}
			return nil
		})
		if err != nil || ctx.Err() != nil {
			return nil, doc.Errorf(doc.Unavailable, "search for copies: %w", cmp.Or(err, ctx.Err()))
		}
	}
	return copies, nil
}

// awaitIndexer waits briefly until the documents that were processed before the call are indexed.
func (s *Store) awaitIndexer(ctx context.Context) {
	const pollInterval = 20 * time.Millisecond
	ctx, cancel := context.WithTimeout(ctx, catchUpTimeout)
	defer cancel()
	for processed := s.backlog.processed.Load(); s.backlog.indexed.Load() < processed && ctx.Err() == nil; {
		background.Sleep(ctx, pollInterval)
	}
}

// digestPages returns a digest of the folded text of each page that has any.
func digestPages(text []byte) (digests [][sha256.Size]byte) {
	for page := range search.SplitPages(text) {
		if folded := bytes.TrimSpace(search.Fold(page)); len(folded) > 0 {
			digests = append(digests, sha256.Sum256(folded))
		}
	}
	return digests
}

// selectRareWords returns a query that text and few other texts match, or an empty query if text is too short.
func selectRareWords(text []byte) (q search.Query) {
	words := bytes.Fields(search.Fold(text))
	rank := func(word []byte) int {
		if bytes.ContainsAny(word, "0123456789") { // the documents of one form differ mostly in their numbers
			return len(word) + maxTermBytes
		}
		return len(word)
	}
	slices.SortFunc(words, func(a, b []byte) int { return cmp.Or(rank(b)-rank(a), bytes.Compare(a, b)) })
	if words = slices.CompactFunc(words, bytes.Equal); len(words) < minCopyWords {
		return nil
	}
	for _, word := range words[:min(len(words), maxCopyTerms)] {
		q = append(q, search.Term{Pages: [][]byte{search.Fold(word)}})
	}
	return q
}
