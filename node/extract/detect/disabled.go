package detect

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/detect/classify"
)

// ReplaceDisabled returns the type and the decision for a document to which Type has given the switched-off type t.
//
// Such types stay candidates, because their documents would otherwise pass as the most similar remaining type. The
// document becomes generic, and waits. It gets a user's type only if that is certain without t, and never if it is an
// invoice or an identity document, or if t was requested.
func ReplaceDisabled(r Request, t doc.Type, d Decision, pages []doc.Page) (doc.Type, Decision) {
	if r.Type == "" && t.Name != types.Identity && (t.Name != invoice || !d.IsSure()) {
		second := Decide(Gather(pages, doc.EnabledTypes(r.Candidates), r.Memory))
		if own, ok := lookup.Type(r.Candidates, second.Type); ok && second.IsSure() && types.IsCustom(own) && !own.Disabled {
			return own, second
		}
	}
	generic, ok := lookup.Type(r.Candidates, classify.Generic)
	if !ok {
		generic, _ = lookup.Type(types.Shipped(), classify.Generic)
	}
	d.Type, d.Confidence, d.DisabledType = generic.Name, guessConfidence, t.Name
	return generic, d
}
