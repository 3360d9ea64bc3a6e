package auth

import (
	"context"
	"encoding/json"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// lastUseResolution is how far a stored last-use time may lag behind the actual last use.
const lastUseResolution = 5 * time.Minute

// recordUse notes that a user or API key was active just now. id identifies the user or key, such as "user:anna".
// The time is kept in memory until FlushLastUsed stores it, so that a request never waits for a write to the cluster's
// shared state.
func (a *Auth) recordUse(id string) {
	now := a.cfg.Clock().UTC()
	a.mu.Lock()
	defer a.mu.Unlock()
	a.uses[id] = now
}

// FlushLastUsed writes the recorded last-use times of users and keys to the shared state, so that all nodes can list
// them. Call it every few minutes.
func (a *Auth) FlushLastUsed(ctx context.Context) error {
	a.mu.Lock()
	uses := a.uses
	a.uses = map[string]time.Time{}
	a.mu.Unlock()
	for id, at := range uses {
		var stored time.Time
		version, _, err := a.load(KindUse, id, &stored)
		if err != nil || at.Sub(stored) < lastUseResolution {
			continue
		}
		if err := a.save(ctx, KindUse, id, at, version); err != nil && doc.CodeOf(err) != doc.Conflict {
			return err
		}
	}
	return a.startConfirmations(ctx)
}

// lastUse returns the time at which a user or API key was last active, or nil if that is unknown. id identifies
// the user or key, such as "user:anna".
func (a *Auth) lastUse(id string) *time.Time {
	a.mu.Lock()
	at, ok := a.uses[id]
	a.mu.Unlock()
	if ok {
		return &at
	}
	if raw, _, found := a.store.Get(KindUse, id); found && json.Unmarshal(raw, &at) == nil {
		return &at
	}
	return nil
}

// AccountName returns the name that identifies a principal as stored in records and logs: anna for user:anna, and for an API
// key its name, even after the key is deleted. Any other string is returned unchanged.
func (a *Auth) AccountName(principal string) string {
	if name, ok := strings.CutPrefix(principal, string(ByPassword)+":"); ok {
		return name
	}
	rest, ok := strings.CutPrefix(principal, string(ByKey)+":")
	if !ok {
		return principal
	}
	id, person, _ := strings.Cut(rest, "/")
	key, found := a.lookUpKey(id)
	if !found {
		key.Name = principal
	}
	if person != "" {
		return person + " (" + key.Name + ")"
	}
	return key.Name
}
