// Package layoutstats counts how the documents of each learned layout were read, and finds the documents that a failed
// audit calls into question. It follows the document index in memory.
package layoutstats

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/store/digestcodec"
)

const (
	maxDocuments = 20_000 // the latest documents of a type that count
	trimSlack    = 2_000  // further entries that may accumulate before the oldest are dropped
	// suspectsLifetime is how long CountSuspects reuses its result, because health checks call it every few seconds.
	suspectsLifetime = 10 * time.Second
)

// Tracker holds an entry for the latest documents of each user's type. It is safe for concurrent use.
type Tracker struct {
	groups func(typeName string) [][]doc.ID
	record func(doc.ID) (doc.Record, bool)

	mu       sync.Mutex
	byType   map[string]map[doc.ID]*entry
	observed map[doc.ID]bool // documents whose digests may be outdated; nil once Load has succeeded

	counting  sync.Mutex
	suspects  map[string]int
	countedAt time.Time
}

// New returns an empty Tracker. groups returns the documents that teach a type, grouped by layout, newest first.
// record returns an indexed document.
func New(groups func(typeName string) [][]doc.ID, record func(doc.ID) (doc.Record, bool)) *Tracker {
	return &Tracker{
		groups: groups, record: record, byType: map[string]map[doc.ID]*entry{}, observed: map[doc.ID]bool{},
	}
}

// Observe must be called with every revision that the node indexes, including tombstones.
func (t *Tracker) Observe(r doc.Record) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.observed != nil {
		t.observed[r.ID] = true
	}
	for _, entries := range t.byType {
		delete(entries, r.ID)
	}
	if e := entryOf(r); e != nil {
		t.add(e)
	}
}

// DigestSource calls visit with every stored digest of the given name.
type DigestSource func(ctx context.Context, name string, visit func(doc.ID, []byte) error) error

// Load adds the documents that were indexed before the node started. Call it until it succeeds.
func (t *Tracker) Load(ctx context.Context, each DigestSource) error {
	err := each(ctx, DigestName, func(id doc.ID, digest []byte) error {
		e := &entry{id: id}
		if err := digestcodec.Decode(digest, e.code); err != nil {
			return fmt.Errorf("decode the digest of %s: %w", id, err)
		}
		t.mu.Lock()
		defer t.mu.Unlock()
		if !t.observed[id] {
			t.add(e)
		}
		return nil
	})
	if err != nil {
		return err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.observed = nil
	return nil
}

// IsLoaded reports whether Load has succeeded. Until then, the statistics are incomplete.
func (t *Tracker) IsLoaded() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.observed == nil
}

// add stores e. The caller must hold t.mu.
func (t *Tracker) add(e *entry) {
	entries := t.byType[e.typeName]
	if entries == nil {
		entries = map[doc.ID]*entry{}
		t.byType[e.typeName] = entries
	}
	entries[e.id] = e
	if len(entries) > maxDocuments+trimSlack {
		for _, old := range slices.SortedFunc(maps.Values(entries), newestFirst)[maxDocuments:] {
			delete(entries, old.id)
		}
	}
}

func newestFirst(a, b *entry) int {
	return cmp.Or(b.receivedAt.Compare(a.receivedAt), cmp.Compare(a.id, b.id))
}

// latestEntries returns the entries of a type that count, newest first.
func (t *Tracker) latestEntries(typeName string) []*entry {
	t.mu.Lock()
	entries := slices.Collect(maps.Values(t.byType[typeName]))
	t.mu.Unlock()
	slices.SortFunc(entries, newestFirst)
	return entries[:min(len(entries), maxDocuments)]
}

// Layouts returns the layouts of a type, as far as their documents lie within the access scope.
func (t *Tracker) Layouts(typeName string, scope accessscope.Scope) []Layout {
	groups := t.groups(typeName)
	layouts := summarise(groups, t.latestEntries(typeName), scope)
	for i, group := range groups {
		for _, id := range slices.Backward(group) {
			if e := t.findExample(typeName, id); e != nil && scope.At(e.receivedAt).Allows(e.typeName, e.sender) {
				layouts[i].countExample(e)
			}
		}
	}
	return slices.DeleteFunc(layouts, func(l Layout) bool { return l.Newest == "" })
}

// findExample returns the entry of an example, or nil. It reads the record only if the entry is not in memory.
func (t *Tracker) findExample(typeName string, id doc.ID) *entry {
	t.mu.Lock()
	e := t.byType[typeName][id]
	t.mu.Unlock()
	if e != nil {
		return e
	}
	r, _ := t.record(id)
	return entryOf(r)
}

// CountSuspects returns the number of Layout.Suspects of each type that has any. The result must not be changed.
func (t *Tracker) CountSuspects(now time.Time) map[string]int {
	t.counting.Lock()
	defer t.counting.Unlock()
	if now.Sub(t.countedAt) < suspectsLifetime || !t.IsLoaded() {
		return t.suspects
	}
	t.suspects, t.countedAt = map[string]int{}, now
	for _, name := range t.typesWithFailedAudits() {
		for _, l := range summarise(t.groups(name), t.latestEntries(name), accessscope.Scope{}) {
			if len(l.Suspects) > 0 {
				t.suspects[name] += len(l.Suspects)
			}
		}
	}
	return t.suspects
}

func (t *Tracker) typesWithFailedAudits() (names []string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for name, entries := range t.byType {
		for _, e := range entries {
			if e.isFailedAudit() {
				names = append(names, name)
				break
			}
		}
	}
	return names
}
