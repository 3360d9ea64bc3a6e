package doctypes

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/store/setting"
)

// kindChange is the section of the control state that holds the history of types, with one value per change under
// the key type/time.
const kindChange = "type_change"

// history returns the stored changes of all types.
func (c *Catalogue) history() setting.Group[storedChange] {
	return setting.NewGroup[storedChange](c.state, kindChange)
}

// maxChanges is the number of history entries kept per type.
const maxChanges = 30

// recordChange adds a change to a type's history and trims the history to maxChanges. It ignores errors, because
// the change itself has already been made.
func (c *Catalogue) recordChange(ctx context.Context, change doc.TypeChange) {
	change.At, change.Digest = time.Now().UTC(), change.Type.Revision()
	stored, _ := pack(change.Type)
	change.Type = stored.Type
	_ = c.history().At(fmt.Sprintf("%s/%020d", change.Type.Name, change.At.UnixNano())).Put(ctx, storedChange{change, stored.Packed, stored.FollowsBuiltIn}, 0)
	keys := c.changeKeys(change.Type.Name)
	for _, key := range keys[:max(0, len(keys)-maxChanges)] {
		_ = c.history().At(key).Delete(ctx)
	}
}

// changeKeys returns the keys of a type's history entries, oldest first.
func (c *Catalogue) changeKeys(name string) []string {
	return c.history().Keys(name + "/")
}

// parsedChange is a cached history entry with the JSON that it was parsed from.
type parsedChange struct {
	raw []byte
	doc.TypeChange
}

// parseHistory returns the stored history of a type, oldest first. An update needs it for every document, so only the
// entries whose JSON has changed since the last call are decoded.
func (c *Catalogue) parseHistory(name string) ([]parsedChange, error) {
	stored := c.state.List(kindChange)
	c.mu.Lock()
	defer c.mu.Unlock()
	known := c.parsedHistory[name]
	var entries []parsedChange
	for _, key := range slices.Sorted(maps.Keys(stored)) {
		if !strings.HasPrefix(key, name+"/") {
			continue
		}
		raw := stored[key]
		if i := slices.IndexFunc(known, func(p parsedChange) bool { return bytes.Equal(p.raw, raw) }); i >= 0 {
			entries = append(entries, known[i])
			continue
		}
		change, err := decodeChange(raw)
		if err != nil {
			return nil, fmt.Errorf("decode setting %s/%s: %w", kindChange, key, err)
		}
		entries = append(entries, parsedChange{raw, change})
	}
	if delete(c.parsedHistory, name); len(entries) > 0 {
		c.parsedHistory[name] = entries
	}
	return entries, nil
}

func decodeChange(raw []byte) (change doc.TypeChange, err error) {
	var stored storedChange
	if err := json.Unmarshal(raw, &stored); err != nil {
		return change, err
	}
	change = stored.TypeChange
	change.Type, err = storedType{change.Type, stored.Packed, stored.FollowsBuiltIn}.unpack()
	if stored.FollowsBuiltIn {
		change.Digest = types.Revision(change.Type)
	}
	return change, err
}

// Changes returns a type's history, newest first. For a built-in type the last entry is the built-in definition. The
// caller must not modify the slices of the types.
func (c *Catalogue) Changes(_ context.Context, name string) ([]doc.TypeChange, error) {
	entries, err := c.parseHistory(name)
	if err != nil {
		return nil, err
	}
	out := []doc.TypeChange{}
	for _, e := range slices.Backward(entries) {
		out = append(out, e.TypeChange)
	}
	if t, err := types.Find(types.Shipped(), name); err == nil {
		out = append(out, doc.TypeChange{Digest: types.Revision(t), Type: t})
	}
	if len(out) == 0 && !c.Has(name) {
		return nil, doc.Errorf(doc.NotFound, "there is no document type %q", name)
	}
	return out, nil
}

// Revert reverts a type to the entry in its history whose [doc.Type.Version] is digest.
func (c *Catalogue) Revert(ctx context.Context, name, digest, user string) error {
	all, err := c.Changes(ctx, name)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(all, func(x doc.TypeChange) bool { return x.Type.Version() == digest && !x.Removed })
	if i < 0 {
		return doc.Errorf(doc.NotFound, "document type %s has no version %s", name, digest)
	}
	if all[i].At.IsZero() { // the built-in version: drop the override so that upgrades apply
		return c.Delete(ctx, name, user)
	}
	return c.Put(ctx, all[i].Type, user)
}
