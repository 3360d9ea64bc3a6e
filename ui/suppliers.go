package ui

import "time"

// The pages about who the site is, and whom it buys from.
const (
	PageSuppliers = "suppliers"
	PageSupplier  = "supplier"
)

// Suppliers is the page of the suppliers, with who the site is.
type Suppliers struct {
	Frame
	Edit      bool // the person may change something
	Error     string
	Ours      []Party
	Proposed  *Party // seems to be ours; nil: nobody does
	Senders   int    // whose papers name it
	Fresh     Party  // as typed before
	Text      string // that is looked for
	List      []SupplierRow
	Total     int
	Matched   int
	Unproven  int
	Next      string
	Lists     []ImportedList
	Import    *ListImport // a file that was read and is not used yet
	Conflicts *Conflicts  // nil: none
}

// Conflicts lists finished invoices that contradict the supplier list.
type Conflicts struct {
	Total, More int // More counts those that are not listed
	Invoices    []Conflict
}

// Conflict is one such invoice. Reason is a key below "conflict" of the messages.
type Conflict struct{ ID, Number, Issued, Supplier, Reason, Account string }

// Party is a company in a form: what has several values has one a line.
type Party struct {
	At                                         int // its place among the site's companies
	Name, Also, VAT, Accounts, Domains, Phones string
	Street, Postcode, Town, Country, Currency  string
	Dates                                      string
	Number                                     string // of a supplier, in the site's ERP
	DaysToPay                                  int
	Blocked                                    bool
}

// SupplierRow is one supplier in the list.
type SupplierRow struct {
	ID, Number, Name, Also, VAT string
	Learned, Blocked            bool
	Accounts                    []KnownAccount
}

// ImportedList is a list that was imported.
type ImportedList struct {
	Digest, Name, By string
	At               time.Time
	Count            int
	Used             bool
}

// ListImport says what a list would change.
type ListImport struct {
	Digest, Name          string
	Rows, Count           int
	New, Changed, Missing int
	Accounts              []ChangedAccount
	Columns               []Compared // heading and what was taken from it
	First                 []SupplierRow
	Left                  int // rows that are no suppliers
	Notes                 []ImportNote
	Doubts                bool       // some of the notes are about suppliers
	Conflicts             *Conflicts // nil: none
}

// ImportNote is a row or a value that was left out or looks wrong; Reason is a key below "left" of the messages.
type ImportNote struct {
	Sheet, Value, Reason string
	Line                 int
	Row                  bool // the whole row was left out
}

// ChangedAccount is a supplier with other accounts than before.
type ChangedAccount struct{ Supplier, Before, Now string }

// Supplier is the page of one supplier.
type Supplier struct {
	Frame
	ID    string
	Edit  bool
	Error string
	Party
	Known  []KnownAccount
	Papers []string // IDs of documents that taught something of it
}

// Ours asks on the first page who the site is.
type Ours struct {
	Name, Place string // who it seems to be; empty: nobody knows yet
	Senders     int
}
