package jsonschema

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

// withPaymentDoubt returns doubts with one about an unverified amount due that the page suggests has been paid. Under an
// imported schema, a hold has already raised that doubt.
func withPaymentDoubt(doubts []doc.ExtractionProblem, t doc.Type, fields []doc.Field) []doc.ExtractionProblem {
	const code = string(doc.HoldNotPayable)
	i := slices.IndexFunc(fields, func(f doc.Field) bool {
		return !f.Accepted && f.Source != doc.FromPerson && accept.Has(f, accept.PaymentHinted)
	})
	if i < 0 || slices.ContainsFunc(doubts, func(d doc.ExtractionProblem) bool { return d.Code == code }) {
		return doubts
	}
	spec, _ := t.Field(fields[i].Name)
	return append(doubts, doc.ExtractionProblem{Code: code, Pointer: spec.Pointer, Message: accept.PaymentHinted.Text})
}
