package documents

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/sys/english"
)

// batchCommand is one run of "recto export batches".
type batchCommand struct {
	cli.Session
	client  *client.Client
	query   doc.Query
	request accounting.BatchRequest
	asJSON  bool
}

// runBatches implements "recto export batches".
func runBatches(ctx context.Context, s cli.Session, args []string) error {
	b := batchCommand{Session: s}
	var format, datevFile string
	c, rest, err := s.Connect(args, 0, 3, func(fs *flag.FlagSet) {
		fs.StringVar(&format, "format", "", "preview, create: datev, "+english.Or(doc.ExportFormats)+
			" (default: datev with --datev, or else the extension of FILE)")
		fs.StringVar(&b.query.Type, "type", "", "preview, create: document type of the batch (default: the type of the template, or else invoice)")
		fs.StringVar(&b.request.Template, "template", "", "preview, create: use the export template with this ID or name, such as default, xero or quickbooks")
		fs.StringVar(&b.request.Language, "language", "", "preview, create: language of the template's default headings, en, de or fr (default: en)")
		fs.StringVar(&datevFile, "datev", "", "preview, create: use the DATEV settings in this JSON `file` instead of those stored on the node")
		fs.BoolVar(&b.request.All, "all", false, "preview, create: also include documents that an earlier batch of this format contains")
		fs.BoolVar(&b.request.AfterRestore, "after-restore", false, "create: confirm a batch that may repeat batches made after the restored backup")
		fs.StringVar(&b.query.IssuedFrom, "issued-from", "", "preview, create: only documents dated on or after this date (YYYY-MM-DD)")
		fs.StringVar(&b.query.IssuedTo, "issued-to", "", "preview, create: only documents dated on or before this date")
		fs.StringVar(&b.query.Vendor, "vendor", "", "preview, create: only documents whose issuer's name contains this text")
		fs.StringVar(&b.query.Tag, "tag", "", "preview, create: only documents with this tag")
		registerBillsFlag(fs, &b.request.Bills, "preview, create: ")
		fs.BoolVar(&b.asJSON, "json", false, "print the result as JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	b.client, b.request.Format = c, doc.ExportFormat(format)
	if datevFile != "" {
		settings, err := readDatevSettings(s, datevFile)
		if err != nil {
			return err
		}
		b.request.Datev, b.request.Format = &settings, cmp.Or(b.request.Format, accounting.FormatDatev)
	}
	switch {
	case len(rest) == 0, len(rest) == 1 && rest[0] == "ls":
		return b.list(ctx)
	case len(rest) == 1 && rest[0] == "preview":
		return b.preview(ctx)
	case len(rest) <= 2 && rest[0] == "create":
		return b.create(ctx, strings.Join(rest[1:], ""))
	case len(rest) == 2 && rest[0] == "show", len(rest) == 3 && rest[0] == "download":
		number, err := strconv.Atoi(rest[1])
		if err != nil || number < 1 {
			return s.UsageError(fmt.Sprintf("%q is not a batch number", rest[1]))
		}
		if rest[0] == "show" {
			return b.show(ctx, number)
		}
		size, err := b.download(ctx, number, rest[2])
		if err != nil || rest[2] == cli.Stdio {
			return err
		}
		return s.Report(cli.Result{"number": number, "file": rest[2], "bytes": size}, "")
	}
	return s.UnknownSubcommand()
}

func (b batchCommand) list(ctx context.Context) error {
	all, err := b.client.Batches(ctx)
	if err != nil {
		return err
	}
	return b.print(b.Out, all, func(w io.Writer) { printBatchList(w, all) })
}

func (b batchCommand) preview(ctx context.Context) error {
	if b.request.Format == "" && b.request.Template == "" {
		return b.UsageError("specify --template, --format or --datev")
	}
	p, err := b.client.PreviewBatch(ctx, b.query, b.request)
	if err != nil {
		return err
	}
	return b.print(b.Out, p, func(w io.Writer) { printPreview(w, p, b.request.All) })
}

// create creates a batch and, unless path is empty, downloads its file. If there is nothing to export, it prints
// the omissions and warnings before it fails. Paid and debited bills may get a second batch.
func (b batchCommand) create(ctx context.Context, path string) error {
	if extension := doc.ExportFormat(strings.TrimPrefix(filepath.Ext(path), ".")); slices.Contains(doc.ExportFormats, extension) {
		b.request.Format = cmp.Or(b.request.Format, extension)
	}
	if b.request.Format == "" && b.request.Template == "" {
		return b.UsageError("specify --template, --format or --datev")
	}
	created, err := b.client.CreateBatch(ctx, b.query, b.request)
	if coded := (*doc.Error)(nil); errors.As(err, &coded) && coded.Detail == accounting.DetailEmptyBatch {
		p, previewErr := b.client.PreviewBatch(ctx, b.query, b.request)
		if previewErr == nil && b.wantsOtherFiles(p.Omitted, path) {
			return b.createWithoutOpen(ctx, p, path)
		}
		if previewErr == nil {
			printPreview(b.Err, p, b.request.All)
		}
		return errors.Join(err, previewErr)
	}
	if err != nil {
		return err
	}
	report := b.Out
	if path == "-" {
		report = b.Err
	}
	all := createdBatches{BatchDetails: created}
	if path != "" {
		err = b.saveCreated(ctx, created.Number, path)
	}
	if err == nil && b.wantsOtherFiles(created.Omitted, path) {
		err = b.createOtherFiles(ctx, &all, created.Omitted, path)
	}
	return errors.Join(b.printCreated(report, all), err)
}

// saveCreated saves the file of a batch that the command has just created.
func (b batchCommand) saveCreated(ctx context.Context, number int, path string) error {
	if _, err := b.download(ctx, number, path); err != nil {
		return fmt.Errorf("batch %d was created, but its file was not saved (run recto export batches download %[1]d FILE): %w", number, err)
	}
	return nil
}

func (b batchCommand) show(ctx context.Context, number int) error {
	details, err := b.client.Batch(ctx, number)
	if err != nil {
		return err
	}
	return b.print(b.Out, details, func(w io.Writer) {
		printBatch(w, details)
		printInvoices(w, details.Invoices)
	})
}

// download saves the file of a batch at path and returns its size.
func (b batchCommand) download(ctx context.Context, number int, path string) (int64, error) {
	file, err := b.client.BatchFile(ctx, number)
	if err != nil {
		return 0, err
	}
	size, err := saveExport(b.Session, path, file)
	return size, errors.Join(err, file.Close())
}

// print writes v to w as JSON if --json is set, and calls asText otherwise.
func (b batchCommand) print(w io.Writer, v any, asText func(io.Writer)) error {
	if b.asJSON {
		return cli.PrintJSON(w, v)
	}
	asText(w)
	return nil
}
