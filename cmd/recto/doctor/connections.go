package doctor

import (
	"context"

	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/doc"
)

// checkConnections queries the running node for the status of its connections and reports one finding for each.
func checkConnections(ctx context.Context, cfg config.Config, say reportFunc) {
	a, err := node.LocalAccess(cfg.Data)
	var c *client.Client
	if err == nil {
		c, err = client.New(a.URL, a.Key, client.TLS{Fingerprint: a.Cert})
	}
	var all []doc.Connection
	if err == nil {
		defer c.Close()
		all, err = c.Connections(ctx)
	}
	if err != nil {
		say("connections", Warn, "%v", err)
	}
	for _, x := range all {
		v := Good
		if x.Broken() || x.Cause != nil {
			v = Warn
		}
		say(x.Kind, v, "%s: %s", x.Name, x.Text)
	}
}
