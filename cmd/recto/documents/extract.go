package documents

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/cmd/recto/internal/heap"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/jsonschema"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runExtract implements "recto extract": it extracts the fields of local files without a node and prints them.
func runExtract(ctx context.Context, s cli.Session, args []string) (err error) {
	var o reader.FileOptions
	fs := s.Flags()
	schema := fs.String("schema", "", "JSON Schema `file`: print one JSON value in its shape for each document; exit code 3 if a result is incomplete")
	strict := fs.Bool("strict", false, "with --schema: also exit with code 3 if a result has a doubt, such as a disputed value or a cancellation stamp")
	failsUnchecked := fs.Bool("fail-unchecked", false, "like --strict, but also if a value cannot be checked, such as a calculated one")
	fs.StringVar(&o.Type, "type", "", "document type, such as invoice, receipt, identity, generic or a type from --types (default: detected)")
	fs.StringVar(&o.TypesDir, "types", "", "`folder` with additional document type definitions (*.json)")
	fs.StringVar(&o.Password, "password", "", "password for encrypted files")
	cli.LanguagesVar(fs, &o.Languages)
	fs.IntVar(&o.Workers, "workers", 0, "number of files to process concurrently (default: one per core)")
	fs.BoolVar(&o.Words, "words", false, "with --json: also print the words of every page")
	fs.StringVar(&o.Site, "site", "", "JSON `file` with your own companies, which are never taken for the seller and whose country is the default")
	fs.StringVar(&o.Suppliers, "suppliers", "", "`file` with the supplier list exported from your ERP system (CSV, Excel or .ods)")
	explain := fs.String("explain", "", explainUsage)
	fs.Bool("json", false, "print one JSON object per line; with --schema, it has the doubts, and each value's status, page, box and evidence")
	var llm modelFlags
	llm.register(fs)
	var output outputFlags
	output.register(fs)
	paths, err := s.Parse(fs, args, 1, -1)
	if err != nil {
		return err
	}
	if o.DisableAVX2Kernel, err = cli.AVX2KernelDisabled(); err != nil {
		return err
	}
	setup, err := llm.parse(fs)
	if err == nil && *schema != "" {
		err = checkSchemaFlags(fs)
	} else if err == nil && *strict {
		err = errors.New("--strict needs --schema: add a schema, or remove --strict")
	} else if err == nil && *failsUnchecked {
		err = errors.New("--fail-unchecked needs --schema: add a schema, or remove --fail-unchecked")
	}
	convert, outputErr := output.parse(s, fs, paths)
	if err = cmp.Or(err, outputErr); err != nil {
		return s.UsageError(err.Error())
	}
	files, failed := expandFolders(paths, s.Err)
	if len(files) == 0 {
		return errors.New("there is no file to read: name a file, a folder that contains files, or - for standard input")
	}
	inputs := []*string{&o.Site, &o.Suppliers, schema}
	for i := range files {
		inputs = append(inputs, &files[i])
	}
	if err := s.InputPath(inputs...); err != nil {
		return err
	}
	if *schema != "" {
		if o.Schema, err = loadSchema(s, *schema); err != nil {
			return err
		}
	}
	if setup != nil {
		model, openErr := llm.open(ctx, s, *setup, &o)
		if openErr != nil {
			return openErr
		}
		model.ReportProgress(barClearer{s.Err}, len(files))
		defer func() { err = closeModel(s, model, err) }()
	}
	heap.Prepare()
	if convert != nil {
		return convert.run(ctx, o, files, failed)
	}
	if o.Schema != nil {
		p := schemaPrinter{s: s, options: o, files: files, strict: *strict, failsUnchecked: *failsUnchecked, failed: failed}
		return p.run(ctx)
	}
	return printExtracted(ctx, s, o, files, *explain, failed)
}

// printExtracted extracts and prints files. explain is the field to explain instead, or empty. failed is the number
// of paths that have already failed.
func printExtracted(ctx context.Context, s cli.Session, o reader.FileOptions, files []string, explain string, failed int) (err error) {
	known, err := jsonschema.LoadTypes(o.TypesDir)
	if err != nil {
		return err
	}
	e := explainer{s: s, field: explain}
	suggestsModel, remedies := false, newAdviser(known, o.SiteFiles)
	o.Words = o.Words || !s.JSON() // the adviser needs them
	p := cli.NewProgressBar(s.Err)
	defer p.Done()
	o.Progress = func(file, stage string, n, of int) { p.Show(filepath.Base(s.RestoreStdinName(file))+" "+stage, n, of) }
	o.Note = func(said string) { _, _ = fmt.Fprintln(s.Err, s.RestoreStdinName(said)) }
	err = reader.Extract(ctx, o, files, func(r reader.FileResult) error {
		p.Done()
		if r.File = s.RestoreStdinName(r.File); r.Error != nil {
			failed++
		}
		if explain != "" {
			return e.explainFile(known, r)
		}
		if s.JSON() {
			return cli.PrintJSON(s.Out, withVerdict(known, r))
		}
		if r.Error != nil {
			_, err := terminal.Fprintf(s.Out, "%s\n  cannot be read: %s\n\n", r.File, r.Error.Message)
			return err
		}
		terminal.Fprintf(s.Out, "%s  %s, %s, read in %d ms\n", r.File, r.Type, cli.Plural(r.Pages, "page"), r.TimingsMS["total"])
		printFields(s.Out, r.Fields)
		printPayment(s.Out, doc.Record{Result: r.Result})
		printRoute(s.Out, *r.Result)
		printNotes(s.Out, r.Result, r.AllHolds())
		printVerdict(s.Out, typeOf(known, r), *r.Result, func(spec doc.FieldSpec) string { return remedies.advise(r, spec) })
		suggestsModel = suggestsModel || o.Complete == nil && mayNeedModel(typeOf(known, r), *r.Result)
		_, err := fmt.Fprintln(s.Out)
		return err
	})
	if suggestsModel {
		_, _ = fmt.Fprintln(s.Err, modelAdvice)
	}
	if err == nil && failed > 0 {
		err = errors.New(cli.Plural(failed, "file") + " could not be read")
	}
	if err == nil && explain != "" {
		err = e.finish()
	}
	return err
}

// barClearer writes lines of text. On a terminal, it first erases the progress bar from the current line.
type barClearer struct{ w io.Writer }

func (c barClearer) Write(line []byte) (int, error) {
	if terminal.IsTerminal(c.w) {
		_, _ = io.WriteString(terminal.Raw(c.w), "\r\x1b[K") // the next write reports a failure
	}
	return c.w.Write(line)
}
