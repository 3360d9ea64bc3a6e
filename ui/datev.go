package ui

// PageDatev is the name of the DATEV export page.
const PageDatev = "datev"

// Datev is the data of the DATEV export page: its settings, one month's bookings, and the invoices that cannot be
// booked.
type Datev struct {
	Frame
	Month string // 2026-11
	// first and last day of Month
	From, To string
	Set      bool // the settings below are complete
	// DATEV consultant number
	Consultant string
	// DATEV client number
	Client string
	Year   string // first day of a financial year
	// name of the company whose invoices are booked; empty if there is only one
	Company string
	// default expense account
	Expense string
	Keys    bool // the accounts imply no tax rate, so each booking gets a tax key
	// number of bookings ready for export
	Bookings int
	Vendors  []DatevVendor  // suppliers without an account
	Left     []DatevSkipped // invoices left out for other reasons
	Error    string
}

// DatevVendor is a supplier that has no DATEV account yet.
type DatevVendor struct {
	Name, TaxID string
	Invoices    int
}

// DatevSkipped is an invoice that cannot be booked.
type DatevSkipped struct{ ID, Name, Why string }
