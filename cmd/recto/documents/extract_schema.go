package documents

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/rules"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// exitUnusable is the exit code of "recto extract" if all files were read, but a result fails; see resultFlags.fails.
const exitUnusable = cli.ExitCode(3)

// resultFlags select the view of a result, and the results that give exitUnusable.
type resultFlags struct {
	isShort, acceptsDoubts, isStrict, failsUnchecked bool
}

// fails reports whether the verdict on e gives exitUnusable. hasType reports that e was read as a built-in or saved
// type. Under a bare schema, nothing states which values need to be verified, so no flag demands that.
func (f resultFlags) fails(e doc.Extraction, hasType bool) bool {
	switch {
	case e.Verdict == doc.VerdictIncomplete, f.failsUnchecked && len(e.Unchecked) > 0:
		return true
	case e.Verdict == doc.VerdictDoubtful:
		return !f.acceptsDoubts
	}
	return e.Verdict == doc.VerdictUnverified && hasType && (f.isStrict || f.failsUnchecked)
}

// checkSchemaFlags returns an error if a flag in fs cannot be combined with --schema.
func checkSchemaFlags(fs *flag.FlagSet) (err error) {
	fs.Visit(func(set *flag.Flag) {
		if slices.Contains([]string{"type", "explain"}, set.Name) {
			err = fmt.Errorf("--%s cannot be combined with --schema: remove one of them", set.Name)
		}
	})
	return err
}

// loadSchema converts the JSON Schema in the file at path.
func loadSchema(s cli.Session, path string) (*doc.Type, error) {
	raw, err := s.ReadFile(path)
	if err != nil {
		return nil, fmt.Errorf("read the schema: %w", err)
	}
	t, err := jsonschema.Convert(raw, jsonschema.AdHocName)
	if err == nil {
		_, err = rules.Compile(t)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", s.RestoreStdinName(path), err)
	}
	return &t, nil
}

// schemaResult is what "recto extract --schema --json" prints for a document.
type schemaResult struct {
	File   string `json:"file"`
	SHA256 string `json:"sha256,omitempty"`
	*doc.Extraction
	Reading *doc.Reading `json:"reading,omitempty"`
	Error   *doc.Error   `json:"error,omitempty"`
}

// schemaPrinter prints the results of "recto extract --schema", and counts those that failed or are incomplete.
type schemaPrinter struct {
	resultFlags
	s                         cli.Session
	options                   reader.FileOptions
	files                     []string // the arguments, with folders expanded
	showsSteps                bool     // the run has several models
	lines, failed, incomplete int
	hasGaps                   bool // a result has a guessed value, or lacks one
}

// run extracts the files and prints one JSON value for each document.
func (p *schemaPrinter) run(ctx context.Context) error {
	bar := cli.NewProgressBar(p.s.Err)
	defer bar.Done()
	o := p.options
	o.Progress = func(file, stage string, n, of int) {
		bar.Show(filepath.Base(p.s.RestoreStdinName(file))+" "+stage, n, of)
	}
	o.Note = func(text string) { p.note("%s", text) }
	err := reader.Extract(ctx, o, p.files, func(r reader.FileResult) error {
		bar.Done()
		return p.print(r)
	})
	if p.hasGaps && o.Complete == nil {
		p.note(modelAdvice)
	}
	switch {
	case err != nil:
		return err
	case p.failed > 0:
		return errors.New(cli.Plural(p.failed, "file") + " could not be read")
	case p.incomplete > 0:
		return exitUnusable
	}
	return nil
}

// print prints the value of one document, or null if it failed, and the verdict on it.
func (p *schemaPrinter) print(r reader.FileResult) error {
	out := schemaResult{File: p.s.RestoreStdinName(r.File), SHA256: r.SHA256, Reading: r.Reading, Error: r.Error}
	if p.lines++; !slices.Contains(p.files, r.File) && !p.s.JSON() { // an archive or e-mail may shift the later lines
		p.note("%s: is result %d", r.File, p.lines)
	}
	data, outcome := json.RawMessage("null"), r.Outcome(*p.options.Schema, p.options.Complete != nil)
	if r.Error != nil {
		p.failed++
		p.note("%s: cannot be read: %s", r.File, r.Error.Message)
	} else {
		out.Extraction, data = &outcome.Full, outcome.Full.Data
		if p.showsSteps {
			p.noteRoute(r.File, *r.Result)
		}
		p.noteVerdict(r.File, outcome.Full)
	}
	if p.isShort {
		outcome.Short.Name = out.File
		return cli.PrintJSON(p.s.Out, outcome.Short)
	}
	if p.s.JSON() {
		return cli.PrintJSON(p.s.Out, out)
	}
	encoder := json.NewEncoder(p.s.Out)
	if encoder.SetEscapeHTML(false); terminal.IsTerminal(p.s.Out) {
		encoder.SetIndent("", "  ")
	}
	return encoder.Encode(data)
}

// noteRoute prints the steps that the route has taken for a file.
func (p *schemaPrinter) noteRoute(file string, r doc.Result) {
	var text strings.Builder
	printRoute(&text, r)
	for line := range strings.Lines(text.String()) {
		p.note("%s: %s", file, strings.TrimSpace(line))
	}
}

// noteVerdict summarises the verdict on the extraction of a file, and counts the file if it fails.
func (p *schemaPrinter) noteVerdict(file string, e doc.Extraction) {
	for _, line := range summariseVerdict(e) {
		p.note("%s: %s", file, line)
	}
	isGap := func(f doc.ExtractionProblem) bool {
		return f.Code == doc.ProblemMissing || f.Code == string(doc.ValueGuessed)
	}
	p.hasGaps = p.hasGaps || len(e.NotFound) > 0 || slices.ContainsFunc(slices.Concat(e.Problems, e.Doubts), isGap)
	if p.fails(e, false) {
		p.incomplete++
	}
}

// note prints a line to standard error.
func (p *schemaPrinter) note(format string, args ...any) {
	_, _ = terminal.Fprintf(p.s.Err, "%s\n", p.s.RestoreStdinName(fmt.Sprintf(format, args...)))
}
