package scanner

import (
	"context"
	"fmt"
	"net/http"
	"text/tabwriter"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// withFind wraps run, the handler of "recto scanner", to add the subcommand "find", which searches the local
// network for scanners. All other subcommands are passed on to run.
func withFind(run func(context.Context, connect.Shell, []string) error) func(context.Context, connect.Shell, []string) error {
	return func(ctx context.Context, s connect.Shell, args []string) error {
		if len(args) == 0 || args[0] != "find" {
			return run(ctx, s, args)
		}
		c, _, err := s.Talk(args[1:], 0, 0, nil)
		if err != nil {
			return err
		}
		defer c.Close()
		var found []Found
		if err := c.Call(ctx, http.MethodPost, "/api/v1/"+kindName+"-search", nil, &found); err != nil {
			return err
		}
		if len(found) == 0 {
			fmt.Fprintln(s.Err, "No scanner responded. Discovery uses multicast, which does not cross routers: add a scanner by its address with recto scanner add NAME ADDRESS")
		}
		w := tabwriter.NewWriter(s.Out, 0, 0, 2, ' ', 0)
		fmt.Fprintln(w, "MODEL\tADD IT WITH\t")
		for _, f := range found {
			terminal.Fprintf(w, "%s\trecto scanner add %s %s\t\n", f.Model, f.Name, f.Address)
		}
		return w.Flush()
	}
}
