// Package split finds the documents in a batch: the pages of a file that came out
// of a feeder, where separator sheets or the pages themselves say where one
// document ends and the next begins.
//
// It guarantees that every page is in exactly one document unless it is a
// separator sheet, that blank pages stay with the document before or around them,
// and that a file without a sign of a boundary stays whole. Sheets are certain;
// what is only likely is proposed and not done. It knows nothing of files.
package split

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/internal/extract/read/patchcode"
	"github.com/recto-edge/recto/node/doc"
)

// Document is a part of a batch.
type Document struct {
	Pages      []int   // numbers, 1 for the first, ascending
	Type       string  // document type that the sheet before it asks for; "" for none
	Confidence float64 // that it begins there; 1 at the start and behind a sheet
}

// Plan says what a batch consists of. One document and no sheets: it is no batch.
type Plan struct {
	Documents []Document
	Sheets    []int          // numbers of the separator sheets, which are in no document
	Proposed  []doc.Boundary // boundaries that are likely, and not split at
	// Invoices holds the numbers of the pages after a boundary, proposed or not, that are an invoice or a credit note of their own.
	Invoices []int
	// Inserts holds the numbers of pages that belong to the document around them, but show another bill, such as a specimen.
	Inserts []int
}

// Whole says whether the file is to stay as it is: one document without a sheet,
// or nothing but sheets.
func (p Plan) Whole() bool {
	return len(p.Documents) == 0 || len(p.Documents) == 1 && len(p.Sheets) == 0
}

// Find says which documents the pages of a file are: at its separator sheets or,
// when it has none, at boundaries that the pages show by themselves.
func Find(pages []doc.Page) Plan {
	plan := atSheets(pages)
	if len(plan.Sheets) > 0 || len(plan.Documents) != 1 || len(pages) == 1 {
		return plan
	}
	return atBoundaries(pages)
}

// By gives the documents that a person cut a file of so many pages into. Pages in none of them are
// sheets; a document with all pages is the file itself.
func By(cut []doc.SplitDocument, pages int) Plan {
	var plan Plan
	in := make([]bool, pages+1)
	for _, d := range cut {
		var own []int
		for _, n := range d.Pages {
			if n >= 1 && n <= pages && !in[n] {
				own, in[n] = append(own, n), true
			}
		}
		if len(own) > 0 {
			plan.Documents = append(plan.Documents, Document{Pages: own, Type: d.Type, Confidence: 1})
		}
	}
	for n := 1; n <= pages; n++ {
		if !in[n] {
			plan.Sheets = append(plan.Sheets, n)
		}
	}
	return plan
}

// atSheets parts a file at its separator sheets.
func atSheets(pages []doc.Page) Plan {
	var plan Plan
	cur := Document{Confidence: 1}
	flush := func() {
		if len(cur.Pages) == 0 {
			return
		}
		if last := len(plan.Documents) - 1; last >= 0 && blank(pages, cur.Pages) {
			plan.Documents[last].Pages = append(plan.Documents[last].Pages, cur.Pages...)
		} else {
			plan.Documents = append(plan.Documents, cur)
		}
		cur = Document{Confidence: 1}
	}
	for i, p := range pages {
		typ, ok := patchcode.Separator(p)
		if ok {
			flush()
			cur.Type = cmp.Or(typ, cur.Type)
		}
		if ok && len(p.Words) <= patchcode.SheetWords {
			plan.Sheets = append(plan.Sheets, i+1)
		} else {
			cur.Pages = append(cur.Pages, i+1)
		}
	}
	flush()
	if d := plan.Documents; len(d) > 1 && blank(pages, d[0].Pages) {
		d[1].Pages = append(d[0].Pages, d[1].Pages...)
		plan.Documents = d[1:]
	}
	return plan
}

// blank says whether there is nothing on any of the numbered pages.
func blank(pages []doc.Page, numbers []int) bool {
	return !slices.ContainsFunc(numbers, func(n int) bool { return !pages[n-1].Blank })
}
