package training

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/learn/eval"
	"github.com/recto-edge/recto/node/reader"
)

// EvalOptions configures an evaluation.
type EvalOptions struct {
	// Type is the name of the document type to extract.
	Type string
	// TypesDir is a directory with further document type definitions; empty: none.
	TypesDir  string
	Rasterise bool // use page images only: no text layer, no attachments
	Limit     int  // maximum number of files; 0: all
	// Only restricts scoring to the documents whose record matches member=value; empty means all. With Folds, the
	// other documents are still used for training.
	Only    string
	Workers int // 0: one per core
	// Misses is the number of wrong values to list in the text report.
	Misses  int
	Compare string // earlier JSON report to compare with; empty: none
	HTML    string // output file for the HTML report; empty: none
	// Folds > 0 enables cross-validation: each fold is extracted with a model trained on the other folds. Folds
	// share no supplier, or no value of Group (a record field or label) if that is set. With Random, folds are
	// drawn regardless of supplier, and supplier memory is built from the training folds.
	Folds  int
	Random bool
	Group  string
	// Deal is the seed for assigning suppliers or documents to folds; 0 means 1. The same seed gives the same
	// folds, so that two runs can be compared.
	Deal uint64
	// Confirm is the number of other documents from the same supplier that are confirmed before a document is
	// extracted, to measure the benefit of a correction. Suppliers with no more documents than that are not
	// scored.
	Confirm int
	Model   string // model file; empty: built-in models; "none": rules only
	// Readings is a directory that caches page text between runs, so that only field extraction is repeated while
	// the OCR model is unchanged. If empty, nothing is cached.
	Readings string
	// Languages are the codes of the languages expected in scans; see reader.Config.
	Languages []string
	// DisableAVX2Kernel turns off Recto's own native OCR kernel; see reader.Config.
	DisableAVX2Kernel bool
	// Answers is an output file for each document's result, one JSON object per line in label order, for comparing
	// two builds. If empty, none is written.
	Answers string
	// MasterDataFiles describes the organisation that received the documents.
	reader.MasterDataFiles
	Progress func(file string, n, of int)
}

// rowRules are lenient ways to score table rows by what a page can show: equating unit codes for pieces that look
// the same on a page, comparing prices as printed, and scoring only the columns that every item list has.
var rowRules = []eval.RowRule{
	{Name: "pieces alike", Alike: cellMatchers{value.SamePiece}},
	{Name: "as printed", Alike: cellMatchers{value.SamePiece, value.SamePrinted}},
	{Name: "main columns", Columns: value.MainColumns},
	{Name: "main columns, as printed", Columns: value.MainColumns, Alike: cellMatchers{value.SamePrinted}},
}

// cellMatchers is a list of functions that report whether an extracted cell matches its label.
type cellMatchers = []func(cell doc.Field, label string) bool

// Evaluate extracts every labelled document in dir and scores the results against the labels.
func Evaluate(ctx context.Context, dir string, o EvalOptions) (report eval.Report, err error) {
	docTypes, err := jsonschema.LoadTypes(o.TypesDir)
	if err != nil {
		return report, err
	}
	isScored, err := eval.Saying(o.Only)
	if err != nil {
		return report, err
	}
	cases, err := o.loadCases(dir, isScored)
	if err != nil {
		return report, err
	}
	baseline, err := loadBaselineReport(o.Compare)
	if err != nil {
		return report, err
	}
	if err := o.checkOutputs(); err != nil {
		return report, err
	}
	tenant, err := o.MasterDataFiles.Open(nil)
	if err != nil {
		return report, err
	}
	knowledge, err := reader.LoadKnowledge(o.Model)
	if err != nil {
		return report, err
	}
	r, err := reader.Open(reader.Config{Parallel: reader.Workers(o.Workers), SavedWords: o.Readings, Languages: o.Languages, DisableAVX2Kernel: o.DisableAVX2Kernel})
	if err != nil {
		return report, err
	}
	defer func() { err = errors.Join(err, r.Close()) }()
	in := extract.Input{Question: extract.Question{Type: o.Type, Types: docTypes, Knowledge: knowledge, Site: tenant}, PictureOnly: o.Rasterise, Whole: true} // a labelled file is one document
	outcomes, err := o.runCases(ctx, cases, r, in)
	if err != nil {
		return report, fmt.Errorf("evaluate: %w", err)
	}
	if o.Answers != "" {
		if err := writeResults(o.Answers, outcomes); err != nil {
			return report, err
		}
	}
	cases = slices.DeleteFunc(cases, func(c eval.Case) bool { return !isScored(c) }) // outcomes without a case are not scored
	report = eval.Score(cases, outcomes, eval.Options{Types: docTypes, Form: value.CompareForm, Rows: rowRules})
	if baseline != nil {
		c, err := eval.Compare(*baseline, report)
		if err != nil {
			return report, err
		}
		report.Comparison = &c
	}
	if o.HTML != "" {
		return report, o.writePage(ctx, report, dir, newPageCrops(r, in, cases, outcomes))
	}
	return report, nil
}

// loadCases loads the labelled documents in dir for an evaluation. isScored reports whether a document's result is
// to be scored. Normally only those documents are returned. With cross-validation all are returned, because the
// rest serve as training data.
func (o EvalOptions) loadCases(dir string, isScored func(eval.Case) bool) ([]eval.Case, error) {
	cases, err := eval.Load(dir)
	if err != nil {
		return nil, err
	}
	if o.Folds == 0 {
		cases = slices.DeleteFunc(cases, func(c eval.Case) bool { return !isScored(c) })
	}
	if o.Only != "" && !slices.ContainsFunc(cases, isScored) {
		return nil, doc.Errorf(doc.NotFound, "no document in %s matches %s", dir, o.Only)
	}
	if o.Limit > 0 {
		cases = cases[:min(o.Limit, len(cases))]
	}
	return cases, nil
}

// checkOutputs verifies that the directories of the output files exist, before the lengthy processing starts.
func (o EvalOptions) checkOutputs() error {
	for _, file := range []string{o.HTML, o.Answers} {
		if file == "" {
			continue
		}
		if info, err := os.Stat(filepath.Dir(file)); err != nil || !info.IsDir() {
			return doc.Errorf(doc.Invalid, "cannot write %s: the directory does not exist", file)
		}
	}
	return nil
}

// loadBaselineReport reads the report to compare with. It returns nil if path is empty.
func loadBaselineReport(path string) (*eval.Report, error) {
	if path == "" {
		return nil, nil
	}
	f, err := os.Open(path)
	if err != nil {
		return nil, doc.Errorf(doc.NotFound, "open baseline report: %w", err)
	}
	defer f.Close()
	r, err := eval.LoadReport(f)
	if err != nil {
		return nil, err
	}
	return &r, nil
}
