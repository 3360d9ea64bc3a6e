package documents

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export/filename"
	"github.com/recto-edge/recto/node/export/rendition"
	"github.com/recto-edge/recto/node/sys/english"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runExport implements "recto export": it writes a node's documents to a file or to standard output.
func runExport(ctx context.Context, s cli.Session, args []string) error {
	var request doc.Export
	var format, state, after, from, to, order, invoiceID, datevFile, template, name string
	var skip bool
	tabular, perDocument := english.Or(doc.ExportFormats), english.Or(rendition.Formats())
	c, rest, err := s.Connect(args, 0, 1, func(fs *flag.FlagSet) {
		fs.StringVar(&format, "format", "", tabular+" (default: the extension of FILE, or else csv); "+
			"or "+perDocument+" for one file per document, with a folder or ZIP file as FILE")
		fs.StringVar(&name, "name", "", "with "+perDocument+": "+nameUsage+" (default: "+filename.ByValues+")")
		fs.StringVar(&request.Query.Type, "type", "", "only documents of this type, with a column for each of its fields")
		fs.StringVar(&template, "template", "", "use the export template with this ID or name, such as default, xero or quickbooks")
		fs.BoolVar(&skip, "skip", false, "with --template, "+perDocument+": list and leave out the documents that cannot be exported, instead of failing")
		fs.BoolVar(&request.Unreviewed, "unreviewed", false, "with --template: include the documents that wait for review")
		fs.BoolVar(&request.All, "all", false, "with --datev or an accounting template: include the invoices that an export batch already contains")
		registerBillsFlag(fs, &request.Bills, "with --template: ")
		fs.StringVar(&request.Table, "table", "", "write one row for each row of this table field, such as line_items")
		fs.StringVar(&state, "state", "", "only documents in this state")
		fs.StringVar(&request.Query.Text, "q", "", "only documents with these words in their name, ID, field values or page text")
		fs.StringVar(&request.Query.Reference, "reference", "", "only documents that were uploaded with this reference")
		fs.StringVar(&request.Query.Bucket, "bucket", "", "only documents imported from this bucket")
		fs.StringVar(&from, "from", "", "only documents received on or after this date (YYYY-MM-DD)")
		fs.StringVar(&to, "to", "", "only documents received on or before this date")
		fs.StringVar(&request.Query.Vendor, "vendor", "", "only documents whose issuer's name contains this text")
		fs.StringVar(&request.Query.IssuedFrom, "issued-from", "", "only documents dated on or after this date")
		fs.StringVar(&request.Query.IssuedTo, "issued-to", "", "only documents dated on or before this date")
		fs.StringVar(&request.Query.Least, "min-amount", "", "only documents with at least this gross total, such as 1234.50")
		fs.StringVar(&request.Query.Most, "max-amount", "", "only documents with at most this gross total")
		fs.StringVar(&invoiceID, "ubl", "", "export the invoice with this ID as an e-invoice (UBL 2.1, EN 16931)")
		fs.StringVar(&datevFile, "datev", "", "export invoices as a DATEV booking batch, using the accounts in this JSON `file`")
		fs.BoolVar(&request.Sure, "accepted-only", false, "omit unverified values; the column in_doubt still lists their fields")
		fs.BoolVar(&request.Readable, "readable", false, "format an Excel file for people: descriptive headings, with supplier, number, dates and amounts first")
		fs.StringVar(&request.Language, "language", "", "with --readable or --template: language of the headings, en, de or fr (default: en)")
		fs.StringVar(&order, "order", "", "with --readable or --template: sort order, one of newest, oldest, amount, vendor, issued or unsure")
		fs.StringVar(&after, "after", "", "continue after the document with this ID")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	path := cmp.Or(strings.Join(rest, ""), cli.Stdio)
	if path == cli.Stdio && s.JSON() {
		return s.UsageError("--json describes the saved file, so it needs FILE; for the documents as JSON, use --format jsonl")
	}
	request.Query.State, request.After, request.Query.Order = doc.State(state), doc.ID(after), doc.Order(order)
	if request.Query.Since, err = parseDateOffset(from, 0); err != nil {
		return err
	}
	if request.Query.Until, err = parseDateOffset(to, 1); err != nil {
		return err
	}
	request.Format = doc.ExportFormat(format)
	if extension := doc.ExportFormat(strings.TrimPrefix(filepath.Ext(path), ".")); format == "" && slices.Contains(doc.ExportFormats, extension) {
		request.Format = extension
	}
	filesFormat, notFiles := rendition.ParseFormat(format)
	switch {
	case template == "" && request.Bills != "":
		return s.UsageError("--bills needs --template")
	case template+datevFile == "" && request.All:
		return s.UsageError("--all needs --template or --datev")
	case format != "" && notFiles == nil:
		if template+datevFile+invoiceID+order+request.Table+request.Language != "" || request.Sure || request.Readable || request.Unreviewed {
			return s.UsageError("--format " + format + " writes whole documents: use it only with filters, --name, --skip and --after")
		}
		return exportFiles(ctx, s, c, client.FileExport{Format: string(filesFormat), Name: name, Query: request.Query, After: request.After}, path, skip)
	case format != "" && datevFile+invoiceID == "" && !slices.Contains(doc.ExportFormats, request.Format):
		return fmt.Errorf("unknown format %q: use %s for one file, or %s for one file per document", format, tabular, perDocument)
	case name != "":
		return s.UsageError("--name needs --format " + perDocument)
	case template != "" && datevFile+invoiceID != "", template == "" && skip:
		return s.UsageError("--skip needs --template, which cannot be combined with --datev or --ubl")
	case template != "":
		return exportWithTemplate(ctx, s, c, request, template, path, skip)
	}
	return exportFixedFormat(ctx, s, c, request, invoiceID, datevFile, path)
}

// exportFixedFormat saves an export without a template. For DATEV, it lists the omitted invoices on standard error.
func exportFixedFormat(ctx context.Context, s cli.Session, c *client.Client, request doc.Export, invoiceID, datevFile, path string) error {
	var settings *doc.Datev
	if datevFile != "" && invoiceID == "" {
		read, err := readDatevSettings(s, datevFile)
		if err != nil {
			return err
		}
		settings = &read
	}
	in, err := openExport(ctx, c, request, invoiceID, settings)
	if err != nil {
		return err
	}
	defer in.Close()
	size, err := saveExport(s, path, in)
	if err != nil {
		return err
	}
	if err := s.Report(cli.Result{"file": path, "bytes": size}, ""); err != nil || settings == nil {
		return err
	}
	omitted, err := c.DatevOmissions(ctx, request, *settings)
	if err != nil { // the file is complete
		terminal.Fprintf(s.Err, "Warning: cannot list the invoices that were left out: %v\n", err)
	}
	count := len(omitted)
	omitted = slices.DeleteFunc(omitted, func(o accounting.Omission) bool { return o.Reason == accounting.ReasonExported })
	printOmissions(s.Err, omitted)
	printExported(s.Err, count-len(omitted))
	return nil
}

// saveExport copies an export to the file at path, or to standard output if path is empty or "-". It returns the
// number of bytes.
func saveExport(s cli.Session, path string, export io.Reader) (size int64, err error) {
	in := bufio.NewReader(export)
	switch {
	case path != "" && path != cli.Stdio:
		err = cli.SaveFile(path, 0o640, func(w io.Writer) (err error) {
			size, err = io.Copy(w, in)
			return err
		})
	case terminal.IsTerminal(s.Out) && isBinaryExport(in):
		return 0, cli.ErrBinaryOutput
	default:
		size, err = io.Copy(terminal.ForFile(s.Out), in)
	}
	if err != nil {
		return 0, fmt.Errorf("the export is incomplete: %w", err)
	}
	return size, nil
}

// isBinaryExport reports whether in starts like a file in a binary export format. Any ZIP archive starts like an Excel
// file.
func isBinaryExport(in *bufio.Reader) bool {
	return slices.ContainsFunc(doc.ExportFormats, func(f doc.ExportFormat) bool {
		start, _ := in.Peek(len(f.Signature())) // a shorter export is text
		return len(start) > 0 && string(start) == f.Signature()
	})
}

// openExport starts downloading an export from the node and returns the stream. If invoiceID is set, the export is
// that document as a UBL e-invoice. Otherwise, if settings is set, it is a DATEV booking batch. If neither is set,
// request alone describes the export.
func openExport(ctx context.Context, c *client.Client, request doc.Export, invoiceID string, settings *doc.Datev) (io.ReadCloser, error) {
	switch {
	case invoiceID != "":
		return c.UBL(ctx, doc.ID(invoiceID))
	case settings != nil:
		request = doc.Export{Query: request.Query, All: request.All} // a DATEV batch has a fixed format
		request.Query.Order = ""
		return c.Datev(ctx, request, *settings)
	}
	return c.Export(ctx, request)
}

// readDatevSettings reads DATEV settings from a JSON file.
func readDatevSettings(s cli.Session, path string) (doc.Datev, error) {
	var settings doc.Datev
	raw, err := s.ReadFile(path)
	if err != nil {
		return settings, err
	}
	in := json.NewDecoder(bytes.NewReader(raw))
	in.DisallowUnknownFields()
	if err := in.Decode(&settings); err != nil {
		return settings, fmt.Errorf("%s: %w", path, err)
	}
	return settings, nil
}

// parseDateOffset parses a YYYY-MM-DD date and returns midnight UTC of that date plus a number of days. An empty string
// yields the zero time.
func parseDateOffset(s string, days int) (time.Time, error) {
	if s == "" {
		return time.Time{}, nil
	}
	t, err := time.Parse(time.DateOnly, s)
	if err != nil {
		return t, fmt.Errorf("invalid date %q: use the form 2026-11-23", s)
	}
	return t.AddDate(0, 0, days), nil
}
