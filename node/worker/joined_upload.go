package worker

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// splittingOfParts returns whether the parts of r may be split. The sender's choice for a joined upload applies to the
// joined file.
func splittingOfParts(r doc.Record) doc.Splitting {
	if r.Join != "" {
		return r.Split
	}
	return ""
}

// findJoinOrder returns the order of the joined upload whose pages r has, or "".
func (w *Worker) findJoinOrder(ctx context.Context, r doc.Record) (doc.JoinOrder, error) {
	if r.Channel != fromArchive || r.Parent == "" {
		return "", nil
	}
	archive, _, err := w.cfg.Log.Latest(ctx, r.Parent)
	if doc.CodeOf(err) == doc.NotFound {
		return "", nil
	}
	return archive.Join, err
}

// isArranged reports whether a person has put the pages of r together as one document, and left no question about a
// boundary open. order is the result of findJoinOrder. Fronts and backs may be those of a whole stack.
func isArranged(r doc.Record, order doc.JoinOrder) bool {
	isOpen := func(h doc.ReviewHold) bool { return h.Code == doc.HoldPossibleSplit }
	return order == doc.JoinAppend || r.Assembly != nil && r.Assembly.By != "" && !slices.ContainsFunc(r.Assembly.Inherited, isOpen)
}
