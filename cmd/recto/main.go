// Command recto is the whole appliance: it starts a node, reads files without
// one, and talks to a running one. This package turns flags, signals and exit
// codes into one call each; it decides nothing about documents.
package main

import (
	"context"
	_ "embed"
	"maps"
	"os"
	"runtime"
	"slices"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/admin"
	"github.com/recto-edge/recto/cmd/recto/backups"
	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/cmd/recto/cluster"
	"github.com/recto-edge/recto/cmd/recto/documents"
	"github.com/recto-edge/recto/cmd/recto/learning"
	"github.com/recto-edge/recto/cmd/recto/licences"
	"github.com/recto-edge/recto/cmd/recto/llm"
	"github.com/recto-edge/recto/cmd/recto/smb"
	"github.com/recto-edge/recto/cmd/recto/suppliers"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/connect/all"
	"github.com/recto-edge/recto/node/sys/terminal"
)

//go:embed examples.txt
var examples string

// commands returns all commands, grouped as "recto help" lists them.
func commands() []cli.Group {
	return cli.WithExamples(examples, []cli.Group{
		{Title: "Documents", Commands: []cli.Command{
			documents.Extract,
			documents.Submit,
			documents.List,
			documents.Show,
			documents.Review,
			documents.Export,
			documents.Batches,
			documents.Templates,
			documents.Erase,
			documents.Separator,
		}},
		{Title: "Extraction and learning", Commands: []cli.Command{
			learning.Types,
			suppliers.Companies,
			suppliers.Suppliers,
			learning.Models,
			learning.Targets,
			learning.Eval,
			learning.Train,
			llm.LLM,
			llm.Egress,
		}},
		{Title: "Connections", Commands: append(connections(), smb.Setup)},
		{Title: "Access and compliance", Commands: []cli.Command{
			admin.Users,
			admin.Keys,
			admin.Audit,
			admin.Retention,
		}},
		{Title: "Nodes and cluster", Commands: []cli.Command{
			cluster.Up,
			cluster.Worker,
			cluster.Status,
			cluster.Health,
			cluster.Ready,
			cluster.Nodes,
			cluster.Token,
			cluster.Drain,
			cluster.Remove,
			cluster.Upgrade,
		}},
		{Title: "Maintenance", Commands: []cli.Command{
			cluster.Doctor,
			backups.Backup,
			backups.Restore,
			cluster.Rebuild,
			cluster.Recover,
			bundleCommand,
			versionCommand,
			cli.Completion,
			cli.Man(built),
		}},
	})
}

// connections returns the commands of all kinds of connection.
func connections() (out []cli.Command) {
	for _, k := range all.Kinds() {
		out = append(out, connectionCommand(k.Name, k.Command))
		for _, name := range slices.Sorted(maps.Keys(k.MoreCommands)) {
			out = append(out, connectionCommand(name, k.MoreCommands[name]))
		}
	}
	return out
}

// connectionCommand converts the command of a kind of connection to a command of recto.
func connectionCommand(name string, c connect.Command) cli.Command {
	return cli.Command{
		Name: name, Args: c.Args, Summary: c.Summary, Subcommands: c.Subcommands, FlagAliases: c.FlagAliases,
		Run: func(ctx context.Context, s cli.Session, args []string) error {
			return c.Run(ctx, connect.Shell{
				In: s.In, Out: s.Out, Err: s.Err, Talk: s.Connect, UnknownSubcommand: s.UnknownSubcommand, WantsJSON: s.JSON, ReadFile: s.ReadFile,
				JSON: func(v any) error { return cli.PrintJSON(s.Out, v) },
			}, args)
		},
	}
}

func main() {
	os.Exit(run(cli.Session{In: os.Stdin, Out: os.Stdout, Err: os.Stderr}, os.Args[1:]))
}

func run(s cli.Session, args []string) int {
	s.Version, s.Commit = version, commit
	return cli.Run(commands(), s, args)
}

// versionCommand is the command "recto version".
var versionCommand = cli.Command{
	Name:    "version",
	Summary: "print the version, the licences or the software bill of materials",
	Run:     runVersion,
}

func runVersion(_ context.Context, s cli.Session, args []string) error {
	fs := s.Flags()
	texts := fs.Bool("licences", false, "print the licences of Recto and of all its components")
	parts := fs.Bool("sbom", false, "print the software bill of materials (CycloneDX)")
	if _, err := s.Parse(fs, args, 0, 0); err != nil {
		return err
	}
	if *texts && s.JSON() {
		var text strings.Builder
		if err := licences.Write(&text); err != nil {
			return err
		}
		return cli.PrintJSON(s.Out, cli.Result{"licences": text.String()})
	}
	if *texts {
		return licences.Write(terminal.Raw(s.Out))
	}
	if *parts {
		return licences.WriteSBOM(s.Out, version)
	}
	return s.Report(cli.Result{"version": version, "commit": commit, "go": runtime.Version(), "platform": runtime.GOOS + "/" + runtime.GOARCH}, "%s\n", versionLine())
}
