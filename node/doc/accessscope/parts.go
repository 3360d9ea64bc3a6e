package accessscope

import (
	"regexp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
)

// Lookup returns the current record of a document. It reports false if the record is missing or unreadable.
type Lookup func(doc.ID) (doc.Record, bool)

// BatchChannel is the channel of documents that were split from a batch.
const BatchChannel = "batch"

// maxDepth bounds the nesting of containers. Anything deeper is outside every limited scope.
const maxDepth = 16

// CoversType reports whether the access scope includes the given type or access type, regardless of the sender.
func (s Scope) CoversType(docType string) bool { return s.Allows(docType, "") }

// AllowsRecord reports whether the access scope s allows access to the document r. If r is a container (an archive,
// e-mail or batch), s must also allow every document inside it. lookup fetches the records of those documents.
func (s Scope) AllowsRecord(r doc.Record, lookup Lookup) bool {
	return s.For(r, lookup).Allows(TypeOf(r), r.Sender) && (!lifecycle.IsContainer(r) || s.AllowsParts(r, lookup))
}

// AllowsParts reports whether the access scope s allows access to every document nested in r, such as the
// attachments of an e-mail. lookup fetches the records of the nested documents. A nested document that is erased
// or not yet classified has no type. Such a document is allowed only if s allows the sender of r.
func (s Scope) AllowsParts(r doc.Record, lookup Lookup) bool { return s.seesParts(r, lookup, maxDepth) }

// seesParts reports whether the access scope includes every document nested in r. It reports false if a part
// cannot be looked up or is nested more than depth levels deep.
func (s Scope) seesParts(r doc.Record, lookup Lookup, depth int) bool {
	if s.For(r, lookup).Allows("", r.Sender) {
		return true
	}
	for _, id := range r.Children {
		part, ok := lookup(id)
		if !ok || depth == 0 || !s.For(part, lookup).Allows(TypeOf(part), part.Sender) || !s.seesParts(part, lookup, depth-1) {
			return false
		}
	}
	return true
}

// DisplayName returns the file name of r as shown to a user with the access scope s. A document that was split from a
// scanned batch is named after the batch file. If the user may not see the batch, that part of the name is hidden,
// as in "batch, pages 3-4.pdf". lookup fetches the batch's record.
func (s Scope) DisplayName(r doc.Record, lookup Lookup) string {
	if r.Channel != BatchChannel || r.Parent == "" || r.Name == "" || s.For(r, lookup).Allows("", r.Sender) {
		return r.Name
	}
	if batch, ok := lookup(r.Parent); ok && s.AllowsRecord(batch, lookup) {
		return r.Name
	}
	return MaskedName(r.Name)
}

var pageSuffix = regexp.MustCompile(`, pages? \d+(-\d+)?\.pdf$`)

// MaskedName hides the original file name in the name of a document that was split from a scanned batch. For
// example, "salaries, pages 3-4.pdf" becomes "batch, pages 3-4.pdf".
func MaskedName(name string) string { return "batch" + pageSuffix.FindString(name) }
