package cluster

import (
	"context"
	"flag"
	"fmt"
	"slices"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/cmd/recto/doctor"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/health"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runStatus implements "recto status": it prints the node's readiness, the health of its engines and connections,
// the number of documents in each state and the problems that the health checks report.
func runStatus(ctx context.Context, s cli.Session, args []string) error {
	var asJSON bool
	c, _, err := s.Connect(args, 0, 0, func(fs *flag.FlagSet) {
		fs.BoolVar(&asJSON, "json", false, "print the result as JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	st, err := c.Status(ctx)
	if err != nil {
		return err
	}
	report, err := doctor.FetchHealth(ctx, c)
	if err != nil && doc.CodeOf(err) != doc.Forbidden { // a limited access scope excludes the health checks
		return err
	}
	if asJSON {
		return cli.PrintJSON(s.Out, struct {
			client.Status
			Health health.Report `json:"health,omitzero"`
		}{st, report})
	}
	state := "ready"
	if !st.Ready {
		state = "not ready"
	}
	if st.Standing != "" && st.Standing != doc.MemberActive {
		state = string(st.Standing) + ", " + state
	}
	terminal.Fprintf(s.Out, "%s (%s) of cluster %s, version %s, %s\n", st.Name, st.Node, st.Cluster, st.Version, state)
	connections, err := c.Connections(ctx)
	if err != nil {
		return err
	}
	for _, e := range st.Engines {
		if !slices.ContainsFunc(connections, func(x doc.Connection) bool { return x.DisplayName() == e.Name }) {
			terminal.Fprintf(s.Out, "  %-14s %-9s %s\n", e.Name, e.State, e.Detail)
		}
	}
	for _, x := range connections {
		terminal.Fprintf(s.Out, "  %-14s %-9s %s\n", x.DisplayName(), x.State, x.Text)
	}
	o, err := c.Overview(ctx)
	if err != nil {
		return err
	}
	terminal.Fprintf(s.Out, "%s:", cli.Plural(o.Total, "document"))
	for _, state := range listing.CountedStates {
		if n := o.ByState[state]; n > 0 {
			terminal.Fprintf(s.Out, "  %s %d", state, n)
		}
	}
	_, err = fmt.Fprintln(s.Out)
	if report.Status != "" {
		terminal.Fprintf(s.Out, "health %s: %s\n", report.Status, summariseHealth(report))
		printProblems(s.Out, report.Problems)
	}
	return err
}
