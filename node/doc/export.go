package doc

// ExportFormat is a file format for exporting documents.
type ExportFormat string

// The export formats.
const (
	ExportCSV     ExportFormat = "csv"
	ExportXLSX    ExportFormat = "xlsx"
	ExportLines   ExportFormat = "jsonl" // one JSON object per line
	ExportParquet ExportFormat = "parquet"
)

// formatSpec defines one export format.
type formatSpec struct {
	format                      ExportFormat
	title, mediaType, signature string
	templates                   bool // export templates can have the format
}

// formatSpecs defines all export formats. docs/develop/extending.md describes how to add one.
var formatSpecs = []formatSpec{
	{format: ExportCSV, title: "CSV", mediaType: "text/csv; charset=utf-8", templates: true},
	{format: ExportXLSX, title: "Excel", mediaType: "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
		signature: "PK\x03\x04", templates: true},
	{format: ExportLines, title: "JSON Lines", mediaType: "application/jsonl"},
	{format: ExportParquet, title: "Parquet", mediaType: "application/vnd.apache.parquet", signature: "PAR1"},
}

// ExportFormats lists all export formats.
var ExportFormats = selectFormats(func(formatSpec) bool { return true })

// TemplateFormats returns the formats that an export template can have.
func TemplateFormats() []ExportFormat {
	return selectFormats(func(spec formatSpec) bool { return spec.templates })
}

func selectFormats(keep func(formatSpec) bool) (formats []ExportFormat) {
	for _, spec := range formatSpecs {
		if keep(spec) {
			formats = append(formats, spec.format)
		}
	}
	return formats
}

func (f ExportFormat) spec() formatSpec {
	for _, spec := range formatSpecs {
		if spec.format == f {
			return spec
		}
	}
	return formatSpec{}
}

// Title returns the name under which users know the format, such as "Excel", or "" if f is not in [ExportFormats].
func (f ExportFormat) Title() string { return f.spec().title }

// MediaType returns the media type of the format's files, or "" if f is not in [ExportFormats].
func (f ExportFormat) MediaType() string { return f.spec().mediaType }

// Signature returns the bytes with which the files of a binary format begin, or "" for a text format.
func (f ExportFormat) Signature() string { return f.spec().signature }

// Export is a request to export documents to a file.
type Export struct {
	Format ExportFormat
	Query  Query  // selects the documents; Cursor and Limit are ignored
	Table  string // table field to export row by row; empty for one row per document
	After  ID     // resume after this document; empty to start at the first
	Sure   bool   // omit the values that are unverified

	// Readable requests an Excel file for human readers, with descriptive headings, the most important columns
	// first and the sort order of Query.
	Readable bool
	Language string // with Readable; empty for English
	IDs      []ID   // with Readable: only these documents, in this order

	// Unreviewed adds the documents that wait for review to an export with a template, which otherwise contains only
	// finished documents. Exports without a template always contain them.
	Unreviewed bool
	// Bills selects one of the files of a template such as xero. If it is empty, a bill of another file fails the export.
	Bills Bills
	// All adds the invoices that an export batch already contains to a download for accounting software.
	All bool
}

// Bills selects one of the files for accounting software that pays each imported bill in full, to the supplier's
// usual account.
type Bills string

// The files of bills.
const (
	BillsOpen    Bills = "open"    // the bills whose total is to be transferred to the usual account
	BillsSettled Bills = "settled" // the bills that are paid or collected by direct debit
	BillsManual  Bills = "manual"  // the bills for which another amount is due, or another account is to be paid
)

// File holds the file name and the media type (MIME type) of a streamed export file.
type File struct{ Name, Media string }

// Datev holds the bookkeeping settings for a DATEV export, which cannot be derived from the documents.
type Datev struct {
	Consultant int    `json:"consultant"`       // Beraternummer
	Client     int    `json:"client"`           // Mandantennummer
	Year       string `json:"year"`             // first day of the financial year: 2026-01-01
	Digits     int    `json:"digits,omitempty"` // length of a general ledger account number; 0 means 4
	// Expense is the default expense account for vendors that have none.
	Expense string        `json:"expense"`
	Vendors []DatevVendor `json:"vendors,omitzero"`
	// Keys maps tax rates to DATEV tax keys. If omitted, 19 % uses 9 and 7 % uses 8. Use {} for accounts with
	// automatic tax (Automatikkonten). The entries "AE" (reverse charge), "K" (intra-community purchase), "foreign"
	// (foreign VAT) and "foreign_untaxed" (no VAT from a foreign supplier) allow those invoices to be booked.
	Keys map[string]string `json:"keys,omitzero"`
	// Delivered includes the date of supply (Leistungsdatum) and uses it for the tax period. Enable it only in
	// agreement with your tax adviser.
	Delivered bool `json:"delivered,omitempty"`
	// Skip omits documents that cannot be booked. Otherwise the export fails with an error that lists the first of
	// them.
	Skip bool `json:"skip,omitempty"`
	// Company is the name of the company whose invoices are booked. It is required if the invoices are addressed to
	// several companies.
	Company string `json:"company,omitempty"`
}

// DatevVendor maps a vendor, identified by name or VAT number, to its DATEV accounts.
type DatevVendor struct {
	Name    string `json:"name,omitempty"`
	TaxID   string `json:"tax_id,omitempty"`
	Account string `json:"account"`
	Expense string `json:"expense,omitempty"`
}
