package ui

import "time"

// Before asks whether a document came before, in another file.
type Before struct {
	Others  []Other
	Missing bool // it is about an invoice that never came
	// Elsewhere says that somebody has to answer who sees more documents.
	Elsewhere bool
	Paper     string // what it calls itself then: reminder
}

// Other is a document that may be the same paper.
type Other struct {
	ID, Name   string
	Headline   string
	ReceivedAt time.Time
	Pages      int // none: it is data alone
	Facts      []Compared
}

// Compared is a fact of two documents side by side; Title is a key below "before" of the messages.
type Compared struct {
	Title, Own, Other string
	Same              bool
}

// OtherAccount is an account on a document that is not its supplier's.
type OtherAccount struct {
	Supplier string
	Printed  []string // the account, in groups of four
	Country  string   // of the account, where it is another one than that of those known
	Known    []KnownAccount
	Phone    string   // from the site's list, never from the paper
	Expired  bool     // the account is on file but no longer valid
	Others   []string // further new accounts on the document
}

// KnownAccount is an account that the supplier has.
type KnownAccount struct {
	Groups     []string
	Trusted    bool
	Expired    bool
	ValidUntil string // YYYY-MM-DD; empty if not known
}
