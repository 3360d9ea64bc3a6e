package extract

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/decode"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/rules/split"
	"github.com/recto-edge/recto/node/extract/rules/statement"
	"github.com/recto-edge/recto/node/extract/template"
)

// batchOf says which documents a file consists of. A file that is certainly one
// stays whole: an e-invoice, one that needed a password (its pages are not put
// down in the open), and one that is only measured. How a person cut it comes before all but a password.
func batchOf(in Input, f *decode.File, pages []doc.Page, invoice []doc.Field) split.Plan {
	if len(in.Cut) > 0 && !in.PictureOnly && in.Password == "" {
		return split.By(in.Cut, f.NumPages)
	}
	if in.Whole || in.PictureOnly || in.Password != "" || len(invoice) > 0 || f.NumPages < 2 {
		return split.Plan{}
	}
	return findDocuments(pages)
}

// findDocuments returns the documents that the pages of a file show by themselves.
func findDocuments(pages []doc.Page) split.Plan {
	plan := split.Find(pages)
	if len(plan.Sheets) == 0 && (!plan.Whole() || len(plan.Proposed) > 0) && statement.Read(pages, false).SpansAllPages() {
		return split.Plan{} // each page of a bank statement repeats the letterhead
	}
	return plan
}

// maxAnalysedPages bounds the memory of the analysis that splitting leaves to Answer. Longer files are mostly batches.
const maxAnalysedPages = 50

// startAnalysis returns the pages of w with a new analysis, which the first call of Answer continues.
func (w *Words) startAnalysis() []doc.Page {
	if len(w.Reading.Pages) > maxAnalysedPages {
		return w.Reading.Pages
	}
	analysis := &layout.Analysis{}
	w.analysis = &atomic.Pointer[layout.Analysis]{}
	w.analysis.Store(analysis)
	return analysis.Attach(w.Reading.Pages)
}

// takeAnalysis returns the pages of w with an analysis that no other call shares.
func (w Words) takeAnalysis() []doc.Page {
	var started *layout.Analysis
	if w.analysis != nil {
		started = w.analysis.Swap(nil)
	}
	return cmp.Or(started, &layout.Analysis{}).Attach(w.Reading.Pages)
}

// partsOf gives the documents of a batch as files of their own.
func (r *Reader) partsOf(in Input, f *decode.File, reading doc.Reading, plan split.Plan) []Part {
	var out []Part
	for _, d := range plan.Documents {
		part := decode.PagesOf(decode.Input{Name: in.Name, R: in.R, Size: in.Size}, f.Kind, r.cfg.Limits, r.cfg.PDF, partName(in.Name, d.Pages), d.Pages)
		part.Type, part.Reading = d.Type, readingOf(f, reading, d.Pages)
		out = append(out, part)
	}
	return out
}

// answerBatch says which documents a batch consists of. The type that a separator
// sheet asks for counts when there is such a type.
func (r *Reader) answerBatch(w Words, q Question, sw *stopwatch) Output {
	b := &doc.Split{Sheets: orEmpty(w.plan.Sheets), Proposed: w.plan.Proposed}
	out := Output{Reading: w.Reading, Parts: slices.Clone(w.Parts)}
	warnings := slices.Clone(w.warnings)
	for i, d := range w.plan.Documents {
		if _, ok := findType(q.Types, d.Type); d.Type != "" && !ok {
			warnings = append(warnings, doc.NewWarning(doc.WarnSeparatorTypeUnknown, d.Pages[0], d.Type))
			d.Type = ""
		}
		out.Parts[i].Type = d.Type
		b.Documents = append(b.Documents, doc.SplitDocument{Pages: d.Pages, Type: d.Type, Confidence: d.Confidence})
	}
	out.Result = doc.Result{
		Type: typeGeneric, TypeConfidence: 1, Pages: w.pages, Fields: []doc.Field{},
		TimingsMS: sw.milliseconds(w.spent), Models: r.modelsUsed(w.Reading), Split: b,
	}
	out.Result.SetWarnings(warnings)
	out.Result.DeriveRoute(doc.Type{}, nil, doc.RouteLocal)
	return out
}

// readingOf gives what was read of some pages, to be the reading of the file they
// become; nil when that file shows them at another size.
func readingOf(f *decode.File, all doc.Reading, numbers []int) *doc.Reading {
	if f.Kind != decode.KindPDF {
		return nil
	}
	out := &doc.Reading{}
	for i, n := range numbers {
		p := all.Pages[n-1]
		p.Number = i + 1
		p.Form = slices.Clone(p.Form)
		for j := range p.Form {
			p.Form[j].Page = p.Number
		}
		out.Pages = append(out.Pages, p)
	}
	return out
}

// partName names the file of some pages after the batch they come from.
func partName(batch string, pages []int) string {
	base := path.Base(strings.ReplaceAll(batch, `\`, "/"))
	base = strings.TrimSuffix(base, path.Ext(base))
	if first, last := pages[0], pages[len(pages)-1]; first != last {
		return fmt.Sprintf("%s, pages %d-%d.pdf", base, first, last)
	}
	return fmt.Sprintf("%s, page %d.pdf", base, pages[0])
}

// withoutUsualPages returns plan without the proposed boundaries before pages that the supplier's confirmed documents
// have too. match may be nil.
func withoutUsualPages(plan split.Plan, match *template.Match) split.Plan {
	plan.Proposed = slices.DeleteFunc(slices.Clone(plan.Proposed), func(b doc.Boundary) bool {
		return !slices.Contains(plan.Invoices, b.Page) && match.IsUsualPage(b.Page-1)
	})
	return plan
}

// withoutInserts returns pages without the words of those that show another bill, such as a specimen, so that no value
// is taken from them.
func withoutInserts(pages []doc.Page, plan split.Plan) []doc.Page {
	pages = slices.Clone(pages)
	for _, n := range plan.Inserts {
		pages[n-1].Words = nil
	}
	return pages
}

// proposed gives the boundaries that a person may want to split at; nil for none.
func proposed(plan split.Plan) *doc.Split {
	if len(plan.Proposed) == 0 {
		return nil
	}
	return &doc.Split{Documents: []doc.SplitDocument{}, Sheets: []int{}, Proposed: plan.Proposed}
}

// splitInDoubt says in a person's words where a file may be several documents.
func splitInDoubt(plan split.Plan) []doc.Warning {
	var out []doc.Warning
	for _, b := range plan.Proposed {
		out = append(out, doc.NewWarning(doc.WarnPossibleSplit, b.Page, 100*b.Confidence))
	}
	return out
}
