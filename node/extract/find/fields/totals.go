package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// totalLines returns the calculation that leads to fs, the final fields of an invoice. reading is nil if no template was
// used.
func (r *reader) totalLines(t doc.Type, fs []doc.Field, reading *template.Reading) []doc.TotalLine {
	if t.Name != doc.TypeBooked || r.numbersOnly {
		return nil
	}
	var near []template.Amount
	if reading != nil && r.match.Certain {
		near = r.match.AmountsNear(r.totalIn(fs).Value, fieldNamed(fs, r.fieldName(r.checks.Due)).Value)
	}
	return r.sums.Lines(fs, func(c page.Candidate) bool { return isKnownAmount(c, near) })
}

// withTermFields returns fs with a field for each kind of deduction or arrears that only lines has.
func (r *reader) withTermFields(t doc.Type, fs []doc.Field, lines []doc.TotalLine) []doc.Field {
	for _, role := range []doc.TotalRole{
		doc.TotalDiscountAfterTax, doc.TotalWithholding, doc.TotalRetention, doc.TotalCredit, doc.TotalPayment, doc.TotalArrears,
	} {
		terms := slices.DeleteFunc(slices.Clone(lines), func(l doc.TotalLine) bool { return l.Role != role || l.Derived })
		spec, ok := t.Field(totals.FieldOf(role))
		if !ok || len(terms) == 0 || minorUnits(fieldNamed(fs, spec.Name)) != 0 {
			continue
		}
		first := terms[0]
		c, _ := r.sourceAmount(doc.Field{Page: first.Page, Box: first.Box})
		term, sum := page.Scored{Candidate: c, Score: doubtfulTemplateConfidence}, int64(0)
		for _, l := range terms {
			sum += minorUnits(doc.Field{Value: l.Amount})
		}
		if role != doc.TotalArrears {
			sum = value.Abs(sum)
		}
		if term.Value = r.page.FormatAmount(sum); len(terms) > 1 {
			term.Method = page.Derived
		}
		fs = setField(t, fs, r.field(spec, []page.Scored{term}, true))
	}
	return fs
}

// withoutReassignedDeductions returns fs without each payment or deduction of the rules that the template has read as
// another kind of deduction. The amount would otherwise be deducted twice.
func withoutReassignedDeductions(t doc.Type, fs []doc.Field) []doc.Field {
	return slices.DeleteFunc(slices.Clone(fs), func(f doc.Field) bool {
		return f.Box != nil && f.Method != ByTemplate && slices.ContainsFunc(fs, func(o doc.Field) bool {
			return isSameDeduction(t, f, o) && o.Method == ByTemplate &&
				o.Box != nil && o.Page == f.Page && o.Box.Overlaps(*f.Box)
		})
	})
}

// withLearnedDeduction returns fs with its payment as another kind of deduction, if a reviewer has entered an amount under
// the same label as that kind. The rules take any deduction with an unknown label for a payment.
func (r *reader) withLearnedDeduction(t doc.Type, fs []doc.Field) []doc.Field {
	if t.Name != doc.TypeBooked || len(r.match.Samples) == 0 {
		return fs
	}
	f := fieldNamed(fs, totals.FieldPaid)
	if f.Name = r.match.FindDeduction(t, fs, f); f.Name == "" || fieldNamed(fs, f.Name).Value != "" {
		return fs
	}
	return setField(t, slices.DeleteFunc(fs, func(o doc.Field) bool { return o.Name == totals.FieldPaid }), f)
}

// isSameDeduction reports whether a and b are payments or deductions of the same amount.
func isSameDeduction(t doc.Type, a, b doc.Field) bool {
	isDeduction := func(f doc.Field) bool { return f.Name == totals.FieldPaid || totals.IsDeductionField(t, f.Name) }
	return isDeduction(a) && isDeduction(b) && value.Abs(minorUnits(a)) == value.Abs(minorUnits(b))
}

// mapLinesToOriginal moves the boxes of lines from the deskewed pages to the original pages, and returns lines.
func mapLinesToOriginal(lines []doc.TotalLine, transform layout.Transform) []doc.TotalLine {
	for i, l := range lines {
		if l.Box != nil {
			box := transform.ToOriginal(doc.Place{Page: l.Page, Box: *l.Box}).Box
			lines[i].Box = &box
		}
	}
	return lines
}
