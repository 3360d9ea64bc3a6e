package admin

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"text/tabwriter"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// Deadlines is the command "recto connect deadlines".
var Deadlines = cli.Command{
	Name:    "connect deadlines",
	Args:    "[SUBCOMMAND]",
	Summary: "show or set the time within which documents must be reviewed",
	Subcommands: []cli.Subcommand{
		{Usage: "ls", Summary: "list the deadlines of types, and all inputs with their deadlines (default)"},
		{Usage: "set SOURCE TIME", Summary: "set the deadline of an input in calendar time, such as 30m, 4h or 2d"},
		{Usage: "rm SOURCE", Summary: "remove the deadline of an input"},
	},
	Run: runDeadlines,
}

// runDeadlines implements "recto connect deadlines".
func runDeadlines(ctx context.Context, s cli.Session, args []string) error {
	c, rest, err := s.Connect(args, 0, 3, nil)
	if err != nil {
		return err
	}
	defer c.Close()
	switch {
	case len(rest) == 0 || len(rest) == 1 && rest[0] == "ls":
		all, err := c.Deadlines(ctx)
		if err != nil {
			return err
		}
		if s.JSON() {
			return cli.PrintJSON(s.Out, all)
		}
		return printDeadlines(s.Out, all)
	case len(rest) == 3 && rest[0] == "set" && rest[2] != "":
		if err := c.SetSourceDeadline(ctx, rest[1], rest[2]); err != nil {
			return err
		}
		return s.Report(doc.SourceDeadline{Source: rest[1], DueWithin: rest[2]}, "documents from %s must be reviewed within %s\n", rest[1], rest[2])
	case len(rest) == 2 && rest[0] == "rm":
		if err := c.SetSourceDeadline(ctx, rest[1], ""); err != nil {
			return err
		}
		return s.Report(doc.SourceDeadline{Source: rest[1]}, "%s has no deadline\n", rest[1])
	}
	return s.UnknownSubcommand()
}

// printDeadlines prints a table of the deadlines.
func printDeadlines(out io.Writer, all doc.Deadlines) error {
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	_, _ = fmt.Fprintln(w, "TYPE OR SOURCE\tNAME\tDEADLINE")
	for _, name := range slices.Sorted(maps.Keys(all.Types)) {
		_, _ = terminal.Fprintf(w, "type %s\t\t%s\n", name, all.Types[name])
	}
	for _, d := range all.Sources {
		_, _ = terminal.Fprintf(w, "%s\t%s\t%s\n", d.Source, d.Name, cmp.Or(d.DueWithin, "none"))
	}
	return w.Flush()
}
