package learning

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/typeimport"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runTypes implements "recto types": it lists, shows, saves, switches off and deletes document types.
func runTypes(ctx context.Context, s cli.Session, args []string) error {
	var asJSON, discard bool
	o := addOptions{renamed: map[string]string{}}
	c, rest, err := s.Connect(args, 0, 2, func(fs *flag.FlagSet) {
		fs.StringVar(&o.Name, "name", "", "with add: the `name` of the type, in place of the name or title in the file; a JSON Schema needs it to replace a type")
		fs.StringVar(&o.review, "review", "", "with add: the review `setting`: all, uncertain, afterwards or never")
		fs.BoolVar(&o.Detect, "detect", false, "with add: detect the type even if it resembles another type, whose new documents it may then take")
		const alwaysAskUsage = "with add: ask the model every time, even if the layout is learned; " +
			"--always-ask=false ends that"
		fs.BoolFunc("always-ask", alwaysAskUsage, func(text string) error {
			isOn, err := strconv.ParseBool(text)
			o.AlwaysAsk = &isOn
			return err
		})
		const instructionsUsage = "with add: the `text` that a model receives, unredacted, with every request for the type's values; " +
			"an empty text removes it"
		fs.Func("instructions", instructionsUsage, func(text string) error {
			o.Instructions = &text
			return nil
		})
		fs.Func("rename", "with add: keep the values of a renamed field or table.column, as `old=new`; repeatable", o.addRename)
		fs.BoolVar(&o.isDryRun, "dry-run", false, "with add or update: show the differences and the values that would be lost, and change nothing")
		fs.BoolVar(&discard, "discard", false, "with update: discard the values of removed fields and columns")
		fs.BoolVar(&asJSON, "json", false, "print the result as JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	switch {
	case len(rest) == 0, rest[0] == "ls":
		return listTypes(ctx, s, c, asJSON)
	case rest[0] == "show":
		t, err := c.TypeFile(ctx, rest[1])
		if err != nil {
			return err
		}
		t.Disabled = false // a choice of this installation
		enc := json.NewEncoder(s.Out)
		enc.SetIndent("", "  ")
		enc.SetEscapeHTML(false)
		return enc.Encode(t)
	case rest[0] == "add":
		return putType(ctx, s, c, rest[1], o)
	case rest[0] == "update" && o.isDryRun:
		return estimateUpdate(ctx, s, c, rest[1])
	case rest[0] == "update":
		return startUpdate(ctx, s, c, rest[1], discard)
	case o.isDryRun:
		return s.UsageError("--dry-run applies only to add and update")
	case rest[0] == "enable", rest[0] == "disable":
		if err := c.SetTypeEnabled(ctx, rest[1], rest[0] == "enable"); err != nil {
			return err
		}
		return s.Report(cli.Result{"name": rest[1], "disabled": rest[0] == "disable"}, "%s is %sd\n", rest[1], rest[0])
	case rest[0] == "rm":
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
		state := ""
		if t.Disabled {
			state = "disabled"
		}
		terminal.Fprintf(w, "%s\t%s\t%s\t%s\n", t.Name, t.Title, cli.Plural(len(t.Fields), "field"), state)
	}
	return w.Flush()
}

// addOptions holds the flags of "recto types add".
type addOptions struct {
	typeimport.Options
	review   string // if not empty, becomes the type's review mode
	isDryRun bool
	renamed  map[string]string // as for client.CheckType
}

func (o addOptions) addRename(text string) error {
	from, to, _ := strings.Cut(text, "=")
	if from == "" || to == "" {
		return errors.New("write the former and the new name, such as carrier=haulier or items.qty=quantity")
	}
	o.renamed[from] = to
	return nil
}

// putType reads a document type definition or a JSON Schema from the file at path and saves it on the node.
func putType(ctx context.Context, s cli.Session, c *client.Client, path string, o addOptions) error {
	raw, err := s.ReadFile(path)
	if err != nil {
		return err
	}
	all, err := c.Types(ctx)
	if err != nil {
		return err
	}
	imported, err := typeimport.Parse(raw, all, o.Options)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	file, rival := imported.File, imported.Rival
	t, mode := file.Definition(doc.Type{}), cmp.Or(doc.ReviewMode(o.review), file.Review)
	if modes := types.ReviewModes(t); mode != "" && !slices.Contains(modes, mode) {
		return doc.Errorf(doc.Invalid, "the type %s cannot have the review setting %q: choose one of %v", t.Name, mode, modes)
	}
	check, err := checkType(ctx, s, c, t, o)
	if err != nil {
		return err
	}
	file.Type, file.Review = check.Type, mode
	if removesRules := file.Rules != nil && len(*file.Rules) == 0; len(o.renamed) > 0 && len(check.Type.Rules) > 0 && !removesRules {
		file.Rules = &check.Type.Rules // with the new names
	}
	if o.isDryRun {
		return reportDiff(ctx, s, c, file, check)
	}
	saved, err := c.PutTypeFile(ctx, file)
	if err != nil {
		return err
	}
	printNamesakes(s, t, all)
	if saved.Disabled {
		_, _ = terminal.Fprintf(s.Err, "%[1]s is switched off. To use it, run recto types enable %[1]s.\n", t.Name)
	}
	if rival != "" {
		_, _ = terminal.Fprintf(s.Err, "%[1]s resembles the type %[2]s, so it is used only on request, as with recto submit --type %[1]s.\n"+
			"To let it take new documents from %[2]s, repeat the command with --detect.\n", t.Name, rival)
	}
	return s.Report(saved, "%s was saved with %s; no restart is needed\n", t.Name, cli.Plural(len(t.Fields), "field"))
}

// printNamesakes prints which built-in type the saved type t has replaced, and which other type has its title. before holds
// the types before t was saved.
func printNamesakes(s cli.Session, t doc.Type, before []doc.Type) {
	replaced, _ := types.Find(before, t.Name) // zero for a new type
	if builtIn, err := types.Find(types.Shipped(), t.Name); err == nil && builtIn.Version() == replaced.Version() && builtIn.Version() != t.Version() {
		_, _ = terminal.Fprintf(s.Err, "%[1]s replaces the built-in type. To restore that type, run recto types rm %[1]s.\n", t.Name)
	}
	if other, found := typeimport.FindByTitle(before, t); found && replaced.Title != t.Title {
		_, _ = terminal.Fprintf(s.Err, "warning: the type %s has the same title, %q\n", other.Name, other.Title)
	}
}
