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
	"github.com/recto-edge/recto/node/doctypes/jsonschema"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// exitIncomplete is the exit code of "recto extract --schema" if all files were read, but a result is incomplete or,
// with --strict, has a doubt.
const exitIncomplete = cli.ExitCode(3)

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
	s                         cli.Session
	options                   reader.FileOptions
	files                     []string // the arguments, with folders expanded
	strict                    bool     // a doubt counts like an incomplete result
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
		return exitIncomplete
	}
	return nil
}

// print prints the value of one document, or null if it failed, and the verdict on it.
func (p *schemaPrinter) print(r reader.FileResult) error {
	out := schemaResult{File: p.s.RestoreStdinName(r.File), SHA256: r.SHA256, Reading: r.Reading, Error: r.Error}
	if p.lines++; !slices.Contains(p.files, r.File) && !p.s.JSON() { // an archive or e-mail may shift the later lines
		p.note("%s: is result %d", r.File, p.lines)
	}
	data := json.RawMessage("null")
	if r.Error != nil {
		p.failed++
		p.note("%s: cannot be read: %s", r.File, r.Error.Message)
	} else {
		extraction, err := jsonschema.Extraction(*p.options.Schema, *r.Result, r.DetectedType, p.options.Complete != nil)
		if err != nil {
			return err
		}
		out.Extraction, data = &extraction, extraction.Data
		p.noteVerdict(r.File, extraction)
		if r.Result.HasWarning(doc.WarnInvisibleWords) {
			p.note("%s: note: an invisible text layer is %s", r.File, invisibleWordsRemark)
		}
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

// maxListedProperties is the number of properties without a value that the summary names.
const maxListedProperties = 20

// noteVerdict summarises the verdict on the extraction of a file. It prints nothing if every property has a confirmed
// value and nothing else is to be reported.
func (p *schemaPrinter) noteVerdict(file string, e doc.Extraction) {
	counts := map[doc.ValueStatus]int{}
	for _, v := range e.Values {
		counts[v.Status]++
	}
	if counts[doc.ValueConfirmed] < len(e.Values) || len(e.Values) > 0 && len(e.Problems)+len(e.Doubts)+len(e.NotFound) > 0 {
		p.note("%s: %s: %s", file, cli.Plural(len(e.Values), "value"), describeStatuses(counts))
	}
	for _, problem := range e.Problems {
		p.note("%s: %s", file, describeFinding(problem))
	}
	for _, doubt := range e.Doubts {
		p.note("%s: doubt: %s", file, describeFinding(doubt))
	}
	if n := len(e.NotFound); n > maxListedProperties {
		p.note("%s: not found: %s and %d more", file, strings.Join(e.NotFound[:maxListedProperties], ", "), n-maxListedProperties)
	} else if n > 0 {
		p.note("%s: not found: %s", file, strings.Join(e.NotFound, ", "))
	}
	for _, warning := range e.Warnings {
		p.note("%s: warning: %s", file, warning)
	}
	isMissing := func(problem doc.ExtractionProblem) bool { return problem.Code == doc.ProblemMissing }
	p.hasGaps = p.hasGaps || counts[doc.ValueGuessed]+len(e.NotFound) > 0 || slices.ContainsFunc(e.Problems, isMissing)
	if !e.Complete || p.strict && jsonschema.FailsStrict(e) {
		p.incomplete++
	}
}

// describeStatuses returns the number of values with each status, such as "3 confirmed, 1 guessed".
func describeStatuses(counts map[doc.ValueStatus]int) string {
	var parts []string
	for _, status := range []doc.ValueStatus{
		doc.ValueConfirmed, doc.ValuePrinted, doc.ValueDerived, doc.ValueGuessed, doc.ValueDisputed, doc.ValueNotOnPage,
	} {
		if counts[status] > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", counts[status], strings.ReplaceAll(string(status), "_on_", " on the ")))
		}
	}
	return strings.Join(parts, ", ")
}

// describeFinding returns the message of a problem or a doubt, after its pointer if it has one.
func describeFinding(f doc.ExtractionProblem) string {
	return strings.TrimPrefix(f.Pointer+": "+f.Message, ": ")
}

// note prints a line to standard error.
func (p *schemaPrinter) note(format string, args ...any) {
	_, _ = terminal.Fprintf(p.s.Err, "%s\n", p.s.RestoreStdinName(fmt.Sprintf(format, args...)))
}
