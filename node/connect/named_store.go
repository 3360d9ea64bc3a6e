package connect

import (
	"context"
	"errors"
	"regexp"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/store/setting"
)

// Entries holds the stored configurations of the systems of one Named kind, by system name. E is their stored form.
type Entries[E any] struct {
	setting.Group[E]
	site Site
	kind string
}

// NewEntries returns the configurations of the given kind in the cluster's shared state.
func NewEntries[E any](state setting.Store, kind string) Entries[E] {
	return Entries[E]{setting.NewGroup[E](state, kind), Site{State: state}, kind}
}

// StoredSettings returns the settings of all systems of a Named kind without Open, by name. Settings that cannot be
// decoded are zero.
func StoredSettings[S any](state setting.Store, kind string) map[string]S {
	settings := map[string]S{}
	for _, entry := range NewEntries[systemEntry[S]](state, kind).List("") {
		settings[entry.Key] = entry.Value.Setting
	}
	return settings
}

// StoredSystem returns the named system of a kind without Open, with its saved state. Errors: those of Entries.Load.
func StoredSystem[S any](state setting.Store, kind, name string) (SystemState[S], error) {
	entries := NewEntries[systemEntry[S]](state, kind)
	e, _, err := entries.Load(name)
	return SystemState[S]{name, e.Setting, entries.site.loadCheckpoint(kind, name, e.Made, e.From).Note}, err
}

// Acknowledged returns the position in the document log up to which the named system has passed revisions to Task.Ack,
// and whether the system is paused.
func Acknowledged(state setting.Store, kind, name string) (at record.Position, isPaused bool) {
	entries := NewEntries[systemEntry[struct{}]](state, kind)
	e, _ := entries.At(name).Lookup()
	return entries.site.loadCheckpoint(kind, name, e.Made, e.From).At, e.Paused
}

// LastSaved returns when the settings of the named system of a kind were last saved, or zero if there is no such system.
func LastSaved(state setting.Store, kind, name string) time.Time {
	entry, _ := NewEntries[systemEntry[struct{}]](state, kind).At(name).Lookup()
	return entry.lastSaved().At
}

// Load returns the configuration of the named system, and its version for a later conditional update.
// Errors: NotFound; Unavailable, together with the version, if the configuration cannot be decoded.
func (g Entries[E]) Load(name string) (e E, version uint64, err error) {
	e, version, err = g.At(name).Get()
	if version == 0 {
		return e, 0, NotFoundError(g.kind, name)
	}
	if err != nil {
		err = unreadableError()
	}
	return e, version, err
}

// unreadableError returns the error for a configuration that cannot be decoded, as after a restore.
func unreadableError() error {
	return doc.Errorf(doc.Unavailable, "its settings cannot be read on this node: add it again")
}

// Change applies change to the configuration of the named system and stores the result. Errors: those of Load;
// Conflict if another write comes first.
func (g Entries[E]) Change(ctx context.Context, name string, change func(*E)) error {
	e, version, err := g.Load(name)
	if err != nil {
		return err
	}
	change(&e)
	return g.At(name).Put(ctx, e, version)
}

// Remove deletes the named system and its saved progress, even if they cannot be decoded. Errors: NotFound.
func (g Entries[E]) Remove(ctx context.Context, name string) error {
	if !g.At(name).Exists() {
		return NotFoundError(g.kind, name)
	}
	if err := g.At(name).Delete(ctx); err != nil {
		return err
	}
	return errors.Join(g.site.checkpointOf(g.kind, name).Delete(ctx), g.site.clearRefusal(ctx, g.kind, name))
}

// NotFoundError returns the error for a name under which no system of the given kind is configured.
func NotFoundError(kind, name string) error {
	return doc.Errorf(doc.NotFound, "there is no %s %q: recto %s ls shows them", kind, name, CommandName(kind))
}

var systemNamePattern = regexp.MustCompile(`^[a-z0-9][a-z0-9_-]{0,62}$`)

// CheckName returns Invalid if a system cannot have the given name.
func CheckName(name string) error {
	if !systemNamePattern.MatchString(name) {
		return doc.Errorf(doc.Invalid, "name %q: use lower-case letters, digits, - and _", name)
	}
	return nil
}
