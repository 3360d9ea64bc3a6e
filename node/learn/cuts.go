package learn

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/doc/pageedit"
	"github.com/recto-edge/recto/node/extract/detect/classify"
)

// A document whose pages a reviewer has chosen teaches the splitter its first and later pages, even if it then finishes
// without a review. Undoing the edit, and rejecting or erasing the document, ends that.

// cutType is the type that remembers the documents that teach nothing but their pages. Nobody has confirmed their own types.
const cutType = classify.Generic

// teachesByCut reports whether a reviewer has cut r from a file or joined it, or has answered that r is one document.
func teachesByCut(r doc.Record) bool {
	isChosen := r.Cut != nil && !pageedit.MakesParts(r) || r.Cut == nil && r.Assembly != nil && r.Assembly.By != ""
	return isChosen && r.State != doc.StateFailed && !lifecycle.IsReplaced(r) && r.Result != nil && r.Result.Split == nil
}
