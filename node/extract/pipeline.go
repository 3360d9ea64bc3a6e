package extract

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/core/stopwatch"
	"github.com/recto-edge/recto/node/extract/detect"
	"github.com/recto-edge/recto/node/extract/detect/classify"
	"github.com/recto-edge/recto/node/extract/find"
	"github.com/recto-edge/recto/node/extract/read"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

// Output is what was found.
type Output struct {
	Result  doc.Result
	Reading doc.Reading
	Parts   []Part // of an archive, e-mail or batch: the files in it, and no fields; and documents that a PDF encloses
	// IsDetectionUncertain is set by AnswerAndDetect if the type that it detects beside a requested one is uncertain.
	IsDetectionUncertain bool
}

// Answer says what the words of a document mean: its type and fields. An archive,
// e-mail or batch has an empty result and its parts.
func (r *Reader) Answer(w Words, q Question) (Output, error) { return r.answer(analyse(w), q) }

// AnswerForText returns what a rendition as text or Markdown needs. That is the output of Answer, whose fields locate
// the tables. If the file states its structure, the result has only the number of pages and the file's warnings.
func (r *Reader) AnswerForText(w Words, q Question) (Output, error) {
	needsFields := func(p doc.Page) bool { return p.Blocks == nil && len(p.Words) > 0 }
	if len(w.Parts) > 0 || len(w.Reading.Pages) == 0 || slices.ContainsFunc(w.Reading.Pages, needsFields) {
		return r.Answer(w, q)
	}
	out := Output{Reading: w.Reading, Result: doc.Result{Pages: w.file.PageCount}}
	out.Result.SetWarnings(find.FileWarnings(read.CollectFacts(w.file, w.Reading.Pages)))
	return out, nil
}

// DetectTypeAndCertainty returns the type that Answer would give a document, without extracting its fields. It also
// reports whether the type is specific and needs no review.
func DetectTypeAndCertainty(w Words, q Question) (t doc.Type, isCertain bool, err error) {
	found, err := analyse(w).detectType(q)
	return found.typ, found.decision.IsSure(), err
}

func (r *Reader) answer(a *analysed, q Question) (Output, error) {
	w, sw := a.words, stopwatch.New()
	if w.unpacked || w.isBatch() {
		return r.listParts(a, q, sw), nil
	}
	stop := sw.Stage("fields")
	res, err := runStages(a, q)
	if err != nil {
		return Output{}, err
	}
	if res.Split != nil {
		res.Split.Proposed = q.WithTypes(res.Split.Proposed, w.Reading.Pages)
	}
	stop()
	res.TimingsMS = sw.Milliseconds(w.spent)
	res.Models = slices.Concat(r.modelsUsed(w.Reading), q.knowledge().Models(res.Type), res.Models)
	return Output{Result: res, Reading: w.Reading, Parts: w.Parts}, nil
}

// runStages is the pipeline after read and structure: detect, find, check.
func runStages(a *analysed, q Question) (doc.Result, error) {
	facts := a.collectFacts()
	detected, err := a.detectTypeWith(q, func() read.Facts { return facts })
	if err != nil {
		return doc.Result{}, err
	}
	if detected.typ.Disabled && (q.Type == "" || q.IsNew) {
		detected.typ, detected.decision = detect.ReplaceDisabled(detected.request, detected.typ, detected.decision, a.pages)
	}
	d := find.Document{
		Type: detected.typ, Pages: a.pages, Facts: facts, Inserts: a.words.plan.Inserts,
		Types: q.Types, Site: q.Site, Learned: q.knowledge().Of,
		LacksPages: func() bool { return check.LacksPages(a.account, a.words.plan.Inserts) },
	}
	found := find.Fields(d)
	in := check.Input{
		Document: d, Found: found, Account: a.account, RequestedType: q.Type, Detection: detected.decision,
		Plan: a.words.plan,
	}
	if len(d.Type.Schema) > 0 {
		in.Plan, in.SecondDocument = asImported(d, a, q).Complete(&in.Found, in.Plan)
	}
	return check.Result(in), nil
}

// listParts returns the output for an archive, e-mail or batch, which has parts instead of fields.
func (r *Reader) listParts(a *analysed, q Question, sw *stopwatch.Stopwatch) Output {
	w := a.words
	out := Output{Parts: slices.Clone(w.Parts), Result: doc.Result{Type: classify.Generic, Fields: []doc.Field{}}}
	res := &out.Result
	var warnings []doc.Warning
	if !w.unpacked {
		res.Split, warnings = w.plan.Describe(q.Types)
		for i, d := range res.Split.Documents {
			out.Parts[i].Type = d.Type
		}
		out.Reading, res.TypeConfidence, res.Pages, res.Models = w.Reading, 1, w.file.PageCount, r.modelsUsed(w.Reading)
		res.PageAccount = a.account.Entries()
	}
	res.SetWarnings(slices.Concat(w.file.Warnings, warnings))
	res.DeriveRoute(doc.Type{}, nil, doc.RouteLocal)
	res.TimingsMS = sw.Milliseconds(w.spent)
	return out
}

// modelsUsed returns the names of the models that contributed to a reading.
func (r *Reader) modelsUsed(reading doc.Reading) []string {
	if slices.ContainsFunc(reading.Pages, func(p doc.Page) bool { return p.Source == doc.FromOCR }) {
		return r.Models()
	}
	return []string{Revision}
}

// IsHeadedAs reports whether the heading of a document names the type t.
func IsHeadedAs(t doc.Type, reading doc.Reading) bool {
	return detect.IsHeadedAs(t, pageroles.HeadFirst(reading.Pages))
}
