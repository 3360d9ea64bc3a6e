package extract

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/jsonschema"
	"github.com/recto-edge/recto/node/extract/accept"
	"github.com/recto-edge/recto/node/extract/detect"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/learning/classify"
	"github.com/recto-edge/recto/node/extract/mapping"
	"github.com/recto-edge/recto/node/extract/rules/split"
	"github.com/recto-edge/recto/node/extract/template"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/extract/value"
)

// This file finds a second document that would fill the same JSON Schema as the first. A boundary between pages is not
// enough, because a long document has chapters and attachments: both sides must have values of their own for the schema.

// AnswerFirstDocument is like Answer for a file that was kept whole, and for a type that was imported from a JSON Schema.
// If the file holds several documents of that type, the output has the values and the reading of the first, and a hold.
func (r *Reader) AnswerFirstDocument(w Words, q Question) (Output, error) {
	t, ok := findType(q.Types, q.Type)
	if !ok || len(w.Reading.Pages) < 2 || len(w.invoice) > 0 || jsonschema.ListsDocuments(t) {
		return r.Answer(w, q)
	}
	plan := proposeAll(findDocuments(w.Reading.Pages))
	second := r.findSecondDocument(t, w.Reading.Pages, plan, q)
	if second > 0 {
		w.Reading.Pages = w.Reading.Pages[:second-1]
	}
	out, err := r.Answer(w, q)
	if err != nil {
		return out, err
	}
	plan.Proposed = slices.DeleteFunc(plan.Proposed, func(b doc.Boundary) bool {
		return second > 0 && b.Page >= second || b.Confidence < split.SplitAt && !mapping.IsForInvoices(t)
	})
	out.Result.AddWarnings(splitInDoubt(plan)...)
	if second > 0 {
		out.Result.AddHolds(jsonschema.SecondDocumentHold(second))
	}
	return out, nil
}

// proposeAll returns a plan that proposes each boundary of plan, including those at which it splits the file.
func proposeAll(plan split.Plan) split.Plan {
	out := plan
	out.Proposed = slices.Clone(plan.Proposed)
	for i, d := range plan.Documents {
		if i > 0 {
			out.Proposed = append(out.Proposed, doc.Boundary{Page: d.Pages[0], Confidence: d.Confidence})
		}
	}
	slices.SortFunc(out.Proposed, func(a, b doc.Boundary) int { return a.Page - b.Page })
	return out
}

// holdSecondDocument holds res if its type t was imported, and a second document of that type begins on a page that the
// confirmed documents in match do not have. It returns the plan of w, which then proposes that boundary. match may be nil.
func (r *Reader) holdSecondDocument(res *doc.Result, t doc.Type, w Words, q Question, match *template.Match) split.Plan {
	plan, found := w.plan, w.plan
	if q.KeptWhole && len(t.Schema) > 0 && len(plan.Documents)+len(w.invoice) == 0 && len(w.Reading.Pages) > 1 {
		found = withoutUsualPages(proposeAll(findDocuments(w.Reading.Pages)), match)
	}
	page := r.findSecondDocument(t, w.Reading.Pages, found, q)
	if page == 0 {
		return plan
	}
	if !isProposed(plan, page) {
		if !isProposed(found, page) && match.IsUsualPage(page-1) {
			return plan
		}
		plan.Proposed = append(slices.Clone(plan.Proposed), doc.Boundary{Page: page, Confidence: split.ProposeAt})
		slices.SortFunc(plan.Proposed, func(a, b doc.Boundary) int { return a.Page - b.Page })
	}
	res.AddHolds(jsonschema.SecondDocumentHold(page))
	return plan
}

func isProposed(plan split.Plan, page int) bool {
	return slices.ContainsFunc(plan.Proposed, func(b doc.Boundary) bool { return b.Page == page })
}

// findSecondDocument returns the page on which a second document of the imported type t begins, or 0. The zero plan
// stands for a file that is known to be one document.
func (r *Reader) findSecondDocument(t doc.Type, pages []doc.Page, plan split.Plan, q Question) int {
	if len(t.Schema) == 0 || len(pages) < 2 || len(plan.Documents) == 0 || jsonschema.ListsDocuments(t) {
		return 0
	}
	var certain []int
	for _, b := range plan.Proposed {
		if b.Confidence >= split.SplitAt || slices.Contains(plan.Invoices, b.Page) {
			certain = append(certain, b.Page)
		}
	}
	if mapping.IsForInvoices(t) {
		return r.findSecondBill(divide(pages, certain), true, q)
	}
	if page := r.findSecondBill(divide(pages, certain), false, q); page > 0 {
		return page
	}
	return r.findSecondForm(t, pages, plan, q)
}

// divide returns the runs of pages that begin with the first page and with each of the ascending page numbers in starts.
func divide(pages []doc.Page, starts []int) (runs [][]doc.Page) {
	from := 0
	for _, start := range starts {
		runs, from = append(runs, pages[from:start-1]), start-1
	}
	return append(runs, pages[from:])
}

// answerPages extracts some pages of a file as a document of their own. The result is empty if q lacks a type.
func (r *Reader) answerPages(pages []doc.Page, q Question) doc.Result {
	pages, q.KeptWhole = slices.Clone(pages), false
	for i := range pages {
		pages[i].Number = i + 1
	}
	out, _ := r.Answer(WordsFromPages(doc.Reading{Pages: pages}), q) // the extraction of the whole file reports the error
	return out.Result
}

// findSecondBill returns the first page of the second run that is an invoice, a receipt or a pro forma invoice with a
// number or a total of its own, or 0. Unless skipsCover is set, the first run must be such a bill.
func (r *Reader) findSecondBill(runs [][]doc.Page, skipsCover bool, q Question) int {
	if len(runs) < 2 {
		return 0
	}
	q.Type, q.Types = "", types.Shipped()
	var first *doc.Facts
	for _, run := range runs {
		res := r.answerPages(run, q)
		isBill := res.Type == typeInvoice || res.Type == typeReceipt || fieldOrZero(res.Fields, noticeKindField).Value == classify.Proforma
		switch facts := res.Facts(); {
		case !isBill && first == nil && !skipsCover:
			return 0
		case !isBill:
		case first == nil:
			first = &facts
		case facts.Number != first.Number || facts.Gross != first.Gross:
			return run[0].Number
		}
	}
	return 0
}

// maxFormPages is the last page on which a second form is sought although the splitter proposes no boundary there.
const maxFormPages = 12

// identifierName matches the name of a field that holds the number of a document.
var identifierName = regexp.MustCompile(`(?:^|_)(?:id|no|nr|num|ref|reference)$|number$|nummer$|(?:^|_)numero`)

// findSecondForm returns the first page that begins like page 1, and from which the pages have other values for the same
// fields of t. Where plan proposes no boundary, one of those values must be an identifier. It returns 0 if there is no
// such page.
func (r *Reader) findSecondForm(t doc.Type, pages []doc.Page, plan split.Plan, q Question) int {
	var starts []int
	opening := firstLine(pages[0])
	for n := 2; n <= len(pages); n++ {
		if (n <= maxFormPages || isProposed(plan, n)) && firstLine(pages[n-1]) == opening && detect.ReadPage(pages[n-1]).Position.Number <= 1 {
			starts = append(starts, n)
		}
	}
	if len(starts) == 0 {
		return 0
	}
	q.Type = t.Name
	runs := divide(pages, starts)
	first := singleValues(t, r.answerPages(runs[0], q))
	if len(first) < min(2, len(t.Fields)) {
		return 0
	}
	for _, run := range runs[1:] {
		shared, differing, hasOwnNumber := 0, 0, false
		for name, v := range singleValues(t, r.answerPages(run[:min(len(run), maxFormPages)], q)) {
			if other, ok := first[name]; ok {
				if shared++; other != v {
					differing, hasOwnNumber = differing+1, hasOwnNumber || identifierName.MatchString(name) && !strings.Contains(name, "page")
				}
			}
		}
		// The chapters of one document share a date or a total at most, or repeat most of their values.
		isAlike := shared >= min(2, len(t.Fields)) && 2*shared > len(first)
		if isAlike && (hasOwnNumber || isProposed(plan, run[0].Number) && 3*differing >= shared) {
			return run[0].Number
		}
	}
	return 0
}

// firstLine returns the letters in the first row of text on p.
func firstLine(p doc.Page) string {
	rows := layout.Arrange(doc.Reading{Pages: []doc.Page{p}}).Rows
	if len(rows) == 0 {
		return ""
	}
	return strings.Join(strings.FieldsFunc(value.Squash(rows[0].Text), unicode.IsDigit), "")
}

// singleValues returns the values of the fields of t that are neither lists nor guessed, by field name.
func singleValues(t doc.Type, res doc.Result) map[string]string {
	values := map[string]string{}
	for _, f := range res.Fields {
		if spec, ok := t.Field(f.Name); ok && !spec.Repeated && f.Value != "" && !accept.Has(f, accept.GuessedLabel) {
			values[f.Name] = f.Value
		}
	}
	return values
}
