// Command recto is the whole appliance: it starts a node, reads files without
// one, and talks to a running one. This package turns flags, signals and exit
// codes into one call each; it decides nothing about documents.
package main

import (
	"context"
	"fmt"
	"os"
	"runtime/debug"
	"slices"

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

// version is set by the linker; a program made by go install has that of its module.
var version = "dev"

func init() {
	if b, ok := debug.ReadBuildInfo(); ok && version == "dev" && b.Main.Version != "" && b.Main.Version != "(devel)" {
		version = b.Main.Version
	}
}

// commands returns all commands, grouped as "recto help" lists them.
func commands() []cli.Group {
	return []cli.Group{
		{Title: "Documents", Commands: []cli.Command{
			documents.Extract,
			documents.Submit,
			documents.List,
			documents.Show,
			documents.Review,
			documents.Export,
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
		{Title: "Connections", Commands: slices.Concat(connections(), []cli.Command{
			{Name: "postgres", Args: "[set DSN | test [DSN] | status | sql | off]", Summary: "copy all results to a Postgres database", Run: runPostgres},
			{Name: "reconcile", Args: "[flags]", Summary: "compare the Postgres copy with the documents, and repair it", Run: runReconcile},
			{Name: "bucket", Args: "[add NAME URL | ls | test | events | pause | resume | rm NAME]", Summary: "import documents from buckets on S3, MinIO or Azure", Run: runBucket},
			smb.Setup,
		})},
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
			{Name: "bundle", Args: "[verify FILE | create FOLDER FILE | new-key FILE]", Summary: "check a bundle for sites without Internet, or create one", Run: runBundle},
			{Name: "version", Args: "[--licences | --sbom]", Summary: "print the version, all licences, or all parts", Run: runVersion},
		}},
	}
}

// connections are the commands of the ways to other systems.
func connections() (out []cli.Command) {
	for _, k := range all.Kinds() {
		out = append(out, cli.Command{Name: k.Name, Args: k.Command.Args, Summary: k.Command.Summary, Run: func(ctx context.Context, s cli.Session, args []string) error {
			return k.Command.Run(ctx, connect.Shell{
				Out: s.Out, Err: s.Err, JSON: func(v any) error { return cli.PrintJSON(s.Out, v) }, Talk: s.Connect,
			}, args)
		}})
	}
	return out
}

func main() {
	os.Exit(run(cli.Session{In: os.Stdin, Out: os.Stdout, Err: os.Stderr}, os.Args[1:]))
}

func run(s cli.Session, args []string) int {
	s.Version = version
	return cli.Run(commands(), s, args)
}

func runVersion(_ context.Context, s cli.Session, args []string) error {
	fs := s.Flags()
	texts := fs.Bool("licences", false, "print the licences of Recto and of everything inside it")
	parts := fs.Bool("sbom", false, "print all parts of Recto with their versions (CycloneDX)")
	if _, err := cli.Parse(fs, args, 0, 0); err != nil {
		return err
	}
	if *texts {
		return licences.Write(terminal.Raw(s.Out))
	}
	if *parts {
		return licences.WriteSBOM(s.Out, version)
	}
	fmt.Fprintln(s.Out, "recto", version)
	return nil
}
