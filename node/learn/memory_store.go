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

	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// gathered is the delay between a change of memory and its storage, so that one write covers several changes.
const gathered = 5 * time.Second

// maxGathered limits that delay for a large memory, which may still hold the text of an erased document.
const maxGathered = 30 * time.Second

// storeMemories stores changed memories until ctx ends, and once more after that. Changes that a crash has lost are
// learned again from the reviews at the next start.
func (l *Learner) storeMemories(ctx context.Context) {
	const pausesPerWrite = 20 // a large memory that changes all the time must not occupy a core
	var lastWrite time.Duration
	for ctx.Err() == nil {
		select {
		case <-l.unstored:
		case <-ctx.Done():
		}
		pause := time.NewTimer(min(max(gathered, pausesPerWrite*lastWrite), maxGathered))
		select {
		case <-pause.C:
		case <-ctx.Done():
		}
		pause.Stop()
		began := time.Now()
		l.storeAll(context.WithoutCancel(ctx))
		lastWrite = time.Since(began)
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
	body, err := compress(m)
	if err != nil {
		return "", fmt.Errorf("store memory: %w", err)
	}
	sum := sha256.Sum256(body) // lets the store detect corruption
	key = fmt.Sprintf("%s%s/%020d-%x.json.gz", memoryPrefix, name, time.Now().UnixNano(), sum[:8])
	return key, l.cfg.Own.Put(ctx, key, body)
}

// loadMemory returns the newest stored memory of a type and its key, or an empty memory if that cannot be read. It
// deletes the type's other objects, which may name erased documents.
func (l *Learner) loadMemory(ctx context.Context, name string) (m *remembered, key string) {
	m = &remembered{}
	keys, err := l.cfg.Own.Keys(ctx, memoryPrefix+name+"/")
	if err == nil && len(keys) > 0 {
		var stored *remembered
		if stored, err = readMemory(ctx, l.cfg.Own, keys[len(keys)-1]); err == nil {
			m, key, keys = stored, keys[len(keys)-1], keys[:len(keys)-1]
		}
	}
	if errors.Is(err, errOtherFormat) {
		l.log.Info("rebuilding the vendor memory of another version from the reviews", "type", name)
	} else if err != nil {
		l.log.Warn("cannot read the vendor memory; rebuilding it from the reviews", "type", name, "error", err)
	}
	for _, old := range keys {
		if err := l.cfg.Own.Delete(ctx, old); err != nil {
			l.log.Warn("cannot remove an old vendor memory", "type", name, "error", err)
		}
	}
	return m, key
}

var errOtherFormat = errors.New("the vendor memory was written by another version of Recto")

func readMemory(ctx context.Context, o Objects, key string) (*remembered, error) {
	body, err := o.Get(ctx, key)
	if err != nil {
		return nil, err
	}
	m := &remembered{}
	if err := decompress(body, m); err != nil {
		return nil, fmt.Errorf("read memory: %w", err)
	}
	lacksSample := func(x teacher) bool { return x.Contribution != nil && x.Contribution.Sample == nil && !x.IsUnconfirmed }
	if m.Format != learnerVersion || slices.ContainsFunc(m.Teachers, lacksSample) {
		return nil, errOtherFormat
	}
	contribution := func(i int, _ *lesson.Memory) *lesson.Contribution { return m.Teachers[i].Contribution }
	m.Memory = new(lesson.Memory).Rebuild(len(m.Teachers), contribution)
	return m, nil
}

// compress returns v as gzipped JSON.
func compress(v any) ([]byte, error) {
	var b bytes.Buffer
	z, err := gzip.NewWriterLevel(&b, gzip.BestSpeed)
	if err == nil {
		err = errors.Join(json.NewEncoder(z).Encode(v), z.Close())
	}
	return b.Bytes(), err
}

// decompress decodes gzipped JSON into v, after verifying its checksum.
func decompress(body []byte, v any) error {
	z, err := gzip.NewReader(bytes.NewReader(body))
	if err != nil {
		return err
	}
	plain, err := io.ReadAll(io.LimitReader(z, maxMemory))
	if err != nil {
		return err
	}
	return json.Unmarshal(plain, v)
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
