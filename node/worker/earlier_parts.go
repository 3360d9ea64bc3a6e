package worker

import (
	"context"
	"path"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/extract"
)

// This file matches the parts of a reprocessed container with its documents. An ID is a hash of the content, so a part
// that is unpacked to other bytes would otherwise be duplicated, or would return after its erasure.

// reasonUnmatched is the reason why a part is left out that may already have a document.
const reasonUnmatched = "it may be a document that was unpacked or erased earlier: if it is missing, save it and upload it"

// earlierParts is the result of matchEarlierParts. Parts are identified by their index.
type earlierParts struct {
	matched   map[int]doc.Record // the documents of parts that now have other bytes
	uncertain map[int]bool       // parts that may be one of the unmatched documents
	unmatched []doc.ID           // documents that stay children, so that the next run considers them too
}

// matchEarlierParts matches the parts in out with the children of rec. Those of a batch are matched by their pages.
func (w *Worker) matchEarlierParts(ctx context.Context, rec doc.Record, edit pageEdit, out extract.Output) (earlierParts, error) {
	if out.Result.Split != nil {
		return w.matchSamePages(ctx, rec, edit, out)
	}
	e := earlierParts{matched: map[int]doc.Record{}, uncertain: map[int]bool{}}
	wasSplit := rec.Result != nil && rec.Result.Split != nil && len(rec.Result.Split.Documents) > 0
	if !lifecycle.HasParts(rec) || rec.Cut != nil || wasSplit {
		return e, nil
	}
	changed, isAligned, orphans, err := w.compareParts(ctx, rec, out.Parts)
	if err != nil {
		return e, err
	}
	nameCounts := map[string]int{}
	for _, i := range changed {
		nameCounts[path.Base(out.Parts[i].Name)]++
	}
	for _, i := range changed {
		name := path.Base(out.Parts[i].Name)
		at := slices.IndexFunc(orphans, func(child doc.Record) bool {
			isNamed := child.State != doc.StateErased && child.Parent == rec.ID // otherwise another upload has named it
			isInPlace := isAligned && child.ID == rec.Children[i]
			if !isNamed {
				return isInPlace
			}
			return child.Name == name && (isInPlace || nameCounts[name] == 1)
		})
		if at < 0 {
			e.uncertain[i] = true
			continue
		}
		e.matched[i] = orphans[at]
		orphans = slices.Delete(orphans, at, at+1)
	}
	if len(orphans) == 0 { // every child is accounted for, so the other parts are new
		clear(e.uncertain)
	}
	for _, child := range orphans {
		if len(e.uncertain) > 0 || child.State == doc.StateErased {
			e.unmatched = append(e.unmatched, child.ID)
		}
	}
	return e, nil
}

// compareParts returns the indexes of the parts that are no stored document, and the children of rec that are none of
// the parts. isAligned reports that all other parts and children have the same positions.
func (w *Worker) compareParts(ctx context.Context, rec doc.Record, parts []extract.Part) (changed []int, isAligned bool, orphans []doc.Record, err error) {
	isAligned = len(parts) == len(rec.Children)
	found := map[doc.ID]bool{}
	for i, part := range parts {
		ids, err := partIDs(rec, part, nil)
		if err != nil && !isPermanent(doc.CodeOf(err)) { // submitPart reports a permanent error
			return nil, false, nil, err
		}
		stored, err := w.findStored(ctx, ids)
		if err != nil {
			return nil, false, nil, err
		}
		if stored == "" && len(ids) > 0 {
			changed = append(changed, i)
			continue
		}
		found[stored], isAligned = true, isAligned && rec.Children[i] == stored
	}
	for _, id := range rec.Children {
		if found[id] {
			continue
		}
		child, _, err := w.cfg.Log.Latest(ctx, id)
		if err != nil && doc.CodeOf(err) != doc.NotFound {
			return nil, false, nil, err
		}
		child.ID = id
		orphans = append(orphans, child)
	}
	return changed, isAligned, orphans, nil
}

// findStored returns the first of ids that is a document, erased or not, or "".
func (w *Worker) findStored(ctx context.Context, ids []doc.ID) (doc.ID, error) {
	for _, id := range ids {
		if _, _, err := w.cfg.Log.Latest(ctx, id); doc.CodeOf(err) != doc.NotFound {
			return id, err
		}
	}
	return "", nil
}
