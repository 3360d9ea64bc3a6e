package suppliers

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"path/filepath"
	"strconv"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runSuppliers implements "recto suppliers": it lists, shows, adds, changes, imports and deletes suppliers.
func runSuppliers(ctx context.Context, s cli.Session, args []string) error {
	var yes, asJSON bool
	var flags supplierFlags
	var options doc.SupplierListOptions
	c, rest, err := s.Connect(args, 0, 2, func(fs *flag.FlagSet) {
		fs.BoolVar(&yes, "yes", false, "import: apply the list without asking for confirmation")
		fs.StringVar(&options.Columns.Number, "number-column", "", "import: take the supplier number from this `column`, given by heading or number")
		fs.StringVar(&options.Columns.Name, "name-column", "", "import: take the name from this `column`, given by heading or number")
		cli.EncodingVar(fs, &options.Encoding, "import: `name` of the character encoding of a text file, such as windows-1250 (default: declared, UTF-8 or guessed)")
		fs.Func("status", "import: state the meaning of a status as `HEADING:VALUE=MEANING`, with active, blocked or ignored; repeatable", options.AddStatus)
		fs.BoolVar(&asJSON, "json", false, "print the result as JSON")
		flags.register(fs)
	})
	if err != nil {
		return err
	}
	defer c.Close()
	if len(rest) == 0 {
		rest = []string{"ls"}
	}
	switch subcommand := rest[0]; {
	case subcommand == "ls":
		return listSuppliers(ctx, s, c, strings.Join(rest[1:], " "), asJSON)
	case subcommand == "lists" && len(rest) == 1:
		return listImports(ctx, s, c, asJSON)
	case subcommand == "conflicts" && len(rest) == 1:
		return listConflicts(ctx, s, c, asJSON)
	case subcommand == "fraud-marks" && len(rest) == 1:
		return listFraudMarks(ctx, s, c, asJSON)
	case subcommand == "unmark" && len(rest) == 2:
		return removeFraudMark(ctx, s, c, doc.ID(rest[1]))
	case subcommand == "payments":
		return runPayments(ctx, s, c, rest[1:], asJSON)
	case len(rest) != 2:
	case subcommand == "import":
		return importSuppliers(ctx, s, c, rest[1], options, yes, asJSON)
	case subcommand == "use":
		return restoreSupplierList(ctx, s, c, rest[1])
	case subcommand == "add":
		return changeSupplier(ctx, s, c, doc.SupplierDetail{Name: rest[1]}, flags, asJSON)
	case subcommand == "show" || subcommand == "set" || subcommand == "rm":
		x, err := findSupplier(ctx, c, rest[1])
		if err != nil {
			return err
		}
		switch subcommand {
		case "show":
			return printSupplier(s, x, asJSON)
		case "set":
			return changeSupplier(ctx, s, c, x, flags, asJSON)
		}
		if err := c.DeleteSupplier(ctx, x.ID); err != nil {
			return err
		}
		return s.Report(cli.Result{"id": x.ID, "name": x.Name, "removed": true}, "%s was deleted; its documents are kept\n", x.Name)
	}
	return s.UnknownSubcommand()
}

// listSuppliers prints all suppliers that match text, as a table or as JSON.
func listSuppliers(ctx context.Context, s cli.Session, c *client.Client, text string, asJSON bool) error {
	w := tabwriter.NewWriter(s.Out, 0, 4, 2, ' ', 0)
	all := []doc.SupplierSummary{}
	for after := ""; ; {
		page, err := c.Suppliers(ctx, text, after)
		if err != nil {
			return err
		}
		if all = append(all, page.Suppliers...); !asJSON {
			for _, x := range page.Suppliers {
				terminal.Fprintf(w, "%s\t%s\t%s\t%s\t%s\n", x.ID, x.Number, cli.Clip(x.Name, 40), strings.Join(x.VAT, ","), formatAccounts(x))
			}
		}
		if after = page.Next; after == "" {
			break
		}
	}
	if asJSON {
		return cli.PrintJSON(s.Out, all)
	}
	return w.Flush()
}

// formatAccounts returns a supplier's bank accounts as a comma-separated list. An expired account is followed by
// "(expired)", and an unconfirmed account by "?". If the supplier is blocked, the list ends with "[supplier
// blocked]".
func formatAccounts(supplier doc.SupplierSummary) string {
	var out []string
	for _, a := range supplier.Accounts {
		if a.Expired {
			a.Account += " (expired)"
		} else if !a.Trusted {
			a.Account += "?"
		}
		out = append(out, a.Account)
	}
	if supplier.Blocked {
		return strings.Join(out, ",") + " [supplier blocked]"
	}
	return strings.Join(out, ",")
}

// listConflicts prints the finished invoices that contradict the supplier list.
func listConflicts(ctx context.Context, s cli.Session, c *client.Client, asJSON bool) error {
	page, err := c.Suppliers(ctx, "", "")
	if err != nil {
		return err
	}
	conflicts := cmp.Or(page.Conflicts, &doc.SupplierConflicts{Invoices: []doc.SupplierConflict{}})
	if asJSON {
		return cli.PrintJSON(s.Out, conflicts)
	}
	printConflicts(s, *conflicts)
	return nil
}

// conflictTexts maps the reason codes of supplier conflicts to their messages.
var conflictTexts = map[doc.ReasonCode]string{
	doc.ReasonNewAccount: "account not in the list", doc.ReasonExpiredAccount: "expired account", doc.ReasonBlockedSupplier: "blocked supplier",
}

// printConflicts prints the finished invoices that contradict the supplier list. It prints the total number first,
// and then one line for each invoice in x.
func printConflicts(s cli.Session, x doc.SupplierConflicts) {
	fmt.Fprintf(s.Out, "finished invoices that contradict the supplier list: %d\n", x.Total)
	for _, c := range x.Invoices {
		fmt.Fprintf(s.Out, "  ! %s %q from %q: %s\n", c.Document, c.Number, c.Supplier, strings.TrimSpace(conflictTexts[c.Reason]+" "+c.Account))
	}
	if more := x.Total - len(x.Invoices); more > 0 {
		fmt.Fprintf(s.Out, "  and %d more\n", more)
	}
}

// listImports prints the imported supplier lists and marks the one in use.
func listImports(ctx context.Context, s cli.Session, c *client.Client, asJSON bool) error {
	page, err := c.Suppliers(ctx, "", "")
	if err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(s.Out, page.Lists)
	}
	w := tabwriter.NewWriter(s.Out, 0, 4, 2, ' ', 0)
	for _, l := range page.Lists {
		used := ""
		if l.Used {
			used = "in use"
		}
		terminal.Fprintf(w, "%.12s\t%s\t%d suppliers\t%s\t%s\n", l.Digest, l.At.Local().Format(time.DateTime), l.Count, l.Name, used)
	}
	return w.Flush()
}

// restoreSupplierList applies the previously imported supplier list whose digest starts with digestPrefix.
func restoreSupplierList(ctx context.Context, s cli.Session, c *client.Client, digestPrefix string) error {
	page, err := c.Suppliers(ctx, "", "")
	if err != nil {
		return err
	}
	for _, l := range page.Lists {
		if strings.HasPrefix(l.Digest, digestPrefix) {
			if err := c.ActivateSupplierList(ctx, l.Digest, l.Name); err != nil {
				return err
			}
			return s.Report(cli.Result{"digest": l.Digest, "name": l.Name, "used": true}, "this list is in use now\n")
		}
	}
	return doc.Errorf(doc.NotFound, "there is no list %s: see recto suppliers lists", digestPrefix)
}

// importSuppliers uploads the supplier list in the file at path and prints a preview of the changes. It then asks
// about unknown statuses and for confirmation, and applies the list. If yes is true, it does not ask.
func importSuppliers(ctx context.Context, s cli.Session, c *client.Client, path string, options doc.SupplierListOptions, yes, asJSON bool) error {
	name, fromStdin := filepath.Base(path), path == cli.Stdio
	if fromStdin {
		name = "stdin"
	}
	if err := s.InputPath(&path); err != nil {
		return err
	}
	f, err := cli.OpenRegularFile(path)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return err
	}
	upload := func() (doc.SupplierImport, error) {
		return c.ImportSuppliersWithOptions(ctx, name, io.NewSectionReader(f, 0, info.Size()), info.Size(), options)
	}
	preview, err := upload()
	if err != nil {
		return err
	}
	in, unknown := bufio.NewReader(s.In), unknownStatuses(preview)
	if len(unknown) > 0 && !yes && !fromStdin && !asJSON {
		printImport(s, preview)
		if err := askMeanings(s, in, unknown, &options); err != nil {
			return err
		}
		if preview, err = upload(); err != nil {
			return err
		}
	}
	if !asJSON {
		printImport(s, preview)
	} else if err := cli.PrintJSON(s.Out, preview); err != nil {
		return err
	}
	warnOfUnknownStatuses(s, unknownStatuses(preview))
	warnOfGuessedEncoding(s, preview.Encoding)
	if e := preview.Encoding; yes && e != nil && e.Guessed && len(e.Examples) > 0 {
		return fmt.Errorf("nothing was changed, because --yes cannot confirm a guess: add --encoding %s if these characters are right", e.Name)
	}
	if !yes && fromStdin {
		return errors.New("nothing was changed, because standard input holds the list and cannot confirm it: add --yes")
	}
	if !yes {
		fmt.Fprint(s.Err, "Use this list? [y/N] ")
		line, err := in.ReadString('\n')
		if err != nil && line == "" || !strings.EqualFold(strings.TrimSpace(line), "y") {
			return errImportCancelled
		}
	}
	return c.ActivateSupplierList(ctx, preview.Digest, preview.Name)
}

// importNotes maps the reason codes of import warnings to their messages.
var importNotes = map[string]string{
	"account": "check digits are wrong: this account is not used", "vat": "check digits look wrong", "country": "unknown country",
	"cut-short": "cut off by a spreadsheet: not used", "twice": "another supplier has this number, too",
	"too-long": "too long: not used", "date": "not a date: treated as expired or blocked",
	"date-order":   "day and month could be swapped: check the date, or write it as YYYY-MM-DD",
	"which-number": "both columns could hold the supplier number: the first is used. Choose one with --number-column",
	"which-name":   "both columns could hold the name: the first is used. Choose one with --name-column",
	"currency":     "unknown currency: not used",
	"error":        "formula error: not used",
	"grouped":      "used as written: if these are thousands separators, export the list without them",
	"encoding":     "the character encoding was guessed: check these characters",
	"struck":       "struck out: stored as a former account",
	"status":       "unknown status: blocks the supplier until you state its meaning",
	"unused-flag":  "this column is not used: check whether it marks blocked suppliers",
}

// printImport prints the preview of a supplier import: totals, changed accounts, column mapping, warnings and
// conflicts.
func printImport(s cli.Session, x doc.SupplierImport) {
	fmt.Fprintf(s.Out, "%d suppliers: %d new, %d changed, %d with other accounts, %d not in this list (they are kept)\n", x.Count, x.New, x.Changed, len(x.Accounts), x.Missing)
	for _, a := range x.Accounts {
		terminal.Fprintf(s.Out, "  ! %s: %s instead of %s\n", a.Supplier, strings.Join(a.Now, ","), strings.Join(a.Before, ","))
	}
	var unused []string
	for _, col := range x.Columns {
		if col.Field != "" {
			terminal.Fprintf(s.Out, "  %-10s from %q, such as %s\n", col.Field, col.Heading, cli.Clip(col.Example, 40))
		} else {
			unused = append(unused, strconv.Quote(cli.Clip(cmp.Or(col.Heading, col.Example), 40)))
		}
	}
	if len(unused) > 0 {
		terminal.Fprintf(s.Out, "  not used: %s\n", strings.Join(unused, ", "))
	}
	printStatuses(s, x)
	for _, n := range x.Notes {
		if !n.Row {
			terminal.Fprintf(s.Out, "  ! line %d: %s: %s\n", n.Line, cli.Clip(n.Value, 130), importNotes[n.Reason])
		}
	}
	for _, l := range x.First {
		terminal.Fprintf(s.Out, "  %s %s %s %s\n", l.Number, l.Name, strings.Join(l.VAT, ","), formatAccounts(l))
	}
	if x.Conflicts != nil {
		printConflicts(s, *x.Conflicts)
	}
}
