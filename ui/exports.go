package ui

import "time"

// The pages of export batches.
const (
	PageExports     = "exports"
	PageExportBatch = "export_batch"
)

// Exports is the data of the page that previews the next export batch and lists the existing ones.
type Exports struct {
	Frame
	Type      string // name of the selected document type
	Types     []ExportType
	Format    string // a file format, or "template:" and the ID of a template
	Templates []ExportTemplate
	Template  *ExportTemplate // the selected one, if any
	From, To  string          // range of invoice dates
	All       bool            // include invoices that were already exported
	BillFiles
	// NeedsSettings is set if the format is DATEV but its settings are missing.
	NeedsSettings bool
	// RestoredFrom is the time of a restored backup, if the batch may repeat batches that were made later.
	RestoredFrom time.Time
	// Digest identifies the preview. It is empty if there is no preview.
	Digest                     string
	AlreadyExported            int
	Totals                     []ExportTotal
	Invoices, Omitted, Changes ExportRows
	Batches                    []ExportBatch
	Error                      string
}

// BillFiles describes the two files of a template that keeps paid and debited bills apart from the open ones.
type BillFiles struct {
	HasBills bool       // the template has several files
	Bills    string     // the file that the page shows; empty for the open bills
	Others   []BillFile // the files of the bills that the open ones leave out
}

// BillFile is a file of bills that must stay out of payment runs.
type BillFile struct {
	Bills string // "settled" or "manual"
	Count int
}

// ExportType is a document type of which the user may create batches.
type ExportType struct{ Name, Title string }

// ExportBatchPage is the data of the page of one export batch.
type ExportBatchPage struct {
	Frame
	Batch ExportBatch
	Notes string // of the batch's template
	// OtherFiles lists the bills that belong in batches of their own, and OtherFormat selects their template.
	OtherFiles  []BillFile
	OtherFormat string
	FileDeleted bool // one of the documents was erased
	// Changes concern the batch's own documents, and EarlierChanges those of earlier batches.
	Invoices, Omitted, Changes, EarlierChanges ExportRows
}

// ExportBatch is the summary of an export batch.
type ExportBatch struct {
	Number            int
	Type              string
	Format, CreatedBy string
	Template          string // name; empty if the batch has none
	Bills             string // as in BillFiles
	All               bool
	CreatedAt         time.Time
	Documents         int
	Totals            []ExportTotal
	FileName, SHA256  string
	Size              int64
}

// ExportTotal is the total of a batch in one currency.
type ExportTotal struct {
	Currency, Amount string
	Documents        int
}

// ExportRows is a table of invoices. Count exceeds the number of rows if the table was cut.
type ExportRows struct {
	Rows  []ExportRow
	Count int
}

// ExportRow is an invoice in a preview or a batch. ID is empty if the user may not see the document.
type ExportRow struct {
	ID, Name, Vendor, Number, Issued, Amount, Currency string
	// Note is the message key of the reason for an omission, or of a change.
	Note string
	// Column is the heading of the template's column that Note concerns, if any.
	Column string
	// Batch is the number of the batch that a change concerns.
	Batch int
	// Original is the exported document that an omitted invoice repeats, if the user may answer that they differ.
	Original string
}

// ExportMark is an export batch that contains a document.
type ExportMark struct {
	Batch    int
	Format   string
	Template string // name; empty if the batch has none
	At       time.Time
	Change   string // how the document has changed since; empty if it has not
}

// Month returns the month in which the selected period begins, such as "2026-11", or "" if it has no beginning.
func (e Exports) Month() string {
	from, err := time.Parse(time.DateOnly, e.From)
	if err != nil {
		return ""
	}
	return from.Format("2006-01")
}
