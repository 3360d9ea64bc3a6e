package doctor

import (
	"context"

	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/doc"
)

// checkConnections queries the running node for the status of its connections and reports one finding for each.
func checkConnections(ctx context.Context, cfg config.Config, report reportFunc) {
	access, err := node.LocalAccess(cfg.Data)
	var c *client.Client
	if err == nil {
		c, err = client.New(access.URL, access.Key, client.TLS{Fingerprint: access.Cert})
	}
	var connections []doc.Connection
	if err == nil {
		defer c.Close()
		connections, err = c.Connections(ctx)
	}
	if err != nil {
		report("connections", Warn, "%v", err)
	}
	for _, connection := range connections {
		verdict := Good
		if connection.IsFailing() || connection.Cause != nil {
			verdict = Warn
		}
		report(connection.Kind, verdict, "%s: %s", connection.Name, connection.Text)
	}
}
