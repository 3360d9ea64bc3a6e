package documents

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// Templates is the command "recto export templates".
var Templates = cli.Command{
	Name:    "export templates",
	Args:    "SUBCOMMAND",
	Summary: "manage export templates: the columns and formats of CSV and Excel files",
	Subcommands: []cli.Subcommand{
		{Usage: "ls", Summary: "list the export templates"},
		{Usage: "show TEMPLATE", Summary: "print a template as JSON"},
		{Usage: "sources TEMPLATE", Summary: "list the values that the columns of a template can show"},
		{Usage: "add FILE", Summary: "add the template in a JSON file, or replace the template of the same name"},
		{Usage: "rm TEMPLATE", Summary: "delete a template; its batches remain"},
	},
	Run: runTemplates,
}

func runTemplates(ctx context.Context, s cli.Session, args []string) error {
	c, rest, err := s.Connect(args, 0, 2, nil)
	if err != nil {
		return err
	}
	defer c.Close()
	switch {
	case len(rest) == 0, len(rest) == 1 && rest[0] == "ls":
		return listTemplates(ctx, s, c)
	case len(rest) != 2:
		return s.UnknownSubcommand()
	case rest[0] == "add":
		return putTemplate(ctx, s, c, rest[1])
	}
	t, err := c.ExportTemplate(ctx, rest[1])
	if err != nil {
		return err
	}
	switch rest[0] {
	case "show":
		return cli.PrintJSON(s.Out, t)
	case "sources":
		return listSources(ctx, s, c, t)
	case "rm":
		if err := c.DeleteExportTemplate(ctx, t.ID); err != nil {
			return err
		}
		return s.Report(cli.Result{"deleted": t.ID}, "Deleted the export template %s.\n", t.Name)
	}
	return s.UnknownSubcommand()
}

func listTemplates(ctx context.Context, s cli.Session, c *client.Client) error {
	all, err := c.ExportTemplates(ctx)
	if err != nil || s.JSON() {
		return printJSONUnless(err, s, all)
	}
	terminal.Fprintf(s.Out, "%-36s  %-18s  %-6s  %s\n", "ID", "TYPE", "FORMAT", "NAME")
	for _, t := range all {
		terminal.Fprintf(s.Out, "%-36s  %-18s  %-6s  %s\n", t.ID, t.Type, t.Format, t.Name)
	}
	return nil
}

func listSources(ctx context.Context, s cli.Session, c *client.Client, t accounting.ExportTemplate) error {
	all, err := c.TemplateSources(ctx, t)
	if err != nil || s.JSON() {
		return printJSONUnless(err, s, all)
	}
	for _, source := range all {
		terminal.Fprintf(s.Out, "%-32s  %s\n", source.Name, source.Title)
	}
	terminal.Fprintf(s.Out, "%-32s  %s\n", "metadata.KEY", "A value of the upload's metadata")
	return nil
}

// printJSONUnless returns err if it is not nil, and otherwise prints v as JSON.
func printJSONUnless(err error, s cli.Session, v any) error {
	if err != nil {
		return err
	}
	return cli.PrintJSON(s.Out, v)
}

// putTemplate stores the template in a file. Its name decides which template it replaces, so that the output of
// "recto export templates show" can be saved under another name, or on another node.
func putTemplate(ctx context.Context, s cli.Session, c *client.Client, path string) error {
	raw, err := s.ReadFile(path)
	if err != nil {
		return err
	}
	var t accounting.ExportTemplate
	in := json.NewDecoder(bytes.NewReader(raw))
	in.DisallowUnknownFields()
	if err := in.Decode(&t); err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	all, err := c.ExportTemplates(ctx)
	if err != nil {
		return err
	}
	t.ID = ""
	for _, existing := range all {
		if strings.EqualFold(existing.Name, strings.TrimSpace(t.Name)) {
			t.ID = existing.ID
		}
	}
	if t, err = c.SaveExportTemplate(ctx, t); err != nil {
		return err
	}
	return s.Report(t, "Saved the export template %s (%s).\n", t.Name, t.ID)
}

// exportWithTemplate saves the file of a template. Unless the request selects one of them, it saves the settled and the
// manual bills of a template such as xero in further files.
func exportWithTemplate(ctx context.Context, s cli.Session, c *client.Client, request doc.Export, template, path string, skip bool) error {
	savesAll := request.Bills == "" && path != cli.Stdio
	if savesAll {
		request.Bills = doc.BillsOpen
	}
	size, report, err := saveTemplateFile(ctx, s, c, request, template, path, skip)
	if err != nil {
		return err
	}
	printExported(s.Err, report.ExportedCount)
	result := cli.Result{"file": path, "bytes": size, "omitted_count": report.OmittedCount, "omitted": report.Omitted}
	if report.ExportedCount > 0 {
		result["exported_count"] = report.ExportedCount
	}
	counts := map[doc.Bills]int{doc.BillsSettled: report.SettledCount, doc.BillsManual: report.ManualCount}
	for _, f := range otherFiles {
		if !savesAll || counts[f.bills] == 0 {
			continue
		}
		request.Bills = f.bills
		file := f.pathBeside(path, "")
		if _, _, err := saveTemplateFile(ctx, s, c, request, template, file, skip); err != nil {
			return fmt.Errorf("the open bills were saved, but not the %s: %w", f.title, err)
		}
		result[string(f.bills)+"_file"] = file
		f.printPath(s.Err, file)
	}
	return s.Report(result, "")
}

// printExported prints how many invoices a download leaves out because batches contain them.
func printExported(w io.Writer, count int) {
	if count > 0 {
		terminal.Fprintf(w, "Left out: %s that an export batch already contains. To include them, pass --all.\n", cli.Plural(count, "invoice"))
	}
}

// saveTemplateFile saves one file of a template, and lists the documents that it leaves out on standard error.
func saveTemplateFile(ctx context.Context, s cli.Session, c *client.Client, request doc.Export, template, path string, skip bool) (
	size int64, report accounting.TemplateReport, err error,
) {
	in, err := c.ExportWithTemplate(ctx, request, template, skip)
	if err != nil {
		return 0, report, err
	}
	defer in.Close()
	if size, err = saveExport(s, path, in); err != nil {
		return 0, report, err
	}
	if report, err = c.TemplateOmissions(ctx, request, template); err != nil {
		return 0, report, fmt.Errorf("the file was saved, but the documents that it leaves out cannot be listed: %w", err)
	}
	printOmissions(s.Err, report.Omitted)
	if more := report.OmittedCount - len(report.Omitted); more > 0 {
		terminal.Fprintf(s.Err, "Left out: %d more\n", more)
	}
	if report.UnreviewedCount > 0 {
		terminal.Fprintf(s.Err, "To include the documents that wait for review, pass --unreviewed.\n")
	}
	return size, report, nil
}
