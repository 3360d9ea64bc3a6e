package doc

import "time"

// SupplierSummary is the summary of a supplier shown in lists.
type SupplierSummary struct {
	ID       string         `json:"id"`
	Number   string         `json:"number,omitempty"` // in the ERP system; empty if learned from documents
	Name     string         `json:"name"`
	Also     []string       `json:"also_called,omitempty"`
	VAT      []string       `json:"vat_ids,omitempty"`
	Country  string         `json:"country,omitempty"`
	Accounts []KnownAccount `json:"accounts,omitempty"`
	Learned  bool           `json:"learned,omitempty"` // known only from finished invoices
	Blocked  bool           `json:"blocked,omitempty"` // its invoices wait for review
}

// SupplierDetail is the full master data record of a supplier.
type SupplierDetail struct {
	ID        string            `json:"id,omitempty"`
	Number    string            `json:"number,omitempty"`
	Name      string            `json:"name"`
	Also      []string          `json:"also_called,omitempty"`
	VAT       []string          `json:"vat_ids,omitempty"`
	Numbers   []string          `json:"numbers,omitempty"` // company register and tax numbers
	Domains   []string          `json:"domains,omitempty"` // of web and mail addresses
	Phones    []string          `json:"phones,omitempty"`  // the first is the one to call
	Street    string            `json:"street,omitempty"`
	Postcode  string            `json:"postcode,omitempty"`
	Town      string            `json:"town,omitempty"`
	Country   string            `json:"country,omitempty"`  // ISO 3166 alpha-2
	Currency  string            `json:"currency,omitempty"` // ISO 4217
	Dates     string            `json:"dates,omitempty"`    // day-first or month-first
	Accounts  []SupplierAccount `json:"accounts,omitempty"`
	DaysToPay int               `json:"days_to_pay,omitempty"`
	Papers    []ID              `json:"papers,omitempty"` // documents that the record was learned from
	// Blocked holds the supplier's invoices for review. In an update, nil keeps the current setting.
	Blocked *bool `json:"blocked,omitempty"`
}

// SupplierAccount is a supplier's bank account.
type SupplierAccount struct {
	Number  string `json:"number"`
	From    string `json:"from"`              // where the account came from: list (an imported list), person or paper (a document)
	Trusted bool   `json:"trusted,omitempty"` // confirmed by an imported list or a person
	Shared  bool   `json:"shared,omitempty"`  // also used by other suppliers
	// Former marks an account that is no longer valid, where no date is known.
	Former bool `json:"former,omitempty"`
	// ValidUntil is the last day on which the account is valid, as YYYY-MM-DD.
	ValidUntil string `json:"valid_until,omitempty"`
	// Confirmed marks an account that a reviewer confirmed in answer to the account question. It overrides an expiry.
	Confirmed bool `json:"confirmed_in_review,omitempty"`
}

// SupplierPage is one page of the list of suppliers.
type SupplierPage struct {
	Suppliers []SupplierSummary `json:"suppliers"`
	Next      string            `json:"next,omitempty"` // cursor of the next page; empty at the end
	// Matched is the number of suppliers that match the search.
	Matched  int            `json:"matched"`
	Total    int            `json:"total"`
	Unproven int            `json:"unproven"` // suppliers with an untrusted account
	Lists    []SupplierList `json:"lists"`    // imported lists, newest first
	// Conflicts lists the finished invoices that contradict the suppliers. Only the first page has it.
	Conflicts *SupplierConflicts `json:"conflicts,omitempty"`
}

// SupplierConflicts lists the already processed invoices that conflict with the supplier master data. For example,
// an invoice names an unknown bank account or comes from a blocked supplier.
type SupplierConflicts struct {
	Total    int                `json:"total"`
	Invoices []SupplierConflict `json:"invoices"` // at most 500: account conflicts first, then the most recently received
}

// SupplierConflict is an already processed invoice that conflicts with the supplier master data, for example by
// naming an unknown bank account. With the present master data, the invoice would have been held for review.
type SupplierConflict struct {
	Document ID         `json:"document"`
	Number   string     `json:"number,omitempty"` // of the invoice
	Issued   string     `json:"issued_on,omitempty"`
	Supplier string     `json:"supplier"`
	Reason   ReasonCode `json:"reason"` // new_account, expired_account or blocked_supplier
	Account  string     `json:"account,omitempty"`
}

// SupplierList describes an imported supplier list.
type SupplierList struct {
	// Digest is the hash that identifies the list.
	Digest string    `json:"digest"`
	Name   string    `json:"name"` // file name
	At     time.Time `json:"at"`
	By     string    `json:"by"`
	// Count is the number of suppliers in the list.
	Count int `json:"count"`
	// Used is true for the list that is currently in use.
	Used bool `json:"used"`
}

// SupplierImport is the preview of importing a supplier list. Nothing has changed yet; Digest identifies the list
// when the import is applied.
type SupplierImport struct {
	Digest   string           `json:"digest"`
	Name     string           `json:"name"`
	Rows     int              `json:"rows"`
	Count    int              `json:"count"` // suppliers in the list
	New      int              `json:"new"`
	Changed  int              `json:"changed"`
	Missing  int              `json:"missing"`  // known suppliers not in this list; they are kept
	Accounts []AccountChange  `json:"accounts"` // known suppliers whose accounts differ
	Columns  []ImportedColumn `json:"columns"`
	// First holds the first few suppliers of the list, as a sample.
	First []SupplierSummary `json:"first"`
	Left  map[string]int    `json:"left,omitempty"` // number of skipped rows, keyed by the reason for skipping
	Notes []ImportNote      `json:"notes"`          // skipped or suspicious data, supplier values first
	// Used is true if this list is in use.
	Used bool `json:"used"`
	// Conflicts lists the finished invoices that contradict the suppliers once this list is used.
	Conflicts *SupplierConflicts `json:"conflicts,omitempty"`
	// Choices lists the supplier fields that more than one column of the list could hold.
	Choices []ColumnChoice `json:"choices,omitempty"`
	// Statuses lists the distinct statuses in the list, and MoreStatuses counts the rarest ones that exceed its limit.
	Statuses     []SupplierStatus `json:"statuses,omitempty"`
	MoreStatuses int              `json:"more_statuses,omitempty"`
	// Unblocked lists every supplier whose block the list lifts.
	Unblocked []UnblockedSupplier `json:"unblocked,omitempty"`
	// Encoding is set for a text file that is not in UTF-8, or whose encoding was chosen.
	Encoding *ListEncoding `json:"encoding,omitempty"`
}

// ListEncoding describes the character encoding in which a supplier list was read.
type ListEncoding struct {
	Name    string `json:"name"`
	Guessed bool   `json:"guessed"`
	// Examples holds the first names, or else other cells, that have characters outside ASCII.
	Examples []string `json:"examples,omitempty"`
}

// ColumnChoice lists the columns of a supplier list that could hold one supplier field.
type ColumnChoice struct {
	Field   string         `json:"field"` // number or name
	Options []ColumnOption `json:"options"`
	// Chosen is true if the request selected the column. Otherwise the used option is a guess.
	Chosen bool `json:"chosen"`
}

// ColumnOption is one of the columns in a ColumnChoice.
type ColumnOption struct {
	Column  int    `json:"column"` // 1 for the first
	Heading string `json:"heading"`
	Example string `json:"example,omitempty"`
	Used    bool   `json:"used"` // the preview takes the field from this column
}

// ColumnSelection selects columns of a supplier list, each by its heading or by its number (1 for the first). An
// empty value leaves the choice to the importer.
type ColumnSelection struct {
	Number string // column of the supplier number
	Name   string // column of the supplier's name
}

// ImportNote is a warning from importing a supplier list. It points to a row or a value that was skipped or looks
// wrong.
type ImportNote struct {
	Sheet  string `json:"sheet,omitempty"` // of a workbook
	Line   int    `json:"line"`
	Value  string `json:"value,omitempty"`
	Reason string `json:"reason"` // account, vat, country, cut-short, twice, too-long, date; customer, ours, total, hidden, no-name, shifted
	Row    bool   `json:"row"`    // the whole row was left out
}

// AccountChange describes a supplier whose bank accounts in a newly imported supplier list differ from those on
// file.
type AccountChange struct {
	Supplier string   `json:"supplier"`
	Before   []string `json:"before"`
	Now      []string `json:"now"`
}

// ImportedColumn shows which supplier field a column of an imported list is mapped to.
type ImportedColumn struct {
	Heading string `json:"heading"`
	Field   string `json:"field"` // empty if the column is ignored
	Example string `json:"example,omitempty"`
}

// Company is one of your organisation's own legal entities.
type Company struct {
	Name     string   `json:"name"`
	Also     []string `json:"also_called,omitempty"`
	VAT      []string `json:"vat_ids,omitempty"`
	Numbers  []string `json:"numbers,omitempty"` // company register and tax numbers
	Domains  []string `json:"domains,omitempty"` // of web and mail addresses
	Phones   []string `json:"phones,omitempty"`
	Street   string   `json:"street,omitempty"`
	Postcode string   `json:"postcode,omitempty"`
	Town     string   `json:"town,omitempty"`
	Country  string   `json:"country,omitempty"`  // ISO 3166 alpha-2
	Currency string   `json:"currency,omitempty"` // ISO 4217
	Dates    string   `json:"dates,omitempty"`    // day-first or month-first
	Accounts []string `json:"accounts,omitempty"`
}
