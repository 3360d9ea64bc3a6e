package duplicates

import (
	"context"
	"fmt"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/node/doctypes/docidentity"
)

// This file compares the documents of a type that names its identifying fields.

// identifiedType returns the type of r. It reports false unless that type names identifying fields. Errors: Unavailable.
func (b *Service) identifiedType(ctx context.Context, r doc.Record) (doc.Type, bool, error) {
	if b.cfg.Types == nil || r.Result == nil || !doc.AcceptsIdentifyingFields(r.Result.Type) {
		return doc.Type{}, false, nil
	}
	t, err := b.cfg.Types.Get(ctx, r.Result.Type)
	if doc.CodeOf(err) == doc.NotFound { // the type was deleted after processing
		return t, false, nil
	}
	return t, len(t.IdentifiedBy) > 0, err
}

// findIdentical returns the documents of type t that have the identifying values of r, and for which isWanted returns
// true. Of more than maxLoadedMatches, it returns the newest. Errors: Unavailable.
func (b *Service) findIdentical(ctx context.Context, t doc.Type, r doc.Record, isWanted func(doc.Record) bool) ([]duplicateMatch, error) {
	keys := docidentity.Keys(t, r.Result)
	if keys == nil {
		return nil, nil
	}
	ids, err := b.cfg.Records.FindByValues(t.Name, docidentity.Values(t, r.Result))
	if err != nil {
		return nil, fmt.Errorf("look for duplicates: %w", err)
	}
	var out []duplicateMatch
	for _, id := range ids {
		other, err := b.cfg.Records.Get(ctx, id)
		if err != nil && doc.CodeOf(err) != doc.NotFound {
			return nil, err
		}
		isCandidate := err == nil && id != r.ID && other.Channel != sample.Channel && other.Result != nil && other.Result.Type == t.Name
		if !isCandidate || !isWanted(other) || !slices.Equal(keys, docidentity.Keys(t, other.Result)) {
			continue
		}
		if out = append(out, duplicateMatch{other, []string{docidentity.Fields}}); len(out) == maxLoadedMatches {
			break
		}
	}
	return out, nil
}

// newFieldsClaim returns the claim for r, whose type t names identifying fields.
func newFieldsClaim(t doc.Type, r doc.Record) claim {
	c := claim{ID: r.ID, Revision: r.Revision}
	if keys := docidentity.Keys(t, r.Result); keys != nil {
		c.Fields = shortHash(fmt.Sprintf("%s %q", t.Name, keys))
	}
	return c
}
