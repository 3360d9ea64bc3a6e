// Package preview defines what the API and the node exchange to preview a document type, and to update its documents.
package preview

import (
	"io"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/typechange"
	"github.com/recto-edge/recto/node/result"
)

// Request asks for the extraction of a file or a stored document. Nothing is stored.
type Request struct {
	// Type need not be saved. What the saved type of that name has learned applies, within the caller's access scope.
	// If Type is the zero value, the type is detected, and must be in that scope.
	Type     doc.Type
	File     *io.SectionReader
	Document doc.ID      // used if File is nil
	From     doc.Arrival // the channel, the sender and the chosen encoding of File
	// IsAdHoc means that Type is unrelated to any saved type, whatever its name.
	IsAdHoc bool
	// Reading, if not nil, is from an earlier Outcome for File, whose pages are then not read again.
	Reading *doc.Reading
	// MayRead means that the caller's role may read stored documents, so holds may quote those in its access scope,
	// and rules may read lists.
	MayRead bool
	// ChecksPayment asks for the checks that the upload of an invoice would undergo.
	ChecksPayment bool
	// WithoutModel prevents all LLM requests.
	WithoutModel bool
	// Show, if not nil, receives the images of the first pages, preferring those that have values.
	Show func(Page)
}

// Page is the image of a page.
type Page struct {
	Number        int
	Width, Height int // of the page, in the unit of its boxes
	JPEG          []byte
}

// Outcome is the answer to a Request.
type Outcome struct {
	result.File
	Result     doc.Result
	Reading    doc.Reading
	Model      ModelUse
	ModelName  string // empty if no model is enabled
	ModelError string // why the request failed or was not allowed
}

// ModelUse states whether a language model read a document, or why none did.
type ModelUse string

// The values of ModelUse.
const (
	ModelRead          ModelUse = "read"
	ModelNotSetUp      ModelUse = "not_set_up"     // no model is enabled
	ModelSkipped       ModelUse = "skipped"        // see Request.WithoutModel
	ModelLayoutLearned ModelUse = "layout_learned" // the learned layout read the document instead
	ModelNotNeeded     ModelUse = "not_needed"     // the rules left nothing to ask
	ModelNotAllowed    ModelUse = "not_allowed"    // the policy forbids sending the document
	ModelFailed        ModelUse = "failed"
)

// Update describes the documents that an earlier definition of a type has read.
type Update struct {
	Documents int
	Approved  int // the part of Documents that reviewers have approved
	// Requests and Micros, in millionths of Currency, estimate the LLM usage. Learned layouts may lower both.
	Requests  int
	Micros    int64
	Currency  string
	IsRunning bool // documents are still being queued
	// InProgress counts the documents of the type that are being read or wait for a model. Documents excludes them.
	InProgress int
	Losses     []typechange.Loss // the values that the update does not keep
}
