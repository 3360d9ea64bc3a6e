package mailbox

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"

	"github.com/emersion/go-imap/v2"
)

// place is how far a folder was taken. It is kept for the member that takes over.
type place struct {
	Validity uint32   `json:"validity"` // of the numbers: with another one they begin anew
	Last     imap.UID `json:"last"`
	Filter   string   `json:"filter,omitempty"`  // by which messages were passed over
	Refresh  string   `json:"refresh,omitempty"` // the refresh token that came last
	// Of Microsoft Graph: the folder, a link to what changes in it from now on, and messages that are durable here and have no
	// mark there yet.
	Folder string   `json:"folder,omitempty"`
	Delta  string   `json:"delta,omitempty"`
	Taken  []string `json:"taken,omitempty"`

	// Source and Grant are digests of the settings that the position and Refresh belong to.
	// Earlier releases stored neither.
	Source string `json:"source,omitempty"`
	Grant  string `json:"grant,omitempty"`
	// Recheck is the UID up to which only unread, unflagged messages are imported.
	Recheck imap.UID `json:"recheck,omitempty"`
	// Failed are the messages before the position that are still to be imported.
	Failed []message `json:"failed,omitempty"`
}

func digest(parts ...string) string {
	sum := sha256.Sum256([]byte(strings.Join(parts, "\x00")))
	return hex.EncodeToString(sum[:16])
}

// adapt discards the state that does not apply to the settings m, and reports whether it
// changed anything. edited reports whether the mailbox was ever edited after it was added.
func (p *place) adapt(m Mailbox, edited bool) bool {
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
	case p.Source == "" && edited:
		// The position may belong to an earlier folder. Importing everything again would bring
		// back erased documents, so import only messages that no import has marked.
		p.Recheck, p.Last = p.Last, 0
	}
	if p.Grant != "" && p.Grant != grant {
		p.Refresh = ""
	}
	p.Source, p.Grant, p.Filter = source, grant, m.filterKey()
	return true
}

// rewind makes the next round list the whole folder, and with it the failed messages.
func (p *place) rewind() { p.Last, p.Recheck, p.Delta, p.Failed = 0, 0, "", nil }
