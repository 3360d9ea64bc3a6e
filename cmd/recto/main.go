// Command recto is the whole appliance: it starts a node, reads files without
// one, and talks to a running one. This package turns flags, signals and exit
// codes into one call each; it decides nothing about documents.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime/debug"
	"slices"
	"strings"
	"syscall"

	"github.com/recto-edge/recto/cmd/recto/licences"
	"github.com/recto-edge/recto/node/client"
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

// Exit codes, the same for every command.
const (
	exitOK     = 0
	exitFailed = 1   // something asked for did not succeed; what did is printed
	exitUsage  = 2   // the command line is wrong
	exitSignal = 130 // interrupted
)

// command is one sub-command.
type command struct {
	name, args, summary string
	run                 func(ctx context.Context, io streams, args []string) error
}

// streams are where a command reads and writes.
type streams struct {
	in       io.Reader
	out, err io.Writer
}

func commands() []command {
	return slices.Concat([]command{
		{"up", "[flags]", "start a node with its API and web interface", runUp},
		{"worker", "[flags]", "process documents for a cluster, without storing any", runWorker},
		{"extract", "FILE…", "read files here, without a node, and print their fields", runExtract},
		{"submit", "FILE…", "upload files to a node", runSubmit},
		{"ls", "", "list documents of a node", runList},
		{"show", "ID", "show one document", runShow},
		{"review", "ID [FIELD=VALUE | FIELD+=VALUE]…", "correct or approve a document that was read", runReview},
		{"export", "[flags] [FILE]", "export documents as CSV, Excel, JSON lines or Parquet", runExport},
		{"keep", "[ls | set TYPE YEARS | hold ID REASON | release ID]", "show or set how long documents must be kept", runRetention},
		{"erase", "ID…", "erase documents permanently", runErase},
		{"models", "TYPE [train | activate DIGEST]", "list, train or activate the models of a document type", runModels},
		{"targets", "TYPE [PRECISION | FIELD=PRECISION]…", "show or set accuracy targets", runTargets},
		{"types", "[NAME | put FILE | delete NAME]", "list, show, add or delete document types", runTypes},
		{"eval", "DIR", "measure accuracy on a folder with labels.jsonl", runEval},
		{"train", "DIR…", "train a model on folders with labels.jsonl", runTrain},
		{"site", "[set NAME | rm NAME]", "show or set your own companies", runSite},
		{"suppliers", "[ls [TEXT] | show WHO | add NAME | set WHO | forget WHO | import FILE | lists | use LIST | conflicts]", "list, change or import suppliers", runSuppliers},
		{"separator", "[flags]", "create a printable separator sheet for batch scans", runSeparator},
		{"status", "", "show the status of a node", runStatus},
		{"nodes", "[flags]", "show the nodes of the cluster, alarms and current tasks", runNodes},
		{"token", "create", "create the command that adds a node to the cluster", runToken},
		{"drain", "NODE", "stop sending new work to a node", runDrain},
		{"remove", "NODE", "remove a node from the cluster, even if it is down", runRemove},
		{"postgres", "[set DSN | test [DSN] | status | sql | off]", "copy all results to a Postgres database", runPostgres},
		{"reconcile", "[flags]", "compare the Postgres copy with the documents, and repair it", runReconcile},
		{"cloud", "[ls | add NAME | key NAME | test NAME | on NAME | off NAME | policy … | caps … | stop | resume]", "set up language models: which to ask, what may be sent, spending limits", runCloud},
		{"egress", "[ls [DOCUMENT] | show ENTRY | check | preview DOCUMENT]", "show or preview the data sent to language models", runEgress},
		{"audit", "[ls | check | procedure]", "show who did what, check that nothing of it is missing, or describe the procedure for auditors", runAudit},
		{"bucket", "[add NAME URL | ls | test | events | pause | resume | rm NAME]", "import documents from buckets on S3, MinIO or Azure", runBucket},
		{"users", "[add NAME | link NAME | role NAME ROLE | sees NAME | lost NAME | second WHO | delete NAME]", "list, add or delete users", runUsers},
		{"smb", "setup", "print a script that sets up a shared folder (SMB) for scanners and copiers", runShare},
	}, connections(), []command{
		{"keys", "[create NAME | sees ID | delete ID]", "list, create or delete API keys", runKeys},
		{"upgrade", "finalise", "turn on the features of a new version on all nodes", runUpgrade},
		{"recover", "[flags]", "turn a stopped node into a new cluster after most nodes are lost", runRecover},
		{"doctor", "[flags]", "find out why a node does not start or is not ready", runDoctor},
		{"backup", "FILE", "back up a running node", runBackup},
		{"restore", "FILE ...", "restore backups to a running node", runRestore},
		{"rebuild", "[flags]", "rebuild log, index and results of a stopped node from its files", runRebuild},
		{"bundle", "[verify FILE | create FOLDER FILE | new-key FILE]", "check a bundle for sites without Internet, or create one", runBundle},
		{"version", "[--licences | --sbom]", "print the version, all licences, or all parts", runVersion},
	})
}

// connections are the commands of the ways to other systems.
func connections() (out []command) {
	for _, k := range all.Kinds() {
		out = append(out, command{k.Name, k.Command.Args, k.Command.Summary, func(ctx context.Context, s streams, args []string) error {
			return k.Command.Run(ctx, connect.Shell{
				Out: s.out, Err: s.err, JSON: func(v any) error { return printJSON(s.out, v) },
				Talk: func(args []string, least, most int, more func(*flag.FlagSet)) (*client.Client, []string, error) {
					return talk(s, k.Name, args, least, most, more)
				},
			}, args)
		}})
	}
	return out
}

// errUsage is returned by a command whose arguments are wrong and said so.
var errUsage = connect.ErrUsage

func main() {
	os.Exit(run(streams{os.Stdin, os.Stdout, os.Stderr}, os.Args[1:]))
}

func run(s streams, args []string) int {
	s.out, s.err = terminal.NewWriter(s.out), terminal.NewWriter(s.err)
	if len(args) == 2 && args[0] == "help" {
		args = []string{args[1], "--help"}
	}
	if len(args) == 0 || args[0] == "help" || args[0] == "-h" || args[0] == "--help" {
		usage(s.out)
		return exitOK
	}
	if args[0] == "--version" {
		args[0] = "version"
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	defer context.AfterFunc(ctx, func() {
		fmt.Fprintln(s.err, "recto: stopping; once more ends it at once") // training stops between two steps only
		stop()
	})()
	for _, c := range commands() {
		if c.name != args[0] {
			continue
		}
		err := c.run(ctx, s, args[1:])
		switch {
		case err == nil, errors.Is(err, flag.ErrHelp):
			return exitOK
		case errors.Is(err, errUsage):
			return exitUsage
		case ctx.Err() != nil && errors.Is(err, context.Canceled):
			return exitSignal
		}
		fmt.Fprintln(s.err, "recto "+c.name+":", err)
		return exitFailed
	}
	fmt.Fprintf(s.err, "recto: there is no command %q; see recto help\n", args[0])
	return exitUsage
}

func usage(w io.Writer) {
	fmt.Fprint(w, "Recto extracts and checks data from business documents.\n\nUsage: recto COMMAND [flags] [arguments]\n\n")
	for _, c := range commands() {
		terminal.Fprintf(w, "  %-9s %s\n", c.name, c.summary)
	}
	fmt.Fprint(w, "\nrecto COMMAND --help explains a command. Start with: recto up\n")
}

func runVersion(_ context.Context, s streams, args []string) error {
	fs := flags(s, "version")
	texts := fs.Bool("licences", false, "print the licences of Recto and of everything inside it")
	parts := fs.Bool("sbom", false, "print all parts of Recto with their versions (CycloneDX)")
	if _, err := parse(fs, args, 0, 0); err != nil {
		return err
	}
	if *texts {
		return licences.Write(terminal.Raw(s.out))
	}
	if *parts {
		return licences.WriteSBOM(s.out, version)
	}
	fmt.Fprintln(s.out, "recto", version)
	return nil
}

// flags makes the flag set of a command, with its usage text.
func flags(s streams, name string) *flag.FlagSet {
	fs := flag.NewFlagSet(name, flag.ContinueOnError)
	fs.SetOutput(s.err)
	fs.Usage = func() {
		for _, c := range commands() {
			if c.name == name {
				terminal.Fprintf(s.err, "Usage: recto %s %s\n\n%s.\n\n", c.name, c.args, strings.ToUpper(c.summary[:1])+c.summary[1:])
			}
		}
		fs.PrintDefaults()
	}
	return fs
}

// parse parses flags wherever they stand among the arguments and checks that
// between least and most arguments are left; most < 0 means any number.
func parse(fs *flag.FlagSet, args []string, least, most int) ([]string, error) {
	var rest []string
	for {
		if err := fs.Parse(args); err != nil {
			if errors.Is(err, flag.ErrHelp) {
				return nil, err
			}
			return nil, errUsage
		}
		if fs.NArg() == 0 {
			break
		}
		rest = append(rest, fs.Arg(0))
		args = fs.Args()[1:]
	}
	if len(rest) < least || (most >= 0 && len(rest) > most) {
		fs.Usage()
		return nil, errUsage
	}
	return rest, nil
}
