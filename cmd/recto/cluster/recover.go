package cluster

import (
	"bufio"
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runRecover implements "recto nodes recover": it turns this node into a single-node cluster after the majority of nodes
// is lost. It first prints what may be lost and asks for confirmation.
func runRecover(ctx context.Context, s cli.Session, args []string) error {
	var f configFlags
	fs := s.Flags()
	fs.StringVar(&f.file, "config", "", configFileUsage)
	fs.StringVar(&f.data, "data", "", "data `folder` (default: $RECTO_HOME, or else recto-data)")
	yes := fs.Bool("yes", false, "do not ask for confirmation")
	if _, err := s.Parse(fs, args, 0, 0); err != nil {
		return err
	}
	cfg, err := f.load()
	if err != nil {
		return err
	}
	agreed := false
	var plan node.RecoverPlan
	err = node.Recover(ctx, cfg, func(p node.RecoverPlan) bool {
		plan = p
		printPlan(s.ForText(), p)
		agreed = *yes || askConfirmation(s)
		return agreed
	})
	if err != nil {
		return err
	}
	result := cli.Result{
		"recovered": agreed, "cluster": plan.Cluster, "node": plan.Name, "id": plan.Node, "lost_nodes": append([]string{}, plan.Lost...),
		"documents": plan.Documents, "missing_originals": plan.Missing, "warnings": append([]string{}, plan.Warnings...),
	}
	if !agreed {
		return s.Report(result, "Nothing was changed.\n")
	}
	return s.Report(result, "This node is now a single-node cluster. Start it with recto up, then add nodes with recto nodes token create.\n")
}

// printPlan prints what "recto nodes recover" is about to do: which nodes it will remove from the cluster and which data
// may be lost.
func printPlan(s cli.Session, p node.RecoverPlan) {
	terminal.Fprintf(s.Out, "%s (%s) will become a single-node cluster with the data that it stores, and continue as cluster %s.\n\n", p.Name, p.Node, p.Cluster)
	if len(p.Lost) > 0 {
		terminal.Fprintf(s.Out, "Nodes to be removed: %s. Never start them again with their current data. They cannot rejoin, and data stored only on them is lost.\n", strings.Join(p.Lost, ", "))
	}
	fmt.Fprintf(s.Out, "The document log here ends at message %d", p.LogSeq)
	if !p.LogAt.IsZero() {
		terminal.Fprintf(s.Out, ", written %s", p.LogAt.Local().Format(time.DateTime))
	}
	fmt.Fprintln(s.Out, ". Documents that other nodes accepted later may be lost.")
	terminal.Fprintf(s.Out, "This node has records of %s", cli.Plural(p.Documents, "document"))
	if p.Missing > 0 {
		fmt.Fprintf(s.Out, "; the originals of %d of them are NOT on this node", p.Missing)
	}
	fmt.Fprintln(s.Out, ".")
	for _, w := range p.Warnings {
		fmt.Fprintln(s.Out, w)
	}
	fmt.Fprint(s.Out, "\nIf a majority of the nodes can be restarted, do that instead, and nothing is lost.\n")
}

// askConfirmation prompts the user to continue and reports whether the user typed exactly "yes".
func askConfirmation(s cli.Session) bool {
	fmt.Fprint(s.Err, "Type yes to continue: ")
	line, _ := bufio.NewReader(s.In).ReadString('\n') // the end of the input is a no
	return strings.TrimSpace(line) == "yes"
}
