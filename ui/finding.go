package ui

// Finding is a reason for review that a reviewer can acknowledge, such as a stamp that cancels an invoice.
type Finding struct {
	Code  string // a key below "finding" in the messages
	Field string // the field whose correction may remove the finding; empty: none
	Value string // the evidence, as printed
	By    string // the reviewer who acknowledged the finding; empty: the finding is open
}
