package reviewui

import (
	"slices"

	"github.com/recto-edge/recto/internal/extract/core/totals"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// calculationView returns the calculation of an invoice's totals, or nil for another type and without a total.
func calculationView(docType doc.Type, result doc.Result) *ui.Calculation {
	if docType.Name != doc.TypeBooked {
		return nil
	}
	c := totals.Of(&result)
	if !c.HasTotal {
		return nil
	}
	view := &ui.Calculation{}
	plainRoles := []doc.TotalRole{doc.TotalItems, doc.TotalTax, doc.TotalIncludedTax, doc.TotalResult, doc.TotalNote}
	for i, l := range c.Lines {
		line := ui.CalculationLine{TotalLine: l, Kind: string(l.Role), Field: fieldOfLine(c.Lines, i, &result)}
		if l.Role == doc.TotalResult && line.Field != "" || line.Field == totals.FieldNet {
			line.Kind = line.Field
		}
		line.Rate = totals.ShortestDecimal(l.Rate)
		view.Lines, view.Open = append(view.Lines, line), view.Open || !slices.Contains(plainRoles, l.Role)
	}
	for _, name := range append(totals.DeductionFields(), totals.FieldPaid) {
		if spec, ok := docType.Field(name); ok && result.Field(name) == nil {
			view.Absent = append(view.Absent, ui.Term{Name: name, Title: fieldTitle(spec)})
		}
	}
	return view
}

// fieldOfLine returns the field in which a reviewer corrects lines[i], or "".
func fieldOfLine(lines []doc.TotalLine, i int, result *doc.Result) string {
	var candidates []string
	switch lines[i].Role {
	case doc.TotalItems:
		candidates = []string{totals.FieldNet}
	case doc.TotalResult:
		candidates = []string{totals.FieldGross, totals.FieldNet, totals.FieldDue}
		isResult := func(l doc.TotalLine) bool { return l.Role == doc.TotalResult }
		if slices.ContainsFunc(lines[:i], isResult) && !slices.ContainsFunc(lines[i+1:], isResult) {
			candidates = []string{totals.FieldGross, totals.FieldDue}
		}
	}
	for _, name := range candidates {
		if slices.Contains(result.Values(name), lines[i].Amount) {
			return name
		}
	}
	return totals.FieldOf(lines[i].Role)
}

// withAllDeductions adds the absent deductions to a check of an invoice's total or amount due. A correction can move a
// deduction from one of these checks to the other.
func withAllDeductions(docType doc.Type, check ui.ArithmeticCheck) ui.ArithmeticCheck {
	if docType.Name != doc.TypeBooked || check.Total.Name != totals.FieldGross && check.Total.Name != totals.FieldDue {
		return check
	}
	for _, name := range totals.DeductionFields() {
		spec, ok := docType.Field(name)
		if i := slices.IndexFunc(check.Terms, func(x ui.Term) bool { return x.Name == name }); i >= 0 {
			check.Terms[i].Deduction = true
		} else if ok {
			term := ui.Term{Name: name, Title: fieldTitle(spec), Minus: true, Optional: true, Deduction: true}
			check.Terms = append(check.Terms, term)
		}
	}
	return check
}

// withCharge adds the charge to a check of an invoice's net total or total. A correction can move the charge from one
// of these checks to the other.
func withCharge(docType doc.Type, check ui.ArithmeticCheck) ui.ArithmeticCheck {
	spec, ok := docType.Field(totals.FieldCharges)
	isNetOrGross := check.Total.Name == totals.FieldNet || check.Total.Name == totals.FieldGross
	if !ok || docType.Name != doc.TypeBooked || !isNetOrGross {
		return check
	}
	if i := slices.IndexFunc(check.Terms, func(x ui.Term) bool { return x.Name == spec.Name }); i >= 0 {
		check.Terms[i].Charge = true
	} else {
		check.Terms = append(check.Terms, ui.Term{Name: spec.Name, Title: fieldTitle(spec), Optional: true, Charge: true})
	}
	return check
}
