package worker

import (
	"slices"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// maxViewCachePages is the number of pages whose text is cached for viewing.
const maxViewCachePages = 1000

// viewCache is an LRU cache of the page text of documents that users are viewing. One view requests the text again
// for every page and image, and decompressing it takes longer the more pages there are.
type viewCache struct {
	mu      sync.Mutex
	entries []viewCacheEntry // most recently used last
}

// viewCacheEntry holds the cached page text of one file.
type viewCacheEntry struct {
	// SHA-256 of the file
	sum   string
	words doc.Reading
	// time of last use
	at time.Time
}

func (s *viewCache) get(digest string) (doc.Reading, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	i := s.index(digest)
	if i < 0 {
		return doc.Reading{}, false
	}
	found := s.entries[i]
	found.at = time.Now()
	s.entries = append(slices.Delete(s.entries, i, i+1), found)
	return found.words, true
}

// put caches the page text of the file with the given SHA-256, and evicts the least recently used documents while
// there are too many pages. The newest document is kept whatever its size.
func (s *viewCache) put(digest string, words doc.Reading) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if i := s.index(digest); i >= 0 {
		s.entries = slices.Delete(s.entries, i, i+1)
	}
	s.entries = append(s.entries, viewCacheEntry{digest, words, time.Now()})
	pages := 0
	for i := len(s.entries) - 1; i >= 0; i-- {
		if pages += len(s.entries[i].words.Pages); pages > maxViewCachePages && i < len(s.entries)-1 {
			s.entries = slices.Delete(s.entries, 0, i+1)
			return
		}
	}
}

func (s *viewCache) remove(digest string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.entries = slices.DeleteFunc(s.entries, func(l viewCacheEntry) bool { return l.sum == digest })
}

// expire evicts the entries that have not been used since the given time.
func (s *viewCache) expire(since time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.entries = slices.DeleteFunc(s.entries, func(l viewCacheEntry) bool { return l.at.Before(since) })
}

// index returns the position of the entry for the file with the given SHA-256, or -1. The caller must hold s.mu.
func (s *viewCache) index(digest string) int {
	return slices.IndexFunc(s.entries, func(l viewCacheEntry) bool { return l.sum == digest })
}
