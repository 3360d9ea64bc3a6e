package deadline

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/selector"
	"github.com/recto-edge/recto/node/store/setting"
)

// Settings gives access to the deadlines of types and inputs. The zero value has no deadlines.
type Settings struct {
	State setting.Store
	Types func(context.Context) ([]doc.Type, error)
	// Selectors lets the deadline of a folder follow a change of its path.
	Selectors selector.Catalogue
}

// sources returns the setting that holds the deadline of each input, by source.
func (s Settings) sources() setting.Setting[map[string]string] {
	return setting.New[map[string]string](s.State, "deadlines", "sources")
}

// List returns the deadlines as they were entered, those of the inputs sorted by source.
func (s Settings) List(ctx context.Context) (doc.Deadlines, error) {
	all := doc.Deadlines{Types: map[string]string{}, Sources: []doc.SourceDeadline{}}
	if s.State == nil {
		return all, nil
	}
	types, err := s.Types(ctx)
	if err != nil {
		return all, err
	}
	for _, t := range types {
		if t.DueWithin != "" {
			all.Types[t.Name] = t.DueWithin
		}
	}
	sources, _, err := s.sources().Get()
	for _, source := range slices.Sorted(maps.Keys(sources)) {
		all.Sources = append(all.Sources, doc.SourceDeadline{Source: source, DueWithin: sources[source]})
	}
	return all, err
}

// Policy returns the current deadlines.
func (s Settings) Policy(ctx context.Context) (Policy, error) {
	all, err := s.List(ctx)
	if err != nil {
		return Policy{}, err
	}
	p := Policy{Types: map[string]time.Duration{}, Sources: map[string]time.Duration{}}
	for name, text := range all.Types {
		p.Types[name], _ = doc.ParseDueWithin(text) // validated when it was saved
	}
	for _, d := range all.Sources {
		within, _ := doc.ParseDueWithin(d.DueWithin)
		for _, name := range s.Selectors.NamesOf(d.Source) {
			p.Sources[name] = min(within, cmp.Or(p.Sources[name], within))
		}
	}
	return p, nil
}

// SetSource sets the deadline of an input, or removes it if dueWithin is empty. Errors: Invalid.
func (s Settings) SetSource(ctx context.Context, source, dueWithin string) error {
	if _, err := doc.ParseDueWithin(dueWithin); err != nil {
		return err
	}
	return s.sources().Update(ctx, func(old map[string]string, _ uint64, err error) (map[string]string, error) {
		next := map[string]string{}
		maps.Copy(next, old)
		if next[source] = dueWithin; dueWithin == "" {
			delete(next, source)
		}
		return next, err
	})
}
