package node

import (
	"context"
	"path/filepath"
	"slices"

	"github.com/recto-edge/recto/node/api"
	auditapi "github.com/recto-edge/recto/node/api/audit"
	"github.com/recto-edge/recto/node/api/desk"
	keepapi "github.com/recto-edge/recto/node/api/keep"
	"github.com/recto-edge/recto/node/api/procedure"
	"github.com/recto-edge/recto/node/audit"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/keep"
	"github.com/recto-edge/recto/node/review"
)

// deskRoutes are the pages and routes of the review workplace, and of who did what.
func (n *Node) deskRoutes() []api.Route {
	described := procedure.Site{
		Auth: n.auth, Status: status{n}.Status, Members: clusterAdmin{n.members}.View, Types: n.types.List, Keeping: n.keeper.Rules, Holds: n.keeper.Holds,
		Connections: n.connections.All, Models: n.gate.Status, Deeds: n.journal.Read, Companies: n.books.Names,
	}
	return slices.Concat(described.Routes(), keepapi.Pages{Keeper: n.keeper, Types: n.types.List, Named: n.auth.Named}.Routes(), auditapi.Routes(n.journal, n.auth, documents{n}), desk.Routes(desk.Workplace{
		Desk: &review.Desk{Service: n.reviews, State: n.members.State()}, Content: n.content(), People: n.auth, Books: n.books,
	}))
}

// openJournal opens what keeps who did what.
func (n *Node) openJournal() {
	n.journal = audit.Open(audit.Config{
		Store: n.store, Member: n.id.Node, File: filepath.Join(n.cfg.Data, "audit", "last.json"), State: n.members.State(), Logger: n.log.With("component", "audit"),
	})
	n.onStop("journal", func(context.Context) error { n.journal.Close(); return nil })
}

// kept are documents as their keeper sees them.
type kept struct {
	documents
}

// Erase implements keep.Documents.
func (k kept) Erase(ctx context.Context, id doc.ID, by string) (doc.Record, error) {
	return reviews{k.n.reviews, k.n}.erase(ctx, id, by)
}

// openKeeper opens what says how long documents stay.
func (n *Node) openKeeper() {
	n.keeper = keep.Open(keep.Config{
		State: n.members.State(), Documents: kept{documents{n}}, OnDuty: n.members.OnDuty, Tell: n.journal.Write, Logger: n.log.With("component", "keeping"),
	})
	n.reviews.CheckHold = n.keeper.CheckHold
	n.onStop("keeping", func(context.Context) error { n.keeper.Close(); return nil })
}
