package documents

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"path/filepath"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/cmd/recto/internal/heap"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/sys/terminal"
)

const shortUsage = "like --json, but only the values, the verdict and the payment instruction"

// runExtract implements "recto extract": it extracts the fields of local files without a node and prints them.
func runExtract(ctx context.Context, s cli.Session, args []string) (err error) {
	var o reader.FileOptions
	fs := s.Flags()
	schema := fs.String("schema", "", "JSON Schema `file`: print one JSON value in its shape for each document")
	var result resultFlags
	fs.BoolVar(&result.acceptsDoubts, "accept-doubts", false, "exit with code 0 despite a doubtful verdict (default: code 3, as for an incomplete one)")
	fs.BoolVar(&result.isStrict, "strict", false, "exit with code 3 unless every verdict is accepted; with --schema, unverified passes too")
	fs.BoolVar(&result.failsUnchecked, "fail-unchecked", false, "like --strict, but also if a value cannot be checked, such as a calculated one")
	fs.StringVar(&o.Type, "type", "", "document type, such as invoice, receipt, identity, generic or a type from --types (default: detected)")
	fs.StringVar(&o.TypesDir, "types", "", "`folder` with additional document type definitions (*.json)")
	fs.StringVar(&o.Password, "password", "", "password for encrypted files")
	cli.EncodingVar(fs, &o.Encoding, cli.EncodingUsage)
	cli.LanguagesVar(fs, &o.Languages)
	fs.IntVar(&o.Workers, "workers", 0, "number of files to process concurrently (default: one per core)")
	fs.BoolVar(&o.Words, "words", false, "with --json: also print the words of every page")
	fs.StringVar(&o.Site, "site", "", "JSON `file` with your own companies, which are never taken for the seller and whose country is the default")
	fs.StringVar(&o.Suppliers, "suppliers", "", "`file` with the supplier list exported from your ERP system (CSV, Excel or .ods)")
	lists := registerLists(fs, &o)
	explain := fs.String("explain", "", explainUsage)
	fs.Bool("json", false, "print one JSON object per line; with --schema, it has the doubts, and each value's status, page, box and evidence")
	fs.BoolVar(&result.isShort, "short", false, shortUsage)
	var llm routeFlags
	llm.register(fs)
	var output outputFlags
	output.register(fs)
	paths, err := s.Parse(fs, args, 1, -1)
	if err != nil {
		return err
	}
	if result.isShort {
		_ = fs.Set("json", "true") // the flag is defined above
	}
	if o.DisableAVX2Kernel, err = cli.AVX2KernelDisabled(); err != nil {
		return err
	}
	if o.DefaultEncoding, err = cli.DefaultEncoding(); err != nil {
		return err
	}
	err = cmp.Or(llm.parse(fs), checkResultFlags(fs))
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
	if err := lists.load(o, s.Err); err != nil {
		return s.UsageError(err.Error())
	}
	if len(llm.models) > 0 {
		model, openErr := llm.open(ctx, s, &o)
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
		p := schemaPrinter{resultFlags: result, s: s, options: o, files: files, showsSteps: llm.isRoute(), failed: failed}
		return p.run(ctx)
	}
	return printExtracted(ctx, s, o, files, *explain, result, failed)
}

// checkResultFlags returns an error if the flags in fs that shape the result cannot be combined.
func checkResultFlags(fs *flag.FlagSet) error {
	isSet := func(name string) bool { return fs.Lookup(name).Value.String() != fs.Lookup(name).DefValue }
	for _, pair := range [][2]string{
		{"explain", "short"}, {"words", "short"}, {"explain", "strict"}, {"explain", "fail-unchecked"},
		{"accept-doubts", "strict"}, {"accept-doubts", "fail-unchecked"},
	} {
		if isSet(pair[0]) && isSet(pair[1]) {
			return fmt.Errorf("--%s cannot be combined with --%s: remove one of them", pair[0], pair[1])
		}
	}
	if isSet("schema") {
		return checkSchemaFlags(fs)
	}
	return nil
}

// printExtracted extracts and prints files. explain is the field to explain instead, or empty. failed is the number
// of paths that have already failed.
func printExtracted(ctx context.Context, s cli.Session, o reader.FileOptions, files []string, explain string, flags resultFlags, failed int) (err error) {
	known, err := jsonschema.LoadTypes(o.TypesDir)
	if err != nil {
		return err
	}
	e := explainer{s: s, field: explain}
	suggestsModel, hasFailure, remedies := false, false, newAdviser(known, o.MasterDataFiles)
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
		t := typeOf(known, r)
		outcome := r.Outcome(t, false)
		judged := outcome.Record
		hasFailure = hasFailure || flags.fails(outcome.Full, true)
		if flags.isShort {
			return cli.PrintJSON(s.Out, outcome.Short)
		}
		if r.Result = judged.Result; s.JSON() {
			return cli.PrintJSON(s.Out, fileOutput{r, judged.Derived(), judged.ReviewReasons})
		}
		if r.Error != nil {
			_, err := terminal.Fprintf(s.Out, "%s\n  cannot be read: %s\n\n", r.File, r.Error.Message)
			return err
		}
		terminal.Fprintf(s.Out, "%s  %s, %s, read in %d ms\n", r.File, r.Type, cli.Plural(r.Pages, "page"), r.TimingsMS["total"])
		printFields(s.Out, r.Fields)
		printFilePayment(s.Out, judged)
		printRoute(s.Out, *r.Result)
		printNotes(s.Out, r.Result, r.Holds)
		printVerdict(s.Out, t, judged, func(spec doc.FieldSpec) string { return remedies.advise(r, spec) })
		suggestsModel = suggestsModel || o.Complete == nil && mayNeedModel(t, *r.Result)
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
	if err == nil && hasFailure {
		return exitUnusable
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
