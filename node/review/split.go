package review

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
	"github.com/recto-edge/recto/node/review/decision"
)

// replacedMessage is the failure reason of a part that was superseded by a different split of its file. The part
// is kept, and is restored if the file is split the same way again.
const replacedMessage = "its pages belong to other documents now"

// isReplaced reports whether r was split from a file and became obsolete when that file was split differently.
// Records written by earlier releases show this only in their failure reason.
func isReplaced(r doc.Record) bool {
	return r.Replaced || r.State == doc.StateFailed && r.Reason.AsRejection().Code == doc.RejectedResplit
}

// EditPages splits a file into separate documents, as a reviewer specified. Each element of documents lists the pages of
// one part. The file is processed again and each part becomes a document; a part with all pages is the file
// itself. Parts of an earlier split that no longer apply are kept and marked as replaced. If the reviewer only
// confirms that the file is a single document, the file is not processed again. Errors: NotFound, Conflict,
// Invalid.
func (s *Service) EditPages(ctx context.Context, id doc.ID, req ActionRequest, documents []doc.SplitDocument, omit ...doc.PageRef) (doc.Record, error) {
	if len(documents) == 1 && documents[0].Type == "" {
		if single, err := s.confirmSingle(ctx, id, req, documents); single.ID != "" || err != nil {
			return single, err
		}
	}
	return s.applySplit(ctx, id, req, func(current doc.Record) (*doc.Cut, error) {
		for _, d := range documents {
			if d.Type != "" {
				if _, err := s.reviewedType(ctx, current, d.Type); err != nil {
					return nil, err
				}
			}
		}
		return &doc.Cut{Documents: documents, By: req.By, Omit: omit}, validateSplit(current, documents)
	})
}

// UndoPageEdit reverts a file to how it was split before its last manual split. Errors: NotFound, Conflict.
func (s *Service) UndoPageEdit(ctx context.Context, id doc.ID, req ActionRequest) (doc.Record, error) {
	if err := s.waitUntilProcessed(ctx, id); err != nil {
		return doc.Record{}, err
	}
	return s.applySplit(ctx, id, req, func(current doc.Record) (*doc.Cut, error) {
		revisions, err := s.Records.Revisions(ctx, id)
		if err != nil {
			return nil, err
		}
		for _, r := range slices.Backward(revisions) {
			if r.Result == nil || sameSplit(r.Cut, current.Cut) {
				continue
			}
			if r.Cut == nil && r.Result.Split != nil && len(r.Result.Split.Documents) > 0 {
				return &doc.Cut{Documents: r.Result.Split.Documents, By: req.By}, nil
			}
			return r.Cut, nil
		}
		return nil, doc.Errorf(doc.Conflict, "document %s was not split manually", id)
	})
}

// confirmSingle records that a file with a proposed split is a single document, without processing it again. It
// returns a zero record if the file needs a real split.
func (s *Service) confirmSingle(ctx context.Context, id doc.ID, req ActionRequest, documents []doc.SplitDocument) (doc.Record, error) {
	current, err := s.Records.Get(ctx, id)
	if err != nil || current.Result == nil || current.Result.Split == nil || len(current.Result.Split.Proposed) == 0 || current.State != doc.StateReview && current.State != doc.StateDone {
		return doc.Record{}, err
	}
	return s.applyAction(ctx, id, req, func(current doc.Record) (doc.Record, error) {
		if err := validateSplit(current, documents); err != nil {
			return current, err
		}
		next, err := current.Next(current.State, req.By, time.Now().UTC())
		if err != nil {
			return current, err
		}
		markSingleDocument(&next, req.By)
		err = s.Decider.Decide(ctx, current, &next, decision.Request{Reopen: true})
		return next, err
	})
}

// markSingleDocument records in r that a file with a proposed split is one document, and removes the proposal and
// its warnings.
func markSingleDocument(r *doc.Record, by string) {
	if r.Result.Split == nil || len(r.Result.Split.Documents) > 0 || len(r.Result.Split.Proposed) == 0 {
		return
	}
	all := doc.SplitDocument{Confidence: 1}
	for n := 1; n <= r.Result.Pages; n++ {
		all.Pages = append(all.Pages, n)
	}
	r.Cut = &doc.Cut{Documents: []doc.SplitDocument{all}, By: by}
	result := *r.Result
	result.Split = nil
	result.RemoveWarnings(doc.WarnPossibleSplit, doc.WarnLLMSplit)
	r.Result = &result
}

// sameSplit reports whether a and b divide a file into the same pages and types.
func sameSplit(a, b *doc.Cut) bool {
	if a == nil || b == nil {
		return a == b
	}
	return slices.EqualFunc(a.Documents, b.Documents, func(x, y doc.SplitDocument) bool { return x.Type == y.Type && slices.Equal(x.Pages, y.Pages) })
}

// processingWaitTimeout limits the wait for a file that is being processed.
const processingWaitTimeout = 20 * time.Second

// waitUntilProcessed waits up to processingWaitTimeout for a file's processing to end.
func (s *Service) waitUntilProcessed(ctx context.Context, id doc.ID) error {
	ctx, cancel := context.WithTimeout(ctx, processingWaitTimeout)
	defer cancel()
	tick := time.NewTicker(100 * time.Millisecond)
	defer tick.Stop()
	for {
		current, err := s.Records.Get(ctx, id)
		if err != nil || current.State.Settled() {
			return err
		}
		select {
		case <-ctx.Done():
			return notProcessedError(current)
		case <-tick.C:
		}
	}
}

// validateSplit returns an error unless documents is a valid split of the file: every page except separator sheets
// is in exactly one document.
func validateSplit(file doc.Record, documents []doc.SplitDocument) error {
	if file.Result == nil || file.Result.Pages < 2 {
		return doc.Errorf(doc.Conflict, "document %s has no pages that could be split", file.ID)
	}
	covered := map[int]bool{}
	if file.Result.Split != nil {
		for _, n := range file.Result.Split.Sheets {
			covered[n] = true
		}
	}
	seen := map[int]bool{}
	for i, d := range documents {
		if len(d.Pages) == 0 || !slices.IsSorted(d.Pages) {
			return doc.Errorf(doc.Invalid, "document %d: list its pages in ascending order", i+1)
		}
		for _, n := range d.Pages {
			if n < 1 || n > file.Result.Pages || seen[n] {
				return doc.Errorf(doc.Invalid, "document %d: page %d is in another document, or not in the file", i+1, n)
			}
			covered[n], seen[n] = true, true
		}
	}
	for n := 1; n <= file.Result.Pages; n++ {
		if !covered[n] {
			return doc.Errorf(doc.Invalid, "page %d is not in any document: only separator sheets may be left out", n)
		}
	}
	return nil
}

// applySplit stores a new split of a file into documents, and queues the file to be processed again. makeSplit
// receives the file's current revision and returns the new split. applySplit also updates the documents that were
// split from the file earlier. A repeated request completes any work that the first request left unfinished.
func (s *Service) applySplit(ctx context.Context, id doc.ID, req ActionRequest, makeSplit func(current doc.Record) (*doc.Cut, error)) (doc.Record, error) {
	current, replayed, err := s.loadForUpdate(ctx, id, req.Revision, req.Once)
	if err != nil {
		return doc.Record{}, err
	}
	if replayed != nil {
		return *replayed, s.syncParts(ctx, *replayed)
	}
	if !current.State.Settled() {
		return doc.Record{}, notProcessedError(current)
	}
	cut, err := makeSplit(current)
	if err != nil {
		return doc.Record{}, err
	}
	next, err := current.Next(doc.StateQueued, req.By, time.Now().UTC())
	if err != nil {
		return doc.Record{}, err
	}
	next.Cut, next.Attempts, next.Once = cut, 0, req.Once
	if err := s.checkRemovals(ctx, next); err != nil {
		return doc.Record{}, err
	}
	seq, err := s.Records.Append(ctx, next)
	if err != nil {
		return s.resolveAppendConflict(ctx, id, req.Once, err)
	}
	return next, errors.Join(s.syncParts(ctx, next), s.Records.Wait(ctx, seq))
}

// syncParts updates the documents that were split from a file earlier, after the file has been split again. Parts
// that the new split leaves out are marked as replaced. Replaced parts that the new split includes again are
// restored. The record file must have the new split, but still the previous result and children.
func (s *Service) syncParts(ctx context.Context, file doc.Record) error {
	ctx = sight.Unrestricted(ctx) // parts may be of types outside the caller's access scope
	parts, err := s.partsOf(ctx, file)
	if err != nil {
		return err
	}
	var errs []error
	for _, restore := range []bool{false, true} { // a restored part must not be a duplicate of a part that it replaces
		for id, wanted := range parts {
			if wanted == restore {
				errs = append(errs, s.syncPart(ctx, id, file, wanted))
			}
		}
	}
	return errors.Join(errs...)
}

// partsOf returns the ID of every document that was ever split from file, and for each whether the file's new
// split includes it.
func (s *Service) partsOf(ctx context.Context, file doc.Record) (map[doc.ID]bool, error) {
	revisions, err := s.Records.Revisions(ctx, file.ID)
	if err != nil {
		return nil, err
	}
	known := map[string]doc.ID{} // by pages
	for _, r := range revisions {
		if r.Result == nil || r.Result.Split == nil || len(r.Result.Split.Documents) != len(r.Children) {
			continue
		}
		for i, d := range r.Result.Split.Documents {
			known[fmt.Sprint(d.Pages)] = r.Children[i]
		}
	}
	var wanted []string
	if file.Cut != nil {
		for _, d := range file.Cut.Documents {
			wanted = append(wanted, fmt.Sprint(d.Pages))
		}
	}
	parts := map[doc.ID]bool{}
	for pages, child := range known {
		parts[child] = parts[child] || slices.Contains(wanted, pages)
	}
	return parts, nil
}

// checkRemovals returns an error if the new split of file would remove a part that is under legal hold or outside
// the caller's access scope.
func (s *Service) checkRemovals(ctx context.Context, file doc.Record) error {
	unlimited := sight.Unrestricted(ctx)
	parts, err := s.partsOf(unlimited, file)
	if err != nil {
		return err
	}
	for _, id := range slices.Sorted(maps.Keys(parts)) {
		part, err := s.Records.Get(unlimited, id)
		switch {
		case doc.CodeOf(err) == doc.NotFound:
			continue
		case err != nil:
			return err
		case parts[id] || !changesPart(part, file, false):
			continue
		}
		if _, err := s.Records.Get(ctx, id); doc.CodeOf(err) == doc.NotFound {
			return doc.Errorf(doc.Forbidden, "the file contains documents outside your access scope: ask a colleague who has access to all of them")
		}
		if err := s.checkHold(ctx, id); err != nil {
			return err
		}
	}
	return nil
}

// checkHold refuses to remove a part under legal hold. A retention period does not stop a reviewer from repairing a
// wrong split: the removed part stays stored, and cannot be erased before its period ends.
func (s *Service) checkHold(ctx context.Context, id doc.ID) error {
	if s.CheckHold == nil {
		return nil
	}
	return s.CheckHold(ctx, id)
}

// changesPart reports whether the record of part must be updated after its file, parent, was split again. wanted
// is true if the new split includes the part. A wanted part needs an update if it is marked as replaced. An
// unwanted part needs an update if it is not yet marked as replaced, unless it has failed or been erased.
func changesPart(part, parent doc.Record, wanted bool) bool {
	replaced := isReplaced(part)
	return part.State != doc.StateErased && replaced == wanted && part.Parent == parent.ID && (part.State != doc.StateFailed || replaced)
}

// syncPart updates one document that was split from the file parent, after the file was split again. wanted is
// true if the new split includes the document, which is then restored. Otherwise the document is marked as
// replaced.
func (s *Service) syncPart(ctx context.Context, id doc.ID, parent doc.Record, wanted bool) error {
	part, err := s.Records.Get(ctx, id)
	if err != nil {
		if doc.CodeOf(err) == doc.NotFound {
			return nil
		}
		return err
	}
	if !changesPart(part, parent, wanted) {
		return nil
	}
	var next doc.Record
	if wanted {
		next, err = s.restorePart(ctx, part, parent.By)
	} else if err = s.checkHold(ctx, id); err == nil { // a hold may have been placed since checkRemovals
		next, err = part.Next(doc.StateFailed, parent.By, time.Now().UTC())
		next.Replaced, next.Reason = true, doc.Rejection{Code: doc.RejectedResplit}.Reason(replacedMessage)
	}
	if err != nil {
		return err
	}
	seq, err := s.Records.Append(ctx, next)
	if err != nil {
		return err
	}
	return s.Records.Wait(ctx, seq)
}

// restorePart returns the revision that restores a replaced part. The part is done again only if it was done
// before it was replaced and still qualifies for approval.
func (s *Service) restorePart(ctx context.Context, part doc.Record, by string) (doc.Record, error) {
	if part.Result == nil {
		return part.Next(doc.StateQueued, by, time.Now().UTC())
	}
	revisions, err := s.Records.Revisions(ctx, part.ID)
	if err != nil {
		return part, err
	}
	revisions = slices.DeleteFunc(slices.Clone(revisions), isReplaced)
	wasDone := len(revisions) > 0 && revisions[len(revisions)-1].State == doc.StateDone
	next, err := part.Next(doc.StateReview, by, time.Now().UTC())
	if err != nil {
		return part, err
	}
	err = s.Decider.Decide(ctx, part, &next, decision.Request{Reopen: !wasDone})
	return next, err
}
