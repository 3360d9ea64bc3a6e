package jsonschema

import (
	"fmt"
	"regexp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// This file keeps the values of two documents in one file apart.

// documentList matches the end of the name of a list whose items are whole documents.
var documentList = regexp.MustCompile(
	`(documents|pages|forms|invoices|bills|receipts|orders|statements|dokumente|rechnungen|belege|factures|facturas|fatture|facturen)(_list)?$`)

// ListsDocuments reports whether the imported type t has room for several documents: it has only lists, or a list whose
// name shows that its items are documents.
func ListsDocuments(t doc.Type) bool {
	isList := func(s doc.FieldSpec) bool { return s.Type == doc.Table || s.Repeated || s.Structured }
	return !slices.ContainsFunc(t.Fields, func(s doc.FieldSpec) bool { return !isList(s) }) ||
		slices.ContainsFunc(t.Fields, func(s doc.FieldSpec) bool { return isList(s) && documentList.MatchString(s.Name) })
}

// SecondDocumentHold returns the hold of a file in which a second document of the same imported type begins on the given
// page. While the hold is open, the data has no values from that page on.
func SecondDocumentHold(page int) doc.ReviewHold {
	return doc.ReviewHold{Code: doc.HoldPossibleSplit, Page: page}
}

// startsDocument reports whether a second document begins on the page of h. The proposals of the splitter alone do not
// show that.
func startsDocument(h doc.ReviewHold) bool {
	return h.Code == doc.HoldPossibleSplit && h.Page > 1 && (h.Warning == "" || h.Warning == doc.WarnLLMSplit)
}

// secondDocumentPage returns the page on which a second document begins according to holds, or 0.
func secondDocumentPage(holds []doc.ReviewHold) (page int) {
	for _, h := range holds {
		if startsDocument(h) && (page == 0 || h.Page < page) {
			page = h.Page
		}
	}
	return page
}

func mixedProblem(page int) doc.ExtractionProblem {
	return doc.ExtractionProblem{Code: doc.ProblemMixed, Message: fmt.Sprintf(
		"a second document begins on page %d, so only the values before that page are returned: split the file, or ask for a list of documents", page)}
}

// withoutPagesFrom returns r without the values and table rows that were read on the given page or later.
func withoutPagesFrom(r doc.Result, page int) doc.Result {
	isLater := func(f doc.Field) bool { return f.Page >= page && f.Source != doc.FromPerson }
	isLaterRow := func(cells []doc.Field) bool { return slices.ContainsFunc(cells, isLater) }
	r.Fields = slices.DeleteFunc(slices.Clone(r.Fields), func(f doc.Field) bool {
		return f.Type != doc.Table && (isLater(f) || isLaterRow(f.Parts))
	})
	for i, f := range r.Fields {
		r.Fields[i].Rows = slices.DeleteFunc(slices.Clone(f.Rows), isLaterRow)
	}
	return r
}
