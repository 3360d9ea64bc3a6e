package doc

import (
	"strings"
	"time"
	"unicode"
)

// DuplicateDecision is a reviewer's decision on a suspected duplicate.
type DuplicateDecision string

// The decisions on a suspected duplicate.
const (
	// TwinSame confirms the duplicate: this document is not booked.
	TwinSame DuplicateDecision = "same"
	// TwinCorrection means that this document replaces the other one, which is no longer booked.
	TwinCorrection DuplicateDecision = "correction"
	// TwinAnother means that the documents are distinct and both are booked.
	TwinAnother DuplicateDecision = "another"
	// TwinBeside is set automatically when a reminder, statement or proof of payment is filed with the invoice
	// that it refers to.
	TwinBeside DuplicateDecision = "beside"

	// The remaining decisions apply to a reminder for an invoice that was never received.
	//
	// TwinBook books the reminder as the invoice.

	// TwinBook says that the reminder is booked as the invoice.
	TwinBook DuplicateDecision = "book"
	// TwinFile files the reminder without further action.
	TwinFile DuplicateDecision = "file"
	// TwinMissing rejects the reminder; the invoice is to be requested from the sender.
	TwinMissing DuplicateDecision = "missing"
)

// Duplicate is a suspected duplicate of a document, with the reviewer's decision.
type Duplicate struct {
	ID     ID                `json:"id,omitempty"`     // empty for a reminder whose invoice was never received
	Signs  []string          `json:"signs"`            // attributes that the two documents share: number, seller, day (date), sum (total), time, rows or fields
	Answer DuplicateDecision `json:"answer,omitempty"` // empty until decided
	By     string            `json:"by,omitempty"`
	At     *time.Time        `json:"at,omitempty"`
}

// DuplicateResolution is the request body that resolves a suspected duplicate.
type DuplicateResolution struct {
	Revision uint64            `json:"revision,omitempty"` // revision that was reviewed; 0 for the latest
	Once     string            `json:"once,omitempty"`     // idempotency key
	Of       ID                `json:"of,omitempty"`       // the other document; defaults to the suspected one
	Answer   DuplicateDecision `json:"answer"`             // same, correction or another; for a payment reminder whose invoice was never received: book, file or missing
	// Correction holds values to save before the answer. If they change the question, the answer is refused with
	// [DetailQuestionChanged].
	Correction *Correction `json:"correction,omitempty"`
}

// AccountResolution is the request body with a reviewer's decision on a bank account that is not on file for the
// supplier.
type AccountResolution struct {
	Revision uint64          `json:"revision,omitempty"`
	Once     string          `json:"once,omitempty"`
	Answer   AccountDecision `json:"answer"`          // right (the account is correct), once (accept it this time only) or fraud
	Asked    string          `json:"asked,omitempty"` // who at the supplier confirmed it
	// Correction holds values to save before the answer. If they raise another question, the answer is refused with
	// [DetailQuestionChanged].
	Correction *Correction `json:"correction,omitempty"`
}

// AccountDecision is a reviewer's decision on a bank account that is not on file for the supplier.
type AccountDecision string

// The decisions on an unknown bank account.
const (
	AccountRight AccountDecision = "right" // confirmed with the supplier; trusted from now on
	AccountOnce  AccountDecision = "once"  // accepted for this document only
	AccountFraud AccountDecision = "fraud" // the document is rejected
)

// AccountDecisionRecord records a reviewer's decision about an unknown bank account. The account is printed on a document
// but is not on file for the supplier.
type AccountDecisionRecord struct {
	Account string          `json:"account"`
	Answer  AccountDecision `json:"answer"`
	Asked   string          `json:"asked,omitempty"` // who at the supplier confirmed it
	By      string          `json:"by"`
	At      time.Time       `json:"at"`
	// Missing is set if the question was about an account or number that the document no longer shows.
	Missing bool `json:"missing,omitempty"`
	// First is set if the supplier had no account before.
	First bool `json:"first,omitempty"`
}

// The built-in document types that bookkeeping treats specially.
const (
	// TypeBooked is the type of documents that are booked, each exactly once.
	TypeBooked = "invoice"
	// TypeNotice is the type of documents that resemble invoices but are only filed: reminders, statements,
	// quotes.
	TypeNotice = "notice"
)

// HasUnresolvedDuplicate reports whether the document has a suspected duplicate that has not been decided yet.
func (r Record) HasUnresolvedDuplicate() bool {
	for _, t := range r.Twins {
		if t.Answer == "" {
			return true
		}
	}
	return false
}

// NumberKey normalises a document number for duplicate detection. It keeps only upper-cased letters and digits,
// maps O to 0 and I and L to 1, which OCR confuses, and strips leading zeros.
func NumberKey(number string) string {
	var b strings.Builder
	for _, r := range strings.ToUpper(number) {
		switch {
		case r == 'O':
			r = '0'
		case r == 'I' || r == 'L':
			r = '1'
		}
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			b.WriteRune(r)
		}
	}
	return strings.TrimLeft(b.String(), "0")
}

// DateTotalKey returns a key for finding duplicate invoices, made of the issue date and the absolute total, such as
// "2026-01-31 119.00". It returns "" if either is missing or the total is zero.
func (f Facts) DateTotalKey() string {
	total, ok := Thousandths(f.Gross)
	if !ok { // the largest amounts fit only as cents
		total, ok = Cents(f.Gross)
	}
	if !ok || total == 0 || f.Issued == "" {
		return ""
	}
	return f.Issued + " " + strings.TrimPrefix(f.Gross, "-")
}

// AccountVerification holds the details shown to a reviewer who must verify a bank account. The account is printed on
// an invoice, but is not on file as a valid account of the supplier.
type AccountVerification struct {
	Supplier string `json:"supplier"`
	Account  string `json:"account"`           // as printed on the document
	Country  string `json:"country,omitempty"` // the account's country; set only if the supplier has no known account in that country
	// Known lists the supplier's accounts that are on file.
	Known []KnownAccount `json:"known"`
	Phone string         `json:"phone,omitempty"` // for calling back; from the supplier list, never from the document
	// Expired is set if Account is on file but no longer valid.
	Expired bool `json:"expired,omitempty"`
	// Others lists further new accounts on the document. The answer applies to them too.
	Others []string `json:"others,omitempty"`
	// Unexplained is set if Account is a [PaymentNumber], which need not be a bank account.
	Unexplained bool `json:"unexplained,omitempty"`
	// Missing is set if Account was on the supplier's earlier invoices and is not on the document.
	Missing bool `json:"missing,omitempty"`
	// RejectedWith is a document that a reviewer has rejected as fraud because of Account. Account cannot be accepted then.
	RejectedWith ID `json:"rejected_with,omitempty"`
	// First is set if Account is the supplier's first, and nobody has confirmed it. An approval confirms it.
	First bool `json:"first,omitempty"`
	// Resembles is set if Account is the first of a supplier that resembles a known one. Known and Phone are then those of
	// the known supplier.
	Resembles *SimilarSupplier `json:"resembles,omitempty"`
}

// SimilarSupplier is a known supplier whose name resembles that of a new one. It is empty for a caller who may not see all
// invoices.
type SimilarSupplier struct {
	ID    string `json:"id,omitempty"`
	Name  string `json:"name,omitempty"`
	VATID string `json:"vat_id,omitempty"`
}

// ErasedHashes holds the keyed hashes by which later documents are compared with an erased one.
type ErasedHashes struct {
	Invoice string `json:"invoice,omitempty"` // of the values that identify an invoice which may have been paid
	Account string `json:"account,omitempty"` // of the bank account that was rejected as fraud
}

// FraudMark stands for a bank account that was rejected as fraud on a document which has since been erased.
type FraudMark struct {
	Document ID        `json:"document"`
	ErasedAt time.Time `json:"erased_at"`
}

// KnownAccount is a bank account on file for a supplier.
type KnownAccount struct {
	Account string `json:"account"`
	Trusted bool   `json:"trusted"` // confirmed by an imported list or a person
	Expired bool   `json:"expired,omitempty"`
}
