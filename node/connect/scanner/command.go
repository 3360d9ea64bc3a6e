package scanner

import (
	"context"
	"fmt"
	"net/http"
	"text/tabwriter"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runFind implements "recto connect scanner find": it searches the node's local network for scanners.
func runFind(ctx context.Context, s connect.Call) error {
	var found []Found
	if err := s.Client.Call(ctx, http.MethodPost, "/api/v1/"+kindName+"-search", nil, &found); err != nil {
		return err
	}
	if s.WantsJSON() {
		return s.JSON(append([]Found{}, found...))
	}
	if len(found) == 0 {
		fmt.Fprintln(s.Err, "No scanner responded. Discovery uses multicast, which does not cross routers: add a scanner by its address with recto connect scanner add NAME ADDRESS")
	}
	w := tabwriter.NewWriter(s.Out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "MODEL\tADD IT WITH\t")
	for _, f := range found {
		terminal.Fprintf(w, "%s\trecto connect scanner add %s %s\t\n", f.Model, f.Name, f.Address)
	}
	return w.Flush()
}
