package nodetest

import (
	"cmp"
	"context"
	"errors"
	"io"
	"log/slog"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

// Options holds the optional settings of StartNode.
type Options struct {
	Logger     *slog.Logger // nil: silent
	Console    io.Writer    // receives the banner; may be nil
	SavedWords string       // see node.Node.SaveWordsIn
	// PaysNothing switches payments off once the node is ready.
	PaysNothing bool
}

// StartNode starts a node in this process, and returns it with an admin's client once it is ready. The caller stops
// the node. It is for benchmarks and examples; tests use a Site.
func StartNode(ctx context.Context, cfg config.Config, o Options) (n *node.Node, c *client.Client, err error) {
	if n, err = node.New(cfg, node.Build{Version: cluster.OldestVersion + "+test"}, cmp.Or(o.Logger, slog.New(slog.DiscardHandler))); err != nil {
		return nil, nil, err
	}
	n.SaveWordsIn(o.SavedWords)
	if err = n.Start(ctx, cmp.Or(o.Console, io.Discard)); err == nil {
		c, err = launch.Connect(cfg.Data)
	}
	if err == nil && o.PaysNothing {
		err = launch.SwitchPaymentsOff(ctx, c)
	}
	if err != nil {
		return nil, nil, errors.Join(err, n.Stop(context.WithoutCancel(ctx)))
	}
	return n, c, nil
}
