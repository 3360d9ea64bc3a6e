package mailbox

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// filter names what the setting chooses from the folder, so that a change is noticed; empty: everything.
func (m Mailbox) filter() string {
	if len(m.From) == 0 && m.Subject == "" {
		return ""
	}
	return strings.Join(m.From, " ") + "\n" + m.Subject
}

func (m Mailbox) checkFilter() error {
	for _, who := range m.From {
		if domain := who[strings.LastIndexByte(who, '@')+1:]; domain == "" || strings.ContainsAny(who, "*<> ") {
			return doc.Errorf(doc.Invalid, "%q is not a sender: use the form anna@supplier.example, or supplier.example for everybody there", who)
		}
	}
	return nil
}

// wants says whether a message is to be taken, by the address of its sender and its subject.
func (m Mailbox) wants(from, subject string) bool {
	from = strings.ToLower(from)
	known := slices.ContainsFunc(m.From, func(who string) bool {
		who = strings.TrimPrefix(strings.ToLower(who), "@")
		if strings.Contains(who, "@") {
			return from == who
		}
		return strings.HasSuffix(from, "@"+who) || strings.HasSuffix(from, "."+who)
	})
	words := func(text string) string { return strings.Join(strings.Fields(strings.ToLower(text)), " ") }
	return (known || len(m.From) == 0) && strings.Contains(words(subject), words(m.Subject))
}

// address gives that of a From line, however the name before it is written.
func address(line string) string {
	if i := strings.LastIndexByte(line, '<'); i >= 0 {
		line, _, _ = strings.Cut(line[i+1:], ">")
	}
	line, _, _ = strings.Cut(line, "(")
	return strings.TrimSpace(line)
}
