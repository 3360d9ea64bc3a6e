package node

import (
	"context"

	"github.com/recto-edge/recto/node/connect/postgres"
)

// startPostgres starts replicating to the configured Postgres database, if there is one. It never keeps the node
// from becoming ready.
func (n *Node) startPostgres(context.Context) error {
	n.postgres.Start(n.record)
	n.onStop(postgres.Name, func(context.Context) error { n.postgres.Stop(); return nil })
	return nil
}
