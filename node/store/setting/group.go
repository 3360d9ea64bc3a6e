package setting

import (
	"maps"
	"slices"
	"strings"
)

// Group gives access to all settings that are stored under the same kind. A kind is a namespace in the key-value
// store. Every value in the group has the type T.
type Group[T any] struct {
	store Store
	kind  string
}

// NewGroup returns the group of the settings that are stored under kind.
func NewGroup[T any](store Store, kind string) Group[T] { return Group[T]{store, kind} }

// At returns the setting with the given key, which need not exist.
func (g Group[T]) At(key string) Setting[T] { return New[T](g.store, g.kind, key) }

// Keys returns the keys that begin with prefix, sorted.
func (g Group[T]) Keys(prefix string) []string { return sortedKeys(g.store.List(g.kind), prefix) }

// Entry is one stored setting of a Group.
type Entry[T any] struct {
	Key   string
	Value T
	Err   error // set if the stored value cannot be decoded; Value is then the zero value
}

// List returns the settings whose keys begin with prefix, sorted by key.
func (g Group[T]) List(prefix string) []Entry[T] {
	all := g.store.List(g.kind)
	var out []Entry[T]
	for _, key := range sortedKeys(all, prefix) {
		value, err := g.At(key).decode(all[key])
		out = append(out, Entry[T]{key, value, err})
	}
	return out
}

// sortedKeys returns the keys of values that begin with prefix, sorted.
func sortedKeys(values map[string][]byte, prefix string) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(values)), func(key string) bool { return !strings.HasPrefix(key, prefix) })
}
