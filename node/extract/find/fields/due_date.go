package fields

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// termsConfidence is the confidence in a due date that is calculated from the payment terms.
const termsConfidence = 0.8

// withDueDateFromTerms returns fs with a due date calculated from the payment terms and the date on which they start,
// if the document prints none. Such a date is not added where it would need a review, nor to a credit note.
func (r *reader) withDueDateFromTerms(t doc.Type, fs []doc.Field) []doc.Field {
	issueField, dueField := r.page.FieldWithRole(doc.RoleIssueDate), r.page.FieldWithRole(doc.RoleDueDate)
	if issueField < 0 || dueField < 0 {
		return fs
	}
	spec := t.Fields[dueField]
	if validate.HasField(fs, spec.Name) || t.RequiresVerified(spec.Name) || (&doc.Result{Type: t.Name, Fields: fs}).Facts().Credit {
		return fs
	}
	term, ok := r.page.PaymentTerm()
	starts := map[payment.TermStart]string{
		payment.FromInvoice: valueOfField(fs, t.Fields[issueField].Name), payment.FromDelivery: valueOfField(fs, "delivery_date"),
	}
	due := term.DueDate(starts[term.Start])
	if !ok || due == "" {
		return fs
	}
	box := term.Row.BoxOf(term.At)
	f := doc.Field{
		Name: spec.Name, Type: spec.Type, Value: due, Raw: term.Row.TextOf(term.At), Confidence: termsConfidence, Method: page.Derived,
		Page: r.page.PageNumber(term.Row.Page), Box: &box, Source: layout.SourceAt(r.page.Layout.Pages[term.Row.Page], box),
	}
	return setField(t, fs, withEvidence(f, accept.Inferred))
}

// valueOfField returns the value of the named field in fs, or "".
func valueOfField(fs []doc.Field, name string) string {
	if f := (&doc.Result{Fields: fs}).Field(name); f != nil {
		return f.Value
	}
	return ""
}
