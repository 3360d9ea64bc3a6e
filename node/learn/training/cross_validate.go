package training

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/learn/eval"
	"github.com/recto-edge/recto/node/reader"
)

// runCases runs extraction on labelled test documents and returns one outcome for each. If o.Folds is positive, it
// cross-validates, training a new model for each fold. Otherwise it uses the models configured in the extraction
// input.
func (o EvalOptions) runCases(ctx context.Context, cases []eval.Case, r *reader.Reader, in extract.Input) ([]eval.Outcome, error) {
	run := eval.RunOptions{Workers: reader.Workers(o.Workers), Progress: o.Progress}
	if o.Folds > 0 {
		return o.crossValidate(ctx, cases, r, in, run)
	}
	if o.Confirm > 0 {
		return nil, doc.Errorf(doc.Invalid, "measuring the effect of a confirmed document needs held-out vendors: specify --folds too")
	}
	out := eval.Run(ctx, cases, labelledReader(r, in), run)
	return out, context.Cause(ctx)
}

// crossValidate measures accuracy on labelled documents by cross-validation. It splits the documents into o.Folds
// groups (folds), and extracts each group with a model trained on the other groups. It returns the outcome for
// each document.
func (o EvalOptions) crossValidate(ctx context.Context, all []eval.Case, r *reader.Reader, in extract.Input, run eval.RunOptions) ([]eval.Outcome, error) {
	types, err := in.Asked()
	if err != nil || len(types) != 1 {
		return nil, doc.Errorf(doc.Invalid, "training needs exactly one document type: specify it with --type")
	}
	cases, transcripts := separateTranscripts(all)
	vendor := vendorFunc(o.Group)
	if o.Group == "" && !slices.ContainsFunc(cases, func(c eval.Case) bool { return eval.Vendor(c) != "" }) {
		vendor = vendorFromPages(eval.Run(ctx, cases, labelledReader(r, in), run))
	}
	folds, err := o.assignFolds(cases, vendor)
	if err != nil {
		return nil, err
	}
	others := sameVendorCases(cases, o.Confirm, vendor)
	if o.Confirm > 0 && len(others) == 0 {
		return nil, doc.Errorf(doc.Invalid, "no vendor has %d documents or more: confirm fewer, or use --group to name the field that identifies a vendor", o.Confirm+1)
	}
	if ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}
	maker := &exampleBuilder{read: labelledReader(r, in), vendor: vendor, docType: types[0], labelled: labelledFields(types[0], all), answers: map[string]eval.Answer{}}
	fit := func(ctx context.Context, train []eval.Case) (eval.Read, error) {
		more := transcripts
		if !o.Random {
			more = excludeHeldOut(transcripts, cases, train, vendor)
		}
		lessons, err := maker.buildExamples(ctx, train, more)
		if err != nil {
			return nil, err
		}
		m, err := fields.Learn(maker.docType, lessons, lesson.LearnOptions{})
		if err != nil {
			return nil, err
		}
		k := lesson.Know(m, nil, reader.DefaultTarget)
		if o.Random {
			k.Memory = lesson.NewMemory(maker.docType, lessons)
		}
		with := in
		with.Knowledge = extract.Known{maker.docType.Name: k}
		if o.Confirm > 0 {
			return maker.readerWithMemory(r, with, others), nil
		}
		return labelledReader(r, with), nil
	}
	out, err := eval.CrossValidate(ctx, cases, folds, vendor, fit, run)
	if o.Confirm > 0 {
		out = slices.DeleteFunc(out, func(x eval.Outcome) bool { return others[x.ID] == nil })
	}
	return out, err
}

// assignFolds splits labelled documents into o.Folds groups (folds) for cross-validation. Each group is a list of
// indexes into cases. vendor returns a document's supplier. A supplier's documents stay in one group unless
// o.Random is set.
func (o EvalOptions) assignFolds(cases []eval.Case, vendor func(eval.Case) string) ([][]int, error) {
	if o.Random {
		return eval.RandomFolds(len(cases), o.Folds, max(1, o.Deal))
	}
	return eval.Folds(cases, o.Folds, max(1, o.Deal), vendor)
}

// separateTranscripts separates the cases that have a document file from those that have only a transcript. The
// latter can be used for training but not for testing.
func separateTranscripts(all []eval.Case) (cases, transcripts []eval.Case) {
	for _, c := range all {
		if c.Path != "" {
			cases = append(cases, c)
		} else {
			transcripts = append(transcripts, c)
		}
	}
	return cases, transcripts
}

// vendorFunc returns a function that returns the supplier of a labelled test document. groupBy names the record
// field or label that identifies the supplier. If groupBy is empty, eval.Vendor is used.
func vendorFunc(groupBy string) func(eval.Case) string {
	if groupBy == "" {
		return eval.Vendor
	}
	return eval.GroupBy(groupBy)
}

// vendorFromPages returns a function that returns the supplier of a labelled test document, as recognised from the
// document's text. outcomes holds the result of reading each document, including that text.
func vendorFromPages(outcomes []eval.Outcome) func(eval.Case) string {
	vendors := map[string]string{}
	for _, x := range outcomes {
		if x.Err == nil {
			vendors[x.ID] = fields.Vendor(x.Reading)
		}
	}
	return func(c eval.Case) string { return vendors[c.ID] }
}

// excludeHeldOut filters extra training data for one round of cross-validation, so that no supplier under test
// leaks into training. transcripts holds the extra data: documents that have text but no file. cases holds all
// other documents, and train holds those used for training in this round. It returns the transcripts, except those
// whose supplier occurs in cases but not in train. vendor returns a document's supplier.
func excludeHeldOut(transcripts, cases, train []eval.Case, vendor func(eval.Case) string) []eval.Case {
	heldOut := map[string]bool{}
	for _, c := range cases {
		heldOut[vendor(c)] = true
	}
	for _, c := range train {
		delete(heldOut, vendor(c))
	}
	return slices.DeleteFunc(slices.Clone(transcripts), func(c eval.Case) bool { return heldOut[vendor(c)] })
}
