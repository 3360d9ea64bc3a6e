// Package accounting defines the requests and responses of numbered export batches, for the node and its clients.
package accounting

import (
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// FormatDatev is the format of a DATEV booking batch. A batch can also have any of doc.ExportFormats.
const FormatDatev doc.ExportFormat = "datev"

// DetailEmptyBatch is the doc.Error detail of a request for a batch that would contain no invoice.
const DetailEmptyBatch = "empty_batch"

// DetailAfterRestore is the doc.Error detail of a request for a batch that needs BatchRequest.AfterRestore.
const DetailAfterRestore = "after_restore"

// ReasonSettled is the Omission.Reason of a bill that belongs in the file of [doc.BillsSettled].
const ReasonSettled = "settled"

// ReasonManual is the Omission.Reason of a bill that belongs in the file of [doc.BillsManual].
const ReasonManual = "manual"

// ReasonExported is the Omission.Reason of an invoice that a download leaves out because a batch contains it.
const ReasonExported = "exported"

// BatchRequest holds the options of an export batch.
type BatchRequest struct {
	// Format may be empty if Template is set.
	Format doc.ExportFormat `json:"format,omitempty"`
	// Template is the ID or name of an export template, and Language that of its default headings.
	Template string `json:"template,omitempty"`
	Language string `json:"language,omitempty"`
	// All also includes the invoices that an earlier batch of the same format or destination contains.
	All bool `json:"all,omitempty"`
	// Bills selects one of the two files of a template such as xero. The default is the open bills.
	Bills doc.Bills `json:"bills,omitempty"`
	// Datev replaces the stored DATEV settings for this batch.
	Datev *doc.Datev `json:"datev,omitempty"`
	// Expect is the Digest of a preview. If it is set, the batch is created only if it still matches that preview.
	Expect string `json:"expect,omitempty"`
	// AfterRestore confirms a batch whose preview has RestoredFrom.
	AfterRestore bool `json:"after_restore,omitempty"`
}

// Invoice identifies a document by its current values. They are empty if the document is erased. ID is empty too
// if the document is outside the caller's access scope.
type Invoice struct {
	ID     doc.ID `json:"id,omitempty"`
	Name   string `json:"name,omitempty"`
	Vendor string `json:"vendor,omitempty"`
	Number string `json:"number,omitempty"`
	Issued string `json:"issued_on,omitempty"`
	// Amount is the gross total, negative for a credit note.
	Amount   string `json:"amount,omitempty"`
	Currency string `json:"currency,omitempty"`
	// Duplicate reports that the document was rejected as a duplicate. Only pages use it.
	Duplicate bool `json:"-"`
}

// Omission is an invoice that an export leaves out.
type Omission struct {
	Invoice
	// Reason is a stable code, such as "waiting", and Message its explanation in English.
	Reason  string `json:"reason"`
	Message string `json:"message"`
	// Column is the heading of the template's column that the reason concerns, if any.
	Column string `json:"column,omitempty"`
	// Original is the exported document that the invoice repeats. Only previews and new batches have it. If the two are
	// different invoices, answer the duplicate question about Original to release this one.
	Original doc.ID `json:"original,omitempty"`
}

// ChangeKind describes what happened to a document after it was exported.
type ChangeKind string

// The kinds of change.
const (
	Changed   ChangeKind = "changed"  // corrected, or reprocessed to other values
	Rejected  ChangeKind = "rejected" // rejected, replaced, confirmed as a duplicate, or no longer readable
	Erased    ChangeKind = "erased"
	Restored  ChangeKind = "restored"  // a change that a batch has reported was undone
	Withdrawn ChangeKind = "withdrawn" // fraud, a block, a copy or an email has withdrawn the payment
)

// Change is a warning that a document no longer matches the batch that exported it.
type Change struct {
	Invoice
	Batch int        `json:"batch"`
	Kind  ChangeKind `json:"kind"`
}

// Total is the sum of a batch's invoices in one currency, less its credit notes.
type Total struct {
	Currency  string `json:"currency"`
	Amount    string `json:"amount"`
	Documents int    `json:"documents"`
}

// BatchPreview describes the batch that a request would create.
type BatchPreview struct {
	Invoices []Invoice  `json:"invoices"`
	Totals   []Total    `json:"totals"`
	Omitted  []Omission `json:"omitted"`
	// Changes lists the changes to exported documents that no batch of this format has reported yet.
	Changes []Change `json:"changes"`
	// AlreadyExported counts the selected invoices that an earlier batch of this format contains.
	AlreadyExported int `json:"already_exported"`
	// Digest identifies the invoices and their values, for BatchRequest.Expect.
	Digest string `json:"digest"`
	// RestoredFrom is the time of a restored backup, if the documents may be in batches that were made later and are lost.
	RestoredFrom time.Time `json:"restored_from,omitzero"`
	// Type is the type of the documents. It is empty for invoices.
	Type string `json:"type,omitempty"`
}

// Batch is the summary of a stored export batch.
type Batch struct {
	Number    int              `json:"number"`
	Format    doc.ExportFormat `json:"format"`
	All       bool             `json:"all,omitempty"`
	CreatedAt time.Time        `json:"created_at"`
	CreatedBy string           `json:"created_by"`
	Documents int              `json:"documents"`
	Totals    []Total          `json:"totals"`
	FileName  string           `json:"file_name"`
	Size      int64            `json:"size"`
	SHA256    string           `json:"sha256"`
	// Template, TemplateName and Destination are the ID, name and destination that the batch's template had, if any.
	Template     string `json:"template,omitempty"`
	TemplateName string `json:"template_name,omitempty"`
	Destination  string `json:"destination,omitempty"`
	// Settled reports that the batch holds the bills that are paid or collected by direct debit.
	Settled bool `json:"settled,omitempty"`
	// Manual reports that the batch holds the bills for which another amount is due, or another account is to be paid.
	Manual bool `json:"manual,omitempty"`
	// Type is the type of the batch's documents. It is empty for invoices.
	Type string `json:"type,omitempty"`
}

// BatchDetails is a stored batch with its documents and warnings.
type BatchDetails struct {
	Batch
	Invoices []Invoice  `json:"invoices"`
	Omitted  []Omission `json:"omitted"`
	// Changes lists the documents of this batch that have changed since.
	Changes []Change `json:"changes"`
	// EarlierChanges lists the changes to earlier batches that were reported when this batch was created.
	EarlierChanges []Change `json:"earlier_changes"`
	// FileDeleted is set if the file is no longer available because one of its documents was erased.
	FileDeleted bool `json:"file_deleted,omitempty"`
	// TemplateDefinition is the template as it was when the batch was created, if it had one.
	TemplateDefinition *ExportTemplate `json:"template_definition,omitempty"`
}

// ExportMark records that a batch contains a document.
type ExportMark struct {
	Batch     int              `json:"batch"`
	Format    doc.ExportFormat `json:"format"`
	CreatedAt time.Time        `json:"created_at"`
	// Revision is the revision of the document that was exported.
	Revision uint64 `json:"revision"`
	// TemplateName is the name that the batch's template had, if any.
	TemplateName string `json:"template_name,omitempty"`
	// Change is empty while the document matches the batch.
	Change ChangeKind `json:"change,omitempty"`
}

// OtherFile returns the file of bills that b holds, or "" if b holds the open bills or its template has only one file.
func (b Batch) OtherFile() doc.Bills {
	switch {
	case b.Settled:
		return doc.BillsSettled
	case b.Manual:
		return doc.BillsManual
	}
	return ""
}
