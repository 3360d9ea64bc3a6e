package documents

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/filename"
	"github.com/recto-edge/recto/node/export/rendition"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/sys/english"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// outputFlags holds the flags with which "recto extract" writes PDF, text or Markdown files.
type outputFlags struct {
	format, output, name string
	keepFolders          bool
}

// register defines the flags on fs.
func (f *outputFlags) register(fs *flag.FlagSet) {
	fs.StringVar(&f.format, "format", "", "write the document instead of its fields: pdf (searchable), text or markdown (default: the extension of --output)")
	fs.StringVar(&f.output, "output", "", "with --format: the `file` to write, or a folder for one file per document (default: standard output)")
	fs.StringVar(&f.output, "o", "", "the `file` of --output, in short form")
	fs.StringVar(&f.name, "name", "", "with --format and a folder: "+nameUsage+" (default: "+filename.ByOriginal+")")
	fs.BoolVar(&f.keepFolders, "keep-folders", false, "with --format and a folder: repeat the subfolders of the input in the output folder (default: only for files that share a name)")
}

// formatOfPath returns the format whose extension path has, or "".
func formatOfPath(path string) rendition.Format {
	for _, format := range rendition.Formats() {
		if strings.EqualFold(filepath.Ext(path), format.Extension()) {
			return format
		}
	}
	return ""
}

func isFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir() && path != cli.Stdio
}

// parse returns the converter that the flags in fs describe for the input paths, or nil if fields are to be printed.
func (f *outputFlags) parse(s cli.Session, fs *flag.FlagSet, paths []string) (c *converter, err error) {
	if *f == (outputFlags{}) {
		return nil, nil
	}
	c = &converter{s: s, inputs: paths, output: cmp.Or(f.output, cli.Stdio), name: cmp.Or(f.name, filename.ByOriginal), keepFolders: f.keepFolders}
	format := cmp.Or(f.format, string(formatOfPath(f.output)))
	if format == "" {
		return nil, errors.New("--output and --name need a format: add --format " + english.Or(rendition.Formats()))
	}
	if strings.EqualFold(format, "json") || strings.EqualFold(format, "jsonl") {
		return nil, errors.New("--format writes the document as " + english.Or(rendition.Formats()) + ": for its values as JSON, use --json or --short")
	}
	if c.format, err = rendition.ParseFormat(format); err != nil {
		return nil, err
	}
	fs.Visit(func(set *flag.Flag) {
		if slices.Contains([]string{"schema", "explain", "words", "short", "strict", "fail-unchecked"}, set.Name) {
			err = fmt.Errorf("--%s cannot be combined with --format: remove one of them", set.Name)
		}
	})
	outputIsFolder := isFolder(c.output) || strings.HasSuffix(c.output, "/")
	c.toFolder = outputIsFolder || len(paths) > 1 || isFolder(paths[0]) || f.name != "" || f.keepFolders
	if c.toFolder && !outputIsFolder && (c.output == cli.Stdio || formatOfPath(c.output) != "") {
		return nil, errors.New("several files, a folder and --name need an output folder: add --output FOLDER")
	}
	return c, err
}

// converter writes the documents of "recto extract --format" as files.
type converter struct {
	s            cli.Session
	format       rendition.Format
	inputs       []string // the files and folders on the command line
	output, name string
	toFolder     bool // otherwise the input is kept whole, and output is its one file
	keepFolders  bool
	failed       int
}

// run converts the files. failed is the number of paths that have already failed.
func (c *converter) run(ctx context.Context, o reader.FileOptions, files []string, failed int) (err error) {
	if c.failed = failed; c.toFolder {
		err = c.writeFolder(ctx, o, files)
	} else {
		err = c.writeFile(ctx, o, files[0])
	}
	if err == nil && c.failed > 0 {
		err = errors.New(cli.Plural(c.failed, "file") + " could not be converted")
	}
	return err
}

// writeFolder writes one file for each document into the folder c.output.
func (c *converter) writeFolder(ctx context.Context, o reader.FileOptions, files []string) error {
	types, err := jsonschema.LoadTypes(o.TypesDir)
	if err != nil {
		return err
	}
	pattern, err := filename.Parse(c.name, c.format.Extension(), types)
	if err != nil {
		return c.s.UsageError(err.Error())
	}
	folder, err := openOutputFolder(c.output)
	if err != nil {
		return err
	}
	defer folder.close()
	if !slices.ContainsFunc(c.inputs, folder.contains) { // an input folder may hold the results of an earlier run
		files = slices.DeleteFunc(files, folder.contains)
	}
	if len(files) == 0 {
		return errors.New("there is no file to read outside the output folder: name another output folder")
	}
	subfolders := c.chooseSubfolders(files)
	return c.convert(ctx, o, files, folder, func(r reader.FileResult) error {
		id, _ := doc.IDFromHex(r.SHA256) // Extract computed the digest
		name := pattern.Name(doc.Record{Arrival: doc.Arrival{ID: id, Name: r.File, ReceivedAt: time.Now()}, Result: r.Result})
		path, err := folder.save(r.Saved, filepath.Join(subfolders.of(r.File), name))
		if err != nil {
			return err
		}
		return c.s.Report(cli.Result{"file": r.File, "output": path}, "%s -> %s\n", r.File, path)
	})
}

// writeFile writes the one document of input to the file c.output, or to standard output.
func (c *converter) writeFile(ctx context.Context, o reader.FileOptions, input string) error {
	dir, deliver, err := c.openFile(input)
	if err != nil {
		return err
	}
	staging, err := os.MkdirTemp(dir, ".recto-part-")
	if err != nil {
		return fmt.Errorf("cannot create %s (%w): name a file in an existing, writable folder", c.output, errors.Unwrap(err))
	}
	folder := &outputFolder{staging: staging}
	defer folder.close()
	var staged []string
	o.Whole = true
	err = c.convert(ctx, o, []string{input}, folder, func(r reader.FileResult) error {
		staged = append(staged, r.Saved)
		return nil
	})
	switch {
	case err != nil || len(staged) == 0:
		return err
	case len(staged) > 1:
		return fmt.Errorf("%s contains %d documents: name an output folder with --output FOLDER/", c.s.RestoreStdinName(input), len(staged))
	}
	content, err := os.Open(staged[0])
	if err != nil {
		return err
	}
	defer content.Close()
	if err := deliver(func(w io.Writer) error { _, err := io.Copy(w, content); return err }); err != nil {
		return err
	}
	return c.s.Report(cli.Result{"file": c.s.RestoreStdinName(input), "output": c.output}, "")
}

// openFile checks that c.output may be written. It returns the folder for temporary files, and a function that calls
// write with the output.
func (c *converter) openFile(input string) (dir string, deliver func(write func(io.Writer) error) error, err error) {
	if c.output == cli.Stdio {
		out, err := c.s.Stdout(c.format == rendition.PDF)
		return os.TempDir(), func(write func(io.Writer) error) error { return write(out) }, err
	}
	from, _ := os.Stat(input) // Extract reports a missing input
	if to, err := os.Stat(c.output); err == nil && os.SameFile(from, to) {
		return "", nil, fmt.Errorf("%s is the input, which is never overwritten: name another output file", c.output)
	}
	return filepath.Dir(c.output), func(write func(io.Writer) error) error { return cli.SaveFile(c.output, 0o640, write) }, nil
}

// convert stages the file of each document in folder and calls save for it, in the order of files. It reports the
// documents that fail, and the warnings that pages or text may be missing.
func (c *converter) convert(ctx context.Context, o reader.FileOptions, files []string, folder *outputFolder, save func(reader.FileResult) error) error {
	bar := cli.NewProgressBar(c.s.Err)
	defer bar.Done()
	o.Progress = func(file, stage string, n, of int) {
		bar.Show(filepath.Base(c.s.RestoreStdinName(file))+" "+stage, n, of)
	}
	o.Note = func(text string) { _, _ = fmt.Fprintln(c.s.Err, c.s.RestoreStdinName(text)) }
	o.Format, o.Save, o.OnlySaves = string(c.format), folder.stage, c.name == filename.ByOriginal
	return reader.Extract(ctx, o, files, func(r reader.FileResult) error {
		bar.Done()
		if r.File = c.s.RestoreStdinName(r.File); r.Error != nil {
			c.failed++
			_, _ = terminal.Fprintf(c.s.Err, "%s: cannot be converted: %s\n", r.File, r.Error.Message)
			return c.s.Report(cli.Result{"file": r.File, "error": r.Error}, "")
		}
		for _, warning := range r.WarningDetails {
			if r.Saved != "" && warning.Code == doc.WarnPartOmitted { // SavedNote names it
				continue
			}
			if hold := warning.Code.Hold(); hold == doc.HoldIncomplete || hold == doc.HoldUnreliablePage {
				_, _ = terminal.Fprintf(c.s.Err, "%s: warning: %s\n", r.File, warning.Text)
			}
		}
		if r.SavedIncomplete {
			_, _ = terminal.Fprintf(c.s.Err, "%s: warning: %s\n", r.File, r.SavedNote)
		} else if r.SavedNote != "" {
			_, _ = terminal.Fprintf(c.s.Err, "%s: note: %s\n", r.File, r.SavedNote)
		}
		if r.Saved == "" { // an archive, e-mail or batch, whose parts follow
			return nil
		}
		return save(r)
	})
}
