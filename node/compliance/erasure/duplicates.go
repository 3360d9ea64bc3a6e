package erasure

import (
	"context"
	"fmt"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/store/lineage"
)

// originalsOf returns the documents of which r is a confirmed or suspected duplicate.
func originalsOf(r doc.Record) (ids []doc.ID) {
	for _, d := range r.Twins {
		if d.ID != "" && (d.Answer == "" || d.Answer == doc.TwinSame) {
			ids = append(ids, d.ID)
		}
	}
	return ids
}

// findDuplicates returns the other stored documents that are confirmed or suspected copies of any of records: their
// originals, their duplicates, and further duplicates of their originals.
func (p Previewer) findDuplicates(ctx context.Context, records []doc.Record) (out []lineage.Relative, err error) {
	seen, isOriginal := map[doc.ID]bool{}, map[doc.ID]bool{}
	var candidates []doc.ID
	for _, r := range records {
		if seen[r.ID] = true; r.Result == nil || lifecycle.IsContainer(r) {
			continue
		}
		for _, id := range append(originalsOf(r), r.ID) {
			isOriginal[id], candidates = true, append(candidates, id)
		}
		similar, err := p.FindDuplicates(r.Result.Type, r.Result.Facts())
		if err != nil {
			return nil, err
		}
		for _, s := range similar {
			candidates = append(candidates, s.ID)
		}
	}
	for _, id := range candidates {
		if seen[id] {
			continue
		}
		seen[id] = true
		r, err := p.Records.Get(ctx, id)
		if doc.CodeOf(err) == doc.NotFound || lifecycle.IsErased(r) {
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("read the duplicate %s: %w", id, err)
		}
		if isOriginal[id] || slices.ContainsFunc(originalsOf(r), func(id doc.ID) bool { return isOriginal[id] }) {
			out = append(out, lineage.Relative{Record: r})
		}
	}
	return out, nil
}
