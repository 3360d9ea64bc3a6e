package mailbox

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"

	"github.com/emersion/go-imap/v2"
)

// importState records how far a mail folder has been imported. It is saved in the shared state, so that another
// node can take over.
type importState struct {
	Validity uint32 `json:"validity"` // IMAP UIDVALIDITY; if it changes, the import starts again
	// Last is the UID of the last IMAP message that was processed.
	Last    imap.UID `json:"last"`
	Filter  string   `json:"filter,omitempty"`  // the sender and subject filter that was applied
	Refresh string   `json:"refresh,omitempty"` // the most recently issued refresh token
	// Folder, Delta and Taken are used only with Microsoft Graph. Folder is the folder's ID, and Delta is the link
	// that returns its later changes. Taken lists the messages that are imported but not yet marked in the
	// mailbox.
	Folder string   `json:"folder,omitempty"`
	Delta  string   `json:"delta,omitempty"`
	Taken  []string `json:"taken,omitempty"`

	// Source is a digest of the server, user and folder that this state describes. Grant is a digest of the OAuth
	// settings that Refresh belongs to. Both are empty in a new state.
	Source string `json:"source,omitempty"`
	Grant  string `json:"grant,omitempty"`
	// Recheck is the UID up to which only unread, unflagged messages are imported.
	Recheck imap.UID `json:"recheck,omitempty"`
	// Failed lists the messages whose import failed and is to be retried.
	Failed []message `json:"failed,omitempty"`
}

// digest returns a 128-bit hash of parts in hexadecimal.
func digest(parts ...string) string {
	sum := sha256.Sum256([]byte(strings.Join(parts, "\x00")))
	return hex.EncodeToString(sum[:16])
}

// adapt updates the saved import state after a change to the mailbox settings m, and reports whether the state
// changed. A new server, user, folder or filter restarts the import from the first message. New OAuth settings
// discard the saved refresh token.
func (p *importState) adapt(m Mailbox) bool {
	folder := m.folderName()
	if strings.EqualFold(folder, "INBOX") { // the only IMAP folder whose name ignores case
		folder = "INBOX"
	}
	source := digest(strings.ToLower(m.Address), m.User, folder)
	grant := digest(m.TokenURL, m.Client, m.RefreshToken)
	if p.Source == source && p.Grant == grant && p.Filter == m.filterKey() {
		return false
	}
	switch {
	case p.Source != "" && p.Source != source:
		p.rewind()
		p.Taken = nil
	case p.Filter != m.filterKey(): // what the old filter left out may be wanted now
		p.rewind()
	}
	if p.Grant != "" && p.Grant != grant {
		p.Refresh = ""
	}
	p.Source, p.Grant, p.Filter = source, grant, m.filterKey()
	return true
}

// rewind resets the import position and the retry list, so that the next poll lists the whole mail folder again.
func (p *importState) rewind() { p.Last, p.Recheck, p.Delta, p.Failed = 0, 0, "", nil }
