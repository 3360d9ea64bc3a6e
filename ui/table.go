package ui

import (
	"cmp"
	"html/template"
	"slices"
	"time"
)

// DocumentTable is one page of a list of documents, as the inbox, the document list and the overview show it.
type DocumentTable struct {
	Rows       []Row
	Selectable bool // rows have checkboxes for bulk actions
	Inbox      bool // all rows await review, and open the review screen
	// WithoutInvoices reports that the type invoice is switched off, so that the table has no invoice columns.
	WithoutInvoices bool
	// Fields holds the titles of the fields that replace the invoice columns in a list of one user-defined type.
	Fields []string
	// Filter is the query string of the inbox's filter, which the links of the rows pass on to the review screen.
	Filter template.URL
	// Sorts holds the sort link of each column, by the column's name. A column without one is not sortable.
	Sorts  map[string]*SortLink
	Totals []Money
	// PageTotals reports that Totals covers only Rows, because too many documents match.
	PageTotals bool
	// First and Last are the positions of the first and last row in the list, counting from 1.
	First, Last    int
	Previous, Next template.URL // links to the adjacent pages; empty: none
}

// HasCustomRows reports whether any row has a user-defined type.
func (t DocumentTable) HasCustomRows() bool {
	return slices.ContainsFunc(t.Rows, func(r Row) bool { return r.Custom })
}

// HasInvoiceColumns reports whether the table has the columns for supplier, number, dates and amount. It has them only
// if a row fills them, or if a table without user-defined types is sorted by one of them.
func (t DocumentTable) HasInvoiceColumns() bool {
	fillsColumns := func(r Row) bool { return !r.Custom && r.Known != Headline{} }
	return !t.WithoutInvoices && len(t.Fields) == 0 && (t.IsSortedByInvoiceColumn() && !t.HasCustomRows() || slices.ContainsFunc(t.Rows, fillsColumns))
}

// IsSortedByInvoiceColumn reports whether the order of the rows depends on a column that only the invoice layout has.
func (t DocumentTable) IsSortedByInvoiceColumn() bool {
	for name, link := range t.Sorts {
		if name != "received" && link.Direction != "" {
			return true
		}
	}
	return false
}

// SortLink is the link in the header of a sortable column.
type SortLink struct {
	Link      template.URL
	Direction string // "ascending" or "descending" if the list is sorted by this column
}

// Money is a decimal amount with its currency, which may be empty.
type Money struct{ Amount, Currency string }

// Row is a document in a list.
type Row struct {
	ID, Name string
	State    string   // a key below "state" in the messages
	Type     string   // title of the type; empty while unknown
	Headline string   // describes a document that has no supplier
	Known    Headline // supplier, number, date and signed amount
	Values   []Value  // one for each of DocumentTable.Fields, or else the first fields of a Custom row
	Custom   bool     // the type is user-defined, so the invoice columns do not apply
	Due      string
	Overdue  bool // the document awaits review past its due date
	// DirectDebit reports that the supplier collects the amount.
	DirectDebit bool
	MethodBasis string // the evidence for a direct debit: stated, reviewed or assumed
	Credit      bool   // a credit note
	Sample      bool   // a sample document
	Deferred    bool   // delivered before its review
	Payable     bool   // the amount counts towards totals
	// Reasons lists why the document awaits review, the most serious reason first.
	Reasons []WaitReason
	// Reason is the translated explanation of why the document is on hold, failed or was rejected.
	Reason      string
	DuplicateOf string // file name of the original of a duplicate
	Assigned    string // the user or role that is to review the document
	ReceivedAt  time.Time
	ReviewDue   *ReviewDue // nil if no review deadline applies
	Urgent      bool       // a person waits for it
	Revision    uint64
	Tags        []string
	Find        string   // the search text
	Found       *Excerpt // the passage that matches the search
}

// Link returns the address of the document's page, on which the search text is highlighted.
func (r Row) Link() template.URL {
	return "/documents/" + template.URL(r.ID) + query("find", r.Find)
}

// WaitReason is a reason why a document awaits review.
type WaitReason struct {
	Code    string
	Fields  []string // titles of the fields concerned
	Text    string   // a translated sentence that replaces the name of the code
	Quote   string   // the first text that differs from the layout
	Control bool     // a payment control, as opposed to a doubt about the extraction
	Fraud   bool     // a payment control that may indicate fraud
}

// Excerpt is a passage of a document that matches a search. Page is 0 for an extracted value.
type Excerpt struct {
	Page                int
	Before, Text, After string
}

// reasonName returns the name of a review reason: the heading that the review screen uses for a finding, if there
// is one.
func (m messages) reasonName(code string) string {
	return cmp.Or(m["finding."+code], m.known("waiting", code))
}
