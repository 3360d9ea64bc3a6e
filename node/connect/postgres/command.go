package postgres

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// postgresCommand is the command "recto connect postgres".
var postgresCommand = connect.Command{
	Args:    "[SUBCOMMAND]",
	Summary: "replicate all results to a PostgreSQL database",
	Subcommands: []connect.Subcommand{
		{Usage: "status", Summary: "show the state of the replication (default)"},
		{Usage: "set [DSN]", Summary: "start replicating to this database; --file can replace DSN"},
		{Usage: "test [DSN]", Summary: "test the connection, without changing the database"},
		{Usage: "sql", Summary: "print the SQL that creates the roles and tables"},
		{Usage: "off", Summary: "stop replicating; the data in the database remains"},
	},
	Run: runPostgres,
}

// reconcileCommand is the command "recto connect postgres reconcile".
var reconcileCommand = connect.Command{
	Summary: "compare the PostgreSQL replica with the documents, and repair it",
	Run:     runReconcile,
}

// runPostgres implements "recto connect postgres": it configures, tests and shows the database to which documents are
// replicated.
func runPostgres(ctx context.Context, s connect.Shell, args []string) error {
	var anyway, asJSON bool
	var file string
	c, rest, err := s.Talk(args, 0, 2, func(fs *flag.FlagSet) {
		fs.StringVar(&file, "file", "", "set, test: read the DSN from this `file`, or from standard input with -; this keeps the password out of the process list")
		fs.BoolVar(&anyway, "anyway", false, "set: save the DSN even if the connection test fails")
		fs.BoolVar(&asJSON, "json", false, "print the result as JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	if len(rest) == 0 {
		rest = []string{"status"}
	}
	dsn, err := readDSN(s, rest[1:], file)
	if err != nil {
		return err
	}
	show := func(p doc.Postgres, text string) error {
		if asJSON {
			return s.JSON(p)
		}
		_, err := fmt.Fprintln(s.Out, text)
		return err
	}
	switch subcommand := rest[0]; {
	case subcommand == "set" && dsn != "":
		p, err := c.SetPostgres(ctx, doc.PostgresSetting{DSN: dsn, Anyway: anyway})
		if err != nil {
			return err
		}
		return show(p, "documents are copied to "+p.Place+" from now on, including existing documents; see recto connect postgres status")
	case subcommand == "test":
		p, err := c.TestPostgres(ctx, dsn)
		if err != nil {
			return err
		}
		return show(p, p.Place+" can be used; nothing was changed there")
	case subcommand == "status" && dsn == "":
		p, err := c.Postgres(ctx)
		if err != nil {
			return err
		}
		return show(p, strings.TrimPrefix(p.Place+": "+p.String(), ": "))
	case subcommand == "off" && dsn == "":
		return stopPostgresReplication(ctx, s, c)
	case subcommand == "sql" && dsn == "":
		sql, err := c.PostgresSQL(ctx)
		if err != nil {
			return err
		}
		if asJSON {
			return s.JSON(connect.Result{"sql": sql})
		}
		_, err = fmt.Fprint(s.Out, sql)
		return err
	}
	return s.UnknownSubcommand()
}

// readDSN returns the PostgreSQL connection string (DSN) that the user gave on the command line, or "" if none was
// given. rest holds the positional arguments, and may contain the DSN itself. Alternatively, file names a file to
// read it from. A "-" in either place means standard input.
func readDSN(s connect.Shell, rest []string, file string) (string, error) {
	if len(rest) == 1 && rest[0] != "-" {
		if file != "" {
			return "", errors.New("the DSN was given twice: pass it either as an argument or with --file")
		}
		return rest[0], nil
	}
	if file == "" && len(rest) == 0 {
		return "", nil
	}
	in := s.In
	if file != "" && file != "-" {
		f, err := os.Open(file)
		if err != nil {
			return "", err
		}
		defer f.Close()
		in = f
	}
	const maxDSNBytes = 1 << 16
	raw, err := io.ReadAll(io.LimitReader(in, maxDSNBytes))
	if err != nil {
		return "", fmt.Errorf("read the DSN: %w", err)
	}
	if len(strings.TrimSpace(string(raw))) == 0 {
		return "", errors.New("the DSN is empty")
	}
	return strings.TrimSpace(string(raw)), nil
}

// stopPostgresReplication stops replicating to Postgres and prints how to remove the data that remains there.
func stopPostgresReplication(ctx context.Context, s connect.Shell, c *client.Client) error {
	p, err := c.Postgres(ctx)
	if err == nil && !p.On {
		return s.PrintIfOK(nil, connect.Result{"on": false}, "no database was set")
	}
	if err == nil {
		err = c.DisablePostgres(ctx)
	}
	return s.PrintIfOK(err, connect.Result{"on": false, "place": p.Place},
		"replication is stopped. The copied data remains, even for documents that are erased later; to delete it, run DROP SCHEMA recto, recto_types CASCADE in "+p.Place)
}

// runReconcile implements "recto connect postgres reconcile": it compares the Postgres replica with the documents, repairs it
// unless --check is set, and prints the differences.
func runReconcile(ctx context.Context, s connect.Shell, args []string) error {
	var options doc.ReconcileSetting
	var asJSON bool
	c, _, err := s.Talk(args, 0, 0, func(fs *flag.FlagSet) {
		fs.BoolVar(&options.Check, "check", false, "only compare, without repairing; exit with code 1 if there are differences")
		fs.BoolVar(&options.Prune, "prune", false, "also delete documents that exist only in the replica")
		fs.BoolVar(&asJSON, "json", false, "print the result as JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	if options.Check && options.Prune {
		return errors.New("--check and --prune cannot be combined")
	}
	r, err := c.Reconcile(ctx, options, func(doc.ReconcileResult) {})
	if err != nil {
		return err
	}
	if asJSON {
		err = s.JSON(r)
	} else {
		printReconciled(s, r)
	}
	switch {
	case err != nil:
		return err
	case r.Error != "":
		return errors.New(r.Error)
	case !r.IsInSync() && options.Check:
		return fmt.Errorf("%d documents differ: run recto connect postgres reconcile without --check to repair them", r.Different)
	case !r.IsInSync():
		return fmt.Errorf("%d documents still differ: use --prune to delete documents that exist only in the replica", r.Different-r.Repaired)
	}
	return nil
}

// printReconciled prints the totals of a reconciliation and a line for each document that differed.
func printReconciled(s connect.Shell, r doc.ReconcileResult) {
	fmt.Fprintf(s.Out, "%d documents compared in %.1f s: %d differed, %d repaired\n", r.Documents, float64(r.TookMS)/1000, r.Different, r.Repaired)
	descriptions := map[doc.DifferenceKind]string{
		doc.CopyMissing: "was missing", doc.CopyOlder: "was an earlier revision", doc.CopyNewer: "was a later revision", doc.CopyChanged: "had other values", doc.CopyUnknown: "is not known to Recto",
	}
	for _, d := range r.List {
		line := string(d.Document) + "  " + descriptions[d.Why]
		if len(d.Tables) > 0 {
			line += " in " + strings.Join(d.Tables, ", ")
		}
		switch {
		case d.Error != "":
			line += "; cannot be repaired: " + d.Error
		case d.Repaired:
			line += "; repaired"
		}
		terminal.Fprintf(s.Out, "%s\n", line)
	}
	if more := r.Different - len(r.List); more > 0 {
		fmt.Fprintf(s.Out, "and %d more\n", more)
	}
}
