package membership

import (
	"context"
	"errors"
	"slices"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/doc"
)

// State is the cluster's replicated key-value store, which holds users, document types and models. Its errors are
// doc.Errors.
type State struct{ control *cluster.Cluster }

// State returns the cluster's replicated key-value store.
func (m *Members) State() State { return State{m.control} }

// Get returns the value stored under key, and the value's version. kind names the collection that holds the key,
// such as users or document types. ok is false if the key does not exist.
func (s State) Get(kind, key string) (value []byte, version uint64, ok bool) {
	e, ok := s.control.Get(kind, key)
	return e.Value, e.Version, ok
}

// List returns all values in one collection, such as users or document types. kind names the collection. The
// result maps each key to its value.
func (s State) List(kind string) map[string][]byte {
	out := map[string][]byte{}
	for _, e := range s.control.List(kind) {
		out[e.Key] = e.Value
	}
	return out
}

// Kinds returns the sorted names of all collections that hold a value.
func (s State) Kinds() (kinds []string) {
	for _, e := range s.control.Entries() {
		kinds = append(kinds, e.Kind)
	}
	return slices.Compact(kinds)
}

// Sync waits until this node has every change that was committed before the call. It returns Unavailable if no
// leader confirms that within a few seconds.
func (s State) Sync(ctx context.Context) error {
	if err := s.control.Barrier(ctx); err != nil {
		return WrapControlError("read the leader's state", err)
	}
	return nil
}

// Put stores value under key in the collection named by kind, as a compare-and-swap. expect is the version that
// the key must currently have; 0 means that the key must not exist.
func (s State) Put(ctx context.Context, kind, key string, value []byte, expect uint64) error {
	return s.propose(ctx, cluster.Command{Op: cluster.OpPut, Kind: kind, Key: key, Value: value, Expect: expect})
}

// Delete removes a value, whatever its version.
func (s State) Delete(ctx context.Context, kind, key string) error {
	return s.propose(ctx, cluster.Command{Op: cluster.OpDelete, Kind: kind, Key: key, Expect: cluster.AnyVersion})
}

// Watch returns a channel that signals changes to values of a kind, until stop is called.
func (s State) Watch(kind string) (changed <-chan struct{}, stop func()) {
	return s.control.Watch(kind)
}

// propose submits a change to the cluster's replicated state. If the cluster's feature level supports fencing, the
// command carries the leadership epoch from ctx, so that a write from a former leader can be rejected.
func (s State) propose(ctx context.Context, cmd cluster.Command) error {
	if s.control.Level() >= levelFence {
		cmd.Fence = fenceEpoch(ctx)
	}
	if _, err := s.control.Propose(ctx, cmd); err != nil {
		return WrapControlError("change "+cmd.Kind, err)
	}
	return nil
}

// WrapControlError converts a control plane error to a doc.Error with the matching code, prefixed with the name of the failed
// operation. It returns a doc.Error unchanged.
func WrapControlError(operation string, err error) error {
	var e *doc.Error
	if errors.As(err, &e) {
		return err
	}
	code := doc.Unavailable
	switch {
	case errors.Is(err, cluster.ErrConflict), errors.Is(err, cluster.ErrFenced), errors.Is(err, cluster.ErrLevel):
		code = doc.Conflict
	case errors.Is(err, cluster.ErrTooLarge):
		code = doc.TooLarge
	case errors.Is(err, cluster.ErrNoMember):
		code = doc.NotFound
	}
	return doc.Errorf(code, "%s: %w", operation, err)
}
