// Package lists implements the command that manages reference lists.
package lists

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// Lists is the command "recto lists".
var Lists = cli.Command{
	Name:    "lists",
	Args:    "[SUBCOMMAND]",
	Summary: "list, import or delete the reference lists that rules look up",
	Subcommands: []cli.Subcommand{
		{Usage: "ls", Summary: "list the reference lists (default)"},
		{Usage: "show NAME", Summary: "show the columns and the first entries of a list"},
		{Usage: "import NAME FILE", Summary: "create or replace a list from a table (CSV, Excel, .ods or HTML)"},
		{Usage: "scope NAME TYPES", Summary: "name the types, separated by commas, whose users see the entries; default: the types whose rules use the list"},
		{Usage: "rm NAME", Summary: "delete a list and its entries"},
	},
	Run: run,
}

func run(ctx context.Context, s cli.Session, args []string) error {
	options := reflist.ImportOptions{Formats: reflist.Formats{}}
	var limit int
	c, rest, err := s.Connect(args, 0, 3, func(fs *flag.FlagSet) {
		fs.StringVar(&options.Key, "key-column", "", "import: name or heading of the key `column` (default: as before, or the first column)")
		cli.EncodingVar(fs, &options.Encoding, "import: `name` of the character encoding of a text file, such as windows-1250 (default: declared or UTF-8)")
		fs.Func("column-format", "import: `COLUMN=FORMAT`, with text, decimal-point, decimal-comma, day-first, month-first or yes-no; repeatable",
			options.Formats.Set)
		fs.BoolVar(&options.DryRun, "dry-run", false, "import: check and describe the file, but store nothing")
		fs.IntVar(&limit, "limit", 20, "show: print at most this `number` of entries, up to 1000")
		fs.BoolVar(&options.Force, "force", false, "import, rm: remove more than a fifth of the entries, or delete a list that rules use, which then fail")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	switch {
	case len(rest) == 0 || len(rest) == 1 && rest[0] == "ls":
		return printLists(ctx, s, c)
	case len(rest) == 2 && rest[0] == "show":
		return showList(ctx, s, c, rest[1], limit)
	case len(rest) == 3 && rest[0] == "import":
		return importList(ctx, s, c, rest[1], rest[2], options)
	case len(rest) == 3 && rest[0] == "scope":
		return setScope(ctx, s, c, rest[1], rest[2])
	case len(rest) == 2 && rest[0] == "rm":
		if err := c.DeleteReferenceList(ctx, rest[1], options.Force); err != nil {
			return err
		}
		return s.Report(cli.Result{"name": rest[1], "removed": true}, "the list %s was deleted\n", rest[1])
	}
	return s.UnknownSubcommand()
}

func printLists(ctx context.Context, s cli.Session, c *client.Client) error {
	infos, err := c.ReferenceLists(ctx)
	if err != nil {
		return err
	}
	if s.JSON() {
		return cli.PrintJSON(s.Out, append([]reflist.Info{}, infos...))
	}
	w := tabwriter.NewWriter(s.Out, 0, 4, 2, ' ', 0)
	for _, l := range infos {
		terminal.Fprintf(w, "%s\t%d entries\tkey %s\t%s\t%s\n", l.Name, l.Count, l.Key, l.ImportedAt.Local().Format(time.DateTime), strings.Join(l.UsedBy, ","))
	}
	return w.Flush()
}

func showList(ctx context.Context, s cli.Session, c *client.Client, name string, limit int) error {
	entries, err := c.ReferenceList(ctx, name, 0, limit)
	if err != nil {
		return err
	}
	if s.JSON() {
		return cli.PrintJSON(s.Out, entries)
	}
	l := entries.List
	terminal.Fprintf(s.Out, "%s: %d entries, key column %s, imported %s\n", l.Name, l.Count, l.Key, l.ImportedAt.Local().Format(time.DateTime))
	usedBy := cmp.Or(strings.Join(l.UsedBy, ", "), "none")
	terminal.Fprintf(s.Out, "types whose rules use it: %s\ntypes whose users see it: %s\n", usedBy, cmp.Or(strings.Join(l.VisibleTo, ", "), usedBy))
	return printRows(s, l, entries.Rows)
}

// printRows prints the names of a list's columns, their types, and rows.
func printRows(s cli.Session, l reflist.Info, rows [][]string) error {
	var types []string
	for _, t := range l.Types {
		types = append(types, "("+describeType(t)+")")
	}
	w := tabwriter.NewWriter(s.Out, 0, 4, 2, ' ', 0)
	for _, row := range append([][]string{l.Columns, types}, rows...) {
		for _, cell := range row {
			terminal.Fprintf(w, "  %s\t", cli.Clip(cell, 40))
		}
		fmt.Fprintln(w)
	}
	return w.Flush()
}

// setScope sets the types whose users see a list. types is a comma-separated list, or "default".
func setScope(ctx context.Context, s cli.Session, c *client.Client, name, types string) error {
	typeNames := []string{}
	if types != "default" {
		typeNames = strings.Split(types, ",")
	}
	if err := c.SetReferenceListAccess(ctx, name, typeNames); err != nil {
		return err
	}
	return s.Report(cli.Result{"name": name, "visible_to": typeNames}, "the access scope of the list %s was saved\n", name)
}

// importList uploads the file at path.
func importList(ctx context.Context, s cli.Session, c *client.Client, name, path string, o reflist.ImportOptions) error {
	if o.File = filepath.Base(path); path == cli.Stdio {
		o.File = "stdin"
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
	out, err := c.ImportReferenceList(ctx, name, io.NewSectionReader(f, 0, info.Size()), info.Size(), o)
	if err != nil {
		return err
	}
	PrintWarnings(s.Err, name, out)
	if s.JSON() {
		return cli.PrintJSON(s.Out, out)
	}
	if o.DryRun {
		terminal.Fprintf(s.Out, "%s: %d entries would replace %d; the key column is %s\n", name, out.List.Count, out.Replaces, out.List.Key)
		return printRows(s, out.List, out.First)
	}
	terminal.Fprintf(s.Out, "%s: imported %d entries (before: %d); the key column is %s\ncolumns: %s\n",
		name, out.List.Count, out.Replaces, out.List.Key, describeColumns(out.List))
	return nil
}
