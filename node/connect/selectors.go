package connect

import (
	"context"

	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/store/setting"
)

// AllSettings returns the readable settings of all systems of a kind by name, including the paused systems.
func AllSettings[S any](state setting.Store, kind string) map[string]S {
	all := map[string]S{}
	for _, e := range NewEntries[systemEntry[S]](state, kind).List("") {
		if e.Err == nil {
			all[e.Key] = e.Value.Setting
		}
	}
	return all
}

// checkSelectors returns Invalid if the group scopes of updated add a type or source that does not exist.
func (s *namedConnection[S]) checkSelectors(ctx context.Context, updated, stored S) error {
	named := func(settings S) accessscope.Scope {
		if groups, ok := any(settings).(interface{ Named() accessscope.Scope }); ok {
			return groups.Named()
		}
		return accessscope.Scope{}
	}
	return s.site.Selectors.CheckScope(ctx, named(updated), named(stored))
}

// removeSystem removes the named system, unless a rule needs it.
func (t Router[S]) removeSystem(ctx context.Context, name string) error {
	if t.site.CheckRemoval != nil {
		if err := t.site.CheckRemoval(t.named.Name, name); err != nil {
			return err
		}
	}
	return t.service.Remove(ctx, name)
}
