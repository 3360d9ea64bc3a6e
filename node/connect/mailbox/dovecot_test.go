package mailbox

import "testing"

// NewDovecot starts a mail server for tests of other packages. Mail of a user is below dir/mail, in a folder of that name.
func NewDovecot(t *testing.T) (setting Mailbox, dir string) {
	t.Helper()
	s := newServer(t)
	return s.setting(), s.dir
}

// NewDovecotWithUnreadableMessage starts a mail server with three messages, the first of which it cannot read.
func NewDovecotWithUnreadableMessage(t *testing.T) Mailbox {
	t.Helper()
	s := newServer(t)
	s.putUnreadableMessage()
	return s.setting()
}
