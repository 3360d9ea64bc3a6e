package postgres

import (
	"context"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestViews_MarkADeferredReviewUntilItsApproval(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	s := at(t, db(t).DSN(name))
	s.cfg.Types = func(context.Context) ([]doc.Type, error) { return []doc.Type{{Name: "ticket", OpenKeys: true}}, nil }
	r := numbered(t, 1, 2)
	r.State, r.Result = doc.StateDone, &doc.Result{Type: "ticket"}
	r.Result.AddHolds(doc.ReviewHold{Code: doc.HoldNewText, Quote: "Revised total", Deferred: true})
	write(t, s, revs(r)...)
	s.syncTypeViews(t.Context())
	const query = "SELECT t._checked, d.holds->0->>'quote' FROM recto_types.ticket t LEFT JOIN recto.deferred_reviews d ON d.document = t._document"
	same(t, name, query, "f Revised total")
	r.Revision, r.Review = r.Revision+1, &doc.Review{Type: "ticket"}
	r.MarkClearedHolds()
	write(t, s, revs(r)...)
	same(t, name, query, "t -")
}
