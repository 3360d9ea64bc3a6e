package postgres

import (
	"context"
	"embed"
	"strconv"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
)

// Kind is the connection kind for the PostgreSQL copy.
var Kind = connect.Kind{
	Name: doc.KindPostgres, Path: pagePath, Files: pageFiles, Stage: connect.BeforeLog,
	Listing: panelListing,
	Command: postgresCommand, MoreCommands: map[string]connect.Command{"reconcile": reconcileCommand},
	Figures: map[string]string{"behind": "Lag of the PostgreSQL replica, by unit: the number of pending revisions, and the age of the oldest in seconds."},
	Label:   "unit",
	Open: func(s connect.Site) connect.Connection {
		return connection{New(Config{Cluster: s.Cluster.ID(), State: s.State, Types: s.Types, Payments: s.Payments, Selectors: s.Selectors, Logger: s.Logger}), s.Records, s.Pages}
	},
}

//go:embed *.json *.html
var pageFiles embed.FS

// connection adapts Sink, which copies documents to PostgreSQL, to the connect.Connection interface through which
// a node runs its integrations.
type connection struct {
	*Sink
	records Log
	pages   *connect.Pages
}

var _ connect.Replica = connection{}

// Start implements connect.Connection.
func (c connection) Start() { c.Sink.Start(c.records) }

// Metrics implements connect.Connection.
func (c connection) Metrics() map[string]map[string]float64 {
	return map[string]map[string]float64{"behind": c.Gauges()}
}

// Statuses returns the status of the PostgreSQL copy. Unlike other connections, it queries the database for that, with
// a timeout. It implements connect.Connection.
func (c connection) Statuses(ctx context.Context) []doc.Connection {
	return connectionStatus(c.Status(ctx))
}

// connectionStatus converts p, the detailed status of the PostgreSQL copy, to the general status format of
// connections. The result has one element, or is nil if copying is switched off.
func connectionStatus(p doc.Postgres) []doc.Connection {
	if !p.On {
		return nil
	}
	c := doc.Connection{Kind: doc.KindPostgres, Name: Name, At: p.Place, State: doc.ConnectionOK}
	switch {
	case p.State != doc.CopyWorks || p.Detail != "":
		c.State, c.Cause = doc.ConnectionTrouble, connect.CauseFromText(p.Detail)
	case p.Refused > 0:
		c.State = doc.ConnectionTrouble
		c.Cause = doc.NewCause("documents_refused", "documents that Postgres rejects: %[1]s", "recto doctor lists them with the reasons", strconv.Itoa(p.Refused))
	case p.Behind < 0:
		c.State = doc.ConnectionStarting
	}
	if p.Behind != 0 {
		c.Waits = &doc.Backlog{Count: p.Behind, Of: "changes", Oldest: p.Oldest}
	}
	return []doc.Connection{c}
}
