package review

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/store/migrate"
)

// This file has the question about the open boundaries of a document. It comes before any other, because the values of
// pages that may be several documents mean nothing yet.

// AsksAboutBoundaries reports whether r has open boundaries, and neither an edit nor an approval has answered for them.
func AsksAboutBoundaries(r doc.Record) bool {
	return len(r.Result.OpenBoundaries()) > 0 &&
		slices.ContainsFunc(r.OpenHolds(), func(h doc.ReviewHold) bool { return h.Code == doc.HoldPossibleSplit })
}

// withProposedTypes returns cut with the type that is proposed for each document, if that differs from the type that was
// requested for all of anchor. The documents would otherwise inherit a type that the reviewer was not shown.
func withProposedTypes(anchor doc.Record, cut doc.Cut) doc.Cut {
	cut.Documents = slices.Clone(cut.Documents)
	for i, d := range cut.Documents {
		for _, b := range anchor.Result.OpenBoundaries() {
			isAtBoundary := d.Refs(anchor.ID)[0] == doc.PageRef{Document: anchor.ID, Page: b.Page}
			if isAtBoundary && d.Type == "" && anchor.Type != "" && b.Type != anchor.Type {
				cut.Documents[i].Type = b.Type
			}
		}
	}
	return cut
}

// ShownReasons returns the review reasons that lists show for a document.
func ShownReasons(s doc.Summary) []doc.ReviewReason {
	reasons := migrate.WaitReasons(s)
	if i := slices.IndexFunc(reasons, func(r doc.ReviewReason) bool { return r.Code == doc.ReasonPossibleSplit }); i >= 0 {
		return reasons[i : i+1]
	}
	return reasons
}

// NextInStack claims the next part of the same file as r that asks the reviewer about its boundaries. It returns "" if
// there is none. Of filter, it uses only the documents to skip and the assignee.
func (d *Dispatcher) NextInStack(ctx context.Context, reviewer Reviewer, filter QueueFilter, r doc.Record) (doc.ID, error) {
	if r.Parent == "" {
		return "", nil
	}
	stack, err := d.Records.Get(accessscope.Unrestricted(ctx), r.Parent)
	if doc.CodeOf(err) == doc.NotFound {
		return "", nil
	} else if err != nil {
		return "", err
	}
	skip := slices.Concat(filter.Skip, filter.Later, []doc.ID{r.ID})
	queue, err := d.Queue(ctx, reviewer, QueueFilter{Reason: doc.ReasonPossibleSplit, Mine: filter.Mine, Assignee: filter.Assignee, Skip: skip})
	if err != nil {
		return "", err
	}
	at := slices.Index(stack.Children, r.ID) + 1
	for _, id := range slices.Concat(stack.Children[at:], stack.Children[:at]) {
		if !slices.ContainsFunc(queue.Waiting, func(s doc.Summary) bool { return s.ID == id }) {
			continue
		}
		if _, err := d.ClaimDocument(ctx, id, reviewer); doc.CodeOf(err) != doc.Conflict {
			return id, err
		}
	}
	return "", nil
}
