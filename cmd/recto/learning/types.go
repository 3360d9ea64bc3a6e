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
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/sys/charset"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runTypes implements "recto types": it lists, shows, saves, switches off and deletes document types.
func runTypes(ctx context.Context, s cli.Session, args []string) error {
	var asJSON, discard bool
	o := addOptions{renamed: map[string]string{}}
	c, rest, err := s.Connect(args, 0, 2, func(fs *flag.FlagSet) {
		fs.StringVar(&o.name, "name", "", "with add: the `name` of the type, in place of the name or title in the file")
		fs.StringVar(&o.review, "review", "", "with add: the review `setting`: all, uncertain, afterwards or never")
		fs.BoolVar(&o.detect, "detect", false, "with add: detect the type even if it resembles another type, whose new documents it may then take")
		const alwaysAskUsage = "with add: ask the model every time, even if the layout is learned; " +
			"--always-ask=false ends that"
		fs.BoolFunc("always-ask", alwaysAskUsage, func(text string) error {
			isOn, err := strconv.ParseBool(text)
			o.alwaysAsk = &isOn
			return err
		})
		const instructionsUsage = "with add: the `text` that a model receives, unredacted, with every request for the type's values; " +
			"an empty text removes it"
		fs.Func("instructions", instructionsUsage, func(text string) error {
			o.instructions = &text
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
	name         string  // if not empty, replaces the name that the file gives
	review       string  // if not empty, becomes the type's review mode
	detect       bool    // detect the type even if its schema resembles another type
	alwaysAsk    *bool   // nil if the flag is absent
	instructions *string // nil if the flag is absent
	isDryRun     bool
	renamed      map[string]string // as for client.CheckType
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
	file, err := parseTypeFile([]byte(charset.Decode(raw, charset.Hints{Default: charset.UTF8}).Text), o.name)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	t, mode := file.Definition(doc.Type{}), cmp.Or(doc.ReviewMode(o.review), file.Review)
	if modes := types.ReviewModes(t); mode != "" && !slices.Contains(modes, mode) {
		return doc.Errorf(doc.Invalid, "the type %s cannot have the review setting %q: choose one of %v", t.Name, mode, modes)
	}
	rival := ""
	if jsonschema.IsSchema(raw) {
		all, err := c.Types(ctx)
		if err != nil {
			return err
		}
		t, rival = jsonschema.ProtectOtherTypes(jsonschema.KeepSettings(t, all), all)
	}
	if o.detect {
		t.OnRequest, rival = false, ""
	}
	if o.alwaysAsk != nil {
		t.AlwaysAsk = *o.alwaysAsk
	}
	if o.instructions != nil {
		t.Instructions = strings.TrimSpace(*o.instructions)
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
	if saved.Disabled {
		_, _ = terminal.Fprintf(s.Err, "%[1]s is switched off. To use it, run recto types enable %[1]s.\n", t.Name)
	}
	if rival != "" {
		_, _ = terminal.Fprintf(s.Err, "%[1]s resembles the type %[2]s, so it is used only on request, as with recto submit --type %[1]s.\n"+
			"To let it take new documents from %[2]s, repeat the command with --detect.\n", t.Name, rival)
	}
	return s.Report(saved, "%s was saved with %s; no restart is needed\n", t.Name, cli.Plural(len(t.Fields), "field"))
}

// parseTypeFile parses a type definition or a JSON Schema. The title of a schema alone never replaces a built-in type.
func parseTypeFile(raw []byte, name string) (t doc.TypeFile, err error) {
	if !jsonschema.IsSchema(raw) {
		t, err = types.DecodeFile(raw)
		t.Name = cmp.Or(name, t.Name)
		return t, err
	}
	switch t.Type, err = jsonschema.Convert(raw, name); {
	case err != nil:
		return t, err
	case t.Name == "":
		return t, doc.Errorf(doc.Invalid, "the JSON Schema has no title: name the type with --name")
	case name == "" && slices.ContainsFunc(types.Shipped(), func(builtIn doc.Type) bool { return builtIn.Name == t.Name }):
		return t, doc.Errorf(doc.Invalid,
			"the JSON Schema would replace the built-in type %[1]s: name the type with --name, or replace that type with --name %[1]s", t.Name)
	}
	return t, nil
}
