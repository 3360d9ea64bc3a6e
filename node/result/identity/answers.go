package identity

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Answered returns the documents about which a reviewer of r gave one of the answers to the duplicate question.
func Answered(r doc.Record, answers ...doc.DuplicateDecision) []doc.ID {
	var ids []doc.ID
	for _, t := range r.Twins {
		if t.ID != "" && slices.Contains(answers, t.Answer) {
			ids = append(ids, t.ID)
		}
	}
	return ids
}
