// Package changes defines the change feed: the documents that changed after a position in the document log.
package changes

import (
	"time"

	"github.com/recto-edge/recto/node/doc"
)

const (
	// Now is the position after the latest change. The empty position is before the first change.
	Now = "now"
	// DetailPositionExpired is the detail of the Conflict error for a position whose log has been replaced.
	DetailPositionExpired = "position_expired"

	// DefaultLimit is the page size of a query without a limit.
	DefaultLimit = 100
	// MaxLimit is the largest page size.
	MaxLimit = 500
)

// Query selects a page of the change feed.
type Query struct {
	Since string        // the Next of the previous page, Now, or empty to list every document
	Limit int           // maximum number of changes; 0 means DefaultLimit
	Wait  time.Duration // how long to wait for a change if there is none
}

// DocumentChange is the latest revision of a document that has changed. It holds no extracted values.
type DocumentChange struct {
	ID        doc.ID       `json:"id"`
	Revision  uint64       `json:"revision"`
	State     doc.State    `json:"state"`
	UpdatedAt time.Time    `json:"updated_at"`
	Name      string       `json:"name,omitempty"`
	Type      string       `json:"type,omitempty"`
	Reference string       `json:"reference,omitempty"`
	Metadata  doc.Metadata `json:"metadata,omitempty"`
	// Role is empty for an erased document.
	Role doc.DocumentRole `json:"role,omitempty"`
	// Withdrawn reports that an edit has given the document's pages to other documents, or that the document has left the
	// caller's access scope. In the second case State is erased, because the caller must not learn the true state. The
	// document is listed again if it returns.
	Withdrawn bool `json:"withdrawn,omitempty"`
}

// ChangeList is one page of the change feed, oldest change first.
type ChangeList struct {
	Changes []DocumentChange `json:"changes"`
	Next    string           `json:"next"` // the position after this page; never empty
	More    bool             `json:"more"` // further changes may be available at once
}
