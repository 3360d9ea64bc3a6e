package reviewui

import (
	"net/url"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/ui"
)

// asksForMethod reports whether the reviewer of rec, of type docType, has to choose how the invoice is settled.
func asksForMethod(rec doc.Record, docType doc.Type) bool {
	return payment.IsCodeField(docType, payment.FieldMethod) && awaitsReview(rec) &&
		(isHeld(rec, payment.FieldMethod) || slices.ContainsFunc(rec.OpenHolds(), payment.IsSettlementQuestion))
}

// addSettlementQuestion adds the choice of the payment method to the values to check, if rec waits for it. The choice
// has no preset, even if the result has a value.
func addSettlementQuestion(view *ui.Review, rec doc.Record, docType doc.Type) {
	if !asksForMethod(rec, docType) {
		return
	}
	spec, _ := payment.Field(docType, payment.FieldMethod)
	question := ui.Value{Key: spec.Name, Name: spec.Name, Title: fieldTitle(spec), Kind: kindOf(spec), Missing: true, MustChoose: true}
	if i := slices.IndexFunc(view.Check, func(v ui.Value) bool { return v.Name == spec.Name }); i >= 0 {
		question.Key = view.Check[i].Key
		view.Check[i] = question
	} else if !view.Unknown {
		view.Check = append(view.Check, question)
	}
}

// addChosenMethod copies the payment method from a review form that asked for it to c. Errors: Invalid (none was chosen).
func addChosenMethod(c *doc.Correction, rec doc.Record, docType doc.Type, form url.Values) error {
	const key = "v." + payment.FieldMethod
	if !asksForMethod(rec, docType) || !form.Has(key) {
		return nil
	}
	if form.Get(key) == "" {
		return doc.Errorf(doc.Invalid, "the invoice was not approved: go back and choose how it is settled")
	}
	c.Fields[payment.FieldMethod] = new(form.Get(key))
	return nil
}
