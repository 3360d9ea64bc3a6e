// Package doctypes implements the catalogue of document types: the built-in types, overridden by those that an
// administrator added. The catalogue is consulted for every document, so changes need no restart; a type is parsed
// once per change. Added types are validated, a stored type always loads, and changes can be reverted. DryRunner
// shows the effect of a change before it is saved.
package doctypes

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/rules"
	"github.com/recto-edge/recto/node/store/setting"
)

// typeKind is the section of the control state that holds document types.
const typeKind = "type"

// Kind is the kind of the settings to watch for changes of document types.
const Kind = typeKind

// Catalogue holds the built-in and custom document types. It is safe for concurrent use.
type Catalogue struct {
	// MayHaveRules, if not nil, returns an error while some node would ignore or drop the rules or the deadline of a type.
	MayHaveRules func() error
	// MayIdentify, if not nil, returns an error while some node would ignore or drop the identifying fields of a type.
	MayIdentify func() error
	// BeforeDelete, if not nil, removes the settings that belong to a type. If it fails, the type is not deleted. Set it
	// before the first call of Delete.
	BeforeDelete func(ctx context.Context, name string) error
	// FindUses, if not nil, returns the documents and settings that name a type. Set it before the first call of Uses
	// or Delete.
	FindUses func(ctx context.Context, name string) ([]Use, error)
	// MayChange, if not nil, returns Invalid if a setting depends on a field that before has and after lacks.
	MayChange func(before, after doc.Type) error
	// MayDisable, if not nil, returns an error while the named type must not be switched off.
	MayDisable func(name string) error

	state setting.Store

	mu            sync.Mutex
	parsed        map[string]parsedType     // cache of custom types, valid until their JSON changes
	parsedHistory map[string][]parsedChange // the entries that Changes returned last, by type name
}

// parsedType is a cached document type with the JSON that it was parsed from.
type parsedType struct {
	raw []byte
	doc.Type
}

// New returns a catalogue that is stored in state.
func New(state setting.Store) *Catalogue {
	return &Catalogue{state: state, parsed: map[string]parsedType{}, parsedHistory: map[string][]parsedChange{}}
}

// parseCached decodes raw, the stored JSON definition of the named document type. It returns the cached result if
// the JSON has not changed since the last call.
func (c *Catalogue) parseCached(name string, raw []byte) (doc.Type, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if known, ok := c.parsed[name]; ok && bytes.Equal(known.raw, raw) {
		return known.Type, nil
	}
	var stored storedType
	if err := json.Unmarshal(raw, &stored); err != nil {
		return doc.Type{}, fmt.Errorf("document type %s: %w", name, err)
	}
	t, err := stored.unpack()
	if err != nil {
		return t, err
	}
	c.parsed[name] = parsedType{raw, t}
	types.CacheRevision(t)
	return t, nil
}

// List returns all document types, sorted by name.
func (c *Catalogue) List(context.Context) ([]doc.Type, error) {
	byName := map[string]doc.Type{}
	for _, t := range types.Shipped() {
		byName[t.Name] = t
	}
	for name, raw := range c.state.List(typeKind) {
		t, err := c.parseCached(name, raw)
		if err != nil {
			return nil, err
		}
		byName[name] = t
	}
	out := make([]doc.Type, 0, len(byName))
	disabled := c.Disabled()
	for _, t := range byName {
		t.Disabled = slices.Contains(disabled, t.Name)
		out = append(out, t)
	}
	slices.SortFunc(out, func(x, y doc.Type) int { return strings.Compare(x.Name, y.Name) })
	return out, nil
}

// Get returns the named document type. Errors: NotFound.
func (c *Catalogue) Get(ctx context.Context, name string) (doc.Type, error) {
	all, err := c.List(ctx)
	if err != nil {
		return doc.Type{}, err
	}
	return types.Find(all, name)
}

// Put validates a document type, adds or replaces it, and records the change and the user who made it in the
// type's history.
func (c *Catalogue) Put(ctx context.Context, t doc.Type, user string) error {
	_, version, _ := c.state.Get(typeKind, t.Name)
	return c.put(ctx, t, user, version)
}

// Replace is like Put, but returns a Conflict error unless the type is still before, which is zero for a new type.
func (c *Catalogue) Replace(ctx context.Context, before, t doc.Type, user string) error {
	_, version, _ := c.state.Get(typeKind, t.Name) // first, so that any later change fails the write
	current, err := c.Get(ctx, t.Name)
	if err != nil && doc.CodeOf(err) != doc.NotFound {
		return err
	}
	if current.Version() == before.Version() {
		if err := c.put(ctx, t, user, version); doc.CodeOf(err) != doc.Conflict {
			return err
		}
	}
	return doc.Errorf(doc.Conflict, "the type was not saved, because someone has changed it since you opened it")
}

// put stores t if its setting still has the given version.
func (c *Catalogue) put(ctx context.Context, t doc.Type, user string, version uint64) error {
	if err := t.Validate(); err != nil {
		return err
	}
	t.Disabled = false // stored by SetEnabled
	stored, err := pack(t)
	if err == nil {
		former, _ := c.Get(ctx, t.Name) // zero for a new type
		_, err = rules.CompileUpdate(t, former.Rules)
	}
	if err == nil && (len(t.Rules) > 0 || t.DueWithin != "") && c.MayHaveRules != nil {
		err = c.MayHaveRules()
	}
	if err == nil && len(t.IdentifiedBy) > 0 && c.MayIdentify != nil {
		err = c.MayIdentify()
	}
	if before, missing := c.Get(ctx, t.Name); err == nil && missing == nil && c.MayChange != nil {
		err = c.MayChange(before, t)
	}
	if err != nil {
		return err
	}
	before, current, ok := c.state.Get(typeKind, t.Name)
	if ok && current == version && len(c.changeKeys(t.Name)) == 0 { // the stored type has no history yet
		if old, err := c.parseCached(t.Name, before); err == nil {
			c.recordChange(ctx, doc.TypeChange{Type: old})
		}
	}
	if err := setting.New[storedType](c.state, typeKind, t.Name).Put(ctx, stored, version); err != nil {
		return err
	}
	c.recordChange(ctx, doc.TypeChange{By: user, Type: t})
	return nil
}

// Uses returns what prevents the deletion of the named type. A built-in type has no such uses, because it stays.
func (c *Catalogue) Uses(ctx context.Context, name string) ([]Use, error) {
	if _, err := types.Find(types.Shipped(), name); err == nil || c.FindUses == nil {
		return nil, nil
	}
	return c.FindUses(ctx, name)
}

// Delete removes a custom type. A built-in type of the same name becomes active again. Errors: NotFound, and Conflict
// for a built-in type or one that has Uses.
func (c *Catalogue) Delete(ctx context.Context, name, user string) error {
	if raw, _, ok := c.state.Get(typeKind, name); ok {
		old, err := c.parseCached(name, raw)
		if err != nil {
			old = doc.Type{Name: name}
		}
		if uses, err := c.Uses(ctx, name); err != nil {
			return err
		} else if len(uses) > 0 {
			return inUseError(name, uses)
		}
		if c.BeforeDelete != nil && !hasShippedDefinition(old) {
			if err := c.BeforeDelete(ctx, name); err != nil {
				return err
			}
		}
		if err := c.state.Delete(ctx, typeKind, name); err != nil {
			return err
		}
		c.recordChange(ctx, doc.TypeChange{By: user, Removed: true, Type: old})
		return nil
	}
	if _, err := types.Find(types.Shipped(), name); err != nil {
		return err
	}
	return doc.Errorf(doc.Conflict, "document type %s is built in and cannot be removed; to override it, save a type with the same name", name)
}

// Has reports whether a document type with this name exists.
func (c *Catalogue) Has(name string) bool {
	_, err := c.Get(context.Background(), name)
	return err == nil
}
