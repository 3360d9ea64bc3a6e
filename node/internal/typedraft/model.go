package typedraft

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
)

// Drafter has a language model draft a type.
type Drafter interface {
	// DraftType returns an unsaved type. The request is subject to the same policy, redaction and budget as any other.
	DraftType(ctx context.Context, r Request) (Draft, error)
}

// Request holds a description, a document, or both.
type Request struct {
	Description string      // in the user's words
	Record      doc.Record  // the document as the privacy rules see it; it need not be stored
	Reading     doc.Reading // empty without a document
}

// Draft is the type that a model has drafted.
type Draft struct {
	Type  doc.Type
	Model string
	// Redacted reports that redaction withheld text of the document from the model.
	Redacted bool
}
