package fill

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/accept"
	"github.com/recto-edge/recto/node/extract/rules/check"
	"github.com/recto-edge/recto/node/extract/rules/fields"
)

// This file handles the fields for which a second reader finds no value.

// compareAllAbsent applies compareAbsent to the fields. Amounts that contradicted an omitted one are checked again.
func (m comparison) compareAllAbsent(absent []doc.FieldSpec) {
	count := len(m.out.Fields)
	for _, s := range absent {
		m.compareAbsent(s)
	}
	if len(m.out.Fields) < count {
		check.ResetSumChecks(m.out.Fields)
		m.out.Fields = check.Fields(m.document.Type, m.out.Fields)
	}
}

// compareAbsent handles the field s, which according to the model the document does not print. An extracted value is
// left out if the page speaks against it, and accepted if it follows from other values. Otherwise it becomes
// unverified, and the reviewer is offered to clear it.
func (m comparison) compareAbsent(s doc.FieldSpec) {
	f := m.out.Field(s.Name)
	switch {
	case f == nil:
		m.agreed[s.Name] = true
	case !m.isIndependent() || !m.isVisible(*f): // the model may not have seen the value
	case m.isUnfounded(s, *f):
		m.omit(*f)
	case m.isImplied(s, *f):
		m.agreed[s.Name] = true
		accept.RecordFigure(f, accept.ImpliedByAgreed, agreedConfidence)
	case f.Accepted && s.Type == doc.Money && accept.Has(*f, accept.Inferred) && m.agreed[m.modelTotal().Name]:
		m.agreed[s.Name] = true // neither reader finds it printed, and the page confirms the inference, as a "paid" stamp does
	case f.Accepted && (hasExactSource(*f) || f.Method == fields.BySupplier || s.Type == doc.Currency || s.Type == doc.Country):
		m.agreed[s.Name] = true // the value need not be printed
	default:
		m.disputeAbsent(f)
	}
}

// isUnfounded reports whether f is an optional amount that does not add up, or that was only inferred although the
// page suggests a payment.
func (m comparison) isUnfounded(s doc.FieldSpec, f doc.Field) bool {
	if s.Type != doc.Money || m.document.Type.RequiresPresent(s) || hasExactSource(f) {
		return false
	}
	if slices.ContainsFunc(f.FailedChecks, func(name string) bool { return !accept.IsArithmetic(name) }) {
		return false // leaving f out would hide the finding
	}
	return len(f.FailedChecks) > 0 || !f.Accepted && accept.Has(f, accept.Inferred) && accept.Has(f, accept.PaymentHinted)
}

// omit removes the amount f from the result. A warning states its value and holds the document.
func (m comparison) omit(f doc.Field) {
	m.out.Fields = slices.DeleteFunc(m.out.Fields, func(other doc.Field) bool { return other.Name == f.Name })
	m.out.AddWarnings(doc.NewWarning(doc.WarnLLMValueOmitted, m.provider.Model, f.Name, f.Value))
}

// disputeAbsent makes f unverified, and offers the empty value as its first alternative.
func (m comparison) disputeAbsent(f *doc.Field) {
	accept.Record(f, accept.ModelFindsNone)
	suggest(f, doc.Alternative{Confidence: modelOnlyConfidence, Source: providerSource(m.provider)})
	m.out.Asked = append(m.out.Asked, doc.LLMValue{Field: f.Name, Model: m.model, Score: scoreOther})
}

// isImplied reports whether the amount f of field s follows from amounts on which both readers agree.
func (m comparison) isImplied(s doc.FieldSpec, f doc.Field) bool {
	t := m.document.Type
	if s.Type != doc.Money || !m.agreed[m.modelTotal().Name] || t.RequiresPresent(s) {
		return false
	}
	return m.followsFromTotal(s, f.Value) || slices.ContainsFunc(t.Checks, func(equation string) bool {
		sum, ok := check.EvaluateSum(t, equation, m.out.Fields)
		others := slices.DeleteFunc(slices.Clone(sum.Fields), func(i int) bool { return m.out.Fields[i].Name == s.Name })
		return ok && sum.Holds() && len(others) < len(sum.Fields) &&
			!slices.ContainsFunc(others, func(i int) bool { return !m.agreed[m.out.Fields[i].Name] })
	})
}
