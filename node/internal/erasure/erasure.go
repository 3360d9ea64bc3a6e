// Package erasure describes what an erasure leaves behind: the other documents that contain the same pages, as far as
// the caller may see them, and whether they can be erased too. It erases nothing, so each of those documents passes
// the checks of its own erasure.
package erasure

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/doc/sight"
	"github.com/recto-edge/recto/node/internal/lineage"
)

// lookupTimeout keeps a stalled archive from delaying an erasure.
const lookupTimeout = 8 * time.Second

// Previewer previews erasures.
type Previewer struct {
	Records lineage.Records
	// Check returns a Conflict if a legal hold or a retention period forbids erasing a document.
	Check func(ctx context.Context, r doc.Record) error
	// Pending returns the erasures that await a second person.
	Pending func(ctx context.Context) []doc.ErasureRequest
}

func (p Previewer) relatives(ctx context.Context, ids ...doc.ID) ([]lineage.Relative, error) {
	ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
	defer cancel()
	return lineage.Relatives(ctx, p.Records, ids...)
}

// SharedWith returns the other documents that contain pages of the document id, in every access scope.
func (p Previewer) SharedWith(ctx context.Context, id doc.ID) (ids []doc.ID, err error) {
	relatives, err := p.relatives(ctx, id)
	for _, r := range relatives {
		ids = append(ids, r.ID)
	}
	return ids, err
}

// Preview describes the erasure of the documents ids, which may be erased already. Blocked is that of the first
// document that has a reason. Errors: NotFound, Unavailable.
func (p Previewer) Preview(ctx context.Context, ids ...doc.ID) (doc.ErasurePreview, error) {
	out, depths, ownDepth := doc.ErasurePreview{SharesPagesWith: []doc.RelatedDocument{}}, newDepths(p.Records.Get), 0
	for _, id := range ids {
		r, err := p.Records.Get(ctx, id)
		if err == nil && out.Blocked == nil && r.State != doc.StateErased {
			out.Blocked, err = p.blocked(ctx, r)
		}
		if err != nil {
			return out, err
		}
		ownDepth = max(ownDepth, depths.of(ctx, id))
	}
	relatives, err := p.relatives(ctx, ids...)
	if err != nil || len(relatives) == 0 {
		return out, err
	}
	requestedBy := map[doc.ID]string{}
	for _, request := range p.Pending(ctx) {
		requestedBy[request.Document] = request.By
	}
	slices.SortStableFunc(relatives, func(a, b lineage.Relative) int { return depths.of(ctx, b.ID) - depths.of(ctx, a.ID) })
	for _, relative := range relatives {
		r, err := p.Records.Get(ctx, relative.ID) // in the caller's access scope, which may mask the name
		if doc.CodeOf(err) == doc.NotFound {
			out.SharesPagesWithHidden++
			continue
		}
		related := doc.RelatedDocument{
			ID: r.ID, Name: r.Name, State: r.State, Role: lifecycle.RoleOf(r), Replaced: lifecycle.IsReplaced(r), OtherPages: relative.OtherPages,
			EraseFirst: depths.of(ctx, relative.ID) > ownDepth, RequestedBy: requestedBy[r.ID],
		}
		if err == nil {
			related.Blocked, err = p.blocked(ctx, r)
		}
		if err != nil {
			return out, err
		}
		out.SharesPagesWith = append(out.SharesPagesWith, related)
	}
	return out, nil
}

// blocked returns the reason why r must not be erased, or nil.
func (p Previewer) blocked(ctx context.Context, r doc.Record) (*doc.Error, error) {
	err := p.Check(ctx, r)
	if refusal, ok := errors.AsType[*doc.Error](err); ok && refusal.Code == doc.Conflict {
		return refusal, nil
	}
	return nil, err
}

// SortContainersFirst sorts ids so that each e-mail, archive or batch precedes the documents within it. In any other
// order, a caller with a limited access scope would lose access to the container before erasing it.
func SortContainersFirst(ctx context.Context, get func(context.Context, doc.ID) (doc.Record, error), ids []doc.ID) {
	depths := newDepths(get)
	slices.SortStableFunc(ids, func(a, b doc.ID) int { return depths.of(ctx, b) - depths.of(ctx, a) })
}

// depths caches how many levels of documents are nested in a document.
type depths struct {
	get   func(context.Context, doc.ID) (doc.Record, error)
	known map[doc.ID]int
}

func newDepths(get func(context.Context, doc.ID) (doc.Record, error)) depths {
	return depths{get, map[doc.ID]int{}}
}

// of returns the depth of a document. A document that cannot be read has depth 0; erasing it reports the error.
func (d depths) of(ctx context.Context, id doc.ID) int {
	if _, ok := d.known[id]; !ok {
		d.known[id] = 0
		r, _ := d.get(sight.Unrestricted(ctx), id)
		for _, child := range r.Children {
			depth := d.of(ctx, child) + 1
			d.known[id] = max(d.known[id], depth)
		}
	}
	return d.known[id]
}
