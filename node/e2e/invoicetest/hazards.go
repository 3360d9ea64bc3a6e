package invoicetest

import "math/rand/v2"

// Hazards returns random English invoices in layouts whose misreading adds up, and which NewSupplier seldom chooses.
// Their suppliers are numbered from first.
func Hazards(random *rand.Rand, first int) (invoices []*Invoice) {
	add := func(format string, features ...Feature) *Invoice {
		s := newSupplier(random, first+len(invoices), wordings()[0])
		s.Format, s.amountForm, s.deductionForm = format, s.wording.Symbol+"%s", "-%s"
		s.cellFormat, s.printsGross = "# ##0.00", false
		v := s.issue(random, &Invoice{Features: features})
		invoices = append(invoices, v)
		return v
	}
	for _, format := range Formats[:3] {
		add("xlsx", Plain)       // a space between thousands
		add(format, Withholding) // between the tax and the total
	}
	add("pdf", Invisible, NoTax).decoy = decoy{before: "9", hiding: white}
	return invoices
}
