package reader

import (
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
)

// maxDecryptedBytes limits the compressed size of the cached pages of encrypted documents. It is enough for about
// 10,000 pages.
const maxDecryptedBytes = 32 << 20

// decryptedPageCache is an LRU cache for the pages of password-protected files. It is kept in memory only, so that
// the pages, like the password, do not outlive the process.
type decryptedPageCache struct {
	max     int // bytes
	mu      sync.Mutex
	size    int
	entries []decryptedEntry // most recently used last
}

// decryptedEntry holds the cached page text of one password-protected file.
type decryptedEntry struct {
	key string
	// the pages as compressed JSON
	packed []byte
}

func (s *decryptedPageCache) put(key string, pages doc.Reading) {
	packed, err := marshalCompressed(pages) // a long document has a million words
	if err != nil {
		return // the file will be read again
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.deleteFuncLocked(func(e decryptedEntry) bool { return e.key == key })
	s.entries, s.size = append(s.entries, decryptedEntry{key, packed}), s.size+len(packed)
	for s.size > s.max {
		first := s.entries[0].key
		s.deleteFuncLocked(func(e decryptedEntry) bool { return e.key == first })
	}
}

func (s *decryptedPageCache) get(key string) (doc.Reading, bool) {
	s.mu.Lock()
	i := slices.IndexFunc(s.entries, func(e decryptedEntry) bool { return e.key == key })
	if i < 0 {
		s.mu.Unlock()
		return doc.Reading{}, false
	}
	found := s.entries[i]
	s.entries = append(slices.Delete(s.entries, i, i+1), found)
	s.mu.Unlock()
	var pages doc.Reading
	return pages, unmarshalCompressed(found.packed, &pages) == nil
}

func (s *decryptedPageCache) deletePrefix(prefix string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.deleteFuncLocked(func(e decryptedEntry) bool { return strings.HasPrefix(e.key, prefix) })
}

// deleteFuncLocked removes the entries for which match returns true. The caller must hold s.mu.
func (s *decryptedPageCache) deleteFuncLocked(match func(decryptedEntry) bool) {
	s.entries = slices.DeleteFunc(s.entries, func(e decryptedEntry) bool {
		if !match(e) {
			return false
		}
		s.size -= len(e.packed)
		return true
	})
}
