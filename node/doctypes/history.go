package doctypes

import (
	"context"
	"fmt"
	"slices"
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

// Changes returns a type's history, newest first. For a built-in type the last entry is the built-in definition.
func (c *Catalogue) Changes(_ context.Context, name string) ([]doc.TypeChange, error) {
	out := []doc.TypeChange{}
	for _, e := range c.history().List(name + "/") {
		if e.Err != nil {
			return nil, e.Err
		}
		change, err := e.Value.TypeChange, error(nil)
		if change.Type, err = (storedType{change.Type, e.Value.Packed, e.Value.FollowsBuiltIn}).unpack(); err != nil {
			return nil, err
		}
		if e.Value.FollowsBuiltIn {
			change.Digest = types.Revision(change.Type)
		}
		out = append(out, change)
	}
	slices.Reverse(out)
	if t, err := types.Find(types.Shipped(), name); err == nil {
		out = append(out, doc.TypeChange{Digest: t.Revision(), Type: t})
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
