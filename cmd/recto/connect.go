package main

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/cmd/recto/smb"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/connect/all"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// connectionCommands returns "recto connect", which has a child for each kind of connection, and
// "recto backup schedule", which is a kind of connection too.
func connectionCommands() (parent, backupSchedule cli.Command) {
	parent = cli.Command{
		Name: "connect", Args: "[SUBCOMMAND]", Run: runConnect,
		Summary:     "connect folders, mailboxes, scanners, buckets, webhooks, PostgreSQL, alerts and SSO",
		Subcommands: []cli.Subcommand{{Usage: "ls", Summary: "list all connections and their status (default)"}},
	}
	for _, k := range all.Kinds() {
		c := convertCommand(connect.CommandName(k.Name), k.Command)
		for _, name := range slices.Sorted(maps.Keys(k.MoreCommands)) {
			c = c.With(convertCommand(c.Name+" "+name, k.MoreCommands[name]))
		}
		if strings.HasPrefix(c.Name, "connect ") {
			parent = parent.With(c)
			continue
		}
		// Without a subcommand, "recto backup schedule" names a file.
		c.Args, c.Subcommands = "SUBCOMMAND", slices.Clone(c.Subcommands)
		for i, sub := range c.Subcommands {
			c.Subcommands[i].Summary = strings.NewReplacer(" (default)", "", "connection", "schedule").Replace(sub.Summary)
		}
		backupSchedule = c
	}
	return parent.With(smb.Setup), backupSchedule
}

// convertCommand converts the command of a kind of connection to a command of recto.
func convertCommand(name string, c connect.Command) cli.Command {
	return cli.Command{
		Name: name, Args: c.Args, Summary: c.Summary, Subcommands: c.Subcommands,
		Run: func(ctx context.Context, s cli.Session, args []string) error {
			return c.Run(ctx, connect.Shell{
				In: s.In, Out: s.Out, Err: s.Err, Talk: s.Connect, UnknownSubcommand: s.UnknownSubcommand, WantsJSON: s.JSON, ReadFile: s.ReadFile,
				JSON: func(v any) error { return cli.PrintJSON(s.Out, v) },
			}, args)
		},
	}
}

// runConnect implements "recto connect ls".
func runConnect(ctx context.Context, s cli.Session, args []string) error {
	c, _, err := s.Connect(args, 0, 1, nil)
	if err != nil {
		return err
	}
	defer c.Close()
	connections, err := c.Connections(ctx)
	if err != nil {
		return err
	}
	if s.JSON() || len(connections) == 0 {
		return s.Report(connections, "no connection has started; a new one takes a few seconds. To add one, see: recto help connect\n")
	}
	w := tabwriter.NewWriter(s.Out, 0, 0, 2, ' ', 0)
	_, _ = fmt.Fprintln(w, "KIND\tNAME\tADDRESS\tSTATE")
	for _, x := range connections {
		_, _ = terminal.Fprintf(w, "%s\t%s\t%s\t%s\n", x.Kind, x.Name, x.At, x.Text)
	}
	return w.Flush()
}
