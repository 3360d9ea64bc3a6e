package review

import (
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// maxLearnedEntries is the number of documents for which the outcome of learning is cached. It can be small,
// because reviewers request it immediately.
const maxLearnedEntries = 256

// learnedCache holds what was learned from the most recent reviews on this node. It is cleared when full.
type learnedCache struct {
	mu   sync.Mutex
	last map[doc.ID]lesson.Learned
}

func (t *learnedCache) put(id doc.ID, l lesson.Learned) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.last == nil || len(t.last) >= maxLearnedEntries {
		t.last = map[doc.ID]lesson.Learned{}
	}
	t.last[id] = l
}

// Learned returns what was learned from a document's last review, if that review was made recently on this node.
func (s *Service) Learned(id doc.ID) lesson.Learned {
	s.learned.mu.Lock()
	defer s.learned.mu.Unlock()
	return s.learned.last[id]
}
