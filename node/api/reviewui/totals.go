package reviewui

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/ui"
)

// instructionFields lists the fields of the payment instruction in display order.
var instructionFields = []string{
	"currency", "due_date", payment.FieldMethod, payment.FieldTaxTreatment, payment.FieldIBAN, payment.FieldAccount,
}

// addCalculation moves the amounts and the payment details of an invoice from the lists of view to its calculation.
func addCalculation(view *ui.Review, rec doc.Record, docType doc.Type, pages []doc.Page, editable bool) {
	if docType.Name != doc.TypeBooked || view.Unknown {
		return
	}
	c := &ui.Calculation{Instruction: payment.Of(rec.Result)}
	if editable {
		c.Instruction, c.Accounts = payment.Proposed(rec.Result), accountChoices(rec)
		if rec.IsApproved() {
			c.Instruction = payment.Of(rec.Result)
		}
	}
	if asksForMethod(rec, docType) {
		c.Instruction.Method = ""
	}
	if c.IsUnchecked = rec.PaymentUnchecked; c.IsUnchecked {
		c.Instruction.Amount = ""
	}
	c.Amounts = amountRows(view, docType, rec.Result)
	defaults := map[string]string{
		payment.FieldMethod: string(c.Instruction.Method), payment.FieldTaxTreatment: string(c.Instruction.TaxTreatment),
	}
	for _, name := range instructionFields {
		rows := takeRows(view, name)
		if spec, ok := payment.Field(docType, name); ok && len(rows) == 0 {
			value := ui.Value{Key: name, Name: name, Title: fieldTitle(spec), Kind: kindOf(spec), Default: defaults[name]}
			if !editable {
				value.Value = value.Default
			}
			value.Missing = value.Value == ""
			rows = []ui.CalculationRow{{Value: value}}
		}
		c.Details = append(c.Details, rows...)
	}
	view.Calculation = c
	addLooseAmounts(view, rec, pages)
	mergeAmountQuestions(view)
}

// mergeAmountQuestions moves the remaining holds about amounts to the calculation of view, and shortens its question so
// that a reviewer sees all of it: the question replaces the reasons that only say that an amount is unconfirmed, and
// each place is shown once.
func mergeAmountQuestions(view *ui.Review) {
	c := view.Calculation
	view.Holds = slices.DeleteFunc(view.Holds, func(h ui.Hold) bool {
		isAboutAmounts := h.Code == string(doc.HoldLooseAmount) || h.Code == string(doc.HoldTotalsConflict)
		if isAboutAmounts {
			c.Holds = append(c.Holds, h)
		}
		return isAboutAmounts
	})
	var asked []*ui.Value
	for i, row := range c.Amounts {
		if row.ToCheck {
			asked = append(asked, &c.Amounts[i].Value)
		}
	}
	if len(asked) < 2 {
		return
	}
	for i, v := range asked {
		v.Why = slices.DeleteFunc(v.Why, func(why ui.ReviewReason) bool {
			return slices.Contains([]string{"unverified_total", "unverified_amount", "unverified_other"}, why.Key)
		})
		if v.Crop != nil && slices.ContainsFunc(asked[:i], func(o *ui.Value) bool {
			return o.Crop != nil && o.Crop.Page == v.Crop.Page && o.Crop.Box == v.Crop.Box
		}) {
			v.Crop = nil
		}
	}
}

// takeRows removes the values of the named field from the lists of view, and returns them.
func takeRows(view *ui.Review, name string) (rows []ui.CalculationRow) {
	take := func(values *[]ui.Value, toCheck bool) {
		for _, value := range *values {
			if value.Name == name {
				rows = append(rows, ui.CalculationRow{Value: value, ToCheck: toCheck})
			}
		}
		*values = slices.DeleteFunc(*values, func(v ui.Value) bool { return v.Name == name })
	}
	take(&view.Check, true)
	for i := range view.Groups {
		take(&view.Groups[i].Values, false)
	}
	take(&view.Absent, false)
	view.Groups = slices.DeleteFunc(view.Groups, func(g ui.FieldGroup) bool { return len(g.Values) == 0 })
	return rows
}

// amountOrder returns the amount fields of the invoice r in the order in which they count. Amounts that are not part
// of the calculation c come last.
func amountOrder(docType doc.Type, r *doc.Result, c totals.Calculation) []string {
	toNet := []string{totals.FieldOf(doc.TotalItems), totals.FieldOf(doc.TotalDiscount)}
	toGross := append([]string{totals.FieldNet, totals.FieldTax}, totals.Deductions(totals.FieldGross, r.Fields)...)
	if c.Charge != 0 {
		toGross = append(toGross, totals.FieldCharges)
	} else {
		toNet = append(toNet, totals.FieldCharges)
	}
	names := slices.Concat(toNet, toGross, []string{totals.FieldGross}, totals.Deductions(totals.FieldDue, r.Fields),
		[]string{totals.FieldPaid, totals.FieldOf(doc.TotalArrears), totals.FieldDue})
	add := func(name string, ft doc.FieldType) {
		if ft == doc.Money && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	for _, spec := range docType.Fields {
		add(spec.Name, spec.Type)
	}
	for _, f := range r.Fields {
		add(f.Name, f.Type)
	}
	return names
}

// amountRows takes the amounts from view, and returns them with the lines of the calculation that have no field.
func amountRows(view *ui.Review, docType doc.Type, r *doc.Result) (rows []ui.CalculationRow) {
	c := totals.Of(r)
	parts, above := map[string][]ui.CalculationRow{}, map[string][]ui.CalculationRow{}
	for i, line := range c.Lines {
		line.Rate = totals.ShortestDecimal(line.Rate)
		name := totals.FieldOf(line.Role)
		if r.Field(name) != nil {
			parts[name] = append(parts[name], ui.CalculationRow{Line: &line, IsPart: true})
		} else if line.Role != doc.TotalResult && !(line.Role == doc.TotalItems && isRepeated(line, r)) {
			next := totalAfter(c.Lines, i, r)
			above[next] = append(above[next], ui.CalculationRow{Line: &line})
		}
	}
	for _, name := range amountOrder(docType, r, c) {
		rows = append(rows, above[name]...)
		for _, row := range takeRows(view, name) {
			row.Value.Sign = signOf(row.Value, parts[name])
			row.Value.Unused = row.Value.Missing && !row.ToCheck && name != totals.FieldGross
			if len(parts[name]) == 1 {
				row.Value.Rate = parts[name][0].Line.Rate
			}
			rows = append(rows, row)
		}
		if len(parts[name]) > 1 {
			rows = append(rows, parts[name]...)
		}
	}
	return append(rows, above[""]...)
}

// isRepeated reports whether the net total or the total of r has the amount of line.
func isRepeated(line doc.TotalLine, r *doc.Result) bool {
	return slices.Contains(slices.Concat(r.Values(totals.FieldNet), r.Values(totals.FieldGross)), line.Amount)
}

// totalAfter returns the field above which lines[i] is shown, or "" if the line does not count.
func totalAfter(lines []doc.TotalLine, i int, r *doc.Result) string {
	isGross := func(l doc.TotalLine) bool {
		return l.Role == doc.TotalResult && slices.Contains(r.Values(totals.FieldGross), l.Amount)
	}
	switch line := lines[i]; {
	case line.Role == doc.TotalNote, line.Role == doc.TotalUnexplained && !line.Derived:
		return ""
	case line.Role == doc.TotalItems:
		return totals.FieldOf(doc.TotalItems)
	case slices.ContainsFunc(lines[i+1:], func(l doc.TotalLine) bool { return l.Role == doc.TotalTax }),
		line.Role == doc.TotalBilled:
		return totals.FieldNet
	case slices.ContainsFunc(lines[:i], isGross):
		return totals.FieldDue
	}
	return totals.FieldGross
}

// signOf returns the operator with which value counts in the calculation, given its lines, or "".
func signOf(value ui.Value, lines []ui.CalculationRow) string {
	switch {
	case value.Name == totals.FieldGross || value.Name == totals.FieldDue:
		return "="
	case len(lines) == 0 || lines[0].Line.Role == doc.TotalItems:
		return ""
	case strings.HasPrefix(lines[0].Line.Amount, "-") != strings.HasPrefix(value.Value, "-"):
		return "−"
	}
	return "+"
}

// accountChoices returns the accounts on an invoice, if it has several or its account is in question.
func accountChoices(rec doc.Record) (choices []ui.PayeeAccount) {
	accounts := payment.Accounts(rec.Result)
	if len(accounts) < 2 && !isHeld(rec, payment.FieldIBAN) && !isHeld(rec, payment.FieldAccount) {
		return nil
	}
	for _, account := range accounts {
		choice := ui.PayeeAccount{Field: payment.FieldAccount, Number: account}
		if masterdata.LooksLikeIBAN(account) {
			choice.Field = payment.FieldIBAN
		}
		choices = append(choices, choice)
	}
	return choices
}
