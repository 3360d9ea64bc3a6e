// Package setting reads and writes typed values in the replicated state that all nodes share. Values are stored as
// JSON under a kind and a key, and every write is a compare-and-swap on the value's version.
package setting

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/recto-edge/recto/node/doc"
)

// Store is the replicated key-value store. Reads are local and may lag behind the leader. Versions start at 1, so
// version 0 means that a key does not exist.
type Store interface {
	// Get returns a value and its version.
	Get(kind, key string) (value []byte, version uint64, ok bool)
	// List returns all values of a kind, by key.
	List(kind string) map[string][]byte
	// Put writes a value if its current version equals expect, and returns a Conflict error otherwise. After any
	// other error, the write may still have taken effect.
	Put(ctx context.Context, kind, key string, value []byte, expect uint64) error
	// Delete removes a value, whatever its version. Deleting a missing value is not an error.
	Delete(ctx context.Context, kind, key string) error
	// Watch signals changes to the values of a kind until stop is called. One signal may cover several changes.
	Watch(kind string) (changed <-chan struct{}, stop func())
}

// Setting is one value of type T in a Store. It holds no state of its own and is safe for concurrent use.
type Setting[T any] struct {
	store     Store
	kind, key string
}

// New returns the setting that is stored under kind and key.
func New[T any](store Store, kind, key string) Setting[T] { return Setting[T]{store, kind, key} }

// Get returns the value and its version. A missing setting has the zero value and version 0. If the stored value
// cannot be decoded, for example because this node lacks its encryption key, Get returns the zero value, the version
// and an error.
func (s Setting[T]) Get() (value T, version uint64, err error) {
	raw, version, ok := s.store.Get(s.kind, s.key)
	if ok {
		value, err = s.decode(raw)
	}
	return value, version, err
}

// Lookup returns the value and reports whether it exists and can be decoded.
func (s Setting[T]) Lookup() (value T, ok bool) {
	value, version, err := s.Get()
	return value, version != 0 && err == nil
}

// Version returns the version of the stored value without decoding it, or 0 if there is none.
func (s Setting[T]) Version() uint64 {
	_, version, _ := s.store.Get(s.kind, s.key)
	return version
}

// Exists reports whether a value is stored, even one that cannot be decoded.
func (s Setting[T]) Exists() bool { return s.Version() != 0 }

// Put stores value if the setting still has the given version, and returns a Conflict error otherwise.
func (s Setting[T]) Put(ctx context.Context, value T, version uint64) error {
	raw, err := json.Marshal(value)
	if err != nil {
		return fmt.Errorf("encode setting %s/%s: %w", s.kind, s.key, err)
	}
	return s.store.Put(ctx, s.kind, s.key, raw, version)
}

// Set replaces the current value in a single attempt. It returns a Conflict error if another write comes first.
func (s Setting[T]) Set(ctx context.Context, value T) error {
	return s.Put(ctx, value, s.Version())
}

// Overwrite is like Set, but retries on conflicts as Update does.
func (s Setting[T]) Overwrite(ctx context.Context, value T) error {
	return s.Update(ctx, func(T, uint64, error) (T, error) { return value, nil })
}

// Update changes the setting by compare-and-swap. change receives the current value, its version and any decoding
// error, and returns the value to store. If change returns an error, Update stores nothing and returns that error.
// After a conflict, Update calls change again, until ctx is done. A node that has lost cluster leadership gets a
// conflict on every write, so a leader task must pass a context that ends.
func (s Setting[T]) Update(ctx context.Context, change func(old T, version uint64, decodeErr error) (T, error)) error {
	for {
		old, version, err := s.Get()
		next, err := change(old, version, err)
		if err != nil {
			return err
		}
		if err := s.Put(ctx, next, version); doc.CodeOf(err) != doc.Conflict || ctx.Err() != nil {
			return err
		}
	}
}

// Delete removes the value, if there is one.
func (s Setting[T]) Delete(ctx context.Context) error { return s.store.Delete(ctx, s.kind, s.key) }

// decode returns the value that raw encodes, or the zero value and an error.
func (s Setting[T]) decode(raw []byte) (T, error) {
	var value, zero T
	if err := json.Unmarshal(raw, &value); err != nil {
		return zero, fmt.Errorf("decode setting %s/%s: %w", s.kind, s.key, err)
	}
	return value, nil
}
