package lists

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/reflist"
)

// Infos returns the lists that the access scope in ctx may see, sorted by name.
func (s *Store) Infos(ctx context.Context) ([]reflist.Info, error) {
	uses, err := s.listUses(ctx)
	if err != nil {
		return nil, err
	}
	infos := []reflist.Info{}
	for _, e := range s.settings.List("") {
		info := e.Value.Info
		info.Name, info.UsedBy = e.Key, typesOf(usesOf(uses, e.Key))
		if isVisible(info, accessscope.FromContext(ctx)) {
			infos = append(infos, info)
		}
	}
	return infos, nil
}

// isVisible reports whether scope may see the entries of a list.
func isVisible(info reflist.Info, scope accessscope.Scope) bool {
	typeNames := info.VisibleTo
	if len(typeNames) == 0 {
		typeNames = info.UsedBy
	}
	return !scope.IsRestricted() || slices.ContainsFunc(typeNames, func(name string) bool { return slices.Contains(scope.Types, name) })
}

// Open returns a list for display. A list that the access scope in ctx may not see does not exist. Errors: NotFound, Unavailable.
func (s *Store) Open(ctx context.Context, name string) (*reflist.List, reflist.Info, error) {
	infos, err := s.Infos(ctx)
	if err != nil {
		return nil, reflist.Info{}, err
	}
	at := slices.IndexFunc(infos, func(info reflist.Info) bool { return info.Name == name })
	if at < 0 {
		return nil, reflist.Info{}, notFoundError(name)
	}
	l, err := s.List(ctx, name)
	if err != nil {
		return nil, infos[at], err
	}
	info := infos[at]
	info.Columns, info.Types, info.Key, info.Count = l.Columns(), l.Types(), l.KeyColumn(), l.Len() // the list may just have been replaced
	return l, info, nil
}

// InScope returns a source in which only the lists exist that the access scope of each call may see.
func (s *Store) InScope() reflist.Source { return scopedSource{s} }

type scopedSource struct{ store *Store }

func (s scopedSource) List(ctx context.Context, name string) (*reflist.List, error) {
	l, _, err := s.store.Open(ctx, name)
	return l, err
}
