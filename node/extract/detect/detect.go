// Package detect is the third stage of extraction. It decides the type of a document.
//
// Gather records evidence: titles, labels, page numbers, confirmed layouts, the fields that were found and the opinion
// of the statistical model. Decide applies one ordered policy to that record, and reads nothing else. What a document
// calls itself outweighs the shape of its page. Package split compares the same evidence page by page; see Page.
package detect

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/read"
)

// Request states the types among which to choose.
type Request struct {
	// Type is the name of the type that the sender asked for, or "".
	Type       string
	Candidates []doc.Type
	// Memory returns the confirmed layouts of a type, or nil.
	Memory func(typeName string) *lesson.Memory
}

// sureZone is the confidence that a document with a machine-readable zone is an identity document.
const sureZone = 0.99

// Type returns the type as which a document is read, and the decision that led to it.
func Type(r Request, facts read.Facts, pages []doc.Page) (doc.Type, Decision, error) {
	var evidence []doc.TypeEvidence
	switch {
	case r.Type != "":
		evidence = []doc.TypeEvidence{{Reason: Requested, Type: r.Type, Confidence: 1}}
	case len(facts.Invoice) > 0:
		evidence = []doc.TypeEvidence{{Reason: EInvoice, Type: types.Invoice, Confidence: 1}}
	case len(facts.MRZ) > 0 && !value.HasDigit(lookup.FieldOrZero(facts.MRZ, "country").Value):
		evidence = []doc.TypeEvidence{{Reason: MachineZone, Type: types.Identity, Confidence: sureZone}}
	default:
		evidence = Gather(pages, r.Candidates, r.Memory)
		if len(facts.MRZ) > 0 { // part numbers may pass the check digits by chance
			evidence = append(evidence, doc.TypeEvidence{Reason: DoubtfulZone, Type: types.Identity, Confidence: sureZone})
		}
	}
	decision := Decide(evidence)
	t, ok := lookup.Type(r.Candidates, decision.Type)
	if !ok {
		return doc.Type{}, decision, doc.Errorf(doc.Internal, "there is no document type %s", decision.Type)
	}
	return t, decision, nil
}
