// Package split finds the documents in a batch: the pages of a file that came out
// of a feeder, where separator sheets or the pages themselves say where one
// document ends and the next begins.
//
// Every page is in exactly one document unless it is a separator sheet, and blank pages stay with the document before or
// around them. Any other page stays with the page before it only if the evidence favours that: signs.go collects the
// evidence, and policy.go decides whether to keep the page, to split, or to propose a boundary. Package pageroles
// decides what each page is.
package split

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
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
	// Invoices holds the numbers of the pages after a boundary, proposed or not, that are an invoice, a credit note or a
	// receipt of their own.
	Invoices []int
	// Inserts holds the numbers of pages that belong to the document around them, but show another bill, such as a specimen.
	Inserts []int
}

// Whole says whether the file is to stay as it is: one document without a sheet,
// or nothing but sheets.
func (p Plan) Whole() bool {
	return len(p.Documents) == 0 || len(p.Documents) == 1 && len(p.Sheets) == 0
}

// Find returns the documents of a file. It divides the file at its separators, and seeks further boundaries between them.
// It returns the zero plan for a file that is known to be one document.
func Find(account pageroles.Account, site Site) Plan {
	var plan Plan
	runs := plan.joinContinuations(findRuns(account, site))
	inRun := map[int]bool{}
	for _, r := range runs {
		if isStatement := plan.addDocuments(r); isStatement && len(r.Pages) == len(account.Pages()) {
			return Plan{}
		}
		for _, n := range r.Pages {
			inRun[n] = true
		}
	}
	for n := 1; n <= len(account.Pages()); n++ {
		if !inRun[n] {
			plan.Sheets = append(plan.Sheets, n)
		}
	}
	plan.sortProposals()
	return plan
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
