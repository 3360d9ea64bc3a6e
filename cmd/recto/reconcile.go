package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runReconcile implements "recto reconcile": it compares the Postgres replica with the documents, repairs it
// unless --check is set, and prints the differences.
func runReconcile(ctx context.Context, s cli.Session, args []string) error {
	var how doc.ReconcileSetting
	var asJSON bool
	c, _, err := s.Connect(args, 0, 0, func(fs *flag.FlagSet) {
		fs.BoolVar(&how.Check, "check", false, "only compare, and end with code 1 when something differs")
		fs.BoolVar(&how.Prune, "prune", false, "remove documents that only the copy has")
		fs.BoolVar(&asJSON, "json", false, "print JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	if how.Check && how.Prune {
		return errors.New("--check changes nothing, --prune does: use one of them")
	}
	r, err := c.Reconcile(ctx, how, func(doc.Reconciled) {})
	if err != nil {
		return err
	}
	if asJSON {
		err = cli.PrintJSON(s.Out, r)
	} else {
		printReconciled(s, r)
	}
	switch {
	case err != nil:
		return err
	case r.Error != "":
		return errors.New(r.Error)
	case !r.Alike() && how.Check:
		return fmt.Errorf("%d documents differ: recto reconcile repairs them", r.Different)
	case !r.Alike():
		return fmt.Errorf("%d documents differ still; those that Recto does not know go with --prune", r.Different-r.Repaired)
	}
	return nil
}

// printReconciled prints the totals of a reconciliation and a line for each document that differed.
func printReconciled(s cli.Session, r doc.Reconciled) {
	fmt.Fprintf(s.Out, "%d documents compared in %.1f s: %d differed, %d repaired\n", r.Documents, float64(r.TookMS)/1000, r.Different, r.Repaired)
	said := map[doc.DifferenceWhy]string{
		doc.CopyMissing: "was missing", doc.CopyOlder: "was an earlier revision", doc.CopyNewer: "was a later revision", doc.CopyChanged: "had other values", doc.CopyUnknown: "is not known to Recto",
	}
	for _, d := range r.List {
		line := string(d.Document) + "  " + said[d.Why]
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
