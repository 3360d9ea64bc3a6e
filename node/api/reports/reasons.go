package reports

import (
	"cmp"
	"context"
	"slices"

	"golang.org/x/sync/errgroup"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
)

// ReasonCount is the number of documents that waited for review for one reason.
type ReasonCount struct {
	Code      doc.ReasonCode `json:"code"`
	Field     string         `json:"field,omitempty"` // the unverified or missing field
	Documents int            `json:"documents"`
}

const (
	// maxReasonDocuments is the number of documents whose reasons a report counts. A finished document keeps its
	// reasons only in its earlier revisions, which have to be read from the archive.
	maxReasonDocuments = 200
	// parallelRevisionReads is the number of documents whose revisions are read at a time.
	parallelRevisionReads = 8
)

// countReasons returns the reasons for which documents waited for review, the most frequent first, and the number
// of documents that had any. It skips documents that were erased or cannot be read before ctx ends.
func countReasons(ctx context.Context, documents Documents, entries []listing.Entry) (counts []ReasonCount, counted int, err error) {
	reasons := make([][]doc.ReviewReason, len(entries))
	var group errgroup.Group
	group.SetLimit(parallelRevisionReads)
	for i, e := range entries {
		group.Go(func() (err error) {
			reasons[i], err = pastReasons(ctx, documents, e)
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return nil, 0, err
	}
	byReason := map[ReasonCount]int{}
	for _, all := range reasons {
		distinct := map[ReasonCount]bool{}
		for _, r := range all {
			key := ReasonCount{Code: r.Code}
			if !r.Code.IsControl() {
				key.Field = r.Field
			}
			distinct[key] = true
		}
		for key := range distinct {
			byReason[key]++
		}
		counted += min(len(all), 1)
	}
	counts = []ReasonCount{}
	for key, n := range byReason {
		counts = append(counts, ReasonCount{key.Code, key.Field, n})
	}
	slices.SortFunc(counts, func(a, b ReasonCount) int {
		return cmp.Or(cmp.Compare(b.Documents, a.Documents), cmp.Compare(a.Code, b.Code), cmp.Compare(a.Field, b.Field))
	})
	return counts, counted, nil
}

// pastReasons returns the reasons for which a document has waited for review, with repetitions.
func pastReasons(ctx context.Context, documents Documents, e listing.Entry) ([]doc.ReviewReason, error) {
	if !e.Reviewed && !e.Answered {
		return e.ReviewReasons, nil
	}
	revisions, err := documents.Revisions(ctx, e.ID)
	if doc.CodeOf(err) == doc.NotFound || ctx.Err() != nil {
		return nil, nil
	}
	var out []doc.ReviewReason
	for _, r := range revisions {
		if r.State == doc.StateReview {
			out = append(out, r.ReviewReasons...)
		}
	}
	return out, err
}
