package lists

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/rules"
)

// use is a place where a rule of the named type reads a list.
type use struct {
	rules.ListUse
	typeName string
}

// listUses returns where the rules of all types read lists.
func (s *Store) listUses(ctx context.Context) ([]use, error) {
	types, err := s.cfg.Types(ctx)
	return usesIn(types), err
}

// usesIn returns where the rules of the given types read lists.
func usesIn(types []doc.Type) (uses []use) {
	for _, t := range types {
		for _, u := range rules.Of(t).ListUses() {
			uses = append(uses, use{u, t.Name})
		}
	}
	return uses
}

// ruleUses returns uses without the names of their types.
func ruleUses(uses []use) (out []rules.ListUse) {
	for _, u := range uses {
		out = append(out, u.ListUse)
	}
	return out
}

// currentUses returns where rules read the named list, once this node has all acknowledged changes.
func (s *Store) currentUses(ctx context.Context, name string) ([]use, error) {
	if err := s.cfg.CatchUp(ctx); err != nil {
		return nil, err
	}
	uses, err := s.listUses(ctx)
	return usesOf(uses, name), err
}

// usesOf returns those of uses that refer to the named list.
func usesOf(uses []use, name string) []use {
	return slices.DeleteFunc(slices.Clone(uses), func(u use) bool { return u.List != name })
}

// typesOf returns the sorted names of the types in uses.
func typesOf(uses []use) (names []string) {
	for _, u := range uses {
		names = append(names, u.typeName)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// BrokenRule is a rule that fails on every document, because it is invalid or cannot read a list.
type BrokenRule struct {
	Type         string
	Rule         int    // 1-based
	List         string // empty if the rule is invalid
	Column       string // set if the list lacks this column
	IsUnreadable bool   // the list exists, but its content cannot be loaded
	WantedType   string // set if the column exists, but has another type
}

// BrokenRules returns the rules that are invalid, and those whose list or column is missing or cannot be read.
func (s *Store) BrokenRules(ctx context.Context) (broken []BrokenRule) {
	types, _ := s.cfg.Types(ctx) // a type that cannot be read fails its documents with its own error
	for _, t := range types {
		for _, number := range rules.Of(t).Invalid() {
			broken = append(broken, BrokenRule{Type: t.Name, Rule: number})
		}
	}
	for _, u := range usesIn(types) {
		b := BrokenRule{Type: u.typeName, Rule: u.Rule, List: u.List}
		current, err := s.get(u.List)
		switch {
		case err != nil:
			b.IsUnreadable = doc.CodeOf(err) != doc.NotFound
		case s.hasFailed(current.Object):
			b.IsUnreadable = true
		case u.Column != "" && rules.ColumnIndex(current.Columns, u.Column) < 0:
			b.Column = u.Column
		case hasOtherType(s.cached(current.Object), u.ListUse):
			b.Column, b.WantedType = u.Column, string(u.Type)
		default:
			continue
		}
		if !slices.Contains(broken, b) {
			broken = append(broken, b)
		}
	}
	return broken
}

// hasOtherType reports whether l, which may be nil, has the column of u, but with a type that the rule cannot read.
func hasOtherType(l *reflist.List, u rules.ListUse) bool {
	if l == nil || u.Type == "" {
		return false
	}
	k := rules.ColumnIndex(l.Columns(), u.Column)
	return k >= 0 && !canBeReadAs(l.Schema().Columns[k].Type, u.Type)
}
