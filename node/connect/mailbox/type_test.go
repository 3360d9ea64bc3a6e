package mailbox

import (
	"strings"
	"testing"

	"github.com/emersion/go-imap/v2"

	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// unknownType is the only document type that the tests' node lacks.
const unknownType = "invoce"

func TestUnknownTypeSkipsNoMessage(t *testing.T) {
	t.Parallel()
	s := newServer(t)
	client := s.client()
	s.put(client, letter(1, 10))
	d, state, m := &door{names: map[[32]byte]string{}}, settingtest.New(), s.setting()
	m.Type = unknownType
	c := run(t, d, state, m)
	s.until("the mailbox fails", func() bool { return c.Statuses(t.Context())[0].IsFailing() })
	if cause := c.Statuses(t.Context())[0].Cause; !strings.Contains(cause.Why, "no document type "+unknownType) {
		t.Errorf("the cause is %+v", cause)
	}
	if _, flagged := s.count(client, "INBOX", imap.FlagFlagged); flagged != 0 {
		t.Errorf("%d messages are flagged", flagged)
	}
	c.Stop()
	m.Type = "invoice"
	run(t, d, state, m)
	s.until("the message is imported with the corrected type", func() bool { return len(d.all()) == 1 })
}
