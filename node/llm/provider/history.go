package provider

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

const (
	// maxFailedDocuments is the number of failed documents in a row that start an advisory outage.
	maxFailedDocuments = 3
	// sizeMemory is how long an answer proves that the provider's rate limit admits a request of its size.
	sizeMemory = 10 * time.Minute
)

// history holds what this process's requests have shown about one model. It is safe for concurrent use.
type history struct {
	outage  atomic.Pointer[Outage] // of a Client without shared state
	answers atomic.Int64

	sampling   chan struct{} // a lock whose wait can be cancelled; guards lastSample
	lastSample sampleResult

	mu         sync.Mutex
	tuning     tuning
	failed     []doc.ID  // since the last answer
	unstableAt time.Time // of the last failure that no document can have caused
	largest    int       // the tokens of the largest request that was answered recently
	largestAt  time.Time
}

// historyOf returns the history of the provider's model.
func (c *Client) historyOf(p doc.Provider) *history {
	c.mu.Lock()
	defer c.mu.Unlock()
	h, ok := c.histories[OutageKey(p)]
	if !ok {
		h = &history{sampling: make(chan struct{}, 1)}
		c.histories[OutageKey(p)] = h
	}
	return h
}

// currentTuning returns what earlier responses have shown about the model.
func (h *history) currentTuning() tuning {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.tuning
}

// tune changes the tuning for later requests.
func (h *history) tune(change func(*tuning)) {
	h.mu.Lock()
	defer h.mu.Unlock()
	change(&h.tuning)
}

func (h *history) addAnswer(tokens int) {
	h.answers.Add(1)
	h.mu.Lock()
	defer h.mu.Unlock()
	h.failed = nil
	if tokens >= h.largest || time.Since(h.largestAt) > sizeMemory {
		h.largest, h.largestAt = tokens, time.Now()
	}
}

// hasAnswered reports whether the model has recently answered a request of at least the given size.
func (h *history) hasAnswered(tokens int) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return tokens <= h.largest && time.Since(h.largestAt) <= sizeMemory
}

// addFailedDocument reports whether maxFailedDocuments have now failed since the last answer.
func (h *history) addFailedDocument(id doc.ID) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	if len(h.failed) < maxFailedDocuments && !slices.Contains(h.failed, id) {
		h.failed = append(h.failed, id)
	}
	return len(h.failed) == maxFailedDocuments
}

func (h *history) markUnstable() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.unstableAt = time.Now()
}

// WasUnstableSince reports whether the model of p has failed after t on the sample, or on a request that it then answered.
func (c *Client) WasUnstableSince(p doc.Provider, t time.Time) bool {
	h := c.historyOf(p)
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.unstableAt.After(t)
}
