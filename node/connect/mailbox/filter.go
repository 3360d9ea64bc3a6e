package mailbox

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// filterKey returns a string that identifies the sender and subject filter, to detect changes. It is empty if
// there is no filter.
func (m Mailbox) filterKey() string {
	if len(m.From) == 0 && m.Subject == "" {
		return ""
	}
	return strings.Join(m.From, " ") + "\n" + m.Subject
}

// checkFilter returns an error if an entry of From is neither an e-mail address nor a domain.
func (m Mailbox) checkFilter() error {
	for _, sender := range m.From {
		if domain := sender[strings.LastIndexByte(sender, '@')+1:]; domain == "" || strings.ContainsAny(sender, "*<> ") {
			return doc.Errorf(doc.Invalid, "%q is not a valid sender: use the form anna@supplier.example, or supplier.example for the whole domain", sender)
		}
	}
	return nil
}

// matchesFilter reports whether a message with this sender address and subject should be imported.
func (m Mailbox) matchesFilter(from, subject string) bool {
	from = strings.ToLower(from)
	senderMatches := slices.ContainsFunc(m.From, func(sender string) bool {
		sender = strings.TrimPrefix(strings.ToLower(sender), "@")
		if strings.Contains(sender, "@") {
			return from == sender
		}
		return strings.HasSuffix(from, "@"+sender) || strings.HasSuffix(from, "."+sender)
	})
	normalise := func(text string) string { return strings.Join(strings.Fields(strings.ToLower(text)), " ") }
	return (senderMatches || len(m.From) == 0) && strings.Contains(normalise(subject), normalise(m.Subject))
}

// senderAddress extracts the e-mail address from a From header, ignoring any display name or comment.
func senderAddress(line string) string {
	if i := strings.LastIndexByte(line, '<'); i >= 0 {
		line, _, _ = strings.Cut(line[i+1:], ">")
	}
	line, _, _ = strings.Cut(line, "(")
	return strings.TrimSpace(line)
}
