package ui

import (
	"slices"
	"strings"
)

// PageMany is the name of the page that confirms a bulk action or shows its result.
const PageMany = "many"

// BulkAction is the data of the bulk action page, for the documents selected in the list.
type BulkAction struct {
	Frame
	Ask     string   // input that the user must give first: "erase", "type" or "person"
	Asked   []Link   // the documents concerned
	Options []Option // to choose from
	Done    string   // the action that was carried out: "read", "approved", "erased", "undone" and so on; empty: none yet
	Count   int      // documents affected, or that would be
	Pending int      // approved documents that wait for a second approval
	Error   string   // why the answer to Ask was refused
	Refused []BulkFailure
	// NeedSecondPerson counts the documents whose erasure a second person must confirm.
	NeedSecondPerson int
	// Incomplete lists the erased documents of which some data remains.
	Incomplete []BulkFailure
	// Shared lists the other documents that contain pages of those that are erased.
	Shared SharedPages
	// Changes lists what the page offers to undo, and Undoes names the action that made these changes.
	Changes []BulkChange
	Undoes  string
}

// SharedPages lists the other documents that contain pages of the documents of an erasure.
type SharedPages struct {
	Documents []SharingDocument
	Blocked   []BulkFailure // those that must be retained
	Hidden    int           // how many are outside the user's access scope
	Error     string        // why the list is unknown
}

// HasOffers reports whether s has a document that can be erased without being selected.
func (s SharedPages) HasOffers() bool {
	return slices.ContainsFunc(s.Documents, func(d SharingDocument) bool { return !d.Duplicate })
}

// SharingDocument is a document that contains pages of a document that is erased.
type SharingDocument struct {
	ID, Name  string
	Replaced  bool
	Copy      bool // its pages have the same text
	Duplicate bool // it has the same content in another file
	Requested bool // its erasure awaits a second person
	KeptPages int  // its other pages that remain in further documents
	LostPages int  // its other pages that only the listed documents have
}

// BulkChange is a revision of a document that a bulk action created.
type BulkChange struct {
	ID       string
	Revision uint64
}

// BulkFailure is a document for which a bulk action failed, with the reason.
type BulkFailure struct{ ID, Name, Why string }

// AfterName returns the text that follows the document's name in a list of failures. A reason that starts with the
// name does not repeat it.
func (f BulkFailure) AfterName() string {
	if rest, ok := strings.CutPrefix(f.Why, f.Name+" "); ok {
		return " " + rest
	}
	return ": " + f.Why
}
