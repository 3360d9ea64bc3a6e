// Package pageedit interprets an edit of pages, a [doc.Cut], for the service that accepts it and the worker that
// carries it out. The edited file is called the anchor, and the other documents that give pages are its sources. The
// package does no I/O.
package pageedit

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
)

// Limits of an edit that takes pages from several documents.
const (
	MaxSources = 100   // documents besides the anchor
	MaxPages   = 2_000 // of the anchor and its sources together
)

// ErrBusy reports that an edit must wait until a document that it changes has been processed.
var ErrBusy = &doc.Error{Code: doc.Conflict, Message: "one of the documents is still being processed: try again when it has finished"}

// Plan is what a worker needs to carry out the edit of an anchor. The zero value is the plan of an unedited file.
type Plan struct {
	// IsPending reports that the edit is new, so that a failure must roll it back.
	IsPending bool
	// KeepsParts reports that the anchor's result and children must stay as they are.
	KeepsParts bool
	// Files holds the anchor and its sources by ID.
	Files map[doc.ID]doc.Record
	// Assemblies has an element for each document of the edit. It is empty if the anchor is itself the only document.
	Assemblies []doc.Assembly
	// Joined has the attributes of each document with pages of other files, by its index in Assemblies.
	Joined map[int]Attributes
}

// Attributes are what a sender has stated about a document.
type Attributes struct {
	Type, Reference string
	Metadata        doc.Metadata
}

// Sources returns the sorted IDs of the documents besides anchor that give pages to cut, which may be nil.
func Sources(anchor doc.ID, cut *doc.Cut) []doc.ID {
	if cut == nil {
		return nil
	}
	var ids []doc.ID
	for _, d := range cut.Documents {
		ids = append(ids, d.From...)
	}
	slices.Sort(ids)
	return slices.DeleteFunc(slices.Compact(ids), func(id doc.ID) bool { return id == anchor || id == "" })
}

// isPlain reports whether refs are pages of file in ascending order.
func isPlain(file doc.ID, refs []doc.PageRef) bool {
	return !slices.ContainsFunc(refs, func(p doc.PageRef) bool { return p.Document != file }) &&
		slices.IsSortedFunc(refs, func(a, b doc.PageRef) int { return a.Page - b.Page })
}

// Rearranges reports whether cut, which may be nil, joins documents or changes the order of pages.
func Rearranges(anchor doc.ID, cut *doc.Cut) bool {
	return cut != nil && slices.ContainsFunc(cut.Documents, func(d doc.SplitDocument) bool { return !isPlain(anchor, d.Refs(anchor)) })
}

// IsMoreThanSplit reports whether the Cut of anchor joins, reorders or drops pages.
func IsMoreThanSplit(anchor doc.Record) bool {
	return anchor.Cut != nil && len(anchor.Cut.Omit) > 0 || Rearranges(anchor.ID, anchor.Cut)
}

// MakesParts reports whether the Cut of anchor yields new documents. Otherwise the anchor is a document itself.
func MakesParts(anchor doc.Record) bool {
	cut := anchor.Cut
	if cut == nil || len(cut.Documents) == 0 || anchor.Result == nil {
		return false
	}
	return len(cut.Documents) > 1 || len(cut.Documents[0].Pages) != anchor.Result.Pages || Rearranges(anchor.ID, cut)
}

// IsCutByPerson reports whether a person has cut r from the pages of one file, and so has decided about its boundaries.
func IsCutByPerson(r doc.Record) bool {
	a := r.Assembly
	return a != nil && a.By != "" && !slices.ContainsFunc(a.Sources, func(p doc.PageRef) bool { return p.Document != a.Sources[0].Document })
}

// Equal reports whether a and b, which may be nil, yield the same documents and drop the same pages.
func Equal(a, b *doc.Cut) bool {
	if a == nil || b == nil {
		return a == b
	}
	return slices.Equal(a.Omit, b.Omit) &&
		slices.EqualFunc(a.Documents, b.Documents, func(x, y doc.SplitDocument) bool { return x.Type == y.Type && SamePages(x, y) })
}

// SamePages reports whether two documents of one anchor have the same pages in the same order.
func SamePages(a, b doc.SplitDocument) bool {
	return slices.Equal(a.Pages, b.Pages) && slices.Equal(a.From, b.From)
}

// Parts returns the pages of each of the children of file, or nil unless file was split.
func Parts(file doc.Record) []doc.SplitDocument {
	if file.Result == nil || file.Result.Split == nil || !lifecycle.HasParts(file) || len(file.Result.Split.Documents) != len(file.Children) {
		return nil
	}
	return file.Result.Split.Documents
}

// AllPages returns the pages of file in order.
func AllPages(file doc.Record) []doc.PageRef {
	if file.Result == nil {
		return nil
	}
	refs := make([]doc.PageRef, file.Result.Pages)
	for i := range refs {
		refs[i] = doc.PageRef{Document: file.ID, Page: i + 1}
	}
	return refs
}

// HasContent reports whether anything is lost if a page with the given role is dropped.
func HasContent(role doc.PageRole) bool { return role != doc.PageBlank && role != doc.PageSeparator }

// DroppedPages returns the pages with content that were dropped from the document with the assembly a, which may be nil.
func DroppedPages(a *doc.Assembly) []doc.PageRef {
	if a == nil {
		return nil
	}
	var refs []doc.PageRef
	for _, p := range a.Omitted {
		if HasContent(p.Role) {
			refs = append(refs, p.PageRef)
		}
	}
	return refs
}

// AwaitsParts reports whether the Cut of anchor yields documents that have yet to be made.
func AwaitsParts(anchor doc.Record) bool {
	return MakesParts(anchor) && !slices.EqualFunc(Parts(anchor), anchor.Cut.Documents, SamePages)
}

// CheckNotReplaced returns Conflict if r is replaced. Any change except an erasure would bring it back beside the
// document that has its pages.
func CheckNotReplaced(r doc.Record) error {
	if lifecycle.IsReplaced(r) {
		return doc.Errorf(doc.Conflict, "document %s was replaced when its pages were edited: use the new document, or undo the edit", r.ID)
	}
	return nil
}

// NeedsMark reports whether the PDF of refs, a document of the edit of anchor, needs a [Mark]. A plain split has none,
// because the IDs of stored parts depend on their bytes.
func NeedsMark(anchor doc.Record, refs []doc.PageRef) bool {
	return !isPlain(anchor.ID, refs) || anchor.Assembly != nil && !isPlain(anchor.Parent, anchor.Assembly.Sources)
}

// Mark returns pdf with a comment that identifies the anchor and the pages. A document's ID derives from its bytes, so
// without the comment, a new document could have the ID of one of its own sources.
func Mark(pdf []byte, anchor doc.ID, refs []doc.PageRef) []byte {
	const end = "%%EOF"
	digest := sha256.New()
	digest.Write([]byte(anchor))
	for _, p := range refs {
		digest.Write(fmt.Appendf(nil, " %s/%d", p.Document, p.Page))
	}
	at := len(pdf)
	if i := bytes.LastIndex(pdf, []byte(end)); i >= 0 {
		at = i + len(end) // the mark of a damaged source must stay last
	}
	return slices.Insert(pdf, at, fmt.Appendf(nil, "\n%%Recto-pages-%x", digest.Sum(nil)[:16])...)
}
