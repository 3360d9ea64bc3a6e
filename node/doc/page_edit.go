package doc

import "slices"

// PageRef identifies a page of a document.
type PageRef struct {
	Document ID  `json:"document"`
	Page     int `json:"page"` // from 1
}

// Refs returns the pages of d. file is the document whose [Cut] or [Split] lists d.
func (d SplitDocument) Refs(file ID) []PageRef {
	refs := make([]PageRef, len(d.Pages))
	for i, page := range d.Pages {
		refs[i] = PageRef{Document: file, Page: page}
		if i < len(d.From) && d.From[i] != "" {
			refs[i].Document = d.From[i]
		}
	}
	return refs
}

// DocumentOfPages returns the document that consists of refs, for an edit of file. It is the inverse of [SplitDocument.Refs].
func DocumentOfPages(file ID, refs []PageRef) SplitDocument {
	d := SplitDocument{Confidence: 1}
	for _, ref := range refs {
		d.Pages, d.From = append(d.Pages, ref.Page), append(d.From, ref.Document)
	}
	if !slices.ContainsFunc(d.From, func(id ID) bool { return id != file }) {
		d.From = nil
	}
	return d
}

// Assembly records how a document was made from the pages of other documents.
type Assembly struct {
	// Sources has the origin of each of the document's pages, in order.
	Sources []PageRef `json:"sources"`
	// Omitted lists the pages that were dropped, and that are in no other document of the same edit.
	Omitted []OmittedPage `json:"omitted,omitempty"`
	// By is who edited the pages. It is empty if Recto split the file by itself.
	By string `json:"by,omitempty"`
	// Inherited lists the findings about the sources that an edit of pages must not clear.
	Inherited []ReviewHold `json:"inherited,omitempty"`
}

// OmittedPage is a page that was dropped from a document.
type OmittedPage struct {
	PageRef
	Role PageRole `json:"role"`
}

// JoinOrder is the order in which the pages of several files become one document.
type JoinOrder string

// The orders of a join. Interleaving takes two files: the fronts, and then the backs.
const (
	JoinAppend             JoinOrder = "append"              // file after file
	JoinInterleave         JoinOrder = "interleave"          // the first back belongs to the first front
	JoinInterleaveReversed JoinOrder = "interleave_reversed" // the stack was turned over, so the last back comes first
)

// JoinOrders lists the orders of a join.
var JoinOrders = []JoinOrder{JoinAppend, JoinInterleave, JoinInterleaveReversed}

// JoinPages returns the pages of files in the given order. Errors: Invalid, also if there are not as many backs as
// fronts, because the pairs would then be a guess.
func JoinPages[P any](order JoinOrder, files [][]P) ([]P, error) {
	switch {
	case !slices.Contains(JoinOrders, order):
		return nil, Errorf(Invalid, "unknown order %q: use one of %v", order, JoinOrders)
	case order == JoinAppend:
		return slices.Concat(files...), nil
	case len(files) != 2:
		return nil, Errorf(Invalid, "cannot interleave %d files: send the fronts and the backs as two files", len(files))
	case len(files[0]) != len(files[1]):
		return nil, Errorf(Invalid, "cannot interleave %d fronts and %d backs: scan the missing pages, or append the files and arrange their pages",
			len(files[0]), len(files[1]))
	}
	backs := slices.Clone(files[1])
	if order == JoinInterleaveReversed {
		slices.Reverse(backs)
	}
	var pages []P
	for i, front := range files[0] {
		pages = append(pages, front, backs[i])
	}
	return pages, nil
}
