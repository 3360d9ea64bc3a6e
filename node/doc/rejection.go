package doc

import (
	"cmp"
	"strings"
)

// RejectionCode identifies why a document was rejected. Clients must accept codes that they do not know.
type RejectionCode string

// The reasons for a rejection. A reviewer chooses among the first five.
const (
	RejectedUnreadable     RejectionCode = "unreadable"
	RejectedIncomplete     RejectionCode = "incomplete"
	RejectedDuplicate      RejectionCode = "duplicate"
	RejectedNotOurs        RejectionCode = "not_ours"
	RejectedOther          RejectionCode = "other"
	RejectedCorrected      RejectionCode = "corrected"       // a corrected invoice replaces the document
	RejectedResplit        RejectionCode = "resplit"         // the file was split differently
	RejectedJoined         RejectionCode = "joined"          // the pages were joined with those of another document
	RejectedFraud          RejectionCode = "fraud"           // the bank account is not the supplier's
	RejectedMissingInvoice RejectionCode = "missing_invoice" // a reminder for an invoice that was never received
)

// Rejection describes why a document was rejected.
type Rejection struct {
	Code RejectionCode `json:"code"`
	// Document is the original of a duplicate, or the corrected invoice.
	Document ID `json:"document,omitempty"`
	// Note is the text that the reviewer entered.
	Note string `json:"note,omitempty"`
}

// Reason returns the failure reason of a document with this rejection. message explains the rejection to people.
func (r Rejection) Reason(message string) *Error {
	return &Error{Code: Invalid, Detail: DetailRejected, Message: message, Rejection: r}
}

// RefersTo reports whether the document with the given ID caused the rejection, or is named in the reviewer's note.
func (r Rejection) RefersTo(id ID) bool {
	return id != "" && (r.Document == id || strings.Contains(r.Note, string(id)))
}

// AsRejection returns e.Rejection, or the zero value if e is nil.
func (e *Error) AsRejection() Rejection { return cmp.Or(e, &Error{}).Rejection }
