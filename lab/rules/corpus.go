package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/lab/rules/off"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/learn/eval"
	"github.com/recto-edge/recto/node/learn/training"
	"github.com/recto-edge/recto/node/reader"
)

// dataSet is a folder of labelled documents, with the options for extracting them.
type dataSet struct {
	Type, Folder string
	Name         string // overrides the folder's name
	Pictures     bool
	Rules        bool // without the built-in models
}

func (s *dataSet) name() string {
	return strings.TrimPrefix(s.Type+"="+cmp.Or(s.Name, filepath.Base(s.Folder)), "=")
}

// dataSets is a list of data sets that can be used as a repeatable flag.
type dataSets []*dataSet

func (s *dataSets) String() string { return fmt.Sprint(*s) }

// Set implements flag.Value. It accepts type=FOLDER or FOLDER.
func (s *dataSets) Set(text string) error {
	kind, folder, ok := strings.Cut(text, "=")
	if !ok {
		kind, folder = "", text
	}
	*s = append(*s, &dataSet{Type: kind, Folder: folder})
	return nil
}

// developmentSets are the development data sets, as docs/benchmarks.md measures them.
var developmentSets = dataSets{
	{Folder: "sroie"}, {Folder: "wildreceipt"}, {Folder: "my_receipts", Pictures: true},
	{Folder: "einvoice", Pictures: true}, {Type: "invoice", Folder: "einvoice", Pictures: true, Rules: true},
	{Folder: "vrdu_adbuy"}, {Folder: "kleister_nda"}, {Folder: "parsee_invoices"}, {Folder: "invoice2data"},
	{Folder: "mrz"}, {Folder: "funsd"}, {Type: "generic", Folder: "tables_icdar2013"},
}

// findGeneratedSets returns the labelled folders one or two levels below folder, except those that are still being
// generated.
func findGeneratedSets(folder string) (found dataSets) {
	for _, pattern := range []string{"*/", "*/*/"} {
		files, _ := fs.Glob(os.DirFS(folder), pattern+eval.LabelFile) // fails only for a bad pattern
		for _, file := range files {
			if dir := filepath.Dir(file); !strings.Contains(dir, ".part") {
				found = append(found, &dataSet{Folder: filepath.Join(folder, dir), Name: dir})
			}
		}
	}
	return found
}

// labelledDoc is a document with its ground truth, its recognised words and its extraction results.
type labelledDoc struct {
	set      *dataSet
	c        eval.Case
	words    extract.Words
	q        extract.Question
	reached  []int32    // numbers of the rules that it reaches
	steps    int        // see off.LimitSteps
	baseline extraction // with all rules enabled
	variant  extraction
}

// baselineOf returns p's result with all rules enabled.
func baselineOf(p *labelledDoc) extraction { return p.baseline }

// variantOf returns p's result under the disabled rules being tested.
func variantOf(p *labelledDoc) extraction { return p.variant }

// extraction is the result of extracting one document.
type extraction struct {
	Result doc.Result
	Said   string // type, values and acceptance as text, for comparison
}

// corpus holds the recognised words of all documents in memory, so that repeating an extraction reads no files.
type corpus struct {
	*reader.Reader
	sets      dataSets
	documents []*labelledDoc
}

// openCorpus loads the data sets that o selects and extracts each document once with all rules enabled, recording
// the rules that it reaches.
func openCorpus(ctx context.Context, o options) (*corpus, error) {
	among, err := regexp.Compile(o.among)
	if err != nil {
		return nil, err
	}
	r, err := reader.Open(reader.Config{Parallel: 1})
	if err != nil {
		return nil, err
	}
	l := &corpus{Reader: r, sets: slices.Concat(o.sets, findGeneratedSets(o.printed))}
	for _, s := range developmentSets {
		at := *s
		at.Folder = filepath.Join(o.data, s.Folder)
		if _, err := os.Stat(at.Folder); o.data != "" && !errors.Is(err, fs.ErrNotExist) {
			l.sets = append(l.sets, &at)
		} else if o.data != "" && o.worker == "" {
			fmt.Fprintf(os.Stderr, "Skipped: the data set %s is not in %s.\n", s.Folder, o.data)
		}
	}
	l.sets = slices.DeleteFunc(l.sets, func(s *dataSet) bool { return !among.MatchString(s.name()) })
	for _, s := range l.sets {
		if err := l.loadSet(ctx, o, s); err != nil {
			return nil, errors.Join(fmt.Errorf("%s: %w", s.Folder, err), r.Close())
		}
	}
	off.Begin()
	for _, p := range l.documents {
		off.Reached()
		off.LimitSteps(0)
		p.baseline = l.extractDocument(p)
		p.variant, p.reached, p.steps = p.baseline, off.Reached(), off.LimitSteps(0)
	}
	return l, nil
}

// loadSet adds the documents of a data set. If the set has a type, documents labelled as another type are skipped.
func (l *corpus) loadSet(ctx context.Context, o options, s *dataSet) error {
	at, err := siteFilesIn(s.Folder).Open(nil)
	if err != nil {
		return err
	}
	model := ""
	if s.Rules {
		model = reader.RulesOnly
	}
	known, err := reader.LoadKnowledge(model)
	if err != nil {
		return err
	}
	q := extract.Question{Type: s.Type, Types: types.Shipped(), Knowledge: known, Site: at}
	e := training.EvalOptions{Rasterise: s.Pictures, Limit: o.limit, Readings: o.words}
	return training.ReadLabelled(ctx, s.Folder, e, func(c eval.Case, pages doc.Reading) error {
		if is := c.Notes["type"]; s.Type != "" && is != "" && is != s.Type {
			return nil
		}
		l.documents = append(l.documents, &labelledDoc{set: s, c: c, words: extract.WordsFromPages(pages), q: q})
		return nil
	})
}

// extractDocument extracts p with the current rules. If extraction fails or panics, the result's text is the
// reason.
func (l *corpus) extractDocument(p *labelledDoc) (a extraction) {
	defer func() {
		if x := recover(); x != nil {
			a = extraction{Said: fmt.Sprintln("falls:", x)}
		}
	}()
	out, err := l.ExtractFields(p.words, p.q)
	if err != nil {
		return extraction{Said: fmt.Sprintln(err)}
	}
	var b strings.Builder
	fmt.Fprintf(&b, "  %s, %s\n", out.Result.Type, out.Result.Route)
	printField := func(f doc.Field, indent string) {
		fmt.Fprintf(&b, "%s%s: %s%s\n", indent, f.Name, f.Value, map[bool]string{true: " (accepted)"}[f.Accepted])
	}
	for _, f := range out.Result.Fields {
		printField(f, "  ")
		for i, row := range f.Rows {
			for _, cell := range row {
				printField(cell, fmt.Sprint("    ", i+1, " "))
			}
		}
	}
	return extraction{out.Result, b.String()}
}

// splitSetsByType splits each data set that has several document types, so that gains on invoices cannot hide
// losses on receipts.
func (l *corpus) splitSetsByType() {
	var out dataSets
	for _, s := range l.sets {
		of := map[string][]*labelledDoc{}
		for _, p := range l.documents {
			if p.set == s {
				of[p.c.Notes["type"]] = append(of[p.c.Notes["type"]], p)
			}
		}
		for _, name := range slices.Sorted(maps.Keys(of)) {
			part := *s
			if len(of) > 1 {
				part.Type = name
			}
			for _, p := range of[name] {
				p.set = &part
			}
			out = append(out, &part)
		}
	}
	l.sets = out
}
