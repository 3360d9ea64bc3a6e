package doc

import "time"

// TypeChange is an entry in the change history of a document type, with the resulting definition.
type TypeChange struct {
	Digest  string    `json:"digest"` // of Type, see Type.Revision
	By      string    `json:"by"`
	At      time.Time `json:"at"`
	Removed bool      `json:"removed,omitempty"` // the type was deleted or reset to the built-in one
	Type    Type      `json:"type"`
}

// Verdict rates how a change to a document type's definition affects the extraction of a value or a document:
// same, better, worse or different.
type Verdict string

// The verdicts.
const (
	SameAsBefore Verdict = "same"
	Better       Verdict = "better" // now correct or accepted, and was not before
	Worse        Verdict = "worse"
	Different    Verdict = "different" // changed, with no review to show which is right
)

// TypeDryRun is the result of a dry run of a new or changed document type on existing documents. Nothing is stored.
// Same, Better, Worse and Different count the documents by how their extraction changed.
type TypeDryRun struct {
	Documents int              `json:"documents"` // documents tested
	Of        int              `json:"of"`        // documents available
	Same      int              `json:"same"`
	Better    int              `json:"better"`
	Worse     int              `json:"worse"`
	Different int              `json:"different"`
	Changed   []DryRunDocument `json:"changed"` // the worst first
	// Read holds the full extraction for a few documents, examples first. A value that was found has the verdict
	// "same", or "better" if it is accepted; a missing required value has "worse".
	Read    []DryRunDocument  `json:"read,omitempty"`
	Through *AutomationImpact `json:"through,omitempty"` // effect on the number of documents processed without review; nil for a new type
}

// AutomationImpact shows how a change to a document type affects automation. It counts the recent documents that would
// be processed without review, before and after the change.
type AutomationImpact struct {
	Documents int `json:"documents"` // recent documents, at most 500
	Before    int `json:"before"`    // with the current type
	Now       int `json:"now"`       // with the changed type
}

// DryRunDocument is one document's result in a dry run of a document type.
type DryRunDocument struct {
	ID      ID            `json:"id"`
	Name    string        `json:"name"`
	Verdict Verdict       `json:"verdict"`
	Fields  []DryRunField `json:"fields"` // fields that differ
}

// DryRunField is a field's value before and after a change to the document type.
type DryRunField struct {
	Name    string  `json:"name"`
	Before  string  `json:"before"` // empty if there was no value
	Now     string  `json:"now"`
	Label   *string `json:"label,omitempty"` // the reviewer's value; "" for no such value
	Verdict Verdict `json:"verdict"`
}
