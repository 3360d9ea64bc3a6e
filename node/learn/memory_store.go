package learn

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// gathered is the delay between a change of memory and its storage, so that one write covers several changes.
const gathered = 5 * time.Second

// storeMemories stores changed memories until ctx ends, and once more after that. Changes that a crash has lost are
// learned again from the reviews at the next start.
func (l *Learner) storeMemories(ctx context.Context) {
	for ctx.Err() == nil {
		select {
		case <-l.unstored:
		case <-ctx.Done():
		}
		pause := time.NewTimer(gathered)
		select {
		case <-pause.C:
		case <-ctx.Done():
		}
		pause.Stop()
		l.storeAll(context.WithoutCancel(ctx))
	}
}

// storeAll stores the memories that changed.
func (l *Learner) storeAll(ctx context.Context) {
	l.storing.Lock()
	defer l.storing.Unlock()
	for _, name := range l.names() {
		l.storeChanged(ctx, name)
	}
}

func (l *Learner) storeChanged(ctx context.Context, name string) {
	l.mu.Lock()
	s := l.stateOf(name)
	now, before := s.memory, s.stored
	l.mu.Unlock()
	if now.Memory == nil || before.memory == now {
		return
	}
	key, err := l.storeMemory(ctx, name, now)
	if err == nil {
		l.mu.Lock()
		s.stored = storedMemory{now, key}
		l.mu.Unlock()
		if before.key != "" {
			err = l.cfg.Own.Delete(ctx, before.key)
		}
	}
	if err != nil {
		l.log.Warn("cannot store the vendor memory; it will be rebuilt at the next start", "type", name, "error", err)
	}
}

// storedMemory is the memory of a type that was stored last, with the key of its object.
type storedMemory struct {
	memory *remembered
	key    string
}

func (l *Learner) storeMemory(ctx context.Context, name string, m *remembered) (key string, err error) {
	var b bytes.Buffer
	z := gzip.NewWriter(&b)
	if err := errors.Join(json.NewEncoder(z).Encode(m), z.Close()); err != nil {
		return "", fmt.Errorf("store memory: %w", err)
	}
	sum := sha256.Sum256(b.Bytes()) // lets the store detect corruption; keys from earlier versions have no digest
	key = fmt.Sprintf("%s%s/%020d-%x.json.gz", memoryPrefix, name, time.Now().UnixNano(), sum[:8])
	return key, l.cfg.Own.Put(ctx, key, b.Bytes())
}

// loadMemory returns the newest stored memory of a type, or an empty one if that cannot be read. catchUp adds the
// reviews that it lacks.
func (l *Learner) loadMemory(ctx context.Context, name string) *remembered {
	keys, err := l.cfg.Own.Keys(ctx, memoryPrefix+name+"/")
	if err == nil && len(keys) > 0 {
		key := keys[len(keys)-1]
		for _, old := range keys[:len(keys)-1] { // left by a crash, or brought back by a backup
			if err := l.cfg.Own.Delete(ctx, old); err != nil {
				l.log.Warn("cannot remove an old vendor memory", "type", name, "error", err)
			}
		}
		var m *remembered
		if m, err = readMemory(ctx, l.cfg.Own, key); err == nil {
			m.key = key
			return m
		}
		if doc.CodeOf(err) == doc.Invalid { // an earlier format; its object is deleted once the rebuilt memory is stored
			l.log.Info("rebuilding the vendor memory of an earlier version from the reviews", "type", name)
			return &remembered{key: key}
		}
	}
	if err != nil {
		l.log.Warn("cannot read the vendor memory; rebuilding it from the reviews", "type", name, "error", err)
	}
	return &remembered{}
}

func readMemory(ctx context.Context, o Objects, key string) (*remembered, error) {
	raw, err := o.Get(ctx, key)
	if err != nil {
		return nil, err
	}
	z, err := gzip.NewReader(bytes.NewReader(raw))
	if err != nil {
		return nil, fmt.Errorf("read memory: %w", err)
	}
	m := &remembered{}
	if err := json.NewDecoder(io.LimitReader(z, maxMemory)).Decode(m); err != nil {
		return nil, fmt.Errorf("read memory: %w", err)
	}
	if m.Format != memoryFormat || m.Memory == nil {
		return nil, doc.Errorf(doc.Invalid, "the vendor memory was written by another version of Recto")
	}
	return m, nil
}

// rememberedTypes returns the names of the types that have a stored memory.
func (l *Learner) rememberedTypes(ctx context.Context) []string {
	keys, err := l.cfg.Own.Keys(ctx, memoryPrefix)
	if err != nil {
		l.log.Warn("cannot list vendor memories", "error", err)
	}
	seen := map[string]bool{}
	for _, k := range keys {
		name, _, _ := strings.Cut(strings.TrimPrefix(k, memoryPrefix), "/")
		seen[name] = true
	}
	return slices.Sorted(maps.Keys(seen))
}
