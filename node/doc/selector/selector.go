// Package selector checks the document types, fields and sources that a setting names against those that exist.
//
// Policies, spending limits, routes, access scopes and connections all use it, both when they are saved and to find the
// stored rules that can no longer match.
package selector

import (
	"context"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// maxListed is the number of valid values that an error lists.
const maxListed = 60

// TypeField is the field name under which a policy rule covers the request for a document's type.
const TypeField = "type"

// Catalogue provides what exists on a node. If one of its functions is nil, that part is not checked. The checks return
// Invalid with the valid values, and pass an empty selector, which selects everything.
type Catalogue struct {
	Types func(context.Context) ([]doc.Type, error)
	// Sources returns the senders that can deliver documents, such as bucket:scans and key:4k2m.
	Sources func() []string
	// Names returns the present name of a source, followed by the paths that a watched folder had before.
	Names func(source string) []string
	// HasDocuments reports whether a stored document has come from a source.
	HasDocuments func(ctx context.Context, source string) bool
}

// NamesOf returns the present name of source, followed by its earlier names.
func (c Catalogue) NamesOf(source string) []string {
	if c.Names == nil {
		return []string{source}
	}
	return c.Names(source)
}

// CheckType checks the name of a document type.
func (c Catalogue) CheckType(ctx context.Context, name string) error {
	return c.CheckField(ctx, name, "")
}

// CheckField checks the name of a type, and that this type has the field. Without a type, any type may have the field.
func (c Catalogue) CheckField(ctx context.Context, typeName, field string) error {
	if c.Types == nil || typeName == "" && field == "" {
		return nil
	}
	all, err := c.Types(ctx)
	if err != nil {
		return err
	}
	var names []string
	fields := []string{TypeField}
	for _, t := range all {
		names = append(names, t.Name)
		if typeName == "" || typeName == t.Name {
			for _, f := range t.Fields {
				fields = append(fields, f.Name)
			}
		}
	}
	if typeName != "" && !slices.Contains(names, typeName) {
		unknown := doc.Errorf(doc.Invalid, "there is no document type %q: use one of %s", typeName, list(names))
		unknown.Detail = doc.DetailUnknownType
		return unknown
	}
	if field != "" && !slices.Contains(fields, field) {
		return doc.Errorf(doc.Invalid, "there is no field %q: use one of %s", field, list(fields))
	}
	return nil
}

// CheckRuleSource checks the source of a rule for language models, which may also be a whole channel.
func (c Catalogue) CheckRuleSource(source string) error {
	if slices.Contains(doc.Channels, source) {
		return nil
	}
	return c.checkSource(source, doc.Channels)
}

// CheckScopeSource checks a source of an access scope. A removed source remains valid while it has stored documents.
func (c Catalogue) CheckScopeSource(ctx context.Context, source string) error {
	err := c.checkSource(source, nil)
	if err != nil && c.HasDocuments != nil && c.HasDocuments(ctx, source) {
		return nil
	}
	return err
}

// checkSource checks that source matches a sender. channels are the other values that the error lists.
func (c Catalogue) checkSource(source string, channels []string) error {
	if c.Sources == nil || source == "" {
		return nil
	}
	senders, present := c.Sources(), c.NamesOf(source)[0]
	if id, person, _ := strings.Cut(present, "/"); strings.HasPrefix(id, "key:") && person != "" { // a user of a shared key
		present = id
	}
	if slices.ContainsFunc(senders, func(sender string) bool { return doc.IsFromSource(sender, present) }) {
		return nil
	}
	return doc.Errorf(doc.Invalid, "there is no source %q: use one of %s", source, list(slices.Concat(channels, senders)))
}

// CheckScope checks the types and sources that scope adds to stored, so that an outdated entry prevents no other change.
func (c Catalogue) CheckScope(ctx context.Context, scope, stored accessscope.Scope) error {
	for _, name := range scope.Types {
		if err := c.CheckType(ctx, name); err != nil && !slices.Contains(stored.Types, name) {
			return err
		}
	}
	for _, source := range scope.Sources {
		if err := c.CheckScopeSource(ctx, source); err != nil && !slices.Contains(stored.Sources, source) {
			return err
		}
	}
	return nil
}

// FindMissing returns the types and sources of scope that can never match.
func (c Catalogue) FindMissing(ctx context.Context, scope accessscope.Scope) []string {
	types := slices.DeleteFunc(slices.Clone(scope.Types), func(name string) bool { return !IsMissing(c.CheckType(ctx, name)) })
	sources := slices.DeleteFunc(slices.Clone(scope.Sources), func(s string) bool { return !IsMissing(c.CheckScopeSource(ctx, s)) })
	return append(types, sources...)
}

// IsMissing reports whether err, the result of a check, means that the selector names something that does not exist.
func IsMissing(err error) bool { return err != nil && doc.CodeOf(err) == doc.Invalid }

// list returns the distinct values in alphabetical order.
func list(values []string) string {
	values = slices.Compact(slices.Sorted(slices.Values(values)))
	if len(values) > maxListed {
		values = append(values[:maxListed], "…")
	}
	return strings.Join(values, ", ")
}
