package ui

import "time"

// DuplicateCheck is the data of the duplicate check on the review screen. It asks the reviewer whether the document was
// already received in another file.
type DuplicateCheck struct {
	// the suspected duplicates
	Others  []DuplicateCandidate
	Missing bool // the document refers to an invoice that was never received
	// Elsewhere is true if a user with a wider access scope must decide.
	Elsewhere bool
	Paper     string // if Missing is set, the kind of the document under review, such as reminder
}

// DuplicateCandidate is a document that may be a duplicate of the one under review.
type DuplicateCandidate struct {
	ID, Name string
	// supplier name and invoice number
	Headline   string
	ReceivedAt time.Time
	Pages      int // 0: data only, without pages
	FirstPage  int // the number of its first page with content
	// its key values next to those of the document under review
	Facts []ComparisonRow
	// DependsOn lists the identifying fields of the type, separated by spaces. It is empty for a built-in comparison.
	DependsOn string
	// Wording is the suffix of the message keys for documents other than invoices, or "".
	Wording string
	// OwnIncomplete and OtherIncomplete are set if only the document under review, or only this one, is incomplete.
	OwnIncomplete, OtherIncomplete bool
	// AccountsDiffer is set if the document under review has a bank account that this one lacks.
	AccountsDiffer bool
}

// ComparisonRow is one row in the side-by-side comparison of two documents, such as their totals. Title is the row's
// label, as a message key in the group "before". Own is the value of the document under review, and Other that of
// the suspected duplicate.
type ComparisonRow struct {
	Title, Own, Other string
	Same              bool
	Label             string // the title of a field; it replaces the message of Title
}

// UnexpectedAccount describes a bank account on a document that is not one of its supplier's valid accounts.
type UnexpectedAccount struct {
	Supplier string
	Printed  []string // the account number, in groups of four
	Country  string   // country of the account, if it differs from that of the known accounts
	Known    []KnownAccount
	Phone    string   // from the supplier list, never from the document
	Expired  bool     // the account is on file but no longer valid
	Others   []string // further new accounts on the document
	// Unexplained is set if Printed is a number that need not be an account, and Missing if only earlier invoices show Printed.
	Unexplained, Missing bool
	// IsEntered is set if a reviewer has entered Printed, and no page shows it.
	IsEntered bool
	// OutOfScope is set if the user's access scope hides the supplier's other accounts.
	OutOfScope bool
	// IsRejected is set if the account was rejected as fraud. RejectedID and RejectedName identify the rejected
	// document, if the user may see it.
	IsRejected               bool
	RejectedID, RejectedName string
	IsFraudMark              bool // the rejected document is erased
	// Resembles is set if the supplier is new, and resembles a known one. Known and Phone are then the known supplier's.
	Resembles *SimilarSupplier
}

// KnownAccount is a bank account on file for a supplier.
type KnownAccount struct {
	// the account number, split into groups for display
	Groups     []string
	Trusted    bool
	Expired    bool
	ValidUntil string // YYYY-MM-DD; empty if not known
}

// SimilarSupplier is a known supplier that a new one resembles. It is empty if the user may not see the suppliers.
type SimilarSupplier struct{ ID, Name, VATID string }

// AwaitedDocument is an email or a copy that must be reviewed before an invoice can be paid.
type AwaitedDocument struct {
	Code      string // the reason for review; a key below "finding" in the messages
	Reference        // empty outside the user's access scope
}
