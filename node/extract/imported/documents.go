package imported

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/detect"
	"github.com/recto-edge/recto/node/extract/detect/split"
	"github.com/recto-edge/recto/node/extract/find/mapping"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/extract/structure/notice"
)

// This file finds a second document that would fill the same JSON Schema as the first. A boundary between pages is not
// enough, because a long document has chapters and attachments: both sides must have values of their own for the schema.

// EndOfFirst returns the page on which a second document begins in a file that was kept whole, or 0. The warnings are
// about boundaries that may lie before that page.
func (d Document) EndOfFirst() (second int, warnings []doc.Warning) {
	if len(d.Account.Pages()) < 2 || len(d.Facts.Invoice) > 0 || jsonschema.ListsDocuments(d.Type) {
		return 0, nil
	}
	plan := d.findBoundaries()
	second = d.findSecondDocument(plan)
	plan.Proposed = slices.DeleteFunc(plan.Proposed, func(b doc.Boundary) bool {
		return second > 0 && b.Page >= second || b.Confidence < split.SplitAt && !mapping.IsForInvoices(d.Type)
	})
	return second, plan.Warnings()
}

// findBoundaries returns the boundaries in a file that its sender has called one document. Pages that are not scanned
// therefore count as the work of one program.
func (d Document) findBoundaries() split.Plan {
	site, pages := d.Splitting, d.Account.Pages()
	site.IsOneProgram = func(before, page int) bool {
		return pages[before-1].Source == doc.FromText && pages[page-1].Source == doc.FromText
	}
	return split.Find(d.Account, site).ProposeAll()
}

// holdSecondDocument returns a hold if a second document of the type begins on a page that reviewers do not usually keep
// with the first. It also returns plan, which then proposes that boundary.
func (d Document) holdSecondDocument(plan split.Plan) (split.Plan, []doc.ReviewHold) {
	found := plan
	if d.KeptWhole && len(plan.Documents)+len(d.Facts.Invoice) == 0 && len(d.Account.Pages()) > 1 {
		found = d.findBoundaries()
	}
	page := d.findSecondDocument(found)
	if page == 0 {
		return plan, nil
	}
	if !plan.Proposes(page) {
		if !found.Proposes(page) && split.IsKnownLaterPage(d.Account, d.Splitting, page) {
			return plan, nil
		}
		plan.Proposed = append(slices.Clone(plan.Proposed), doc.Boundary{Page: page, Confidence: split.MaxProposed})
		slices.SortFunc(plan.Proposed, func(a, b doc.Boundary) int { return a.Page - b.Page })
	}
	return plan, []doc.ReviewHold{jsonschema.SecondDocumentHold(page)}
}

// findSecondDocument returns the page on which a second document of the imported type begins, or 0. The zero plan
// stands for a file that is known to be one document.
func (d Document) findSecondDocument(plan split.Plan) int {
	t, pages := d.Type, d.Account.Pages()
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
		return d.findSecondBill(divide(pages, certain), true)
	}
	if page := d.findSecondBill(divide(pages, certain), false); page > 0 {
		return page
	}
	return d.findSecondForm(plan)
}

// divide returns the runs of pages that begin with the first page and with each of the ascending page numbers in starts.
func divide(pages []doc.Page, starts []int) (runs [][]doc.Page) {
	from := 0
	for _, start := range starts {
		runs, from = append(runs, pages[from:start-1]), start-1
	}
	return append(runs, pages[from:])
}

// asDocument returns the stages for some pages of a file, as a document of their own.
func (d Document) asDocument(pages []doc.Page) Stages {
	pages = slices.Clone(pages)
	for i := range pages {
		pages[i].Number, pages[i].Analysis = i+1, nil
	}
	return d.StagesOf(pages)
}

// readBill returns the facts of pages if they are an invoice, a receipt or a pro forma invoice.
func (d Document) readBill(pages []doc.Page) (facts doc.Facts, isBill bool) {
	stages, all := d.asDocument(pages), types.Shipped()
	t := stages.Detect(all)
	if isBill = t.Name == types.Invoice || t.Name == types.Receipt; !isBill && !notice.IsFiledOnly(t) {
		return facts, false
	}
	res := stages.Extract("", all)
	return res.Facts(), isBill || lookup.FieldOrZero(res.Fields, check.NoticeKindField).Value == notice.Proforma
}

// findSecondBill returns the first page of the second run that is an invoice, a receipt or a pro forma invoice with a
// number or a total of its own, or 0. Unless skipsCover is set, the first run must be such a bill.
func (d Document) findSecondBill(runs [][]doc.Page, skipsCover bool) int {
	if len(runs) < 2 {
		return 0
	}
	var first *doc.Facts
	for _, run := range runs {
		switch facts, isBill := d.readBill(run); {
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

// findSecondForm returns the first page that begins like the head, and from which the pages have other values for the same
// fields. Where plan proposes no boundary, one of those values must be an identifier. It returns 0 if there is no
// such page.
func (d Document) findSecondForm(plan split.Plan) int {
	t, pages := d.Type, d.Account.Pages()
	var starts []int
	head := d.Account.Head()
	opening := firstLine(pages[head])
	for n := head + 2; n <= len(pages); n++ {
		if (n <= maxFormPages || plan.Proposes(n)) && firstLine(pages[n-1]) == opening && detect.ReadPage(pages[n-1]).Position.Number <= 1 {
			starts = append(starts, n)
		}
	}
	if len(starts) == 0 {
		return 0
	}
	runs := divide(pages, starts)
	first := singleValues(t, d.asDocument(runs[0]).Extract(t.Name, d.Types))
	if len(first) < min(2, len(t.Fields)) {
		return 0
	}
	for _, run := range runs[1:] {
		shared, differing, hasOwnNumber, hasSameNumber := 0, 0, false, false
		for name, v := range singleValues(t, d.asDocument(run[:min(len(run), maxFormPages)]).Extract(t.Name, d.Types)) {
			if other, ok := first[name]; ok {
				isNumber := identifierName.MatchString(name) && !strings.Contains(name, "page")
				if shared++; other != v {
					differing, hasOwnNumber = differing+1, hasOwnNumber || isNumber
				} else {
					hasSameNumber = hasSameNumber || isNumber
				}
			}
		}
		// The chapters of one document share a date or a total at most, or repeat most of their values.
		isAlike := shared >= min(2, len(t.Fields)) && 2*shared > len(first)
		if isAlike && (hasOwnNumber || plan.Proposes(run[0].Number) && !hasSameNumber && 3*differing >= shared) {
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
