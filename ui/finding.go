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

// RuleFailure is a rule of the type that a document does not pass.
type RuleFailure struct {
	ID, Message string
	Cause       string // why the rule could not be evaluated; empty: its condition is false
	Fields      string // the names of the fields that the rule reads, separated by spaces
	By, Reason  string // who overruled the rule, and why; empty: the failure is open
	// Nearest is set if the rule fails because of an unknown key.
	Nearest []NearestEntries
}
