package queue

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// ChangedSince returns, in order, the IDs of the documents with a revision that was appended at or after since.
func (q *Queue) ChangedSince(ctx context.Context, since time.Time) ([]doc.ID, error) {
	_, last, err := q.Bounds(ctx)
	if err != nil {
		return nil, err
	}
	first, err := q.get(ctx, logStream, getRequest{Since: since, Next: allSubjects})
	if errors.Is(err, errNone) {
		return nil, nil
	}
	changed := map[doc.ID]bool{}
	for seq := first.seq; err == nil && seq <= last; {
		var entries []entry
		if entries, err = q.readOn(ctx, seq); len(entries) == 0 {
			break
		}
		for _, e := range entries {
			changed[doc.ID(e.subject[strings.LastIndexByte(e.subject, '.')+1:])], seq = true, e.seq+1
		}
	}
	if err != nil {
		return nil, fmt.Errorf("list the changed documents: %w", err)
	}
	return slices.Sorted(maps.Keys(changed)), nil
}
