package ui

import "time"

// Finding is a reason for review that a reviewer can acknowledge, such as a stamp that cancels an invoice.
type Finding struct {
	Code  string // a key below "finding" in the messages
	Field string // the field whose correction may remove the finding; empty: none
	Value string // the evidence, as printed
	By    string // the reviewer who acknowledged the finding; empty: the finding is open

	CanRemember bool   // the reviewer may have the answer remembered for later invoices
	Company     string // the organisation's company for which a remembered buyer would count, if known
}

// RememberedBuyer is a buyer that a reviewer has accepted for later invoices too.
type RememberedBuyer struct {
	Document, Name, VATID  string
	Company                string // empty: unknown
	Supplier, SupplierName string // empty: all suppliers
	At                     time.Time
}
