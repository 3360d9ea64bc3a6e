package ui

import "github.com/recto-edge/recto/node/doc"

// Calculation shows how the totals of an invoice add up.
type Calculation struct {
	Lines  []CalculationLine
	Open   bool   // it has more than a net total, taxes and a total
	Absent []Term // the deductions that a reviewer can add
}

// CalculationLine is one line of a Calculation.
type CalculationLine struct {
	doc.TotalLine
	Kind  string // the key of the line's name among the messages
	Field string // the field that corrects the line, if any
}
