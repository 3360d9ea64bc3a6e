// Package filingentry defines the ledger entry of a filing as 0.16.0 stores it: one file for each document, which is
// overwritten. A filing reads such entries, and keeps a copy of its own entries in this form, because a node of 0.16.0 may
// lead the cluster during a rolling upgrade or after a rollback.
package filingentry

import (
	"fmt"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// The values of Entry.Phase. An entry without a phase has no files.
const (
	Staging    = "staging"    // nothing is published
	Publishing = "publishing" // a file is published once its work file is missing
	Filed      = "filed"
	Recalling  = "recalling" // a file that is neither in place nor a work file was collected
)

// The roles of a document's work files.
const (
	NewPDF    = "pdf"
	NewResult = "result"
	NewNotice = "notice"
	OldPDF    = "old-pdf"
	OldResult = "old-result"
)

// Roles lists the roles of all work files.
var Roles = []string{NewPDF, NewResult, NewNotice, OldPDF, OldResult}

// Folder holds the entries, in subfolders that are named after the first two characters of the IDs.
const Folder = ".recto/documents"

// Name returns the path of a document's entry.
func Name(id doc.ID) string { return fmt.Sprintf("%s/%.2s/%s", Folder, id, id) }

// WorkName returns the path of a document's work file.
func WorkName(id doc.ID, role string) string { return fmt.Sprintf(".recto/work/%s-%s", id, role) }

// Entry records what was filed for one document.
type Entry struct {
	// IsCopy marks the copy of a current entry. 0.16.0 drops the member when it writes the entry.
	IsCopy bool `json:"is_copy,omitempty"`

	Revision  uint64    `json:"revision"`
	UpdatedAt time.Time `json:"updated_at"`
	Phase     string    `json:"phase,omitempty"`
	Type      string    `json:"type,omitempty"`
	Name      string    `json:"name,omitempty"`
	Pages     string    `json:"pages,omitempty"`
	Values    string    `json:"values,omitempty"`
	Stem      string    `json:"stem,omitempty"`
	Extension string    `json:"extension,omitempty"`
	PDF       string    `json:"pdf,omitempty"`
	Result    string    `json:"result,omitempty"`
	Collected []string  `json:"collected,omitempty"`
	// Notices lists the paths of the document's notices. HasNewNotice is set until the last one is published.
	Notices      []string `json:"notices,omitempty"`
	HasNewNotice bool     `json:"has_new_notice,omitempty"`
	// IsUntidy is set until the work files are deleted and the stem Vacated, if any, is released.
	IsUntidy bool   `json:"is_untidy,omitempty"`
	Vacated  string `json:"vacated,omitempty"`
}
