package egress

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// State is the cluster's replicated key-value state.
type State interface {
	Get(kind, key string) (value []byte, version uint64, ok bool)
	List(kind string) map[string][]byte
	Put(ctx context.Context, kind, key string, value []byte, expect uint64) error
	Delete(ctx context.Context, kind, key string) error
	Watch(kind string) (changed <-chan struct{}, stop func())
}

// The kind and keys that this package uses in State.
const (
	stateKind   = "cloud"
	keySettings = "settings"
	keyStop     = "stop"
	keyHead     = "head/" // plus a node ID: the head of that node's egress log
)

// Settings reads and changes the LLM settings and the emergency stop in the replicated state. It is safe for
// concurrent use.
type Settings struct{ state State }

// NewSettings returns the Settings stored in s.
func NewSettings(s State) Settings { return Settings{s} }

// defaultSettings returns the initial settings, in which no provider is configured.
func defaultSettings() doc.CloudSettings {
	return doc.CloudSettings{
		Caps: doc.CloudCaps{{Per: doc.CapMonth, Micros: 10_000_000}}, Currency: "USD", TeachPerVendor: 2, KeepBodiesDays: 30,
	}
}

// Get returns the current settings.
func (s Settings) Get() (doc.CloudSettings, error) {
	out := defaultSettings()
	raw, version, ok := s.state.Get(stateKind, keySettings)
	if !ok {
		return out, nil
	}
	out = doc.CloudSettings{}
	if err := json.Unmarshal(raw, &out); err != nil {
		return out, fmt.Errorf("decode LLM settings: %w", err)
	}
	out.Revision = version
	return out, nil
}

// Change applies change to the settings and stores the result if it is valid. It returns a Conflict error if
// revision is not the current one. With revision 0 it uses the current settings and retries on conflicts.
func (s Settings) Change(ctx context.Context, revision uint64, change func(*doc.CloudSettings) error) (doc.CloudSettings, error) {
	for {
		current, err := s.Get()
		if err != nil {
			return current, err
		}
		if revision != 0 && revision != current.Revision {
			return current, doc.Errorf(doc.Conflict, "the settings have been changed by someone else: reload them and try again")
		}
		version := current.Revision
		current.Providers, current.Policy.Rules, current.Caps = slices.Clone(current.Providers), slices.Clone(current.Policy.Rules), slices.Clone(current.Caps)
		if err := change(&current); err != nil {
			return current, err
		}
		if err := Validate(current); err != nil {
			return current, err
		}
		raw, err := json.Marshal(current)
		if err != nil {
			return current, fmt.Errorf("encode LLM settings: %w", err)
		}
		err = s.state.Put(ctx, stateKind, keySettings, raw, version)
		if doc.CodeOf(err) == doc.Conflict && revision == 0 && ctx.Err() == nil {
			continue
		}
		if err != nil {
			return current, err
		}
		return s.Get()
	}
}

// Stop activates the emergency stop, which blocks outbound LLM requests on all nodes until Resume is called.
func (s Settings) Stop(ctx context.Context, by string) error {
	raw, err := json.Marshal(doc.CloudStop{By: by, At: time.Now().UTC()})
	if err != nil {
		return fmt.Errorf("stop: %w", err)
	}
	for {
		_, version, _ := s.state.Get(stateKind, keyStop)
		err := s.state.Put(ctx, stateKind, keyStop, raw, version)
		if doc.CodeOf(err) != doc.Conflict || ctx.Err() != nil {
			return err
		}
	}
}

// Resume lifts the emergency stop.
func (s Settings) Resume(ctx context.Context) error {
	return s.state.Delete(ctx, stateKind, keyStop)
}

// Stopped returns the active emergency stop, or nil if there is none.
func (s Settings) Stopped() *doc.CloudStop {
	raw, _, ok := s.state.Get(stateKind, keyStop)
	if !ok {
		return nil
	}
	var out doc.CloudStop
	if err := json.Unmarshal(raw, &out); err != nil {
		out.By = "somebody" // an unreadable record still counts as a stop
	}
	return &out
}

// Set replaces the settings with s. It returns a Conflict error unless s.Revision is the current revision.
func (g *Gate) Set(ctx context.Context, s doc.CloudSettings) (doc.CloudSettings, error) {
	return g.settings.Change(ctx, s.Revision, func(current *doc.CloudSettings) error {
		if s.Revision == 0 && current.Revision != 0 {
			return doc.Errorf(doc.Conflict, "settings already exist: edit the current settings and include their revision")
		}
		*current = s
		return nil
	})
}

// Stop activates the emergency stop, which blocks outbound LLM requests on all nodes.
func (g *Gate) Stop(ctx context.Context, by string) error { return g.settings.Stop(ctx, by) }

// Resume lifts the emergency stop.
func (g *Gate) Resume(ctx context.Context) error { return g.settings.Resume(ctx) }
