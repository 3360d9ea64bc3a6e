package ui

import "time"

// Names of the pages for the organisation's companies and suppliers.
const (
	PageSuppliers = "suppliers"
	PageSupplier  = "supplier"
)

// Suppliers is the data of the page that lists the suppliers and the organisation's own companies.
type Suppliers struct {
	Frame
	Edit  bool // the user may make changes
	Error string
	Fresh Party  // values previously entered in the form
	Text  string // search text
	List  []SupplierRow
	// number of all suppliers
	Total int
	// number of suppliers that match Text
	Matched int
	// number of suppliers with an unconfirmed bank account
	Unproven int
	// cursor of the next page; empty at the end
	Next      string
	Lists     []ImportedList
	Import    *ListImport // a parsed file that has not been applied yet
	Conflicts *Conflicts  // nil: none

	FraudMarks     []FraudMark
	MayRemoveMarks bool
}

// FraudMark is an erased document whose account is still refused as fraud.
type FraudMark struct {
	Document string
	ErasedAt time.Time
}

// Conflicts lists finished invoices that contradict the supplier list.
type Conflicts struct {
	Total, More int // More counts those that are not listed
	Invoices    []Conflict
}

// Conflict is an invoice that contradicts the supplier list. Reason is a message key in the group "conflict".
type Conflict struct{ ID, Number, Issued, Supplier, Reason, Account string }

// Party is a company as shown in a form. Multi-valued fields have one value per line.
type Party struct {
	At int // index among the organisation's companies
	// Also holds the company's other names.
	Name, Also, VAT, Accounts, Domains, Phones string
	Street, Postcode, Town, Country, Currency  string
	// Numbers holds the company and tax numbers of one of the organisation's companies.
	Numbers string
	// date order: day-first or month-first
	Dates     string
	Number    string // supplier number in the organisation's ERP
	DaysToPay int

	ExpenseAccount string
	Blocked        bool
}

// SupplierRow is one supplier in the list.
type SupplierRow struct {
	// Also lists the supplier's other names.
	ID, Number, Name, Also, VAT string
	// Learned is true if the supplier is known only from invoices.
	Learned, Blocked bool
	Accounts         []KnownAccount
	Spend            SupplierSpend
}

// SupplierSpend summarises the finished invoices and credit notes of a supplier.
type SupplierSpend struct {
	Invoices   int
	Totals     []Money // one for each currency
	LastIssued string  // the latest invoice date; empty: none
}

// ImportedList describes a supplier list that was imported.
type ImportedList struct {
	Digest, Name, By string
	At               time.Time
	// number of suppliers
	Count int
	// this is the active list
	Used bool
}

// ListImport is a preview of the changes that importing a supplier list would make.
type ListImport struct {
	Digest, Name string
	// Rows is the number of rows in the file, and Count is the number of suppliers.
	Rows, Count int
	// New and Changed count the suppliers that the import adds and changes. Missing counts the known suppliers
	// that are not in the file; they are kept.
	New, Changed, Missing int
	Accounts              []ChangedAccount
	Columns               []ComparisonRow // each heading and what was imported from its column
	// the first few suppliers in the file
	First     []SupplierRow
	Left      int // rows that are not suppliers
	Notes     []ImportNote
	Doubts    bool       // some of the notes are about suppliers
	Conflicts *Conflicts // nil: none
	Choices   []ColumnChoice
	Undecided bool // the user must confirm the columns in Choices before using the list

	Unused       []string // headings of the columns that are not used
	Statuses     []ListStatus
	MoreStatuses int
	HasUnknown   bool          // the user must state the meaning of a status before using the list
	Unblocked    []SupplierRow // the suppliers whose blocks the list lifts
	Encoding     *ListEncoding // nil unless the user may choose another
	// Shown holds the values of the form's encoding, columns and statuses on which the preview is based.
	Shown []string
}

// HasGuessedEncoding reports whether the user must confirm the encoding before using the list.
func (l ListImport) HasGuessedEncoding() bool { return l.Encoding != nil && l.Encoding.Guessed }

// ListEncoding is the character encoding in which a supplier list was read, with cells that depend on it.
type ListEncoding struct {
	Name     string
	Guessed  bool
	Examples []string
}

// ListStatus is a distinct status in a supplier list. Meaning is active, blocked, ignored or unknown.
type ListStatus struct {
	Key, Heading, Value, Meaning string
	Count                        int
}

// ColumnChoice offers the columns of a supplier list that could hold one field: "number" or "name".
type ColumnChoice struct {
	Field   string
	Options []ColumnOption
}

// ColumnOption is one column of a ColumnChoice.
type ColumnOption struct {
	Column           int // 1 for the first
	Heading, Example string
	Used             bool
}

// ImportNote is a row or value that was skipped or looks wrong. Reason is a message key in the group "left".
type ImportNote struct {
	Sheet, Value, Reason string
	Line                 int
	Row                  bool // the whole row was left out
}

// ChangedAccount is a supplier whose bank accounts an import changes.
type ChangedAccount struct{ Supplier, Before, Now string }

// Supplier is the data of the page for one supplier.
type Supplier struct {
	Frame
	ID string
	// DocumentFilter selects the documents with any of the supplier's names.
	DocumentFilter string
	// the user may make changes
	Edit  bool
	Error string
	Party
	// the supplier's bank accounts
	Known  []KnownAccount
	Papers []Link // the documents from which supplier data was learned

	Layouts []SupplierLayout
	Spend   SupplierSpend
}

// SupplierLayout is a layout that was learned from a supplier's confirmed invoices.
type SupplierLayout struct {
	ID, Number  string // of the newest of the invoices
	ConfirmedAt time.Time
	Documents   int
}

// CompanyPrompt is the prompt on the home page that asks which company the organisation is.
type CompanyPrompt struct {
	Name, Place string // the suggested company; empty: none yet
	// number of suppliers whose invoices are addressed to the suggested company
	Senders int
}
