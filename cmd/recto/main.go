// Command recto is the whole appliance: it starts a node, reads files without
// one, and talks to a running one. This package turns flags, signals and exit
// codes into one call each; it decides nothing about documents.
package main

import (
	"context"
	_ "embed"
	"os"
	"runtime"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/admin"
	"github.com/recto-edge/recto/cmd/recto/backups"
	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/cmd/recto/cluster"
	"github.com/recto-edge/recto/cmd/recto/documents"
	"github.com/recto-edge/recto/cmd/recto/learning"
	"github.com/recto-edge/recto/cmd/recto/licences"
	"github.com/recto-edge/recto/cmd/recto/lists"
	"github.com/recto-edge/recto/cmd/recto/llm"
	"github.com/recto-edge/recto/cmd/recto/suppliers"
	"github.com/recto-edge/recto/node/sys/terminal"
)

//go:embed examples.txt
var examples string

// commands returns the top-level commands, grouped as "recto help" lists them.
func commands() []cli.Group {
	connectCommand, backupSchedule := connectionCommands()
	tools := cli.NewParent("tools", "serve AI agents (MCP); join files; create separators, bundles, completion, man page",
		mcpCommand, documents.Join, documents.Separator, bundleCommand, cli.Completion, cli.Man(built))
	return cli.WithExamples(examples, []cli.Group{
		{Title: "Documents", Commands: []cli.Command{
			documents.Extract, documents.Submit, documents.List, documents.Show, documents.Review, documents.Export, documents.Erase,
		}},
		{Title: "Extraction and connections", Commands: []cli.Command{
			learning.Types, lists.Lists, suppliers.Companies, suppliers.Suppliers, learning.Learning, llm.LLM, connectCommand.With(admin.Deadlines),
		}},
		{Title: "Access and compliance", Commands: []cli.Command{admin.Users, admin.Keys, admin.Audit, admin.Retention}},
		{Title: "Operation", Commands: []cli.Command{
			cluster.Up, cluster.Status, cluster.Health, cluster.Doctor, cluster.Nodes, backups.Backup.With(backupSchedule), tools, versionCommand,
		}},
	})
}

func main() {
	runtime.MemProfileRate = 0 // nothing reads the heap profile, and each sample unwinds a stack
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
		if err := licences.Write(&text, version); err != nil {
			return err
		}
		return cli.PrintJSON(s.Out, cli.Result{"licences": text.String()})
	}
	if *texts {
		return licences.Write(terminal.Raw(s.Out), version)
	}
	if *parts {
		return licences.WriteSBOM(s.Out, version)
	}
	return s.Report(cli.Result{"version": version, "commit": commit, "go": runtime.Version(), "platform": runtime.GOOS + "/" + runtime.GOARCH}, "%s\n", versionLine())
}
