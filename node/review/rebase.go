package review

import (
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/result/booking"
	"github.com/recto-edge/recto/node/result/derive"
)

// A language model may answer while a reviewer has the document open. This file applies the reviewer's correction on top
// of such late revisions:
//
//   - A value that the reviewer entered, checked or approved stays, and the model's value becomes an alternative.
//   - The model's other values stay too, but the approval does not cover them.
//   - The approval is withheld if the model has raised a hold or a finding, or has changed the type, the approved rows
//     or the payment. The correction is stored, and doc.HoldLateAnswer keeps the document in review.

// edit is a correction with the revisions that it concerns.
type edit struct {
	doc.Correction
	seen doc.Record // the revision that the reviewer saw
	base doc.Record // the revision that is corrected; it differs from seen only after a late answer

	isBulk bool // the approver has not opened the document
}

// isLate reports whether a language model has changed the document since the reviewer saw it.
func (e edit) isLate() bool { return e.seen.Revision != e.base.Revision }

// targetType returns the name of the type to which e applies, or "" for the type of e.base. After a late change of type,
// it is the former type if the correction has a field that the new type, current, lacks.
func (e edit) targetType(current doc.Type) string {
	if e.Type != "" || e.seen.Result.Type == current.Name {
		return e.Type
	}
	for _, name := range e.enteredFields() {
		if _, err := specOf(*e.base.Result, current, name); err != nil {
			return e.seen.Result.Type
		}
	}
	return ""
}

// enteredFields returns the names of the fields to which e gives a value.
func (e edit) enteredFields() (names []string) {
	for name := range e.Fields {
		names = append(names, name)
	}
	for name := range e.Values {
		names = append(names, name)
	}
	for name := range e.Rows {
		names = append(names, name)
	}
	return names
}

// withoutLateAnswers returns the correction of e without the answers to questions that the reviewer has not seen.
func (e edit) withoutLateAnswers() doc.Correction {
	c, findings := e.Correction, e.lateFindings()
	c.Acknowledge = slices.DeleteFunc(slices.Clone(c.Acknowledge), func(code doc.ReasonCode) bool { return slices.Contains(findings, code) })
	c.Whole = c.Whole && !slices.ContainsFunc(e.lateHolds(), func(h doc.ReviewHold) bool { return h.Code == doc.HoldPossibleSplit })
	return c
}

// rebase returns the edit that carries out e, which is late, on its base. t is the type of the base.
func (e edit) rebase(t doc.Type, words doc.Reading) edit {
	holds, findings := e.lateHolds(), e.lateFindings()
	isSameType := e.seen.Result.Type == t.Name
	if e.Approve && isSameType && len(holds)+len(findings) == 0 {
		if approval := e.withSeenValues(t); !approval.changesApproved(t, words) {
			return approval
		}
	}
	isWithheld := e.Approve
	if e.Approve = false; isSameType {
		e = e.withSeenValues(t)
	} else {
		e.Seen = []string{} // the reviewer checked the values of another type
	}
	result, answered := *e.base.Result, slices.Concat(e.enteredFields(), e.Seen)
	result.DescribeHolds(func(h *doc.ReviewHold) {
		if slices.Contains(answered, h.Field) && containsHold(holds, *h) {
			h.Field = "" // a value that was entered before the hold arrived does not clear it
		}
	})
	if isWithheld {
		result.AddHolds(doc.ReviewHold{Code: doc.HoldLateAnswer})
	}
	if e.base.Review != nil && (isWithheld || len(holds) > 0) { // an earlier approval must not clear the new holds
		review := *e.base.Review
		review.Unapproved, e.base.Review = true, &review
	}
	e.base.Result = &result
	return e
}

// lateHolds returns the open holds that the reviewer has not seen.
func (e edit) lateHolds() []doc.ReviewHold {
	seen := e.seen.Result.Holds
	return slices.DeleteFunc(e.base.OpenHolds(), func(h doc.ReviewHold) bool { return containsHold(seen, h) })
}

func containsHold(holds []doc.ReviewHold, h doc.ReviewHold) bool {
	return slices.ContainsFunc(holds, func(o doc.ReviewHold) bool {
		return o.Code == h.Code && o.Field == h.Field && o.Page == h.Page && o.Quote == h.Quote && o.Text == h.Text
	})
}

// lateFindings returns the codes of the payment controls, such as a duplicate, that the reviewer has not seen. It omits
// the second approval, which no single reviewer can clear.
func (e edit) lateFindings() (codes []doc.ReasonCode) {
	for _, reason := range e.base.ReviewReasons {
		if reason.Code.IsControl() && reason.Code != doc.ReasonSecondApproval && !slices.Contains(e.seen.ReviewReasons, reason) {
			codes = append(codes, reason.Code)
		}
	}
	return codes
}

// withSeenValues returns e with a base in which the values that the reviewer entered, checked or approved are again as the
// reviewer saw them. The base keeps the model's values for the fields that were empty, and the model's rows, unless the
// reviewer entered others.
func (e edit) withSeenValues(t doc.Type) edit {
	late, result, entered := e.base.Result, *e.base.Result, e.enteredFields()
	result.Fields, result.Asked, result.Empty = slices.Clone(late.Fields), slices.Clone(late.Asked), slices.Clone(late.Empty)
	for _, name := range changedFields(*e.seen.Result, *late) {
		seen := fieldsNamed(e.seen.Result.Fields, name)
		if len(seen) == 0 {
			continue
		}
		isConfirmed := seen[0].Type != doc.Table && (e.Approve || slices.Contains(e.Seen, name))
		if !isConfirmed && !slices.Contains(entered, name) {
			continue
		}
		if seen[0].Type != doc.Table {
			seen[0] = withLateAlternatives(seen[0], fieldsNamed(late.Fields, name), e.seen.Result.Values(name), t)
		}
		result.Fields = put(result.Fields, t, name, seen...)
		result.Empty = slices.DeleteFunc(result.Empty, func(empty string) bool { return empty == name })
		for i := range result.Asked {
			if result.Asked[i].Field == name {
				result.Asked[i].Read = nil // the extracted value is in its field again
			}
		}
	}
	derive.Update(t, late.Fields, &result)
	e.base.Result = &result
	return e
}

// withLateAlternatives returns f, which the reviewer saw, with the values of late that are not among seenValues as its
// first alternatives. f becomes unverified if a language model read one of those values.
func withLateAlternatives(f doc.Field, late []doc.Field, seenValues []string, t doc.Type) doc.Field {
	for _, other := range slices.Backward(late) {
		if other.Value == "" || slices.Contains(seenValues, other.Value) || derive.IsDerived(other) {
			continue
		}
		alternative := doc.Alternative{Value: other.Value, Confidence: other.Confidence}
		if isFromModel(other) {
			alternative.Source = other.Source
			accept.Record(&f, accept.ModelDisputes)
			f = accept.Decide(t, []doc.Field{f})[0]
		}
		rest := slices.DeleteFunc(slices.Clone(f.Alternatives), func(a doc.Alternative) bool { return a.Value == other.Value })
		f.Alternatives = slices.Insert(rest, 0, alternative)
	}
	return f
}

// changesApproved reports whether the approval e has another outcome on its base than on the revision that the reviewer
// saw: another value, other rows in a table that counts as approved, or another payment.
func (e edit) changesApproved(t doc.Type, words doc.Reading) bool {
	intended, errSeen := Correct(e.seen, t, words, e.Correction, "", time.Time{})
	actual, errBase := e.apply(t, words, "", time.Time{})
	if errSeen != nil || errBase != nil {
		return errBase == nil // otherwise the caller gets the same error
	}
	for _, name := range changedFields(*intended.Result, *actual.Result) {
		if f := intended.Result.Field(name); f != nil && (f.Type != doc.Table || f.Accepted && len(f.Rows) > 0) {
			return true
		}
	}
	return paymentOf(intended.Result) != paymentOf(actual.Result)
}

// paymentValues is what an approved document has the organisation pay.
type paymentValues struct {
	total, due        int64
	currency, account string
}

func paymentOf(r *doc.Result) paymentValues {
	invoice := booking.NewInvoice(r)
	b := booking.Of(invoice)
	p := paymentValues{total: b.Total, due: b.Due(), currency: invoice.Facts.Currency}
	for _, f := range r.Fields {
		if f.Type == doc.IBAN {
			p.account += f.Value + " "
		}
	}
	return p
}

// changedFields returns the names of the fields whose values or rows differ between a and b.
func changedFields(a, b doc.Result) (names []string) {
	before, after := contentsOf(a), contentsOf(b)
	for _, f := range slices.Concat(a.Fields, b.Fields) {
		if !slices.Contains(names, f.Name) && !slices.Equal(before[f.Name], after[f.Name]) {
			names = append(names, f.Name)
		}
	}
	return names
}

// contentsOf returns the values of r by field name. A table has one value for each row.
func contentsOf(r doc.Result) map[string][]string {
	out := map[string][]string{}
	for _, f := range r.Fields {
		out[f.Name] = append(out[f.Name], f.Value)
		for _, row := range f.Rows {
			out[f.Name] = append(out[f.Name], rowKey(cellValues(row)))
		}
	}
	return out
}

func fieldsNamed(fs []doc.Field, name string) []doc.Field {
	return slices.DeleteFunc(slices.Clone(fs), func(f doc.Field) bool { return f.Name != name })
}
