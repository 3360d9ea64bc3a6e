package erasure

import (
	"context"
	"fmt"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/store/lineage"
)

// related holds the documents that an erasure would leave behind.
type related struct {
	sharers    []lineage.Relative // contain the same pages, and can be erased together with the documents
	duplicates []lineage.Relative // are erased only if a user selects them
	isCopy     map[doc.ID]bool
}

// findRelated returns the documents that are related to own, regardless of the caller's access scope.
func (p Previewer) findRelated(ctx context.Context, own []doc.Record) (out related, err error) {
	ctx, cancel := context.WithTimeout(accessscope.Unrestricted(ctx), lookupTimeout)
	defer cancel()
	var ids []doc.ID
	for _, r := range own {
		ids = append(ids, r.ID)
	}
	if out.sharers, err = lineage.Relatives(ctx, p.Records, ids...); err != nil {
		return out, err
	}
	affected, originals := slices.Clone(own), slices.Clone(own)
	for _, r := range out.sharers {
		if affected = append(affected, r.Record); r.OtherPages == 0 {
			originals = append(originals, r.Record)
		}
	}
	if out.duplicates, err = p.findDuplicates(ctx, affected); err != nil {
		return out, err
	}
	copies, err := p.findCopies(ctx, originals, affected, &out)
	if err != nil || len(copies) == 0 {
		return out, err
	}
	out.isCopy = map[doc.ID]bool{}
	for _, r := range copies {
		ids, out.isCopy[r.ID] = append(ids, r.ID), true
	}
	if out.sharers, err = lineage.Relatives(ctx, p.Records, ids...); err != nil { // a copy has an e-mail of its own
		return out, err
	}
	out.sharers = append(out.sharers, copies...)
	out.duplicates = slices.DeleteFunc(out.duplicates, func(d lineage.Relative) bool {
		return slices.ContainsFunc(out.sharers, func(s lineage.Relative) bool { return s.ID == d.ID })
	})
	return out, nil
}

// findCopies returns the other files whose pages have the text of one of originals, except affected and the duplicates
// in found. A finished invoice may be the one to pay, and a file with further pages is no mere copy, so findCopies adds
// these to the duplicates instead.
func (p Previewer) findCopies(ctx context.Context, originals, affected []doc.Record, found *related) (copies []lineage.Relative, err error) {
	if p.FindCopies == nil {
		return nil, nil
	}
	hasNoPages := func(r doc.Record) bool { return r.Result == nil || r.Result.Pages == 0 } // e-mails repeat their covering text
	matches, err := p.FindCopies(ctx, slices.DeleteFunc(originals, hasNoPages))
	if err != nil {
		return nil, err
	}
	seen := map[doc.ID]bool{}
	for _, r := range affected {
		seen[r.ID] = true
	}
	for _, r := range found.duplicates {
		seen[r.ID] = true
	}
	for _, m := range matches {
		if seen[m.ID] {
			continue
		}
		seen[m.ID] = true
		switch r, err := p.Records.Get(ctx, m.ID); {
		case doc.CodeOf(err) == doc.NotFound, err == nil && (lifecycle.IsErased(r) || hasNoPages(r)):
		case err != nil:
			return nil, fmt.Errorf("read the copy %s: %w", m.ID, err)
		case m.HasOther, lifecycle.HasParts(r), r.State == doc.StateDone && r.Kind() == doc.TypeBooked:
			found.duplicates = append(found.duplicates, lineage.Relative{Record: r})
		default:
			copies = append(copies, lineage.Relative{Record: r})
		}
	}
	return copies, nil
}
