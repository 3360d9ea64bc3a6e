package review

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/pageedit"
	"github.com/recto-edge/recto/node/review/decision"
)

// This file decides which requested type, reference and metadata a joined document gets.

// unknownType is the type of documents that were not recognised.
const unknownType = "generic"

// knownType returns the type that was requested for r or recognised with confidence, or "".
func knownType(r doc.Record) string {
	if r.Type != "" || r.Result == nil || r.Result.Type == unknownType || r.Result.IsTypeUncertain() {
		return r.Type
	}
	return r.Result.Type
}

// mergeDeliveries returns the attributes of a document of the edit of anchor that has pages of sources, and a hold for each
// disagreement among them. Sources of different types yield the unknown type, so that the access scope of neither type
// gains pages until a reviewer has chosen one.
func mergeDeliveries(anchor doc.Record, sources []doc.Record) (merged pageedit.Attributes, holds []doc.ReviewHold) {
	var types []string
	for _, r := range sources {
		kind := knownType(r)
		if kind != "" && !slices.Contains(types, kind) {
			types, holds = append(types, kind), append(holds, decision.OtherType(kind))
		}
		isRescan := kind == "" && r.Result != nil && r.Result.Pages == 1
		if r.Sender != anchor.Sender && !isRescan {
			holds = append(holds, decision.OtherSender)
		}
		merged.Type, merged.Reference = cmp.Or(merged.Type, r.Type), cmp.Or(merged.Reference, r.Reference)
		metadata, isComplete := mergeMetadata(merged.Metadata, r.Metadata)
		if merged.Metadata = metadata; !isComplete || r.Reference != "" && r.Reference != merged.Reference {
			holds = append(holds, decision.OtherReference)
		}
	}
	if len(types) > 1 {
		merged.Type = unknownType
	}
	return merged, holds
}

// mergeMetadata adds the entries of b to a, and reports whether all of them fit without changing an entry of a.
func mergeMetadata(a, b doc.Metadata) (merged doc.Metadata, isComplete bool) {
	if a == "" || b == "" {
		return a + b, true
	}
	entries, isComplete := a.Map(), true
	for key, value := range b.Map() {
		if own, ok := entries[key]; !ok {
			entries[key] = value
		} else if own != value {
			isComplete = false
		}
	}
	if merged = doc.NewMetadata(entries); merged.Validate() != nil {
		return a, false
	}
	return merged, isComplete
}
