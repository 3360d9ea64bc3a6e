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

func runRecover(ctx context.Context, s cli.Session, args []string) error {
	var f configFlags
	fs := s.Flags()
	fs.StringVar(&f.file, "config", "", "configuration file (TOML)")
	fs.StringVar(&f.data, "data", "", "data folder (default recto-data, or $RECTO_HOME)")
	yes := fs.Bool("yes", false, "do not ask")
	if _, err := cli.Parse(fs, args, 0, 0); err != nil {
		return err
	}
	cfg, err := f.load()
	if err != nil {
		return err
	}
	agreed := false
	err = node.Recover(ctx, cfg, func(p node.RecoverPlan) bool {
		printPlan(s, p)
		agreed = *yes || ask(s)
		return agreed
	})
	if err != nil {
		return err
	}
	if !agreed {
		_, err = fmt.Fprintln(s.Out, "Nothing was changed.")
		return err
	}
	_, err = fmt.Fprintln(s.Out, "This machine is a cluster of its own now. Start it with recto up, then let new machines join: recto token create")
	return err
}

// printPlan says what may be lost, before anything is changed.
func printPlan(s cli.Session, p node.RecoverPlan) {
	terminal.Fprintf(s.Out, "%s (%s) becomes a cluster of its own, with what it holds, and goes on as cluster %s.\n\n", p.Name, p.Node, p.Cluster)
	if len(p.Lost) > 0 {
		terminal.Fprintf(s.Out, "Given up: %s. Never start them again as they are: they are kept out, and what only they hold is lost.\n", strings.Join(p.Lost, ", "))
	}
	fmt.Fprintf(s.Out, "The document log here ends at message %d", p.LogSeq)
	if !p.LogAt.IsZero() {
		terminal.Fprintf(s.Out, ", written %s", p.LogAt.Local().Format(time.DateTime))
	}
	fmt.Fprintln(s.Out, ". What other members took after it may be lost.")
	terminal.Fprintf(s.Out, "%s known here", cli.Plural(p.Documents, "document"))
	if p.Missing > 0 {
		fmt.Fprintf(s.Out, "; the originals of %d of them are NOT here", p.Missing)
	}
	fmt.Fprintln(s.Out, ".")
	for _, w := range p.Warnings {
		fmt.Fprintln(s.Out, w)
	}
	fmt.Fprint(s.Out, "\nIf a majority of the members can be started again, do that instead: then nothing is lost.\n")
}

// ask gives true for yes, typed in full.
func ask(s cli.Session) bool {
	fmt.Fprint(s.Err, "Go on? Type yes: ")
	line, _ := bufio.NewReader(s.In).ReadString('\n') // the end of the input is a no
	return strings.TrimSpace(line) == "yes"
}
