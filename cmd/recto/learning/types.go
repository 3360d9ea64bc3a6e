package learning

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"text/tabwriter"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runTypes implements "recto types": it lists, shows, saves and deletes document types.
func runTypes(ctx context.Context, s cli.Session, args []string) error {
	var asJSON bool
	c, rest, err := s.Connect(args, 0, 2, func(fs *flag.FlagSet) {
		fs.BoolVar(&asJSON, "json", false, "print the result as JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	switch {
	case len(rest) == 0:
		return listTypes(ctx, s, c, asJSON)
	case len(rest) == 1:
		t, err := c.Type(ctx, rest[0])
		if err != nil {
			return err
		}
		enc := json.NewEncoder(s.Out)
		enc.SetIndent("", "  ")
		enc.SetEscapeHTML(false)
		return enc.Encode(t)
	case rest[0] == "put":
		return putType(ctx, s, c, rest[1])
	case rest[0] == "delete":
		if err := c.DeleteType(ctx, rest[1]); err != nil {
			return err
		}
		return s.Report(cli.Result{"name": rest[1], "removed": true}, "%s removed\n", rest[1])
	}
	return s.UnknownSubcommand()
}

// listTypes prints all document types as a table or as JSON.
func listTypes(ctx context.Context, s cli.Session, c *client.Client, asJSON bool) error {
	all, err := c.Types(ctx)
	if err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(s.Out, all)
	}
	w := tabwriter.NewWriter(s.Out, 0, 0, 2, ' ', 0)
	for _, t := range all {
		terminal.Fprintf(w, "%s\t%s\t%s\t\n", t.Name, t.Title, cli.Plural(len(t.Fields), "field"))
	}
	return w.Flush()
}

// putType reads a document type definition from the JSON file at path and saves it on the node.
func putType(ctx context.Context, s cli.Session, c *client.Client, path string) error {
	raw, err := s.ReadFile(path)
	if err != nil {
		return err
	}
	var t doc.Type
	raw = doc.UTF8(raw)
	if err := json.Unmarshal(raw, &t); err != nil {
		return fmt.Errorf("%s: %w", path, types.WithLine(raw, err))
	}
	if err := c.PutType(ctx, t); err != nil {
		return err
	}
	return s.Report(t, "%s was saved with %s; no restart is needed\n", t.Name, cli.Plural(len(t.Fields), "field"))
}
