package accounting

import "github.com/recto-edge/recto/node/doc"

// DetailOmissions is the doc.Error detail of a download that fails because its template leaves out documents.
const DetailOmissions = "template_omissions"

// TemplateRows selects what a row of an export template stands for.
type TemplateRows string

// The kinds of row.
const (
	RowsDocument TemplateRows = "document" // one row for each document
	RowsTable    TemplateRows = "table"    // one row for each row of ExportTemplate.Table, and at least one
	// RowsBillLines are rows whose amounts add up to an invoice's total: its line items if they do, or else RowsTaxRates.
	RowsBillLines TemplateRows = "bill_lines"
	RowsTaxRates  TemplateRows = "tax_rates" // one row for each tax rate of an invoice
)

// ExportTemplate describes a CSV or Excel file of the documents of one type.
type ExportTemplate struct {
	// ID and BuiltIn are set by the node, and ignored in requests.
	ID      string `json:"id,omitempty"`
	BuiltIn bool   `json:"built_in,omitempty"`

	Name    string           `json:"name"`
	Type    string           `json:"type"`
	Format  doc.ExportFormat `json:"format"`
	Rows    TemplateRows     `json:"rows,omitempty"`
	Table   string           `json:"table,omitempty"`
	Columns []TemplateColumn `json:"columns"`

	DateFormat   string `json:"date_format,omitempty"`   // such as DD.MM.YYYY
	NumberFormat string `json:"number_format,omitempty"` // CSV only; such as 1.234,56
	Separator    string `json:"separator,omitempty"`     // CSV only
	BOM          bool   `json:"bom,omitempty"`           // CSV only: begin with a byte order mark
	NoHeadings   bool   `json:"no_headings,omitempty"`   // CSV only

	// TaxCodes maps tax rates, such as "20", and the tax categories AE and K to the values of the source line.tax_code.
	TaxCodes map[string]string `json:"tax_codes,omitempty"`
	// NoCreditNotes leaves out documents with a negative total.
	NoCreditNotes bool `json:"no_credit_notes,omitempty"`
	// MaxRows leaves out the documents that would make the file longer. Zero means no limit.
	MaxRows int `json:"max_rows,omitempty"`
	// Destination names the system that imports the file. Batches with the same destination share their export marks.
	// Batches without a destination share those of their format.
	Destination string `json:"destination,omitempty"`
	// Notes are shown to users who download a file.
	Notes string `json:"notes,omitempty"`
}

// TemplateColumn is a column of an export template. Its value is the first of Source, Fallback and Value that is not empty.
type TemplateColumn struct {
	Heading  string `json:"heading,omitempty"` // default: the title of Source
	Source   string `json:"source,omitempty"`  // such as field.invoice_number
	Fallback string `json:"fallback,omitempty"`
	Value    string `json:"value,omitempty"`
	// Required leaves out a document that has no value. Unique also leaves out a document whose value an earlier
	// document of the file has.
	Required bool `json:"required,omitempty"`
	Unique   bool `json:"unique,omitempty"`
	// MaxLength leaves out a document whose value has more characters. Zero means no limit.
	MaxLength int `json:"max_length,omitempty"`
}

// TemplateSource is a value that a column can show.
type TemplateSource struct {
	Name  string `json:"name"`
	Title string `json:"title"`
}

// TemplatePreview holds the first rows that a template produces from the newest documents.
type TemplatePreview struct {
	Headings []string   `json:"headings"`
	Rows     [][]string `json:"rows"`
	// Documents lists the documents that Rows and Omitted show.
	Documents []doc.ID   `json:"documents"`
	Omitted   []Omission `json:"omitted"`
}

// TemplateReport describes which of the selected documents a download with a template contains.
type TemplateReport struct {
	Included     int `json:"included"`
	OmittedCount int `json:"omitted_count"`
	// UnreviewedCount is the number of omitted documents that doc.Export.Unreviewed would add.
	UnreviewedCount int `json:"unreviewed_count"`
	// SettledCount is the number of omitted bills that belong in the file of doc.BillsSettled.
	SettledCount int `json:"settled_count,omitempty"`
	// ManualCount is the number of omitted bills that belong in the file of doc.BillsManual.
	ManualCount int `json:"manual_count,omitempty"`
	// ExportedCount is the number of invoices that doc.Export.All would add. Omitted and OmittedCount exclude them.
	ExportedCount int `json:"exported_count,omitempty"`
	// Omitted lists the first 1000 documents that are left out.
	Omitted []Omission `json:"omitted"`
}
