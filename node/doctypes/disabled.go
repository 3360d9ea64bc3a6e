package doctypes

import (
	"context"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/store/setting"
)

// kindDisabled is the section of the control state that has a key for each built-in type that is switched off.
const kindDisabled = "type_disabled"

// Disabled returns the sorted names of the types that are switched off.
func (c *Catalogue) Disabled() []string {
	return slices.Sorted(maps.Keys(c.state.List(kindDisabled)))
}

// IsDisabled reports whether the named type is switched off.
func (c *Catalogue) IsDisabled(name string) bool {
	_, _, ok := c.state.Get(kindDisabled, name)
	return ok
}

// IsEnabled reports whether the named type exists and is not switched off.
func (c *Catalogue) IsEnabled(name string) bool { return c.Has(name) && !c.IsDisabled(name) }

// CanDisable reports whether the named type can be switched off: it is built in, and is not the type generic.
func CanDisable(name string) bool {
	t, err := types.Find(types.Shipped(), name)
	return err == nil && !t.OpenKeys
}

// SetEnabled switches a built-in type on or off, and reports whether that was a change. The type keeps its definition,
// its settings and its documents. Errors: NotFound, Invalid, and those of MayDisable.
func (c *Catalogue) SetEnabled(ctx context.Context, name string, isEnabled bool) (isChanged bool, err error) {
	t, err := c.Get(ctx, name)
	if err != nil || t.Disabled != isEnabled {
		return false, err
	}
	stored := setting.New[bool](c.state, kindDisabled, name)
	if isEnabled {
		return true, stored.Delete(ctx)
	}
	if !CanDisable(name) {
		return false, doc.Errorf(doc.Invalid, "cannot switch off the type %s: choose a built-in type other than generic", name)
	}
	if c.MayDisable != nil {
		if err := c.MayDisable(name); err != nil {
			return false, err
		}
	}
	return true, stored.Set(ctx, true)
}
