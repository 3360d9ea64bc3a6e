package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// This file handles the amounts that the rules find and the template does not.

// fieldName returns the name of the field at index i of the document type, or "" if i is -1.
func (r *reader) fieldName(i int) string {
	if i < 0 {
		return ""
	}
	return r.page.Fields[i].Name
}

// isStrayAmount reports whether f is a net amount, a tax or an amount due that the rules found, although a reviewer
// confirmed that the supplier's invoices have none, and nothing shows that this invoice differs.
func (r *reader) isStrayAmount(spec doc.FieldSpec, f doc.Field, reading *template.Reading) bool {
	if reading == nil || f.Value == "" || f.Type != doc.Money || !r.match.Certain || !reading.Source.Lacks(spec.Name) ||
		reading.IsDoubted(doc.Money) || reading.Values[spec.Name].Value != "" {
		return false
	}
	total := reading.Values[r.fieldName(r.checks.Gross)]
	if !total.Certain {
		return false
	}
	switch spec.Name {
	case r.fieldName(r.checks.Due): // any other amount may be what is left after a deduction
		return f.Value == total.Value
	case r.fieldName(r.checks.Net), r.fieldName(r.checks.Tax):
		net, tax := fieldNamed(r.found, r.fieldName(r.checks.Net)), fieldNamed(r.found, r.fieldName(r.checks.Tax))
		at, printed := r.sourceAmount(tax)
		addsUp := value.Abs(minorUnits(net)+minorUnits(tax)-value.Hundredths(total.Value)) < currencyUnit
		return !isConfirmed(f) && (minorUnits(tax) == 0 || !addsUp && (!printed || !taxes.HasKeyword(r.text(at))))
	}
	return false
}

// findsOtherDue reports whether old is an amount due that the rules calculated from a deduction, a previous balance
// or a "paid" stamp, while the template only repeats the total because the two were equal on its sample.
func (r *reader) findsOtherDue(spec doc.FieldSpec, old doc.Field, reading *template.Reading) bool {
	total := r.fieldName(r.checks.Total)
	return spec.Name == r.fieldName(r.checks.Due) && old.Box != nil && isConfirmed(old) &&
		(slices.Contains(old.Checks, validate.Sum) || validate.HoldsByConstruction(r.page.Type, r.found, old.Name)) &&
		reading.Source.Value(spec.Name) == reading.Source.Value(total) && reading.Values[spec.Name].Value == reading.Values[total].Value &&
		value.Abs(minorUnits(old)-value.Hundredths(reading.Values[total].Value)) >= currencyUnit
}

// isUnusualDue reports whether f is an amount due that relates to the total as on none of the confirmed documents.
func (r *reader) isUnusualDue(f doc.Field, reading *template.Reading) bool {
	if slices.Contains(f.Checks, lesson.FromTemplate) {
		return f.Name == reading.UnusualDue
	}
	return f.Name == r.fieldName(r.checks.Due) && slices.ContainsFunc(f.Evidence, func(e doc.Evidence) bool {
		return e.Reason == accept.TemplateYields.Code && e.Value == reading.Values[r.fieldName(r.checks.Total)].Value &&
			value.Abs(minorUnits(f)-value.Hundredths(e.Value)) >= currencyUnit
	})
}
