package record

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// Retention rules depend on earlier revisions, so the history must be complete however far the archive lags.
func TestRevisions_IncludeThoseNotArchivedYet(t *testing.T) {
	t.Parallel()
	l, q := newLog(t) // not started, so nothing is archived
	all := history(t, 0)
	for _, r := range all {
		seq, err := q.Append(t.Context(), r)
		if err != nil {
			t.Fatal(err)
		}
		if err := l.index().Apply(seq, r); err != nil {
			t.Fatal(err)
		}
	}
	if revs, err := l.Revisions(t.Context(), all[0].ID); doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("without the log: %d revisions, error %v; want Unavailable", len(revs), err)
	}
	l.queue.Store(q)
	defer l.queue.Store(nil)
	revs, err := l.Revisions(t.Context(), all[0].ID)
	if err != nil || !slices.EqualFunc(revs, all, func(a, b doc.Record) bool { return a.Revision == b.Revision && a.State == b.State }) {
		t.Errorf("got %d revisions, error %v; want all %d in order", len(revs), err, len(all))
	}
}
