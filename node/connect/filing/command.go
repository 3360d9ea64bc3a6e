package filing

import (
	"cmp"
	"context"
	"flag"
	"net/http"
	"net/url"
	"strings"
	"text/tabwriter"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// actions are the subcommands for held documents.
var actions = []connect.Action{
	{Name: "ls", Then: printAllHeld},
	{Name: "held", Args: "NAME", Summary: "list the documents whose files are newer than a restored backup", Run: printHeld},
	{
		Name: "decide", Args: "NAME IDS", Summary: "decide about held documents; IDS are separated by commas, or all", Run: sendDecision,
		Flags: func(fs *flag.FlagSet) {
			fs.String("keep", "", "decide: recto, to make the files match Recto and remove those of missing documents, or files, to leave them")
		},
	},
}

func apiPath(name string) string { return "/api/v1/filing/" + url.PathEscape(name) }

// printAllHeld lists the held documents of all filings. The status names only the first, and only if nothing else fails.
func printAllHeld(ctx context.Context, c connect.Call) error {
	var filings []connect.Setup
	if c.WantsJSON() || c.Client.Call(ctx, http.MethodGet, "/api/v1/filing", nil, &filings) != nil { // the status needs fewer permissions
		return nil
	}
	for _, f := range filings {
		var held HeldDocuments
		if c.Client.Call(ctx, http.MethodGet, apiPath(f.Name)+"/held", nil, &held) != nil || len(held.Documents) == 0 {
			continue // the status shows unreadable settings
		}
		_, _ = terminal.Fprintf(c.Out, "\n%s has files that are newer than the restored backup:\n", f.Name)
		if err := printHeldTable(c, f.Name, held); err != nil {
			return err
		}
	}
	return nil
}

func printHeld(ctx context.Context, c connect.Call) error {
	var held HeldDocuments
	if err := c.Client.Call(ctx, http.MethodGet, apiPath(c.Args[0])+"/held", nil, &held); err != nil {
		return err
	}
	if c.WantsJSON() {
		return c.JSON(held)
	}
	if len(held.Documents) == 0 {
		return c.PrintIfOK(nil, nil, "no files await a decision")
	}
	return printHeldTable(c, c.Args[0], held)
}

func printHeldTable(c connect.Call, name string, held HeldDocuments) error {
	w := tabwriter.NewWriter(c.Out, 0, 0, 2, ' ', 0)
	_, _ = terminal.Fprintf(w, "DOCUMENT\tIN RECTO\tFILED AS\tAFTER THE BACKUP\n")
	for _, d := range held.Documents {
		state := "older"
		if d.Missing {
			state = "missing"
		}
		change := strings.TrimSpace(d.Change + " " + strings.Join(d.Fields, ", "))
		if d.Change == changeErased {
			change = "erased: erase it again"
		}
		_, _ = terminal.Fprintf(w, "%s\t%s\t%s\t%s\n", d.ID, state, cmp.Or(d.File, "-"), change)
	}
	if held.More {
		_, _ = terminal.Fprintf(w, "\nfurther documents are listed once these are decided")
	}
	_, _ = terminal.Fprintf(w, "\nto decide, run: recto connect filing decide %s IDS --keep recto|files\n", name)
	return w.Flush()
}

func sendDecision(ctx context.Context, c connect.Call) error {
	d := HeldDecision{Keep: c.Flag("keep"), All: c.Args[1] == "all"}
	for _, id := range connect.SplitList(c.Args[1]) {
		if !d.All {
			d.Documents = append(d.Documents, doc.ID(id))
		}
	}
	text := "the files will be changed to match Recto; erased documents are not filed again"
	if choice(d.Keep) == chooseFiles {
		text = "the files stay as they are"
	}
	err := c.Client.Call(ctx, http.MethodPost, apiPath(c.Args[0])+"/decide", d, nil)
	return c.PrintIfOK(err, connect.Result{"name": c.Args[0], "keep": d.Keep}, text)
}
