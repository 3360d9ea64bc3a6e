package postgres

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestViews_ShowTheReferenceUntilErasure(t *testing.T) {
	t.Parallel()
	name := db(t).CreateDatabase(t)
	s := at(t, db(t).DSN(name))
	r := numbered(t, 1, 2)
	r.Reference, r.Metadata = "PO-1", doc.NewMetadata(map[string]string{"team": "sales"})
	write(t, s, revs(r, numbered(t, 2, 2))...)
	const query = "SELECT reference, metadata->>'team' FROM recto.uploads"
	same(t, name, query, "PO-1 sales")
	r.Revision, r.State = r.Revision+1, doc.StateErased
	write(t, s, revs(r)...)
	same(t, name, query, "")
}
