package backups

import (
	"context"
	"flag"
	"net/http"

	"github.com/recto-edge/recto/node/connect"
)

// declineAction is the subcommand "recto backup schedule decline".
var declineAction = connect.Action{
	Name: "decline", Summary: "end the health warning about documents without a backup, if you back up in another way",
	Flags: func(fs *flag.FlagSet) { fs.Bool("undo", false, "decline: warn about documents without a backup again") },
	Run: func(ctx context.Context, c connect.Call) error {
		d, text := Decision{Declined: true}, "recto health no longer warns about documents without a backup"
		if c.Flag("undo") == "true" {
			d, text = Decision{}, "recto health warns about documents without a backup again"
		}
		return c.PrintIfOK(c.Client.Call(ctx, http.MethodPut, decisionPath, d, nil), connect.Result{"declined": d.Declined}, text)
	},
}
