package ui

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Calculation holds all amounts of an invoice in the order in which they count, and its payment instruction.
type Calculation struct {
	Loose   []LooseAmount
	Amounts []CalculationRow
	// Holds concern the amounts as a whole.
	Holds []Hold
	// Details are the fields of the instruction, other than the amounts.
	Details []CalculationRow
	// Accounts are the choices for the payee's account; empty if there is nothing to choose.
	Accounts    []PayeeAccount
	Instruction doc.PaymentInstruction
	// IsUnchecked reports that there is no amount to pay, because payments are or were switched off.
	IsUnchecked bool
}

// CalculationRow is a field, or a line of the calculation that has no field of its own.
type CalculationRow struct {
	Value   Value
	ToCheck bool
	Line    *doc.TotalLine // nil for a field
	IsPart  bool           // the line is one of several that add up to the field above
}

// LooseAmount is a printed amount to which a reviewer has to give a role.
type LooseAmount struct {
	doc.LooseAmount
	Key   string // unique on the page; links the amount to its box
	Place string // the page and the box, as numbers with commas between them
	Crop  *Crop
	Roles []doc.TotalRole
	// IsCounted reports that the calculation includes the amount already, under an assumed role.
	IsCounted bool
}

// PayeeAccount is a printed bank account, and the field that takes the account.
type PayeeAccount struct{ Field, Number string }

// Preview is the outcome of a reviewer's unsaved changes.
type Preview struct {
	Values  map[string]string // the values that differ from the stored ones, by field
	Problem string            // why the changes cannot be applied, if they cannot
	// HasTaxConflict reports that an approval would be questioned, because the tax does not match the stated rates.
	HasTaxConflict bool
	// HasUnexplainedDue reports that accounting exports would leave the invoice out, because nothing explains its amount due.
	HasUnexplainedDue bool
}

func (c *Calculation) hasRow(match func(CalculationRow) bool) bool {
	return c != nil && (slices.ContainsFunc(c.Amounts, match) || slices.ContainsFunc(c.Details, match))
}

// AsksAboutAmounts reports whether any amount needs a review. All such amounts form one question.
func (c *Calculation) AsksAboutAmounts() bool {
	return len(c.Loose)+len(c.Holds) > 0 || slices.ContainsFunc(c.Amounts, isToCheck)
}

func isToCheck(row CalculationRow) bool { return row.ToCheck }

func (c *Calculation) hasQuestion() bool {
	return c != nil && (c.AsksAboutAmounts() || slices.ContainsFunc(c.Details, isToCheck))
}

func (c *Calculation) hasUnverified() bool {
	return c.hasRow(func(row CalculationRow) bool { return row.Value.Unverified })
}
