package review

import (
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
	"github.com/recto-edge/recto/node/internal/pageedit"
)

// UndoPageEdit reverts the last edit of pages, and returns the anchor's queued revision. id is the anchor, a document that
// the edit made, or a source that it replaced; req.Revision refers to id. Errors: NotFound, Conflict, Forbidden.
func (s *Service) UndoPageEdit(ctx context.Context, id doc.ID, req ActionRequest) (doc.Record, error) {
	named, err := s.Records.Get(ctx, id)
	if err != nil {
		return doc.Record{}, err
	}
	all := sight.Unrestricted(ctx)
	anchorID, err := s.findAnchor(all, named)
	if err != nil {
		return doc.Record{}, err
	}
	anchor, err := s.waitUntilProcessed(all, anchorID)
	if err != nil {
		return doc.Record{}, err
	}
	revisions, err := s.Records.Revisions(all, anchorID)
	if err != nil {
		return doc.Record{}, err
	}
	if anchorID != id {
		if !s.maySeeAnchor(ctx, revisions) {
			return doc.Record{}, errPartsOutOfScope
		}
		if i := slices.IndexFunc(revisions, func(r doc.Record) bool { return req.Once != "" && r.Once == req.Once }); i >= 0 {
			return revisions[i], s.SyncPageEdit(ctx, anchorID)
		}
		if _, err := s.SeenRevision(ctx, named, req.Revision); err != nil {
			return doc.Record{}, err
		}
		isSource := named.ReplacedBy == anchorID
		if isSource && anchor.State == doc.StateErased {
			return s.releaseFromErasedAnchor(all, named, anchor, req)
		}
		if anchor.Cut == nil || !isSource && !slices.Contains(anchor.Children, id) {
			return doc.Record{}, notEditedError(id)
		}
		req.Revision = anchor.Revision
	}
	return s.commitPageEditOf(ctx, all, anchorID, req, func(current doc.Record) (*doc.Cut, error) {
		for _, r := range slices.Backward(revisions) {
			switch {
			case r.Result == nil || !r.State.Settled() || pageedit.Equal(r.Cut, current.Cut):
			case r.Cut == nil && len(pageedit.Parts(r)) > 0:
				return &doc.Cut{Documents: pageedit.Parts(r), By: req.By}, nil
			default:
				return r.Cut, nil
			}
		}
		return nil, notEditedError(id)
	})
}

func notEditedError(id doc.ID) error {
	return doc.Errorf(doc.Conflict, "document %s was not split manually", id)
}

// findAnchor returns the anchor of the last edit that concerned r, or r.ID if there was none.
func (s *Service) findAnchor(ctx context.Context, r doc.Record) (doc.ID, error) {
	if r.ReplacedBy != "" {
		return r.ReplacedBy, nil
	}
	if pageedit.MakesParts(r) {
		return r.ID, nil
	}
	if r.Parent != "" && r.Assembly != nil && r.Assembly.By != "" {
		return r.Parent, nil
	}
	revisions, err := s.Records.Revisions(ctx, r.ID)
	for _, old := range slices.Backward(revisions) {
		if old.ReplacedBy != "" { // a repeated request finds the source restored
			return old.ReplacedBy, nil
		}
		if old.Cut != nil {
			return r.ID, nil
		}
	}
	if r.Parent != "" && r.Channel == sight.BatchChannel {
		return r.Parent, err
	}
	return r.ID, err
}

// maySeeAnchor reports whether the caller may see the anchor with the given revisions, or could before an edit made it
// a container, which has no type of its own.
func (s *Service) maySeeAnchor(ctx context.Context, revisions []doc.Record) bool {
	for _, r := range slices.Backward(revisions) {
		if r.State.Settled() && !sight.IsContainer(r) && sight.FromContext(ctx).Allows(r.Kind(), r.Sender) {
			return true
		}
		if r.State.Settled() && !sight.IsContainer(r) {
			break
		}
	}
	_, err := s.Records.Get(ctx, revisions[0].ID)
	return err == nil
}

// releaseFromErasedAnchor restores a source whose anchor was erased before the edit had made any document.
func (s *Service) releaseFromErasedAnchor(ctx context.Context, source, anchor doc.Record, req ActionRequest) (doc.Record, error) {
	made, err := s.madeParts(ctx, anchor.ID)
	if err != nil {
		return doc.Record{}, err
	}
	if len(made) > 0 {
		return doc.Record{}, doc.Errorf(doc.Conflict, "document %s was erased, so its pages cannot be used", anchor.ID)
	}
	anchor.By = req.By
	for _, id := range append(slices.Clone(source.Children), source.ID) {
		if err := s.applyChange(ctx, anchor, change{kind: releaseSource, id: id}); err != nil {
			return doc.Record{}, err
		}
	}
	return s.Records.Get(ctx, source.ID)
}

// processingWaitTimeout limits the wait for a file that is being processed.
const processingWaitTimeout = 20 * time.Second

// waitUntilProcessed waits up to processingWaitTimeout for a file's processing to end, and returns the file.
func (s *Service) waitUntilProcessed(ctx context.Context, id doc.ID) (doc.Record, error) {
	ctx, cancel := context.WithTimeout(ctx, processingWaitTimeout)
	defer cancel()
	tick := time.NewTicker(100 * time.Millisecond)
	defer tick.Stop()
	for {
		current, err := s.Records.Get(ctx, id)
		if err != nil || current.State.Settled() {
			return current, err
		}
		select {
		case <-ctx.Done():
			return current, notProcessedError(current)
		case <-tick.C:
		}
	}
}
